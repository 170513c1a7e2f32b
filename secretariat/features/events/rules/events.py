"""Define the enums of events, and the rules on their kinds, times, capacity and status."""

from __future__ import annotations

import enum
from collections.abc import Iterable
from datetime import UTC, date, datetime, time
from zoneinfo import ZoneInfo

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices, _
from secretariat.core.member_kind import MemberKind


class EventKind(TextChoices):
    """List the built-in kinds of event."""

    REHEARSAL = "rehearsal", N_("Rehearsal or practice")
    PERFORMANCE = "performance", N_("Concert or show")
    COMPETITION = "competition", N_("Competition")
    COURSE = "course", N_("Short course")
    OUTING = "outing", N_("Outing")
    PARTY = "party", N_("Meal or party")
    BREAKFAST = "breakfast", N_("Breakfast")
    AFTERWORK = "afterwork", N_("After-work")
    CONFERENCE = "conference", N_("Conference")
    TRAINING = "training", N_("Training")
    WORKSHOP = "workshop", N_("Workshop")
    CLUB = "club", N_("Club")
    COMMISSION = "commission", N_("Commission")
    FAIR = "fair", N_("Fair")
    VISIT = "visit", N_("Visit")
    WEBINAR = "webinar", N_("Webinar")
    OTHER = "other", N_("Gathering")


class EventGroup(enum.StrEnum):
    """List the families of kinds, each of which has its colour and its filter."""

    GATHERING = "gathering"
    TRAINING = "training"
    CLUB = "club"
    BODY = "body"


class EventMode(enum.StrEnum):
    """Say whether people attend on site, remotely or both."""

    ON_SITE = "on_site"
    REMOTE = "remote"
    HYBRID = "hybrid"


class EventState(enum.StrEnum):
    """List the states that a user sets on an event; see ``EventStatus`` for the computed ones."""

    DRAFT = "draft"
    OPEN = "open"
    CLOSED = "closed"
    HELD = "held"
    POSTPONED = "postponed"
    CANCELLED = "cancelled"


class EventStatus(enum.StrEnum):
    """List the statuses of an event at a given time, computed from its state, hours and capacity."""

    DRAFT = "draft"
    OPEN = "open"
    FULL = "full"
    CLOSED = "closed"
    RUNNING = "running"
    HELD = "held"
    POSTPONED = "postponed"
    CANCELLED = "cancelled"


class RegistrationState(TextChoices):
    """List the states of a registration."""

    REGISTERED = "registered", N_("Registered")
    WAITING = "waiting", N_("On the waiting list")
    CONFIRMED = "confirmed", N_("Confirmed")
    CANCELLED = "cancelled", N_("Registration cancelled")
    PRESENT = "present", N_("Present")
    ABSENT = "absent", N_("Absent")
    EXCUSED = "excused", N_("Excused")


class PlaceStanding(TextChoices):
    """List what a message can tell a participant about their place."""

    CONFIRMED = "confirmed", N_("Place confirmed")
    WAITING = "waiting", N_("On the waiting list")
    NO_PLACE = "no_place", N_("No place")


class NonexistentTimeError(UserError):
    """Raised for a local time that is skipped when the clocks go forward."""


# States of an event that will not take place as announced.
CALLED_OFF_STATES = frozenset({EventState.CANCELLED, EventState.POSTPONED})
# States in which an event is not counted in its season.
NOT_COUNTED = frozenset({EventState.DRAFT, EventState.CANCELLED, EventState.POSTPONED})
TAKES_REGISTRATIONS = frozenset({EventState.DRAFT, EventState.OPEN, EventState.POSTPONED})

# States that count against the capacity.
OCCUPYING_STATES = frozenset({RegistrationState.REGISTERED, RegistrationState.CONFIRMED, RegistrationState.PRESENT})
# A participant who did not cancel in time still owes the price.
CHARGED_STATES = OCCUPYING_STATES | {RegistrationState.ABSENT}
# States of somebody who has a place and has not arrived yet.
EXPECTED = frozenset({RegistrationState.REGISTERED, RegistrationState.CONFIRMED})

CLUB_KINDS = frozenset(
    {
        EventKind.REHEARSAL,
        EventKind.PERFORMANCE,
        EventKind.COMPETITION,
        EventKind.COURSE,
        EventKind.OUTING,
        EventKind.PARTY,
    }
)
_GROUPS = {
    EventKind.REHEARSAL: EventGroup.CLUB,
    EventKind.COURSE: EventGroup.TRAINING,
    EventKind.TRAINING: EventGroup.TRAINING,
    EventKind.WORKSHOP: EventGroup.TRAINING,
    EventKind.CLUB: EventGroup.CLUB,
    EventKind.VISIT: EventGroup.CLUB,
    EventKind.FAIR: EventGroup.CLUB,
    EventKind.COMMISSION: EventGroup.BODY,
}
_STATUS_BY_STATE = {
    EventState.DRAFT: EventStatus.DRAFT,
    EventState.HELD: EventStatus.HELD,
    EventState.POSTPONED: EventStatus.POSTPONED,
    EventState.CANCELLED: EventStatus.CANCELLED,
}


# The built-in kind that is stored on an event of a custom kind, by family.
DEFAULT_KIND_BY_GROUP = {
    EventGroup.GATHERING: EventKind.OTHER,
    EventGroup.TRAINING: EventKind.TRAINING,
    EventGroup.CLUB: EventKind.CLUB,
    EventGroup.BODY: EventKind.COMMISSION,
}
_CUSTOM_PREFIX = "own-"
PLURALS = {
    EventKind.REHEARSAL: N_("Rehearsals and practices"),
    EventKind.PERFORMANCE: N_("Concerts and shows"),
    EventKind.COMPETITION: N_("Competitions"),
    EventKind.COURSE: N_("Short courses"),
    EventKind.OUTING: N_("Outings"),
    EventKind.PARTY: N_("Meals and parties"),
    EventKind.BREAKFAST: N_("Breakfasts"),
    EventKind.AFTERWORK: N_("After-works"),
    EventKind.CONFERENCE: N_("Conferences"),
    EventKind.TRAINING: N_("Courses"),
    EventKind.WORKSHOP: N_("Workshops"),
    EventKind.CLUB: N_("Clubs"),
    EventKind.COMMISSION: N_("Commissions"),
    EventKind.FAIR: N_("Fairs"),
    EventKind.VISIT: N_("Visits"),
    EventKind.WEBINAR: N_("Webinars"),
    EventKind.OTHER: N_("Other gatherings"),
}
_BUILT_IN_KINDS = {kind.value: kind for kind in EventKind}


def get_place_standing(state: RegistrationState, *, is_over: bool = False) -> PlaceStanding:
    """Return where a participant stands. Nobody waits any longer once the event ``is_over``."""
    if state is RegistrationState.WAITING and not is_over:
        return PlaceStanding.WAITING
    if state in OCCUPYING_STATES or state is RegistrationState.ABSENT:
        return PlaceStanding.CONFIRMED
    return PlaceStanding.NO_PLACE


def get_event_group(kind: EventKind) -> EventGroup:
    """Return the family of an event kind, ``GATHERING`` by default."""
    return _GROUPS.get(kind, EventGroup.GATHERING)


def is_kind_suited(kind: EventKind, member_kind: MemberKind) -> bool:
    """Return whether a built-in event kind is proposed to an association with such members."""
    if kind is EventKind.OTHER:
        return True
    if kind in CLUB_KINDS:
        return member_kind.has_persons
    return member_kind.has_organisations


def format_kind_plural(key: str, name: str) -> str:
    """Return the plural label of a built-in event kind; empty for a renamed or custom kind."""
    kind = _BUILT_IN_KINDS.get(key)
    if kind is None or name != _(kind.label):
        return ""
    return _(PLURALS[kind])


def build_kind_key(kind: EventKind, kind_id: int | None) -> str:
    """Build the unique key of an event kind: ``breakfast`` if built in, ``own-3`` if custom."""
    return kind.value if kind_id is None else f"{_CUSTOM_PREFIX}{kind_id}"


def parse_custom_kind_id(key: str) -> int | None:
    """Return the row id in the key of a custom event kind, or None for a built-in kind."""
    return int(key.removeprefix(_CUSTOM_PREFIX)) if key.startswith(_CUSTOM_PREFIX) else None


def local_time_to_utc(on: date, local_time: time, zone: str) -> datetime:
    """Convert a local date and time in an IANA zone to a UTC datetime.

    A time that occurs twice when the clocks go back is read as the first. Raises ``NonexistentTimeError`` for a time
    that the clocks skip.
    """
    local = datetime.combine(on, local_time, tzinfo=ZoneInfo(zone))
    utc_time = local.astimezone(UTC)
    if utc_time.astimezone(local.tzinfo).replace(tzinfo=None) != local.replace(tzinfo=None):
        raise NonexistentTimeError(
            N_("This time does not exist on that day, because the clocks go forward. Choose another time."),
        )
    return utc_time


def get_registration_day(registered_at: datetime, event_day: date, zone: str) -> date:
    """Return the day on which a place was taken: at the latest that of its event, whenever it was typed."""
    return min(event_day, registered_at.astimezone(ZoneInfo(zone)).date())


def count_free_places(capacity: int | None, states: Iterable[RegistrationState]) -> int | None:
    """Count the places left at an event, never below zero; None if the capacity is unlimited."""
    if capacity is None:
        return None
    return max(0, capacity - sum(state in OCCUPYING_STATES for state in states))


def can_promote_waiting(state: EventState, starts_at: datetime, now: datetime) -> bool:
    """Return whether a freed place goes to the waiting list.

    It does not once the event has started, because nobody could be notified in time.
    """
    return state is EventState.POSTPONED or (state is not EventState.CANCELLED and now < starts_at)


def compute_event_status(
    now: datetime,
    *,
    state: EventState,
    starts_at: datetime,
    ends_at: datetime,
    capacity: int | None,
    taken_count: int,
) -> EventStatus:
    """Compute an event's status at ``now`` from its state, then its hours, then its capacity."""
    if state in _STATUS_BY_STATE:
        return _STATUS_BY_STATE[state]
    if now >= ends_at:
        return EventStatus.HELD
    if now >= starts_at:
        return EventStatus.RUNNING
    if state is EventState.CLOSED:
        return EventStatus.CLOSED
    if capacity is not None and taken_count >= capacity:
        return EventStatus.FULL
    return EventStatus.OPEN
