"""Protect invoiced debts, even while invoices are switched off: only a credit note changes an invoice (COT-7)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, select

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.change_journal import RowChange
from secretariat.db.unchecked_numbers import take_legal_number
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import add_switch_hint, load_association, load_currency, load_today
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rows.invoices import InvoiceRow, InvoiceShare
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.ledger.rules.numbering import format_serial_number

INVOICES_COUNTER = "dues.credit_invoices"

_UNCONFIRMED_KEY = "invoices_credited_unasked"
_CONFIRMED_KEY = "invoices_agreed_to_credit"
_PARTIAL_NOTES_KEY = "partial_credit_notes_issued"
_MAX_LISTED_INVOICES = 8


class InvoiceImmutableError(UserError):
    """Raised when an action would change an invoiced debt, or credit an invoice that is not active."""


def undo_invoices(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo invoices by credit notes, after asking; being numbered, they are never deleted.

    Raises ``NothingToUndoError`` if none of them is active, or if the user refuses.
    """
    rows = {row.id: row for row in load_invoice_rows(unit.session, values["ids"]) if row.is_active}
    if not rows:
        raise NothingToUndoError(N_("This invoice was already cancelled."))
    if not _ask_to_credit(unit, list(rows), {}):
        raise NothingToUndoError(N_("No invoice was cancelled."))

    notes = {}
    for id_, invoice in unit.get_all(Invoice, rows).items():
        note = _start_credit_note(rows[id_], _("Issued by mistake"))
        notes[note] = _fill_credit_note(note, invoice, rows[id_], rows[id_].shares)
    add_invoices(unit, "AV", notes)
    numbers = [note.number for note in notes]
    unit.label(N_("Invoicing, by the credit note {notes}"), notes=_format_number_range(numbers))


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


def credit_active_invoice(unit: WriteUnit, receivable: Receivable, reason: str, *, decrease: Decimal = ZERO) -> None:
    """Issue the credit note for the invoice of a debt that changes, if it has one. The action then cannot be undone.

    The note lowers the invoice by a positive ``decrease``, tax included. Without one, it cancels the invoice.
    """
    for row in load_invoice_rows(unit.session, receivable_ids=(receivable.id,)):
        if row.is_active:
            amounts = {receivable.id: decrease} if decrease > 0 else None
            issue_credit_note(unit, unit.get(Invoice, row.id), reason, amounts)
            unit.is_undoable = False


def build_credit_note_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice about the credit notes that an action issued, unless its label names them."""
    issued = unit.find_changed_rows(Invoice, "cancels_id", "lowers_id")
    note_ids = [id_ for id_, (_before, after) in issued.items() if after.get("cancels_id") or after.get("lowers_id")]
    notes = load_invoice_rows(unit.session, note_ids) if note_ids else ()
    if not notes or notes[0].number in unit.values.values():
        return

    if numbers := [note.number for note in notes if note.lowers]:
        yield ngettext(
            "The invoice is lowered by the credit note {numbers}. Send it from “Invoices”.",
            "The invoices are lowered by the credit notes {numbers}. Send them from “Invoices”.",
            len(numbers),
            numbers=_format_number_range(numbers),
        )

    cancellations = [note for note in notes if note.cancels]
    if cancellations:
        yield ngettext(
            "The invoice is cancelled by the credit note {numbers}. Send it from “Invoices”.",
            "The invoices are cancelled by the credit notes {numbers}. Send them from “Invoices”.",
            len(cancellations),
            numbers=_format_number_range([note.number for note in cancellations]),
        )

    if unit.kind == "do" and (count := _count_remaining_places(unit, cancellations)):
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


def issue_credit_note(
    unit: WriteUnit,
    invoice: Invoice,
    reason: str,
    amounts: Mapping[int, Decimal] | None = None,
    *,
    is_confirmed: bool = False,
) -> Invoice:
    """Create the year's next credit note, dated today, for an active invoice. The caller changes the debts.

    The note lowers the invoice by ``amounts``, tax included, by receivable id. Without them, or if they leave nothing,
    it cancels what remains. Unless the user asked for this very note (``is_confirmed``), she is asked before the action
    is saved.
    """
    if not is_confirmed and invoice.id not in unit.session.info.get(_CONFIRMED_KEY, ()):
        unit.session.info.setdefault(_UNCONFIRMED_KEY, []).append(invoice.id)

    # An action gives an invoice one note, so a further change rewrites the one that is not committed yet.
    note = unit.session.scalar(_select_own_partial_notes(unit).where(Invoice.lowers_id == invoice.id))
    earlier_amounts = {} if note is None else _take_back_items(unit, note)
    (row,) = load_invoice_rows(unit.session, (invoice.id,))

    shares = row.shares
    if amounts is not None:
        currency = load_currency(unit.session)
        totals = [amounts.get(id_, ZERO) + earlier_amounts.get(id_, ZERO) for id_ in row.receivable_ids]
        parts = zip(row.shares, totals, strict=True)
        shares = tuple(_take_from_share(row, share, total, currency) for share, total in parts if total)

    note = note or _start_credit_note(row, reason)
    add_invoices(unit, "AV", {note: _fill_credit_note(note, invoice, row, shares)})
    unit.session.info.setdefault(_PARTIAL_NOTES_KEY, []).append(note.id)
    return note


def _fill_credit_note(
    note: Invoice, invoice: Invoice, row: InvoiceRow, shares: tuple[InvoiceShare, ...]
) -> list[InvoiceItem]:
    """Make a credit note take some shares off an invoice, and return its items, which are not saved yet."""
    is_partial = shares != row.shares
    if is_partial:
        lines = [(share.text, share.net) for share in shares]
    else:
        deductions = [(_("Credit note {number}", number=earlier.number), -earlier.net) for earlier in row.lowered_by]
        lines = [*row.lines, *deductions]

    note.cancels_id = None if is_partial else invoice.id
    note.lowers_id = invoice.id if is_partial else None
    note.net = sum((share.net for share in shares), ZERO)
    note.tax = sum((share.tax for share in shares), ZERO)
    note.particulars = invoice.particulars | {"lines": [[text, str(net)] for text, net in lines]}
    return [InvoiceItem(receivable_id=share.receivable_id, net=share.net, tax=share.tax) for share in shares]


def _select_own_partial_notes(unit: WriteUnit) -> Select[Any]:
    """Select the partial credit notes that the running action has issued."""
    note_ids = unit.session.info.get(_PARTIAL_NOTES_KEY, ())
    return select(Invoice).where(Invoice.id.in_(note_ids), Invoice.lowers_id.is_not(None))


def _take_back_items(unit: WriteUnit, note: Invoice) -> dict[int, Decimal]:
    """Delete the items of a credit note, and return their totals by receivable id."""
    totals = {}
    for item in unit.session.scalars(select(InvoiceItem).filter_by(invoice_id=note.id)).all():
        totals[item.receivable_id] = item.net + item.tax
        unit.delete(item)
    unit.session.flush()
    return totals


def _take_from_share(invoice: InvoiceRow, share: InvoiceShare, total: Decimal, currency: Currency) -> InvoiceShare:
    """Return the part of a share that has a total. It leaves the net and the tax that a new invoice would have."""
    if total >= share.total:
        return share
    net = share.net - invoice.taxation.remove_tax(share.total - total, currency)
    net = min(max(net, ZERO), total)  # the share may bear the rounding of a whole invoice
    return share._replace(net=net, tax=total - net)


def _start_credit_note(invoice: InvoiceRow, reason: str) -> Invoice:
    return Invoice(
        party_id=invoice.party_id,
        taxation=invoice.taxation,
        order_reference=collapse_spaces(invoice.order_reference),
        reason=reason,
    )


def confirm_credit_notes(unit: WriteUnit) -> None:
    """Ask one question about all the credit notes of an action.

    Raises ``OperationCancelledError`` on a refusal, which uses no number.
    """
    invoice_ids = unit.session.info.get(_UNCONFIRMED_KEY)
    if not invoice_ids:
        return

    decreases = {note.lowers_id: note.net + note.tax for note in unit.session.scalars(_select_own_partial_notes(unit))}
    if not _ask_to_credit(unit, invoice_ids, decreases):
        raise OperationCancelledError


def agree_to_credit(unit: WriteUnit, invoice_ids: Collection[int]) -> None:
    """Note that the user has agreed to the credit notes of some invoices, so that the action does not ask her."""
    unit.session.info.setdefault(_CONFIRMED_KEY, []).extend(invoice_ids)


def ask_to_credit_first(unit: WriteUnit, decreases: Mapping[int, Decimal]) -> bool:
    """Ask about the invoices of dues that the user has just chosen to change, and return whether they may change.

    ``decreases`` are by due id, and negative for a rise. It suits an action that is saved even if she keeps the
    invoices. She is not asked about them again.
    """
    invoices = [row for row in load_invoice_rows(unit.session, receivable_ids=tuple(decreases)) if row.is_active]
    if not invoices:
        return True

    invoice_ids = [row.id for row in invoices]
    partial = {row.id: amount for row in invoices if 0 < (amount := decreases[row.receivable_ids[0]]) < row.remainder}
    if not _ask_to_credit(unit, invoice_ids, partial, is_saved_anyway=True):
        return False

    agree_to_credit(unit, invoice_ids)
    return True


@screen_language()
def _ask_to_credit(
    unit: WriteUnit, invoice_ids: Sequence[int], decreases: Mapping[int, Decimal], *, is_saved_anyway: bool = False
) -> bool:
    """Name invoices with the sums to credit, and return whether the user agrees.

    ``decreases`` gives by id those that are only lowered. Neither answer is put forward: a credit note is final, and
    keeping the invoices thwarts what she has just asked.
    """
    invoices = load_invoice_rows(unit.session, invoice_ids)
    currency = load_currency(unit.session)
    count = len(invoices)
    amounts = {invoice.id: decreases.get(invoice.id, invoice.remainder) for invoice in invoices}

    lines = []
    for invoice in invoices[:_MAX_LISTED_INVOICES]:
        amount = format_money(amounts[invoice.id], currency)
        parts = [invoice.number, invoice.name, amount]
        if invoice.id in decreases:
            parts[-1] = _("lowered by {amount}", amount=amount)
        elif len(invoice.receivable_ids) > 1:
            parts.append(ngettext("{count} place", "{count} places", len(invoice.receivable_ids)))
        lines.append(" · ".join(parts))
    if count > _MAX_LISTED_INVOICES:
        lines.append(ngettext("and {count} more", "and {count} more", count - _MAX_LISTED_INVOICES))

    total = format_money(sum(amounts.values(), ZERO), currency)
    if decreases.keys().isdisjoint(amounts):
        title = ngettext("Cancel the invoice?", "Cancel the {count} invoices?", count)
        consequence = _describe_credit_notes(count, total, is_saved_anyway=is_saved_anyway)
        refusal = ngettext("Keep the invoice", "Keep the invoices", count)
    else:
        title = ngettext("Issue a partial credit note?", "Issue {count} credit notes?", count)
        consequence = ngettext(
            "A credit note of {total} will lower the invoice, for good. The rest of the invoice stands.",
            "Credit notes of {total} in all will lower or cancel these invoices, for good.",
            count,
            total=total,
        )
        refusal = _("Keep the amount")

    question = ActionQuestion(
        title=title,
        text="\n".join((*lines, "", consequence)),
        proposed=ngettext("Issue {count} credit note", "Issue {count} credit notes", count),
        alternative=refusal,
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


def add_invoices(unit: WriteUnit, series: str, items_by_invoice: Mapping[Invoice, Sequence[InvoiceItem]]) -> None:
    """Save invoices with their items. New ones get today's date and the year's next numbers in a series.

    The series is ``FAC`` for invoices, and ``AV`` for credit notes.
    """
    if new := [invoice for invoice in items_by_invoice if invoice.id is None]:
        today = load_today(unit)
        association = load_association(unit.session)
        yearly_series = f"{series}-{today.year}"
        for rank, invoice in enumerate(new, start=take_legal_number(unit, yearly_series, len(new))):
            invoice.number = format_serial_number(yearly_series, rank)
            invoice.issued_on = today
            invoice.due_on = invoice.due_on or today
            invoice.copy_look(association)
        unit.add_all(new)

    with unit.batch():
        for invoice, items in items_by_invoice.items():
            for item in items:
                item.invoice_id = invoice.id
                unit.add_later(item)
