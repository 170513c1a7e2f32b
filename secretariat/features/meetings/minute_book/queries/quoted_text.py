"""Load the text that extracts and Word copies quote: the last finished version of minutes, else their draft."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import Date, String, Time
from sqlalchemy.orm import Session

from secretariat.core.locale_formatting import format_long_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.db.attachments import load_attachment_content
from secretariat.db.change_journal import from_journal_value
from secretariat.features.association.queries import load_logo
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.documents.printed_record import build_minutes_document
from secretariat.features.meetings.finished_minutes.queries.former_names import load_former_association
from secretariat.features.meetings.finished_minutes.queries.last_version import load_last_content, load_last_draft
from secretariat.features.meetings.finished_minutes.queries.seals import find_current_version
from secretariat.features.meetings.finished_minutes.queries.snapshot_for_sealing import build_meeting_snapshot
from secretariat.features.meetings.minute_book.legacy_passages import add_legacy_passages
from secretariat.features.meetings.minute_book.legacy_pdf import (
    find_attendees,
    find_elections_in_notes,
    find_signatories,
    join_pages,
)
from secretariat.features.meetings.minutes.documents.minutes import build_full_minutes, has_generated_opening
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes, build_quotable_minutes
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.minutes.rules.fact_placeholders import has_references
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.minutes_generator import is_linked_to_facts
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.queries.meetings import is_short_minutes_started, load_minutes_record
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import LOCKED_MINUTES
from secretariat.features.meetings.short_minutes import queries as short_queries
from secretariat.features.meetings.short_minutes.documents import build_quotable_notes, build_short_minutes_document
from secretariat.features.meetings.text.meeting_phrases import format_of_meeting
from secretariat.pdf.page_texts import extract_page_texts


def load_quoted_text(session: Session, meeting: Meeting, *, now: datetime, today: date) -> QuotableMinutes:
    """Load the last finished version of minutes, even during a correction; their draft if there is none."""
    content = load_last_content(session, meeting.id)
    if "printed" in content:
        return QuotableMinutes.from_json(content["printed"], load_logo(session))
    if content and is_short_minutes_started(session, meeting.id):
        return _load_legacy_notes(session, meeting)

    current = load_draft_text(session, meeting, now=now, today=today)
    if not content and meeting.minutes_state not in LOCKED_MINUTES:
        return current

    # The first versions locked minutes without archiving them.
    sealed = content.get("facts") or build_meeting_snapshot(session, meeting)
    return _load_legacy_minutes(session, meeting, sealed, current, today)


def load_draft_text(session: Session, meeting: Meeting, *, now: datetime, today: date) -> QuotableMinutes:
    """Write minutes, formal or short, from the present records."""
    if is_short_minutes_started(session, meeting.id):
        page = short_queries.load_page(session, meeting)
        return build_quotable_notes(short_queries.load_short_minutes_document(session, page), meeting.reference, page)

    draft = load_minutes_draft(session, meeting, today)
    facts = load_meeting_facts(session, meeting, now=now, today=today)
    return split_into_passages(session, meeting, build_full_minutes(draft, facts), facts, draft.meeting.minutes.body)


def split_into_passages(
    session: Session, meeting: Meeting, document: MinutesContent, facts: MeetingFacts, draft: str
) -> QuotableMinutes:
    """Find the passages of formal minutes; ``draft`` is their text before its references were expanded."""
    minutes = build_quotable_minutes(document, meeting.reference, facts, draft)
    if is_linked_to_facts(facts, draft) or not has_generated_opening(document.body):
        return minutes

    # An earlier program version wrote out the facts.
    found = add_legacy_passages(minutes, build_meeting_snapshot(session, meeting) | {"minutes": {}}, "")
    return _copy_vote_lines(minutes, found)


def _copy_vote_lines(source: QuotableMinutes, target: QuotableMinutes) -> QuotableMinutes:
    """Return ``target`` with the result lines that ``source`` has for its resolutions; its elections get none."""
    lines = {vote.number: vote.lines for vote in source.votes if not vote.is_election}
    return replace(target, votes=tuple(replace(vote, lines=lines.get(vote.number, ())) for vote in target.votes))


def _load_legacy_notes(session: Session, meeting: Meeting) -> QuotableMinutes:
    """Load short minutes finished by version 1.0 or 1.1. Only their PDF kept the wording of their elections."""
    association = load_former_association(session, meeting.id)
    page = short_queries.load_page(session, meeting)
    page = replace(page, content=short_queries.load_last_version(session, meeting, page.content.body), is_finished=True)
    if page.elections or meeting.minutes_state not in LOCKED_MINUTES:
        printed = _read_archived_pdf(session, meeting, association.name)
        page = replace(page, elections=find_elections_in_notes(printed))

    document = build_short_minutes_document(page, association, load_logo(session))
    return build_quotable_notes(document, meeting.reference, page)


def _load_legacy_minutes(
    session: Session, meeting: Meeting, sealed: Mapping[str, Any], current: QuotableMinutes, today: date
) -> QuotableMinutes:
    """Load formal minutes finished by version 1.0 or 1.1 from the ``sealed`` snapshot of their tables."""
    record = load_minutes_record(session, meeting.id)
    assert record is not None
    body = sealed["minutes"]["body"]
    draft_body = load_last_draft(session, record, finished_body=body).get("body", "")
    if not has_references(draft_body):
        draft_body = ""

    draft = load_minutes_draft(session, meeting, today)
    detail = _restore_sealed_detail(draft.meeting, sealed["meeting"])
    draft = replace(draft, meeting=detail, association=load_former_association(session, meeting.id))

    # The lists of names and the signers' titles were kept only in the PDF.
    printed = _read_archived_pdf(session, meeting, draft.association.name)
    document = replace(
        build_minutes_document(draft),
        body=body,
        attendees=find_attendees(printed, body) if printed else current.document.attendees,
        signatories=find_signatories(printed, sealed["minutes"]),
    )
    if draft_body or has_generated_opening(body):
        document = replace(document, facts=(), agenda=(), subtitle=capitalise_first(format_long_date(detail.held_on)))
        if meeting.kind not in ASSEMBLIES:
            document = replace(document, attendees=())

    minutes = QuotableMinutes(
        document=document,
        reference=detail.reference,
        of_meeting=format_of_meeting(detail.kind, detail.title),
        held_on=detail.held_on,
        secretary=sealed["minutes"]["secretary"],
    )
    minutes = add_legacy_passages(minutes, sealed, draft_body)
    if meeting.minutes_state not in LOCKED_MINUTES:
        return minutes

    # The seal vouches for the counts in the tables.
    return _copy_vote_lines(current, minutes)


def _restore_sealed_detail(detail: MeetingDetail, sealed: Mapping[str, Any]) -> MeetingDetail:
    """Return a meeting with the texts, dates and times of its ``sealed`` row, which a correction may have changed."""
    names = sealed.keys() & {field.name for field in fields(detail)}
    values = {
        column.name: from_journal_value(column, sealed[column.name])
        for column in Meeting.__table__.columns
        if column.name in names and isinstance(column.type, String | Date | Time)
    }
    return replace(detail, **values)


def _read_archived_pdf(session: Session, meeting: Meeting, association: str) -> str:
    """Read the text of the last version's PDF; empty if none was archived."""
    version = find_current_version(session, meeting)
    if version is None:
        return ""
    content = load_attachment_content(session, version.minutes.pdf_digest)
    return join_pages(extract_page_texts(content, version.minutes.name), association)
