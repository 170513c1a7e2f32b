"""The tables of the press: who is sent releases, the releases, and what was published."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.press.rules import ContactKind
from secretariat.store.base import Record
from secretariat.store.types import UtcDateTime, Word


class PressContact(Record):
    """A journalist or a partner at a ``medium``; a newsroom has no ``name``.

    ``rhythm`` says how often it appears and when it closes. ``heard_on`` is the last exchange that somebody noted.
    """

    __tablename__ = "press_contact"

    kind: Mapped[ContactKind] = mapped_column(Word(ContactKind), default=ContactKind.JOURNALIST)
    name: Mapped[str] = mapped_column(default="")
    medium: Mapped[str]
    area: Mapped[str] = mapped_column(default="")
    rhythm: Mapped[str] = mapped_column(default="")
    subjects: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    accepts_embargo: Mapped[bool] = mapped_column(default=False)
    heard_on: Mapped[date]
    refused_on: Mapped[date | None] = mapped_column(default=None)


class Release(Record):
    """A press release (NET-72); its figures stand in its texts as they were when it was written."""

    __tablename__ = "press_release"

    title: Mapped[str]
    dated_on: Mapped[date]
    embargo_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    lead: Mapped[str] = mapped_column(Text)
    text: Mapped[str] = mapped_column(Text, default="")
    quote: Mapped[str] = mapped_column(Text, default="")
    quoted: Mapped[str] = mapped_column(default="")
    is_quote_approved: Mapped[bool] = mapped_column(default=False)
    about: Mapped[str] = mapped_column(Text, default="")
    contact: Mapped[str] = mapped_column(default="")


class Coverage(Record):
    """An article or a broadcast, never its copy (NET-75); those that print one agency's text name the same
    ``dispatch``."""

    __tablename__ = "press_coverage"

    release_id: Mapped[int | None] = mapped_column(ForeignKey("press_release.id"), index=True, default=None)
    medium: Mapped[str]
    published_on: Mapped[date]
    title: Mapped[str]
    link: Mapped[str] = mapped_column(default="")
    author: Mapped[str] = mapped_column(default="")
    note: Mapped[str] = mapped_column(default="")
    dispatch: Mapped[str] = mapped_column(default="")
