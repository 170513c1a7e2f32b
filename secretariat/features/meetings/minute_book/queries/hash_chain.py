"""Load the chains of signed and sealed documents with the current data to verify them against."""

from __future__ import annotations

import hashlib
import json
from functools import cache
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change, load_row_changes
from secretariat.features.meetings.finished_minutes.models import Seal, SignedDocument
from secretariat.features.meetings.finished_minutes.queries.snapshot_for_sealing import build_meeting_snapshot
from secretariat.features.meetings.finished_minutes.rules import ChainLink, SealKind, compute_chain_fingerprint
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import LOCKED_MINUTES, MinutesState
from secretariat.features.meetings.short_minutes.queries import build_signed_facts


def load_chain_links(session: Session) -> tuple[tuple[ChainLink, ...], tuple[ChainLink, ...]]:
    """Load the hash chains to verify, as ``(seals by number, signed documents in signing order)``."""
    last_digests: dict[int, str] = {}
    for model in (SignedDocument, Seal):
        versions = select(model.meeting_id, model.pdf_digest).where(model.kind != SealKind.ERRATUM)

        # A later row replaces an earlier one, which leaves the PDF of each meeting's last version.
        last_digests |= dict(session.execute(versions.order_by(model.id)).all())

    @cache
    def load_snapshot(meeting_id: int) -> dict[str, Any]:
        return build_meeting_snapshot(session, session.get_one(Meeting, meeting_id))

    @cache
    def hash_attachment(digest: str) -> str:
        content = session.scalar(select(attachment.c.content).where(attachment.c.digest == digest))
        return "" if content is None else hashlib.sha256(bytes(content)).hexdigest()

    def load_facts(document: Seal | SignedDocument, meeting: Meeting) -> dict[str, Any] | None:
        # The tables hold the last version, except while it is being corrected.
        if meeting.minutes_state is MinutesState.DRAFT or document.pdf_digest != last_digests.get(meeting.id):
            return None
        if document.kind is SealKind.SHORT:
            return build_signed_facts(session, meeting)
        return load_snapshot(meeting.id)

    def build_link(document: Seal | SignedDocument, number: int | None, stated: dict[str, Any]) -> ChainLink:
        meeting = session.get_one(Meeting, document.meeting_id)
        state = meeting.minutes_state
        is_intact = compute_chain_fingerprint(document.previous, document.content) == document.fingerprint
        annexes = json.loads(document.content).get("annexes", ()) if is_intact else ()

        return copy_fields(
            ChainLink,
            document,
            number=number,
            meeting=f"{meeting.title}, {meeting.reference}",
            pdf_found=hash_attachment(document.pdf_digest),
            stated={"kind": document.kind.value, "meeting_id": document.meeting_id, **stated},
            sealed_at=document.sealed_at if isinstance(document, Seal) else None,
            facts=load_facts(document, meeting),
            is_marked=state is MinutesState.SEALED if isinstance(document, Seal) else state in LOCKED_MINUTES,
            has_annexes=all(hash_attachment(digest) == digest for digest in annexes),
        )

    seals = []
    for seal in session.scalars(select(Seal).order_by(Seal.number)).all():
        seals.append(build_link(seal, seal.number, {"number": seal.number, "title": seal.title}))

    numbers = {link.pdf_digest: link.number for link in seals}
    signed = []
    for document in session.scalars(select(SignedDocument).order_by(SignedDocument.id)).all():
        stated = {"signed_on": document.signed_on.isoformat(), "after_seal": document.after_seal}
        signed.append(build_link(document, numbers.get(document.pdf_digest), stated))
    return tuple(seals), tuple(signed)


def find_missing_sealed_meeting(session: Session) -> str | None:
    """Return the title of a meeting marked as sealed but absent from the minute book, or None."""
    sealed = select(Seal.meeting_id).where(Seal.kind != SealKind.ERRATUM)
    query = select(Meeting.title).where(Meeting.minutes_state == MinutesState.SEALED, Meeting.id.not_in(sealed))
    return session.scalar(query.limit(1))


def load_references_in_correction(session: Session) -> tuple[str, ...]:
    """Load the references of the meetings whose minutes were finished and are a draft again."""
    has_version = Meeting.id.in_(select(Seal.meeting_id)) | Meeting.id.in_(select(SignedDocument.meeting_id))
    query = select(Meeting.reference).where(Meeting.minutes_state == MinutesState.DRAFT, has_version)
    return tuple(session.scalars(query.order_by(Meeting.held_on)))


def load_undone_fingerprints(session: Session) -> set[str]:
    """Return the fingerprints of the signatures that were undone, as earlier program versions allowed."""
    change = journal_change.c
    table = SignedDocument.__tablename__
    deletions = select(change.entry_id).where(change.table_name == table, change.operation == "delete")

    fingerprints = set()
    for entry_id in session.scalars(deletions).all():
        for row_change in load_row_changes(session, entry_id):
            if row_change.table == table and row_change.operation == "delete":
                fingerprints.add(row_change.before["fingerprint"])
    return fingerprints
