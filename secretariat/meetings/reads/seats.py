"""Who sits in the body that holds a meeting."""

from __future__ import annotations

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.bodies.reads import mandate_rows
from secretariat.bodies.rows import MandateRow
from secretariat.bodies.rules import in_office
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState

# Who elects a body, the likeliest first.
_RENEWED_BY = {MeetingKind.BOARD: (ASSEMBLIES,), MeetingKind.BUREAU: ({MeetingKind.BOARD}, ASSEMBLIES)}


def seats_at(session: Session, meeting: Meeting) -> list[MandateRow]:
    """The seats in the order of protocol; the former ones where the meeting that renews them comes later that day."""
    day = meeting.held_on
    mandates = mandate_rows(session, day, meeting.body_id)
    is_renewed = any(each.starts_on == day for each in mandates)
    return in_office(mandates, day, before_renewal=is_renewed and _precedes_renewal(session, meeting))


def _precedes_renewal(session: Session, meeting: Meeting) -> bool:
    """Whether a meeting begins before the first one of its day that may elect its body."""
    that_day = (Meeting.held_on == meeting.held_on, Meeting.state != MeetingState.CANCELLED)
    for kinds in _RENEWED_BY.get(meeting.kind, ()):
        if first := session.scalar(select(func.min(Meeting.starts)).where(*that_day, Meeting.kind.in_(kinds))):
            return bool(meeting.starts < first)
    return False
