"""Define the data of the dues scale screen, with forecast and past income."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.features.association.rules import MembershipPeriod, MembershipYearKind, compute_membership_period
from secretariat.features.dues.rows import ScaleRow
from secretariat.features.dues.rules.income_forecast import Forecast


@dataclass(frozen=True, slots=True, kw_only=True)
class CategoryChoice:
    """Hold a member category with its number of active members."""

    id: int
    name: str
    is_honorary: bool
    member_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ScaleDetail:
    """Hold the data of the dues scale screen."""

    scales: tuple[ScaleRow, ...]
    categories: tuple[CategoryChoice, ...]
    currency: str
    year_kind: MembershipYearKind
    year_start_month: int

    def get_membership_year(self, on: date) -> MembershipPeriod:
        """Return the membership year that contains a date."""
        return compute_membership_period(self.year_kind, self.year_start_month, on)


@dataclass(frozen=True, slots=True, kw_only=True)
class DuesYearResult:
    """Hold the number of dues of a year and the amounts called and received."""

    label: str
    count: int
    called: Decimal
    received: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ForecastDetail:
    """Hold the forecast of a scale with the results of actual campaigns.

    ``served`` are the years called with this scale, as of today; ``past`` the last two finished years, as of their last
    day. ``silent_count`` members did not renew their headcount for the latest campaign. ``called_before`` is the amount
    actually called in the comparison year, if any.
    """

    forecast: Forecast
    served: tuple[DuesYearResult, ...]
    past: tuple[DuesYearResult, ...]
    silent_count: int
    called_before: Decimal | None = None
    currency: str

    @property
    def collection_rates(self) -> tuple[Decimal, ...]:
        """Return the fraction of called dues that was collected in each past year."""
        return tuple(year.received / year.called for year in self.past)


@dataclass(frozen=True, slots=True, kw_only=True)
class AssemblyResolution:
    """Hold a general assembly's resolution and the assembly's date."""

    id: int
    number: int
    title: str
    is_decided: bool
    is_adopted: bool
    held_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class AssemblyVotes:
    """Hold the resolutions that may adopt a scale, newest meeting first, and the next assembly's date."""

    resolutions: tuple[AssemblyResolution, ...] = ()
    next_on: date | None = None
