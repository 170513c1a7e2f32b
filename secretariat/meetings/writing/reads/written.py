"""What was written for meetings and about them: what the list of meetings is searched by."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.records import AgendaItem, Minutes
from secretariat.meetings.sitting.records import SittingNote
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.writing.rules.entries import typed_only


def writings(session: Session) -> Iterator[tuple[int, str]]:
    """Minutes, notes, points, resolutions and decisions, each behind the id of its meeting."""
    for query in (
        select(Decision.meeting_id, Decision.text, Decision.outcome),
        select(Minutes.meeting_id, Minutes.body),
        select(SittingNote.meeting_id, SittingNote.text),
        select(AgendaItem.meeting_id, AgendaItem.title, AgendaItem.details),
        select(Resolution.meeting_id, Resolution.title, Resolution.text),
    ):
        for meeting_id, *parts in session.execute(query):
            yield meeting_id, typed_only("\n".join(filter(None, parts)))
