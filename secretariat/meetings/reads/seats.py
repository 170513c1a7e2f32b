"""Who sits in the body that holds a meeting."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.bodies.reads import mandate_rows
from secretariat.bodies.rows import MandateRow
from secretariat.bodies.rules import in_office
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState


def seats_at(session: Session, meeting: Meeting) -> list[MandateRow]:
    """The seats in the order of protocol; the former ones where the assembly that renews them comes later that day."""
    day = meeting.held_on
    mandates = mandate_rows(session, day, meeting.body_id)
    later = select(Meeting.id).where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.state != MeetingState.CANCELLED, Meeting.held_on == day,
        Meeting.starts > meeting.starts,
    )  # fmt: skip
    is_renewed = any(each.starts_on == day for each in mandates)
    return in_office(mandates, day, before_renewal=is_renewed and session.scalar(later.limit(1)) is not None)
