"""Date the enrolments that a payment made, once that payment is corrected (docs/design/money.md#enrolments).

A later change by hand, or an order, would have enrolled the member on its own day if the payment had not.
"""

from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select

from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Due, Enrolment, OrderItem
from secretariat.features.dues.queries.due_states import DueState, select_received
from secretariat.features.dues.rules.pricing import put_holder_first
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.due_changes import redate_due, redate_enrolments
from secretariat.features.dues.service.price_backdating import (
    compute_family_price,
    has_one_price,
    load_enrollees_on,
    shift_amount,
)
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.models import InvoiceItem, Payment, Split, Transaction
from secretariat.features.ledger.queries.conditions import original_payment_id
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import FormerChoice


def follow_payment_date(unit: WriteUnit, due: Due, enrolments: Collection[Enrolment], paid_on: date) -> None:
    """Give some enrolments of a due the date of the payment that makes them, or that of an earlier change by hand."""
    dates = {enrolment: min(paid_on, _load_confirmation_date(unit, enrolment) or paid_on) for enrolment in enrolments}
    _move_enrolments(unit, due, dates)


def redate_own_dues(unit: WriteUnit, payment: Transaction, former_on: date) -> None:
    """Move the dues that took their date from a payment, because it enrolled their members."""
    session = unit.session
    open_on = load_first_unlocked_date(session)
    due_ids = select(Enrolment.due_id).filter_by(payment_id=payment.id)
    query = select(Due).where(Due.id.in_(due_ids), Due.id.not_in(select(InvoiceItem.receivable_id)))

    moved_ids = []
    for due in session.scalars(query.where(Due.called_on >= open_on)).all():
        own_enrolments = session.scalars(select(Enrolment).filter_by(due_id=due.id, payment_id=payment.id)).all()
        days = {due.called_on, due.renewed_on, *(enrolment.enrolled_on for enrolment in own_enrolments)}
        if former_on >= open_on and former_on in days:
            follow_payment_date(unit, due, own_enrolments, max(payment.paid_on, open_on))
            moved_ids.append(due.id)

    # A locked due keeps the date of its call.
    for due in session.scalars(query.where(Due.renewed_on == former_on, Due.id.not_in(moved_ids))).all():
        due.renewed_on = payment.paid_on if payment.paid_on < due.called_on else None
        redate_enrolments(unit, due, former_on, min(payment.paid_on, due.called_on))


def detach_changed_enrolments(unit: WriteUnit, *payments: Payment) -> None:
    """Date again the enrolments that were changed since a payment made them, if it no longer pays their due."""
    session = unit.session
    by_id: dict[int | None, Payment] = {payment.id: payment for payment in payments}
    query = (
        select(Due, Enrolment.payment_id)
        .join(Enrolment, Enrolment.due_id == Due.id)
        .where(
            Enrolment.payment_id.in_(by_id),
            ~Enrolment.is_from_payment,
            Enrolment.enrolled_on >= load_first_unlocked_date(session),
            Due.cancelled_on.is_(None),
            Due.origin != DuesOrigin.CALL,
            Due.id.not_in(select(InvoiceItem.receivable_id)),
        )
    )
    for due, payment_id in session.execute(query).unique().all():
        payment = by_id[payment_id]
        # What a lower price has turned into credit was still paid for this due.
        payers = select_received(original_payment_id()).where(Split.receivable_id == due.id)
        payers = payers.where(~Transaction.is_automatic, original_payment_id() >= payment.id)
        first_id = min(session.scalars(payers), default=None)
        if first_id != payment.id:
            _detach(unit, due, payment, None if first_id is None else unit.get(Transaction, first_id))


def _detach(unit: WriteUnit, due: Due, payment: Payment, next_payment: Transaction | None) -> None:
    sharers = load_records_by(unit.session, Enrolment.due_id, due.id)
    confirmed = {sharer: day for sharer in sharers if (day := _load_confirmation_date(unit, sharer))}
    own_enrolments = [sharer for sharer in sharers if sharer.payment_id == payment.id]

    if next_payment is not None:
        follow_payment_date(
            unit, due, own_enrolments, max(next_payment.paid_on, load_first_unlocked_date(unit.session))
        )
        for enrolment in own_enrolments:
            enrolment.payment_id = next_payment.id
        return

    dates = {enrolment: confirmed[enrolment] for enrolment in own_enrolments if enrolment in confirmed}
    joined_on = min(
        (sharer.enrolled_on for sharer in sharers if sharer not in own_enrolments and sharer.enrolled_on), default=None
    )
    if joined_on is not None and not confirmed:
        # The due starts with the relative who has joined it since, and these enrolments then end.
        dates = {enrolment: max(joined_on, enrolment.enrolled_on or joined_on) for enrolment in own_enrolments}

    _move_enrolments(unit, due, dates)
    for enrolment in own_enrolments:
        if enrolment in confirmed:
            enrolment.payment_id = None
        elif confirmed or joined_on is not None:
            enrolment.is_from_payment = True  # only a relative on the same due was changed or added


def _load_confirmation_date(unit: WriteUnit, enrolment: Enrolment) -> date | None:
    """Load the first day on which an enrolment was changed by hand or ordered online, if it was."""
    since = enrolment.enrolled_on or date.min
    of_enrolment = {"party_id": enrolment.party_id, "year": enrolment.year}
    changed = select(func.min(FormerChoice.changed_on)).filter_by(**of_enrolment)
    ordered = select(func.min(OrderItem.ordered_on)).filter_by(**of_enrolment, is_refunded=False)
    queries = (changed.where(FormerChoice.changed_on >= since), ordered.where(OrderItem.ordered_on >= since))
    return min(filter(None, map(unit.session.scalar, queries)), default=None)


def _move_enrolments(unit: WriteUnit, due: Due, dates: Mapping[Enrolment, date]) -> None:
    """Give other dates to some enrolments of a due. Its own date, its amount on each day and its holder follow."""
    due_on = due.renewed_on or due.called_on
    sharers = load_records_by(unit.session, Enrolment.due_id, due.id)
    former = {sharer.party_id: sharer.enrolled_on or due_on for sharer in sharers}
    new = former | {enrolment.party_id: day for enrolment, day in dates.items()}
    if new == former:
        return

    if min(new.values()) != min(former.values()):
        redate_due(unit, due, due_on, min(new.values()))
    for sharer in sharers:
        sharer.enrolled_on = new[sharer.party_id]
    if len({*former.values()}) == len({*new.values()}) == 1:
        return

    unit.session.flush()
    repricing = Repricing(unit, sharers[0].year, new.keys(), is_mistake=True)
    for state in repricing.list_states(new.keys() & repricing.members.keys()):
        holder = put_holder_first(state.enrollees)[0]
        if holder.party_id != due.party_id:
            linked = [sharer for sharer in sharers if sharer.is_from_payment]
            repricing.make_holder(holder.party_id)
            repricing.apply(accept_changes)
            for sharer in linked:
                sharer.is_from_payment = True
        _move_shares(unit, repricing, state, former, new)


def _move_shares(
    unit: WriteUnit, repricing: Repricing, state: DueState, former: Mapping[int, date], new: Mapping[int, date]
) -> None:
    """Let what each member adds to a shared due count from her new date; the dates are by party id."""
    prices = repricing.prices
    if state.tax or not has_one_price(prices, state.enrollees[0]):
        return

    def compute_price(dates: Mapping[int, date], day: date) -> Decimal:
        day = max(day, min(dates.values()))
        members = [member for member in put_holder_first(state.enrollees) if dates[member.party_id] <= day]
        chosen_on = max(day, prices.terms.starts_on)
        members = load_enrollees_on(unit, members, prices.terms.year, chosen_on)
        others = load_enrollees_on(unit, repricing.list_relatives(state), prices.terms.year, chosen_on)
        return compute_family_price(prices, members, others) if members else ZERO

    moved = ZERO
    for day in sorted(day for day in {*former.values(), *new.values()} if day >= min(new.values())):
        if part := compute_price(new, day) - compute_price(former, day) - moved:
            shift_amount(unit, state.due, part, day)
            moved += part
