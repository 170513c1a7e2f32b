"""The tables of what is noted: notes, tasks, and the files of a record."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.members.records import WITH_PARTY
from secretariat.notes.rules import NoteKind
from secretariat.store.base import Record
from secretariat.store.types import UtcDateTime, Word


class Note(Record):
    """What was said or learnt of a party, with the person who said it.

    ``subject`` is that of an e-mail, ``promised_on`` the day for which a payment was promised. Of several that are
    pinned the latest counts.
    """

    __tablename__ = "note"

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=WITH_PARTY)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, default=None)
    kind: Mapped[NoteKind] = mapped_column(Word(NoteKind), default=NoteKind.NOTE)
    at: Mapped[datetime] = mapped_column(UtcDateTime)
    author: Mapped[str] = mapped_column(default="")
    subject: Mapped[str] = mapped_column(default="")
    text: Mapped[str] = mapped_column(Text)
    promised_on: Mapped[date | None] = mapped_column(default=None)
    is_pinned: Mapped[bool] = mapped_column(default=False)


class Task(Record):
    """Something to do, for a party or for none; without an ``assignee`` it is everybody's."""

    __tablename__ = "task"

    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, default=None, info=WITH_PARTY)
    note_id: Mapped[int | None] = mapped_column(ForeignKey("note.id"), index=True, default=None)
    text: Mapped[str]
    due_on: Mapped[date | None] = mapped_column(default=None)
    author: Mapped[str] = mapped_column(default="")
    assignee: Mapped[str] = mapped_column(default="")
    done_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)


class PartyFile(Record):
    """A file kept with a party; ``digest`` names the attachment, ``note_id`` the e-mail that it came with or is."""

    __tablename__ = "party_file"

    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=WITH_PARTY)
    note_id: Mapped[int | None] = mapped_column(ForeignKey("note.id"), index=True, default=None)
    digest: Mapped[str]
    name: Mapped[str]
    added_at: Mapped[datetime] = mapped_column(UtcDateTime)
    author: Mapped[str] = mapped_column(default="")
