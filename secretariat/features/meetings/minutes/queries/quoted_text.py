"""Load the text that extracts and Word copies quote: the last finished version of minutes, else their draft."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.attachments import load_attachment_content
from secretariat.db.pictures import load_pictures
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes
from secretariat.features.meetings.minutes.models import SignedDocument
from secretariat.features.meetings.minutes.queries.last_version import find_last_content, find_last_document
from secretariat.features.meetings.minutes.queries.page import load_draft_page, load_quotable_page
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import MinutesState


class MinutesNotQuotableError(UserError):
    """The minutes were finished without the passages that extracts and Word copies quote."""


def can_quote_minutes(session: Session, meeting_id: int) -> bool:
    """Return whether an extract or a Word copy can be made of a meeting's minutes."""
    content = find_last_content(session, meeting_id)
    if content is None:
        return session.get_one(Meeting, meeting_id).minutes_state is not MinutesState.SEALED
    return content.printed is not None


def load_quoted_text(session: Session, meeting: Meeting, today: date) -> QuotableMinutes:
    """Load the last finished version of minutes, even during a correction; their draft if there is none.

    Raises ``MinutesNotQuotableError`` unless ``can_quote_minutes``.
    """
    content = find_last_content(session, meeting.id)
    if content is None and meeting.minutes_state is not MinutesState.SEALED:
        return load_draft_text(session, meeting, today)
    if content is None or content.printed is None:
        raise MinutesNotQuotableError(
            N_("Minutes finished with a version older than 1.2.0 have no extract or Word copy. Use their PDF.")
        )

    document = find_last_document(session, meeting.id)
    digest = document.logo_digest if isinstance(document, SignedDocument) else None
    logo = load_attachment_content(session, digest) if digest else None
    typed_text = content.record["minutes"]["text"] if content.draft is None else content.draft
    minutes = QuotableMinutes.from_json(content.printed, logo, typed_text)
    return minutes.with_pictures(load_pictures(session, minutes.document.body))


def load_draft_text(session: Session, meeting: Meeting, today: date) -> QuotableMinutes:
    """Write minutes from the present records."""
    return load_quotable_page(session, meeting, load_draft_page(session, meeting, today))
