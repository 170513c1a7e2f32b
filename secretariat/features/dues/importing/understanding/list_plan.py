"""Define what a reader of dues hands to the loader, whatever the kind of its list."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date

from secretariat.core.structs import Struct
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.list_summary import (
    list_years_to_date,
)
from secretariat.features.dues.importing.understanding.listed_enrolments import ListedEnrolments
from secretariat.features.dues.importing.understanding.listed_season import ListedSeason
from secretariat.features.dues.importing.understanding.ordered_enrolments import OrderedEnrolments
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import OnlineOrder
from secretariat.features.member_import.hookspecs import (
    ListedMember,
    NewPrices,
)
from secretariat.features.member_import.rows import (
    get_default_payment_date,
)


class OrdersPlan(Struct, frozen=True, kw_only=True):
    """Hold the changes that a list of online orders makes to the stored orders.

    Attributes:
        enrolments: None if the user's role may not set amounts.
        new_orders: The orders with only their new items, whose ``party_id`` is a reference.
        known_items: Stored items, each with whether it is now read as an activity.
        moved_items: The stored items that move to the list's season, each with whether it enrols its member.
        valid_references: The orders that the list shows as standing.
        earlier_joiner_ids: Those who have renewed since, and whose order predates their joining date.
    """

    enrolments: OrderedEnrolments | None
    has_changes: bool
    new_orders: Sequence[OnlineOrder]
    known_items: Mapping[OrderItem, bool]
    moved_items: Mapping[OrderItem, bool]
    refunded_item_ids: Collection[int]
    valid_references: Sequence[str]
    earlier_joiner_ids: Collection[int]


class DuesPlan(Struct, frozen=True, kw_only=True):
    """The enrolments and the payments of a list, once it has been compared with the book.

    Attributes:
        lines: By reference, the first line of each member whose due the list may affect.
        enrolments: None if the list says nothing of dues.
        get_season: Gives the dues as the list leaves them, for the season that starts in a year.
        keeps_unpriced_payments: A payment is recorded, as a credit, when its member's due cannot be computed.
    """

    context: ListImportContext
    findings: ListFindings
    lines: Mapping[int, ListedMember]
    new_prices: NewPrices
    enrolments: ListedEnrolments | None
    get_season: Callable[[int], ListedSeason]
    lists_payments: bool
    keeps_unpriced_payments: bool
    orders: OrdersPlan | None = None

    def choose_dates(self, paid_on: date) -> dict[int, date]:
        """Return the date of the undated payments of each season, by starting year."""
        asked_years = list_years_to_date(self.context, self.findings)
        years = {*self.context.years, *(claim.entry.year for claim, _amount in self.findings.gifts)}
        if not asked_years:
            return dict.fromkeys(years, paid_on)

        # The date was asked for an earlier season, and would take this season's money into an earlier financial year.
        default = get_default_payment_date(self.context.today)
        return {year: paid_on if year in asked_years else default for year in years}
