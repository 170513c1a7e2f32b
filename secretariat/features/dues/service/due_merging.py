"""Merge two dues that a member was called for the same season."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues import queries
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.due_states import load_due_states
from secretariat.features.dues.service.due_changes import add_settlement_line, announce_change_date, sum_replaced
from secretariat.features.ledger.corrections import (
    announce_correction_date,
    load_first_changeable_date,
)
from secretariat.features.ledger.invoicing import issue_credit_note
from secretariat.features.ledger.models import (
    Invoice,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import (
    load_allocations,
)
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.reallocations import reallocate
from secretariat.features.ledger.rules.kinds import ZERO


def _merge_settlements(unit: WriteUnit, survivor: Due, other: Due, unpaid: Decimal, on: date) -> Decimal:
    """Give the survivor the mark of the other due. Its payments replace what exceeds the ``unpaid`` amount.

    Returns how much more than ``unpaid`` the survivor can take.
    """
    states = load_due_states(unit.session, on, Due.id.in_((survivor.id, other.id)))
    if len(states) < 2 or states[survivor.id].is_invoiced:
        return ZERO

    state = states[survivor.id]
    gain = min(state.total - sum_replaced(unit, state), states[other.id].settled + sum_replaced(unit, states[other.id]))
    if gain <= 0:
        return state.settled

    marked_on = max(on, announce_change_date(unit, survivor, None))
    add_settlement_line(unit, survivor, gain, marked_on)

    # The mark comes back if one of these payments turns out to be a mistake.
    excess = gain - max(unpaid, ZERO)
    for allocation in reversed(load_allocations(unit.session, Split.receivable_id == survivor.id)):
        payment = unit.get(Transaction, allocation.payment_id)
        if (part := min(excess, allocation.amount - state.replacements.get(payment.id, ZERO))) > 0:
            add_settlement_line(unit, survivor, -part, max(marked_on, payment.paid_on), payment.id)
            excess -= part
    return state.settled


def merge_dues(unit: WriteUnit, survivor: Due, other: Due, on: date | None = None) -> None:
    """Cancel the duplicate due ``other`` from a date, by default from the start, and move its payments to ``survivor``.

    Its invoice gets a credit note. Any excess becomes the payer's credit.
    """
    on = announce_correction_date(unit, max(on or date.min, load_first_changeable_date(unit, other)))
    reason = _("Called twice: {reference} stays", reference=survivor.reference)
    for row in queries.load_invoice_rows(unit.session, receivable_ids=(other.id,)):
        if row.is_active:
            issue_credit_note(unit, unit.get(Invoice, row.id), reason)

    survivor_allocations = load_allocations(unit.session, Split.receivable_id == survivor.id)
    called, _paid = load_amount_and_paid(unit.session, survivor.id)
    balance = called - sum((allocation.amount for allocation in survivor_allocations), ZERO)
    balance += _merge_settlements(unit, survivor, other, balance, on)

    for allocation in load_allocations(unit.session, Split.receivable_id == other.id):
        part = max(ZERO, min(balance, allocation.amount))
        reallocate(unit, allocation, {survivor.id: part} if part else {}, on)
        balance -= part

    unit.session.flush()
    other.cancelled_on = on
    other.reason = reason
    other.is_withdrawn = True
