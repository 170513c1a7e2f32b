"""Move money between dues and their members' credit, within a unit of work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.models import Due
from secretariat.features.ledger.corrections import (
    announce_correction_date,
)
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.models import Receivable, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.queries.allocations import (
    Allocation,
    PaymentCredit,
    load_allocations,
    load_unspent_credit_date,
)
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.reallocations import reallocate
from secretariat.features.ledger.rules.kinds import AdjustmentKind


def apply_credit(
    unit: WriteUnit,
    credits: Sequence[PaymentCredit],
    due_id: int,
    limit: Decimal,
    on: date,
    *,
    is_automatic: bool = True,
) -> None:
    """Allocate credit to a due, oldest first, up to ``limit``."""
    for credit in credits:
        if (part := min(credit.amount, limit)) > 0:
            reallocate(unit, credit.allocation, {due_id: part}, on, is_automatic=is_automatic)
            limit -= part


def allocate_credit(unit: WriteUnit, credit: Allocation, parts: Mapping[int, Decimal]) -> None:
    """Pay the debts that a user chose (amounts by id) from a credit, each on the first day that both existed."""
    credit_on = load_unspent_credit_date(unit.session, credit.payment_id) or date.min
    credit_on = min(credit_on, load_today(unit))
    days = {debt_id: max(credit_on, load_first_payable_date(unit, debt_id)) for debt_id in parts}

    for debt_id in sorted(parts, key=lambda debt_id: days[debt_id]):
        reallocate(unit, credit, {debt_id: parts[debt_id]}, announce_correction_date(unit, days[debt_id]))


def load_first_payable_date(unit: WriteUnit, debt_id: int) -> date:
    """Load the last day on which a debt was called, was raised or lost a payment; today at the latest."""
    reopened = select_splits(func.max(Transaction.booked_on)).where(Split.receivable_id == debt_id, Split.amount < 0)
    raised = select(func.max(ReceivableAdjustment.noted_on)).filter_by(receivable_id=debt_id)
    raised = raised.where(ReceivableAdjustment.amount > 0, ReceivableAdjustment.kind != AdjustmentKind.SETTLED)
    days = (unit.get(Receivable, debt_id).called_on, unit.session.scalar(reopened), unit.session.scalar(raised))
    return min(max(filter(None, days)), load_today(unit))


def keep_as_credit(unit: WriteUnit, due: Due, excess: Decimal, on: date) -> dict[int, Decimal]:
    """Turn a due's overpayment into credit from a date on, latest allocation first, and return it by payment id."""
    parts = {}
    for allocation in reversed(load_allocations(unit.session, Split.receivable_id == due.id, is_booked())):
        if (part := min(allocation.amount, excess)) > 0:
            reallocate(unit, allocation, {due.id: allocation.amount - part}, on, is_automatic=True)
            excess -= part
            parts[allocation.payment_id] = part

            payment = unit.get(Transaction, allocation.payment_id)
            if payment.party_id not in (None, due.party_id):
                _report_credit_holder(unit, payment, part)
    return parts


def _report_credit_holder(unit: WriteUnit, payment: Transaction, amount: Decimal) -> None:
    """Tell the user who gets the credit that a due freed on somebody else's payment."""
    notice = _(
        "The {amount} overpaid becomes a credit for {name}, because the payment is recorded under that name.",
        amount=format_money(amount, load_currency(unit.session)),
        name=get_payer_name(unit, payment),
    )
    unit.notices.append(notice)


def has_own_payment(unit: WriteUnit, due: Due) -> bool:
    """Return whether a due has money, received or held, other than advances that went to it by themselves."""
    is_for_due = Split.receivable_id == due.id
    paying_ids = {part.payment_id for part in load_allocations(unit.session, is_for_due)}
    chosen = load_allocations(unit.session, is_for_due, ~Transaction.is_automatic)
    return any(part.payment_id in paying_ids for part in chosen)
