"""Load the minute book entries, the signed documents and their fingerprints."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session, defer

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.db.change_journal import counter
from secretariat.features.meetings.minute_book.models import Seal, SignedDocument
from secretariat.features.meetings.minute_book.rows import SealRow, SignedDocumentRow
from secretariat.features.meetings.minute_book.rules import SealKind
from secretariat.features.meetings.minute_book.rules.printed_fingerprints import (
    FingerprintEvidence,
    format_fingerprint_citation,
    format_sealed_name,
    format_signed_name,
)
from secretariat.features.meetings.models import Meeting, MeetingMinutes

SERIES = "register"
# The content holds the whole record of a meeting, so it is loaded only for verification.
_SEALS, _SIGNED = (
    select(Seal).options(defer(Seal.content)),
    select(SignedDocument).options(defer(SignedDocument.content)),
)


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
    return session.scalar(_SIGNED.order_by(SignedDocument.id.desc()).limit(1))


def load_signed_records(session: Session, meeting_id: int) -> list[SignedDocument]:
    """Load the signed minutes of a meeting, followed by their errata."""
    return list(session.scalars(_SIGNED.where(SignedDocument.meeting_id == meeting_id).order_by(SignedDocument.id)))


def count_issued_seal_numbers(session: Session) -> int:
    """Return how many minute book numbers have been allocated."""
    next_number = session.scalar(select(counter.c.next).where(counter.c.series == SERIES))
    return 0 if next_number is None else int(next_number) - 1


def load_signed_document_rows(session: Session, meeting: Meeting) -> tuple[SignedDocumentRow, ...]:
    """Load the archived minutes of a meeting, followed by their errata.

    Documents sealed in the legacy format carry the fingerprint of their seal.
    """
    seals = {seal.pdf_digest: seal for seal in load_seal_rows(session, meeting.id)}
    signed = [
        copy_fields(
            SignedDocumentRow,
            record,
            reference=meeting.reference,
            name=format_signed_name(record.kind, meeting.reference, record.signed_on),
            number=seals.pop(record.pdf_digest).number if record.pdf_digest in seals else None,
        )
        for record in load_signed_records(session, meeting.id)
    ]
    signed_on = session.scalar(select(MeetingMinutes.signed_on).where(MeetingMinutes.meeting_id == meeting.id))
    legacy = [
        copy_fields(
            SignedDocumentRow,
            seal,
            name=format_sealed_name(seal.number),
            signed_on=signed_on
            if signed_on and seal.kind is SealKind.MINUTES
            else seal.sealed_at.astimezone(ZoneInfo(meeting.time_zone)).date(),
        )
        for seal in seals.values()
    ]
    return (*legacy, *signed)


def find_latest_fingerprint(session: Session) -> FingerprintEvidence | None:
    """Return the fingerprint of the last signature or seal, which covers all earlier ones, or None."""
    seal, signed = find_last_seal(session), find_last_signed_document(session)
    if signed is not None and signed.after_seal == (seal.number if seal else 0):
        reference = session.scalar(select(Meeting.reference).where(Meeting.id == signed.meeting_id)) or ""
        return copy_fields(
            FingerprintEvidence, signed, about=format_signed_name(signed.kind, reference, signed.signed_on)
        )
    return copy_fields(FingerprintEvidence, seal, about=format_sealed_name(seal.number)) if seal is not None else None


def load_latest_citation(session: Session) -> str:
    """Return the line citing the latest fingerprint on outgoing documents; empty if nothing is signed."""
    evidence = find_latest_fingerprint(session)
    return format_fingerprint_citation(evidence.about, evidence.fingerprint) if evidence else ""
