"""Load the seasons that an imported member list may concern, and find its columns of dues."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from functools import cached_property

from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_member_kind
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues import queries
from secretariat.features.dues.importing.member_list_ledger import ListedLedger
from secretariat.features.dues.importing.understanding.itemised_amounts import ItemisedAmounts
from secretariat.features.dues.importing.understanding.payment_columns import DuesColumns
from secretariat.features.dues.importing.understanding.planned_dates import PlannedDates
from secretariat.features.dues.importing.understanding.returned_payments import ReturnedPayments
from secretariat.features.dues.queries.rates import find_year_scale, load_rates
from secretariat.features.dues.queries.scales import load_scale_reductions
from secretariat.features.dues.queries.season_periods import (
    find_open_next_season,
    load_first_year,
    load_period,
    load_season,
)
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.dues.service.enrolling import check_can_enrol
from secretariat.features.member_import.hookspecs import ListedDuesSource

_RENEWAL_MONTHS = 3


class ListImportContext:
    """Hold what is known before the lines of a list are compared.

    Raises ``UserError`` if the season that the user named is closed or too far ahead.

    Attributes:
        open_on: The first day that is not locked, on which earlier payments are recorded.
        campaigns: The campaigns, by starting year.
        running: Today's season.
        period: The list's season: the one that the user named, or else the running one.
        scale: The scale of that season, if any.
        years: The seasons that can take a payment, by starting year.
        amount_column: The column of the amount due, if any.
    """

    def __init__(self, session: Session, source: ListedDuesSource) -> None:
        self.session = session
        self.source = source
        self.answers = source.answers
        self.today = source.today
        self.open_on = load_first_unlocked_date(session)
        self.headers = source.table.headers
        self.currency = load_currency(session)
        self.is_club = load_member_kind(session) is MemberKind.PERSONS

        self.campaigns = {campaign.year: campaign for campaign in queries.load_campaign_rows(session)}
        self.running = load_period(session, self.today)
        self.period = self._load_list_season()
        self.scale = find_year_scale(session, self.period)
        self.years = self._load_payable_seasons()

        self.dues_columns = DuesColumns(source, tuple(self.years.values()), self.period, is_club=self.is_club)
        self.returned = ReturnedPayments(source)
        self.dates = PlannedDates(self.period.starts_on, self.today)
        self.itemised = ItemisedAmounts(source, self.dues_columns, self.year, self.currency, self.dates)
        self.amount_column = self._find_amount_column()

    @property
    def year(self) -> int:
        """Return the starting year of the list's season."""
        return self.period.year

    @property
    def is_season_over(self) -> bool:
        return self.period.ends_on < self.today

    @cached_property
    def ledger(self) -> ListedLedger:
        return ListedLedger(self.session, self.years)

    @cached_property
    def rate_amounts(self) -> Mapping[str, Decimal]:
        """Load by name the amounts of the rates of the list's season."""
        return {rate.name: rate.amount for rate in load_rates(self.session, self.period.starts_on)}

    @cached_property
    def has_reductions(self) -> bool:
        return any(rule.is_applied for rules in load_scale_reductions(self.session).values() for rule in rules)

    def list_season_choices(self) -> dict[int, str]:
        """Return by starting year the labels of this season and the next, if the next is open or near; else nothing."""
        following = load_season(self.session, self.running.year + 1)

        # Where dues are called, a list without dues has nothing to do with a season that is not prepared yet.
        may_enrol = self.is_club or self.dues_columns.groups or self.amount_column is not None
        is_near = may_enrol and following.starts_on <= add_months(self.today, _RENEWAL_MONTHS)
        if is_near or find_open_next_season(self.session, self.today):
            return {season.year: season.label for season in (self.running, following)}
        return {}

    def _load_list_season(self) -> MembershipPeriod:
        if self.answers.year is None:
            return self.running
        check_can_enrol(self.session, load_season_terms(self.session, self.today, self.answers.year))
        return load_season(self.session, self.answers.year)

    def _load_payable_seasons(self) -> dict[int, MembershipPeriod]:
        seasons = {
            year: MembershipPeriod(
                year=year, starts_on=row.starts_on, ends_on=row.ends_on, label=format_year_label(year, row.label)
            )
            for year, row in self.campaigns.items()
        }
        if self.year not in seasons and (self.is_club or self.scale is not None):
            seasons[self.year] = self.period

        if self.is_club:
            # Nobody is enrolled yet for a season that is entered after its end.
            first_year = min(*seasons, load_first_year(self.session, self.running))
            skipped = [year for year in range(first_year, self.running.year) if year not in seasons]
            seasons |= {year: load_season(self.session, year) for year in skipped}
        return seasons

    def _find_amount_column(self) -> int | None:
        if self.source.order_columns is not None:
            return self.source.order_columns.positions["price"]
        return next(iter(self.itemised.due_columns), None)
