"""Load the texts by which a search finds a meeting."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.rules.fact_placeholders import strip_fact_references
from secretariat.features.meetings.models.live_meeting import LiveMeetingNote
from secretariat.features.meetings.models.meetings import MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.models.voting import Resolution


def iter_meeting_texts(session: Session) -> Iterator[tuple[int, str]]:
    """Yield (meeting id, text) for all minutes, notes, agenda items, resolutions and decisions."""
    for query in (
        select(MeetingDecision.meeting_id, MeetingDecision.text),
        select(MeetingMinutes.meeting_id, MeetingMinutes.body),
        select(LiveMeetingNote.meeting_id, LiveMeetingNote.text),
        select(MeetingAgendaItem.meeting_id, MeetingAgendaItem.title, MeetingAgendaItem.details),
        select(Resolution.meeting_id, Resolution.title, Resolution.own_text),
    ):
        for meeting_id, *parts in session.execute(query):
            yield meeting_id, strip_fact_references("\n".join(filter(None, parts)))
