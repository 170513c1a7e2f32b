"""Every signed and every sealed paper, with what is found today beside it."""

from __future__ import annotations

import hashlib
import json
from functools import cache
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.base.fields import made_from
from secretariat.meetings.records import Meeting
from secretariat.meetings.register.reads.facts import facts_of
from secretariat.meetings.register.records import Seal, SignedPaper
from secretariat.meetings.register.rules import Link, SealKind, fingerprint_of
from secretariat.meetings.rules import LOCKED_MINUTES, MinutesState
from secretariat.store.attachments import attachment
from secretariat.store.journal import entry_images, journal_change


def links(session: Session) -> tuple[tuple[Link, ...], tuple[Link, ...]]:
    """The seals in the order of numbers, and the signed papers in the order of signing."""
    zone = ZoneInfo(association_reads.time_zone(session))

    @cache
    def facts(meeting_id: int) -> dict[str, Any]:
        return facts_of(session, session.get_one(Meeting, meeting_id))

    @cache
    def found(digest: str) -> str:
        content = session.scalar(select(attachment.c.content).where(attachment.c.digest == digest))
        return "" if content is None else hashlib.sha256(bytes(content)).hexdigest()

    def link(paper: Seal | SignedPaper, number: int, stated: dict[str, Any]) -> Link:
        meeting = session.get_one(Meeting, paper.meeting_id)
        state = meeting.minutes_state
        is_whole = fingerprint_of(paper.previous, paper.content) == paper.fingerprint
        annexes = json.loads(paper.content).get("annexes", ()) if is_whole else ()
        return made_from(
            Link,
            paper,
            number=number,
            meeting=f"{meeting.title}, {meeting.reference}",
            pdf_found=found(paper.pdf_digest),
            stated={"kind": paper.kind.value, "meeting_id": paper.meeting_id, **stated},
            facts=facts(meeting.id) if paper.kind is SealKind.MINUTES else None,
            is_marked=state is MinutesState.SEALED if isinstance(paper, Seal) else state in LOCKED_MINUTES,
            has_annexes=all(found(digest) == digest for digest in annexes),
        )

    seals = []
    for seal in session.scalars(select(Seal).order_by(Seal.number)).all():
        sealed_on = seal.sealed_at.astimezone(zone).date().isoformat()
        seals.append(link(seal, seal.number, {"number": seal.number, "title": seal.title, "sealed_on": sealed_on}))
    numbers = {each.pdf_digest: each.number for each in seals}
    signed = []
    for paper in session.scalars(select(SignedPaper).order_by(SignedPaper.id)).all():
        stated = {"signed_on": paper.signed_on.isoformat(), "after_seal": paper.after_seal}
        signed.append(link(paper, numbers.get(paper.pdf_digest, 0), stated))
    return tuple(seals), tuple(signed)


def unregistered(session: Session) -> str | None:
    """The title of a meeting that is marked as sealed and is not in the register."""
    sealed = select(Seal.meeting_id).where(Seal.kind == SealKind.MINUTES)
    query = select(Meeting.title).where(Meeting.minutes_state == MinutesState.SEALED, Meeting.id.not_in(sealed))
    return session.scalar(query.limit(1))


def taken_back(session: Session) -> set[str]:
    """The fingerprints of the signatures that the history tells were undone."""
    change, table = journal_change.c, SignedPaper.__tablename__
    entries = session.scalars(select(change.entry_id).where(change.table_name == table, change.operation == "delete"))
    images = (image for entry_id in entries.all() for image in entry_images(session, entry_id))
    return {each.before["fingerprint"] for each in images if each.table == table and each.operation == "delete"}
