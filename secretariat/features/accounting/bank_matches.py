"""Keep stored bank matches and their payments consistent, even while bank statements are switched off."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain
from typing import Any

from sqlalchemy import ColumnElement, exists, func, select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import alias
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.models import BankLine, BankMatch
from secretariat.features.accounting.rules.bank_lines import REVERSAL_KINDS, MatchKind
from secretariat.features.association.models import Association
from secretariat.features.association.queries import add_switch_hint, load_first_unlocked_date, load_today
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_open_charges
from secretariat.features.dues.rules import split_payment
from secretariat.features.finance.models import DepositSlip, Payment, Refund
from secretariat.features.finance.mutations import reverse_payment
from secretariat.features.finance.queries.allocations import check_not_refunded
from secretariat.features.finance.rules import PaymentMethod

UNMATCH_ACTION = "bank.unmatch"
_BATCH_SIZE = 5_000


def redate_payment(unit: WriteUnit, payment: Payment, day: date) -> None:
    """Change the date on which a payment was received; later allocations keep their own dates."""
    first_refund = select(func.min(Refund.refunded_on)).where(Refund.payment_id == payment.id)
    day = min(day, unit.session.scalar(first_refund) or day)  # a payment cannot be later than its refund
    for allocation in _load_allocations(unit, [payment.id]):
        if allocation.begins_on is not None and allocation.ends_on != allocation.begins_on:
            allocation.begins_on = day if allocation.begins_on == payment.paid_on else max(allocation.begins_on, day)
            allocation.ends_on = allocation.ends_on and max(allocation.ends_on, day)
    same_day_refunds = select(func.sum(Refund.amount)).filter_by(payment_id=payment.id, refunded_on=payment.paid_on)
    if day < payment.paid_on and (refunded := unit.session.scalar(same_day_refunds)):  # credit until the refund
        unit.add(Allocation(payment_id=payment.id, amount=refunded, begins_on=day, ends_on=payment.paid_on))
    payment.paid_on = day


def apply_bank_date_to_payment(
    unit: WriteUnit, payment: Payment, kind: MatchKind, day: date, open_on: date
) -> date | None:
    """Move a payment or its reversal to the bank line's date, if neither date is locked.

    Only a transfer's date can move later. Returns the previous date, or None if nothing changed.
    """
    if kind is not MatchKind.PAYMENT:
        return _backdate_reversal(unit, payment, day) if day >= open_on else None
    typed_on, is_transfer = payment.paid_on, payment.method is PaymentMethod.TRANSFER
    if payment.cancelled_on or min(typed_on, day) < open_on or not (day < typed_on or (is_transfer and day > typed_on)):
        return None
    redate_payment(unit, payment, day)
    return typed_on


def apply_bank_date_to_deposit_slip(
    unit: WriteUnit, deposit_slip: DepositSlip, day: date, open_on: date
) -> date | None:
    """Move a deposit slip back to its bank line's date, if its cheques were received by then.

    Returns the previous date, or None if nothing changed.
    """
    receipt_dates = (
        select(func.min(Allocation.begins_on))
        .join(Payment)
        .where(Payment.slip_id == deposit_slip.id)
        .group_by(Payment.id)
    )
    typed_on = deposit_slip.deposited_on
    if not max([open_on, *unit.session.scalars(receipt_dates)]) <= day < typed_on:
        return None
    deposit_slip.deposited_on = day
    return typed_on


def restore_deposit_slip_date(unit: WriteUnit, deposit_slip: DepositSlip, typed_on: date) -> None:
    """Restore a deposit slip's entered date, unless one of its cheques was reversed since.

    A cheque's reversal must not predate its deposit.
    """
    if not unit.session.scalar(select(func.count(Payment.cancelled_on)).where(Payment.slip_id == deposit_slip.id)):
        deposit_slip.deposited_on = typed_on


def _backdate_reversal(unit: WriteUnit, payment: Payment, day: date) -> date | None:
    """Move a payment's reversal back to a date and return the previous date, or None if unchanged.

    Does nothing if the payment had other activity since, so that the change stays reversible.
    """
    allocations = _load_allocations(unit, [payment.id])
    since = [allocation.begins_on or date.max for allocation in allocations]
    since += unit.session.scalars(select(Refund.refunded_on).where(Refund.payment_id == payment.id))
    since += unit.session.scalars(select(DepositSlip.deposited_on).where(DepositSlip.id == payment.slip_id))
    typed_on = max(allocation.ends_on or date.min for allocation in allocations)
    if not max(since) < day < typed_on:
        return None
    _move_reversal_date(unit, payment, day)
    return typed_on


def _move_reversal_date(unit: WriteUnit, payment: Payment, day: date) -> None:
    allocations = _load_allocations(unit, [payment.id])
    ended_on = max(allocation.ends_on or date.min for allocation in allocations)
    for allocation in allocations:
        if allocation.ends_on == ended_on:
            allocation.ends_on = day


def restore_payment_date(unit: WriteUnit, payment: Payment, kind: MatchKind, typed_on: date) -> None:
    """Undo :func:`apply_bank_date_to_payment`; a payment since reversed or deposited keeps the bank's date."""
    if kind is not MatchKind.PAYMENT:
        _move_reversal_date(unit, payment, typed_on)
    elif payment.ending is None and payment.slip_id is None:
        redate_payment(unit, payment, typed_on)


def void_payments(unit: WriteUnit, payment_ids: Sequence[int], today: date) -> None:
    """Cancel payments as entered by mistake, so that they count on no date. Existing reasons are kept."""
    for start in range(0, len(payment_ids), _BATCH_SIZE):
        ids = payment_ids[start : start + _BATCH_SIZE]
        check_not_refunded(unit.session, ids)
        payments = {record.id: record for record in unit.session.scalars(select(Payment).where(Payment.id.in_(ids)))}
        allocations = _load_allocations(unit, ids)
        for payment in payments.values():
            payment.ending = None
            if payment.cancelled_on is None:
                payment.cancelled_on, payment.cancel_reason = today, _("Entered by mistake")
        for allocation in allocations:
            allocation.ends_on = allocation.begins_on or payments[allocation.payment_id].paid_on
        for allocation in allocations:
            if allocation.due_id is not None and payments[allocation.payment_id].party_id is None:
                unit.touch(unit.get(Due, allocation.due_id))  # the payment itself names no member


def reinstate_payment(unit: WriteUnit, payment: Payment, amount: Decimal) -> None:
    """Undo a payment's reversal, reallocating ``amount`` from the reversal date.

    The amount pays the balance of its former dues; any rest becomes credit.
    """
    days = [
        (allocation.begins_on, allocation.ends_on, allocation.due_id)
        for allocation in _load_allocations(unit, [payment.id])
    ]
    ended = [(first, last, due_id) for first, last, due_id in days if first and last]
    came_on = max(payment.paid_on, min(first for first, _last, _due_id in ended))
    since = max((last for first, last, _due_id in ended if last > first), default=came_on)
    due_ids = {due_id for _first, last, due_id in ended if due_id is not None and last >= since}
    payment.cancelled_on, payment.cancel_reason, payment.ending = None, "", None
    for due_id, part in split_payment(amount, chain(*load_open_charges(unit.session, (), due_ids).values())).shares:
        unit.add(Allocation(payment_id=payment.id, due_id=due_id, amount=part, begins_on=since))
        if due_id is not None:
            unit.touch(unit.get(Due, due_id))


def _load_allocations(unit: WriteUnit, payment_ids: Sequence[int]) -> Sequence[Allocation]:
    return unit.session.scalars(select(Allocation).where(Allocation.payment_id.in_(payment_ids))).all()


def build_payment_received_filter() -> ColumnElement[bool]:
    """Build the SQL condition that a payment may have reached the bank.

    Excludes held cheques, and payments cancelled as mistakes without being deposited.
    """
    begun = exists().where(Allocation.payment_id == Payment.id, Allocation.begins_on.is_not(None)).correlate(Payment)
    return begun & (Payment.cancelled_on.is_(None) | Payment.ending.is_not(None) | Payment.slip_id.is_not(None))


class PaymentReversedError(UserError):
    """Raised when unmatching a line whose payment was reversed by another line."""


def revert_matches(unit: WriteUnit, matches: Sequence[BankMatch], today: date) -> None:
    """Revert the effects of bank matches on payments and deposit slips, and delete the matches."""
    query = select(BankMatch.id, BankMatch.payment_id, BankLine.booked_on).join(BankLine)
    endings = unit.session.execute(query.where(BankMatch.kind.in_(REVERSAL_KINDS))).all()
    match_ids = {match.id for match in matches}
    reversal_dates = {payment_id: day for id_, payment_id, day in endings if id_ not in match_ids}
    open_on, recorded = load_first_unlocked_date(unit.session), []
    for match in matches:
        if match.slip_id is not None and match.typed_on is not None:
            restore_deposit_slip_date(unit, unit.get(DepositSlip, match.slip_id), match.typed_on)
        if match.payment_id is None:
            continue
        if match.is_recorded and match.kind is MatchKind.PAYMENT:
            if match.payment_id in reversal_dates:
                message = N_("The line of {day} says that this payment came back: undo that one first.")
                raise PaymentReversedError(message, day=format_short_date(reversal_dates[match.payment_id]))
            recorded.append(match.payment_id)
        elif match.is_recorded:
            reinstate_payment(unit, unit.get(Payment, match.payment_id), -match.amount)
        elif match.typed_on and match.typed_on >= open_on:
            restore_payment_date(unit, unit.get(Payment, match.payment_id), match.kind, match.typed_on)
    void_payments(unit, recorded, today)
    for match in matches:
        unit.session.delete(match)


class BankMatchConflictError(UserError):
    """Raised when a change to a payment conflicts with a bank match that cannot be removed now."""


def unmatch_cancelled_payments(unit: WriteUnit, cancelled: Collection[int]) -> list[date]:
    """Unmatch the bank lines of payments cancelled as mistakes, and return the lines' dates.

    The bank still has that money. Bounced or refunded payments keep their lines. Raises ``BankMatchConflictError`` for
    a cheque on a credited deposit slip, for a locked date, and during an undo or redo, which may make no additional
    change.
    """
    session, other = unit.session, alias(BankMatch, "ending")
    is_reversed = exists().where(other.payment_id == Payment.id, other.kind != MatchKind.PAYMENT)
    mistakes = (Payment.id.between(min(cancelled), max(cancelled)), Payment.ending.is_(None), ~is_reversed)
    matched = select(BankMatch, BankLine.booked_on, Payment).join(BankLine).join(Payment).where(*mistakes)
    credited = (
        select(Payment.id, DepositSlip.number).join(DepositSlip).join(BankMatch, BankMatch.slip_id == DepositSlip.id)
    )
    for id_, number in session.execute(credited.where(*mistakes)):
        if id_ in cancelled:
            raise BankMatchConflictError(
                N_(
                    "The bank has credited this cheque with the slip {number}: it is no mistake. Change "
                    "its member, or say that it came back unpaid."
                ),
                number=number,
            )
    days = []
    for match, day, payment in session.execute(matched).all():
        if payment.id not in cancelled:
            continue
        open_on, values = load_first_unlocked_date(session), {"number": payment.number, "day": format_short_date(day)}
        if (match.counts_on or day) < open_on:
            error = BankMatchConflictError(
                N_(
                    "{number} is the bank line of {day}, in a locked period. If it was given back, match that line in "
                    "“Bank”; if it was a mistake, first unlock in “Accountant”."
                ),
                **values,
            )
            raise add_switch_hint(session, "bank", error)
        if unit.kind != "do":
            error = BankMatchConflictError(
                N_("{number} is the bank line of {day}: first have that line decided again."), **values
            )
            raise add_switch_hint(session, "bank", error)
        today = load_today(unit)
        revert_matches(unit, session.scalars(select(BankMatch).filter_by(line_id=match.line_id)).all(), today)
        void_payments(unit, [payment.id] if payment.paid_on >= open_on else [], today)
        session.flush()
        days.append(day)
    return days


def check_matches_still_valid(unit: WriteUnit) -> None:
    """Raise ``BankMatchConflictError`` if an undo makes a match disagree with its payment or deposit slip."""

    def was_changed(kind: type[Record]) -> ColumnElement[bool]:
        ids = [
            id_
            for change in unit.row_changes
            if change.table == kind.__tablename__
            for id_ in (change.first_id, change.last_id)
        ]
        return kind.id.between(min(ids, default=0), max(ids, default=0))

    is_valid_receipt = (
        build_payment_received_filter() & Payment.slip_id.is_(None) & (Payment.amount == BankMatch.amount)
    )
    refunded = select(func.coalesce(func.sum(Refund.amount), 0)).where(Refund.payment_id == Payment.id)
    rest = Payment.amount - refunded.correlate(Payment).scalar_subquery()
    is_valid_reversal = (
        build_payment_received_filter() & Payment.cancelled_on.is_not(None) & (rest == -BankMatch.amount)
    )
    is_receipt, matched = BankMatch.kind == MatchKind.PAYMENT, select(BankLine.booked_on).select_from(BankLine)
    matched = matched.join(BankMatch)
    for query in (
        matched.add_columns(Payment.number)
        .join(Payment, Payment.id == BankMatch.payment_id)
        .where(
            was_changed(BankMatch) | was_changed(Payment),
            (is_receipt & ~is_valid_receipt) | (~is_receipt & ~is_valid_reversal),
        ),
        matched.add_columns(DepositSlip.number)
        .join(DepositSlip, DepositSlip.id == BankMatch.slip_id)
        .where(was_changed(BankMatch), DepositSlip.cancelled_on.is_not(None)),
    ):
        if (conflict := unit.session.execute(query.limit(1)).first()) is not None:
            raise BankMatchConflictError(
                N_("{number} would no longer be what the bank line of {day} says: this is not undone."),
                number=conflict[1],
                day=format_short_date(conflict[0]),
            )


def redate_unlocked_matches(unit: WriteUnit) -> None:
    """Move postponed matches back to their line's date, or to the first unlocked date.

    Their payments move too; refunds keep their dates.
    """
    open_on = load_first_unlocked_date(unit.session)
    query = select(BankMatch, BankLine.booked_on).join(BankLine).where(BankMatch.counts_on > open_on)
    # Move receipts before their reversals.
    for match, booked_on in unit.session.execute(query.order_by(BankMatch.amount.desc(), BankMatch.id)).all():
        match.counts_on, day = open_on if booked_on < open_on else None, max(booked_on, open_on)
        if match.slip_id is not None and match.typed_on is None:
            match.typed_on = apply_bank_date_to_deposit_slip(
                unit, unit.get(DepositSlip, match.slip_id), booked_on, open_on
            )
        if match.payment_id is None:
            continue
        payment = unit.get(Payment, match.payment_id)
        reason, noted_on, ending = payment.cancel_reason, payment.cancelled_on, payment.ending
        if not match.is_recorded:
            match.typed_on = match.typed_on or apply_bank_date_to_payment(unit, payment, match.kind, booked_on, open_on)
        elif match.kind is not MatchKind.PAYMENT:
            reverse_payment(unit, payment, reason, noted_on or day, max(day, payment.paid_on), ending)
        elif noted_on is None or unit.session.scalar(select(_build_has_counted_filter(payment))):
            redate_payment(unit, payment, day)
        else:  # received and reversed on the same date: there is no allocation to extend, so replay both
            reversed_on = payment.paid_on
            reinstate_payment(unit, payment, payment.amount)
            redate_payment(unit, payment, day)
            reverse_payment(unit, payment, reason, noted_on, reversed_on, ending)
    unit.session.flush()


def _build_has_counted_filter(payment: Payment) -> ColumnElement[bool]:
    lasted = exists().where(Allocation.payment_id == payment.id, Allocation.ends_on > Allocation.begins_on)
    return lasted | exists().where(Refund.payment_id == payment.id)


def undo_matches(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo matches by reverting them; their payments are numbered, so they are cancelled rather than deleted."""
    acquire_bank_lock(unit)
    query = select(BankMatch).where(BankMatch.id.between(values["first_id"], values["last_id"]))
    if not (matches := unit.session.scalars(query).all()):
        raise NothingToUndoError(N_("These lines wait again already."))
    revert_matches_and_refunds(unit, matches)


def revert_matches_and_refunds(unit: WriteUnit, matches: Sequence[BankMatch]) -> None:
    """Revert bank matches, and delete the refunds that they recorded."""
    refund_ids = [match.refund_id for match in matches if match.refund_id and match.is_recorded]
    revert_matches(unit, matches, load_today(unit))
    unit.session.flush()
    for refund_id in refund_ids:
        delete_credit_refund(unit, refund_id)


def acquire_bank_lock(unit: WriteUnit) -> None:
    """Lock the association row to serialise concurrent matches and imports."""
    unit.session.execute(select(Association.id).with_for_update())
