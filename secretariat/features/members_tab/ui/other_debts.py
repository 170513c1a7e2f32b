"""List, for a member's record, what is owed in either direction apart from dues."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.routes import EventRoute, Route
from secretariat.features.dues.routes import CollectReceivableRoute
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import ReceivableKind
from secretariat.ui.widgets.inspector_items import ListEntry

if TYPE_CHECKING:
    from secretariat.application import Application


def load_other_debt_entries(app: Application, party_id: int) -> list[tuple[ListEntry, Route]]:
    """Load the unsettled places, sales, bills and claims of a party, each with the screen where it is settled."""
    receivable_filter = ReceivableFilter(party_id=party_id, kinds=(ReceivableKind.OTHER, ReceivableKind.TICKET))
    entries: list[tuple[ListEntry, Route]] = []
    for row in app.ledger.receivables(receivable_filter):
        side = _("To be paid by the member") if row.balance > 0 else _("To be paid by the association")
        if row.is_covered_by_cheques:
            side = _("Deferred cheques")
        entry = ListEntry(
            title=row.description or row.category,
            detail=join_details(side, format_short_date(row.called_on)),
            right=format_money(abs(row.balance), app.association.detail().currency),
        )

        if row.kind is ReceivableKind.TICKET and row.event_id is not None:
            entries.append((entry, EventRoute(row.event_id)))
        else:
            entries.append((entry, CollectReceivableRoute(row.id) if row.balance > 0 else TransactionsRoute()))
    return entries
