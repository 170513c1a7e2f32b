"""Open, count and close election rounds, draw lots and grant the winners' mandates (AG-27)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from random import SystemRandom

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election, ElectionRound
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_resolutions
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState, RoundState
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.live_vote_detail import build_voter_rows
from secretariat.features.meetings.voting.queries.resolutions import load_ballot_marks, load_electorate
from secretariat.features.meetings.voting.queries.vote_end_times import compute_round_end_time
from secretariat.features.meetings.voting.rows import VoterRow
from secretariat.features.meetings.voting.rules.election_winners import (
    RoundCount,
    RoundOutcome,
    check_round_count,
    compute_round_outcome,
    count_vacant_seats,
    find_list_heads,
)
from secretariat.features.meetings.voting.rules.imported_ballots import build_poll_key
from secretariat.features.meetings.voting.rules.result_snapshots import RoundFigures, compute_turnout_by_channel
from secretariat.features.meetings.voting.service.advance_vote_rulings import check_no_pending_ruling
from secretariat.features.meetings.voting.service.election_results import end_election
from secretariat.features.meetings.voting.service.imported_election_ballots import (
    add_advance_ballots,
    check_count_includes_online_votes,
)
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import AnotherVoteOpenError
from secretariat.features.meetings.voting.service.round_counts import (
    check_only_candidates_counted,
    load_round_count,
    merge_concurrent_counts,
    save_round_count,
)
from secretariat.features.meetings.voting.service.service_base import (
    InvalidVoteTimeError,
    VoteStateError,
    VotingServiceBase,
    record_vote_quorum,
)


class NoCandidatesError(UserError):
    """Raised when a round is opened without any candidate."""


class LotRequiredError(UserError):
    """Raised when tied candidates can only be separated by drawing lots."""


class RoundActions(VotingServiceBase):
    """Run the rounds of an election.

    Every change raises ``VoteStateError`` if the election, or the round that it names, is closed.
    """

    def open_round(self, election_id: int, at: datetime | None = None) -> int:
        """Open an election's next round and return its id.

        Raises ``MeetingNotInSessionError``, ``NoQuorumError``, ``AnotherVoteOpenError``, ``NoCandidatesError``,
        ``ChairRulingRequiredError``, or ``VoteStateError`` if no round is due.
        """
        with self._store.write() as unit:
            meeting, election = self._lock_running_election(unit, election_id)
            rounds = election_queries.load_round_rows(unit.session, election_id)
            candidates = election_queries.load_candidates(unit.session, election_id)
            unit.label(N_("Round {number} of “{title}” opened"), number=len(rounds) + 1, title=election.title)

            when = at or unit.now
            self._load_quorate_attendance(unit, meeting, AssemblyPart.ORDINARY, when)
            others = load_resolutions(unit.session, meeting.id)
            is_busy = election_queries.find_open_round(unit.session, meeting.id) is not None
            if is_busy or any(resolution.state is ResolutionState.OPEN for resolution in others):
                raise AnotherVoteOpenError(N_("Another vote is open. Close it first."))

            if election.kind is ElectionKind.TOGETHER:
                raise VoteStateError(
                    N_("“{title}” is a single vote on the whole list. Open that vote."), title=election.title
                )
            if not election_queries.needs_another_round(election, candidates, rounds):
                raise VoteStateError(N_("“{title}” needs no further round. End the election."), title=election.title)
            if not election_queries.list_contenders(candidates):
                raise NoCandidatesError(N_("“{title}” has no candidates. Enter them first."), title=election.title)
            check_no_pending_ruling(unit, meeting.id, build_poll_key(election_id, is_election=True))

            round_ = unit.add(ElectionRound(election_id=election_id, number=len(rounds) + 1, opened_at=when))
            add_advance_ballots(unit, round_)
            return round_.id

    def record_round(self, command: RecordRound) -> None:
        """Save an election round's counts; they can be corrected until the round is closed.

        Raises ``InconsistentCountsError`` if they are impossible.
        """
        with self._store.write() as unit:
            meeting, election, round_ = self._lock_open_round(unit, command.round_id)
            unit.load(ElectionRound, command.round_id, command.version)
            unit.label(N_("Round {number} of “{title}” counted"), number=round_.number, title=election.title)

            if command.before is not None:
                command = merge_concurrent_counts(command, command.before, load_round_count(unit, round_))
            count = command.to_count()
            self._check_round(unit, meeting, election, round_, count, unit.now)
            save_round_count(unit, round_, count)

    def round_voters(self, round_id: int) -> tuple[VoterRow, ...]:
        """Load an election round's eligible voters and whether each voted, never their choices."""
        with self._store.read() as unit:
            round_ = unit.get(ElectionRound, round_id)
            meeting = unit.get(Meeting, unit.get(Election, round_.election_id).meeting_id)
            now = self._store.clock.now()
            today = self._today(unit)
            at = compute_round_end_time(unit.session, meeting, round_, round_.ballot_count, now, today)
            attendance = self._load_attendance(unit, meeting, AssemblyPart.ORDINARY, at)
            voters = load_electorate(unit.session, meeting, attendance, round_id=round_id)
            marks = load_ballot_marks(unit.session, round_id=round_id)
            return build_voter_rows(voters, {}, marks, is_sealed=True)

    def preview_round(self, round_id: int) -> RoundOutcome:
        """Compute an election round's provisional result from the counts entered so far."""
        with self._store.read() as unit:
            round_ = unit.get(ElectionRound, round_id)
            election = unit.get(Election, round_.election_id)
            return self._compute_round_outcome(unit, unit.get(Meeting, election.meeting_id), election, round_)

    def close_round(
        self, round_id: int, at: datetime | None = None, *, proclaims: bool = False, leaves_tie: bool = False
    ) -> RoundFigures:
        """Close an election round and store its figures. Raises ``LotRequiredError`` for an unbroken tie.

        Args:
            proclaims: If no seat remains, also close the election and grant the mandates.
            leaves_tie: Defer a tie to the next round, if the statutes have no tie-break rule.
        """
        with self._store.write() as unit:
            meeting, election, round_ = self._lock_open_round(unit, round_id)
            unit.label(N_("Round {number} of “{title}” closed"), number=round_.number, title=election.title)

            when = at or compute_round_end_time(
                unit.session, meeting, round_, round_.ballot_count, unit.now, self._today(unit)
            )
            if when < round_.opened_at:
                raise InvalidVoteTimeError(N_("The vote was not open yet at that time. Correct the time."))

            attendance = self._load_quorate_attendance(unit, meeting, AssemblyPart.ORDINARY, when)
            figures = self._close_round(unit, meeting, election, round_, attendance, when, leaves_tie=leaves_tie)
            if proclaims and not figures.vacant:
                unit.label(N_("Election “{title}” closed"), title=election.title)
                end_election(unit, meeting, election)
            return figures

    def _close_round(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        election: Election,
        round_: ElectionRound,
        attendance: PresenceSnapshot,
        when: datetime,
        *,
        leaves_tie: bool = False,
    ) -> RoundFigures:
        voters = load_electorate(unit.session, meeting, attendance, round_id=round_.id)
        self._check_round(unit, meeting, election, round_, load_round_count(unit, round_), when)
        outcome = self._compute_round_outcome(unit, meeting, election, round_)
        tied_ids = outcome.tie.contender_ids if outcome.tie is not None else ()
        if outcome.tie is not None and not (leaves_tie and outcome.tie.may_wait):
            names = [unit.get(Candidate, candidate_id).name for candidate_id in tied_ids]
            raise LotRequiredError(N_("{names} are tied for the last seats. Draw lots."), names=", ".join(names))

        figures = RoundFigures(
            at=when,
            opened_at=round_.opened_at,
            ways=compute_turnout_by_channel(voters),
            votes_present=voters.votes,
            quorum=record_vote_quorum(unit, meeting, attendance.quorum),
            expressed=load_round_count(unit, round_).expressed,
            needed=outcome.needed,
            is_absolute=outcome.is_absolute,
            seats=len(outcome.elected) + outcome.vacant,
            elected=outcome.elected,
            by_tie_break=outcome.by_tie_break,
            staying=outcome.staying,
            vacant=outcome.vacant,
            needs_next=outcome.needs_next or bool(tied_ids),
            level=tied_ids,
        )

        for candidate_id in outcome.elected:
            unit.get(Candidate, candidate_id).elected_in = round_.number
        round_.state = RoundState.CLOSED
        round_.closed_at = when
        round_.figures = figures.to_json()
        return figures

    def draw_lot(self, round_id: int, order: Sequence[int] = ()) -> tuple[int, ...]:
        """Record the drawn order of tied candidates, drawing it at random if not given, and return it.

        Raises ``VoteStateError`` if there is no tie, or if ``order`` does not name each tied candidate once.
        """
        with self._store.write() as unit:
            meeting, election, round_ = self._lock_open_round(unit, round_id)
            unit.label(N_("Lots drawn in “{title}”"), title=election.title)
            tie = self._compute_round_outcome(unit, meeting, election, round_).tie
            if tie is None:
                raise VoteStateError(N_("There is no need to draw lots, as the candidates are not tied."))

            drawn = list(order) or list(tie.contender_ids)
            if not order:
                SystemRandom().shuffle(drawn)
            if sorted(drawn) != sorted(tie.contender_ids):
                raise VoteStateError(N_("The draw must include each tied candidate once."))

            for rank, candidate_id in enumerate(drawn, start=1):
                unit.get(Candidate, candidate_id).drawn_rank = rank
            unit.touch(round_)
            return tuple(drawn)

    def record_birth_dates(self, round_id: int, birth_dates: Mapping[int, date]) -> None:
        """Record the birth dates, by candidate id, needed to break a tie in an open round.

        Raises ``VoteStateError`` unless these candidates are tied, and ``InvalidVoteTimeError`` for a date that is not
        before the meeting.
        """
        with self._store.write() as unit:
            meeting, election, round_ = self._lock_open_round(unit, round_id)
            unit.label(N_("Dates of birth recorded for “{title}”"), title=election.title)
            tie = self._compute_round_outcome(unit, meeting, election, round_).tie
            if tie is None or not set(birth_dates) <= set(tie.contender_ids):
                raise VoteStateError(N_("There is no need to draw lots, as the candidates are not tied."))
            if any(day >= meeting.held_on for day in birth_dates.values()):
                raise InvalidVoteTimeError(N_("A date of birth is after the meeting. Check the year."))

            for candidate_id, day in birth_dates.items():
                unit.get(Candidate, candidate_id).born_on = day
            unit.touch(round_)

    def close_election(self, election_id: int, *, leaves_vacant: bool = False) -> tuple[int, ...]:
        """Close an election, grant the winners' mandates from the meeting's date and return their ids.

        A further round that is due is waived with ``leaves_vacant``, or once the meeting is closed. Allowed until the
        minutes are signed.

        Raises ``VoteStateError`` without a closed round or while another is due, and the errors of ``end_election``.
        """
        with self._store.write() as unit:
            meeting, election = self._lock_running_election(unit, election_id, until_signed=True)
            unit.label(N_("Election “{title}” closed"), title=election.title)

            rounds = election_queries.load_round_rows(unit.session, election_id)
            if not rounds or rounds[-1].state is RoundState.OPEN:
                raise VoteStateError(N_("“{title}” has no result yet. Finish the vote first."), title=election.title)

            candidates = election_queries.load_candidates(unit.session, election_id)
            is_over = leaves_vacant or meeting.state is MeetingState.CLOSED
            if not is_over and election_queries.needs_another_round(election, candidates, rounds):
                raise VoteStateError(
                    N_("“{title}” still has seats to fill. Open another round, or end the election anyway."),
                    title=election.title,
                )
            return end_election(unit, meeting, election)

    def _lock_running_election(
        self, unit: WriteUnit, election_id: int, *, until_signed: bool = False
    ) -> tuple[Meeting, Election]:
        """Return the locked meeting and the election. Raises ``VoteStateError`` if it is closed."""
        election = unit.get(Election, election_id)
        meeting = self._lock_meeting(unit, election.meeting_id, until_signed=until_signed)
        unit.session.refresh(election)
        if election.is_closed:
            raise VoteStateError(N_("The election “{title}” is closed."), title=election.title)
        return meeting, election

    def _compute_round_outcome(
        self, unit: ReadUnit, meeting: Meeting, election: Election, round_: ElectionRound
    ) -> RoundOutcome:
        candidates = election_queries.load_candidates(unit.session, election.id)
        statutes = load_meeting_statutes(unit.session, meeting)
        outcome = compute_round_outcome(
            election_queries.list_contenders(candidates),
            load_round_count(unit, round_),
            kind=election.kind,
            seats=count_vacant_seats(election.seats, candidates),
            number=round_.number,
            rounds=election.rounds,
            is_first_absolute=statutes.first_round_is_absolute,
            tie_break=election.tie_break,
        )

        has_no_tie_rule = election.tie_break is TieBreak.LOT and not statutes.specifies("tie_break")
        if outcome.tie is not None and has_no_tie_rule and round_.number < election.rounds:
            return replace(outcome, tie=replace(outcome.tie, may_wait=True))
        return outcome

    def _check_round(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        election: Election,
        round_: ElectionRound,
        count: RoundCount,
        at: datetime,
    ) -> None:
        """Reject impossible counts: too many or too few votes, or votes for a non-candidate."""
        candidates = election_queries.load_candidates(unit.session, election.id)
        contenders = election_queries.list_contenders(candidates)
        runners = find_list_heads(contenders) if election.kind is ElectionKind.LIST else contenders
        check_only_candidates_counted(count, {contender.id for contender in runners})
        check_count_includes_online_votes(unit, round_, count)

        at = compute_round_end_time(unit.session, meeting, round_, count.ballot_count, at, self._today(unit))
        present = self._load_round_voters(unit, meeting, round_, at).votes
        check_round_count(count, election.kind, count_vacant_seats(election.seats, candidates), votes_present=present)
