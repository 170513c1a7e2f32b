"""Define the frozen rows of events used by screens, documents and commands."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize, search_key
from secretariat.features.association.rules import Territory
from secretariat.features.events.rules.events import (
    CHARGED_STATES,
    EventGroup,
    EventKind,
    EventMode,
    EventState,
    EventStatus,
    RegistrationState,
    get_event_group,
)
from secretariat.features.events.rules.half_days import HalfDayHours
from secretariat.features.events.rules.tickets import (
    ZERO,
    EventPrices,
    RegistrationChannel,
    TicketChoice,
    TicketPaymentEntry,
)
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.rules.name_parsing import split_full_name


class RegistrationCounts(Struct, frozen=True, kw_only=True):
    """Count an event's registrations by state."""

    present: int = 0
    expected: int = 0
    excused: int = 0
    absent: int = 0
    waiting: int = 0

    @property
    def registered(self) -> int:
        """Return the number of participants who are present, expected, excused or absent."""
        return self.present + self.expected + self.excused + self.absent

    @property
    def taken(self) -> int:
        """Return the number of places occupied by present or expected participants."""
        return self.present + self.expected


class EventRow(Struct, frozen=True, kw_only=True):
    """Hold an event for lists and the calendar; datetimes are aware and in the event's time zone.

    ``kind_name`` is the association's name for the kind, ``committee`` the name of the club or committee.
    """

    id: int
    version: int
    title: str
    kind: EventKind
    kind_id: int | None
    kind_name: str
    committee_id: int | None
    committee: str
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
    attendance_total: int | None = None

    @property
    def attendance(self) -> int:
        """Return the number of people present. A typed total includes those who are checked in by name."""
        return max(self.attendance_total or 0, self.counts.present)

    @property
    def group(self) -> EventGroup:
        return get_event_group(self.kind)

    @property
    def starts_on(self) -> date:
        return self.starts_at.date()

    @property
    def ends_on(self) -> date:
        return self.ends_at.date()

    @property
    def free_count(self) -> int | None:
        """Return the number of places left, or None if unlimited."""
        return None if self.capacity is None else max(0, self.capacity - self.counts.taken)

    @property
    def search_key(self) -> str:
        return search_key(self.title, self.place, self.city, self.host, self.kind_name, self.committee)


class RegistrationRow(Struct, frozen=True, kw_only=True):
    """Hold one participant of an event; datetimes are aware and in the event's time zone.

    ``options`` are (question, answer) pairs. ``left`` is the amount to pay, or to refund if negative.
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
    phone: str = ""  # that of her record; in an ``EventDetail``, a child has her parent's
    family_email: str = ""  # only in an ``EventDetail``: the relative's address to which her mail goes
    channel: RegistrationChannel = RegistrationChannel.TYPED
    ticket: str = ""
    ticket_type: str = ""
    options: tuple[tuple[str, str], ...] = ()
    receivable_id: int | None = None
    debtor_name: str = ""  # who is charged for the place and gets its refund: often the employer
    is_invoiced: bool = False
    payments: tuple[TicketPaymentEntry, ...] = ()
    paid: Decimal = ZERO
    left: Decimal = ZERO
    held: Decimal = ZERO  # in cheques kept for later

    @property
    def contact_email(self) -> str:
        """Return the address at which the participant is reached: her own, or else a relative's."""
        return self.email or self.family_email

    @property
    def is_organisation(self) -> bool:
        """Return whether an organisation is registered under its own name, without a person."""
        return self.person_id is None and self.organisation_id is not None and not self.organisation_name

    @property
    def is_charged(self) -> bool:
        """Return whether the price of the place is asked for, as it still is from an excused trainee."""
        if self.state is RegistrationState.EXCUSED:
            return self.paid + self.left > 0
        return self.state in CHARGED_STATES

    @property
    def uncovered(self) -> Decimal:
        """Return ``left`` without what the held cheques will pay."""
        return max(self.left - self.held, ZERO) if self.left > 0 else self.left


class EventMoney(Struct, frozen=True):
    """Hold what an event has received, is still owed and has spent, places and everything else together."""

    received: Decimal = ZERO
    owed: Decimal = ZERO
    spent: Decimal = ZERO
    payable: Decimal = ZERO  # bills and refunds that are still to be paid
    received_tax: Decimal = ZERO
    expected_tax: Decimal = ZERO  # once everything is paid


class EventDetail(Struct, frozen=True, kw_only=True):
    """Hold an event with its texts, prices in ``currency`` and registrations."""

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
    ticket_choices: tuple[TicketChoice, ...] = ()
    money: EventMoney = EventMoney()
    activity_id: int | None = None
    activity: str = ""
    taxation: Taxation | None = None

    @property
    def prices(self) -> EventPrices:
        return EventPrices(self.member_price, self.guest_price, self.ticket_choices)

    @property
    def check_in_since(self) -> datetime | None:
        """Return the arrival time of the first participant, or None."""
        return min((row.arrived_at for row in self.registrations if row.arrived_at is not None), default=None)


class EventSlot(Struct, frozen=True):
    """Identify an event by its title, place and naive local start, which two copies never all share."""

    title: str
    place: str
    starts_at: datetime


class EventDefaults(Struct, frozen=True, kw_only=True):
    """Hold the defaults for a new event: time zone, currency, today's date and the association's location."""

    time_zone: str
    currency: str
    today: date
    territory: Territory = Territory.METROPOLE
    postcode: str = ""


class ParticipantSuggestion(Struct, frozen=True, kw_only=True):
    """Hold a person of the directory who can be registered, and the organisation represented.

    A member organisation without contacts appears under its own name, without ``person_id``. ``is_near`` marks a fuzzy
    match.
    """

    person_id: int | None
    name: str
    organisation_id: int | None
    organisation_name: str
    email: str
    is_near: bool = False


class AttendanceListRow(Struct, frozen=True, kw_only=True):
    """Hold a line of an event's tick list: a registration, or else a member or a guest who has none.

    ``groups`` names a member's rate and activities. ``is_expected`` is false for an unregistered member who does not
    take the event's activity.
    """

    name: str
    sort_key: str = ""
    registration_id: int | None = None
    person_id: int | None = None
    organisation_id: int | None = None
    organisation_name: str = ""
    email: str = ""
    is_member: bool = False
    is_present: bool = False
    is_expected: bool = True
    groups: str = ""
    member_search_key: str = ""

    @property
    def id(self) -> tuple[object, ...]:
        return self.registration_id, self.person_id, self.organisation_id, self.name

    @property
    def search_key(self) -> str:
        return search_key(self.name, self.organisation_name, self.groups, self.member_search_key)


class EventCardHolder(Struct, frozen=True, kw_only=True):
    """Identify the holder of a card or member number, with its possible attendees and existing registrations."""

    name: str
    organisation_name: str
    registration_ids: tuple[int, ...]
    people: tuple[ParticipantSuggestion, ...]
    note: str = ""  # what to say about the card


class PromotedParticipant(Struct, frozen=True, kw_only=True):
    """Hold the contact details of a person moved from the waiting list to a place."""

    registration_id: int
    name: str
    phone: str
    email: str


class RegistrationResult(Struct, frozen=True, kw_only=True):
    """Hold the result of a registration change: new state, waiting list rank and promoted people.

    A member who ``is_late`` with dues pays the guest price.
    """

    name: str
    state: RegistrationState
    rank: int = 0  # from 1 on the waiting list, otherwise 0
    promoted: tuple[PromotedParticipant, ...] = ()
    is_member: bool = False
    is_late: bool = False


class AttendeeCount(Struct, frozen=True, kw_only=True):
    """Hold a person and the number of events attended."""

    person_id: int | None
    name: str
    organisation_name: str
    count: int


class YearCounts(Struct, frozen=True, kw_only=True):
    """Count the events of the season that starts in ``year``: ``total`` held or planned, of which ``held`` are over."""

    year: int
    label: str
    total: int
    held: int


class EventCheckInResult(Struct, frozen=True, kw_only=True):
    """Hold the result of a check-in; ``arrived_at`` is local time, or None if recorded after the event.

    ``had_waited`` means that the person was on the waiting list. ``left`` is the amount still to pay. A member who
    ``is_late`` with dues pays the guest price.
    """

    registration_id: int
    name: str
    organisation_name: str
    arrived_at: datetime | None
    is_member: bool
    had_waited: bool = False
    is_late: bool = False
    left: Decimal = ZERO


class HalfDaysDetail(Struct, frozen=True, kw_only=True):
    """Hold the half-days of an event, in order, and the attendance at each.

    The half-days are only a guess until ``is_recorded``. ``people`` are the registrations that have or had a place;
    ``attended`` maps their ids to the half-days attended, in order.
    """

    event: EventRow
    half_days: tuple[HalfDayHours, ...]
    begun: tuple[HalfDayHours, ...]
    is_recorded: bool
    people: tuple[RegistrationRow, ...]
    attended: Mapping[int, tuple[HalfDayHours, ...]]


class EventKindRow(Struct, frozen=True, kw_only=True):
    """Hold an event kind, under the name that the association gave it.

    ``id`` is the key from ``build_kind_key``; ``used_count`` is the number of events of this kind. ``kind_id`` is None
    for a built-in kind, and ``version`` is None for a kind that was never edited.
    """

    id: str
    version: int | None
    position: int
    name: str
    kind: EventKind
    kind_id: int | None
    event_group: EventGroup
    is_offered: bool
    used_count: int


class VenueRow(Struct, frozen=True, kw_only=True):
    """Hold a venue, with the address from the latest event held there.

    ``capacity`` is the largest capacity of its events, or None if none was limited; ``used_count`` is their number.
    """

    name: str
    address: str
    postcode: str
    city: str
    capacity: int | None
    used_count: int


class RegistrationSortKey(NamedTuple):
    """Order registrations by normalised name, last name first. ``search_key`` separates namesakes."""

    name: str
    search_key: str


def last_name_sort_key(row: RegistrationRow) -> RegistrationSortKey:
    """Return the key that sorts registrations by last name."""
    if row.sort_key or row.is_organisation:
        return RegistrationSortKey(row.sort_key or normalize(row.name), row.search_key)
    name = split_full_name(row.name)
    return RegistrationSortKey(normalize(f"{name.last_name} {name.first_name}"), row.search_key)


class RegistrationBalanceRow(Struct, frozen=True, kw_only=True):
    """Hold a registration with its event; ``left`` is the amount still to pay, or to refund if negative."""

    id: int
    name: str
    party_ids: tuple[int, ...]
    event_id: int
    title: str
    held_on: date
    left: Decimal
    currency: str
