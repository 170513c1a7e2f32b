"""The register and the signed papers as rows, and the fingerprints that other papers quote."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session, defer

from secretariat.base.fields import made_from
from secretariat.meetings.records import Meeting, Minutes
from secretariat.meetings.register.records import Seal, SignedPaper
from secretariat.meetings.register.rows import PaperRow, SealRow
from secretariat.meetings.register.rules import SealKind
from secretariat.meetings.register.rules.witnesses import Borne, quoted_mark, sealed_name, signed_name
from secretariat.store.journal import counter

SERIES = "register"
# A content holds all that was recorded of a meeting: it is read only to be verified.
_SEALS, _SIGNED = select(Seal).options(defer(Seal.content)), select(SignedPaper).options(defer(SignedPaper.content))


def seal_rows(session: Session, meeting_id: int | None = None) -> tuple[SealRow, ...]:
    """The register in the order of numbers."""
    query = (
        _SEALS.add_columns(Meeting.reference, Meeting.held_on, SignedPaper.fingerprint)
        .join(Meeting, Meeting.id == Seal.meeting_id)
        .outerjoin(SignedPaper, SignedPaper.pdf_digest == Seal.pdf_digest)
    )
    if meeting_id is not None:
        query = query.where(Seal.meeting_id == meeting_id)
    return tuple(
        made_from(SealRow, seal, reference=reference, held_on=held_on, printed=signed or seal.fingerprint)
        for seal, reference, held_on, signed in session.execute(query.order_by(Seal.number))
    )


def last_seal(session: Session) -> Seal | None:
    return session.scalar(_SEALS.order_by(Seal.number.desc()).limit(1))


def last_signed(session: Session) -> SignedPaper | None:
    return session.scalar(_SIGNED.order_by(SignedPaper.id.desc()).limit(1))


def signed_records(session: Session, meeting_id: int) -> list[SignedPaper]:
    """The signed minutes of a meeting, then their errata."""
    return list(session.scalars(_SIGNED.where(SignedPaper.meeting_id == meeting_id).order_by(SignedPaper.id)))


def handed_out(session: Session) -> int:
    """How many numbers of the register were given."""
    following = session.scalar(select(counter.c.next).where(counter.c.series == SERIES))
    return 0 if following is None else int(following) - 1


def paper_rows(session: Session, meeting: Meeting) -> tuple[PaperRow, ...]:
    """The archived minutes of a meeting, then their errata; what was sealed in the former order bears its seal."""
    seals = {each.pdf_digest: each for each in seal_rows(session, meeting.id)}
    signed = [
        made_from(
            PaperRow,
            each,
            reference=meeting.reference,
            name=signed_name(each.kind, meeting.reference, each.signed_on),
            number=seals.pop(each.pdf_digest).number if each.pdf_digest in seals else None,
        )
        for each in signed_records(session, meeting.id)
    ]
    signed_on = session.scalar(select(Minutes.signed_on).where(Minutes.meeting_id == meeting.id))
    former = [
        made_from(
            PaperRow,
            each,
            name=sealed_name(each.number),
            signed_on=signed_on
            if signed_on and each.kind is SealKind.MINUTES
            else each.sealed_at.astimezone(ZoneInfo(meeting.time_zone)).date(),
        )
        for each in seals.values()
    ]
    return (*former, *signed)


def latest(session: Session) -> Borne | None:
    """What was signed or sealed last: its fingerprint answers for all that came before."""
    seal, signed = last_seal(session), last_signed(session)
    if signed is not None and signed.after_seal == (seal.number if seal else 0):
        reference = session.scalar(select(Meeting.reference).where(Meeting.id == signed.meeting_id)) or ""
        return made_from(Borne, signed, about=signed_name(signed.kind, reference, signed.signed_on))
    return made_from(Borne, seal, about=sealed_name(seal.number)) if seal is not None else None


def latest_mark(session: Session) -> str:
    """The line with which a paper that leaves today bears witness to all of it; empty while nothing is signed."""
    found = latest(session)
    return quoted_mark(found.about, found.fingerprint) if found else ""
