"""Correct, from the minutes, the counts of an election round or a roll call."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.features.meetings.minutes.commands import CorrectRollCall
from secretariat.features.meetings.minutes.mutations import lock_unsigned_meeting
from secretariat.features.meetings.minutes.service.service_base import MinutesServiceBase
from secretariat.features.meetings.models.voting import Election, ElectionRound, Resolution
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.resolutions import load_electorate, load_named_votes
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rules.election_winners import (
    Contender,
    check_round_count,
    compute_round_outcome,
)
from secretariat.features.meetings.voting.rules.result_snapshots import RoundFigures, VoteFigures
from secretariat.features.meetings.voting.service import vote_recalculation
from secretariat.features.meetings.voting.service.resolution_counts import recount_named_votes
from secretariat.features.meetings.voting.service.round_counts import check_only_candidates_counted, save_round_count
from secretariat.features.meetings.voting.service.service_base import VoteStateError, build_not_a_voter_error
from secretariat.features.meetings.voting.service.vote_recalculation import (
    WINNERS_DIFFER_MESSAGE,
    ResultWouldChangeError,
)

_VOTE_NOT_OVER_MESSAGE = N_("This vote is not over. Enter the votes on the live meeting screen.")


class RecountActions(MinutesServiceBase):
    """Correct proclaimed counts.

    Methods raise ``MinutesLockedError`` for finished minutes and ``VoteStateError`` for a vote that is not over.
    """

    def correct_round(self, command: RecordRound) -> None:
        """Correct the counts of a closed election round.

        Raises ``InconsistentCountsError``, or ``ResultWouldChangeError`` if the winners would differ, since mandates
        were already granted.
        """
        with self._store.write() as unit:
            round_ = unit.get(ElectionRound, command.round_id)
            election = unit.get(Election, round_.election_id)
            meeting = lock_unsigned_meeting(unit, election.meeting_id)
            unit.label(N_("Round {number} of “{title}” counted"), number=round_.number, title=election.title)
            if round_.figures is None:
                raise VoteStateError(_VOTE_NOT_OVER_MESSAGE)

            stored = RoundFigures.from_json(round_.figures)
            count = command.to_count()
            contender_ids = {*stored.elected, *stored.staying}
            check_only_candidates_counted(count, contender_ids)
            attendance = load_attendance_at(unit.session, meeting, AssemblyPart.ORDINARY, stored.at, meeting.held_on)
            votes = load_electorate(unit.session, meeting, attendance, round_id=round_.id).votes
            check_round_count(count, election.kind, stored.seats, votes_present=votes)

            candidates = election_queries.load_candidates(unit.session, election.id)
            contenders = [candidate for candidate in candidates if candidate.id in contender_ids]
            undrawn = {"drawn_rank": None} if stored.level else {}  # Any lot was drawn in a later round.
            outcome = compute_round_outcome(
                (copy_fields(Contender, candidate, **undrawn) for candidate in contenders),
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

    def correct_roll_call(self, command: CorrectRollCall) -> None:
        """Correct a voter's roll-call choice and decide the vote again.

        Raises ``NotAVoterError`` if that party did not vote in the roll call.
        """
        with self._store.write() as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting = lock_unsigned_meeting(unit, resolution.meeting_id)
            if resolution.figures is None:
                raise VoteStateError(_VOTE_NOT_OVER_MESSAGE)

            stored = VoteFigures.from_json(resolution.figures)
            vote = load_named_votes(unit.session, resolution.id).get(command.party_id)
            if vote is None or vote.counted_as in ADVANCE_CHANNELS:
                raise build_not_a_voter_error(unit, command.party_id)
            vote.choice = command.choice

            attendance = load_attendance_at(unit.session, meeting, resolution.part, stored.at, meeting.held_on)
            electorate = load_electorate(unit.session, meeting, attendance, resolution_id=resolution.id)
            recount_named_votes(unit, resolution.id, electorate)
            figures = vote_recalculation.recompute_vote(unit, meeting, resolution, stored)
            vote_recalculation.save_corrected_result(unit, resolution, figures)
            self._touch_minutes(unit, meeting)
