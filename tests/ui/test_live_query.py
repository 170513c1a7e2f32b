"""A view asks its question, and asks it again when a table changes that the answer came from."""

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
    """Shows the names of the categories."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.answers: list[list[str]] = []
        self.live = LiveQuery(self, context, _names, self.answers.append)


def _names(app: Application) -> list[str]:
    return [category.name for category in app.members.categories()]


def _add(app: Application, name: str) -> None:
    app.members.save_category(SaveCategory(name=name, position=9))


def test_a_view_asks_when_it_is_first_shown_and_not_before(context: UiContext, settle: Settle) -> None:
    view = View(context)
    settle()
    assert not view.answers
    view.show()
    settle()
    assert len(view.answers) == 1
    view.hide()
    view.show()
    settle()
    assert len(view.answers) == 1, "nothing had changed"


def test_what_is_shown_follows_its_tables_and_no_others(app: Application, context: UiContext, settle: Settle) -> None:
    view = View(context)
    view.show()
    settle()
    app.members.save_college(SaveCollege(name="Collège à part", position=9))
    settle()
    assert len(view.answers) == 1
    _add(app, "Nouvelle")
    settle()
    assert "Nouvelle" in view.answers[-1]
    app.undo()
    settle()
    assert "Nouvelle" not in view.answers[-1]


def test_a_hidden_view_waits_until_it_is_shown(app: Application, context: UiContext, settle: Settle) -> None:
    view = View(context)
    view.show()
    settle()
    view.hide()
    _add(app, "Nouvelle")
    settle()
    assert len(view.answers) == 1
    view.show()
    settle()
    assert len(view.answers) == 2
    assert "Nouvelle" in view.answers[-1]


def test_the_answer_to_an_older_question_is_dropped(context: UiContext, settle: Settle) -> None:
    view = View(context)
    heard = list[str]()
    view.live.set_query(lambda _app: "old", heard.append)
    view.live.set_query(lambda _app: "new", heard.append)
    settle()
    assert heard == ["new"]


def test_what_changes_while_an_answer_is_on_its_way_is_asked_for_again(
    app: Application, context: UiContext, settle: Settle
) -> None:
    view = View(context)
    view.show()

    def read(asked: Application) -> list[str]:
        names = _names(asked)
        if "Nouvelle" not in names:
            _add(asked, "Nouvelle")  # as another seat does, just after the reading
        return names

    view.live.set_query(read, view.answers.append)
    settle()
    assert "Nouvelle" in view.answers[-1]


def test_nobody_waits_for_the_answer_of_a_page_that_was_left(context: UiContext, settle: Settle) -> None:
    view = View(context)
    steps = list[str]()
    is_left = threading.Event()
    view.show()

    def read(app: Application) -> None:
        for step in ("first", "second", "third"):
            steps.append(step)
            is_left.wait(60)
            app.members.categories()

    view.live.set_query(read, view.answers.append)
    view.hide()
    is_left.set()
    settle()
    assert steps != ["first", "second", "third"]
    assert not view.answers
    view.show()
    settle()
    assert len(view.answers) == 1


def test_a_smaller_question_never_follows_one_that_failed(app: Application, context: UiContext, settle: Settle) -> None:
    """It would bring only the last change over what was old."""
    view = View(context)
    asked = list[str]()

    def fail(_app: Application) -> None:
        raise InfrastructureError("busy")

    def shorter(_changes: Changes) -> Callable[[Application], list[str]]:
        asked.append("shorter")
        return _names

    view.show()
    settle()
    view.live.find_incremental_query = lambda _changes: fail
    _add(app, "Partenaires")
    settle()
    view.live.find_incremental_query = shorter
    _add(app, "Amis")
    settle()
    assert asked == []
    assert {"Partenaires", "Amis"} <= set(view.answers[-1])
    _add(app, "Voisins")
    settle()
    assert asked == ["shorter"]


def test_a_new_day_concerns_every_answer() -> None:
    a_day = Changes(entry_id=0, message="", tables={})
    payment = Changes(entry_id=1, message="Received", tables={"payment": frozenset({1})})
    unnamed = Changes(entry_id=2, message="", tables={"message": frozenset({1})})
    assert a_day.invalidates({"party"})
    assert payment.invalidates({"payment", "party"})
    assert not payment.invalidates({"party"})
    assert payment.invalidates({"journal_entry"}), "every action with a name is a line of the history"
    assert not unnamed.invalidates({"journal_entry"}), "what the program notes by itself is none"


def test_a_wish_waits_for_an_answer_and_not_for_a_refusal(context: UiContext, settle: Settle) -> None:
    view = View(context)
    wishes = list[str]()

    def fail(_app: Application) -> None:
        raise UserError("gone")

    view.live.set_query(fail, view.answers.append, on_refused=lambda _error: None)
    view.live.call_when_loaded(lambda: wishes.append("refused"))
    settle()
    view.live.set_query(_names, view.answers.append)
    view.live.call_when_loaded(lambda: wishes.append("answered"))
    settle()
    assert wishes == ["answered"]


def test_what_comes_last_is_answered_after_the_list(app: Application, context: UiContext, settle: Settle) -> None:
    view = QWidget()
    answered = []
    LiveQuery(view, context, _names, lambda _result: answered.append("count")).set_low_priority()
    LiveQuery(view, context, _names, lambda _result: answered.append("list"))
    view.show()
    settle()
    answered.clear()
    _add(app, "Nouvelle")
    settle()
    assert answered == ["list", "count"]


def test_what_a_view_has_shown_by_itself_may_lead_to_other_tables(
    app: Application, context: UiContext, settle: Settle
) -> None:
    view = View(context)
    view.show()
    view.live.set_query(
        lambda app: _names(app) and [college.name for college in app.members.colleges()], view.answers.append
    )
    view.live.is_already_shown = lambda changes: "category" in changes.tables
    settle()
    _add(app, "Écoles")
    app.members.save_college(SaveCollege(name="Territoires"))
    settle()
    assert view.answers[-1][-1:] == ["Territoires"]


def test_a_result_that_arrives_after_the_association_was_left_is_not_shown(context: UiContext, settle: Settle) -> None:
    view = View(context)
    view.show()
    assert view.live.is_loading
    app = context.app
    context.app = None
    settle()
    context.app = app
    assert not view.answers
