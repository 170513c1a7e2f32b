"""List a member's latest gifts in their record."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.locale_formatting import format_date, format_money
from secretariat.core.routes import Route
from secretariat.features.dues.text.payment_phrases import format_means
from secretariat.features.gifts.routes import GiftsRoute
from secretariat.features.gifts.service import GiftsService
from secretariat.ui.widgets.inspector_items import ListEntry

if TYPE_CHECKING:
    from secretariat.application import Application

_MAX_ENTRIES = 5


def load_gift_entries(app: Application, party_id: int) -> list[tuple[ListEntry, Route]]:
    return [
        (
            ListEntry(
                title=format_date(gift.given_on),
                detail=format_means(gift.method, gift.means_name),
                right=format_money(gift.amount, app.association.detail().currency),
            ),
            GiftsRoute(app.association.financial_years().find(gift.given_on).key),
        )
        for gift in app.service(GiftsService).party_gifts(party_id)[:_MAX_ENTRIES]
    ]
