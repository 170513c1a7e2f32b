"""One member was called twice for a year, under two records that are merged."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.base.i18n import _
from secretariat.dues import reads
from secretariat.dues.reads.ledger import counts, is_kept
from secretariat.dues.records import Allocation, Due, Invoice
from secretariat.dues.rules import ZERO
from secretariat.dues.service.invoices import credit_note
from secretariat.dues.service.payments import move
from secretariat.dues.service.single import called_and_paid
from secretariat.store.units import WriteUnit


def join_dues(unit: WriteUnit, staying: Due, other: Due, on: date) -> None:
    """Cancel the ``other`` due from a day on, its invoice by a credit note. What was received for it goes to the one
    that stays, and what is too much is kept as credit of who paid."""
    reason = _("Called twice: {reference} stays", reference=staying.reference)
    for row in reads.invoice_rows(unit.session, due_ids=(other.id,)):
        if row.stands:
            credit_note(unit, unit.get(Invoice, row.id), reason, on)

    def held(due: Due) -> list[Allocation]:
        query = select(Allocation).where(Allocation.due_id == due.id, counts() | is_kept())
        return list(unit.session.scalars(query.order_by(Allocation.id)))

    left = called_and_paid(unit, staying)[0] - sum((each.amount for each in held(staying)), ZERO)
    for each in held(other):
        part = max(ZERO, min(left, each.amount))
        move(unit, each, {staying.id: part} if part else {}, on)
        left -= part
    other.cancelled_on, other.reason = on, reason
