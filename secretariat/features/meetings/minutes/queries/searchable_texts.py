"""Load the texts by which a search finds a meeting."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_pictures import strip_pictures
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.models.meetings import MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.rules.minutes_text import strip_blocks


def iter_meeting_texts(session: Session) -> Iterator[tuple[int, str]]:
    """Yield (meeting id, text) for all minutes, agenda items, resolutions and decisions."""
    for query in (
        select(MeetingDecision.meeting_id, MeetingDecision.text),
        select(MeetingMinutes.meeting_id, MeetingMinutes.body),
        select(MeetingAgendaItem.meeting_id, MeetingAgendaItem.title, MeetingAgendaItem.details),
        select(Resolution.meeting_id, Resolution.title, Resolution.own_text),
    ):
        for meeting_id, *parts in session.execute(query):
            yield meeting_id, strip_pictures(strip_blocks("\n".join(filter(None, parts))))
