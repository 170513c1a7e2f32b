"""Load what the last version of minutes recorded, to correct it or return to it."""

from __future__ import annotations

import json
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import load_journal_history
from secretariat.features.meetings.finished_minutes.models import Seal, SignedDocument
from secretariat.features.meetings.finished_minutes.queries.snapshot_for_sealing import build_meeting_snapshot
from secretariat.features.meetings.finished_minutes.rules import SealKind, matches_sealed_facts
from secretariat.features.meetings.minutes.rules.signing_line import remove_signing_line
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes

DRAFT_COLUMNS = (MeetingMinutes.body.key, MeetingMinutes.chaired_by.key, MeetingMinutes.secretary.key)
"""Columns of the minutes that finishing fills in from the facts."""


def load_last_content(session: Session, meeting_id: int) -> dict[str, Any]:
    """Load the hashed content of the last version of a meeting's minutes; empty if they were never finished."""
    for model in (SignedDocument, Seal):  # In the first format, the seal held the content.
        query = select(model.content).where(model.meeting_id == meeting_id, model.kind != SealKind.ERRATUM)
        if content := session.scalar(query.order_by(model.id.desc()).limit(1)):
            return dict(json.loads(content))
    return {}


def load_last_draft(session: Session, minutes: MeetingMinutes, *, finished_body: str = "") -> dict[str, str]:
    """Load the ``DRAFT_COLUMNS`` as they were before finishing, when the text still referred to the facts.

    Earlier program versions kept them only in the history. Failing that, the finished text becomes a free text.
    Give ``finished_body`` if a correction has replaced it.
    """
    if draft := load_last_content(session, minutes.meeting_id).get("draft"):
        return dict(draft)

    body = finished_body or minutes.body
    for entry in load_journal_history(session, table=MeetingMinutes.__tablename__, row_id=minutes.id):
        if "signed_on" not in entry.changed or "body" not in entry.changed:
            continue
        _old_body, new_body = entry.changed["body"]
        if new_body == body:
            old_values = {name: old for name, (old, _new) in entry.changed.items()}
            return {name: old_values[name] for name in DRAFT_COLUMNS if name in old_values}

    return {"body": remove_signing_line(minutes.body)}


def has_only_text_changes(session: Session, meeting: Meeting) -> bool:
    """Return whether a correction of formal minutes has changed nothing but their text so far."""
    sealed = load_last_content(session, meeting.id).get("facts", {})
    if "meeting" not in sealed:
        return False
    facts_without_text = sealed | {"minutes": {}}
    return matches_sealed_facts(facts_without_text, build_meeting_snapshot(session, meeting))
