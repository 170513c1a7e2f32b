"""Load the texts by which the list of meetings is searched."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.live_meeting.models import LiveMeetingNote
from secretariat.features.meetings.minutes.rules.fact_placeholders import strip_fact_references
from secretariat.features.meetings.models import MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.voting.models import Resolution


def iter_meeting_texts(session: Session) -> Iterator[tuple[int, str]]:
    """Yield (meeting id, text) for all minutes, notes, agenda items, resolutions and decisions."""
    for query in (
        select(MeetingDecision.meeting_id, MeetingDecision.text, MeetingDecision.outcome),
        select(MeetingMinutes.meeting_id, MeetingMinutes.body),
        select(LiveMeetingNote.meeting_id, LiveMeetingNote.text),
        select(MeetingAgendaItem.meeting_id, MeetingAgendaItem.title, MeetingAgendaItem.details),
        select(Resolution.meeting_id, Resolution.title, Resolution.text),
    ):
        for meeting_id, *parts in session.execute(query):
            yield meeting_id, strip_fact_references("\n".join(filter(None, parts)))
