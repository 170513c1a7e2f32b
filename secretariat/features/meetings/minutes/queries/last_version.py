"""Load what the last version of minutes recorded, to quote it, correct it or return to it."""

from __future__ import annotations

import json

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.queries import load_association_detail
from secretariat.features.meetings.minutes.models import Seal, SignedDocument
from secretariat.features.meetings.minutes.queries.seals import load_archived_records, read_signing_day
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_lines
from secretariat.features.meetings.minutes.rules.paragraphs import format_markdown_heading
from secretariat.features.meetings.minutes.rules.version_content import VersionContent, parse_version_content
from secretariat.features.meetings.rules.minutes_text import join_paragraphs
from secretariat.features.meetings.rules.states import MinutesKind


def find_last_document(session: Session, meeting_id: int) -> Seal | SignedDocument | None:
    """Return the last version of a meeting's minutes, or None if none was archived."""
    records = reversed(load_archived_records(session, meeting_id))
    return next((record for record in records if record.kind is not MinutesKind.ERRATUM), None)


def find_last_content(session: Session, meeting_id: int) -> VersionContent | None:
    """Return the content of the last version of a meeting's minutes, or None if none was archived."""
    document = find_last_document(session, meeting_id)
    return None if document is None else parse_version_content(document.content)


def find_finished_text(session: Session, meeting_id: int) -> str | None:
    """Return as Markdown the text of the last version followed by its errata, or None if none was archived."""
    content = find_last_content(session, meeting_id)
    if content is None:
        return None
    if content.printed is not None:
        return str(content.printed["body"])
    return join_paragraphs((content.record["minutes"]["text"].strip(), *load_errata_paragraphs(session, meeting_id)))


@document_language()
def load_errata_paragraphs(session: Session, meeting_id: int) -> list[str]:
    """Load the errata of the last version, each under a heading with its date."""
    paragraphs: list[str] = []
    for record in load_archived_records(session, meeting_id):
        if record.kind is not MinutesKind.ERRATUM:
            paragraphs = []
            continue
        paragraphs.append(format_markdown_heading(_("Erratum of {date}", date=format_date(read_signing_day(record)))))
        paragraphs += escape_markdown_lines(json.loads(record.content)["text"])
    return paragraphs


def propose_signing_place(session: Session, meeting_id: int, kind: MinutesKind) -> str:
    """Return the place of « Fait à »: that of the last version or of the last minutes, else the association's town."""
    document = find_last_document(session, meeting_id)
    # Notes are finished without showing the place, so one taken from other minutes could never be changed.
    if document is None and kind is not MinutesKind.SHORT:
        query = select(SignedDocument).where(SignedDocument.kind == kind)
        document = session.scalar(query.order_by(SignedDocument.id.desc()).limit(1))

    place = parse_version_content(document.content).place if document else ""
    return place or load_association_detail(session).city
