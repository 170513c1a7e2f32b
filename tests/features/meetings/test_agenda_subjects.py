"""Test the subjects of agenda items, and the resolution texts that come with the typical agenda."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.planning.rules.deadlines import PlanningStep
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import guess_subject
from secretariat.features.meetings.rules.standard_resolutions import omit_standard_text
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from tests.helpers.services.meetings_sample import build_assembly, prepare


def add_assembly(app: Application, **changes: object) -> int:
    prepare(app)
    return app.meetings.save_meeting(build_assembly(**changes))


def planning_steps(app: Application, meeting: int) -> set[PlanningStep]:
    return {deadline.step for deadline in app.planning.plan(meeting).deadlines}


def test_renaming_agenda_items_keeps_the_deadlines_and_the_election(app: Application) -> None:
    meeting = add_assembly(app, with_typical_agenda=True)
    before = planning_steps(app, meeting)

    for item in app.meetings.detail(meeting).agenda:
        renamed = SaveAgendaItem(meeting_id=meeting, item_id=item.id, title=f"Point {item.id}", ballot=item.ballot)
        app.meetings.save_agenda_item(renamed)

    assert PlanningStep.AUDITORS in before
    assert planning_steps(app, meeting) == before
    assert len(app.planning.plan(meeting).to_elect) == 1


def test_chosen_subject_overrides_the_subject_guessed_from_the_title(app: Application) -> None:
    meeting = add_assembly(app)
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting, title="Nos comptes Insta", subject=AgendaSubject.OTHER)
    )
    assert PlanningStep.AUDITORS not in planning_steps(app, meeting)

    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="L’argent", subject=AgendaSubject.ACCOUNTS))
    assert PlanningStep.AUDITORS in planning_steps(app, meeting)


@pytest.mark.parametrize("kind", list(MeetingKind))
def test_typical_agenda_gives_a_resolution_text_only_to_voted_items(app: Application, kind: MeetingKind) -> None:
    meeting = add_assembly(app, kind=kind, with_typical_agenda=True)
    for item in app.meetings.detail(meeting).agenda:
        assert bool(item.details) == (item.ballot is not Ballot.NONE and item.subject is not AgendaSubject.ELECTION)
        assert not omit_standard_text(item.details)
    assert app.planning.plan(meeting).to_write == ()


@pytest.mark.parametrize(
    ("title", "subject"),
    [
        ("Approbation du PV de l’AG 2026", AgendaSubject.MINUTES),
        ("Bilan financier", AgendaSubject.ACCOUNTS),
        ("Comptes rendus des clubs", AgendaSubject.OTHER),
        ("Élection du commissaire aux comptes", AgendaSubject.ELECTION),
        ("Renouvellement du bail", AgendaSubject.OTHER),
        ("Sélection des projets", AgendaSubject.OTHER),
        ("Modification de l’article 12 des statuts", AgendaSubject.OTHER),
        ("Exposé des motifs", AgendaSubject.OTHER),
        ("Diffusion de l’annuaire", AgendaSubject.OTHER),
        ("QUESTIONS DIVERSES", AgendaSubject.QUESTIONS),
    ],
)
def test_subject_is_guessed_from_the_title(title: str, subject: AgendaSubject) -> None:
    assert guess_subject(title) is subject


def test_a_new_item_comes_before_the_formalities_and_any_other_business(app: Application) -> None:
    meeting = add_assembly(app, with_typical_agenda=True)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Achat d’un local"))
    last = [item.title for item in app.meetings.detail(meeting).agenda[-3:]]
    assert last == ["Achat d’un local", "Pouvoirs pour les formalités", "Questions diverses"]


def test_new_item_of_a_mixed_assembly_goes_before_the_closing_items_of_its_part(app: Application) -> None:
    meeting = add_assembly(app, kind=MeetingKind.MIXED, with_typical_agenda=True)
    for title, part in (
        ("Divers", AssemblyPart.ORDINARY),
        ("Local", AssemblyPart.ORDINARY),
        ("Siège", AssemblyPart.EXTRAORDINARY),
    ):
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title=title, part=part))

    agenda = app.meetings.detail(meeting).agenda
    assert [item.title for item in agenda if item.part is AssemblyPart.ORDINARY][-2:] == ["Local", "Divers"]
    assert [item.title for item in agenda[-2:]] == ["Siège", "Pouvoirs pour les formalités"]


@pytest.mark.parametrize(("is_secret", "ballot"), [(True, Ballot.SECRET), (False, Ballot.OPEN)])
def test_typical_election_is_secret_only_if_the_statutes_say_so(
    app: Application, is_secret: bool, ballot: Ballot
) -> None:
    prepare(app)
    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.ORDINARY,
            name="elections_are_secret",
            value=is_secret,
            effective_on=date(2021, 1, 1),
        )
    )

    agenda = app.meetings.detail(app.meetings.save_meeting(build_assembly(with_typical_agenda=True))).agenda
    assert [item.ballot for item in agenda if item.subject is AgendaSubject.ELECTION] == [ballot]
