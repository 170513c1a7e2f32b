"""Provide the commit hooks of events: notices after an action, and the check of locked ticket payments."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import time
from zoneinfo import ZoneInfo

from sqlalchemy import func, or_, select, tuple_

from secretariat.core.i18n import ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.commit_hooks import check_external_payments_unlocked
from secretariat.features.association import queries as association_queries
from secretariat.features.association.date_warnings import format_date_warning
from secretariat.features.events import queries
from secretariat.features.events.models import Event, Registration, RegistrationPayment
from secretariat.features.events.rules import (
    EXPECTED,
    OCCUPYING_STATES,
    EventState,
    RegistrationState,
    local_time_to_utc,
)
from secretariat.features.members.commit_hooks import find_departures

_CALLED_OFF = frozenset({EventState.CANCELLED, EventState.POSTPONED})
_STATES_TO_NOTIFY = EXPECTED | {RegistrationState.WAITING}


def check_ticket_payments_unlocked(unit: WriteUnit) -> None:
    """Raise ``UserError`` if a unit of work changes ticket payments in a locked accounting period."""
    check_external_payments_unlocked(unit, RegistrationPayment)


def build_events_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about an action's effect on events.

    Covers questionable dates, participants to notify, overbooking, and departing members who are still registered.
    """
    yield from _build_date_notices(unit)
    moved = {
        id_
        for id_, (before, _after) in unit.find_changed_rows(Event, *Event.list_announced_columns()).items()
        if before
    }
    moved |= {
        id_
        for id_, (before, after) in unit.find_changed_rows(Event, "state").items()
        if before and not _CALLED_OFF.isdisjoint((before["state"], after["state"]))
    }
    for event_id in sorted(moved):
        count = sum(state in _STATES_TO_NOTIFY for state in queries.load_registration_states(unit.session, event_id))
        if count and unit.get(Event, event_id).ends_at > unit.now:
            yield ngettext(
                "{count} registered person does not know it yet: tell them.",
                "{count} registered people do not know it yet: tell them.",
                count,
            )
    for event_id in unit.find_changed_rows(Event, "capacity"):
        capacity = unit.get(Event, event_id).capacity
        count = sum(state in OCCUPYING_STATES for state in queries.load_registration_states(unit.session, event_id))
        if capacity is not None and count > capacity:
            yield ngettext(
                "{count} person is registered for {places}.",
                "{count} people are registered for {places}.",
                count,
                places=ngettext("{count} place", "{count} places", capacity),
            )
    yield from _build_departure_notices(unit)


def _build_date_notices(unit: WriteUnit) -> Iterator[str]:
    for event_id in unit.find_changed_rows(Event, "starts_at"):
        event = unit.get(Event, event_id)
        zone = ZoneInfo(event.time_zone)
        day, today = event.starts_at.astimezone(zone).date(), unit.now.astimezone(zone).date()
        if warning := format_date_warning(day, today, association_queries.load_territory(unit.session)):
            yield warning


def _build_departure_notices(unit: WriteUnit) -> Iterator[str]:
    departures = find_departures(unit)
    if departures is None:
        return
    since = local_time_to_utc(departures.on, time(), association_queries.load_time_zone(unit.session))
    query = (
        select(func.count())
        .select_from(Registration)
        .join(Event, Event.id == Registration.event_id)
        .where(
            Event.starts_at >= max(since, unit.now),
            Event.state != EventState.CANCELLED,
            Registration.state.in_(_STATES_TO_NOTIFY),
            or_(
                Registration.organisation_id.in_(departures.members),
                Registration.person_id.in_(departures.members),
                tuple_(Registration.person_id, Registration.organisation_id).in_(departures.contacts),
            ),
        )
    )
    if count := unit.session.scalar(query):
        yield ngettext(
            "{count} registration for a coming event remains.", "{count} registrations for coming events remain.", count
        )
