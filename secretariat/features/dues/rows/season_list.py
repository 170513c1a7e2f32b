"""Define the list of members and payments for one season, and its totals."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.dues.rows.campaigns import CampaignFigures, CampaignRow
from secretariat.features.dues.rows.dues import DueRow, DuesTotal
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount


class SeasonMemberRow(Struct, frozen=True, kw_only=True):
    """Hold a member's enrolment for a season, or what renewing would give; ``id`` is the party id."""

    id: int
    name: str
    sort_key: str
    search_key: str
    category_id: int
    rate: str  # with the activities: « Enfant + Piano »
    activity_ids: tuple[int, ...]
    discount: Discount | None
    family_reduction: Decimal = ZERO  # before late joining; it replaces her own discount
    due: DueRow | None
    shared_with: tuple[str, ...]
    is_to_renew: bool
    is_lapsed: bool = False  # she did not renew for the season before either
    is_new: bool = False  # she joined during the season, so an amount expected from her is no renewal
    is_enrolled: bool
    lacks_rate: bool
    has_left: bool

    # A household's amounts are on one member's row only, so that the columns add up.
    asked: Decimal
    paid: Decimal
    balance: Decimal
    expected: Decimal
    earlier: Decimal
    credit: Decimal
    is_prepaid: bool = False  # her credit would pay her whole renewal

    # These are the same for all who share a due.
    earlier_dues: tuple[DueRow, ...]
    owed_earlier: Decimal
    is_late_earlier: bool

    @property
    def owed(self) -> Decimal:
        """Return what she, or her household, still has to hand in for the season."""
        return ZERO if self.due is None else self.due.unpaid

    @property
    def is_covered_by_cheques(self) -> bool:
        return self.due is not None and self.due.held > 0 and not self.owed

    @property
    def has_paid(self) -> bool:
        """Return whether anything was handed in for the season's due."""
        return self.due is not None and self.due.paid + self.due.held > 0

    @property
    def was_settled(self) -> bool:
        """Return whether some of the season's due was settled before the import."""
        return self.due is not None and self.due.settled > 0

    @property
    def is_late(self) -> bool:
        return self.due is not None and self.due.overdue > 0

    @property
    def can_be_reminded(self) -> bool:
        return self.is_late or self.is_late_earlier

    @property
    def is_cancelled(self) -> bool:
        return self.due is not None and self.due.is_cancelled


class SeasonCounts(Struct, frozen=True, kw_only=True):
    """The counts of a season's members who are enrolled, have paid in full, and still owe."""

    enrolled: int
    paid: int
    owing: int

    @classmethod
    def from_rows(cls, members: Collection[SeasonMemberRow]) -> SeasonCounts:
        return cls(
            enrolled=sum(member.is_enrolled for member in members),
            paid=sum(member.has_paid and not (member.owed or member.is_covered_by_cheques) for member in members),
            owing=sum(member.owed > 0 for member in members),
        )

    def apply_change(self, before: SeasonCounts, after: SeasonCounts) -> SeasonCounts:
        """Return the counts once some rows have been replaced."""
        return SeasonCounts(
            enrolled=self.enrolled - before.enrolled + after.enrolled,
            paid=self.paid - before.paid + after.paid,
            owing=self.owing - before.owing + after.owing,
        )


class SeasonList(Struct, frozen=True, kw_only=True):
    """Hold the members of a season as of a date; ``labels`` names all seasons by starting year, latest first."""

    period: MembershipPeriod
    totals: SeasonTotals
    rows: tuple[SeasonMemberRow, ...]
    counts: SeasonCounts
    labels: Mapping[int, str]
    running_year: int
    credits: Mapping[int, Decimal]  # by party id, listed or not
    activity_names: Mapping[int, str]  # those offered or taken in the season
    activity_totals: Mapping[int, Decimal]  # what the dues ask for each, even from those who have stopped it
    calls: tuple[CampaignRow, ...]  # latest first
    call: CampaignRow | None  # that of this season
    uncalled_count: int
    has_members: bool
    has_rates: bool
    has_any_dues: bool  # in any season
    is_new_season_offered: bool
    on: date

    @property
    def year(self) -> int:
        """Return the season's starting year."""
        return self.totals.year

    @property
    def label(self) -> str:
        return self.totals.label

    @property
    def currency(self) -> str:
        return self.totals.currency

    def list_credit_holders(self) -> list[SeasonMemberRow]:
        """List the members to renew whose credit would pay their whole due."""
        return [member for member in self.rows if member.is_prepaid and member.is_to_renew]


class SeasonTotals(Struct, frozen=True, kw_only=True):
    """Hold what a season's enrolled members were asked, have paid and owe.

    ``earlier``, ``expected``, ``advances`` and ``credit`` are no part of that, and are zero for a season that is over.
    """

    year: int  # the season's starting year
    label: str
    currency: str
    figures: CampaignFigures
    earlier: Decimal  # still owed for earlier seasons
    expected: DuesTotal  # from the members to renew, whom it counts
    lapsed: DuesTotal  # the part of ``expected`` from those who did not renew for the season before either
    advances: Decimal  # received for the next season
    credit: Decimal  # received and not used yet
    settled: Decimal = ZERO  # before the import; kept for a season that is over

    @property
    def asked(self) -> Decimal:
        return self.figures.called.amount

    @property
    def received(self) -> Decimal:
        return self.figures.collected.amount

    @property
    def owed(self) -> Decimal:
        """Return what members still have to hand in, so without the cheques kept for later."""
        return self.figures.late.amount + self.figures.to_come.amount - self.figures.held


SeasonTotalsCalculator = Callable[[frozenset[int] | None], SeasonTotals]
"""Total a loaded season for the members with these party ids, or for all, without reading the database again."""
