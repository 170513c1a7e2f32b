"""Build the notices that follow an action which affects events."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import time
from zoneinfo import ZoneInfo

from sqlalchemy import func, or_, select, tuple_

from secretariat.core.i18n import ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.date_warnings import format_date_warning
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.registrations import load_registration_states
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
    EXPECTED,
    OCCUPYING_STATES,
    EventState,
    RegistrationState,
    local_time_to_utc,
)
from secretariat.features.events.ticket_following import list_updated_event_ids
from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.queries.conditions import select_splits
from secretariat.features.members.queries.departures import find_departures

_STATES_TO_NOTIFY = EXPECTED | {RegistrationState.WAITING}


def build_events_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about an action's effect on events.

    Covers questionable dates, ticket payments in a locked period, participants to notify, overbooking, and departing
    members who are still registered.
    """
    yield from _build_date_notices(unit)
    yield from _build_late_booking_notices(unit)
    yield from _build_notification_reminders(unit)
    yield from _build_overbooking_notices(unit)
    yield from _build_departure_notices(unit)


def _build_date_notices(unit: WriteUnit) -> Iterator[str]:
    for event_id in unit.find_changed_rows(Event, "starts_at"):
        event = unit.get(Event, event_id)
        zone = ZoneInfo(event.time_zone)
        day = event.starts_at.astimezone(zone).date()
        today = unit.now.astimezone(zone).date()
        if warning := format_date_warning(day, today, association_queries.load_territory(unit.session)):
            yield warning


def _build_late_booking_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice if imported ticket payments are dated in the locked period, and so count from a later date."""
    bulk_inserts = [
        Transaction.id.between(change.first_id, change.last_id)
        for change in unit.row_changes
        if change.table == Transaction.__tablename__ and change.operation == "block"
    ]
    if not bulk_inserts:
        return

    query = select_splits(func.count(), func.min(Transaction.booked_on))
    query = query.join(Registration, Registration.receivable_id == Split.receivable_id)
    query = query.where(or_(*bulk_inserts), Transaction.booked_on > Transaction.paid_on)
    count, day = unit.session.execute(query).one()
    if count:
        yield ngettext(
            "{count} payment is dated in a locked period. It enters the accounts on {date}.",
            "{count} payments are dated in a locked period. They enter the accounts on {date}.",
            count,
            date=format_short_date(day),
        )


def _build_notification_reminders(unit: WriteUnit) -> Iterator[str]:
    """Yield a reminder for each coming event that was moved, called off or reinstated while people are registered."""
    changed_ids = set(list_updated_event_ids(unit, Event.list_announced_columns()))
    for event_id, (before, after) in unit.find_changed_rows(Event, "state").items():
        if before and (before["state"] in CALLED_OFF_STATES or after["state"] in CALLED_OFF_STATES):
            changed_ids.add(event_id)

    for event_id in sorted(changed_ids):
        count = sum(state in _STATES_TO_NOTIFY for state in load_registration_states(unit.session, event_id))
        if count and unit.get(Event, event_id).ends_at > unit.now:
            yield ngettext(
                "Remember to notify {count} registered person.",
                "Remember to notify the {count} registered people.",
                count,
            )


def _build_overbooking_notices(unit: WriteUnit) -> Iterator[str]:
    for event_id in unit.find_changed_rows(Event, "capacity"):
        capacity = unit.get(Event, event_id).capacity
        count = sum(state in OCCUPYING_STATES for state in load_registration_states(unit.session, event_id))
        if capacity is not None and count > capacity:
            yield ngettext(
                "{count} person is registered for {places}.",
                "{count} people are registered for {places}.",
                count,
                places=ngettext("{count} place", "{count} places", capacity),
            )


def _build_departure_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice if members or contacts who leave are still registered for later events."""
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
