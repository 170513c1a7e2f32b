"""Query the seals and signed documents of the minute book."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session, defer

from secretariat.core.field_copying import copy_fields
from secretariat.db.change_journal import counter
from secretariat.features.meetings.minutes.book_rows import (
    SealRow,
    SignedDocumentRow,
)
from secretariat.features.meetings.minutes.models import Seal, SignedDocument
from secretariat.features.meetings.minutes.rules.hash_chain import (
    FingerprintEvidence,
    format_fingerprint_citation,
    format_sealed_name,
    format_signed_name,
)
from secretariat.features.meetings.minutes.rules.version_content import FORMAT_WITHOUT_SIGNATURE
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import MinutesKind

SERIES = "register"
_SEALS = select(Seal).options(defer(Seal.content))


def load_seal_rows(session: Session, meeting_id: int | None = None) -> tuple[SealRow, ...]:
    """Load the minute book entries in number order, optionally for one meeting."""
    query = (
        _SEALS.add_columns(Meeting.reference, Meeting.held_on, SignedDocument.fingerprint)
        .join(Meeting, Meeting.id == Seal.meeting_id)
        .outerjoin(SignedDocument, SignedDocument.pdf_digest == Seal.pdf_digest)
    )
    if meeting_id is not None:
        query = query.where(Seal.meeting_id == meeting_id)

    return tuple(
        copy_fields(SealRow, seal, reference=reference, held_on=held_on, printed=signed or seal.fingerprint)
        for seal, reference, held_on, signed in session.execute(query.order_by(Seal.number))
    )


def find_last_seal(session: Session) -> Seal | None:
    return session.scalar(_SEALS.order_by(Seal.number.desc()).limit(1))


def find_last_signed_document(session: Session) -> SignedDocument | None:
    return session.scalar(select(SignedDocument).order_by(SignedDocument.id.desc()).limit(1))


def count_issued_seal_numbers(session: Session) -> int:
    """Return how many minute book numbers have been allocated."""
    next_number = session.scalar(select(counter.c.next).where(counter.c.series == SERIES))
    return 0 if next_number is None else int(next_number) - 1


def load_signed_document_rows(session: Session, meeting: Meeting) -> tuple[SignedDocumentRow, ...]:
    """Load the versions of a meeting's minutes with their names, numbers and errata, oldest first."""
    numbers = {seal.pdf_digest: seal.number for seal in load_seal_rows(session, meeting.id)}

    versions: list[SignedDocumentRow] = []
    for record in load_archived_records(session, meeting.id):
        reference = _read_reference(record, meeting)
        if isinstance(record, Seal):
            signed_on = read_signing_day(record)
            name = format_sealed_name(record.number)
        else:
            signed_on = record.signed_on
            name = format_signed_name(record.kind, reference, signed_on)

        row = SignedDocumentRow(
            kind=record.kind,
            reference=reference,
            name=name,
            signed_on=signed_on,
            fingerprint=record.fingerprint,
            pdf_digest=record.pdf_digest,
            number=numbers.get(record.pdf_digest),
            version_number=len(versions) + 1,
        )
        if record.kind is not MinutesKind.ERRATUM:
            versions.append(row)
        elif versions:
            versions[-1] = replace(versions[-1], errata=(*versions[-1].errata, row))
    return tuple(versions)


def load_archived_records(session: Session, meeting_id: int) -> list[Seal | SignedDocument]:
    """Load the rows that hold the versions and errata of a meeting's minutes, oldest first."""
    first_format = Seal.content.contains(f'"format":{FORMAT_WITHOUT_SIGNATURE},')
    seals = select(Seal).where(Seal.meeting_id == meeting_id, first_format).order_by(Seal.number)
    documents = select(SignedDocument).where(SignedDocument.meeting_id == meeting_id).order_by(SignedDocument.id)
    return [*session.scalars(seals), *session.scalars(documents)]


def read_signing_day(record: Seal | SignedDocument) -> date:
    if isinstance(record, SignedDocument):
        return record.signed_on
    with suppress(ValueError, KeyError, TypeError):  # An erratum has no facts, and the content may be damaged.
        return date.fromisoformat(json.loads(record.content)["facts"]["minutes"]["signed_on"])
    return record.sealed_at.date()


def _read_reference(record: Seal | SignedDocument, meeting: Meeting) -> str:
    """Return the reference that a document bears.

    It may differ from the meeting's, which changes when a correction moves the meeting to another year.
    """
    with suppress(ValueError, KeyError):  # Verification reports a damaged content.
        return str(json.loads(record.content)["reference"])
    return meeting.reference


def find_current_version(session: Session, meeting: Meeting) -> SignedDocumentRow | None:
    """Return the last version of a meeting's minutes, or None if they were never finished."""
    rows = load_signed_document_rows(session, meeting)
    return rows[-1] if rows else None


def find_latest_fingerprint(session: Session) -> FingerprintEvidence | None:
    """Return the fingerprint of the last seal or signature, which covers all earlier documents, or None."""
    seal = find_last_seal(session)
    latest_id = select(func.max(SignedDocument.id)).scalar_subquery()
    unsealed = select(SignedDocument).filter_by(id=latest_id, after_seal=seal.number if seal else 0)
    if (signed := session.scalar(unsealed)) is not None:
        reference = _read_reference(signed, session.get_one(Meeting, signed.meeting_id))
        about = format_signed_name(signed.kind, reference, signed.signed_on)
        return FingerprintEvidence(fingerprint=signed.fingerprint, pdf_digest=signed.pdf_digest, about=about)

    if seal is None:
        return None
    about = format_sealed_name(seal.number)
    return copy_fields(FingerprintEvidence, seal, about=about, defaulted=("page", "earlier_pages"))


def load_latest_citation(session: Session) -> str:
    """Return the line citing the latest fingerprint on outgoing documents; empty if nothing is signed."""
    evidence = find_latest_fingerprint(session)
    return format_fingerprint_citation(evidence.about, evidence.fingerprint) if evidence else ""
