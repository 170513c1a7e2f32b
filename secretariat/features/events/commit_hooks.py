"""Provide the commit hooks of events: the receivables of places, and notices after an action."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import time
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, or_, select, tuple_

from secretariat.core.i18n import ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.date_warnings import format_date_warning
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.events import load_registration_states
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
    EXPECTED,
    OCCUPYING_STATES,
    EventState,
    RegistrationState,
    local_time_to_utc,
)
from secretariat.features.ledger.models import ReceivableAdjustment, Split, TicketReceivable, Transaction
from secretariat.features.ledger.queries.allocations import select_splits
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST
from secretariat.features.members.commit_hooks import find_departures

# The columns of a registration, then of an event, on which the receivable of a place depends.
_BOOKED_COLUMNS = frozenset(
    column.key
    for column in (
        Registration.state,
        Registration.price,
        Registration.name,
        Registration.organisation_name,
        Registration.person_id,
        Registration.organisation_id,
    )
)
_BOOKED_EVENT_COLUMNS = [
    column.key for column in (Event.state, Event.starts_at, Event.ends_at, Event.title, Event.kind)
]
_MAX_SPANS = 100  # beyond this, one range of ids is cheaper
_STATES_TO_NOTIFY = EXPECTED | {RegistrationState.WAITING}


def update_tickets_before_commit(unit: WriteUnit) -> None:
    """Correct what places owe after an action, an undo or a redo that changed registrations, events or payments."""
    first_new_change = len(unit.row_changes)
    changed_places = _find_changed_places(unit)
    paid_ids = _find_places_with_moved_money(unit)
    if changed_places is None and not paid_ids:
        return

    from secretariat.features.events.ticket_ledger import TicketLedger  # every action comes here, and few need it

    ledger = TicketLedger(unit)
    if changed_places is not None:
        ledger.sync(changed_places)
    if paid_ids:
        ledger.date_debts(paid_ids)
        ledger.limit_kept_amounts(_find_receivables_with_kept_amounts(unit, paid_ids))

    # The corrections belong to the same undo step as the action.
    if unit.journal_entry_id is not None:
        unit.append_to_journal(unit.journal_entry_id, unit.row_changes[first_new_change:])


def _find_changed_places(unit: WriteUnit) -> ColumnElement[bool] | None:
    """Return a filter on the registrations that an action affected, or None if none has a price or a receivable."""
    spans = []
    for change in unit.row_changes:
        if change.table != Registration.__tablename__:
            continue
        if change.operation == "block" or not _BOOKED_COLUMNS.isdisjoint(change.after or ()):
            spans.append(Registration.id.between(change.first_id, change.last_id))
    event_ids = _list_updated_event_ids(unit, _BOOKED_EVENT_COLUMNS)
    if not (spans or event_ids):
        return None

    if len(spans) > _MAX_SPANS:
        ids = unit.list_changed_ids(Registration)
        spans = [Registration.id.between(min(ids), max(ids))]

    changed = or_(Registration.event_id.in_(event_ids), *spans)
    priced = select(Registration.id).where(changed, (Registration.price > 0) | Registration.receivable_id.is_not(None))
    if unit.session.scalar(priced.limit(1)) is None:
        return None
    return changed


def _list_updated_event_ids(unit: WriteUnit, columns: Iterable[str]) -> list[int]:
    """List the events that existed before the action and in which it changed one of ``columns``."""
    return [event_id for event_id, (before, _after) in unit.find_changed_rows(Event, *columns).items() if before]


def _find_places_with_moved_money(unit: WriteUnit) -> set[int]:
    """Return the receivable ids of the places whose payments an action may have changed."""
    if not any(change.table in (Transaction.__tablename__, Split.__tablename__) for change in unit.row_changes):
        return set()

    # Places inserted in bulk are dated as they are made.
    ids = {
        change.first_id
        for change in unit.row_changes
        if change.table == TicketReceivable.__tablename__ and change.operation != "block"
    }
    if not ids:
        return set()

    query = select(TicketReceivable.id).where(TicketReceivable.id.between(min(ids), max(ids)))
    return set(unit.session.scalars(query)) & ids


def _find_receivables_with_kept_amounts(unit: WriteUnit, ids: set[int]) -> list[int]:
    """Return the places where the association keeps more than is still overpaid."""
    query = select(TicketReceivable.id).join(
        ReceivableAdjustment, ReceivableAdjustment.receivable_id == TicketReceivable.id
    )
    query = query.where(TicketReceivable.id.between(min(ids), max(ids)), ~ReceivableAdjustment.is_automatic)
    kept = query.group_by(TicketReceivable.id).having(func.sum(ReceivableAdjustment.amount) > 0).subquery()

    balances = BalanceSql(TicketReceivable, LATEST, TicketReceivable.id.in_(select(kept.c.id)))
    return list(unit.session.scalars(balances.select(TicketReceivable.id).where(balances.balance > 0)))


def build_events_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about an action's effect on events.

    Covers questionable dates, participants to notify, overbooking, and departing members who are still registered.
    """
    yield from _build_date_notices(unit)
    yield from _build_late_booking_notices(unit)
    yield from _build_notification_reminders(unit)
    yield from _build_overbooking_notices(unit)
    yield from _build_departure_notices(unit)


def _build_notification_reminders(unit: WriteUnit) -> Iterator[str]:
    """Yield a reminder for each coming event that was moved, called off or reinstated while people are registered."""
    changed_ids = set(_list_updated_event_ids(unit, Event.list_announced_columns()))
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


def _build_late_booking_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice if imported ticket payments are dated in the locked period, and so count from a later date."""
    blocks = [
        Transaction.id.between(change.first_id, change.last_id)
        for change in unit.row_changes
        if change.table == Transaction.__tablename__ and change.operation == "block"
    ]
    if not blocks:
        return

    query = select_splits(func.count(), func.min(Transaction.booked_on))
    query = query.join(Registration, Registration.receivable_id == Split.receivable_id)
    count, day = unit.session.execute(query.where(or_(*blocks), Transaction.booked_on > Transaction.paid_on)).one()
    if count:
        yield ngettext(
            "{count} payment is dated in a locked period. It enters the accounts on {date}.",
            "{count} payments are dated in a locked period. They enter the accounts on {date}.",
            count,
            date=format_short_date(day),
        )


def _build_date_notices(unit: WriteUnit) -> Iterator[str]:
    for event_id in unit.find_changed_rows(Event, "starts_at"):
        event = unit.get(Event, event_id)
        zone = ZoneInfo(event.time_zone)
        day = event.starts_at.astimezone(zone).date()
        today = unit.now.astimezone(zone).date()
        if warning := format_date_warning(day, today, association_queries.load_territory(unit.session)):
            yield warning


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
