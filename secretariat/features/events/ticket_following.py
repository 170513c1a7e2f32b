"""Keep what the places of events owe in step with each action, before it is committed."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy import ColumnElement, func, or_, select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.models import Event, Registration
from secretariat.features.ledger.models import ReceivableAdjustment, Split, TicketReceivable, Transaction
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST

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
    column.key for column in (Event.state, Event.starts_at, Event.ends_at, Event.title, Event.kind, Event.taxation)
]
_MAX_SPANS = 100  # beyond this, one range of ids is cheaper


def update_tickets(unit: WriteUnit) -> None:
    """Correct what places owe after an action, an undo or a redo that changed registrations, events or payments."""
    changed_places = _find_changed_places(unit)
    paid_ids = _find_places_with_moved_money(unit)
    if changed_places is None and not paid_ids:
        return

    from secretariat.features.events.ticket_ledger import TicketLedger  # every payment comes here, and few need it

    ledger = TicketLedger(unit)
    if changed_places is not None:
        ledger.sync(changed_places)
    if paid_ids:
        ledger.date_debts(paid_ids)
        ledger.limit_kept_amounts(_find_receivables_with_kept_amounts(unit, paid_ids))


def reprice_places(unit: WriteUnit) -> None:
    """Correct the price of places after an action that changed whether dues were late when they were taken."""
    # Every change of an event comes to this module, and few need these.
    from secretariat.features.events.queries.late_dues import find_places_affected_by_payments
    from secretariat.features.events.queries.tickets import late_pay_as_guests

    if not late_pay_as_guests(unit.session):
        return
    places = find_places_affected_by_payments(unit)
    if not places:
        return

    from secretariat.features.events.service.repricing import follow_dues_status

    follow_dues_status(unit, places)


def _find_changed_places(unit: WriteUnit) -> ColumnElement[bool] | None:
    """Return a filter on the registrations that an action affected, or None if none has a price or a receivable."""
    spans = []
    for change in unit.row_changes:
        if change.table != Registration.__tablename__:
            continue
        is_bulk_write = change.operation == "block"  # its columns are not recorded
        if is_bulk_write or not _BOOKED_COLUMNS.isdisjoint(change.after or ()):
            spans.append(Registration.id.between(change.first_id, change.last_id))
    event_ids = list_updated_event_ids(unit, _BOOKED_EVENT_COLUMNS)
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


def list_updated_event_ids(unit: WriteUnit, columns: Iterable[str]) -> list[int]:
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
    from secretariat.features.events.queries.tickets import IS_MANUAL_ADJUSTMENT  # few actions come here

    query = select(TicketReceivable.id).join(
        ReceivableAdjustment, ReceivableAdjustment.receivable_id == TicketReceivable.id
    )
    query = query.where(TicketReceivable.id.between(min(ids), max(ids)), IS_MANUAL_ADJUSTMENT)
    kept = query.group_by(TicketReceivable.id).having(func.sum(ReceivableAdjustment.amount) > 0).subquery()

    balances = BalanceSql(TicketReceivable, LATEST, TicketReceivable.id.in_(select(kept.c.id)))
    return list(unit.session.scalars(balances.select(TicketReceivable.id).where(balances.balance > 0)))
