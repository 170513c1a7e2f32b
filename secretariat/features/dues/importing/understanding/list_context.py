"""Find the columns of dues of an imported member list, and the seasons that it may concern."""

from __future__ import annotations

from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.features.association.rules import MembershipPeriod, compute_membership_period
from secretariat.features.dues.importing.understanding.column_years import (
    DATE_PATTERN,
    YEAR_PATTERN,
    expand_short_years,
)
from secretariat.features.dues.importing.understanding.itemised_amounts import ItemisedAmounts
from secretariat.features.dues.importing.understanding.known_dues import KnownDues
from secretariat.features.dues.importing.understanding.payment_columns import DuesColumns
from secretariat.features.dues.importing.understanding.planned_dates import PlannedDates
from secretariat.features.dues.importing.understanding.returned_payments import ReturnedPayments
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.features.member_import.list_kinds import ListKind

_RENEWAL_MONTHS = 3


class ListImportContext:
    """A list with the readers of its columns, and what is known before its lines are compared.

    ``amount_column`` is the column of the amount due, if any.
    """

    def __init__(self, source: ListedDuesSource, known: KnownDues) -> None:
        self.source = source
        self.answers = source.answers
        self.today = source.today
        self.headers = source.table.headers

        self.known = known
        self.currency = known.currency
        self.is_club = known.is_club
        self.period = known.period
        self.years = known.years
        self.ledger = known.ledger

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

    @property
    def may_request_dues(self) -> bool:
        """Return whether this is a list of enrolments whose money the user may import, and has not refused."""
        source = self.source
        return source.kind is ListKind.ENROLMENTS and source.may_set_amounts and source.records_payments is not False

    @property
    def is_season_in_title(self) -> bool:
        """Return whether the title above the list names its season in full, and no other year."""
        written = YEAR_PATTERN.findall(expand_short_years(DATE_PATTERN.sub("", self.source.table.title)))
        last_year = self.period.ends_on.year
        return written == [(str(self.year), "" if last_year == self.year else str(last_year % 100))]

    def find_period(self, day: date) -> MembershipPeriod:
        """Return the season that contains a day."""
        return compute_membership_period(*self.known.calendar, day)

    def find_season(self, year: int) -> MembershipPeriod:
        """Return the season that starts in a year."""
        return self.find_period(date(year, 12, 31))

    def list_season_choices(self) -> dict[int, str]:
        """Return by starting year the labels of this season and the next, if the next is open or near; else nothing."""
        following = self.find_season(self.known.running.year + 1)

        # Once this season's dues are called, even a list without sums would charge its newcomers for it.
        is_called = self.known.running.year in self.known.campaigns
        may_enrol = self.is_club or is_called or self.dues_columns.groups or self.amount_column is not None
        is_near = may_enrol and following.starts_on <= add_months(self.today, _RENEWAL_MONTHS)
        if is_near or self.known.is_next_season_open:
            return {season.year: season.label for season in (self.known.running, following)}
        return {}

    def _find_amount_column(self) -> int | None:
        if self.source.order_columns is not None:
            return self.source.order_columns.positions["price"]
        return next(iter(self.itemised.due_columns), None)
