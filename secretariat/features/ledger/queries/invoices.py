"""Load the invoices and credit notes, as they were issued."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_association
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable
from secretariat.features.ledger.rows.invoices import InvoiceRow, InvoiceShare, PartialCredit
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, ReceivableKind

_ItemRow = Row[*tuple[Any, ...]]


def is_credited() -> ColumnElement[bool]:
    """Build the SQL condition that an invoice is cancelled by a credit note."""
    return exists().where(alias(Invoice, "later").cancels_id == Invoice.id)


def _is_in_force(on: date | None = None) -> ColumnElement[bool]:
    """Build the SQL condition that an item is on an invoice, and that credit notes leave some of it, by a date."""
    note = alias(Invoice, "later")
    note_item = alias(InvoiceItem, "later_item")
    is_issued = () if on is None else (note.issued_on <= on,)
    lowered = select(func.coalesce(func.sum(note_item.net + note_item.tax), 0)).where(
        note.lowers_id == Invoice.id,
        note_item.invoice_id == note.id,
        note_item.receivable_id == InvoiceItem.receivable_id,
        *is_issued,
    )
    return and_(
        # Given an indexed column, SQLite expects few rows without a value, and reads all invoices for each debt.
        func.coalesce(Invoice.cancels_id, Invoice.lowers_id).is_(None),
        ~exists().where(note.cancels_id == Invoice.id, *is_issued),
        InvoiceItem.net + InvoiceItem.tax > lowered.scalar_subquery(),
    )


def select_invoiced(*columns: Any) -> Select[Any]:
    """Select columns of the invoices in force, joined to their items."""
    return select(*columns).join_from(InvoiceItem, Invoice).where(_is_in_force())


def select_invoiced_on(on: date) -> Select[Any]:
    """Select the ids of the receivables that had an invoice in force on a date."""
    query = select(InvoiceItem.receivable_id).join_from(InvoiceItem, Invoice)
    return query.where(Invoice.issued_on <= on, _is_in_force(on))


def build_due_date(on: date) -> ColumnElement[date]:
    """Build the SQL for a receivable's due date as of a date: that of its invoice in force, if any.

    Dues keep their own, on which the right to vote may depend.
    """
    invoiced = select(func.max(Invoice.due_on)).where(
        InvoiceItem.receivable_id == Receivable.id,
        InvoiceItem.invoice_id == Invoice.id,
        Receivable.kind != ReceivableKind.DUE,
        Invoice.issued_on <= on,
        _is_in_force(on),
    )
    return func.coalesce(invoiced.scalar_subquery(), Receivable.due_on)


def load_invoice_due_dates(session: Session, on: date) -> dict[int, date]:
    """Load by receivable id the due date that is printed on the invoice that was in force on a date."""
    query = select_invoiced_on(on).with_only_columns(InvoiceItem.receivable_id, Invoice.due_on)
    return dict(session.execute(query).all())


def load_initial_dues_taxation(session: Session) -> Taxation | None:
    """Load the tax that was added to the first rates; None without one, or once a due has been invoiced."""
    chosen = load_association(session).dues_taxation
    if chosen is None:
        return None

    invoiced_dues = select(InvoiceItem.id).join(Receivable).where(Receivable.kind == ReceivableKind.DUE)
    return None if session.scalar(invoiced_dues.limit(1)) else Taxation(chosen)


def are_dues_taxed(session: Session) -> bool:
    """Return whether dues include a tax, as their last invoice says or, before any, the choice made with the rates."""
    invoices = select_invoiced(Invoice.taxation).join(Receivable, Receivable.id == InvoiceItem.receivable_id)
    last = invoices.where(Receivable.kind == ReceivableKind.DUE).order_by(Invoice.id.desc()).limit(1)
    taxation = session.scalar(last) or load_association(session).dues_taxation
    return taxation is not None and Taxation(taxation).rate > 0


def load_invoice_rows(
    session: Session, ids: Collection[int] | None = None, *, receivable_ids: Collection[int] | None = None
) -> tuple[InvoiceRow, ...]:
    """Load invoices and credit notes in order of issue, optionally filtered by id or by receivable."""
    conditions = []
    if ids is not None:
        conditions.append(Invoice.id.in_(ids))
    if receivable_ids is not None:
        covering = select(InvoiceItem.invoice_id).where(InvoiceItem.receivable_id.in_(receivable_ids))
        conditions.append(Invoice.id.in_(covering.correlate(None)))

    earlier = alias(Invoice, "earlier")
    later = alias(Invoice, "later")
    query = (
        select(Invoice, earlier.number, earlier.issued_on, later.number)
        .add_columns(InvoiceItem.receivable_id, InvoiceItem.net, InvoiceItem.tax)
        .join(InvoiceItem, InvoiceItem.invoice_id == Invoice.id)
        .outerjoin(earlier, earlier.id == func.coalesce(Invoice.cancels_id, Invoice.lowers_id))
        .outerjoin(later, later.cancels_id == Invoice.id)
        .where(*conditions)
        .order_by(Invoice.id, InvoiceItem.id)
    )

    # The query gives one row for each receivable of an invoice.
    items: defaultdict[tuple[Invoice, str, date | None, str | None], list[_ItemRow]] = defaultdict(list)
    for item in session.execute(query):
        invoice, credited, credited_issue_on, cancelled_by = item[:4]
        items[invoice, credited, credited_issue_on, cancelled_by].append(item)
    if not items:
        return ()

    lowered = _load_lowered_items(session, conditions)
    rows = (
        InvoiceRow(
            id=invoice.id,
            number=invoice.number,
            shares=tuple(_iter_shares(invoice, own_items, lowered[invoice.id])),
            party_id=invoice.party_id,
            name=invoice.particulars["name"],
            parties=tuple(map(tuple, invoice.particulars["parties"])),
            lines=tuple((text, Decimal(amount)) for text, amount in invoice.particulars["lines"]),
            issued_on=invoice.issued_on,
            due_on=invoice.due_on,
            taxation=invoice.taxation,
            net=invoice.net,
            tax=invoice.tax,
            order_reference=invoice.order_reference,
            reason=invoice.reason,
            cancels=credited if invoice.cancels_id else "",
            lowers=credited if invoice.lowers_id else "",
            credited_issue_on=credited_issue_on,
            cancelled_by=cancelled_by or "",
            lowered_by=tuple(_iter_partial_credits(lowered[invoice.id])),
            look=invoice.look,
            traders=tuple(invoice.particulars.get("traders", ())),
            received=_parse_received(invoice.particulars.get("received")),
            held=Decimal(invoice.particulars.get("held", 0)),
            replaces=() if credited else tuple(map(tuple, invoice.particulars.get("replaces", ()))),
        )
        for (invoice, credited, credited_issue_on, cancelled_by), own_items in items.items()
    )
    if receivable_ids is None:
        return tuple(rows)

    wanted_ids = set(receivable_ids)
    return tuple(row for row in rows if wanted_ids.intersection(row.receivable_ids))


def load_partial_credit_numbers(session: Session) -> dict[str, tuple[str, ...]]:
    """Load by invoice number the numbers of its partial credit notes, in order of issue."""
    note = alias(Invoice, "later")
    query = select(Invoice.number, note.number).where(note.lowers_id == Invoice.id).order_by(note.id)
    numbers: dict[str, tuple[str, ...]] = {}
    for invoice, number in session.execute(query):
        numbers[invoice] = (*numbers.get(invoice, ()), number)
    return numbers


def _load_lowered_items(
    session: Session, conditions: Sequence[ColumnElement[bool]]
) -> defaultdict[int, list[_ItemRow]]:
    """Load by invoice id the items of the partial credit notes of the matching invoices, in order of issue."""
    note = alias(Invoice, "later")
    query = select(note.lowers_id, note.number, InvoiceItem.receivable_id, InvoiceItem.net, InvoiceItem.tax)
    query = query.where(note.lowers_id == Invoice.id, InvoiceItem.invoice_id == note.id, *conditions)

    items: defaultdict[int, list[_ItemRow]] = defaultdict(list)
    for item in session.execute(query.order_by(note.id)):
        items[item.lowers_id].append(item)
    return items


def _iter_shares(invoice: Invoice, items: Sequence[_ItemRow], lowered: Sequence[_ItemRow]) -> Iterator[InvoiceShare]:
    """Yield what the ``lowered`` items of partial credit notes leave of each item. A due has several lines."""
    for item, (text, _amount) in zip(items, invoice.particulars["lines"], strict=False):
        parts = [part for part in lowered if part.receivable_id == item.receivable_id]
        net = item.net - sum(part.net for part in parts)
        tax = item.tax - sum(part.tax for part in parts)
        if net or tax:
            yield InvoiceShare(item.receivable_id, text, net, tax)


def _iter_partial_credits(lowered: Sequence[_ItemRow]) -> Iterator[PartialCredit]:
    for number in dict.fromkeys(part.number for part in lowered):
        parts = [part for part in lowered if part.number == number]
        net = sum((part.net for part in parts), ZERO)
        yield PartialCredit(number, net, net + sum(part.tax for part in parts))


def _parse_received(stored: Sequence[str] | None) -> tuple[Decimal, date | None] | None:
    if not stored:
        return None
    amount, day = stored
    return Decimal(amount), date.fromisoformat(day) if day else None


def load_invoiced_receivable_ids(session: Session, receivable_ids: Collection[int]) -> set[int]:
    """Load the ids of those receivables that are on an invoice which was not cancelled."""
    if not receivable_ids:
        return set()

    invoiced_ids: set[int] = set()
    for invoice in load_invoice_rows(session, receivable_ids=receivable_ids):
        if invoice.is_active:
            invoiced_ids.update(invoice.receivable_ids)
    return invoiced_ids & set(receivable_ids)
