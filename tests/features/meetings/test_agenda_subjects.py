"""An item of the agenda knows what it is, and the usual ones come with the text that is voted."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.planning.rules import PlanningStep
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, guess_subject, omit_standard_text
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.board_sample import at
from tests.helpers.services.meetings_sample import build_assembly, prepare

THERE = ("Abeille", "Tramontane", "Perdue")


def add(app: Application, **changes: object) -> int:
    prepare(app)
    return app.meetings.save_meeting(build_assembly(**changes))


def steps(app: Application, meeting: int) -> set[PlanningStep]:
    return {deadline.step for deadline in app.planning.plan(meeting).deadlines}


def test_the_days_of_the_accounts_and_of_the_candidacies_stay_whatever_the_items_are_called(app: Application) -> None:
    meeting = add(app, with_typical_agenda=True)
    before = steps(app, meeting)
    for item in app.meetings.detail(meeting).agenda:
        renamed = SaveAgendaItem(meeting_id=meeting, item_id=item.id, title=f"Point {item.id}", ballot=item.ballot)
        app.meetings.save_agenda_item(renamed)
    assert PlanningStep.AUDITORS in before
    assert steps(app, meeting) == before
    assert len(app.planning.plan(meeting).to_elect) == 1


def test_the_subject_that_is_chosen_wins_over_the_words_of_the_title(app: Application) -> None:
    meeting = add(app)
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting, title="Nos comptes Insta", subject=AgendaSubject.OTHER)
    )
    assert PlanningStep.AUDITORS not in steps(app, meeting)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="L’argent", subject=AgendaSubject.ACCOUNTS))
    assert PlanningStep.AUDITORS in steps(app, meeting)


@pytest.mark.parametrize("kind", list(MeetingKind))
def test_each_usual_vote_comes_with_its_text_and_no_other_item_has_one(app: Application, kind: MeetingKind) -> None:
    meeting = add(app, kind=kind, with_typical_agenda=True)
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
        ("Modification de l’article 12 des statuts", AgendaSubject.STATUTES),
        ("Exposé des motifs", AgendaSubject.OTHER),
        ("Diffusion de l’annuaire", AgendaSubject.OTHER),
        ("QUESTIONS DIVERSES", AgendaSubject.QUESTIONS),
    ],
)
def test_a_title_proposes_a_subject(title: str, subject: AgendaSubject) -> None:
    assert guess_subject(title) is subject


def test_a_new_item_comes_before_the_formalities_and_any_other_business(app: Application) -> None:
    """It landed after « Questions diverses »."""
    meeting = add(app, with_typical_agenda=True)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Achat d’un local"))
    last = [item.title for item in app.meetings.detail(meeting).agenda[-3:]]
    assert last == ["Achat d’un local", "Pouvoirs pour les formalités", "Questions diverses"]


def test_in_a_mixed_assembly_a_new_item_ends_its_own_part(app: Application) -> None:
    meeting = add(app, kind=MeetingKind.MIXED, with_typical_agenda=True)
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
def test_the_usual_election_is_as_secret_as_the_statutes_say(app: Application, is_secret: bool, ballot: Ballot) -> None:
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


def test_what_was_not_voted_stands_once_on_the_usual_agenda_of_next_year(app: Application, clock: FixedClock) -> None:
    """The election stood there twice: carried over, and as every year."""
    sample = prepare(app)
    first = app.meetings.save_meeting(build_assembly(with_typical_agenda=True))
    resolutions = app.voting.create_resolutions_from_agenda(first)
    clock.instant = at(18, 30)
    app.live_meeting.check_in_all(
        first, [MeetingCheckIn(meeting_id=first, party_id=sample.members[name]) for name in THERE]
    )
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=first))
    app.voting.open_vote(resolutions[0])
    vote_all_for(app, resolutions[0])
    app.voting.proclaim(resolutions[0])
    app.live_meeting.close_meeting(first)
    second = app.meetings.save_meeting(build_assembly(held_on=date(2028, 6, 15), with_typical_agenda=True))
    titles = [item.title for item in app.meetings.detail(second).agenda]
    assert len(titles) == len(set(titles))
    assert {"Comptes 2026", "Comptes 2027", "Élection d’administrateurs"} <= set(titles)
    assert app.planning.agenda_suggestions(second) == ()
