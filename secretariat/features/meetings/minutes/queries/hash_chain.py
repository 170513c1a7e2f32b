"""Load the chains of signed and sealed documents with the current data to verify them against."""

from __future__ import annotations

import hashlib
from dataclasses import replace
from functools import cache
from typing import Any

from sqlalchemy import LargeBinary, cast, select
from sqlalchemy.orm import Session

from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change, load_row_changes
from secretariat.db.pictures import list_picture_digests
from secretariat.features.meetings.minutes.models import Seal, SignedDocument
from secretariat.features.meetings.minutes.queries.record_to_seal import load_record_to_seal
from secretariat.features.meetings.minutes.rules.hash_chain import ChainLink, compute_chain_fingerprint
from secretariat.features.meetings.minutes.rules.version_content import parse_version_content
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes
from secretariat.features.meetings.rules.states import MinutesKind, MinutesState


def load_chain_links(session: Session) -> tuple[tuple[ChainLink, ...], tuple[ChainLink, ...]]:
    """Load the hash chains to verify, as ``(seals by number, signed documents in signing order)``."""

    @cache
    def hash_attachment(digest: str) -> str:
        # SQLite stores text in any column, if that is what an alteration wrote.
        content = session.scalar(select(cast(attachment.c.content, LargeBinary)).where(attachment.c.digest == digest))
        return "" if content is None else hashlib.sha256(bytes(content)).hexdigest()

    # A later row replaces an earlier one, which leaves the PDF of each meeting's last version.
    last_digests: dict[int, str] = {}
    for model in (SignedDocument, Seal):
        versions = select(model.meeting_id, model.pdf_digest).where(model.kind != MinutesKind.ERRATUM)
        last_digests |= dict(session.execute(versions.order_by(model.id)).all())

    @cache
    def load_record(meeting: Meeting) -> dict[str, Any]:
        return load_record_to_seal(session, meeting)

    def build_link(document: Seal | SignedDocument, number: int | None, stated: dict[str, Any]) -> ChainLink:
        meeting = session.get_one(Meeting, document.meeting_id)
        # The tables hold the last version, except while it is being corrected.
        is_last = document.pdf_digest == last_digests.get(meeting.id)
        return ChainLink(
            number=number,
            kind=document.kind,
            meeting=f"{meeting.title}, {meeting.reference}",
            content=document.content,
            previous=document.previous,
            fingerprint=document.fingerprint,
            pdf_digest=document.pdf_digest,
            pdf_found=hash_attachment(document.pdf_digest),
            stated={"kind": document.kind.value, "meeting_id": document.meeting_id, **stated},
            is_marked=meeting.minutes_state is MinutesState.SEALED,
            record=load_record(meeting) if is_last and meeting.minutes_state is not MinutesState.DRAFT else None,
            upgrade_fault=document.upgrade_fault,
        )

    seals = []
    for seal in session.scalars(select(Seal).order_by(Seal.number)).all():
        link = build_link(seal, seal.number, {"number": seal.number, "title": seal.title})
        seals.append(replace(link, sealed_at=seal.sealed_at))

    numbers = {link.pdf_digest: link.number for link in seals}
    documents = session.scalars(select(SignedDocument).order_by(SignedDocument.id)).all()

    signed = []
    for document in documents:
        stated = {"signed_on": document.signed_on.isoformat(), "after_seal": document.after_seal}
        link = build_link(document, numbers.get(document.pdf_digest), stated)
        link = replace(link, has_annexes=all(hash_attachment(digest) == digest for digest in _list_annexes(document)))
        pictures = list_picture_digests(document.content)
        signed.append(replace(link, has_pictures=all(hash_attachment(digest) == digest for digest in pictures)))
    return tuple(seals), tuple(signed)


def _list_annexes(document: SignedDocument) -> list[str]:
    """List the digests of a version's annexes; none if its content is damaged, which verification reports first."""
    if compute_chain_fingerprint(document.previous, document.content) != document.fingerprint:
        return []
    if document.kind is MinutesKind.ERRATUM:
        return []
    return [annex["digest"] for annex in parse_version_content(document.content).record.get("annexes", ())]


def find_missing_sealed_meeting(session: Session) -> str | None:
    """Return the title of a meeting marked as sealed but absent from the minute book, or None."""
    query = select(Meeting.title).where(
        Meeting.minutes_state == MinutesState.SEALED,
        Meeting.id.not_in(select(Seal.meeting_id).where(Seal.kind != MinutesKind.ERRATUM)),
        Meeting.id.not_in(select(MeetingMinutes.meeting_id).where(MeetingMinutes.is_outside_book)),
    )
    return session.scalar(query.limit(1))


def load_references_in_correction(session: Session) -> tuple[str, ...]:
    """Load the references of the meetings whose minutes were finished and are a draft again."""
    has_version = Meeting.id.in_(select(Seal.meeting_id)) | Meeting.id.in_(select(SignedDocument.meeting_id))
    query = select(Meeting.reference).where(Meeting.minutes_state == MinutesState.DRAFT, has_version)
    return tuple(session.scalars(query.order_by(Meeting.held_on)))


def load_undone_fingerprints(session: Session) -> set[str]:
    """Load the fingerprints of the signatures that were undone, as versions before 1.1.0 allowed."""
    change = journal_change.c
    table = SignedDocument.__tablename__
    deletions = select(change.entry_id).where(change.table_name == table, change.operation == "delete")
    return {
        row.before["fingerprint"]
        for entry_id in session.scalars(deletions).all()
        for row in load_row_changes(session, entry_id)
        if row.table == table and row.operation == "delete"
    }
