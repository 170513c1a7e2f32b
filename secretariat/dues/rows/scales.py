"""The screen of the scales, and what stands beside one: what it would bring, or what it brought."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.association.rules import Period, YearKind, membership_period
from secretariat.dues.rows import ScaleRow
from secretariat.dues.rules.forecast import Forecast


@dataclass(frozen=True, slots=True, kw_only=True)
class CategoryChoice:
    """A category of members, with how many are active in it."""

    id: int
    name: str
    is_honorary: bool
    member_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ScaleSheet:
    """Everything the scale's screen shows."""

    scales: tuple[ScaleRow, ...]
    categories: tuple[CategoryChoice, ...]
    currency: str
    year_kind: YearKind
    year_start_month: int

    def period(self, on: date) -> Period:
        """The membership year that holds a day."""
        return membership_period(self.year_kind, self.year_start_month, on)


@dataclass(frozen=True, slots=True, kw_only=True)
class YearResult:
    """What the ``count`` dues of a year amounted to, and what had come in."""

    label: str
    count: int
    called: Decimal
    received: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ForecastSheet:
    """``served`` are the years called with this scale, as of today; ``past`` the last two that are over, as of their
    last day. ``silent_count`` members did not give their headcount again for the latest campaign; ``called_before``
    is what was really called in the year that it is held against, if that was."""

    forecast: Forecast
    served: tuple[YearResult, ...]
    past: tuple[YearResult, ...]
    silent_count: int
    called_before: Decimal | None = None
    currency: str

    @property
    def shares(self) -> tuple[Decimal, ...]:
        """The part that came in, of each past year."""
        return tuple(year.received / year.called for year in self.past)
