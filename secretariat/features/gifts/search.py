"""Provide the tax receipts to the global search."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.money import EUR
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.summaries import iter_routed_receipts
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, SearchEntrySource, SearchGroup


@SEARCH_SOURCES.implement(FEATURE, order=82)
def iter_search_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield an entry per tax receipt, found by its number or amount."""
    for row, route in iter_routed_receipts(session):
        detail = join_details(row.donor.name, _("Tax receipt"), _("cancelled") if row.cancelled_on else "")
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            route,
            SearchEntrySource(row.donor.name, join_details(_("Tax receipt"), row.number)),
            format_money(row.amount, EUR),
            detail=detail,
            day=row.issued_on,
            codes=(row.number,),
            about=detail,
            kind=_("Tax receipt"),
        )
