"""The tables of events."""

from datetime import date, datetime, time
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules import EventGroup, EventKind, EventMode, EventState, RegistrationState
from secretariat.events.rules.tickets import RegistrationChannel
from secretariat.store.base import ANNOUNCED, Record
from secretariat.store.types import BareName, Cents, Json, UtcDateTime, Word


class NamedKind(Record):
    """A kind of event of the association's own, or its word for one that was ``delivered`` with the program.

    An empty ``name`` leaves the delivered word.
    """

    __tablename__ = "event_kind"
    __extra__ = (UniqueConstraint("delivered"),)

    name: Mapped[str]
    family: Mapped[EventGroup] = mapped_column(Word(EventGroup))
    delivered: Mapped[EventKind | None] = mapped_column(Word(EventKind), default=None)
    is_offered: Mapped[bool] = mapped_column(default=True)


class Closing(Record):
    """Days on which the office is closed, both included; they come back each year."""

    __tablename__ = "office_closing"

    starts_on: Mapped[date]
    ends_on: Mapped[date]


class Event(Record):
    """Something the association organises, between two instants."""

    __tablename__ = "event"
    __extra__ = (UniqueConstraint("uid"),)

    uid: Mapped[str]
    sequence: Mapped[int] = mapped_column(default=0)
    title: Mapped[str]
    kind: Mapped[EventKind] = mapped_column(Word(EventKind), default=EventKind.OTHER)
    starts_at: Mapped[datetime] = mapped_column(UtcDateTime, index=True, info=ANNOUNCED)
    ends_at: Mapped[datetime] = mapped_column(UtcDateTime, info=ANNOUNCED)
    time_zone: Mapped[str] = mapped_column(default="Europe/Paris")
    mode: Mapped[EventMode] = mapped_column(Word(EventMode), default=EventMode.ON_SITE, info=ANNOUNCED)
    place: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    address: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    postcode: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    city: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    link: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    host: Mapped[str] = mapped_column(default="")
    capacity: Mapped[int | None] = mapped_column(default=None)
    member_price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    guest_price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    state: Mapped[EventState] = mapped_column(Word(EventState), default=EventState.OPEN)
    description: Mapped[str] = mapped_column(Text, default="")
    changed_at: Mapped[datetime] = mapped_column(UtcDateTime)
    kind_id: Mapped[int | None] = mapped_column(ForeignKey("event_kind.id"), default=None, index=True)
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"), default=None, index=True)
    copied_from_id: Mapped[int | None] = mapped_column(ForeignKey("event.id"), default=None, index=True)


class Registration(Record):
    """A person at an event: a contact of a member, or a guest known by name only.

    ``price`` is all that the place costs, with its ``tariff`` and its ``options``: answers by question, as plain texts.
    ``ticket`` is its number at a ticket site, ``kept`` what was paid beyond its due and is not given back.
    """

    __tablename__ = "registration"

    event_id: Mapped[int] = mapped_column(ForeignKey("event.id"), index=True)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    organisation_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    name: Mapped[str]
    folded_name: Mapped[str] = mapped_column(BareName)
    organisation_name: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    state: Mapped[RegistrationState] = mapped_column(Word(RegistrationState), default=RegistrationState.REGISTERED)
    registered_at: Mapped[datetime] = mapped_column(UtcDateTime)
    arrived_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    is_walk_in: Mapped[bool] = mapped_column(default=False)
    price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    note: Mapped[str] = mapped_column(default="")
    channel: Mapped[RegistrationChannel] = mapped_column(Word(RegistrationChannel), default=RegistrationChannel.TYPED)
    ticket: Mapped[str] = mapped_column(default="")
    tariff: Mapped[str] = mapped_column(default="")
    options: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    kept: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))


class EventOption(Record):
    """What an event offers beside its two prices: a tariff stands in their place, an option is added to them."""

    __tablename__ = "event_option"
    __repeated__ = True

    event_id: Mapped[int] = mapped_column(ForeignKey("event.id"), index=True)
    name: Mapped[str]
    price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    is_tariff: Mapped[bool] = mapped_column(default=False)


class RegistrationPayment(Record):
    """Money that somebody, or a ticket site (``is_online``), says came for a place; negative, it was given back.

    It is in no account: the line of the bank is (decision 055). The tickets of one order share their ``reference``.
    """

    __tablename__ = "registration_payment"

    registration_id: Mapped[int] = mapped_column(ForeignKey("registration.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)
    paid_on: Mapped[date]
    method: Mapped[PaymentMethod] = mapped_column(Word(PaymentMethod))
    is_online: Mapped[bool] = mapped_column(default=False)
    ticket: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    payer_email: Mapped[str] = mapped_column(default="")


class HalfDay(Record):
    """One session of an event, at local hours; ``days_after`` its first day, so that it moves with it."""

    __tablename__ = "half_day"
    __repeated__ = True

    event_id: Mapped[int] = mapped_column(ForeignKey("event.id"), index=True)
    days_after: Mapped[int]
    starts: Mapped[time]
    ends: Mapped[time]


class Presence(Record):
    """A person signed for a half-day."""

    __tablename__ = "presence"
    __extra__ = (UniqueConstraint("half_day_id", "registration_id"),)

    half_day_id: Mapped[int] = mapped_column(ForeignKey("half_day.id"))
    registration_id: Mapped[int] = mapped_column(ForeignKey("registration.id"), index=True)
