"""Test that nothing is dated by a computer whose date is far from the last action, until somebody confirms it."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import timedelta
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock, read_system_time
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.workstation_settings import Settings
from secretariat.db.errors import DoubtfulDateError
from secretariat.db.store import Store
from secretariat.features.association.rules import Territory
from secretariat.features.members.commands import ChangeState, NewMemberData, SaveCategory
from secretariat.features.members.rules.members import State
from tests.helpers.cli.runner import Run
from tests.helpers.shared_association import Volunteer, create_club, list_amounts, pay
from tests.helpers.shifted_clock import move_system_clock
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.release

SETTINGS = Settings(actor="Marie", seat="marie")
YEAR = timedelta(days=365)


@pytest.fixture
def move(monkeypatch: pytest.MonkeyPatch) -> Callable[[timedelta], None]:
    return lambda change: move_system_clock(monkeypatch, change)


@pytest.fixture
def club(target: str) -> str:
    """Return a closed association with one member, last changed just now."""
    with opened(target) as app:
        InitialSetup.from_answers("Club", MemberKind.BOTH, 1, Territory.METROPOLE, ()).perform(app)
        category_id = app.members.save_category(SaveCategory(name="Atelier"))
        app.members.add_member(NewMemberData(name="Atelier Durand", category_id=category_id, joined_on=app.today))
    return target


def opened(target: str | Path, settings: Settings = SETTINGS) -> closing[Application]:
    return closing(bootstrap.open_association(target, settings))


@contextmanager
def saying(*, is_right: bool) -> Iterator[list[ActionQuestion]]:
    """Answer whether the date is right, and yield the questions asked."""
    questions: list[ActionQuestion] = []

    def answer(question: ActionQuestion) -> bool:
        questions.append(question)
        return not is_right

    with answering(answer):
        yield questions


def count_questions(target: str, amount: int) -> int:
    """Open the association and pay, confirming the date if asked."""
    with saying(is_right=True) as questions, opened(target) as app:
        pay(app, amount)
    return len(questions)


@pytest.mark.parametrize(
    ("change", "count"),
    [
        (timedelta(hours=-23), 0),
        (timedelta(hours=-25), 1),
        (-11 * YEAR, 1),
        (2 * YEAR, 0),
        (2 * YEAR + timedelta(days=2), 1),
    ],
)
def test_a_date_over_a_day_before_or_two_years_after_the_last_action_is_asked_about_once(
    club: str, move: Callable[[timedelta], None], change: timedelta, count: int
) -> None:
    move(change)
    assert [count_questions(club, 1), count_questions(club, 2)] == [count, 0]


@pytest.mark.both_databases
def test_a_clock_that_jumps_while_the_association_is_open_dates_nothing(
    club: str, move: Callable[[timedelta], None]
) -> None:
    with opened(club) as app:
        pay(app, 1)
        move(-11 * YEAR)
        with saying(is_right=False) as questions, pytest.raises(DoubtfulDateError):
            pay(app, 2)
        for action in (lambda: pay(app, 3), app.undo, app.backup_now, app.deliver):  # nobody is there to answer
            with pytest.raises(DoubtfulDateError):
                action()

        move(11 * YEAR)
        pay(app, 4)
        assert list_amounts(app) == [1, 4]
    assert "2016" in questions[0].text
    assert "2026" in questions[0].text


def test_a_wrong_date_that_was_confirmed_costs_one_more_question(club: str, move: Callable[[timedelta], None]) -> None:
    move(10 * YEAR)
    count_questions(club, 1)
    move(-10 * YEAR)
    assert [count_questions(club, 2), count_questions(club, 3)] == [1, 0]


def test_a_confirmation_lasts_without_any_action_and_is_no_undo_step(
    club: str, move: Callable[[timedelta], None]
) -> None:
    count_questions(club, 1)
    move(3 * YEAR)
    with saying(is_right=True), opened(club) as app:
        app.store.date_guard.check()
    with opened(club) as app:
        assert app.undo().startswith("Paiement")


def test_opening_and_closing_on_a_doubtful_date_change_neither_states_nor_backups(
    club: str, move: Callable[[timedelta], None]
) -> None:
    with opened(club) as app:
        party_id = app.overview.rows()[0].id
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=app.today + YEAR))
        backups = app.backups()
        app.close_without_backup()

    move(10 * YEAR)
    with opened(club) as app:
        assert app.members.apply_scheduled_states() == 0
    with opened(club) as app:
        assert app.backups() == backups
        assert app.members.member(party_id).membership.state is State.ACTIVE

        with saying(is_right=True):
            app.store.date_guard.check()
        assert app.members.member(party_id).membership.state is State.RESIGNED


def test_what_opening_postponed_is_done_once_the_date_is_corrected(
    club: str, move: Callable[[timedelta], None]
) -> None:
    with opened(club) as app:
        party_id = app.overview.rows()[0].id
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=app.today + YEAR))

    move(-10 * YEAR)
    with opened(club) as app:
        move(11 * YEAR + timedelta(days=2))
        app.store.poll()
        assert app.members.member(party_id).membership.state is State.RESIGNED


@pytest.mark.both_databases
def test_a_colleague_with_a_wrong_date_causes_one_question(club: str, clock: FixedClock) -> None:
    with opened(club) as app, closing(Store.open(club, clock=clock, workstation="paul")) as store:  # months ahead
        with saying(is_right=True) as questions:
            for amount in (1, 2):
                Application(store).members.save_category(SaveCategory(name=f"Tarif {amount}"))
                app.store.poll()
                pay(app, amount)
        assert len(questions) == 1


def test_a_shared_association_is_compared_with_the_last_action_of_any_volunteer(
    marie: Volunteer, paul: Volunteer, move: Callable[[timedelta], None]
) -> None:
    pay(paul.open(), 1)
    paul.close()
    move(timedelta(days=30))
    pay(marie.open(), 2)
    marie.close()

    move(timedelta(days=-29))
    with pytest.raises(DoubtfulDateError):
        pay(paul.open(), 3)


def test_a_command_reads_on_a_doubtful_date_but_writes_only_with_yes(
    run: Run, tmp_path: Path, move: Callable[[timedelta], None]
) -> None:
    file = create_club(tmp_path / "club.secretariat", SETTINGS)
    backup = shutil.copy(file, tmp_path / "backup.secretariat")
    move(-11 * YEAR)

    for command in (("tasks", "add", "Louer la salle"), ("mail", "send"), ("restore", backup, file)):
        refused = run("--db", file, *command)
        assert (refused.code, "--yes" in refused.err) == (1, True)
    listed = run("--db", file, "members", "list")
    assert (listed.code, "Atelier Durand" in listed.out, "2016" in listed.err) == (0, True, True)

    assert run("--yes", "--db", file, "tasks", "add", "Louer la salle").code == 0
    assert run("--db", file, "tasks", "add", "Rendre la clé").code == 0


@pytest.mark.release
@pytest.mark.parametrize("fixture", ["demonstration", "club_demonstration"])
def test_a_demonstration_opens_without_a_doubt(request: pytest.FixtureRequest, tmp_path: Path, fixture: str) -> None:
    file = shutil.copy(request.getfixturevalue(fixture), tmp_path / "demo.secretariat")
    with opened(file) as app:
        assert not app.store.date_guard.is_doubtful


def test_a_clock_that_is_behind_does_not_age_the_backup_of_an_upgrade(
    tmp_path: Path, move: Callable[[timedelta], None]
) -> None:
    file = unpack_file("merged", tmp_path)
    move(-11 * YEAR)
    with opened(file) as app:
        (backup,) = app.backups()
    assert backup.created_at > read_system_time() + 9 * YEAR
