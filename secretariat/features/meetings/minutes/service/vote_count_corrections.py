"""Correct mistyped round counts and roll-call choices after the result was proclaimed."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_
from secretariat.features.meetings.minutes.commands import CorrectEarlierRound, CorrectRollCall
from secretariat.features.meetings.minutes.service import vote_recalculation
from secretariat.features.meetings.minutes.service.save_text_and_annexes import (
    MinutesTextActions,
    lock_unsigned_meeting,
)
from secretariat.features.meetings.minutes.service.vote_recalculation import (
    ROUNDS_DIFFER_MESSAGE,
    WINNERS_DIFFER_MESSAGE,
    ResultWouldChangeError,
)
from secretariat.features.meetings.rules import AssemblyPart
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.models import Election, ElectionRound, Resolution
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.rules.election_round_snapshot import RoundFigures
from secretariat.features.meetings.voting.rules.election_winners import (
    Contender,
    RoundCount,
    check_round_count,
    compute_round_outcome,
)
from secretariat.features.meetings.voting.rules.electorate import ADVANCE_CHANNELS
from secretariat.features.meetings.voting.rules.enums import VoteChannel
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityBaseTotals,
    VoteTally,
    serialize_fraction,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import decide_stage
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.service.base_and_state_checks import VoteStateError, build_not_a_voter_error
from secretariat.features.meetings.voting.service.election_rounds import check_only_candidates_counted, save_round_count
from secretariat.features.meetings.voting.service.vote_count_entry import recount_named_votes

_VOTE_NOT_OVER_MESSAGE = N_("This vote is not over: count it in the sitting.")


class RecountActions(MinutesTextActions):
    """Correct proclaimed counts. Methods raise ``UserError`` for signed minutes or an unfinished vote."""

    def correct_round(self, command: RecordRound) -> None:
        """Correct the counts of a closed election round.

        Raises ``InconsistentCountsError``, or ``ResultWouldChangeError`` if the winners would differ, since mandates
        were already granted.
        """
        with self._store.write("") as unit:
            round_ = unit.get(ElectionRound, command.round_id)
            election = unit.get(Election, round_.election_id)
            meeting = lock_unsigned_meeting(unit, election.meeting_id)
            unit.label(N_("Round {number} of “{title}” counted"), number=round_.number, title=election.title)
            if round_.figures is None:
                raise VoteStateError(_VOTE_NOT_OVER_MESSAGE)
            stored, count = RoundFigures.from_json(round_.figures), copy_fields(RoundCount, command)
            ids = {*stored.elected, *stored.staying}
            check_only_candidates_counted(count, ids)
            moment = queries.load_attendance_at(
                unit.session, meeting, AssemblyPart.ORDINARY, stored.at, meeting.held_on
            )
            votes = queries.load_electorate(unit.session, meeting, moment, round_id=round_.id).votes
            check_round_count(count, election.kind, stored.seats, votes_present=votes)
            candidates = (
                candidate
                for candidate in election_queries.load_candidates(unit.session, election.id)
                if candidate.id in ids
            )
            undrawn = {"drawn_rank": None} if stored.level else {}  # Any lot was drawn in a later round.
            outcome = compute_round_outcome(
                (copy_fields(Contender, candidate, **undrawn) for candidate in candidates),
                count,
                kind=election.kind,
                seats=stored.seats,
                number=round_.number,
                rounds=election.rounds,
                is_first_absolute=stored.is_absolute,
                tie_break=election.tie_break,
            )
            tied_ids = outcome.tie.contender_ids if outcome.tie is not None else ()
            if tied_ids != stored.level or set(outcome.elected) != set(stored.elected):
                raise ResultWouldChangeError(WINNERS_DIFFER_MESSAGE)
            save_round_count(unit, round_, count)
            round_.figures = replace(
                stored,
                expressed=count.expressed,
                needed=outcome.needed,
                elected=outcome.elected,
                by_tie_break=outcome.by_tie_break,
            ).to_json()
            self._touch_minutes(unit, meeting)

    def correct_earlier_round(self, command: CorrectEarlierRound) -> None:
        """Correct the counts of an earlier round between versions.

        Raises ``ResultWouldChangeError`` if other versions would have gone on to the next round.
        """
        with self._store.write("") as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting, index = lock_unsigned_meeting(unit, resolution.meeting_id), command.number - 1
            unit.label(N_("Votes on resolution {number} counted"), number=resolution.number)
            if not 0 <= index < len(earlier := list(resolution.earlier or ())):
                raise VoteStateError(_VOTE_NOT_OVER_MESSAGE)
            stored, stage = queries.get_earlier_rounds(resolution)[index], queries.get_stages(resolution)[index]
            tally = sum((count.tally for count in command.counts), VoteTally())
            vote_recalculation.check_counts_fit_ballot(stage, command.counts)
            vote_recalculation.check_tally_within_votes(resolution, tally, stored.votes_present)
            moment = queries.load_attendance_at(unit.session, meeting, resolution.part, stored.at, meeting.held_on)
            voters = queries.load_electorate(unit.session, meeting, moment, resolution_id=resolution.id)
            proxy_votes = stored.ways[VoteChannel.PROXY].votes if VoteChannel.PROXY in stored.ways else 0
            bases = MajorityBaseTotals(
                present=stored.votes_present - proxy_votes, represented=proxy_votes, roll=voters.roll_votes
            )
            counting_rules = replace(
                queries.load_counting_rules(unit.session, meeting, stored.rule, voters), bases=bases
            )
            assert stored.ranking is not None
            decision = decide_stage(stage, command.counts, counting_rules, settled=stored.ranking.retained)
            if decision.ranking is None or decision.ranking.staying != stored.ranking.staying:
                raise ResultWouldChangeError(ROUNDS_DIFFER_MESSAGE)
            figures = replace(
                stored,
                tally=tally,
                by_way=queries.sum_by_channel(command.counts),
                by_college=decision.by_college,
                base_count=decision.base_count,
                needed=decision.needed,
                score=serialize_fraction(decision.score),
                verdict=decision.verdict,
                is_tie=decision.is_tie,
                is_unanimous=decision.is_unanimous,
                ranking=decision.ranking,
            )
            earlier[index] = {**earlier[index], "figures": figures.to_json()}
            resolution.earlier = earlier
            self._touch_minutes(unit, meeting)

    def correct_roll_call(self, command: CorrectRollCall) -> None:
        """Correct a voter's roll-call choice and decide the vote again. Raises ``NotAVoterError``."""
        with self._store.write("") as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting = lock_unsigned_meeting(unit, resolution.meeting_id)
            if resolution.figures is None:
                raise VoteStateError(_VOTE_NOT_OVER_MESSAGE)
            stored = VoteFigures.from_json(resolution.figures)
            vote = queries.load_named_votes(unit.session, resolution.id).get(command.party_id)
            if vote is None or vote.counted_as in ADVANCE_CHANNELS:
                raise build_not_a_voter_error(unit, command.party_id)
            vote.choice = command.choice
            moment = queries.load_attendance_at(unit.session, meeting, resolution.part, stored.at, meeting.held_on)
            recount_named_votes(
                unit, resolution.id, queries.load_electorate(unit.session, meeting, moment, resolution_id=resolution.id)
            )
            casting = queries.find_chair_choice(unit.session, meeting.id, resolution.id, stored.at) or stored.casting
            recomputed = vote_recalculation.compute_vote_figures_at(unit, meeting, resolution, stored.at, casting)
            figures = replace(recomputed, opened_at=stored.opened_at, explanation=stored.explanation)
            vote_recalculation.save_corrected_result(unit, resolution, figures)
            self._touch_minutes(unit, meeting)
