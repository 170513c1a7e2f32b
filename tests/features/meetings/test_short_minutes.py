"""Test writing, finishing and correcting the short minutes of a bureau."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, time, timedelta
from pathlib import Path
from typing import Any

import pytest
from docx import Document
from sqlalchemy import update

from secretariat.application import Application
from secretariat.core.errors import StaleRecordError, UserError
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import NameOfficers
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.dashboard import iter_minutes_todos
from secretariat.features.meetings.models.meetings import MeetingMinutes
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.short_minutes.rows import ListedPerson, MinutesBody, ShortMinutes, ShortMinutesPage
from secretariat.features.meetings.short_minutes.rules import TodoLine, read_todos
from secretariat.formats.text_extraction import extract_pdf_or_email_pages
from tests.helpers.club import create_club
from tests.helpers.families import add_person

NAMES = ("Françoise Allain", "Catherine Bertin", "Yves Briand")
TEXT = "## 1. Concert\n\nDécision : louer le piano.\n\nÀ faire : Catherine demande le devis."


@pytest.fixture
def club(app: Application) -> Application:
    create_club(app)
    offices = (MandateFunction.PRESIDENT, MandateFunction.SECRETARY, MandateFunction.MEMBER)
    ids = [add_person(app, name, civility="M." if "Yves" in name else "Mme") for name in NAMES]
    app.committees.name_officers(NameOfficers(officers=tuple(zip(offices, ids, strict=True))))
    return app


def edit(app: Application, page: ShortMinutesPage, *, is_correction: bool = False, **values: Any) -> ShortMinutesPage:
    after = replace(page.content, **values)
    return app.short_minutes.save(page.meeting_id, page.content, after, is_correction=is_correction)


def write(app: Application, days_ago: int = 30, **values: Any) -> ShortMinutesPage:
    return edit(app, app.short_minutes.propose(on=app.today - timedelta(days=days_ago)), **{"text": TEXT, **values})


def finish(app: Application, page: ShortMinutesPage) -> ShortMinutesPage:
    app.short_minutes.finish(page.meeting_id)
    return app.short_minutes.page(page.meeting_id)


def read_pdf(app: Application, page: ShortMinutesPage) -> str:
    app.minute_book.print_minutes(page.meeting_id, file := io.BytesIO())
    return " ".join(" ".join(extract_pdf_or_email_pages(file.getvalue())).split())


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
    content = ShortMinutes(
        body=MinutesBody(MeetingKind.BUREAU, None),
        held_on=date(2026, 12, 15),
        people=tuple(ListedPerson(name=name) for name in NAMES),
        text=f"- **→ À faire\u00a0:** {line}",
    )
    assert read_todos(content) == [TodoLine(*expected)]


@pytest.mark.both_databases
def test_editing_and_deleting_lines_updates_their_decision_and_task(club: Application) -> None:
    page = write(club)
    (decision,) = club.decisions.decisions()
    (task,) = club.notes.tasks()
    assert (decision.text, task.text, task.assignee) == ("Louer le piano.", "Catherine demande le devis", NAMES[1])

    page = edit(
        club,
        page,
        text="Décision : acheter des pupitres.\n\n"
        + TEXT.replace("piano", "piano, 180 €").replace("Catherine", "Yves"),
    )
    assert {row.id: row.text for row in club.decisions.decisions()}[decision.id] == "Louer le piano, 180 €."
    assert len(club.decisions.decisions()) == 2
    assert [(row.id, row.assignee) for row in club.notes.tasks()] == [(task.id, NAMES[2])]

    edit(club, page, text="Rien.")
    assert len(club.decisions.decisions()) == 0
    assert len(club.notes.tasks()) == 0


def test_the_next_meeting_proposes_place_and_hour_and_follows_up_a_todo_until_it_is_done(club: Application) -> None:
    finish(club, write(club, starts=time(18, 30), place="Salle des fêtes"))

    # The proposal repeats the hour and the place, and saves no second meeting.
    page = club.short_minutes.propose(on=club.today - timedelta(days=1))
    assert (page.content.starts, page.content.place) == (time(18, 30), "Salle des fêtes")
    assert len(club.meetings.meetings()) == 1

    # A to-do marked as done is printed, and not followed up again. The emptied hour and place are not printed.
    (task,) = page.content.followed
    page = edit(club, page, followed=(replace(task, is_done=True),), starts=None, place="")
    text = read_pdf(club, page)
    assert "Fait : Catherine demande le devis" in text
    assert not any(word in text for word in ("18 h", "Salle", "quorum", "Fait le"))
    assert club.short_minutes.start().content.followed == ()
    assert club.minute_book.verify() is None


@pytest.mark.both_databases
def test_correction_is_a_new_version_and_the_minute_book_verifies_throughout(club: Application, tmp_path: Path) -> None:
    # Finished minutes change only through a correction.
    page = finish(club, write(club))
    assert "Françoise Allain (présidente)" in read_pdf(club, page)
    assert list(iter_minutes_todos(club.meetings.meetings(), club.today)) == []
    with pytest.raises(UserError, match="Corriger"):
        edit(club, page, text="Autre")

    # A correction in progress does not break the minute book.
    people = (*page.content.people[:2], replace(page.content.people[2], presence=AttendanceStatus.EXCUSED))
    page = edit(club, page, is_correction=True, text=TEXT.replace("piano", "clavecin"), people=people)
    assert club.minute_book.verify_against().faults == ()

    # Finishing it adds a second version and keeps the first.
    page = finish(club, page)
    first, second = club.minute_book.entries()
    assert "piano" in extract_pdf_or_email_pages(club.minute_book.archived_pdf(first.id))[0]
    assert second.title == "Bureau (version 2)"
    assert all(words in read_pdf(club, page) for words in ("clavecin", "Version 2 du", "Excusés : Yves Briand"))

    # Discarding a further correction restores the second version, which is also the one exported.
    edit(club, page, is_correction=True, text="Erreur", people=people[1:], place="Ailleurs")
    club.short_minutes.discard(page.meeting_id)
    assert club.short_minutes.page(page.meeting_id) == page
    assert club.minute_book.verify_against().faults == ()

    club.minute_book.export_minutes_docx(page.meeting_id, tmp_path / "notes.docx")
    assert "clavecin" in " ".join(paragraph.text for paragraph in Document(str(tmp_path / "notes.docx")).paragraphs)


def test_change_made_outside_the_program_breaks_the_minute_book(club: Application) -> None:
    finish(club, write(club))
    with club.store.write() as unit:
        unit.session.execute(update(MeetingMinutes).values(body="Faux"))
        unit.mark_table_changed(MeetingMinutes)
    assert club.minute_book.verify() is not None


def test_stale_save_is_refused_only_for_a_field_that_another_workstation_changed(club: Application) -> None:
    page = write(club)
    edit(club, page, text=TEXT.replace("Concert", "Concert de mai"), place="Mairie")
    conflicting = replace(page.content, text=TEXT.replace("Concert", "Concert de juin"), starts=time(20))
    with pytest.raises(StaleRecordError):
        club.short_minutes.save(page.meeting_id, page.content, conflicting)

    saved = edit(club, page, starts=time(20)).content
    assert (saved.place, saved.starts) == ("Mairie", time(20))
    assert "de mai" in saved.text


def test_finishing_needs_somebody_present_and_a_draft_can_be_deleted(club: Application) -> None:
    page = write(club, people=())
    page = edit(club, page, people=tuple(replace(row, presence=AttendanceStatus.ABSENT) for row in page.content.people))
    with pytest.raises(UserError, match="au moins une personne"):
        finish(club, page)

    club.short_minutes.discard(page.meeting_id)
    assert [*club.meetings.meetings(), *club.decisions.decisions(), *club.notes.tasks()] == []


def test_a_quorum_set_by_the_statutes_is_printed_and_never_blocks(club: Application) -> None:
    for name, value in (("quorum", "2/3"), ("proxies_allowed", True)):
        rule = SetStatute(meeting_kind=MeetingKind.BUREAU, name=name, value=value, effective_on=date(2000, 1, 1))
        club.association.set_statute(rule)

    page = write(club)
    first, second, third = page.content.people
    second, third = (replace(person, presence=AttendanceStatus.ABSENT) for person in (second, third))
    page = finish(club, edit(club, page, people=(first, second, third)))
    assert "pas atteint : 1 sur 3" in read_pdf(club, page)

    # A correction adds a proxy, which makes the quorum.
    third = replace(third, presence=AttendanceStatus.REPRESENTED, represented_by=first.name)
    page = edit(club, page, is_correction=True, people=(first, second, third))
    assert page.allows_proxies
    assert "est atteint : 2 sur 3" in read_pdf(club, page)


def test_a_planned_meeting_gives_its_agenda_and_formal_minutes_are_remembered(club: Application) -> None:
    planned = SaveMeeting(kind=MeetingKind.BUREAU, held_on=club.today, starts=None)
    meeting_id = club.meetings.save_meeting(planned)
    club.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Concert"))
    page = club.short_minutes.start()
    assert (page.meeting_id, page.content.text) == (meeting_id, "## 1. Concert\n")

    # After formal minutes are chosen once, the next meeting has them too.
    club.short_minutes.choose_formal(meeting_id)
    assert not club.meetings.detail(club.meetings.save_meeting(planned)).has_short_minutes


def write_with_one_proxy_too_many(app: Application) -> ShortMinutesPage:
    for name, value in (("quorum", "2/3"), ("proxies_allowed", True), ("max_proxies", 1)):
        rule = SetStatute(meeting_kind=MeetingKind.BUREAU, name=name, value=value, effective_on=date(2000, 1, 1))
        app.association.set_statute(rule)
    page = write(app)
    holder, *others = page.content.people
    givers = (replace(person, presence=AttendanceStatus.REPRESENTED, represented_by=holder.name) for person in others)
    return edit(app, page, people=(holder, *givers))


def test_void_proxy_counts_in_short_minutes_only_once_overruled(club: Application) -> None:
    page = write_with_one_proxy_too_many(club)
    text = read_pdf(club, page)
    assert "2 sur 3" in text
    assert text.count("pouvoir à") == 1
    assert club.meetings.quorum(page.meeting_id).counted == 2

    club.proxies.overrule(club.proxies.detail(page.meeting_id).rows[1].id)
    page = finish(club, page)
    assert "3 sur 3" in read_pdf(club, page)
    assert "malgré une irrégularité" in read_pdf(club, page)

    # Discarding a correction restores the overruled proxy.
    edit(club, page, is_correction=True, people=page.content.people[:2])
    club.short_minutes.discard(page.meeting_id)
    restored = club.short_minutes.page(page.meeting_id)
    assert (restored.content, restored.quorum) == (page.content, page.quorum)
    assert club.meetings.quorum(page.meeting_id).counted == 3


def test_a_draft_is_deleted_with_its_proxies(club: Application) -> None:
    club.short_minutes.discard(write_with_one_proxy_too_many(club).meeting_id)
    assert not club.meetings.meetings()
