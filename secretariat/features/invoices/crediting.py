"""Lower or end the debts of an invoice that gets a credit note (docs/design/money.md#invoices)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import round_half_up
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.models import Due
from secretariat.features.dues.service.collection import change_due_amount
from secretariat.features.invoices.commands import LowerInvoice
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.invoicing import InvoiceImmutableError, agree_to_credit, issue_credit_note
from secretariat.features.ledger.models import (
    Invoice,
    Payment,
    Receivable,
    ReceivableAdjustment,
    Split,
    TicketReceivable,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import load_allocations, load_held_amounts
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.reallocations import reallocate
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind


def load_active_invoice(unit: WriteUnit, invoice_id: int) -> InvoiceRow:
    """Load an invoice to credit. Raises ``InvoiceImmutableError`` for a cancelled invoice or a credit note."""
    unit.load(Invoice, invoice_id)
    (row,) = load_invoice_rows(unit.session, (invoice_id,))
    if not row.is_active:
        raise InvoiceImmutableError(N_("{number} is already cancelled, or is itself a credit note."), number=row.number)
    return row


def lower_invoice(unit: WriteUnit, invoice: InvoiceRow, command: LowerInvoice) -> InvoiceRow:
    """Issue a partial credit note, lower the debts by as much from today, and return the note.

    Raises ``ValidationError`` unless some of the invoice remains.
    """
    amounts = _share_amount(unit, invoice, command)
    first = unit.get(Receivable, invoice.receivable_ids[0])
    if isinstance(first, Due):
        agree_to_credit(unit, (invoice.id,))
        change_due_amount(unit, first, invoice.remainder - amounts[first.id], command.reason, None)
    else:
        issue_credit_note(unit, unit.get(Invoice, invoice.id), command.reason, amounts, is_confirmed=True)
        for receivable_id, amount in amounts.items():
            _add_reduction(unit, unit.get(Receivable, receivable_id), amount, command.reason, load_today(unit))
        _release_overpayments(unit, invoice, amounts)

    *_earlier, note = load_invoice_rows(unit.session, receivable_ids=tuple(amounts))
    return note


def _share_amount(unit: WriteUnit, invoice: InvoiceRow, command: LowerInvoice) -> dict[int, Decimal]:
    """Share the amount to credit between the chosen debts, in proportion, by receivable id."""
    currency = load_currency(unit.session)
    shares = [share for share in invoice.shares if command.receivable_id in (None, share.receivable_id)]
    if not shares:
        error = UserError(N_("This place is not on the invoice {number}."), number=invoice.number)
        raise ValidationError({"receivable_id": error})

    available = sum((share.total for share in shares), ZERO)
    amount = available if command.amount is None else check_field_amount(unit, "amount", command.amount)
    if amount >= invoice.remainder:
        message = N_("Enter less than {amount}. For a full credit note, cancel the invoice.")
        raise ValidationError({"amount": UserError(message, amount=format_money(invoice.remainder, currency))})
    if amount > available:
        error = UserError(N_("Enter {amount} at most for this place."), amount=format_money(available, currency))
        raise ValidationError({"amount": error})

    amounts = {}
    for share in shares:
        if part := round_half_up(amount * share.total / available, currency):
            amounts[share.receivable_id] = part
        amount -= part
        available -= share.total
    return amounts


def _add_reduction(unit: WriteUnit, receivable: Receivable, amount: Decimal, reason: str, on: date) -> None:
    kind = AdjustmentKind.REDUCTION
    unit.add(ReceivableAdjustment(receivable_id=receivable.id, kind=kind, amount=-amount, reason=reason, noted_on=on))
    unit.touch(receivable)


def _release_overpayments(unit: WriteUnit, invoice: InvoiceRow, lowered: Mapping[int, Decimal]) -> None:
    """Move what lowered places or sales have received in excess to the rest of their invoice, then to an advance."""
    unpaid = {}
    held = load_held_amounts(unit.session, Split.receivable_id.in_(invoice.receivable_ids))
    for receivable_id in invoice.receivable_ids:
        amount, paid = load_amount_and_paid(unit.session, receivable_id)
        unpaid[receivable_id] = amount - paid - held.get(receivable_id, ZERO)

    advance = ZERO
    for receivable_id in lowered:
        allocations = load_allocations(unit.session, Split.receivable_id == receivable_id)
        for allocation in sorted(allocations, key=lambda part: (part.is_held, part.payment_id), reverse=True):
            excess = min(allocation.amount, -unpaid[receivable_id])
            # Money without a payment's number belongs to no payer, so it stays to be refunded.
            if excess <= 0 or not isinstance(unit.get(Transaction, allocation.payment_id), Payment):
                continue

            unpaid[receivable_id] += excess
            parts = {receivable_id: allocation.amount - excess}
            for other_id, owed in unpaid.items():
                if (part := min(excess, owed)) > 0:
                    parts[other_id] = part
                    unpaid[other_id] -= part
                    excess -= part
            reallocate(unit, allocation, parts, load_today(unit))
            advance += excess

    if advance:
        amount_text = format_money(advance, load_currency(unit.session))
        unit.notices.append(_("The {amount} overpaid becomes an advance.", amount=amount_text))


def end_debt(unit: WriteUnit, receivable: Receivable, reason: str, today: date) -> None:
    """End a debt with its VAT. What was paid becomes a credit for dues, and is to be refunded otherwise."""
    if isinstance(receivable, TicketReceivable):  # a place is never cancelled, as it may come to be owed again
        amount, _paid = load_amount_and_paid(unit.session, receivable.id)
        _add_reduction(unit, receivable, amount, reason, today)
        return

    if isinstance(receivable, Due):
        for allocation in load_allocations(unit.session, Split.receivable_id == receivable.id):
            reallocate(unit, allocation, {}, today)
    if receivable.cancelled_on is None:
        receivable.cancelled_on = today
        receivable.is_corrected = True
    receivable.reason = reason
