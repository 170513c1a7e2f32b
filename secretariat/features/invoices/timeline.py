"""Show invoices in a member's activity."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.invoices.routes import SendInvoicesRoute
from secretariat.features.ledger.models import (
    Invoice,
)
from secretariat.features.members_tab.rows import MemberTimelineEntry, MemberTimelineTopic


def iter_invoice_timeline_entries(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    """Yield a member's invoices and credit notes as entries of their activity."""
    for invoice in session.scalars(select(Invoice).where(Invoice.party_id == party_id).order_by(Invoice.id.desc())):
        title = _("Credit note {number}") if invoice.cancels_id or invoice.lowers_id else _("Invoice {number}")
        yield MemberTimelineEntry(
            f"invoice:{invoice.id}",
            MemberTimelineTopic.MONEY,
            "euro",
            "ok",
            title.format(number=invoice.number),
            join_details(format_money(invoice.net + invoice.tax, currency), invoice.reason),
            invoice.issued_on,
            route=SendInvoicesRoute((invoice.id,)),
        )
