"""The words of events and what follows from them: places, waiting list, state on the day (domain 10.3)."""

from __future__ import annotations

import enum
from collections.abc import Iterable
from datetime import UTC, date, datetime, time
from zoneinfo import ZoneInfo

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, Labelled


class EventKind(Labelled):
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
    """The families of kinds that share a colour and a filter."""

    GATHERING = "gathering"
    TRAINING = "training"
    CLUB = "club"
    BODY = "body"


class EventMode(enum.StrEnum):
    ON_SITE = "on_site"
    REMOTE = "remote"
    HYBRID = "hybrid"


class EventState(enum.StrEnum):
    """What was decided about an event; full, running and held by the clock are :class:`EventStatus`."""

    DRAFT = "draft"
    OPEN = "open"
    CLOSED = "closed"
    HELD = "held"
    POSTPONED = "postponed"
    CANCELLED = "cancelled"


class EventStatus(enum.StrEnum):
    """What an event is at one instant, seen from its state, its hours and its places."""

    DRAFT = "draft"
    OPEN = "open"
    FULL = "full"
    CLOSED = "closed"
    RUNNING = "running"
    HELD = "held"
    POSTPONED = "postponed"
    CANCELLED = "cancelled"


class RegistrationState(Labelled):
    REGISTERED = "registered", N_("Registered")
    WAITING = "waiting", N_("On the waiting list")
    CONFIRMED = "confirmed", N_("Confirmed")
    CANCELLED = "cancelled", N_("Registration cancelled")
    PRESENT = "present", N_("Present")
    ABSENT = "absent", N_("Absent")
    EXCUSED = "excused", N_("Excused")


class ImpossibleTime(Refusal):
    """The clocks jump over this hour on this day."""


# Who takes one of the places (domain 10.3).
TAKES_A_PLACE = frozenset({RegistrationState.REGISTERED, RegistrationState.CONFIRMED, RegistrationState.PRESENT})
# Who had a place and did not give it back in time owes its price.
CHARGED = TAKES_A_PLACE | {RegistrationState.ABSENT}
EXPECTED = frozenset({RegistrationState.REGISTERED, RegistrationState.CONFIRMED})
# Never counted among the events of a year: not certain, given up, or waiting for a new date.
NOT_COUNTED = frozenset({EventState.DRAFT, EventState.CANCELLED, EventState.POSTPONED})
TAKES_REGISTRATIONS = frozenset({EventState.DRAFT, EventState.OPEN, EventState.POSTPONED})

_GROUPS = {
    EventKind.TRAINING: EventGroup.TRAINING,
    EventKind.WORKSHOP: EventGroup.TRAINING,
    EventKind.CLUB: EventGroup.CLUB,
    EventKind.VISIT: EventGroup.CLUB,
    EventKind.FAIR: EventGroup.CLUB,
    EventKind.COMMISSION: EventGroup.BODY,
}
_FIXED = {
    EventState.DRAFT: EventStatus.DRAFT,
    EventState.HELD: EventStatus.HELD,
    EventState.POSTPONED: EventStatus.POSTPONED,
    EventState.CANCELLED: EventStatus.CANCELLED,
}


def group_of(kind: EventKind) -> EventGroup:
    """The family a kind belongs to; what has no family of its own is a gathering."""
    return _GROUPS.get(kind, EventGroup.GATHERING)


def instant(on: date, at: time, zone: str) -> datetime:
    """The instant (UTC) of a local date and hour in an IANA zone.

    An hour that comes twice when the clocks go back is the first of the two; one that they jump over is
    refused with :class:`ImpossibleTime`.
    """
    local = datetime.combine(on, at, tzinfo=ZoneInfo(zone))
    found = local.astimezone(UTC)
    if found.astimezone(local.tzinfo).replace(tzinfo=None) != local.replace(tzinfo=None):
        raise ImpossibleTime(
            N_("On that day the clocks go forward over this hour: choose an hour before or after."),
        )
    return found


def free_places(capacity: int | None, states: Iterable[RegistrationState]) -> int | None:
    """How many places are left, never below zero; nothing when the number of places is not limited."""
    if capacity is None:
        return None
    return max(0, capacity - sum(state in TAKES_A_PLACE for state in states))


def gives_places(state: EventState, starts_at: datetime, now: datetime) -> bool:
    """Whether a place that is freed goes to who waits: once an event has begun, nobody would be told in time."""
    return state is EventState.POSTPONED or (state is not EventState.CANCELLED and now < starts_at)


def status_at(
    now: datetime,
    *,
    state: EventState,
    starts_at: datetime,
    ends_at: datetime,
    capacity: int | None,
    taken_count: int,
) -> EventStatus:
    """What an event is at ``now``: a decision (draft, cancelled…) first, then the hour, then the places."""
    if state in _FIXED:
        return _FIXED[state]
    if now >= ends_at:
        return EventStatus.HELD
    if now >= starts_at:
        return EventStatus.RUNNING
    if state is EventState.CLOSED:
        return EventStatus.CLOSED
    return EventStatus.FULL if capacity is not None and taken_count >= capacity else EventStatus.OPEN
