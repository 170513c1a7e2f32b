"""Give the global search the invoices and credit notes."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.association.queries import load_currency
from secretariat.features.invoices import FEATURE
from secretariat.features.invoices.routes import InvoiceRoute
from secretariat.features.ledger.models import Invoice
from secretariat.features.members.models import Party
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, SearchEntrySource, SearchGroup


@SEARCH_SOURCES.implement(FEATURE, order=81)
def iter_invoice_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry per invoice or credit note, found by its number, its amount, or its kind and a name."""
    credited = func.coalesce(Invoice.cancels_id, Invoice.lowers_id)
    query = select(Invoice.id, Invoice.number, credited, Invoice.net, Invoice.tax, Invoice.issued_on, Party.name).join(
        Party, Party.id == Invoice.party_id
    )

    currency = load_currency(session)
    for id_, number, credited_id, net, tax, day, name in session.execute(query):
        title = _("Credit note {number}", number=number) if credited_id else _("Invoice {number}", number=number)
        amount = format_money(abs(net + tax), currency)
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            InvoiceRoute(id_),
            SearchEntrySource(name, title),
            amount,
            detail=join_details(name, title),
            day=day,
            codes=(number,),
            about=name,
            kind=_("Credit note") if credited_id else _("Invoice"),
        )
