"""Test which sources the home page loads, and when."""

from __future__ import annotations

import shutil
import threading
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from secretariat.core.routes import MembersRoute
from secretariat.features.bank.demo import import_sample_statement
from secretariat.features.dashboard.ui.todo_list import TodoList
from secretariat.features.dues import dashboard as dues_dashboard
from secretariat.features.events import dashboard as events_dashboard
from secretariat.features.meetings import dashboard as meetings_dashboard
from secretariat.features.members_tab import dashboard as members_dashboard
from secretariat.features.privacy import dashboard as privacy_dashboard
from secretariat.features.tasks.commands import SaveTask
from secretariat.features.tasks.service import TasksService
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.live_query import LiveQuery
from tests.helpers.services.accounting_sample import pay
from tests.helpers.ui.windows import settle

WATCHED = {
    "tasks": TasksService,
    "build_events_figure": events_dashboard,
    "load_upcoming_plans": meetings_dashboard,
    "load_meeting_todos": meetings_dashboard,
    "load_debts_detail": dues_dashboard,
    "load_privacy_reminders": privacy_dashboard,
    "compute_member_figures": members_dashboard,
    "show_items": TodoList,
}


@pytest.fixture
def calls(monkeypatch: pytest.MonkeyPatch) -> Counter[str]:
    """Count the calls of a few readings of the page, and the times that its to-do list is filled."""
    counter = Counter[str]()

    def count(name: str, method: Callable[..., Any]) -> Callable[..., Any]:
        def counted(*arguments: Any, **options: Any) -> Any:
            counter[name] += 1
            return method(*arguments, **options)

        return counted

    for name, owner in WATCHED.items():
        monkeypatch.setattr(owner, name, count(name, getattr(owner, name)))
    return counter


def test_a_start_reads_each_source_once(calls: Counter[str], demo_window: MainWindow) -> None:
    """Test in particular that the mail sender's first round, with nothing to send, causes no second reading."""
    assert calls == dict.fromkeys(WATCHED, 1)


def test_a_change_reloads_only_the_sources_that_read_its_tables(calls: Counter[str], demo_window: MainWindow) -> None:
    calls.clear()
    demo_window.context.opened.tasks.save_task(SaveTask(text="Réserver la salle"))
    settle(demo_window)
    assert calls["tasks"] == 1
    assert [calls[name] for name in ("build_events_figure", "load_upcoming_plans", "load_debts_detail")] == [0, 0, 0]


def test_a_part_payment_reloads_the_debts_but_not_the_convocations_or_the_members(
    calls: Counter[str], demo_window: MainWindow
) -> None:
    app = demo_window.context.opened
    calls.clear()
    pay(app, app.dues.debts_detail().rows[0].party_id, 10)
    settle(demo_window)
    assert (calls["load_debts_detail"], calls["load_meeting_todos"], calls["compute_member_figures"]) == (1, 0, 0)


def test_leaving_the_page_drops_the_readings_that_have_not_begun(
    calls: Counter[str], window: MainWindow, demonstration: Path, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    show_opened = MainWindow.show_opened

    def leave_at_once(*arguments: Any, **options: Any) -> None:
        is_left = threading.Event()
        window.context.runner.submit(lambda _progress: is_left.wait())  # stands for a reading under way
        show_opened(*arguments, **options)
        window.go_to(MembersRoute())
        is_left.set()

    monkeypatch.setattr(MainWindow, "show_opened", leave_at_once)
    window.open_target(str(shutil.copy(demonstration, home / "demo.secretariat")))
    settle(window)
    assert (calls["load_upcoming_plans"], calls["load_privacy_reminders"]) == (0, 0)


def test_an_action_does_not_wait_for_the_cards(calls: Counter[str], demo_window: MainWindow) -> None:
    calls.clear()
    for query in demo_window.page("home").findChildren(LiveQuery):
        query.refresh()

    read_before: list[str] = []
    demo_window.context.runner.submit(lambda _progress: read_before.extend(calls))

    settle(demo_window)
    assert set(read_before) <= {"tasks"}
    assert calls == dict.fromkeys(WATCHED, 1)


def test_a_feature_that_is_off_gives_no_todo(demo_window: MainWindow) -> None:
    def list_keys() -> list[str]:
        settle(demo_window)
        (card,) = (card for card in demo_window.findChildren(TodoList) if card.isVisible())
        return [item.key for item in card.visible_items()]

    app = demo_window.context.opened
    import_sample_statement(app)
    assert "bank" in list_keys()

    app.association.set_feature_enabled("bank", False)
    assert "bank" not in list_keys()
