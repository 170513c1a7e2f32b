"""Define the list of members and payments for one season, in an association of persons."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.features.dues.rows import CampaignFigures, DueRow, DuesTotal
from secretariat.features.finance.rules import ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class SeasonMemberRow:
    """Hold a member's dues for a season; ``id`` is the party id.

    A household's amounts are in ``paid`` and ``balance`` of one member only, so that the columns add up, but in
    ``owed`` of all. ``paid`` includes ``credit``. For the current season, ``balance`` and ``owed`` include
    ``owed_earlier``, which is left from earlier seasons.
    """

    id: int
    name: str
    sort_key: str
    search_key: str
    rate: str
    due: DueRow | None
    paid: Decimal
    balance: Decimal
    owed: Decimal
    owed_earlier: Decimal
    credit: Decimal
    shared_with: tuple[str, ...]
    is_free: bool
    lacks_rate: bool
    has_left: bool
    has_not_renewed: bool

    @property
    def has_paid(self) -> bool:
        """Return whether anything was received for the season's due."""
        return self.due is not None and self.due.paid > 0


@dataclass(frozen=True, slots=True, kw_only=True)
class SeasonList:
    """Hold the members of a season as of a date; ``labels`` names all seasons by starting year, latest first."""

    year: int
    label: str
    labels: Mapping[int, str]
    rows: tuple[SeasonMemberRow, ...]
    has_rates: bool
    is_new_season_offered: bool
    currency: str
    on: date

    @property
    def received(self) -> Decimal:
        return sum((row.paid for row in self.rows), ZERO)

    @property
    def owed(self) -> Decimal:
        return sum((row.balance for row in self.rows), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class SeasonTotals:
    """Hold what a season's enrolled members were asked, have paid and owe, and the amounts that are no part of it.

    Those are zero for a season that is over.
    """

    year: int
    label: str
    currency: str
    figures: CampaignFigures
    earlier: Decimal  # still owed for earlier seasons
    expected: DuesTotal  # from the members to renew, whom it counts
    advances: Decimal  # received for the next season
    credit: Decimal  # received and not used yet

    @property
    def asked(self) -> Decimal:
        return self.figures.called.amount

    @property
    def received(self) -> Decimal:
        return self.figures.collected.amount

    @property
    def owed(self) -> Decimal:
        return self.figures.late.amount + self.figures.to_come.amount
