"""Define the rows of dues scales."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod, MembershipYearKind, compute_membership_period
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.reductions import Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.rules.sizes import SizeMeasure


class CategoryChoice(Struct, frozen=True, kw_only=True):
    """Hold a member category with its number of active members."""

    id: int
    name: str
    is_honorary: bool
    member_count: int


class ScaleDetail(Struct, frozen=True, kw_only=True):
    """Hold the data of the dues scale screen."""

    scales: tuple[ScaleRow, ...]
    categories: tuple[CategoryChoice, ...]
    currency: str
    year_kind: MembershipYearKind
    year_start_month: int

    def get_membership_year(self, on: date) -> MembershipPeriod:
        """Return the membership year that contains a date."""
        return compute_membership_period(self.year_kind, self.year_start_month, on)


class ScaleRow(Struct, frozen=True, kw_only=True):
    """Hold a scale with its lines in the order of the categories, and the starting years of its seasons."""

    id: int
    version: int
    name: str
    effective_on: date
    prorata: Prorata
    lines: tuple[ScaleLineRow, ...]
    years: tuple[int, ...]
    reductions: tuple[Reduction, ...] = ()
    late_percent: int | None = None
    late_from: date | None = None
    family_discount: FamilyDiscount | None = None
    taxation: Taxation | None = None
    measure: SizeMeasure = SizeMeasure.HEADCOUNT


class ExpectedTotal(Struct, frozen=True, kw_only=True):
    """Hold the sum and the number of the dues that a scale would ask, without those that it cannot price."""

    amount: Decimal
    count: int
    unpriced_count: int  # the rate or the size is missing
    measure: SizeMeasure
    currency: str
