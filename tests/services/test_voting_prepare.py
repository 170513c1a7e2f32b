"""Resolutions before their vote: made from the agenda under the right statutes, in order, flagged when late."""

from __future__ import annotations

from datetime import date, timedelta
from fractions import Fraction

import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.bodies.commands import SaveBody, SaveMandate
from secretariat.bodies.rules import BodyKind, Origin
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.preparing.commands import TakeOffers
from secretariat.meetings.preparing.rules.templates import OfferKind
from secretariat.meetings.records import AgendaItem
from secretariat.meetings.rules import Ballot, MeetingState, Part
from secretariat.meetings.service.base import MeetingEnded
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.voting.commands import MarkVoted, RecordCounts, SaveElection, SaveResolution
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import CountedAs, VoteMethod
from secretariat.meetings.voting.service.base import NoQuorum
from secretariat.meetings.voting.service.resolutions import ReasonNeeded
from secretariat.meetings.voting.service.votes import NotOnAgenda
from secretariat.members.commands import AddMember
from secretariat.members.rules import PartyKind
from tests.helpers.meetings import vote_all_for
from tests.helpers.tables import assert_undoable
from tests.services.meetings_sample import COMPANIES, HELD_ON, assembly, prepare
from tests.services.voting_sample import add_resolution, board_in_session, set_rule


def add_item(app: Application, meeting: int, title: str, ballot: Ballot = Ballot.OPEN, part: Part | None = None) -> int:
    item = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title=title, ballot=ballot))
    if part is not None:
        with app.store.write("Part") as unit:
            unit.get(AgendaItem, item).part = part
    return item


def in_session(app: Application, clock: FixedClock, meeting: int, *party_ids: int) -> None:
    clock.instant += HELD_ON - clock.instant.date() + timedelta(hours=7)
    for party_id in party_ids:
        app.sitting.check_in(CheckIn(meeting_id=meeting, party_id=party_id))
    app.sitting.open_sitting(OpenSitting(meeting_id=meeting))


def test_each_item_to_be_voted_becomes_a_resolution_once(app: Application) -> None:
    sample = prepare(app)
    add_item(app, sample.meeting_id, "Questions diverses", Ballot.NONE)
    add_item(app, sample.meeting_id, "Exclusion", Ballot.SECRET)
    made = assert_undoable(app, lambda: app.voting.make_resolutions(sample.meeting_id))
    rows = app.voting.resolutions(sample.meeting_id)
    assert tuple(row.id for row in rows) == made
    assert [(row.number, row.title) for row in rows] == [
        (1, "Rapport moral"),
        (2, "Comptes 2026 et quitus"),
        (3, "Élection de quatre administrateurs"),
        (4, "Exclusion"),
    ]
    assert rows[3].method is VoteMethod.SECRET
    assert (rows[0].rule.fraction, rows[0].rule.is_strict) == (Fraction(1, 2), True)
    assert app.voting.make_resolutions(sample.meeting_id) == ()


def test_an_item_with_an_election_becomes_no_resolution(app: Application) -> None:
    sample = prepare(app)
    item = app.meetings.sheet(sample.meeting_id).agenda[2]
    body = app.bodies.save_body(SaveBody(name="CA", kind=BodyKind.BOARD))
    app.voting.save_election(SaveElection(meeting_id=sample.meeting_id, body_id=body, seats=4, agenda_item_id=item.id))
    assert len(app.voting.make_resolutions(sample.meeting_id)) == 2


def test_an_election_entered_in_the_sitting_takes_the_place_of_the_vote_of_its_item(
    app: Application, clock: FixedClock
) -> None:
    sample = prepare(app)
    add_item(app, sample.meeting_id, "Formalités")
    first, _accounts, election_vote, _last = app.voting.make_resolutions(sample.meeting_id)
    in_session(app, clock, sample.meeting_id, *(sample.members[name] for name in ("Abeille", "Tramontane", "Perdue")))
    app.voting.open_vote(first)
    body = app.bodies.save_body(SaveBody(name="CA", kind=BodyKind.BOARD))
    item = app.meetings.sheet(sample.meeting_id).agenda[2]
    election = SaveElection(meeting_id=sample.meeting_id, body_id=body, seats=4, agenda_item_id=item.id)
    assert_undoable(app, lambda: app.voting.save_election(election))
    rows = app.voting.resolutions(sample.meeting_id)
    assert [(row.number, row.title) for row in rows] == [
        (1, "Rapport moral"),
        (2, "Comptes 2026 et quitus"),
        (3, "Formalités"),
    ]
    assert election_vote not in {row.id for row in rows}


def test_an_adopted_ratification_ratifies_once_the_sitting_is_closed(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    body = app.bodies.save_body(SaveBody(name="CA", kind=BodyKind.BOARD))
    person = app.members.add_member(
        AddMember(kind=PartyKind.PERSON, first_name="Awa", last_name="Diallo", category_id=COMPANIES)
    )
    app.bodies.save_mandate(
        SaveMandate(body_id=body, person_id=person, starts_on=date(2027, 2, 1), origin=Origin.CO_OPTED)
    )
    (offer,) = (each for each in app.preparing.offers(sample.meeting_id) if each.kind is OfferKind.RATIFICATION)
    app.preparing.take_offers(TakeOffers(meeting_id=sample.meeting_id, keys=(offer.key,)))
    app.voting.make_resolutions(sample.meeting_id)
    in_session(app, clock, sample.meeting_id, *(sample.members[name] for name in ("Abeille", "Tramontane", "Perdue")))
    vote = next(row.id for row in app.voting.resolutions(sample.meeting_id) if row.title == offer.title)
    app.voting.open_vote(vote)
    counted = (Counted(tally=Tally(for_count=3), counted_as=CountedAs.ALL),)
    app.voting.record_counts(RecordCounts(resolution_id=vote, counts=counted))
    app.voting.proclaim(vote)
    assert_undoable(app, lambda: app.sitting.close_sitting(sample.meeting_id))
    (mandate,) = app.bodies.mandates(body)
    assert mandate.ratified_on == HELD_ON


def test_an_election_leaves_the_resolution_that_somebody_wrote_for_its_item(app: Application) -> None:
    sample = prepare(app)
    item = app.meetings.sheet(sample.meeting_id).agenda[2]
    written = SaveResolution(meeting_id=sample.meeting_id, title="Durée", text="Trois ans.", agenda_item_id=item.id)
    app.voting.save_resolution(written)
    body = app.bodies.save_body(SaveBody(name="CA", kind=BodyKind.BOARD))
    app.voting.save_election(SaveElection(meeting_id=sample.meeting_id, body_id=body, seats=4, agenda_item_id=item.id))
    assert [row.title for row in app.voting.resolutions(sample.meeting_id)] == ["Durée"]


def test_a_mixed_assembly_takes_two_sets_of_rules_and_numbers_on(app: Application) -> None:
    prepare(app)
    set_rule(app, "majority", "3/4", MeetingKind.EXTRAORDINARY)
    meeting = app.meetings.save_meeting(assembly(kind=MeetingKind.MIXED))
    add_item(app, meeting, "Nouveaux statuts", part=Part.EXTRAORDINARY)
    add_item(app, meeting, "Comptes", part=Part.ORDINARY)
    app.voting.make_resolutions(meeting)
    rows = app.voting.resolutions(meeting)
    assert [(row.number, row.title, row.part) for row in rows] == [
        (1, "Comptes", Part.ORDINARY),
        (2, "Nouveaux statuts", Part.EXTRAORDINARY),
    ]
    assert [row.rule.fraction for row in rows] == [Fraction(1, 2), Fraction(3, 4)]
    assert rows[1].rule.article == "art. 9"
    assert not rows[1].rule.is_strict


def test_the_extraordinary_part_asks_for_its_own_quorum(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    set_rule(app, "quorum", "1/4", MeetingKind.MIXED)
    set_rule(app, "quorum", "2/3", MeetingKind.EXTRAORDINARY)
    set_rule(app, "requires_up_to_date", False, MeetingKind.MIXED)
    meeting = app.meetings.save_meeting(assembly(kind=MeetingKind.MIXED))
    ordinary = add_resolution(app, meeting, "Comptes")
    other = add_resolution(app, meeting, "Statuts", part=Part.EXTRAORDINARY)
    app.meetings.convene(meeting)
    in_session(app, clock, meeting, sample.members["Abeille"], sample.members["Tramontane"])
    with pytest.raises(NoQuorum) as refusal:
        app.voting.open_vote(other)
    assert refusal.value.values == {"counted": 2, "threshold": 4}
    app.voting.open_vote(ordinary)


def test_once_a_vote_was_opened_numbers_stay(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    add_resolution(app, room.meeting, "Autre")
    app.voting.open_vote(room.resolution)
    vote_all_for(app, room.resolution)
    app.voting.proclaim(room.resolution)
    last = assert_undoable(app, lambda: add_resolution(app, room.meeting, "Dernière"))
    assert [(row.id, row.number) for row in app.voting.resolutions(room.meeting)][-1] == (last, 3)


def test_saying_why_is_part_of_not_putting_a_resolution(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    with pytest.raises(ReasonNeeded):
        app.voting.not_put(room.resolution, " ")


def test_what_was_not_on_the_agenda_sent_is_flagged_and_needs_a_reason_to_be_voted(
    app: Application, clock: FixedClock
) -> None:
    sample = prepare(app)
    (sent, *_others) = app.voting.make_resolutions(sample.meeting_id)
    app.meetings.convene(sample.meeting_id)
    assert app.meetings.sheet(sample.meeting_id).state is MeetingState.CONVENED
    late = add_resolution(app, sample.meeting_id, "Révocation du trésorier")
    rows = {row.id: row.is_late for row in app.voting.resolutions(sample.meeting_id)}
    assert (rows[sent], rows[late]) == (False, True)
    item = add_item(app, sample.meeting_id, "Point tardif")
    app.voting.make_resolutions(sample.meeting_id)
    assert [row.is_late for row in app.voting.resolutions(sample.meeting_id) if row.agenda_item_id == item] == [True]
    in_session(app, clock, sample.meeting_id, *(sample.members[name] for name in ("Abeille", "Tramontane", "Perdue")))
    with pytest.raises(NotOnAgenda):
        app.voting.open_vote(late)
    add_resolution(
        app,
        sample.meeting_id,
        "Révocation du trésorier",
        resolution_id=late,
        explanation="Incident de séance : révocation d’un dirigeant",
    )
    app.voting.open_vote(late)


def test_the_convened_meeting_keeps_its_rules(app: Application) -> None:
    sample = prepare(app)
    app.meetings.convene(sample.meeting_id)
    set_rule(app, "majority", "4/5", MeetingKind.ORDINARY)
    app.voting.make_resolutions(sample.meeting_id)
    assert {row.rule.fraction for row in app.voting.resolutions(sample.meeting_id)} == {Fraction(1, 2)}


def test_a_meeting_that_is_over_takes_no_resolution(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    (one, *_others) = app.voting.make_resolutions(sample.meeting_id)
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    with pytest.raises(MeetingEnded):
        app.voting.make_resolutions(sample.meeting_id)
    with pytest.raises(MeetingEnded):
        add_resolution(app, sample.meeting_id)
    with pytest.raises(MeetingEnded):
        app.voting.mark_voted(MarkVoted(resolution_id=one, party_ids=(sample.members["Abeille"],)))
    assert date(2027, 6, 17) == HELD_ON
