"""Merge the two dues of a member who was called twice for a year under duplicate records."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues import queries
from secretariat.features.dues.models import Allocation, Due, Invoice
from secretariat.features.dues.queries.balance_sql import is_allocation_active, is_allocation_held
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.service.due_adjustment_and_collection import load_amount_and_paid
from secretariat.features.dues.service.invoiced_dues import issue_credit_note
from secretariat.features.dues.service.payments import reallocate


def merge_dues(unit: WriteUnit, survivor: Due, other: Due, on: date) -> None:
    """Cancel the duplicate due ``other`` from a date on and move its payments to ``survivor``.

    Its invoice gets a credit note. Any excess becomes the payer's credit.
    """
    reason = _("Called twice: {reference} stays", reference=survivor.reference)
    for row in queries.load_invoice_rows(unit.session, due_ids=(other.id,)):
        if row.is_active:
            issue_credit_note(unit, unit.get(Invoice, row.id), reason, on)

    def load_allocations(due: Due) -> list[Allocation]:
        query = select(Allocation).where(Allocation.due_id == due.id, is_allocation_active() | is_allocation_held())
        return list(unit.session.scalars(query.order_by(Allocation.id)))

    balance = load_amount_and_paid(unit, survivor)[0] - sum(
        (allocation.amount for allocation in load_allocations(survivor)), ZERO
    )
    for allocation in load_allocations(other):
        part = max(ZERO, min(balance, allocation.amount))
        reallocate(unit, allocation, {survivor.id: part} if part else {}, on)
        balance -= part
    other.cancelled_on, other.reason = on, reason
