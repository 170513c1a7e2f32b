"""Provide the errors, meeting lock and state checks shared by the parts of the voting service."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.meetings.models.live_meeting import LiveMeetingPause
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, ElectionRound, Resolution
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.rules.presence import PresenceSnapshot, QuorumCount
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState, RoundState
from secretariat.features.meetings.service_base import (
    MeetingsServiceBase,
    check_meeting_editable,
    check_minutes_not_signed,
)
from secretariat.features.meetings.voting.queries.resolutions import load_electorate
from secretariat.features.meetings.voting.queries.vote_attendance import load_attendance_at
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.result_snapshots import QuorumSnapshot
from secretariat.features.members.models import Party

_WRONG_STATE_MESSAGES = {
    ResolutionState.PENDING: N_("The vote on resolution {number} is not open. Open it first."),
    ResolutionState.OPEN: N_("The vote on resolution {number} is open. Declare its result first."),
    ResolutionState.ADOPTED: N_("Resolution {number} is already adopted. To vote again, undo this result (Ctrl+Z)."),
    ResolutionState.REJECTED: N_("Resolution {number} is already rejected. To vote again, undo this result (Ctrl+Z)."),
    ResolutionState.WITHDRAWN: N_("Resolution {number} was withdrawn."),
    ResolutionState.NOT_PUT: N_("Resolution {number} was not put to the vote."),
}


class MeetingNotInSessionError(UserError):
    """Raised when a vote is opened, counted or proclaimed while the meeting is not in session."""


class NoQuorumError(UserError):
    """Raised when a decision is attempted without a quorum (AG-19)."""


class VoteStateError(UserError):
    """Raised when a resolution or election is in the wrong state for an action."""


class InvalidVoteTimeError(UserError):
    """Raised when a time is in the future or before the step that it must follow."""


class NotAVoterError(UserError):
    """Raised when a party has no vote to cast in a poll at that time."""


class VotingNotAllowedError(UserError):
    """Raised when the statutes do not provide for this form of voting (AG-29)."""


class AlreadyVotedError(UserError):
    """Raised when a voter would vote twice, by any channel (AG-31)."""


class VotingServiceBase(MeetingsServiceBase):
    """Provide locking and loading helpers to the parts of the voting service."""

    def _lock_meeting(self, unit: WriteUnit, meeting_id: int, *, until_signed: bool = False) -> Meeting:
        """Lock a meeting against other workstations until commit. Raises ``UserError`` if it has ended.

        With ``until_signed``, a closed meeting is accepted until its minutes are signed.
        """
        unit.session.execute(select(Meeting.id).where(Meeting.id == meeting_id).with_for_update())
        meeting = unit.get(Meeting, meeting_id)
        if until_signed and meeting.state is MeetingState.CLOSED:
            check_minutes_not_signed(meeting)
        else:
            check_meeting_editable(meeting)
        return meeting

    def _lock_resolution(
        self, unit: WriteUnit, resolution_id: int, *states: ResolutionState, version: int | None = None
    ) -> tuple[Meeting, Resolution]:
        """Return the locked meeting and the resolution. Raises ``VoteStateError`` unless in one of ``states``."""
        meeting = self._lock_meeting(unit, unit.get(Resolution, resolution_id).meeting_id)
        # Another workstation may have changed it while this one waited for the lock.
        unit.session.refresh(unit.get(Resolution, resolution_id))
        resolution = unit.load(Resolution, resolution_id, version)
        if resolution.state not in states:
            raise VoteStateError(_WRONG_STATE_MESSAGES[resolution.state], number=resolution.number)
        return meeting, resolution

    def _load_attendance(
        self, unit: ReadUnit, meeting: Meeting, part: AssemblyPart, at: datetime, resolution: Resolution | None = None
    ) -> PresenceSnapshot:
        return load_attendance_at(unit.session, meeting, part, at, self._today(unit), resolution)

    def _load_quorate_attendance(
        self, unit: WriteUnit, meeting: Meeting, part: AssemblyPart, at: datetime, resolution: Resolution | None = None
    ) -> PresenceSnapshot:
        """Load the attendance at an instant. Raises ``UserError`` unless in session and with a quorum."""
        live_meeting = live_meeting_queries.load_live_meeting_record(unit.session, meeting.id)
        if live_meeting is None or live_meeting.opened_at is None or live_meeting.closed_at is not None:
            raise MeetingNotInSessionError(N_("The meeting “{title}” is not open. Open it first."), title=meeting.title)
        if at > unit.now or at < live_meeting.opened_at:
            raise InvalidVoteTimeError(N_("Enter a time between the opening of the meeting and now."))

        paused = select(LiveMeetingPause.id).where(
            LiveMeetingPause.meeting_id == meeting.id, LiveMeetingPause.from_at <= at, LiveMeetingPause.to_at.is_(None)
        )
        if unit.session.scalar(paused.limit(1)) is not None:
            raise MeetingNotInSessionError(
                N_("The meeting “{title}” is suspended. Resume it first."), title=meeting.title
            )

        attendance = self._load_attendance(unit, meeting, part, at, resolution)
        check_quorum_reached(attendance)
        return attendance

    def _load_resolution_voters(
        self, unit: WriteUnit, meeting: Meeting, resolution: Resolution, at: datetime
    ) -> Electorate:
        attendance = self._load_attendance(unit, meeting, resolution.part, at)
        return load_electorate(unit.session, meeting, attendance, resolution_id=resolution.id)

    def _lock_open_round(self, unit: WriteUnit, round_id: int) -> tuple[Meeting, Election, ElectionRound]:
        """Return the locked meeting, the election and the round. Raises ``VoteStateError`` if it is closed."""
        election = unit.get(Election, unit.get(ElectionRound, round_id).election_id)
        meeting = self._lock_meeting(unit, election.meeting_id)
        round_ = unit.get(ElectionRound, round_id)
        unit.session.refresh(round_)
        if round_.state is not RoundState.OPEN:
            raise VoteStateError(
                N_("Round {number} of “{title}” is closed. To count again, undo its closing first (Ctrl+Z)."),
                number=round_.number,
                title=election.title,
            )
        return meeting, election, round_

    def _load_round_voters(self, unit: WriteUnit, meeting: Meeting, round_: ElectionRound, at: datetime) -> Electorate:
        attendance = self._load_attendance(unit, meeting, AssemblyPart.ORDINARY, at)
        return load_electorate(unit.session, meeting, attendance, round_id=round_.id)


def check_quorum_reached(attendance: PresenceSnapshot) -> None:
    """Raise ``NoQuorumError`` if the quorum is not reached, unless the chair has decided to go on."""
    if not attendance.quorum.allows_voting:
        raise NoQuorumError(
            N_("The quorum is not reached: {counted} of the {threshold} needed. The chair may decide to vote anyway."),
            counted=attendance.quorum.counted,
            threshold=attendance.quorum.threshold or 0,
        )


def record_vote_quorum(unit: WriteUnit, meeting: Meeting, quorum: QuorumCount) -> QuorumSnapshot:
    """Return the quorum to store with a vote. If it is reached, a later loss will need a new reason."""
    live_meeting = live_meeting_queries.load_live_meeting_record(unit.session, meeting.id)
    if quorum.is_reached and live_meeting is not None and live_meeting.no_quorum_reason:
        live_meeting.no_quorum_reason = ""
    return QuorumSnapshot.from_count(quorum)


def build_not_a_voter_error(unit: WriteUnit, party_id: int) -> NotAVoterError:
    """Build the error for a party that is absent, represented or recused and so cannot vote."""
    return NotAVoterError(
        N_("{name} cannot vote: this person is absent, has given a proxy or is excluded from this vote."),
        name=unit.get(Party, party_id).name,
    )


def build_already_voted_error(unit: WriteUnit, party_id: int) -> AlreadyVotedError:
    return AlreadyVotedError(N_("{name} has already voted and cannot vote again."), name=unit.get(Party, party_id).name)
