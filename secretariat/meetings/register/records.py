"""The tables of what is signed, and of the register."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.meetings.register.rules import SealKind
from secretariat.store.base import Record
from secretariat.store.types import UtcDateTime, Word


class SignedPaper(Record):
    """Minutes or an erratum as they were signed: the canonical content, and the fingerprint that their PDF bears.

    ``previous`` is the fingerprint of the paper signed before, ``after_seal`` the last number of the register then.
    """

    __tablename__ = "signed_paper"
    __extra__ = (UniqueConstraint("previous"),)

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    kind: Mapped[SealKind] = mapped_column(Word(SealKind), default=SealKind.MINUTES)
    signed_on: Mapped[date]
    after_seal: Mapped[int] = mapped_column(default=0)
    content: Mapped[str] = mapped_column(Text)
    previous: Mapped[str] = mapped_column(default="")
    fingerprint: Mapped[str]
    pdf_digest: Mapped[str]


class Seal(Record):
    """One sealed paper (AG-36): its number, its canonical content, and the fingerprint chained to the one before.

    ``fingerprint`` is the SHA-256 of the previous one and of the content; ``pdf_digest`` that of the archived PDF.
    """

    __tablename__ = "seal"
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("fingerprint"))

    number: Mapped[int]
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    kind: Mapped[SealKind] = mapped_column(Word(SealKind), default=SealKind.MINUTES)
    title: Mapped[str]
    content: Mapped[str] = mapped_column(Text)
    previous: Mapped[str] = mapped_column(default="")
    fingerprint: Mapped[str]
    pdf_digest: Mapped[str] = mapped_column(default="")
    sealed_at: Mapped[datetime] = mapped_column(UtcDateTime)
