"""Query the seals and signed documents of the minute book."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session, defer

from secretariat.core.field_copying import copy_fields
from secretariat.db.change_journal import counter
from secretariat.features.meetings.finished_minutes.models import Seal, SignedDocument
from secretariat.features.meetings.finished_minutes.rows import (
    FinishedVersion,
    SealRow,
    SignedDocumentRow,
    select_versions,
)
from secretariat.features.meetings.finished_minutes.rules import (
    FingerprintEvidence,
    format_fingerprint_citation,
    format_sealed_name,
    format_signed_name,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import LOCKED_MINUTES

SERIES = "register"
# The content holds the whole record of a meeting, so it is loaded only for verification.
_SEALS = select(Seal).options(defer(Seal.content))
_SIGNED = select(SignedDocument).options(defer(SignedDocument.content))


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
    """Load the versions and errata of a meeting's minutes, oldest first."""
    return list(session.scalars(_SIGNED.where(SignedDocument.meeting_id == meeting_id).order_by(SignedDocument.id)))


def count_issued_seal_numbers(session: Session) -> int:
    """Return how many minute book numbers have been allocated."""
    next_number = session.scalar(select(counter.c.next).where(counter.c.series == SERIES))
    return 0 if next_number is None else int(next_number) - 1


def load_signed_document_rows(session: Session, meeting: Meeting) -> tuple[SignedDocumentRow, ...]:
    """Load the versions and errata of a meeting's minutes, oldest first.

    Documents sealed in the legacy format carry the fingerprint of their seal.
    """
    seals = {seal.pdf_digest: seal for seal in load_seal_rows(session, meeting.id)}
    records = load_signed_records(session, meeting.id)

    signed = []
    for record in records:
        reference = _read_reference(record, meeting, is_last=record is records[-1])
        seal = seals.pop(record.pdf_digest, None)
        name = format_signed_name(record.kind, reference, record.signed_on)
        number = seal.number if seal else None
        signed.append(copy_fields(SignedDocumentRow, record, reference=reference, name=name, number=number))

    legacy = [
        copy_fields(
            SignedDocumentRow,
            seal,
            name=format_sealed_name(seal.number),
            signed_on=_read_legacy_date(session.get_one(Seal, seal.id)),
        )
        for seal in seals.values()
    ]

    rows = [*legacy, *signed]
    numbered = []
    for position, row in enumerate(rows, start=1):
        versions_so_far = select_versions(rows[:position])
        numbered.append(replace(row, version_number=len(versions_so_far)))
    return tuple(numbered)


def _read_reference(record: SignedDocument, meeting: Meeting, *, is_last: bool) -> str:
    """Return the reference that a document bears.

    It may differ from the meeting's, which changes when a correction moves the meeting to another year.
    """
    if not is_last or meeting.minutes_state not in LOCKED_MINUTES:
        with suppress(ValueError, KeyError):  # Verification reports a damaged content.
            return str(json.loads(record.content)["reference"])
    return meeting.reference


def _read_legacy_date(seal: Seal) -> date:
    content = json.loads(seal.content)
    minutes = content.get("facts", {}).get("minutes", {})
    return date.fromisoformat(minutes.get("signed_on") or content["sealed_on"])


def find_current_version(session: Session, meeting: Meeting) -> FinishedVersion | None:
    """Return the last version of a meeting's minutes with its errata, or None if they were never finished."""
    rows = load_signed_document_rows(session, meeting)
    if not rows:
        return None
    minutes, *errata = (row for row in rows if row.version_number == rows[-1].version_number)
    return FinishedVersion(minutes=minutes, errata=tuple(errata))


def find_latest_fingerprint(session: Session) -> FingerprintEvidence | None:
    """Return the fingerprint of the last signature or seal, which covers all earlier ones, or None."""
    seal = find_last_seal(session)
    signed = find_last_signed_document(session)
    seal_count = seal.number if seal else 0
    if signed is not None and signed.after_seal == seal_count:  # Nothing was sealed since this signature.
        reference = _read_reference(signed, session.get_one(Meeting, signed.meeting_id), is_last=True)
        return copy_fields(
            FingerprintEvidence, signed, about=format_signed_name(signed.kind, reference, signed.signed_on)
        )
    return copy_fields(FingerprintEvidence, seal, about=format_sealed_name(seal.number)) if seal is not None else None


def load_latest_citation(session: Session) -> str:
    """Return the line citing the latest fingerprint on outgoing documents; empty if nothing is signed."""
    evidence = find_latest_fingerprint(session)
    return format_fingerprint_citation(evidence.about, evidence.fingerprint) if evidence else ""
