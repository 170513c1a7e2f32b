"""An item of the agenda knows what it is, and the usual ones come with the text that is voted."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.association.commands import SetStatute
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.preparing.rules import Step
from secretariat.meetings.rules import Ballot, Part
from secretariat.meetings.rules.subjects import Subject, own_words, subject_of
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from tests.helpers.meetings import vote_all_for
from tests.services.board_sample import at
from tests.services.meetings_sample import assembly, prepare

THERE = ("Abeille", "Tramontane", "Perdue")


def add(app: Application, **changes: object) -> int:
    prepare(app)
    return app.meetings.save_meeting(assembly(**changes))


def steps(app: Application, meeting: int) -> set[Step]:
    return {each.step for each in app.preparing.plan(meeting).deadlines}


def test_the_days_of_the_accounts_and_of_the_candidacies_stay_whatever_the_items_are_called(app: Application) -> None:
    """MEETINGS-16."""
    meeting = add(app, with_typical_agenda=True)
    before = steps(app, meeting)
    for item in app.meetings.sheet(meeting).agenda:
        renamed = SaveAgendaItem(meeting_id=meeting, item_id=item.id, title=f"Point {item.id}", ballot=item.ballot)
        app.meetings.save_agenda_item(renamed)
    assert Step.AUDITORS in before
    assert steps(app, meeting) == before
    assert len(app.preparing.plan(meeting).to_elect) == 1


def test_the_subject_that_is_chosen_wins_over_the_words_of_the_title(app: Application) -> None:
    """MEETINGS-16."""
    meeting = add(app)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Nos comptes Insta", subject=Subject.OTHER))
    assert Step.AUDITORS not in steps(app, meeting)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="L’argent", subject=Subject.ACCOUNTS))
    assert Step.AUDITORS in steps(app, meeting)


@pytest.mark.parametrize("kind", list(MeetingKind))
def test_each_usual_vote_comes_with_its_text_and_no_other_item_has_one(app: Application, kind: MeetingKind) -> None:
    """MEETINGS-10."""
    meeting = add(app, kind=kind, with_typical_agenda=True)
    for item in app.meetings.sheet(meeting).agenda:
        assert bool(item.details) == (item.ballot is not Ballot.NONE and item.subject is not Subject.ELECTION)
        assert not own_words(item.details)
    assert app.preparing.plan(meeting).to_write == ()


@pytest.mark.parametrize(
    ("title", "subject"),
    [
        ("Approbation du PV de l’AG 2026", Subject.MINUTES),
        ("Bilan financier", Subject.ACCOUNTS),
        ("Comptes rendus des clubs", Subject.OTHER),
        ("Élection du commissaire aux comptes", Subject.ELECTION),
        ("Renouvellement du bail", Subject.OTHER),
        ("Sélection des projets", Subject.OTHER),
        ("Modification de l’article 12 des statuts", Subject.STATUTES),
        ("Exposé des motifs", Subject.OTHER),
        ("Diffusion de l’annuaire", Subject.OTHER),
        ("QUESTIONS DIVERSES", Subject.QUESTIONS),
    ],
)
def test_a_title_proposes_a_subject(title: str, subject: Subject) -> None:
    assert subject_of(title) is subject


def test_a_new_item_comes_before_the_formalities_and_any_other_business(app: Application) -> None:
    """MEETINGS-19: it landed after « Questions diverses »."""
    meeting = add(app, with_typical_agenda=True)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Achat d’un local"))
    last = [item.title for item in app.meetings.sheet(meeting).agenda[-3:]]
    assert last == ["Achat d’un local", "Pouvoirs pour les formalités", "Questions diverses"]


def test_in_a_mixed_assembly_a_new_item_ends_its_own_part(app: Application) -> None:
    meeting = add(app, kind=MeetingKind.MIXED, with_typical_agenda=True)
    for title, part in (("Divers", Part.ORDINARY), ("Local", Part.ORDINARY), ("Siège", Part.EXTRAORDINARY)):
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title=title, part=part))
    agenda = app.meetings.sheet(meeting).agenda
    assert [item.title for item in agenda if item.part is Part.ORDINARY][-2:] == ["Local", "Divers"]
    assert [item.title for item in agenda[-2:]] == ["Siège", "Pouvoirs pour les formalités"]


@pytest.mark.parametrize(("is_secret", "ballot"), [(True, Ballot.SECRET), (False, Ballot.OPEN)])
def test_the_usual_election_is_as_secret_as_the_statutes_say(app: Application, is_secret: bool, ballot: Ballot) -> None:
    """MEETINGS-19."""
    prepare(app)
    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.ORDINARY,
            name="elections_are_secret",
            value=is_secret,
            effective_on=date(2021, 1, 1),
        )
    )
    agenda = app.meetings.sheet(app.meetings.save_meeting(assembly(with_typical_agenda=True))).agenda
    assert [item.ballot for item in agenda if item.subject is Subject.ELECTION] == [ballot]


def test_what_was_not_voted_stands_once_on_the_usual_agenda_of_next_year(app: Application, clock: FixedClock) -> None:
    """The election stood there twice: carried over, and as every year."""
    sample = prepare(app)
    first = app.meetings.save_meeting(assembly(with_typical_agenda=True))
    resolutions = app.voting.make_resolutions(first)
    clock.instant = at(18, 30)
    app.sitting.check_in_all(first, [CheckIn(meeting_id=first, party_id=sample.members[each]) for each in THERE])
    app.sitting.open_sitting(OpenSitting(meeting_id=first))
    app.voting.open_vote(resolutions[0])
    vote_all_for(app, resolutions[0])
    app.voting.proclaim(resolutions[0])
    app.sitting.close_sitting(first)
    second = app.meetings.save_meeting(assembly(held_on=date(2028, 6, 15), with_typical_agenda=True))
    titles = [item.title for item in app.meetings.sheet(second).agenda]
    assert len(titles) == len(set(titles))
    assert {"Comptes 2026", "Comptes 2027", "Élection d’administrateurs"} <= set(titles)
    assert app.preparing.offers(second) == ()
