"""Test that a new meeting starts from the last one of its kind."""

from datetime import date, time

import pytest

from secretariat.application import Application
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.planning.rules.agenda_years import move_years
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import read_heading_titles
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.states import Ballot
from tests.helpers.club import create_club

AGO = MeetingKind.ORDINARY
LAST_DAY = date(2026, 6, 18)
NEXT_DAY = date(2027, 6, 24)


@pytest.fixture
def last_id(app: Application) -> int:
    create_club(app)
    return app.meetings.save_meeting(SaveMeeting(kind=AGO, held_on=LAST_DAY, starts=time(20), room="Mairie"))


def create_from_last(app: Application, kind: MeetingKind, held_on: date) -> int:
    return app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=held_on, with_typical_agenda=True))


def test_next_assembly_takes_the_agenda_with_its_years_moved_and_no_figure(app: Application, last_id: int) -> None:
    standard_text = get_standard_resolution_text(AgendaSubject.ACCOUNTS, AGO)
    items = {
        "Approbation du PV du 12 juin 2025": "",
        "Comptes 2025-2026": standard_text,
        "Cotisations 2026-27": "La cotisation passe à 25 €.",
        "Ratification de la cooptation de Léa Guérin": "",
    }
    for title, details in items.items():
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=last_id, title=title, details=details))

    agenda = app.meetings.detail(create_from_last(app, AGO, NEXT_DAY)).agenda

    assert [(item.title, item.details) for item in agenda] == [
        ("Approbation du procès-verbal précédent", ""),
        ("Comptes 2026-2027", standard_text),
        ("Cotisations 2027-28", ""),
    ]


def test_an_assembly_of_another_kind_takes_nothing_from_it(app: Application, last_id: int) -> None:
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=last_id, title="Piano"))

    agenda = app.meetings.detail(create_from_last(app, MeetingKind.EXTRAORDINARY, NEXT_DAY)).agenda

    assert [item.title for item in agenda] == ["Modification des statuts"]


@pytest.mark.usefixtures("last_id")
def test_the_hour_and_place_of_an_assembly_are_proposed_again(app: Application) -> None:
    (last,) = app.meetings.last_meetings()

    assert (last.kind, last.venue["starts"], last.venue["room"]) == (AGO, time(20), "Mairie")


@pytest.mark.parametrize("kind", [AGO, MeetingKind.BOARD])
@pytest.mark.usefixtures("last_id")
def test_a_held_meeting_gets_the_last_headings_but_no_agenda_and_no_debate(app: Application, kind: MeetingKind) -> None:
    first_id = app.meetings.add_held_meeting(SaveMeeting(kind=kind, held_on=date(2024, 6, 20)))
    app.minutes.save_text(first_id, None, "## 1. Gala 2024\n\nIl a rapporté 900 €.\n\n## 2. Piano\n")

    second_id = app.meetings.add_held_meeting(SaveMeeting(kind=kind, held_on=date(2025, 6, 19)))

    assert app.minutes.page(second_id).text == "## 1. Gala 2025\n\n## 2. Piano\n"
    assert app.meetings.detail(second_id).agenda == ()


@pytest.mark.usefixtures("last_id")
def test_the_date_of_the_notes_that_were_approved_does_not_come_back(app: Application) -> None:
    first_id = app.meetings.add_held_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=date(2027, 4, 6)))
    app.minutes.save_text(first_id, None, "## 1. Approbation du compte rendu du 2 mars\n")

    second_id = app.meetings.add_held_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=date(2027, 5, 4)))

    assert app.minutes.page(second_id).text == "## 1. Approbation du compte rendu précédent\n"


def test_a_coming_assembly_takes_its_agenda_from_the_last_headings(app: Application, last_id: int) -> None:
    app.minutes.save_text(last_id, None, "## 1. Budget 2026\n\n## 2. Piano\n")

    agenda = app.meetings.detail(create_from_last(app, AGO, NEXT_DAY)).agenda

    assert [(item.title, item.ballot, item.details) for item in agenda] == [
        ("Budget 2027", Ballot.OPEN, ""),
        ("Piano", Ballot.NONE, ""),
    ]


def test_years_stay_from_december_to_january_and_amounts_never_move() -> None:
    assert move_years("Budget 2027", date(2026, 12, 8), date(2027, 1, 12)) == "Budget 2027"
    assert move_years("Prêt 2026 de 2000 €", LAST_DAY, NEXT_DAY) == "Prêt 2027 de 2000 €"


def test_main_headings_are_read_without_their_numbers() -> None:
    text = "## 1. Bilan\n\nTexte.\n\n### Détail\n\n## 2 – Gala \\*2026\\*\n\n## 50 ans du club\n"

    assert read_heading_titles(text) == ["Bilan", "Gala *2026*", "50 ans du club"]


@pytest.mark.parametrize(
    ("kind", "expected"), [(AGO, ["Piano"]), (MeetingKind.EXTRAORDINARY, ["Modification des statuts", "Piano"])]
)
@pytest.mark.usefixtures("last_id")
def test_a_change_of_statutes_does_not_come_back(app: Application, kind: MeetingKind, expected: list[str]) -> None:
    first_id = app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=date(2027, 6, 20)))
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=first_id, title="Nouveau nom", subject=AgendaSubject.STATUTES)
    )
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=first_id, title="Piano"))

    agenda = app.meetings.detail(create_from_last(app, kind, date(2028, 6, 22))).agenda

    assert [item.title for item in agenda] == expected
