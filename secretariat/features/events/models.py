"""Define the ORM models of events."""

from datetime import date, datetime, time
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.core.roles import Permission
from secretariat.db.column_types import Cents, EnumType, Json, NameKeyType, UtcDateTime
from secretariat.db.model_base import ANNOUNCED, FREE_FIELDS, Record, build_permission_info
from secretariat.db.personal_data import (
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.events import FEATURE
from secretariat.features.events.rules.events import EventGroup, EventKind, EventMode, EventState, RegistrationState
from secretariat.features.events.rules.tickets import PriceSource, RegistrationChannel
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Reallocation,
    Receivable,
    ReceivableAdjustment,
    Split,
)
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.models import FOLLOWS_MERGE
from secretariat.hookspecs.people import PERSONAL_DATA

# The tables that a change to an event or a place may also write: what is owed for the places, its credit notes, and
# how money already received is shared. Payments themselves are not among them.
_TICKET_DEBTS = (Receivable, ReceivableAdjustment, Invoice, InvoiceItem, Reallocation, Split)


class CustomEventKind(Record):
    """Store a custom event kind, or the association's name for the built-in kind ``builtin_kind``.

    An empty ``name`` keeps the built-in name.
    """

    __tablename__ = "custom_event_kind"
    __extra__ = (UniqueConstraint("builtin_kind"),)

    name: Mapped[str]
    event_group: Mapped[EventGroup] = mapped_column(EnumType(EventGroup))
    builtin_kind: Mapped[EventKind | None] = mapped_column(EnumType(EventKind), default=None)
    is_offered: Mapped[bool] = mapped_column(default=True)


class Event(Record):
    """Store an event organised by the association.

    The dates of a repeated event share a ``series_uid``. With ``activity_id``, it is meant for that activity's members.
    ``attendance_total`` is a typed number of people present, which includes those who are checked in by name.
    """

    __tablename__ = "event"
    __side_effects__ = _TICKET_DEBTS
    __label__ = N_("Events")
    __extra__ = (UniqueConstraint("uid"),)

    uid: Mapped[str]
    sequence: Mapped[int] = mapped_column(default=0)
    title: Mapped[str]
    kind: Mapped[EventKind] = mapped_column(EnumType(EventKind), default=EventKind.OTHER)
    starts_at: Mapped[datetime] = mapped_column(UtcDateTime, index=True, info=ANNOUNCED)
    ends_at: Mapped[datetime] = mapped_column(UtcDateTime, info=ANNOUNCED)
    time_zone: Mapped[str] = mapped_column(default="Europe/Paris")
    mode: Mapped[EventMode] = mapped_column(EnumType(EventMode), default=EventMode.ON_SITE, info=ANNOUNCED)
    place: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    address: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    postcode: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    city: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    link: Mapped[str] = mapped_column(default="", info=ANNOUNCED)
    host: Mapped[str] = mapped_column(default="")
    capacity: Mapped[int | None] = mapped_column(default=None)
    member_price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    guest_price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    # The tax that all its prices include, if they were typed before tax.
    taxation: Mapped[Taxation | None] = mapped_column(EnumType(Taxation), default=None)
    state: Mapped[EventState] = mapped_column(EnumType(EventState), default=EventState.OPEN)
    description: Mapped[str] = mapped_column(Text, default="")
    changed_at: Mapped[datetime] = mapped_column(UtcDateTime)
    kind_id: Mapped[int | None] = mapped_column(ForeignKey("custom_event_kind.id"), default=None, index=True)
    committee_id: Mapped[int | None] = mapped_column(ForeignKey("committee.id"), default=None, index=True)
    series_uid: Mapped[str | None] = mapped_column(default=None)
    activity_id: Mapped[int | None] = mapped_column(ForeignKey("activity.id"), default=None, index=True)
    attendance_total: Mapped[int | None] = mapped_column(default=None)

    @property
    def first_day(self) -> date:
        """Return the date on which the event starts, in its own time zone."""
        return self.starts_at.astimezone(ZoneInfo(self.time_zone)).date()


class Registration(Record):
    """Store one participant of an event: a member's contact, or a guest known only by name.

    ``price`` is the quoted total, including ``ticket_type`` and ``options`` (text answers by question); what is owed
    and paid is in the book, under ``receivable_id``. ``ticket`` is the number at a ticket site. ``listed_state`` is
    the last answer that an imported list gave and ``listed_at`` its time, so that an older list does not undo it.
    """

    __tablename__ = "registration"
    __side_effects__ = _TICKET_DEBTS
    __label__ = N_("Registrations")

    event_id: Mapped[int] = mapped_column(ForeignKey("event.id"), index=True)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE)
    organisation_id: Mapped[int | None] = mapped_column(
        ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE
    )
    name: Mapped[str]
    folded_name: Mapped[str] = mapped_column(NameKeyType)
    organisation_name: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    state: Mapped[RegistrationState] = mapped_column(EnumType(RegistrationState), default=RegistrationState.REGISTERED)
    registered_at: Mapped[datetime] = mapped_column(UtcDateTime)
    arrived_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    is_walk_in: Mapped[bool] = mapped_column(default=False)
    price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    price_source: Mapped[PriceSource] = mapped_column(EnumType(PriceSource), default=PriceSource.RATE)
    note: Mapped[str] = mapped_column(default="")
    channel: Mapped[RegistrationChannel] = mapped_column(
        EnumType(RegistrationChannel), default=RegistrationChannel.TYPED, server_default="typed"
    )
    ticket: Mapped[str] = mapped_column(default="", server_default="")
    ticket_type: Mapped[str] = mapped_column(default="", server_default="")
    options: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None, info=FREE_FIELDS)
    listed_state: Mapped[RegistrationState | None] = mapped_column(EnumType(RegistrationState), default=None)
    listed_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    receivable_id: Mapped[int | None] = mapped_column(
        ForeignKey("receivable.id"), default=None, index=True, info=build_permission_info(Permission.COMMON)
    )


class EventOption(Record):
    """Store a ticket type, which replaces an event's member and guest prices, or an option, which adds to them."""

    __tablename__ = "event_option"

    event_id: Mapped[int] = mapped_column(ForeignKey("event.id"), index=True)
    name: Mapped[str]
    price: Mapped[Decimal] = mapped_column(Cents, default=Decimal(0))
    is_ticket_type: Mapped[bool] = mapped_column(default=False)


class HalfDay(Record):
    """Store one session of an event in local time; ``days_after`` is relative, so that it moves with the event."""

    __tablename__ = "half_day"

    event_id: Mapped[int] = mapped_column(ForeignKey("event.id"), index=True)
    days_after: Mapped[int]
    starts: Mapped[time]
    ends: Mapped[time]


class HalfDayAttendance(Record):
    """Record that a participant signed for a half-day."""

    __tablename__ = "half_day_attendance"
    __extra__ = (UniqueConstraint("half_day_id", "registration_id"),)

    half_day_id: Mapped[int] = mapped_column(ForeignKey("half_day.id"))
    registration_id: Mapped[int] = mapped_column(ForeignKey("registration.id"), index=True)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        Registration,
        N_("Events"),
        (
            kept_column(Event.starts_at, N_("Day")),
            kept_column(Event.title, N_("Event")),
            pseudonym_column(Registration.name, N_("Name"), is_identifier=True),
            kept_column(Registration.state, N_("State")),
            kept_column(Registration.organisation_name, N_("Organisation")),
            erased_column(Registration.email, N_("E-mail"), is_identifier=True),
            kept_column(Registration.price, N_("Price")),
            kept_column(Registration.ticket_type, N_("Ticket type")),
            kept_column(Registration.ticket, N_("Ticket")),  # or the next list would bring the person back
            erased_column(Registration.options, N_("Answers")),
            erased_column(Registration.note, N_("Note")),
            erased_column(Registration.folded_name),
        ),
        whose=(Registration.person_id,),
        beside=(Registration.organisation_id,),
    ),
    PersonalDataSpec(
        HalfDayAttendance,
        N_("Half-days signed"),
        (
            kept_column(Event.title, N_("Event")),
            kept_column(HalfDay.starts, N_("Time")),
        ),
        whose=(HalfDayAttendance.registration_id,),
    ),
    *ownerless_tables(N_("Events"), Event, CustomEventKind, EventOption, HalfDay),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=40)
