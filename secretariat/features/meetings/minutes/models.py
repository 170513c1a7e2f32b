"""Define the tables of signed documents and minute book seals."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.db.column_types import EnumType, UtcDateTime
from secretariat.db.model_base import Record
from secretariat.db.pictures import SHOWS_PICTURES
from secretariat.features.meetings.minutes.rules.hash_chain import UpgradeFault
from secretariat.features.meetings.rules.states import MinutesKind


class SignedDocument(Record):
    """Store a version of finished minutes: canonical content and the fingerprint printed on the PDF.

    ``previous`` is the fingerprint of the document signed before; ``after_seal`` is the last minute book number at
    signing time. ``upgrade_fault`` keeps what the upgrade from 1.2.0 found changed, since nothing can compare it again.
    """

    __tablename__ = "signed_document"
    __extra__ = (UniqueConstraint("previous"),)

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    kind: Mapped[MinutesKind] = mapped_column(EnumType(MinutesKind), default=MinutesKind.MINUTES)
    signed_on: Mapped[date]
    after_seal: Mapped[int] = mapped_column(default=0)
    content: Mapped[str] = mapped_column(Text, info=SHOWS_PICTURES)
    previous: Mapped[str] = mapped_column(default="")
    fingerprint: Mapped[str]
    pdf_digest: Mapped[str]
    # For Word copies and extracts. The fingerprint does not cover it; the colour is in the content.
    logo_digest: Mapped[str | None] = mapped_column(default=None)
    upgrade_fault: Mapped[UpgradeFault | None] = mapped_column(EnumType(UpgradeFault), default=None)


class Seal(Record):
    """Store one numbered entry of the minute book, chained to the previous one (AG-36).

    ``fingerprint`` is the SHA-256 of the previous fingerprint and the content; ``pdf_digest`` is that of the archived
    PDF. A seal of format 1 has no signed document: it holds the version itself, and so its ``upgrade_fault``.
    """

    __tablename__ = "seal"
    __serial_number__ = "'register-' || number"
    __is_derived__ = True
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("fingerprint"))

    number: Mapped[int]
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    kind: Mapped[MinutesKind] = mapped_column(EnumType(MinutesKind), default=MinutesKind.MINUTES)
    title: Mapped[str]
    content: Mapped[str] = mapped_column(Text, info=SHOWS_PICTURES)
    previous: Mapped[str] = mapped_column(default="")
    fingerprint: Mapped[str]
    pdf_digest: Mapped[str] = mapped_column(default="")
    sealed_at: Mapped[datetime] = mapped_column(UtcDateTime)
    upgrade_fault: Mapped[UpgradeFault | None] = mapped_column(EnumType(UpgradeFault), default=None)
