"""Load who should receive the minutes of a meeting, and who already has."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.mail.models import Mailing
from secretariat.features.mail.queries.messages import load_previous_messages
from secretariat.features.mail.rows import MessageRow
from secretariat.features.meetings.minutes.queries.seals import load_seal_rows, load_signed_document_rows
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries import electoral_roll
from secretariat.features.meetings.queries.convocation_recipients import load_convocation_recipients
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_minutes_kind
from secretariat.features.meetings.rows import RecipientRow
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.text.letter_templates import MINUTES, SHORT_MINUTES
from secretariat.features.members.queries.readers import ReaderKind, load_readers


def load_minutes_recipients(session: Session, meeting: Meeting, today: date) -> tuple[RecipientRow, ...]:
    """Load the recipients of the minutes: the parties to convene, except former members who sit on no committee."""
    roll = electoral_roll.load_roll_detail(session, meeting, load_meeting_statutes(session, meeting), today)
    rows = load_convocation_recipients(session, meeting, roll, today=today, with_candidates=False)
    readers = load_readers(session, today, ReaderKind.NOT_LEFT)
    if meeting.kind in ASSEMBLIES:
        return tuple(row for row in rows if row.id in readers.ids)

    # A seat on a committee needs no membership.
    seated_ids = {mandate.person_id for mandate in load_mandate_rows(session, today) if mandate.is_sitting}
    return tuple(
        row for row in rows if row.id in seated_ids or readers.refusals.keys().isdisjoint((row.id, row.organisation_id))
    )


def load_sent_minutes(session: Session, meeting: Meeting, today: date) -> Mapping[int | str, MessageRow]:
    """Load, by recipient, the messages that carried the minutes as they now stand."""
    template = SHORT_MINUTES if load_minutes_kind(session, meeting) is MinutesKind.SHORT else MINUTES
    messages = load_previous_messages(session, template.name, Meeting.__tablename__, meeting.id, today)
    documents = load_signed_document_rows(session, meeting)
    if documents and documents[-1].errata:
        corrected_on = documents[-1].errata[-1].signed_on
        return {key: row for key, row in messages.items() if (row.sent_on or today) >= corrected_on}

    was_corrected = len(documents) > 1
    if not was_corrected:
        return messages

    corrected_at = load_seal_rows(session, meeting.id)[-1].sealed_at
    later_ids = set(session.scalars(select(Mailing.id).where(Mailing.created_at >= corrected_at)))
    return {key: row for key, row in messages.items() if row.mailing_id in later_ids}
