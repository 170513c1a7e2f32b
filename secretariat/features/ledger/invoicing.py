"""Protect invoiced debts, even while invoices are switched off: only a credit note cancels an invoice (COT-7)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.change_journal import RowChange
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import add_switch_hint, load_today
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.numbering import format_serial_number

INVOICES_COUNTER = "dues.credit_invoices"


class InvoiceImmutableError(UserError):
    """Raised when an action would change an invoiced debt, or credit an invoice that is not active."""


def undo_invoices(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo invoices by credit notes, after asking; being numbered, they are never deleted."""
    active_ids = [row.id for row in load_invoice_rows(unit.session, values["ids"]) if row.is_active]
    if not active_ids:
        raise NothingToUndoError(N_("This invoice was already cancelled."))
    question = ActionQuestion(
        title=ngettext("Cancel the invoice?", "Cancel the {count} invoices?", len(active_ids)),
        text=_("An invoice cannot be deleted. It is cancelled by a credit note, and both stay in the accounts."),
        proposed=ngettext("Issue {count} credit note", "Issue {count} credit notes", len(active_ids)),
        alternative=ngettext("Keep the invoice", "Keep the invoices", len(active_ids)),
        highlights_alternative=True,
    )
    if chooses_alternative(question):
        raise NothingToUndoError(N_("No invoice was cancelled."))
    reason = _("Issued by mistake")
    today = load_today(unit)
    notes = [issue_credit_note(unit, unit.load(Invoice, invoice_id), reason, today).number for invoice_id in active_ids]
    unit.label(N_("Invoicing, by the credit note {notes}"), notes=" … ".join(sorted({notes[0], notes[-1]})))


def check_invoices_preserved(_unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Reject an undo or redo that would delete or recreate an invoice or credit note."""
    tables = (Invoice.__tablename__, InvoiceItem.__tablename__)
    if any(change.table in tables and change.operation != "update" for change in changes):
        raise NothingToUndoError(N_("A credit note cannot be deleted. Issue a new invoice."))


def check_not_invoiced(unit: WriteUnit, receivable: Receivable) -> None:
    """Raise ``InvoiceImmutableError`` if a receivable has an active invoice, which freezes its amount."""
    for row in load_invoice_rows(unit.session, receivable_ids=(receivable.id,)):
        if row.is_active:
            error = InvoiceImmutableError(
                N_("Invoice {number} was issued for {reference}. Cancel it with a credit note first."),
                reference=receivable.reference,
                number=row.number,
            )
            raise add_switch_hint(unit.session, "invoices", error)


def credit_active_invoice(unit: WriteUnit, receivable: Receivable, reason: str, today: date) -> None:
    """Issue the credit note for the invoice of a debt that ends, if it has one. The action then cannot be undone."""
    for row in load_invoice_rows(unit.session, receivable_ids=(receivable.id,)):
        if row.is_active:
            issue_credit_note(unit, unit.get(Invoice, row.id), reason, today)
            unit.is_undoable = False


def build_credit_note_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice about the credit notes that an action issued, unless its label names them."""
    issued = unit.find_changed_rows(Invoice, "cancels_id")
    numbers = sorted(after["number"] for _before, after in issued.values() if after["cancels_id"])
    if numbers and numbers[0] not in unit.values.values():
        yield ngettext(
            "The invoice is cancelled by the credit note {numbers}. Send it from “Invoices”.",
            "The invoices are cancelled by the credit notes {numbers}. Send them from “Invoices”.",
            len(numbers),
            numbers=" … ".join(sorted({numbers[0], numbers[-1]})),
        )
        notes = load_invoice_rows(unit.session, issued.keys())
        place_ids = [id_ for note in notes if len(note.receivable_ids) > 1 for id_ in note.receivable_ids]
        if unit.kind == "do" and (count := sum(load_amount_and_paid(unit.session, id_)[0] > 0 for id_ in place_ids)):
            yield ngettext(
                "{count} other place was on it and needs a new invoice.",
                "{count} other places were on it and need a new invoice.",
                count,
            )


def issue_credit_note(unit: WriteUnit, invoice: Invoice, reason: str, today: date) -> Invoice:
    """Create the year's next credit note, which cancels an active invoice in full."""
    overrides = {
        "number": take_invoice_number(unit, "AV", today),
        "issued_on": today,
        "due_on": today,
        "reason": reason,
    }
    note = unit.add(Invoice(**Invoice.column_values(invoice) | overrides | {"cancels_id": invoice.id}))
    items = select(InvoiceItem).filter_by(invoice_id=invoice.id).order_by(InvoiceItem.id)
    for item in unit.session.scalars(items).all():
        unit.add(InvoiceItem(**InvoiceItem.column_values(item) | {"invoice_id": note.id}))
    return note


def take_invoice_number(unit: WriteUnit, series: str, today: date) -> str:
    """Take the year's next number in a series: ``FAC`` for invoices, ``AV`` for credit notes."""
    yearly_series = f"{series}-{today.year}"
    return format_serial_number(yearly_series, unit.take_number(yearly_series))
