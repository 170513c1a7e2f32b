"""The tables of the association itself."""

from collections.abc import Iterable
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.association.rules import MeetingKind, Territory, YearKind
from secretariat.store.base import Record
from secretariat.store.types import Identifier, Json, JsonOrNone, Word


class Association(Record):
    """The one association of a file (id 1)."""

    __tablename__ = "association"

    name: Mapped[str]
    short_name: Mapped[str] = mapped_column(default="")
    tagline: Mapped[str] = mapped_column(default="")
    purpose: Mapped[str] = mapped_column(Text, default="")
    street: Mapped[str] = mapped_column(default="")
    locality: Mapped[str] = mapped_column(default="")
    postcode: Mapped[str] = mapped_column(default="")
    city: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="FR")
    rna: Mapped[str] = mapped_column(default="")
    siret: Mapped[str] = mapped_column(default="")
    ridet: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    website: Mapped[str] = mapped_column(default="")
    logo_digest: Mapped[str | None] = mapped_column(default=None)
    territory: Mapped[Territory] = mapped_column(Word(Territory), default=Territory.METROPOLE)
    currency: Mapped[str] = mapped_column(default="EUR")
    time_zone: Mapped[str] = mapped_column(default="Europe/Paris")
    iban: Mapped[str] = mapped_column(default="")
    bic: Mapped[str] = mapped_column(default="")
    account_holder: Mapped[str] = mapped_column(default="")
    year_kind: Mapped[YearKind] = mapped_column(Word(YearKind), default=YearKind.CIVIL)
    year_start_month: Mapped[int] = mapped_column(default=1)
    card_key: Mapped[str] = mapped_column(default="")
    departements: Mapped[list[Any]] = mapped_column(Json, default=list)
    is_demonstration: Mapped[bool] = mapped_column(default=False)
    letters_on_recto: Mapped[bool] = mapped_column(default=False)
    window_side: Mapped[str] = mapped_column(default="right")
    reminder_after_days: Mapped[int] = mapped_column(default=15)
    reminder_every_days: Mapped[int] = mapped_column(default=30)
    reminder_count: Mapped[int] = mapped_column(default=3)
    season_start_month: Mapped[int] = mapped_column(default=9)
    late_pay_as_guests: Mapped[bool] = mapped_column(default=True)


class Signatory(Record):
    """Who signs the association's letters, with the title as it is printed."""

    __tablename__ = "signatory"

    name: Mapped[str]
    title: Mapped[str]
    position: Mapped[int] = mapped_column(default=0)
    is_default: Mapped[bool] = mapped_column(default=True)
    signature_digest: Mapped[str | None] = mapped_column(default=None)


class StatuteParameter(Record):
    """One rule of the statutes for one kind of meeting, with its article and its date of effect.

    ``is_silent`` records that the statutes do not speak of it from that day on: the law answers, not the value.
    """

    __tablename__ = "statute_parameter"
    __extra__ = (UniqueConstraint("meeting_kind", "name", "effective_on"),)

    meeting_kind: Mapped[MeetingKind] = mapped_column(Word(MeetingKind))
    name: Mapped[str]
    value: Mapped[Any] = mapped_column(JsonOrNone)
    article: Mapped[str] = mapped_column(default="")
    effective_on: Mapped[date]
    is_silent: Mapped[bool] = mapped_column(default=False)


class StatuteText(Record):
    """The statutes as a PDF, from a day on; ``pages`` holds the text of each page, empty ones for a scan."""

    __tablename__ = "statute_text"
    __extra__ = (UniqueConstraint("effective_on"),)

    effective_on: Mapped[date]
    file_name: Mapped[str]
    digest: Mapped[str]
    pages: Mapped[list[Any]] = mapped_column(Json, default=list)


class Wording(Record):
    """A letter's text and its subject as the association changed them; what is empty is as it was delivered."""

    __tablename__ = "wording"
    __extra__ = (UniqueConstraint("name"),)

    name: Mapped[str]
    body: Mapped[str] = mapped_column(Text)
    subject: Mapped[str] = mapped_column(Text, default="")


class Lock(Record):
    """The accounts do not change ``until`` a day, that one included; a lock that was lifted stays, with the reason.

    ``last_line_id`` is the last line that the bank had told by then.
    """

    __tablename__ = "books_lock"

    until: Mapped[date]
    locked_on: Mapped[date]
    locked_by: Mapped[str]
    last_line_id: Mapped[int] = mapped_column(Identifier)
    unlocked_on: Mapped[date | None] = mapped_column(default=None)
    reason: Mapped[str] = mapped_column(default="")

    def is_without(self, line_id: int, booked_on: date) -> bool:
        """Whether a line of the bank came too late: the locked accounts stay without it."""
        return booked_on <= self.until and line_id > self.last_line_id

    @staticmethod
    def day_of_line(locks: Iterable["Lock"], line_id: int, booked_on: date) -> date:
        """The day on which a line of the bank enters the accounts: its own, or that after the locks it missed."""
        after = (lock.until + timedelta(days=1) for lock in locks if lock.is_without(line_id, booked_on))
        return max(after, default=booked_on)
