"""Test elections in a live meeting: candidates and their warnings, rounds, lots, and the resulting mandates."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import MeetingKind, TieBreak
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateOrigin
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.vote_enums import ElectionKind, RoundState
from secretariat.features.meetings.voting.commands import MarkVoted, SaveCandidate, SaveElection
from secretariat.features.meetings.voting.rules.election_winners import InconsistentCountsError
from secretariat.features.meetings.voting.seat_checks import CandidatePersonRequiredError, SeatNotAllowedError
from secretariat.features.meetings.voting.service.election_rounds import LotRequiredError, NoCandidatesError
from secretariat.features.meetings.voting.service.election_setup import (
    CandidateListRequiredError,
    DuplicateCandidateError,
    IneligibleCandidateError,
)
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import AnotherVoteOpenError
from secretariat.features.meetings.voting.service.service_base import (
    AlreadyVotedError,
    InvalidVoteTimeError,
    MeetingNotInSessionError,
    NotAVoterError,
    VoteStateError,
)
from secretariat.features.meetings.voting.text import format_round_explanation
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from tests.helpers.services.board_sample import at, prepare_board
from tests.helpers.services.meetings_sample import HELD_ON, prepare
from tests.helpers.services.voting_elections import add_bureau, add_election, count, stand
from tests.helpers.services.voting_sample import VotingSample, board_in_session, set_rule
from tests.helpers.tables import assert_undoable

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]


def test_two_rounds_elect_and_give_mandates_and_each_step_is_undone(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    body = add_bureau(board)
    election = assert_undoable(app, lambda: add_election(board, body, mandate_ends_on=date(2029, 6, 1), lot=2))
    (hugo,) = assert_undoable(app, lambda: stand(board, election, "Hugo"))
    léa, noé = stand(board, election, "Léa", "Noé")

    first = assert_undoable(app, lambda: app.voting.open_round(election))
    assert_undoable(app, lambda: count(board, first, {hugo: 12, léa: 7, noé: 6}, blanks=1, nulls=1))
    figures = assert_undoable(app, lambda: app.voting.close_round(first))

    # The first round needs an absolute majority, and fills one of the two seats.
    assert figures.is_absolute
    assert (figures.expressed, figures.needed) == (15, 8)
    assert figures.elected == (hugo,)
    assert figures.vacant == 1
    assert figures.needs_next
    with pytest.raises(VoteStateError):
        app.voting.close_election(election)

    # The second round, in which Hugo no longer stands, fills the other by a relative majority.
    clock.instant += timedelta(minutes=5)
    second = app.voting.open_round(election)
    with pytest.raises(InconsistentCountsError):
        count(board, second, {hugo: 3})
    count(board, second, {léa: 6, noé: 9})
    figures = app.voting.close_round(second)
    assert figures.elected == (noé,)
    assert not figures.is_absolute
    assert not figures.needs_next

    # Closing the election gives the winners their mandates.
    mandate_ids = assert_undoable(app, lambda: app.voting.close_election(election))
    row = app.voting.election(election)
    assert row.is_closed
    assert [(candidate.name, candidate.elected_in) for candidate in row.candidates if candidate.elected_in] == [
        ("Hugo Delmas", 1),
        ("Noé Prigent", 2),
    ]
    assert {candidate.mandate_id for candidate in row.candidates if candidate.mandate_id} == set(mandate_ids)

    mandates = [mandate for mandate in app.committees.mandates(row.body_id, HELD_ON) if mandate.is_sitting]
    assert {mandate.person for mandate in mandates} == {"Hugo Delmas", "Noé Prigent"}
    assert {(mandate.origin, mandate.starts_on, mandate.planned_end_on, mandate.lot) for mandate in mandates} == {
        (MandateOrigin.ELECTED, HELD_ON, date(2029, 6, 1), 2)
    }

    # A closed election no longer changes.
    with pytest.raises(VoteStateError):
        app.voting.open_round(election)
    with pytest.raises(VoteStateError):
        app.voting.withdraw_candidate(léa)


def test_tie_with_unknown_birth_dates_is_explained_as_decided_by_lot(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, seats=1, rounds=1, tie_break=TieBreak.OLDEST)
    hugo, léa = stand(board, election, "Hugo", "Léa")
    round_id = app.voting.open_round(election)
    count(board, round_id, {hugo: 8, léa: 8}, ballots=17, nulls=1)
    assert format_round_explanation(app.voting.election(election).round_rows[0], app.voting.election(election)) == ()

    app.voting.draw_lot(round_id, (léa, hugo))
    app.voting.close_round(round_id)

    row = app.voting.election(election)
    explanation = [line.replace("\u00a0", " ") for line in format_round_explanation(row.round_rows[0], row)]
    assert explanation == [
        "16 suffrages exprimés : 17 bulletins moins 0 blanc et 1 nul.",
        "Majorité relative : le plus grand nombre de voix l’emporte.",
        "Postes pourvus à ce tour : 1 sur 1.",
        "À égalité de voix, la personne tirée au sort l’emporte : Léa Guérin.",
    ]


def test_round_cannot_be_opened_before_the_meeting_is(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    board = VotingSample(app=app, meeting=meeting, people=people, resolution=0)
    election = add_election(board)
    stand(board, election, "Hugo")
    with pytest.raises(MeetingNotInSessionError):
        app.voting.open_round(election)


def test_round_needs_a_candidate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    with pytest.raises(NoCandidatesError):
        app.voting.open_round(election)


def test_round_cannot_be_opened_during_a_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    stand(board, election, "Hugo")
    app.voting.open_vote(board.resolution)
    with pytest.raises(AnotherVoteOpenError):
        app.voting.open_round(election)


def test_vote_cannot_be_opened_during_a_round(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    stand(board, election, "Hugo")
    app.voting.open_round(election)
    with pytest.raises(AnotherVoteOpenError):
        app.voting.open_vote(board.resolution)


def test_round_is_opened_and_closed_once_and_in_order(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    (hugo,) = stand(board, election, "Hugo")
    clock.instant += timedelta(minutes=5)
    round_ = app.voting.open_round(election)
    with pytest.raises(AnotherVoteOpenError):
        app.voting.open_round(election)

    # The round cannot close before it opened, and its candidates cannot withdraw.
    count(board, round_, {hugo: 17})
    with pytest.raises(InvalidVoteTimeError):
        app.voting.close_round(round_, at(15, 1))
    with pytest.raises(VoteStateError):
        app.voting.withdraw_candidate(hugo)

    # Once closed with nobody left to elect, it neither closes again nor has a successor.
    app.voting.close_round(round_)
    with pytest.raises(VoteStateError):
        app.voting.close_round(round_)
    with pytest.raises(VoteStateError):
        app.voting.open_round(election)
    assert app.voting.election(election).round_rows[0].state is RoundState.CLOSED


def test_round_cannot_have_more_ballots_than_votes_present(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    (hugo,) = stand(board, election, "Hugo")
    round_ = app.voting.open_round(election)
    with pytest.raises(InconsistentCountsError):
        count(board, round_, {hugo: 17}, ballots=18)


def test_tied_round_closes_only_once_the_lot_is_drawn(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, seats=1, rounds=1, tie_break=TieBreak.LOT)
    hugo, léa = stand(board, election, "Hugo", "Léa")
    round_ = app.voting.open_round(election)

    # There is no tie to settle before the count.
    with pytest.raises(VoteStateError):
        app.voting.draw_lot(round_)

    count(board, round_, {hugo: 8, léa: 8})
    assert app.voting.preview_round(round_).tie is not None
    with pytest.raises(LotRequiredError):
        app.voting.close_round(round_)

    # The lot must order all the tied candidates.
    with pytest.raises(VoteStateError):
        app.voting.draw_lot(round_, (hugo,))

    assert_undoable(app, lambda: app.voting.draw_lot(round_, (léa, hugo)))
    assert app.voting.close_round(round_).elected == (léa,)


def test_the_program_may_draw_the_lot(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, seats=1, rounds=1, tie_break=TieBreak.LOT)
    hugo, léa = stand(board, election, "Hugo", "Léa")
    round_ = app.voting.open_round(election)
    count(board, round_, {hugo: 8, léa: 8})
    order = app.voting.draw_lot(round_)
    assert sorted(order) == sorted((hugo, léa))
    assert app.voting.close_round(round_).elected == order[:1]


def test_only_voters_are_marked_in_a_round_and_only_once(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    (hugo,) = stand(board, election, "Hugo")
    round_ = app.voting.open_round(election)
    marks = MarkVoted(round_id=round_, party_ids=(board.people["Léa"], board.people["Noé"]))
    assert_undoable(app, lambda: app.voting.mark_voted(marks))
    with pytest.raises(AlreadyVotedError):
        app.voting.mark_voted(marks)

    # Someone who is not on the roll cannot be marked.
    with app.store.write("Stranger") as unit:
        stranger = unit.add(Party(kind=PartyKind.PERSON, name="X", sort_key="x", folded_name="x")).id
    with pytest.raises(NotAVoterError):
        app.voting.mark_voted(MarkVoted(round_id=round_, party_ids=(stranger,)))

    row = app.voting.election(election).round_rows[0]
    assert (row.voted_count, row.voted_votes) == (2, 2)

    # As many ballots as voters marked are accepted.
    count(board, round_, {hugo: 2}, ballots=2)


def test_candidates_stand_once_and_no_longer_change_after_the_first_round(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    hugo, léa = stand(board, election, "Hugo", "Léa")
    with pytest.raises(DuplicateCandidateError):
        stand(board, election, "Hugo")

    # A typed name is a duplicate whatever its apostrophe, case and word order.
    awa = app.voting.save_candidate(SaveCandidate(election_id=election, name="Awa N’Diaye"))
    for name in ("Awa N'Diaye", "NDIAYE Awa"):
        with pytest.raises(DuplicateCandidateError):
            app.voting.save_candidate(SaveCandidate(election_id=election, name=name))
    app.voting.withdraw_candidate(awa)

    # A candidate withdraws only once.
    assert_undoable(app, lambda: app.voting.withdraw_candidate(hugo))
    with pytest.raises(VoteStateError):
        app.voting.withdraw_candidate(hugo)

    # Once a round is open, nobody is added, the election stays, and a withdrawn candidate gets no votes.
    app.voting.open_round(election)
    with pytest.raises(VoteStateError):
        stand(board, election, "Noé")
    with pytest.raises(VoteStateError):
        app.voting.remove_election(election)
    with pytest.raises(InconsistentCountsError):
        count(board, app.voting.election(election).round_rows[0].id, {hugo: 1})
    assert app.voting.preview_round(app.voting.election(election).round_rows[0].id).staying == (léa,)


def test_an_election_that_was_not_held_is_removed_whole(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    stand(board, election, "Hugo", "Léa")
    assert_undoable(app, lambda: app.voting.remove_election(election))
    assert app.voting.elections(board.meeting) == ()


def test_list_election_needs_a_list_for_each_candidate_and_elects_the_winning_list(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, kind=ElectionKind.LIST)
    with pytest.raises(CandidateListRequiredError):
        stand(board, election, "Hugo")

    (hugo,) = stand(board, election, "Hugo", list_name="Nord", position=1)
    (léa,) = stand(board, election, "Léa", list_name="Nord", position=2)
    (noé,) = stand(board, election, "Noé", list_name="Sud", position=1)

    round_ = app.voting.open_round(election)
    with pytest.raises(InconsistentCountsError):
        count(board, round_, {léa: 9})
    count(board, round_, {hugo: 9, noé: 8})
    assert app.voting.close_round(round_).elected == (hugo, léa)
    assert len(app.voting.close_election(election)) == 2


def test_winner_must_be_a_person_without_a_conflicting_mandate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    with app.store.write("Company") as unit:
        company = unit.add(Party(name="Abeille Data", sort_key="abeille data", folded_name="abeille data")).id
    company_candidate = app.voting.save_candidate(SaveCandidate(election_id=election, organisation_id=company))
    (hugo,) = stand(board, election, "Hugo")
    body = app.voting.election(election).body_id
    app.committees.save_mandate(SaveMandate(body_id=body, person_id=board.people["Hugo"], starts_on=app.today))

    round_ = app.voting.open_round(election)
    count(board, round_, {company_candidate: 17, hugo: 16})
    app.voting.close_round(round_)

    # The company has nobody to hold its seat.
    with pytest.raises(CandidatePersonRequiredError):
        app.voting.close_election(election)

    # Hugo already has a mandate on the committee.
    app.voting.withdraw_candidate(company_candidate)
    with pytest.raises(SeatNotAllowedError):
        app.voting.close_election(election)


def test_one_organisation_takes_no_more_seats_than_the_statutes_give(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    with app.store.write("Company") as unit:
        company = unit.add(Party(name="Abeille Data", sort_key="abeille data", folded_name="abeille data")).id
    hugo, léa = stand(board, election, "Hugo", "Léa", organisation_id=company)
    row = app.voting.election(election)
    assert len(row.candidates) == 2
    for candidate in row.candidates:
        assert any("per organisation" in message for message, *_values in candidate.warnings)

    round_ = app.voting.open_round(election)
    count(board, round_, {hugo: 17, léa: 16})
    app.voting.close_round(round_)
    with pytest.raises(SeatNotAllowedError):
        app.voting.close_election(election)

    app.voting.withdraw_candidate(léa)
    assert len(app.voting.close_election(election)) == 1


def test_warnings_say_what_the_statutes_have_against_a_candidate(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    set_rule(app, "standing_seniority_months", 120, MeetingKind.ORDINARY)
    set_rule(app, "max_successive_mandates", 1, MeetingKind.ORDINARY)
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, seats=4))
    with app.store.write("Person") as unit:
        person = unit.add(Party(kind=PartyKind.PERSON, name="Pauline", sort_key="p", folded_name="p")).id
        unit.get(Meeting, sample.meeting_id).candidacies_due_on = date(2027, 6, 10)
    app.committees.save_mandate(
        SaveMandate(body_id=body, person_id=person, starts_on=date(2025, 6, 17), planned_end_on=date(2027, 6, 17))
    )

    election = app.voting.save_election(SaveElection(meeting_id=sample.meeting_id, body_id=body, seats=4))
    app.voting.save_candidate(
        SaveCandidate(
            election_id=election,
            person_id=person,
            organisation_id=sample.members["Brume"],
            received_on=date(2027, 6, 11),
        )
    )
    app.voting.save_candidate(SaveCandidate(election_id=election, name="Inconnue"))

    late, stranger = sorted(app.voting.election(election).candidates, key=lambda row: row.id)
    assert [message for message, _values in late.warnings] == [
        "candidacy received after {date}",
        "member since {since}, eligible from {day} ({months} months of membership required){article}",
        "dues not paid",
        "{held} consecutive mandates (maximum: {limit})",
    ]
    assert late.organisation == "Atelier Brume"
    assert late.joined_on == date(2020, 3, 1)
    assert [message for message, _values in stranger.warnings] == ["not a member"]
    _message, seniority_values = late.warnings[1]
    assert seniority_values == {"since": "01/03/2020", "day": "01/03/2030", "months": 120, "article": " (art. 9)"}


def test_candidate_without_the_required_seniority_is_refused_if_the_statutes_say_so(app: Application) -> None:
    sample = prepare(app)
    set_rule(app, "standing_seniority_months", 120, MeetingKind.ORDINARY)
    set_rule(app, "barred_candidates_refused", True, MeetingKind.ORDINARY)
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, seats=4))
    election = app.voting.save_election(SaveElection(meeting_id=sample.meeting_id, body_id=body, seats=4))
    command = SaveCandidate(election_id=election, organisation_id=sample.members["Brume"])
    with pytest.raises(IneligibleCandidateError) as refused:
        app.voting.save_candidate(command)
    assert str(refused.value) == (
        "Atelier Brume ne peut pas se présenter\u00a0: adhérent depuis le 01/03/2020, éligible à partir du 01/03/2030"
        " (120 mois d’ancienneté requis) (art. 9)."
    )
    assert app.voting.election(election).candidates == ()

    set_rule(app, "standing_seniority_months", 12, MeetingKind.ORDINARY)
    app.voting.save_candidate(command)
    (candidate,) = app.voting.election(election).candidates
    assert [message for message, _values in candidate.warnings] == ["dues not paid"]


def test_an_election_follows_the_statutes_of_the_meeting(app: Application) -> None:
    sample = prepare(app)
    set_rule(app, "tie_break", "lot", MeetingKind.ORDINARY)
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    election = app.voting.save_election(SaveElection(meeting_id=sample.meeting_id, body_id=body, seats=4))
    row = app.voting.election(election)
    assert row.title == "Conseil"
    assert row.tie_break == TieBreak.LOT
    assert row.is_secret
    assert row.vacant == 4
    assert row.needs_next


def test_election_without_a_seat_is_invalid() -> None:
    with pytest.raises(ValidationError):
        SaveElection(meeting_id=1, body_id=1, seats=0)


def test_election_in_four_rounds_is_invalid() -> None:
    with pytest.raises(ValidationError):
        SaveElection(meeting_id=1, body_id=1, seats=1, rounds=4)


def test_candidate_who_names_nobody_is_invalid() -> None:
    with pytest.raises(ValidationError):
        SaveCandidate(election_id=1)


def test_early_reelection_ends_the_former_mandate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board)
    (hugo,) = stand(board, election, "Hugo")
    body = app.voting.election(election).body_id
    day = app.today
    app.committees.save_mandate(
        SaveMandate(
            body_id=body,
            person_id=board.people["Hugo"],
            starts_on=date(2025, 1, 1),
            planned_end_on=day + timedelta(days=20),
        )
    )

    round_ = app.voting.open_round(election)
    count(board, round_, {hugo: 17})
    app.voting.close_round(round_)

    app.voting.close_election(election)
    periods = {(row.starts_on, row.ended_on) for row in app.committees.mandates(body)}
    assert periods == {(date(2025, 1, 1), day), (day, None)}
