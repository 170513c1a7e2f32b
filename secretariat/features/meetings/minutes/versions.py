"""Add versions of minutes to the minute book (docs/design/meetings.md#seals)."""

from __future__ import annotations

import io
from collections.abc import Mapping
from dataclasses import asdict, replace
from datetime import date
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.text_pictures import list_picture_names
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_association
from secretariat.features.meetings.minutes.book_rows import format_version_line
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes
from secretariat.features.meetings.minutes.models import Seal, SignedDocument
from secretariat.features.meetings.minutes.queries.embedded_annexes import load_embedded_annexes
from secretariat.features.meetings.minutes.queries.record_to_seal import load_record_to_seal
from secretariat.features.meetings.minutes.queries.seals import (
    SERIES,
    find_last_seal,
    find_last_signed_document,
    load_signed_document_rows,
)
from secretariat.features.meetings.minutes.rules.hash_chain import (
    compute_chain_fingerprint,
    format_fingerprint_footer,
    format_signed_name,
    to_canonical_json,
)
from secretariat.features.meetings.minutes.rules.version_content import CONTENT_FORMAT
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes
from secretariat.features.meetings.queries.meetings import load_minutes_association
from secretariat.features.meetings.rules.association_identity import AssociationIdentity
from secretariat.features.meetings.rules.states import MinutesKind, MinutesState

_LOCK_SERIES = "signed"  # A counter used only as a lock between workstations.


@document_language()
def add_version(
    unit: WriteUnit,
    meeting: Meeting,
    kind: MinutesKind,
    printed: QuotableMinutes,
    *,
    place: str,
    dated: date,
    today: date,
) -> None:
    """Archive the next version of a meeting's minutes, enter it in the minute book and lock the meeting.

    Its fingerprint covers the meeting's record and the ``printed`` text, which later copies and extracts quote.
    Raises ``UserError`` if that text shows a picture that the file does not hold.
    """
    if set(list_picture_names(printed.document.body)) - printed.document.pictures.keys():
        raise UserError(N_("A picture of the minutes is no longer in the file. Delete it, or insert it again."))

    session = unit.session
    meeting.minutes_state = MinutesState.SEALED
    unit.is_undoable = False

    # The record is sealed as the database returns it, which is how it is verified.
    session.flush()
    session.expire_all()

    earlier = load_signed_document_rows(session, meeting)
    version = len(earlier) + 1
    content = {
        "version": version,
        "place": place,
        "identity": asdict(AssociationIdentity.from_detail(load_minutes_association(session, meeting.id))),
        "record": load_record_to_seal(session, meeting),
        "printed": printed.to_json(),
    }
    annexes = load_embedded_annexes(session, meeting.id)
    document = replace(printed.document, state=format_version_line(earlier, dated), annexes=annexes)
    archived = _archive_document(unit, meeting, kind, dated, content, document)
    _seal_document(unit, meeting, archived, version, today)


def _archive_document(
    unit: WriteUnit,
    meeting: Meeting,
    kind: MinutesKind,
    signed_on: date,
    values: Mapping[str, Any],
    document: MinutesContent,
) -> SignedDocument:
    """Chain ``values`` after the last document, and store the document as a PDF that bears their fingerprint."""
    session = unit.session
    unit.take_number(_LOCK_SERIES)

    last = find_last_signed_document(session)
    seal = find_last_seal(session)
    previous = last.fingerprint if last else ""
    after_seal = seal.number if seal else 0
    content = _build_base_content(unit, meeting, kind, last) | {
        "signed_on": signed_on.isoformat(),
        "after_seal": after_seal,
        "quotes": _build_quotes(seal),
        **values,
    }
    text = to_canonical_json(content)
    fingerprint = compute_chain_fingerprint(previous, text)

    footer = format_fingerprint_footer(format_signed_name(kind, meeting.reference, signed_on), fingerprint)
    pdf = io.BytesIO()
    write_minutes(pdf, replace(document, mark=footer))
    digest = store_attachment(
        session, pdf.getvalue(), file_name=f"{meeting.reference}.pdf", media_type="application/pdf"
    )

    return unit.add(
        SignedDocument(
            meeting_id=meeting.id,
            kind=kind,
            signed_on=signed_on,
            after_seal=after_seal,
            content=text,
            previous=previous,
            fingerprint=fingerprint,
            pdf_digest=digest,
            logo_digest=load_association(session).logo_digest,
        )
    )


def _seal_document(unit: WriteUnit, meeting: Meeting, document: SignedDocument, version: int, today: date) -> None:
    """Enter an archived document in the minute book under the next number, keeping its PDF."""
    session = unit.session
    number = unit.take_number(SERIES)
    session.flush()
    session.expire_all()
    last = find_last_seal(session)

    title = meeting.title
    if version > 1:
        title = _("{title} (version {number})", title=title, number=version)

    content = _build_base_content(unit, meeting, document.kind, last) | {
        "number": number,
        "title": title,
        "sealed_on": today.isoformat(),
        "pdf": document.pdf_digest,
        "quotes": _build_quotes(document),
    }
    previous = last.fingerprint if last else ""
    text = to_canonical_json(content)

    unit.add(
        Seal(
            number=number,
            meeting_id=meeting.id,
            kind=document.kind,
            title=title,
            content=text,
            previous=previous,
            fingerprint=compute_chain_fingerprint(previous, text),
            pdf_digest=document.pdf_digest,
            sealed_at=unit.now,
        )
    )


def _build_base_content(
    unit: WriteUnit, meeting: Meeting, kind: MinutesKind, last: Seal | SignedDocument | None
) -> dict[str, Any]:
    return {
        "format": CONTENT_FORMAT,
        "kind": kind.value,
        "meeting_id": meeting.id,
        "reference": meeting.reference,
        "association": load_minutes_association(unit.session, meeting.id).name,
        "previous_pdf": last.pdf_digest if last else "",
    }


def _build_quotes(document: Seal | SignedDocument | None) -> dict[str, str]:
    return {} if document is None else {document.fingerprint: document.pdf_digest}
