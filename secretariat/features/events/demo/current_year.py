"""Generate the year's demo events, with attendance for past ones and registrations for upcoming ones."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from random import Random
from typing import NamedTuple
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.demo.association_profiles import METROPOLE, DemoProfile
from secretariat.demo.event_and_assembly_dates import SERIES, DemoEventSeries, schedule_events
from secretariat.features.events.commands import BulkEvent, BulkRegistration, EventFields
from secretariat.features.events.rules import CHARGED_STATES, EventKind, EventMode, EventState, RegistrationState

_LOOKAHEAD = timedelta(days=50)
_GUEST_PRICES = {"breakfast": 15, "afterwork": 10, "workshop": 45}
"""Guest prices in euros for the kinds of event that are free for members."""


class DemoAttendee(NamedTuple):
    """Hold a person who may be registered for demo events."""

    person_id: int
    organisation_id: int
    name: str
    organisation_name: str
    email: str


def generate_demo_events(
    random: Random, profile: DemoProfile, today: date, guests: Sequence[DemoAttendee], city: str, *, has_one_today: bool
) -> list[BulkEvent]:
    """Generate ``profile.events`` events for this year and, near its end, the first ones of the next."""
    dates = schedule_events(profile, today.year, profile.events)
    if has_one_today:  # so that check-in and the dashboard have something to show
        dates.remove(min((entry for entry in dates if entry[1] is SERIES[0]), key=lambda entry: abs(entry[0] - today)))
        dates = sorted([(today, SERIES[0]), *dates], key=lambda entry: entry[0])
    dates += (
        entry for entry in schedule_events(profile, today.year + 1, profile.events) if entry[0] <= today + _LOOKAHEAD
    )
    return [_generate_event(random, profile, index, *entry, today, guests, city) for index, entry in enumerate(dates)]


def record_last_training_attendance(app: Application, today: date) -> None:
    """Record full attendance at the year's last training, except for one person who left at noon."""
    past_events = [row for row in app.events.year_rows(today.year) if row.starts_on < today and row.counts.present > 1]
    for event in [row for row in past_events if row.kind is EventKind.TRAINING][-1:]:
        detail = app.attendance.detail(event.id)
        present_ids = [row.id for row in detail.people if row.state is RegistrationState.PRESENT]
        for rank, hours in enumerate(detail.begun):
            app.attendance.record_attendance(event.id, present_ids[bool(rank) :], [hours], is_present=True)


def build_series_event(profile: DemoProfile, series: DemoEventSeries, day: date, city: str) -> EventFields:
    """Build the details of one event of a series, without prices."""
    is_filmed = series.kind in (EventKind.BREAKFAST, EventKind.CLUB, EventKind.CONFERENCE)
    mode = EventMode.HYBRID if is_filmed else EventMode.ON_SITE if series.room else EventMode.REMOTE
    return EventFields(
        title=series.format_title(day),
        kind=series.kind,
        starts_on=day,
        starts=series.starts,
        ends_on=day,
        ends=(datetime.combine(day, series.starts) + timedelta(minutes=series.minutes)).time(),
        mode=mode,
        place=profile.localize(series.room),
        city=city if series.room else "",
        link="https://visio.example/rencontre" if mode is not EventMode.ON_SITE else "",
        capacity=series.capacity,
    )


def estimate_max_attendance(profile: DemoProfile, details: EventFields) -> int:
    """Return an event's highest plausible attendance, from its capacity and the association's size."""
    capacity = details.capacity or 200
    return min(capacity, max(20, min(capacity, 160) * profile.members // METROPOLE.members))


def _generate_event(
    random: Random,
    profile: DemoProfile,
    index: int,
    day: date,
    series: DemoEventSeries,
    today: date,
    guests: Sequence[DemoAttendee],
    city: str,
) -> BulkEvent:
    is_free = series.kind not in (EventKind.TRAINING, EventKind.CONFERENCE)
    guest_price_euros = _GUEST_PRICES.get(series.kind, 0) if day < today else 0
    is_euro = profile.currency == "EUR"
    details = replace(
        build_series_event(profile, series, day, city),
        member_price=Decimal(0) if is_free else Decimal(25 if is_euro else 3_000),
        guest_price=Decimal(guest_price_euros if is_euro else 120 * guest_price_euros)
        if is_free
        else Decimal(60 if is_euro else 7_000),
    )
    is_past = day < today
    return BulkEvent(
        details=details,
        state=EventState.HELD if is_past else EventState.OPEN,
        registrations=_generate_registrations(random, profile, details, day, today, guests),
        uid=f"demonstration-{day.year}-{index:03d}@secretariat.example",
    )


def _generate_registrations(
    random: Random, profile: DemoProfile, details: EventFields, day: date, today: date, guests: Sequence[DemoAttendee]
) -> tuple[BulkRegistration, ...]:
    zone = ZoneInfo(profile.time_zone)
    max_count = min(estimate_max_attendance(profile, details), len(guests))
    nearness = 1.0 if day <= today else max(0.1, 1 - (day - today).days / 120)
    count = max(2, int(max_count * nearness * random.uniform(0.45, 0.95)))
    attendees = random.sample(list(guests), k=min(count, len(guests)))
    registered = datetime.combine(min(day, today) - timedelta(days=random.randint(3, 30)), time(10), zone)
    rows = []
    for position, guest in enumerate(attendees):
        state, arrived = RegistrationState.REGISTERED, None
        chance = random.random()
        if day < today:
            state = (
                RegistrationState.PRESENT
                if chance < 0.84
                else RegistrationState.EXCUSED
                if chance < 0.91
                else RegistrationState.ABSENT
            )
        elif chance < 0.05:
            state = RegistrationState.EXCUSED
        has_meal_option = details.kind is EventKind.TRAINING and position % 5 == 2
        if state is RegistrationState.PRESENT:
            arrived = datetime.combine(day, details.starts, zone) - timedelta(minutes=random.randint(0, 20))
        rows.append(
            copy_fields(
                BulkRegistration,
                guest,
                state=state,
                registered_at=(registered + timedelta(minutes=7 * position)).astimezone(UTC),
                arrived_at=arrived.astimezone(UTC) if arrived else None,
                paid_on=registered.date() if state in CHARGED_STATES and (day < today or position % 4) else None,
                options={"Repas": "sans gluten" if position % 3 else "végétarien"} if has_meal_option else None,
            )
        )
    return tuple(rows)
