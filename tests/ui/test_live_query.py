"""Test that a view runs its query again when a table that the result came from changes."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.db.change_feed import Changes
from secretariat.features.members.commands import SaveCategory, SaveCollege
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.theme import Theme
from tests.helpers.ui.page_setup import Settle, make_settle, new_file, recording_context

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    yield from new_file(tmp_path, FixedClock(NOON))


@pytest.fixture
def runner(app_theme: Theme) -> Iterator[JobRunner]:
    job_runner = JobRunner(app_theme)
    yield job_runner
    job_runner.close()


@pytest.fixture
def context(app: Application, runner: JobRunner, app_theme: Theme) -> Iterator[UiContext]:
    yield from recording_context(app, runner, app_theme, [])


@pytest.fixture
def settle(runner: JobRunner) -> Settle:
    return make_settle(runner)


class View(QWidget):
    """Record each result of a query for the names of the categories."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.results: list[list[str]] = []
        self.live = LiveQuery(self, context, _load_category_names, self.results.append)


def _load_category_names(app: Application) -> list[str]:
    return [category.name for category in app.members.categories()]


def _add_category(app: Application, name: str) -> None:
    app.members.save_category(SaveCategory(name=name, position=9))


def test_query_first_runs_when_the_view_is_shown(context: UiContext, settle: Settle) -> None:
    view = View(context)
    settle()
    assert not view.results

    view.show()
    settle()
    assert len(view.results) == 1

    view.hide()
    view.show()
    settle()
    assert len(view.results) == 1, "nothing had changed"


def test_query_runs_again_only_when_one_of_its_tables_changes(
    app: Application, context: UiContext, settle: Settle
) -> None:
    view = View(context)
    view.show()
    settle()

    app.members.save_college(SaveCollege(name="Collège à part", position=9))
    settle()
    assert len(view.results) == 1

    _add_category(app, "Nouvelle")
    settle()
    assert "Nouvelle" in view.results[-1]

    app.undo()
    settle()
    assert "Nouvelle" not in view.results[-1]


def test_hidden_view_is_refreshed_only_when_it_is_shown_again(
    app: Application, context: UiContext, settle: Settle
) -> None:
    view = View(context)
    view.show()
    settle()

    view.hide()
    _add_category(app, "Nouvelle")
    settle()
    assert len(view.results) == 1

    view.show()
    settle()
    assert len(view.results) == 2
    assert "Nouvelle" in view.results[-1]


def test_result_of_a_replaced_query_is_dropped(context: UiContext, settle: Settle) -> None:
    view = View(context)
    received = list[str]()
    view.live.set_query(lambda _app: "old", received.append)
    view.live.set_query(lambda _app: "new", received.append)
    settle()
    assert received == ["new"]


def test_query_runs_again_when_its_table_changes_while_it_is_running(
    app: Application, context: UiContext, settle: Settle
) -> None:
    view = View(context)
    view.show()

    def read(opened: Application) -> list[str]:
        names = _load_category_names(opened)
        if "Nouvelle" not in names:
            _add_category(opened, "Nouvelle")  # as another workstation might, just after the read
        return names

    view.live.set_query(read, view.results.append)
    settle()
    assert "Nouvelle" in view.results[-1]


def test_query_is_interrupted_when_its_view_is_hidden(context: UiContext, settle: Settle) -> None:
    view = View(context)
    steps = list[str]()
    is_left = threading.Event()
    view.show()

    def read(app: Application) -> None:
        for step in ("first", "second", "third"):
            steps.append(step)
            is_left.wait(60)
            app.members.categories()

    view.live.set_query(read, view.results.append)
    view.hide()
    is_left.set()
    settle()
    assert steps != ["first", "second", "third"]
    assert not view.results

    view.show()
    settle()
    assert len(view.results) == 1


@pytest.mark.expects_warnings  # a system failure is logged
def test_failed_incremental_query_is_followed_by_a_full_query(
    app: Application, context: UiContext, settle: Settle
) -> None:
    """Another incremental query would apply only the latest change to a stale result."""
    view = View(context)
    asked = list[str]()

    def fail(_app: Application) -> None:
        raise InfrastructureError("busy")

    def find_incremental_query(_changes: Changes) -> Callable[[Application], list[str]]:
        asked.append("shorter")
        return _load_category_names

    view.show()
    settle()

    view.live.find_incremental_query = lambda _changes: fail
    _add_category(app, "Partenaires")
    settle()

    view.live.find_incremental_query = find_incremental_query
    _add_category(app, "Amis")
    settle()
    assert asked == []
    assert {"Partenaires", "Amis"} <= set(view.results[-1])

    _add_category(app, "Voisins")
    settle()
    assert asked == ["shorter"]


PAYMENT_CHANGES = Changes(entry_id=1, message="Received", tables={"ledger_transaction": frozenset({1})})


def test_a_new_day_invalidates_any_query() -> None:
    new_day = Changes(entry_id=0, message="", tables={})
    assert new_day.invalidates({"party"})


def test_changes_invalidate_only_the_queries_of_their_tables() -> None:
    assert PAYMENT_CHANGES.invalidates({"ledger_transaction", "party"})
    assert not PAYMENT_CHANGES.invalidates({"party"})


def test_only_changes_with_a_message_invalidate_the_history() -> None:
    unnamed = Changes(entry_id=2, message="", tables={"message": frozenset({1})})
    assert PAYMENT_CHANGES.invalidates({"journal_entry"})
    assert not unnamed.invalidates({"journal_entry"})


def test_call_when_loaded_runs_after_a_result_but_not_after_an_error(context: UiContext, settle: Settle) -> None:
    view = View(context)
    calls = list[str]()

    def fail(_app: Application) -> None:
        raise UserError("gone")

    view.live.set_query(fail, view.results.append, on_refused=lambda _error: None)
    view.live.call_when_loaded(lambda: calls.append("refused"))
    settle()

    view.live.set_query(_load_category_names, view.results.append)
    view.live.call_when_loaded(lambda: calls.append("answered"))
    settle()
    assert calls == ["answered"]


def test_low_priority_query_is_answered_after_the_others(app: Application, context: UiContext, settle: Settle) -> None:
    view = QWidget()
    answered = []
    LiveQuery(view, context, _load_category_names, lambda _result: answered.append("count")).set_low_priority()
    LiveQuery(view, context, _load_category_names, lambda _result: answered.append("list"))
    view.show()
    settle()
    answered.clear()

    _add_category(app, "Nouvelle")
    settle()
    assert answered == ["list", "count"]


def test_query_follows_a_table_that_it_would_read_only_after_an_already_shown_change(
    app: Application, context: UiContext, settle: Settle
) -> None:
    view = View(context)
    view.show()

    # The query reads the colleges only once there is a category.
    view.live.set_query(
        lambda app: _load_category_names(app) and [college.name for college in app.members.colleges()],
        view.results.append,
    )
    view.live.is_already_shown = lambda changes: "category" in changes.tables
    settle()

    _add_category(app, "Écoles")
    app.members.save_college(SaveCollege(name="Territoires"))
    settle()
    assert view.results[-1][-1:] == ["Territoires"]


def test_a_result_that_arrives_after_the_association_was_left_is_not_shown(context: UiContext, settle: Settle) -> None:
    view = View(context)
    view.show()
    assert view.live.is_loading

    app = context.app
    context.app = None
    settle()
    context.app = app
    assert not view.results
