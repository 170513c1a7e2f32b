"""Load the data shown by the meetings page."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow, RollDetail
from secretariat.features.meetings.rules import AttendanceStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingOverviewData:
    """Hold everything that the page shows of one meeting."""

    detail: MeetingDetail
    roll: RollDetail
    plan: MeetingPlan
    suggestions: tuple[AgendaSuggestion, ...]


def load_meeting_list(app: Application) -> tuple[tuple[MeetingRow, ...], date, Any]:
    """Load all meetings, today's date, and the further searchable text by meeting id."""
    return app.meetings.meetings(), app.clock.today(str(app.zone)), app.minutes.load_search_texts()


def load_meeting_overview(app: Application, meeting_id: int) -> MeetingOverviewData:
    """Load a meeting with its roll, deadlines and agenda suggestions.

    If the meeting was opened, the attendance figures are those at its opening.
    """
    detail, roll = app.meetings.detail_and_roll(meeting_id)
    if any(detail.presences.values()) and (live_meeting := app.live_meeting.detail(meeting_id)).opened_at is not None:
        # The attendance list would also count people who arrived after others had left.
        quorum = live_meeting.snapshot(live_meeting.opened_at).quorum
        opening_counts = {
            AttendanceStatus.PRESENT: quorum.room,
            AttendanceStatus.REMOTE: quorum.remote,
            AttendanceStatus.REPRESENTED: quorum.represented,
        }
        detail = replace(detail, presences={**detail.presences, **opening_counts})
    return MeetingOverviewData(
        detail=detail,
        roll=roll,
        plan=app.planning.plan(meeting_id),
        suggestions=app.planning.agenda_suggestions(meeting_id),
    )
