"""Make the places already taken follow a change of an event's prices, or of a member's dues.

See docs/design/money.md#tickets.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.service.later_payments import resplit_payments
from secretariat.features.dues.service.repriced_places import complete_places
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.late_dues import AffectedPlace
from secretariat.features.events.queries.tickets import (
    IS_MANUAL_ADJUSTMENT,
    load_event_prices,
    load_place_price_categories,
)
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.tickets import ZERO, EventPrices, ParticipantPriceCategory, PriceSource
from secretariat.features.events.ticket_ledger import TicketLedger
from secretariat.features.ledger.invoicing import credit_active_invoice
from secretariat.features.ledger.models import ReceivableAdjustment, TicketReceivable
from secretariat.features.ledger.queries.invoices import load_invoiced_receivable_ids
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST

_MAX_NAMES = 8


class _PriceChange(NamedTuple):
    place: Registration
    price: Decimal
    is_fixed: bool  # offered, or priced by hand or by an order


class _SortedChanges(NamedTuple):
    following: list[_PriceChange]  # these take the new price
    protected: list[_PriceChange]  # paid or invoiced: the user decides
    fixed: list[_PriceChange]  # these keep their price


def reprice_places(unit: WriteUnit, former_prices: Mapping[Event, EventPrices]) -> None:
    """Give the events' new prices to their unpaid places, and ask once about those that are paid or invoiced."""
    session = unit.session
    session.flush()
    changes: list[_PriceChange] = []
    for event, former in former_prices.items():
        changes += _iter_changes(session, event, former)
    if changes:
        _apply_changes(unit, changes)


def follow_dues_status(unit: WriteUnit, places: Sequence[AffectedPlace]) -> None:
    """Switch places between the member and guest prices, as the dues now stand on the day of their registration.

    The user is asked about those that are paid or invoiced, and about all that go up unless she is undoing.
    """
    places_by_event: dict[int, list[Registration]] = defaultdict(list)
    for affected in places:
        places_by_event[affected.place.event_id].append(affected.place)

    changes: list[_PriceChange] = []
    for event_id, event_places in places_by_event.items():
        changes += _iter_status_changes(unit.session, unit.get(Event, event_id), event_places)

    # A price may differ for another reason, such as a rule adopted since: paying must never raise it.
    more_ids = {affected.place.id for affected in places if affected.has_paid_more}
    less_ids = {affected.place.id for affected in places if affected.has_paid_less}
    lowered = [change for change in changes if change.price < change.place.price and change.place.id in more_ids]
    raised = [change for change in changes if change.price > change.place.price and change.place.id in less_ids]

    if lowered:
        reason = _("The dues were up to date on the day of registration ({names}).", names=_format_names(lowered))
        _apply_changes(unit, lowered, reason)
    if raised:
        reason = _("The dues were late on the day of registration ({names}).", names=_format_names(raised))
        # The payment may be about to be typed again, and these people were told their price.
        _apply_changes(unit, raised, reason, asks_for_all=unit.kind != "undo")


def _iter_status_changes(session: Session, event: Event, places: Sequence[Registration]) -> Iterator[_PriceChange]:
    """Yield the places of members who have the guest price though up to date, or the member price though late."""
    prices = load_event_prices(session, event)
    categories = load_place_price_categories(session, places, event, prices)
    waived_ids = _load_waived_ids(session, event.id)

    for place, category in zip(places, categories, strict=True):
        if category is ParticipantPriceCategory.GUEST or place.receivable_id in waived_ids:
            continue

        other_category = ParticipantPriceCategory.MEMBER
        if category is ParticipantPriceCategory.MEMBER:
            other_category = ParticipantPriceCategory.LATE
        answers = place.options or {}
        other_price = prices.compute_price(other_category, place.ticket_type, answers)
        price = prices.compute_price(category, place.ticket_type, answers)
        if place.price == other_price != price and _is_at_rate(place, prices, other_price):
            yield _PriceChange(place, price, is_fixed=False)


def _apply_changes(
    unit: WriteUnit, changes: Sequence[_PriceChange], reason: str = "", *, asks_for_all: bool = False
) -> None:
    """Save new prices, after asking about the protected places or all. ``reason`` opens the question and notices."""
    session = unit.session
    event_ids = sorted({change.place.event_id for change in changes})
    paid_ids, invoiced_ids = _load_protected_ids(session, event_ids)
    ledger = TicketLedger(unit)
    following, protected, unchanged = _reprice_cancelled_and_sort(ledger, changes, paid_ids | invoiced_ids)

    build_question = _build_question
    if asks_for_all:
        protected += following
        following = []
        build_question = _build_guest_price_question

    applies_to_protected = bool(protected) and chooses_alternative(build_question(session, protected, reason))
    if applies_to_protected:
        following += protected
    else:
        unchanged += protected

    if reason and (following or unchanged):
        unit.notices.append(reason)
    _announce(unit, following, len(unchanged))
    for place, price, _is_fixed in following:
        # A lower price gets its partial credit note when it is booked.
        if price > place.price and place.receivable_id is not None and place.receivable_id in invoiced_ids:
            credit_active_invoice(unit, unit.get(TicketReceivable, place.receivable_id), _("Price changed"))
        if place.state is RegistrationState.CANCELLED:
            ledger.correct_cancelled_price(place, price)
        place.price = price
    ledger.record_change(Registration.event_id.in_(event_ids))

    receivable_ids = [change.place.receivable_id for change in following]
    _resplit_payments(unit, receivable_ids)
    complete_places(unit, receivable_ids)


def _reprice_cancelled_and_sort(
    ledger: TicketLedger, changes: Sequence[_PriceChange], protected_ids: set[int]
) -> _SortedChanges:
    """Reprice the cancelled places that owe nothing, and sort the other changes by what is to be done with them."""
    result = _SortedChanges(following=[], protected=[], fixed=[])
    for change in changes:
        is_protected = change.place.receivable_id in protected_ids
        if change.place.state is RegistrationState.CANCELLED and ledger.was_owed_at_closing(change.place):
            # The accounts of an earlier year still show it, with the money that it had then.
            is_protected = ledger.has_had_money(change.place)
        elif change.place.state is RegistrationState.CANCELLED:
            # It owes nothing, but a tick on the attendance list may bring it back.
            if not (change.is_fixed or is_protected):
                change.place.price = change.price
            continue

        if change.is_fixed:
            result.fixed.append(change)
        elif is_protected:
            result.protected.append(change)
        else:
            result.following.append(change)
    return result


def _resplit_payments(unit: WriteUnit, receivable_ids: Sequence[int | None]) -> None:
    """Allocate again the automatically allocated payments of those who owe these places."""
    debts = unit.session.scalars(select(TicketReceivable).where(TicketReceivable.id.in_(receivable_ids))).all()
    if party_ids := {debt.party_id for debt in debts if debt.party_id is not None}:
        resplit_payments(unit, party_ids, min(debt.called_on for debt in debts))


def _iter_changes(session: Session, event: Event, former: EventPrices) -> Iterator[_PriceChange]:
    """Yield the places of an event whose own rate or options have a new price."""
    prices = load_event_prices(session, event)
    if prices == former:
        return

    # A ticket type or an option that is no longer sold keeps its price for those who took it.
    names = {name_key(ticket_choice.name) for ticket_choice in prices.ticket_choices}
    withdrawn = [ticket_choice for ticket_choice in former.ticket_choices if name_key(ticket_choice.name) not in names]
    prices = replace(prices, ticket_choices=(*prices.ticket_choices, *withdrawn))

    places = session.scalars(select(Registration).filter_by(event_id=event.id).order_by(Registration.id)).all()
    former_categories = load_place_price_categories(session, places, event, former)
    categories = load_place_price_categories(session, places, event, prices)
    waived_ids = _load_waived_ids(session, event.id)

    for place, former_category, category in zip(places, former_categories, categories, strict=True):
        answers = place.options or {}
        former_price = former.compute_price(former_category, place.ticket_type, answers)
        price = prices.compute_price(category, place.ticket_type, answers)
        if price not in (former_price, place.price):
            is_fixed = place.receivable_id in waived_ids or not _is_at_rate(place, former, former_price)
            yield _PriceChange(place, price, is_fixed)


def _is_at_rate(place: Registration, prices: EventPrices, rate: Decimal) -> bool:
    """Return whether the event's prices, which give ``rate`` for a place, are what set its price."""
    if place.price_source in (PriceSource.HAND, PriceSource.ORDER):
        return False

    # With a ticket type or an option that is gone, only the amount can tell.
    if not prices.lists_choices(place.ticket_type, place.options or {}):
        return place.price == rate
    return True


def _load_waived_ids(session: Session, event_id: int) -> set[int]:
    """Load the receivable ids of an event's places whose debt was given up, even in part."""
    query = (
        select(ReceivableAdjustment.receivable_id)
        .join(Registration, Registration.receivable_id == ReceivableAdjustment.receivable_id)
        .where(Registration.event_id == event_id, IS_MANUAL_ADJUSTMENT)
        .group_by(ReceivableAdjustment.receivable_id)
        .having(func.sum(ReceivableAdjustment.amount) < 0)
    )
    return set(session.scalars(query))


def _load_protected_ids(session: Session, event_ids: Sequence[int]) -> tuple[set[int], set[int]]:
    """Load the receivable ids of the places that are paid, even in part or by held cheques, and of those invoiced."""
    balances = BalanceSql(TicketReceivable, LATEST, TicketReceivable.event_id.in_(event_ids))
    rows = session.execute(balances.select(TicketReceivable.id, balances.paid + balances.settled, balances.held)).all()
    paid_ids = {id_ for id_, paid, held in rows if paid or held}

    return paid_ids, load_invoiced_receivable_ids(session, [row.id for row in rows])


def _format_names(changes: Sequence[_PriceChange]) -> str:
    names = sorted({change.place.name for change in changes})
    if len(names) > _MAX_NAMES:
        names[_MAX_NAMES:] = ["…"]
    return ", ".join(names)


def _build_question(session: Session, changes: Sequence[_PriceChange], reason: str) -> ActionQuestion:
    before, after = _format_totals(session, changes)
    text = ngettext(
        "{count} place is already paid or invoiced ({names}). Its price would go from {before} to {after}.",
        "{count} places are already paid or invoiced ({names}). Their total would go from {before} to {after}.",
        len(changes),
        names=_format_names(changes),
        before=before,
        after=after,
    )
    return ActionQuestion(
        title=_("Change the price of paid or invoiced places too?"),
        text=f"{reason} {text}".lstrip(),
        proposed=_("Keep the former price"),
        alternative=_("Apply the new price"),
    )


def _build_guest_price_question(session: Session, changes: Sequence[_PriceChange], reason: str) -> ActionQuestion:
    before, after = _format_totals(session, changes)
    text = ngettext(
        "{count} place would go from {before} to {after}.",
        "{count} places would go from {before} to {after} in all.",
        len(changes),
        before=before,
        after=after,
    )
    return ActionQuestion(
        title=_("Apply the guest price?"),
        text=f"{reason} {text}",
        proposed=_("Keep the former price"),
        alternative=_("Apply the new price"),
    )


def _announce(unit: WriteUnit, following: Sequence[_PriceChange], unchanged_count: int) -> None:
    if following:
        before, after = _format_totals(unit.session, following)
        notice = ngettext(
            "{count} place goes from {before} to {after}.",
            "{count} places go from {before} to {after} in all.",
            len(following),
            before=before,
            after=after,
        )
        unit.notices.append(notice)

    if unchanged_count:
        unit.notices.append(
            ngettext("{count} place keeps its price.", "{count} places keep their price.", unchanged_count)
        )


def _format_totals(session: Session, changes: Sequence[_PriceChange]) -> tuple[str, str]:
    currency = load_currency(session)
    before = sum((change.place.price for change in changes), ZERO)
    after = sum((change.price for change in changes), ZERO)
    return format_money(before, currency), format_money(after, currency)
