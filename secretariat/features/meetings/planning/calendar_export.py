"""Convert meetings and their deadlines to calendar entries."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from secretariat.core.i18n import _
from secretariat.features.meetings.documents.calendar_event import build_calendar_uid, build_meeting_calendar_event
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.planning.rows import MeetingPlan
from secretariat.features.meetings.planning.rules.deadlines import PlanningStep
from secretariat.features.meetings.planning.text import format_deadline_name, format_deadline_rule
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.formats.icalendar_writer import CalendarEvent


def build_calendar_entries(
    meeting: Meeting, plan: MeetingPlan, agenda: Sequence[str], *, association_key: str, changed_at: datetime
) -> list[CalendarEvent]:
    """Build a calendar entry for a meeting and an all-day entry for each of its deadlines.

    The UIDs derive from the association's secret key and the meeting's reference, so a later export updates the same
    entries and never those of another association.
    """
    entries = [build_meeting_calendar_event(meeting, agenda, association_key, changed_at)]
    entries += [
        CalendarEvent(
            uid=build_calendar_uid(association_key, meeting.reference, deadline.step.value),
            sequence=meeting.version,
            title=_("{step}: {title}", step=format_deadline_name(deadline), title=meeting.title),
            starts_at=deadline.on,
            description=format_deadline_rule(deadline, meeting.held_on),
            is_cancelled=meeting.state is MeetingState.CANCELLED,
            changed_at=changed_at,
        )
        for deadline in plan.deadlines
        if deadline.step is not PlanningStep.MEETING
    ]
    return entries
