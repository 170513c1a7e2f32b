"""Convert a meeting to an iCalendar event."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from datetime import datetime, timedelta

from secretariat.core.date_parsing_and_holidays import compute_end_datetime
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules import MeetingState
from secretariat.formats.icalendar_writer import CalendarEvent

_DEFAULT_DURATION = timedelta(hours=2)


def build_meeting_calendar_event(
    meeting: Meeting | MeetingDetail, agenda: Sequence[str], association_key: str, changed_at: datetime
) -> CalendarEvent:
    """Build the calendar event of a meeting. Its UID is stable, so a new export replaces the old one."""
    starts = datetime.combine(meeting.held_on, meeting.starts)
    town = f"{meeting.postcode} {meeting.city}".strip()
    return CalendarEvent(
        uid=build_calendar_uid(association_key, meeting.reference, "meeting"),
        sequence=meeting.version,
        title=meeting.title,
        starts_at=starts,
        ends_at=compute_end_datetime(meeting.held_on, meeting.starts, meeting.ends)
        if meeting.ends
        else starts + _DEFAULT_DURATION,
        zone=meeting.time_zone,
        place=", ".join(part for part in (meeting.room, meeting.street, town) if part),
        description="\n".join(f"{rank}. {title}" for rank, title in enumerate(agenda, start=1)),
        url=meeting.video_link,
        is_cancelled=meeting.state is MeetingState.CANCELLED,
        changed_at=changed_at,
    )


def build_calendar_uid(association_key: str, reference: str, step: str) -> str:
    """Build a calendar UID from the association's secret key, to avoid clashes between associations."""
    association = hashlib.sha256(f"agenda|{association_key}".encode()).hexdigest()[:16]
    return f"{reference}-{step}-{association}@secretariat"
