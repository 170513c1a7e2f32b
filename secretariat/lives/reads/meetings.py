"""Which meetings a merge may still touch: what was held stays as it was, and a sitting is not disturbed."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.lives.reads.fates import SEALED
from secretariat.meetings.reads import roll_record
from secretariat.meetings.records import Meeting, Roll, RollLine
from secretariat.meetings.rules import LOCKED_MINUTES, MeetingState
from secretariat.meetings.sitting.records import Movement
from secretariat.meetings.voting.records import OnlineVote
from secretariat.store.base import Base
from secretariat.store.reverting import kind_of, values_of

TO_COME = (MeetingState.DRAFT, MeetingState.CONVENED)


def is_held(session: Session, meeting: Meeting) -> bool:
    """Whether its minutes are signed, or it is over and was counted on its own roll."""
    is_over = meeting.state not in TO_COME and roll_record(session, meeting.id) is not None
    return is_over or meeting.minutes_state in LOCKED_MINUTES


def is_of_held(session: Session, table: str, values: Mapping[str, Any]) -> bool:
    """Whether a row, given by its columns, is of those that a seal holds, and its meeting :func:`is_held`."""
    if table not in SEALED:
        return False
    if (meeting_id := values.get("meeting_id")) is not None:
        meeting = session.get(Meeting, meeting_id)
        return meeting is not None and is_held(session, meeting)
    for key in Base.metadata.tables[table].foreign_keys:
        through, id_ = key.column.table.name, values.get(key.parent.name)
        owner = session.get(kind_of(through), id_) if through in SEALED and id_ is not None else None
        if owner is not None and is_of_held(session, through, values_of(owner)):
            return True
    return False


def under_way(session: Session, party_ids: Collection[int]) -> Meeting | None:
    """A meeting that has one of these on its roll, and is in session or has begun to count arrivals or votes."""
    has_begun = Meeting.id.in_(select(Movement.meeting_id)) | Meeting.id.in_(select(OnlineVote.meeting_id))
    theirs = select(Roll.meeting_id).join(RollLine, RollLine.roll_id == Roll.id).where(RollLine.party_id.in_(party_ids))
    query = select(Meeting).where(
        (Meeting.state == MeetingState.OPEN) | (Meeting.state.in_(TO_COME) & has_begun),
        Meeting.minutes_state.not_in(LOCKED_MINUTES),
        Meeting.id.in_(theirs),
    )
    return session.scalars(query.order_by(Meeting.id)).first()
