"""What screens, papers and commands receive of events."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal

from secretariat.association.rules import Territory
from secretariat.base.text import search_key
from secretariat.events.rules import (
    CHARGED,
    EventGroup,
    EventKind,
    EventMode,
    EventState,
    EventStatus,
    RegistrationState,
    group_of,
)
from secretariat.events.rules.tickets import ZERO, Money, Offer, Prices, RegistrationChannel


@dataclass(frozen=True, slots=True, kw_only=True)
class RegistrationCounts:
    """How many persons: ``registered`` are those present, expected, excused or absent; ``taken`` those with a place."""

    present: int = 0
    expected: int = 0
    excused: int = 0
    absent: int = 0
    waiting: int = 0

    @property
    def registered(self) -> int:
        return self.present + self.expected + self.excused + self.absent

    @property
    def taken(self) -> int:
        return self.present + self.expected


@dataclass(frozen=True, slots=True, kw_only=True)
class EventRow:
    """An event in a list or in the month; both instants are aware and in the event's own zone.

    ``kind_name`` is the association's word for its kind, ``body`` the name of its club or commission.
    """

    id: int
    version: int
    title: str
    kind: EventKind
    kind_id: int | None
    kind_name: str
    body_id: int | None
    body: str
    mode: EventMode
    state: EventState
    status: EventStatus
    starts_at: datetime
    ends_at: datetime
    place: str
    city: str
    host: str
    capacity: int | None
    counts: RegistrationCounts

    @property
    def group(self) -> EventGroup:
        return group_of(self.kind)

    @property
    def starts_on(self) -> date:
        return self.starts_at.date()

    @property
    def ends_on(self) -> date:
        return self.ends_at.date()

    @property
    def free_count(self) -> int | None:
        """Places left, or nothing when they are not limited."""
        return None if self.capacity is None else max(0, self.capacity - self.counts.taken)

    @property
    def search_key(self) -> str:
        return search_key(self.title, self.place, self.city, self.host, self.kind_name, self.body)


@dataclass(frozen=True, slots=True, kw_only=True)
class RegistrationRow:
    """One person at an event; instants are aware and in the event's zone.

    ``options`` are questions and answers. ``left`` is still to pay, or to give back when it is negative.
    """

    id: int
    version: int
    event_id: int
    person_id: int | None
    organisation_id: int | None
    name: str
    organisation_name: str
    email: str
    state: RegistrationState
    registered_at: datetime
    arrived_at: datetime | None
    price: Decimal
    note: str
    is_walk_in: bool
    is_feminine: bool
    member_number: str
    search_key: str
    sort_key: str = ""  # family name first, for somebody of the directory
    channel: RegistrationChannel = RegistrationChannel.TYPED
    ticket: str = ""
    tariff: str = ""
    options: tuple[tuple[str, str], ...] = ()
    moneys: tuple[Money, ...] = ()
    paid: Decimal = ZERO
    left: Decimal = ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class EventSheet:
    """Everything about one event: its row, its texts, its prices in ``currency`` and its people."""

    row: EventRow
    uid: str
    sequence: int
    time_zone: str
    address: str
    postcode: str
    link: str
    member_price: Decimal
    guest_price: Decimal
    currency: str
    description: str
    registrations: tuple[RegistrationRow, ...]
    offers: tuple[Offer, ...] = ()

    @property
    def prices(self) -> Prices:
        return Prices(self.member_price, self.guest_price, self.offers)

    @property
    def follows_money(self) -> bool:
        """Whether what is left to pay means something: not once an event is over of which no payment was noted."""
        return self.row.status is not EventStatus.HELD or any(row.moneys for row in self.registrations)

    @property
    def charged(self) -> tuple[RegistrationRow, ...]:
        """Those who owe their price: they had a place and did not give it back."""
        return tuple(row for row in self.registrations if row.price and row.state in CHARGED)

    @property
    def check_in_since(self) -> datetime | None:
        """When the first person arrived."""
        return min((row.arrived_at for row in self.registrations if row.arrived_at is not None), default=None)


@dataclass(frozen=True, slots=True, kw_only=True)
class EventDefaults:
    """What a new event starts from: the association's zone, currency, territory and day of today."""

    time_zone: str
    currency: str
    today: date
    territory: Territory = Territory.METROPOLE


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonChoice:
    """Somebody of the directory who may be registered, and whom they represent; a member organisation of which
    nobody is known comes without ``person_id``, under its own name. ``is_near``: nobody has the name that was typed."""

    person_id: int | None
    name: str
    organisation_id: int | None
    organisation_name: str
    email: str
    is_near: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Bearer:
    """Whom a card or a member number names: ``people`` may come for it, ``registration_ids`` are on the list."""

    name: str
    organisation_name: str
    registration_ids: tuple[int, ...]
    people: tuple[PersonChoice, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Promoted:
    """Somebody of the waiting list who received a place, and how to tell them."""

    registration_id: int
    name: str
    phone: str
    email: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Placed:
    """What an action at the desk led to: the person's state, with the rank on the waiting list, and who moved up.

    A member who ``is_late`` with dues pays as a guest.
    """

    name: str
    state: RegistrationState
    rank: int = 0
    promoted: tuple[Promoted, ...] = ()
    is_member: bool = False
    is_late: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Comer:
    """Somebody who was present at ``count`` of some events."""

    person_id: int | None
    name: str
    organisation_name: str
    count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class YearCounts:
    """The events of a calendar year that count: ``total`` held or planned, of which ``held`` are over."""

    year: int
    total: int
    held: int


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckIn:
    """What a check-in gave: who, from where, and the local hour; none for who is noted after the event.

    Who ``had_waited`` was on the waiting list, and had no place. ``version`` is that of the registration now.
    ``left`` is still to pay.
    """

    registration_id: int
    name: str
    organisation_name: str
    is_feminine: bool
    arrived_at: datetime | None
    is_member: bool
    is_walk_in: bool = False
    had_waited: bool = False
    version: int = 0
    left: Decimal = ZERO
