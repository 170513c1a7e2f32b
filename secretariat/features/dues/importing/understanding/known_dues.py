"""Define what the readers of a list are told of the association's prices, dues, payments and orders."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.money import Currency
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.association.rules.enums import MembershipYearKind
from secretariat.features.dues.importing.understanding.listed_ledger import ListedLedger
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.queries.online_orders import OnlineOrder, UnlinkedPayment
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.season_rows import SeasonChoice


class KnownSeason(Struct, frozen=True, kw_only=True):
    """The prices and the enrolments of one season. All mappings are by party id.

    ``members`` are the enrolled, and those who could be as their records stand.
    """

    prices: SeasonPrices
    states: Mapping[int, DueState]
    enrolled: Mapping[int, Enrollee]
    members: Mapping[int, Enrollee]
    record_activity_ids: Mapping[int, set[int]]


class ListedMoney(Struct, frozen=True, kw_only=True):
    """A listed payment, to be looked for among all the transactions. A new member has no ``party_id``."""

    party_id: int | None
    name: str
    paid_on: date
    amount: Decimal
    method: PaymentMethod
    cheque_number: str
    due_ids: Sequence[int]


class SimilarPayment(NamedTuple):
    """A recorded transaction that a listed payment may repeat."""

    id: int
    amount: Decimal
    paid_on: date
    is_same_cheque: bool


class KnownDues(Struct, frozen=True, kw_only=True):
    """The dues and prices stored before a list is imported. Every year is the starting year of a season.

    Attributes:
        open_on: The first day that is not locked, on which earlier payments are recorded.
        financial_year_starts_on: The first day of today's financial year.
        calendar: The kind of the seasons, and their first month.
        running: Today's season.
        period: The list's season: the one that the user named, or else the running one.
        years: The seasons that can take a payment.
        campaigns: Whether each campaign is open.
        has_scale: Whether the list's season has prices.
        taxation: The tax that those prices include, if they were typed before it.
        is_priced_by_list: Whether dues are called, and the list's amounts give its season a first scale.
        has_season_cheques: Whether a cheque was received since that season began.
        has_later_member_list: Whether the members were all entered during the running season.
        find_category: Gives the (id, name) of the rate that a cell names; the id is 0 for an unknown one.
        later_choices: By party id, the records of those who have renewed since the season that the user named.
        get_season: Gives a season. Only the lines tell which ones matter, and each is costly.
        find_similar: Gives for each payment the transaction that it may repeat, apart from those with some ids.
    """

    currency: Currency
    is_club: bool
    open_on: date
    financial_year_starts_on: date
    calendar: tuple[MembershipYearKind, int]
    running: MembershipPeriod
    period: MembershipPeriod
    years: Mapping[int, MembershipPeriod]
    campaigns: Mapping[int, bool]
    is_next_season_open: bool
    has_scale: bool
    taxation: Taxation | None
    has_reductions: bool
    has_season_cheques: bool
    has_later_member_list: bool
    rate_names: Mapping[int, str]
    activity_names: Mapping[int, str]
    rate_amounts: Mapping[str, Decimal]
    activity_amounts: Mapping[str, Decimal]
    find_category: Callable[[str], tuple[int, str]]
    default_headcount_date: date
    later_choices: Mapping[int, SeasonChoice]
    listed_discount_ids: Collection[int]
    ledger: ListedLedger
    get_season: Callable[[int], KnownSeason]
    find_similar: Callable[[Sequence[ListedMoney], Collection[int]], Sequence[SimilarPayment | None]]
    is_priced_by_list: bool = False


class KnownOrders(Struct, frozen=True, kw_only=True):
    """The stored online orders, and their members' enrolments for the list's season.

    Attributes:
        orders: Every stored order, by reference.
        unlinked: By party id, the payments that were typed, or imported without the reference of their order.
        unmovable: The references of the orders with a refunded or a typed payment, which keep their season.
        late_seasons: The seasons that the list may be for, likeliest first, if it predates the running one.
        has_instalments: The user's last answer for this season, if any.
        surviving_names: For each order with an erased member, the names of its members.
        joining_dates: By party id, the joining dates that an earlier order may replace.
        later_ids: Those who are enrolled for a later season, if the list's is over.
        former_pupils: Those who ordered classes last season, and are enrolled at most through a payment. Each has
            the ids of that payment, which are none if she is not enrolled.
    """

    orders: Mapping[str, OnlineOrder]
    unlinked: Mapping[int, Sequence[UnlinkedPayment]]
    unmovable: Collection[str]
    late_seasons: Sequence[MembershipPeriod]
    has_instalments: bool | None
    surviving_names: Mapping[str, Sequence[str]]
    joining_dates: Mapping[int, date]
    later_ids: Collection[int]
    former_pupils: Mapping[int, set[int | None]]
    enrolled_rates: Mapping[int, str]
    enrolled_activities: Mapping[int, Sequence[str]]
