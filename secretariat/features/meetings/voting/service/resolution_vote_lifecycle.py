"""Open votes on resolutions, record recusals and proclaim the results (AG-22 to AG-28)."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Recusal, Resolution
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_resolutions
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.vote_enums import UNDECIDED_RESOLUTION_STATES, BallotChoice, ResolutionState
from secretariat.features.meetings.voting.mutations import set_vote_result
from secretariat.features.meetings.voting.queries.count_differences import find_count_mismatch, find_excess_votes
from secretariat.features.meetings.voting.queries.elections import find_open_round
from secretariat.features.meetings.voting.queries.live_vote_detail import load_vote_detail
from secretariat.features.meetings.voting.queries.resolutions import (
    compute_resolution_decision,
    find_chair_choice,
    find_late_resolution_ids,
    find_recusal,
    load_ballot_marks,
    load_counts,
    load_electorate,
    load_named_votes,
    load_recusal_rows,
    load_rule_at,
    sum_by_channel,
)
from secretariat.features.meetings.voting.queries.vote_end_times import compute_vote_end_time
from secretariat.features.meetings.voting.rows import VoteDetail
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally, serialize_fraction
from secretariat.features.meetings.voting.rules.imported_ballots import build_poll_key
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE
from secretariat.features.meetings.voting.rules.result_snapshots import (
    GroupTally,
    QuorumSnapshot,
    RecusalSnapshot,
    VoteFigures,
    compute_turnout_by_channel,
)
from secretariat.features.meetings.voting.service.advance_vote_rulings import check_no_pending_ruling
from secretariat.features.meetings.voting.service.service_base import (
    InvalidVoteTimeError,
    VotingServiceBase,
    build_already_voted_error,
    build_not_a_voter_error,
    record_vote_quorum,
)
from secretariat.features.meetings.voting.service.slate_votes import apply_slate_result, check_slate
from secretariat.features.members.models import Party


class AnotherVoteOpenError(UserError):
    """Raised when a vote is opened while another one is in progress."""


class NotOnAgendaError(UserError):
    """Raised when a resolution was not on the agenda that was sent (AG-10)."""


class TooManyVotesError(UserError):
    """Raised when more votes are counted than can be cast."""


class VoteCountMismatchError(UserError):
    """Raised when the counts differ from the votes present and no explanation is given."""


class NoCastingVoteError(UserError):
    """Raised when the statutes give no casting vote (AG-25), or the chair takes no part in the vote."""


class UnsettledTieError(UserError):
    """Raised when a tie must be settled before the result is proclaimed."""


class AlreadyRecusedError(UserError):
    """Raised when a voter is already recused from the vote."""


class ResolutionVotingActions(VotingServiceBase):
    """Open and close the votes on resolutions."""

    def vote_detail(self, resolution_id: int, casting: BallotChoice | None = None) -> VoteDetail:
        """Load a vote's current state, or its state when proclaimed. ``casting`` previews the chair's choice."""
        with self._store.read() as unit:
            resolution = unit.get(Resolution, resolution_id)
            meeting = unit.get(Meeting, resolution.meeting_id)
            now = self._store.clock.now()
            today = self._today(unit)
            at = resolution.closed_at or compute_vote_end_time(unit.session, meeting, resolution, now, today)
            detail = load_vote_detail(unit.session, meeting, resolution, at=at, today=today, casting=casting)
            return replace(detail, has_ended=resolution.closed_at is None and at < now)

    def open_vote(self, resolution_id: int, at: datetime | None = None) -> None:
        """Open the vote on a resolution.

        Raises ``UserError`` out of session, without a quorum, during another vote, or for an unannounced resolution
        (AG-10).
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(unit, resolution_id, ResolutionState.PENDING)
            unit.label(N_("Vote on resolution {number} opened"), number=resolution.number)
            when = at or unit.now
            self._load_quorate_attendance(unit, meeting, resolution.part, when, resolution)

            for other in load_resolutions(unit.session, meeting.id):
                if other.state is ResolutionState.OPEN:
                    raise AnotherVoteOpenError(
                        N_("The vote on resolution {number} is open. Declare its result first."), number=other.number
                    )
            if find_open_round(unit.session, meeting.id) is not None:
                raise AnotherVoteOpenError(N_("Another vote is open. Close it first."))

            check_resolution_votable(unit, meeting, resolution)
            check_no_pending_ruling(unit, meeting.id, build_poll_key(resolution.id, is_election=False))
            resolution.state = ResolutionState.OPEN
            resolution.opened_at = when

    def recuse(self, resolution_id: int, party_id: int, reason: str = "") -> None:
        """Exclude a voter from one vote and from its majority base (CA-8).

        Raises ``NotAVoterError``, ``AlreadyRecusedError``, ``AlreadyVotedError``, or ``VoteStateError`` once the vote
        is decided.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(unit, resolution_id, *UNDECIDED_RESOLUTION_STATES)
            party = unit.get(Party, party_id)
            unit.label(N_("{name} takes no part in resolution {number}"), name=party.name, number=resolution.number)

            if party_id not in self._load_attendance(unit, meeting, resolution.part, unit.now).electors:
                raise build_not_a_voter_error(unit, party_id)
            if find_recusal(unit.session, resolution_id, party_id) is not None:
                raise AlreadyRecusedError(N_("{name} is already excluded from this vote."), name=party.name)
            marked = load_ballot_marks(unit.session, resolution_id=resolution_id)
            if party_id in load_named_votes(unit.session, resolution_id) or party_id in marked:
                raise build_already_voted_error(unit, party_id)

            unit.add(Recusal(resolution_id=resolution_id, party_id=party_id, reason=reason.strip()))
            unit.touch(resolution)

    def unrecuse(self, resolution_id: int, party_id: int) -> None:
        """Cancel a voter's recusal from a vote.

        Raises ``NotAVoterError`` if the voter is not recused, and ``VoteStateError`` once the vote is decided.
        """
        with self._store.write() as unit:
            _meeting, resolution = self._lock_resolution(unit, resolution_id, *UNDECIDED_RESOLUTION_STATES)
            party = unit.get(Party, party_id)
            unit.label(N_("{name} takes part in resolution {number}"), name=party.name, number=resolution.number)
            recusal = find_recusal(unit.session, resolution_id, party_id)
            if recusal is None:
                raise build_not_a_voter_error(unit, party_id)
            unit.delete(recusal)
            unit.touch(resolution)

    def proclaim(
        self,
        resolution_id: int,
        at: datetime | None = None,
        casting: BallotChoice | None = None,
        explanation: str = "",
        version: int | None = None,
    ) -> VoteFigures:
        """Close a vote and store its result and figures, which are not recomputed afterwards.

        Raises ``TooManyVotesError``, ``VoteCountMismatchError``, ``NoCastingVoteError``, ``UnsettledTieError`` or
        ``NoQuorumError``.

        Args:
            casting: The chair's choice in a tie, if the statutes give a casting vote.
            explanation: Why the counts differ from the votes present.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(unit, resolution_id, ResolutionState.OPEN, version=version)
            when = at or compute_vote_end_time(unit.session, meeting, resolution, unit.now, self._today(unit))
            if resolution.opened_at is not None and when < resolution.opened_at:
                raise InvalidVoteTimeError(N_("The vote was not open yet at that time. Correct the time."))
            attendance = self._load_quorate_attendance(unit, meeting, resolution.part, when, resolution)
            return self._proclaim(unit, meeting, resolution, attendance, when, casting, explanation)

    def _proclaim(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        resolution: Resolution,
        attendance: PresenceSnapshot,
        when: datetime,
        casting: BallotChoice | None,
        explanation: str = "",
    ) -> VoteFigures:
        resolution_id = resolution.id
        voters = load_electorate(unit.session, meeting, attendance, resolution_id=resolution_id)
        counted = load_counts(unit.session, resolution_id)
        self._check_counts(unit, meeting, resolution, voters, counted, explanation)

        rule = load_rule_at(unit.session, resolution, voters, when)
        if casting is not None and not resolution.has_casting_vote:
            raise NoCastingVoteError(
                N_("The statutes give the chair no casting vote. In a tie, the resolution is rejected.")
            )
        if casting is not None and not rule.has_casting_vote:
            raise NoCastingVoteError(
                N_(
                    "The chair takes no part in this vote and cannot break the tie. Name a replacement, or the "
                    "resolution will be rejected."
                )
            )

        quorum = record_vote_quorum(unit, meeting, attendance.quorum)
        figures = compute_vote_figures(unit, meeting, resolution, voters, quorum, when, casting)
        figures = replace(figures, opened_at=resolution.opened_at, explanation=explanation.strip())
        label_with_vote_result(unit, resolution, figures)
        set_vote_result(resolution, figures)
        apply_slate_result(unit, meeting, resolution)
        return figures

    def _check_counts(
        self,
        unit: WriteUnit,
        meeting: Meeting,
        resolution: Resolution,
        voters: Electorate,
        counted: tuple[GroupTally, ...],
        explanation: str,
    ) -> None:
        check_no_excess_votes(unit, meeting, voters, counted)
        marks = load_ballot_marks(unit.session, resolution_id=resolution.id)
        mismatch = find_count_mismatch(voters, counted, marks.values())
        if mismatch is not None and not explanation.strip():
            message, values = mismatch
            raise VoteCountMismatchError(message, **values)


def check_no_excess_votes(
    unit: WriteUnit, meeting: Meeting, voters: Electorate, counted: tuple[GroupTally, ...]
) -> None:
    """Raise ``TooManyVotesError`` if more votes are counted than can be cast, overall, by channel or by college."""
    has_colleges = load_meeting_statutes(unit.session, meeting).votes_by_college
    excess = find_excess_votes(voters, counted, has_colleges)
    if excess is not None:
        message, values = excess
        raise TooManyVotesError(message, **values)


def compute_vote_figures(
    unit: WriteUnit,
    meeting: Meeting,
    resolution: Resolution,
    voters: Electorate,
    quorum: QuorumSnapshot,
    at: datetime,
    casting: BallotChoice | None,
) -> VoteFigures:
    """Decide a resolution from its counts, entered live or afterwards. Raises ``UnsettledTieError``."""
    session = unit.session
    counted = load_counts(session, resolution.id)
    rule = load_rule_at(session, resolution, voters, at)
    casting = find_chair_choice(session, meeting.id, resolution.id, at) or casting
    decision = compute_resolution_decision(session, meeting, rule, counted, voters, casting)

    if decision.awaits_casting:
        raise UnsettledTieError(TIED_VOTE)
    return VoteFigures(
        at=at,
        opened_at=at,
        ways=compute_turnout_by_channel(voters),
        votes_present=voters.votes,
        quorum=quorum,
        tally=sum((count.tally for count in counted), VoteTally()),
        by_way=sum_by_channel(counted),
        by_college=decision.by_college,
        rule=rule,
        base_count=decision.base_count,
        needed=decision.needed,
        score=serialize_fraction(decision.score),
        verdict=decision.verdict,
        is_adopted=decision.is_adopted,
        is_tie=decision.is_tie,
        is_unanimous=decision.is_unanimous,
        explanation="",
        casting=casting if decision.is_tie and rule.has_casting_vote else None,
        recused=tuple(copy_fields(RecusalSnapshot, row) for row in load_recusal_rows(session, resolution.id)),
    )


def label_with_vote_result(unit: WriteUnit, resolution: Resolution, figures: VoteFigures) -> None:
    """Label the journal entry with a vote's result: text adopted or slate elected."""
    if resolution.election_id is None:
        message = N_("Resolution {number} adopted") if figures.is_adopted else N_("Resolution {number} rejected")
        unit.label(message, number=resolution.number)
    elif figures.is_adopted:
        unit.label(N_("“{title}”: the list is elected"), title=resolution.title)
    else:
        unit.label(N_("“{title}”: the list is not elected"), title=resolution.title)


def check_resolution_votable(unit: WriteUnit, meeting: Meeting, resolution: Resolution) -> None:
    """Raise ``NotOnAgendaError`` for an unexplained late resolution, ``InvalidSlateError`` for a bad slate."""
    is_late = resolution.id in find_late_resolution_ids(unit.session, (resolution,))
    if is_late and meeting.kind in ASSEMBLIES and not resolution.explanation:
        raise NotOnAgendaError(
            N_(
                "Resolution {number} was not in the convocation and normally cannot be voted on (except to dismiss an"
                " officer). To vote anyway, enter the reason in the resolution."
            ),
            number=resolution.number,
        )
    check_slate(unit, resolution)
