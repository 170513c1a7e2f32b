"""Protect invoiced debts, even while invoices are switched off: only a credit note cancels an invoice (COT-7)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.change_journal import RowChange
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import add_switch_hint, load_association, load_currency, load_today
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.ledger.rules.numbering import format_serial_number

INVOICES_COUNTER = "dues.credit_invoices"

_UNCONFIRMED_KEY = "invoices_credited_unasked"
_CONFIRMED_KEY = "invoices_agreed_to_credit"
_MAX_LISTED_INVOICES = 8


class InvoiceImmutableError(UserError):
    """Raised when an action would change an invoiced debt, or credit an invoice that is not active."""


def undo_invoices(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo invoices by credit notes, after asking; being numbered, they are never deleted.

    Raises ``NothingToUndoError`` if none of them is active, or if the user refuses.
    """
    active_ids = [row.id for row in load_invoice_rows(unit.session, values["ids"]) if row.is_active]
    if not active_ids:
        raise NothingToUndoError(N_("This invoice was already cancelled."))
    if not _ask_to_credit(unit, active_ids):
        raise NothingToUndoError(N_("No invoice was cancelled."))

    reason = _("Issued by mistake")
    notes = [issue_credit_note(unit, unit.load(Invoice, id_), reason, is_confirmed=True).number for id_ in active_ids]
    unit.label(N_("Invoicing, by the credit note {notes}"), notes=_format_number_range(notes))


def _format_number_range(numbers: Sequence[str]) -> str:
    return " … ".join(sorted({numbers[0], numbers[-1]}))


def check_invoices_preserved(_unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Raise ``NothingToUndoError`` if an undo or redo would delete or recreate an invoice or credit note."""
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


def credit_active_invoice(unit: WriteUnit, receivable: Receivable, reason: str) -> None:
    """Issue the credit note for the invoice of a debt that ends, if it has one. The action then cannot be undone."""
    for row in load_invoice_rows(unit.session, receivable_ids=(receivable.id,)):
        if row.is_active:
            issue_credit_note(unit, unit.get(Invoice, row.id), reason)
            unit.is_undoable = False


def build_credit_note_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice about the credit notes that an action issued, unless its label names them."""
    issued = unit.find_changed_rows(Invoice, "cancels_id")
    numbers = sorted(after["number"] for _before, after in issued.values() if after["cancels_id"])
    if not numbers or numbers[0] in unit.values.values():
        return

    yield ngettext(
        "The invoice is cancelled by the credit note {numbers}. Send it from “Invoices”.",
        "The invoices are cancelled by the credit notes {numbers}. Send them from “Invoices”.",
        len(numbers),
        numbers=_format_number_range(numbers),
    )

    notes = load_invoice_rows(unit.session, issued.keys())
    if unit.kind == "do" and (count := _count_remaining_places(unit, notes)):
        yield ngettext(
            "{count} other place was on it and needs a new invoice.",
            "{count} other places were on it and need a new invoice.",
            count,
        )


def _count_remaining_places(unit: WriteUnit, notes: Sequence[InvoiceRow]) -> int:
    """Count the places that still have a price, on the credit notes that cover several places."""
    count = 0
    for note in notes:
        if len(note.receivable_ids) > 1:
            for receivable_id in note.receivable_ids:
                amount, _paid = load_amount_and_paid(unit.session, receivable_id)
                if amount > 0:
                    count += 1
    return count


def issue_credit_note(unit: WriteUnit, invoice: Invoice, reason: str, *, is_confirmed: bool = False) -> Invoice:
    """Create the year's next credit note, dated today, which cancels an active invoice in full.

    Unless the user asked for this very note (``is_confirmed``), she is asked before the action is saved.
    """
    if not is_confirmed and invoice.id not in unit.session.info.get(_CONFIRMED_KEY, ()):
        unit.session.info.setdefault(_UNCONFIRMED_KEY, []).append(invoice.id)

    today = load_today(unit)
    note = Invoice(
        number=take_invoice_number(unit, "AV", today),
        party_id=invoice.party_id,
        cancels_id=invoice.id,
        issued_on=today,
        due_on=today,
        taxation=invoice.taxation,
        net=invoice.net,
        tax=invoice.tax,
        order_reference=collapse_spaces(invoice.order_reference),
        reason=reason,
        particulars=invoice.particulars,
    )
    note.copy_look(load_association(unit.session))
    unit.add(note)

    items = select(InvoiceItem).filter_by(invoice_id=invoice.id).order_by(InvoiceItem.id)
    for item in unit.session.scalars(items).all():
        unit.add(InvoiceItem(invoice_id=note.id, receivable_id=item.receivable_id, net=item.net, tax=item.tax))
    return note


def confirm_credit_notes(unit: WriteUnit) -> None:
    """Ask one question about all the credit notes of an action.

    Raises ``OperationCancelledError`` on a refusal, which uses no number.
    """
    invoice_ids = unit.session.info.get(_UNCONFIRMED_KEY)
    if invoice_ids and not _ask_to_credit(unit, invoice_ids):
        raise OperationCancelledError


def ask_to_credit_first(unit: WriteUnit, receivable_ids: Collection[int]) -> bool:
    """Ask about the invoices of debts that the user has just chosen to change, and return whether they may change.

    It suits an action that is saved even if she keeps the invoices. She is not asked about them again.
    """
    rows = load_invoice_rows(unit.session, receivable_ids=tuple(receivable_ids))
    invoice_ids = [row.id for row in rows if row.is_active]
    if not invoice_ids:
        return True
    if not _ask_to_credit(unit, invoice_ids, is_saved_anyway=True):
        return False

    unit.session.info.setdefault(_CONFIRMED_KEY, []).extend(invoice_ids)
    return True


@screen_language()
def _ask_to_credit(unit: WriteUnit, invoice_ids: Sequence[int], *, is_saved_anyway: bool = False) -> bool:
    """Name invoices with their sums, and return whether the user agrees to cancel them.

    Neither answer is put forward: a credit note is final, and keeping the invoices thwarts what she has just asked.
    """
    invoices = load_invoice_rows(unit.session, invoice_ids)
    currency = load_currency(unit.session)
    count = len(invoices)

    lines = []
    for invoice in invoices[:_MAX_LISTED_INVOICES]:
        parts = [invoice.number, invoice.name, format_money(invoice.total, currency)]
        if len(invoice.receivable_ids) > 1:
            parts.append(ngettext("{count} place", "{count} places", len(invoice.receivable_ids)))
        lines.append(" · ".join(parts))
    if count > _MAX_LISTED_INVOICES:
        lines.append(ngettext("and {count} more", "and {count} more", count - _MAX_LISTED_INVOICES))

    total = format_money(sum((invoice.total for invoice in invoices), ZERO), currency)
    consequence = _describe_credit_notes(count, total, is_saved_anyway=is_saved_anyway)
    question = ActionQuestion(
        title=ngettext("Cancel the invoice?", "Cancel the {count} invoices?", count),
        text="\n".join((*lines, "", consequence)),
        proposed=ngettext("Issue {count} credit note", "Issue {count} credit notes", count),
        alternative=ngettext("Keep the invoice", "Keep the invoices", count),
        has_default=False,
        needs_consent=True,
    )
    return not chooses_alternative(question)


def _describe_credit_notes(count: int, total: str, *, is_saved_anyway: bool) -> str:
    if is_saved_anyway:
        return ngettext(
            "A credit note of {total} will cancel the whole invoice, for good. If you keep it, its amount stays.",
            "Credit notes of {total} in all will cancel these invoices, for good. If you keep them, the amounts stay.",
            count,
            total=total,
        )
    return ngettext(
        "A credit note of {total} will cancel the whole invoice, for good. If you keep the invoice, nothing changes.",
        "Credit notes of {total} in all will cancel these invoices, for good. If you keep them, nothing changes.",
        count,
        total=total,
    )


def take_invoice_number(unit: WriteUnit, series: str, today: date) -> str:
    """Take the year's next number in a series: ``FAC`` for invoices, ``AV`` for credit notes."""
    yearly_series = f"{series}-{today.year}"
    return format_serial_number(yearly_series, unit.take_number(yearly_series))
