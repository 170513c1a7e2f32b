"""Append documents to the signature chain and to the minute book (decision 050)."""

from __future__ import annotations

import io
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any, NoReturn

from secretariat.core.i18n import N_, _
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.meetings.minute_book import queries
from secretariat.features.meetings.minute_book.documents import build_erratum_document
from secretariat.features.meetings.minute_book.models import Seal, SignedDocument
from secretariat.features.meetings.minute_book.queries.pdf_annexes import load_embedded_annexes
from secretariat.features.meetings.minute_book.queries.snapshot_for_sealing import (
    APPROVAL_COLUMNS,
    build_meeting_snapshot,
)
from secretariat.features.meetings.minute_book.rules import (
    CONTENT_FORMAT,
    SealKind,
    compute_chain_fingerprint,
    to_canonical_json,
)
from secretariat.features.meetings.minute_book.rules.printed_fingerprints import (
    format_fingerprint_footer,
    format_signed_name,
)
from secretariat.features.meetings.minute_book.service.undo_guard import SealUndoError
from secretariat.features.meetings.minutes import queries as minutes_queries
from secretariat.features.meetings.minutes.documents import build_full_minutes
from secretariat.features.meetings.minutes.queries.draft_and_completeness_checks import load_annexes
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.pdf.minutes import write_minutes
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft

KEEP_SEAL = "register.keep_seal"
_LOCK_SERIES = "signed"  # A counter used only as a lock between workstations.


def archive_signed_document(
    unit: WriteUnit, meeting: Meeting, signed_on: date, today: date, *, erratum: str = ""
) -> SignedDocument:
    """Add the minutes, or an ``erratum``, to the signature chain and store the fingerprinted PDF."""
    session, kind = unit.session, SealKind.ERRATUM if erratum else SealKind.MINUTES
    unit.take_number(_LOCK_SERIES)
    session.flush()
    session.expire_all()  # Hash the values as the database returns them, which is how they are verified.
    last, seal = queries.find_last_signed_document(session), queries.find_last_seal(session)
    previous, after_seal = last.fingerprint if last else "", seal.number if seal else 0
    content = _build_base_content(unit, meeting, kind, last) | {
        "signed_on": signed_on.isoformat(),
        "after_seal": after_seal,
        "quotes": _build_quotes(seal),
    }
    draft = load_minutes_draft(session, meeting, today)
    facts = minutes_queries.load_meeting_facts(session, meeting, now=unit.now, today=today)
    if erratum:
        content["text"] = erratum
        document = build_erratum_document(draft, facts, erratum, queries.load_signed_document_rows(session, meeting)[0])
    else:
        content["facts"] = build_meeting_snapshot(session, meeting)
        del content["facts"]["convocations"]  # A returned convocation can still be handled in the outbox.
        for name in APPROVAL_COLUMNS:
            del content["facts"]["minutes"][name]
        content["annexes"] = [annex.digest for annex in load_annexes(session, meeting.id) if annex.digest]
        document = replace(build_full_minutes(draft, facts), annexes=load_embedded_annexes(session, meeting.id))
    text, pdf = to_canonical_json(content), io.BytesIO()
    fingerprint = compute_chain_fingerprint(previous, text)
    write_minutes(
        pdf,
        replace(
            document,
            mark=format_fingerprint_footer(format_signed_name(kind, meeting.reference, signed_on), fingerprint),
        ),
    )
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
        )
    )


def seal_document(unit: WriteUnit, meeting: Meeting, document: SignedDocument, today: date) -> Seal:
    """Enter a signed document in the minute book under the next number, keeping its signed PDF."""
    unit.take_number(_LOCK_SERIES)
    session, number = unit.session, unit.take_number(queries.SERIES)
    session.flush()
    session.expire_all()
    last, is_minutes = queries.find_last_seal(session), document.kind is SealKind.MINUTES
    title = meeting.title if is_minutes else _("Erratum: {title}", title=meeting.title)
    content = _build_base_content(unit, meeting, document.kind, last) | {
        "number": number,
        "title": title,
        "sealed_on": today.isoformat(),
        "pdf": document.pdf_digest,
        "quotes": _build_quotes(document, queries.find_last_signed_document(session)),
    }
    if is_minutes:
        minutes = build_meeting_snapshot(session, meeting)["minutes"]
        content["facts"] = {"minutes": {name: minutes[name] for name in APPROVAL_COLUMNS}}
    previous, text = last.fingerprint if last else "", to_canonical_json(content)
    unit.set_undo_handler(KEEP_SEAL, number=number)
    return unit.add(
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
    unit: WriteUnit, meeting: Meeting, kind: SealKind, last: Seal | SignedDocument | None
) -> dict[str, Any]:
    return {
        "format": CONTENT_FORMAT,
        "kind": kind.value,
        "meeting_id": meeting.id,
        "reference": meeting.reference,
        "association": association_queries.load_association_detail(unit.session).name,
        "previous_pdf": last.pdf_digest if last else "",
    }


def _build_quotes(*documents: Seal | SignedDocument | None) -> dict[str, str]:
    return {document.fingerprint: document.pdf_digest for document in documents if document is not None}


def reject_unsealing(unit: WriteUnit, values: Mapping[str, Any]) -> NoReturn:
    raise SealUndoError(
        N_("No. {number} of the register stays: what is sealed is corrected by an erratum, never taken back."),
        number=values["number"],
    )
