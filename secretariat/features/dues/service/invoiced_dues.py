"""Protect invoiced dues, even while invoices are switched off: only a credit note cancels an invoice (COT-7)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.change_journal import RowChange
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import add_switch_hint, load_today
from secretariat.features.dues import queries
from secretariat.features.dues.models import Due
from secretariat.features.finance.models import Invoice

INVOICES_COUNTER = "dues.credit_invoices"


class InvoiceImmutableError(UserError):
    """Raised when an action would change an invoiced due, or credit an invoice that is not active."""


def undo_invoices(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo invoices by credit notes; being numbered, they are never deleted."""
    active_ids = [row.id for row in queries.load_invoice_rows(unit.session, values["ids"]) if row.is_active]
    if not active_ids:
        raise NothingToUndoError(N_("This invoice was cancelled already."))
    reason, today = _("Issued by mistake"), load_today(unit)
    notes = [issue_credit_note(unit, unit.load(Invoice, invoice_id), reason, today).number for invoice_id in active_ids]
    unit.label(N_("Invoicing, by the credit note {notes}"), notes=" … ".join(sorted({notes[0], notes[-1]})))


def check_invoices_preserved(_unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Reject an undo or redo that would delete or recreate an invoice or credit note."""
    if any(change.table == Invoice.__tablename__ and change.operation != "update" for change in changes):
        raise NothingToUndoError(N_("A credit note is never erased: issue the invoice anew."))


def check_not_invoiced(unit: WriteUnit, due: Due) -> None:
    """Raise ``InvoiceImmutableError`` if the due has an active invoice, which freezes its amount."""
    for row in queries.load_invoice_rows(unit.session, receivable_ids=(due.id,)):
        if row.is_active:
            error = InvoiceImmutableError(
                N_("{reference} has its invoice, {number}: first cancel that by a credit note."),
                reference=due.reference,
                number=row.number,
            )
            raise add_switch_hint(unit.session, "invoices", error)


def issue_credit_note(unit: WriteUnit, invoice: Invoice, reason: str, today: date) -> Invoice:
    """Create the year's next credit note, which cancels an active invoice in full."""
    overrides = {
        "number": take_invoice_number(unit, "AV", today),
        "issued_on": today,
        "due_on": today,
        "reason": reason,
    }
    return unit.add(Invoice(**Invoice.column_values(invoice) | overrides | {"cancels_id": invoice.id}))


def take_invoice_number(unit: WriteUnit, series: str, today: date) -> str:
    """Take the year's next number in a series: ``FAC`` for invoices, ``AV`` for credit notes."""
    return f"{series}-{today.year}-{unit.take_number(f'{series}-{today.year}'):04d}"
