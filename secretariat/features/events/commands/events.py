"""Define the self-validating commands on events and registrations."""

from __future__ import annotations

from datetime import date, datetime, time
from decimal import Decimal

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.structs import Struct
from secretariat.features.events.rules.events import EventGroup, EventKind, EventMode, EventState, RegistrationState
from secretariat.features.events.rules.half_days import HalfDayHours
from secretariat.features.events.rules.repetition import Frequency, list_series_dates
from secretariat.features.ledger.rules.invoice_tax import Taxation


class EventFields(Struct, frozen=True, kw_only=True):
    """Hold the editable fields of an event; dates and times are local, prices are per person.

    ``capacity`` is None if unlimited. ``kind_id`` names a custom kind and then overrides ``kind``. ``committee_id`` is
    the organising club or committee. With a ``frequency``, saving also creates copies up to ``repeat_until``. Raises
    ``ValidationError`` by field name.
    """

    title: str
    kind: EventKind = EventKind.OTHER
    kind_id: int | None = None
    committee_id: int | None = None
    activity_id: int | None = None
    starts_on: date
    starts: time
    ends_on: date
    ends: time
    mode: EventMode = EventMode.ON_SITE
    place: str = ""
    address: str = ""
    postcode: str = ""
    city: str = ""
    link: str = ""
    host: str = ""
    capacity: int | None = None
    attendance_total: int | None = None
    member_price: Decimal = Decimal(0)
    guest_price: Decimal = Decimal(0)
    taxation: Taxation | None = None  # the tax that the prices include, if they were typed before tax
    description: str = ""
    frequency: Frequency | None = None
    repeat_until: date | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("title", N_("Give the event a title."))
        if datetime.combine(self.ends_on, self.ends) <= datetime.combine(self.starts_on, self.starts):
            field = "ends" if self.ends_on == self.starts_on else "ends_on"
            check.add_error(field, N_("The end comes before the start: check the dates and the hours."))
        if self.capacity is not None and self.capacity < 1:
            check.add_error("capacity", N_("Type at least one place, or leave the field empty for no limit."))
        if self.attendance_total is not None and self.attendance_total < 1:
            check.add_error("attendance_total", N_("Type a whole number, or leave the field empty."))
        for name, price in (("member_price", self.member_price), ("guest_price", self.guest_price)):
            if price < 0:
                check.add_error(name, N_("A price cannot be negative."))
        check.check_years()
        check.finish()
        self.list_repeat_dates()  # raises if the repetition is invalid

    def list_repeat_dates(self) -> list[date]:
        """List the dates of the copies to create, which follow ``starts_on``."""
        if not self.frequency:
            return []
        # The first date of a series is the event's own.
        return list_series_dates(self.starts_on, self.frequency, self.repeat_until)[1:]


class CreateEvent(EventFields, frozen=True, kw_only=True):
    """Add an event; a draft is neither announced nor counted in statistics."""

    is_draft: bool = False


class EditEvent(EventFields, frozen=True, kw_only=True):
    """Update an event, provided that it is still at ``version``."""

    event_id: int
    version: int


class DuplicateEvents(Struct, frozen=True, kw_only=True):
    """Copy events, given as (event id, date of the copy). A non-empty ``title`` replaces theirs."""

    copies: tuple[tuple[int, date], ...]
    title: str = ""


class PostponeEvent(Struct, frozen=True, kw_only=True):
    """Reschedule an event; without a new date it is postponed indefinitely and not counted in its year."""

    event_id: int
    version: int
    starts_on: date | None = None
    starts: time | None = None
    ends_on: date | None = None
    ends: time | None = None

    def __post_init__(self) -> None:
        values = (self.starts_on, self.starts, self.ends_on, self.ends)
        if all(value is None for value in values):
            return
        if self.starts_on is None or self.starts is None or self.ends_on is None or self.ends is None:
            raise ValidationError(
                {"starts_on": UserError(N_("Enter the new date with its times, or leave them all empty."))}
            )

        check = FieldValidator(self)
        check.check_years()
        check.finish()
        if datetime.combine(self.ends_on, self.ends) <= datetime.combine(self.starts_on, self.starts):
            raise ValidationError(
                {"ends": UserError(N_("The end comes before the start: check the dates and the hours."))}
            )


class RegisterParticipant(Struct, frozen=True, kw_only=True):
    """Register a person of the directory (``person_id``, with the organisation represented), or a guest by name."""

    event_id: int
    person_id: int | None = None
    organisation_id: int | None = None
    name: str = ""
    organisation_name: str = ""
    email: str = ""
    note: str = ""

    def __post_init__(self) -> None:
        if self.person_id is None and not self.name.strip():
            raise ValidationError({"name": UserError(N_("Give the name of the person."))})
        if self.person_id is None and not any(char.isalpha() for char in self.name):
            raise ValidationError(
                {"name": UserError(N_("“{text}” is not a name. Enter the person’s name."), text=self.name)}
            )

        if self.email.strip():
            try:
                check_email(self.email)
            except InvalidIdentifierError as error:
                raise ValidationError({"email": error}) from error


class BulkRegistration(Struct, frozen=True, kw_only=True):
    """Hold a registration imported as is; ``paid_on`` is the date on which it was paid by card, if any."""

    name: str
    person_id: int | None = None
    organisation_id: int | None = None
    organisation_name: str = ""
    email: str = ""
    state: RegistrationState = RegistrationState.REGISTERED
    registered_at: datetime
    arrived_at: datetime | None = None
    is_walk_in: bool = False
    paid_on: date | None = None
    options: dict[str, str] | None = None


class BulkEvent(Struct, frozen=True, kw_only=True):
    """Hold an event and its registrations imported as is; an empty ``uid`` is derived from the other fields."""

    details: EventFields
    state: EventState = EventState.OPEN
    registrations: tuple[BulkRegistration, ...] = ()
    uid: str = ""


class SaveEventKind(Struct, frozen=True, kw_only=True):
    """Add an event kind, or update the one with ``key``; a built-in kind keeps its family.

    A kind that is not offered stays on its events but cannot be given to others. Raises ``ValidationError``.
    """

    name: str
    event_group: EventGroup = EventGroup.GATHERING
    is_offered: bool = True
    key: str | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name", N_("Enter a name for this event type."))
        check.parse_choice("event_group", EventGroup)
        check.finish()


class SaveHalfDay(Struct, frozen=True, kw_only=True):
    """Add a half-day to an event, or change the hours of the one that it ``replaces``. Raises ``ValidationError``."""

    event_id: int
    starts_on: date
    starts: time
    ends: time
    replaces: HalfDayHours | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.ends <= self.starts:
            check.add_error("ends", N_("The end comes before the start: check the dates and the hours."))
        check.check_years()
        check.finish()
