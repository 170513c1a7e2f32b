"""Test the question that the window asks when the computer's date is far from the last action."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path

import pytest

from secretariat.core.questions import ActionQuestion
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.shared_association import create_club
from tests.helpers.shifted_clock import move_system_clock
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.gate

TEN_YEARS = timedelta(days=3653)


def record_questions(window: MainWindow, *, is_right: bool) -> list[str]:
    titles: list[str] = []

    def choose(_parent: object, question: ActionQuestion) -> bool:
        titles.append(question.title)
        return not is_right

    window.context.choose = choose
    return titles


def poll(window: MainWindow) -> None:
    window._poll_changes()
    settle(window)


def open_club(window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch, later: timedelta) -> None:
    file = home / "club.secretariat"
    with ThreadPoolExecutor() as pool:  # no SQL in the GUI thread
        pool.submit(create_club, file, window.settings).result()
    move_system_clock(monkeypatch, later)
    window.open_target(str(file))
    settle(window)


@pytest.mark.parametrize("is_right", [True, False])
def test_opening_on_a_doubtful_date_asks_once(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch, is_right: bool
) -> None:
    titles = record_questions(window, is_right=is_right)
    open_club(window, home, monkeypatch, -TEN_YEARS)
    assert titles == ["La date de l’ordinateur est-elle exacte\u202f?"]

    poll(window)
    assert len(titles) == 1
    assert window.context.opened.store.may_do_upkeep is is_right


def test_a_clock_that_jumps_while_the_window_is_open_is_asked_about(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    titles = record_questions(window, is_right=False)
    open_club(window, home, monkeypatch, timedelta())
    assert not titles

    move_system_clock(monkeypatch, TEN_YEARS)
    poll(window)
    assert len(titles) == 1

    app = window.context.opened
    window.opening.restore(home / "backup.secretariat")
    settle(window)
    assert (len(titles), window.context.app) == (2, app)
