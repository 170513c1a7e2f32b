"""Test the « compte rendu » of a bureau: who signs it, and the decisions and tasks of its lines."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest
from sqlalchemy import select

from secretariat.application.facade import Application
from secretariat.core.errors import UserError
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.rows import join_opening
from secretariat.features.meetings.minutes.rules.marked_lines import TodoLine, read_todos
from secretariat.features.meetings.rules.states import AttendanceStatus, MinutesKind, MinutesState
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.holding import change_header, read_minutes, tick, write_notes
from tests.helpers.services.minutes_generation import flat

pytestmark = pytest.mark.gate

NAMES = ("Françoise Allain", "Catherine Bertin", "Yves Briand")
TEXT = "## 1. Concert\n\nDécision : louer le piano.\n\nÀ faire : Catherine demande le devis."


@pytest.fixture
def people(app: Application) -> list[int]:
    create_club(app)
    offices = (MandateFunction.PRESIDENT, MandateFunction.SECRETARY, MandateFunction.MEMBER)
    ids = [add_person(app, name, civility="M." if "Yves" in name else "Mme") for name in NAMES]
    enter_officers(app, tuple(zip(offices, ids, strict=True)))
    return ids


@pytest.fixture
def meeting(app: Application, people: list[int]) -> int:
    return write_notes(app, app.today - timedelta(days=30), TEXT)


def list_decisions(app: Application) -> dict[int, str]:
    with app.store.read() as unit:
        return {row.id: row.text for row in unit.session.scalars(select(MeetingDecision))}


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Catherine demande le devis, avant le 15/01.", ("Catherine demande le devis", NAMES[1], date(2027, 1, 15))),
        ("réserver l’église (Yves) pour le 1er mars", ("Réserver l’église (Yves)", NAMES[2], date(2027, 3, 1))),
        ("Catherine et Yves rangent la salle", ("Catherine et Yves rangent la salle", "", None)),
        ("Catherine Roux apporte le café", ("Catherine Roux apporte le café", "", None)),
        ("Écrire à Yves avant le 31/02", ("Écrire à Yves avant le 31/02", "", None)),
        ("Louer un car pour 30 personnes", ("Louer un car pour 30 personnes", "", None)),
    ],
    ids=["name first", "name in brackets", "two people", "somebody not listed", "impossible date", "number, no date"],
)
def test_a_todo_gets_a_person_and_a_date_only_when_they_are_certain(line: str, expected: tuple[Any, ...]) -> None:
    assert read_todos(f"- **→ À faire\u00a0:** {line}", date(2026, 12, 15), NAMES) == [TodoLine(*expected)]


def test_the_opening_only_says_who_was_present_excused_and_invited(
    app: Application, people: list[int], meeting: int
) -> None:
    tick(app, meeting, people[2:], AttendanceStatus.EXCUSED)
    app.meetings.record_presence(RecordPresence(meeting_id=meeting, presence=AttendanceStatus.PRESENT, name="Zoé Roy"))

    page = app.minutes.page(meeting)

    assert page.title == "Compte rendu de la réunion du bureau"
    assert flat(join_opening(page.opening)) == (
        "**Présentes** (2) : Mme Françoise Allain (présidente), Mme Catherine Bertin (secrétaire) "
        "**Excusé** (1) : M. Yves Briand **Invité** (1) : Zoé Roy"
    )


def test_only_officers_who_are_present_are_proposed_to_sign(app: Application, people: list[int], meeting: int) -> None:
    header = app.minutes.page(meeting).header
    assert (header.chair, header.secretary) == NAMES[:2]

    tick(app, meeting, people[1:2], AttendanceStatus.EXCUSED)

    page = app.minutes.page(meeting)
    assert (page.header.chair, page.header.secretary) == (NAMES[0], "")
    assert NAMES[1] not in page.people


@pytest.mark.parametrize(("secretary", "signatory_count"), [(NAMES[2], 2), ("", 1)])
def test_the_proposed_minute_taker_can_be_replaced_or_removed(
    app: Application, meeting: int, secretary: str, signatory_count: int
) -> None:
    change_header(app, meeting, secretary=secretary)
    app.minute_book.finish(meeting)

    page = app.minutes.page(meeting)
    assert (page.header.chair, page.header.secretary) == (NAMES[0], secretary)
    assert len(page.signatories) == signatory_count


def test_the_next_meeting_keeps_the_chosen_title(app: Application, meeting: int) -> None:
    change_header(app, meeting, kind=MinutesKind.MINUTES)

    assert app.minutes.page(write_notes(app, app.today)).title.startswith("Procès-verbal")


@pytest.mark.both_databases
def test_editing_and_deleting_lines_updates_their_decision_and_task(app: Application, meeting: int) -> None:
    ((decision_id, text),) = list_decisions(app).items()
    (task,) = app.tasks.tasks()
    assert (text, task.text, task.assignee) == ("Louer le piano.", "Catherine demande le devis", NAMES[1])

    edited = TEXT.replace("piano", "piano, 180 €").replace("Catherine", "Yves")
    app.minutes.save_text(meeting, None, f"Décision : acheter des pupitres.\n\n{edited}")
    assert list_decisions(app)[decision_id] == "Louer le piano, 180 €."
    assert len(list_decisions(app)) == 2
    assert [(row.id, row.assignee) for row in app.tasks.tasks()] == [(task.id, NAMES[2])]

    app.minutes.save_text(meeting, None, "Rien.")
    assert [*list_decisions(app), *app.tasks.tasks()] == []


def test_the_lines_of_an_assembly_make_decisions_and_tasks_too(app: Application, people: list[int]) -> None:
    write_notes(app, app.today, TEXT, MeetingKind.ORDINARY)

    assert (len(list_decisions(app)), len(app.tasks.tasks())) == (1, 1)


def test_the_next_meetings_follow_up_a_todo_until_it_is_done(app: Application, meeting: int) -> None:
    app.minute_book.finish(meeting)
    second = write_notes(app, app.today - timedelta(days=1))
    (task,) = app.minutes.page(second).followed
    assert "Reste à faire : Catherine demande le devis" in read_minutes(app, second)

    app.minutes.tick_task(second, task.id)

    assert "Fait : Catherine demande le devis" in read_minutes(app, second)
    assert app.minutes.page(write_notes(app, app.today)).followed == ()
    assert app.minute_book.verify() is None


@pytest.mark.both_databases
def test_a_discarded_correction_restores_the_page_with_its_decisions(app: Application, meeting: int) -> None:
    app.minute_book.finish(meeting)
    finished = app.minutes.page(meeting)

    app.minute_book.correct(meeting)
    app.minutes.save_text(meeting, None, TEXT.replace("piano", "clavecin"))
    app.minutes.leave_out(meeting, "attendance")
    change_header(app, meeting, kind=MinutesKind.MINUTES, chair=NAMES[2])
    app.minute_book.discard_correction(meeting)

    assert app.minutes.page(meeting) == finished
    assert list(list_decisions(app).values()) == ["Louer le piano."]
    assert app.minute_book.verify() is None


def test_a_correction_of_the_attendance_is_finished_as_a_new_version(
    app: Application, people: list[int], meeting: int
) -> None:
    app.minute_book.finish(meeting)
    app.minute_book.correct(meeting)
    tick(app, meeting, people[2:], AttendanceStatus.EXCUSED)

    with pytest.raises(UserError, match="terminez la correction"):
        app.minute_book.discard_correction(meeting)
    app.minute_book.finish(meeting)

    assert app.minutes.page(meeting).state_line.startswith("Version 2")
    assert "**Excusé** (1) : M. Yves Briand" in read_minutes(app, meeting)


def test_a_draft_is_deleted_with_its_decisions_and_tasks_unless_it_was_finished(app: Application, meeting: int) -> None:
    app.minutes.delete_draft(meeting)
    assert [*list_decisions(app), *app.tasks.tasks()] == []
    assert app.meetings.detail(meeting).minutes_state is MinutesState.NONE

    app.minute_book.finish(meeting)
    app.minute_book.correct(meeting)
    with pytest.raises(UserError, match="déjà terminé"):
        app.minutes.delete_draft(meeting)


def test_a_void_proxy_is_printed_only_once_it_is_overruled(app: Application, people: list[int]) -> None:
    for name, value in (("quorum", "2/3"), ("proxies_allowed", True), ("max_proxies", 1)):
        rule = SetStatute(meeting_kind=MeetingKind.BUREAU, name=name, value=value, effective_on=date(2000, 1, 1))
        app.association.set_statute(rule)
    meeting = write_notes(app, app.today - timedelta(days=1))
    represented = RecordPresence(
        meeting_id=meeting, presence=AttendanceStatus.REPRESENTED, party_id=people[1], holder_id=people[0]
    )
    app.meetings.record_presences(people[1:], represented)
    assert "2 présents ou représentés sur 3" in read_minutes(app, meeting)
    assert read_minutes(app, meeting).count("pouvoir à") == 1

    app.proxies.overrule(app.proxies.detail(meeting).rows[1].id)

    assert "3 présents ou représentés sur 3" in read_minutes(app, meeting)
    assert "malgré une irrégularité" in read_minutes(app, meeting)
