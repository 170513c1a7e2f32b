"""Load the text that extracts and Word copies quote: the last finished version of minutes, else their draft."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_logo
from secretariat.features.meetings.finished_minutes.queries.last_version import find_last_content
from secretariat.features.meetings.minutes.documents.minutes import build_full_minutes
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes, build_quotable_minutes
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.meetings import is_short_minutes_started
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.short_minutes import queries as short_queries
from secretariat.features.meetings.short_minutes.documents import build_quotable_notes


def load_quoted_text(session: Session, meeting: Meeting, *, now: datetime, today: date) -> QuotableMinutes:
    """Load the last finished version of minutes, even during a correction; their draft if there is none."""
    content = find_last_content(session, meeting.id)
    if content is None:
        return load_draft_text(session, meeting, now=now, today=today)
    return QuotableMinutes.from_json(content.printed, load_logo(session))


def load_draft_text(session: Session, meeting: Meeting, *, now: datetime, today: date) -> QuotableMinutes:
    """Write minutes, formal or short, from the present records."""
    if is_short_minutes_started(session, meeting.id):
        page = short_queries.load_page(session, meeting)
        return build_quotable_notes(short_queries.load_short_minutes_document(session, page), meeting.reference, page)

    draft = load_minutes_draft(session, meeting, today)
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    document = build_full_minutes(draft, facts)
    return build_quotable_minutes(document, meeting.reference, facts, draft.meeting.minutes.body)
