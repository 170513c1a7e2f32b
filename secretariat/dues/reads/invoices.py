"""The invoices and credit notes of dues, as they were issued."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, exists, select
from sqlalchemy.orm import Session

from secretariat.association.reads import territory
from secretariat.base.fields import made_from
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Invoice
from secretariat.dues.rows.invoices import InvoiceBook, InvoiceRow
from secretariat.members.records import Party
from secretariat.members.rules import PartyKind
from secretariat.store.statements import alias


def is_credited() -> ColumnElement[bool]:
    """Whether a credit note cancelled an invoice."""
    return exists().where(alias(Invoice, "later").cancels_id == Invoice.id)


def invoice_rows(
    session: Session, ids: Collection[int] | None = None, *, due_ids: Collection[int] | None = None
) -> tuple[InvoiceRow, ...]:
    """All invoices and credit notes in the order of their issue, or those of these ids, or those of these dues."""
    earlier, later = alias(Invoice, "earlier"), alias(Invoice, "later")
    wanted = ((Invoice.id, ids), (Invoice.due_id, due_ids))
    query = (
        select(Invoice, earlier.number, earlier.issued_on, later.number)
        .outerjoin(earlier, earlier.id == Invoice.cancels_id)
        .outerjoin(later, later.cancels_id == Invoice.id)
        .where(*(column.in_(some) for column, some in wanted if some is not None))
        .order_by(Invoice.id)
    )
    return tuple(
        made_from(
            InvoiceRow,
            each,
            name=each.particulars["name"],
            parties=tuple(map(tuple, each.particulars["parties"])),
            lines=tuple((text, Decimal(amount)) for text, amount in each.particulars["lines"]),
            cancels=cancels or "",
            cancelled_issue_on=day,
            cancelled_by=credited or "",
            traders=tuple(each.particulars.get("traders", ())),
            received=_received(each.particulars.get("received")),
        )
        for each, cancels, day, credited in session.execute(query)
    )


def _received(kept: Sequence[str] | None) -> tuple[Decimal, date | None] | None:
    return (Decimal(kept[0]), date.fromisoformat(kept[1]) if kept[1] else None) if kept else None


def invoice_book(session: Session) -> InvoiceBook:
    """All invoices and credit notes, with what says which taxes there are and how amounts are written."""
    unnumbered = select(Party.id).where(Party.siret == "", Party.vat_number == "")
    unaddressed = session.scalars(unnumbered.where((Party.kind != PartyKind.PERSON) | (Party.email == "")))
    return InvoiceBook(
        unaddressed=frozenset(unaddressed),
        rows=invoice_rows(session),
        territory=territory(session),
        currency=currency_of(session).code,
    )
