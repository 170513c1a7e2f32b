"""The outbox: each mailing, its messages, and the files that went with them."""

from datetime import date, datetime
from typing import Any

from sqlalchemy import ForeignKey, Integer, Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.mailing.rules import MessageState
from secretariat.members.rules import Channel
from secretariat.store.base import Record
from secretariat.store.types import Json, UtcDateTime, Word


class Mailing(Record):
    """One text written to one or more readers at once.

    ``kind`` is the name of its wording, ``about_table`` and ``about_id`` the meeting, campaign or event that it speaks
    of. Nothing leaves before ``held_until``, nor while it is paused. ``written_in`` tells its file from copies.
    """

    __tablename__ = "mailing"

    kind: Mapped[str] = mapped_column(default="")
    about_table: Mapped[str] = mapped_column(default="")
    about_id: Mapped[int | None] = mapped_column(default=None, index=True)
    title: Mapped[str]
    sender: Mapped[str] = mapped_column(default="")
    created_at: Mapped[datetime] = mapped_column(UtcDateTime, index=True)
    created_by: Mapped[str] = mapped_column(default="")
    seat: Mapped[str] = mapped_column(default="")
    written_in: Mapped[str] = mapped_column(default="")
    held_until: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    is_paused: Mapped[bool] = mapped_column(default=False)
    is_erratum: Mapped[bool] = mapped_column(default=False)


class Message(Record):
    """What one reader was written: an e-mail or a letter, at the address that was used. A guest is no party.

    ``sent_on`` is the day on which it left, as a server or a person said; ``reply`` is what the server answered, or
    the number that the post gave a registered letter; ``number`` is the ``Message-ID``. ``digest`` is that of the
    reader's own document, ``paper`` its number if it has one, as an invoice does.
    """

    __tablename__ = "message"

    mailing_id: Mapped[int] = mapped_column(ForeignKey("mailing.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True)
    contact_id: Mapped[int | None] = mapped_column(Integer, default=None)  # who was chosen there; he may be gone since
    name: Mapped[str]
    channel: Mapped[Channel] = mapped_column(Word(Channel))
    address: Mapped[str] = mapped_column(Text, default="")
    subject: Mapped[str] = mapped_column(default="")
    state: Mapped[MessageState] = mapped_column(Word(MessageState), index=True)
    state_at: Mapped[datetime] = mapped_column(UtcDateTime)
    attempts: Mapped[int] = mapped_column(default=0)
    next_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    reply: Mapped[str] = mapped_column(Text, default="")
    number: Mapped[str] = mapped_column(default="", index=True)
    digest: Mapped[str] = mapped_column(default="")
    paper: Mapped[str] = mapped_column(default="")
    sent_on: Mapped[date | None] = mapped_column(default=None)
    returned_on: Mapped[date | None] = mapped_column(default=None)
    return_reason: Mapped[str] = mapped_column(default="")
    replaces_id: Mapped[int | None] = mapped_column(ForeignKey("message.id"), default=None, index=True)


class MessageFile(Record):
    """One part of a message, in order: its text, its page for the screen, its enclosures.

    ``pieces`` are the digests of the contents that it is put together from: what many messages share is kept once.
    """

    __tablename__ = "message_file"

    message_id: Mapped[int] = mapped_column(ForeignKey("message.id"), index=True)
    position: Mapped[int]
    name: Mapped[str]
    media_type: Mapped[str]
    pieces: Mapped[list[Any]] = mapped_column(Json, default=list)
