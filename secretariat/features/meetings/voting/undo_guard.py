"""Refuse an undo or a redo that would invalidate the result of a vote."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.change_journal import RowChange, from_journal_value
from secretariat.db.column_types import UtcDateTime
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.live_meeting import (
    AttendeeMovement,
    LiveMeeting,
    LiveMeetingPause,
    OfficerHandover,
)
from secretariat.features.meetings.models.meetings import MeetingMinutes, Roll, RollLine
from secretariat.features.meetings.models.proxies import Proxy, ProxyAssignment
from secretariat.features.meetings.models.voting import Election, ElectionRound, Resolution
from secretariat.features.meetings.rules.electoral_roll import RollChange
from secretariat.features.meetings.voting.vote_times import load_opened_votes, load_voting_progress

_PROCEEDINGS_TABLES = {
    kind.__tablename__
    for kind in (AttendeeMovement, OfficerHandover, Proxy, ProxyAssignment, LiveMeeting, LiveMeetingPause)
}


class LaterVoteConflictError(UserError):
    """Raised when an undo or redo conflicts with a later vote."""


def check_replay_preserves_votes(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Raise ``LaterVoteConflictError`` if an undo or redo would alter the basis of a decided vote.

    Attendance, proxies and times must stay as they were at each vote. A result can be undone only until another vote
    opens. Corrections made from the minutes are exempt, as they include the updated figures.
    """
    if any(change.table == MeetingMinutes.__tablename__ for change in changes):
        return

    for change in changes:
        if change.operation == "block":
            continue
        values = {**(change.before or {}), **(change.after or {})}
        if change.table == RollLine.__tablename__ and change.operation == "update":
            _check_roll_change(unit.session, change)
        elif change.table in _PROCEEDINGS_TABLES:
            _check_proceedings_change(unit.session, change, values)
        elif change.table in (Resolution.__tablename__, ElectionRound.__tablename__) and "state" in values:
            _check_vote_state_change(unit.session, change, values)


def _check_proceedings_change(session: Session, change: RowChange, values: Mapping[str, Any]) -> None:
    """Reject a change that adds or removes a time earlier than the last decided vote."""
    columns = Base.metadata.tables[change.table].c
    if change.table == ProxyAssignment.__tablename__:
        query = select(Proxy.meeting_id).where(Proxy.id == values.get("proxy_id"))
    else:
        query = select(columns.meeting_id).where(columns.id == change.first_id)
    meeting_id = values.get("meeting_id") or session.scalar(query)

    opening = select(LiveMeeting.opened_at).where(LiveMeeting.meeting_id == meeting_id)
    if change.table in (Proxy.__tablename__, ProxyAssignment.__tablename__) and session.scalar(opening) is None:
        return  # Typed up afterwards, proxies and votes come in any order.

    decided_at = None if meeting_id is None else load_voting_progress(session, int(meeting_id)).decided_at
    timestamps = _load_changed_times(session, change)
    if decided_at is not None and any(timestamp < decided_at for timestamp in timestamps):
        raise LaterVoteConflictError(
            N_(
                "A result was declared since and cannot change. Record this change at the current time, or undo the "
                "vote first."
            )
        )


def _load_changed_times(session: Session, change: RowChange) -> list[datetime]:
    """Return the times that a change adds or removes, other than a closing, and the start of a corrected chair."""
    columns = Base.metadata.tables[change.table].c
    before = change.before or {}
    after = change.after or {}

    times = []
    for column in columns:
        if isinstance(column.type, UtcDateTime) and column.name != "closed_at":
            values = (before.get(column.name), after.get(column.name))
            times += [from_journal_value(column, value) for value in values if value is not None]

    if before.get("chair_id") and after.get("chair_id"):
        # A corrected chair applies from the opening, or from the handover.
        start_column = columns.opened_at if change.table == LiveMeeting.__tablename__ else columns.at
        if since := session.scalar(select(start_column).where(columns.id == change.first_id)):
            times.append(since)
    return times


def _check_roll_change(session: Session, change: RowChange) -> None:
    """Reject a correction of the roll that a decided vote has relied on."""
    query = select(Roll.meeting_id).join(RollLine, RollLine.roll_id == Roll.id).where(RollLine.id == change.first_id)
    meeting_id = session.scalar(query)
    decided_at = None if meeting_id is None else load_voting_progress(session, meeting_id).decided_at

    column = Base.metadata.tables[change.table].c.history
    times = []
    for side in (change.before, change.after):
        corrections = from_journal_value(column, (side or {}).get("history")) or ()
        times += [RollChange.from_json(correction).at for correction in corrections]

    if decided_at is not None and (not times or max(times) <= decided_at):
        raise LaterVoteConflictError(N_("The roll cannot be changed because a vote was already held."))


def _check_vote_state_change(session: Session, change: RowChange, values: Mapping[str, Any]) -> None:
    """Reject replaying a vote's opening or result if another vote is open or was opened later."""
    columns = Base.metadata.tables[change.table].c
    row = session.execute(select(*columns).where(columns.id == change.first_id)).mappings().first()
    stored = dict(row) if row else {}
    opened_at = from_journal_value(columns["opened_at"], values.get("opened_at")) or stored.get("opened_at")
    if opened_at is None:
        return

    if change.table == Resolution.__tablename__:
        meeting_id = values.get("meeting_id") or stored.get("meeting_id")
    else:
        election_id = values.get("election_id") or stored.get("election_id")
        meeting_id = session.scalar(select(Election.meeting_id).where(Election.id == election_id))
    if meeting_id is None:
        return

    others = [
        vote
        for vote in load_opened_votes(session, int(meeting_id))
        if (vote.table, vote.id) != (change.table, change.first_id)
    ]
    if any(vote.is_open or vote.opened_at > opened_at for vote in others):
        raise LaterVoteConflictError(N_("Another vote was opened since. Undo it first to change this result."))
