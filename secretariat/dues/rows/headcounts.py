"""The headcounts of the latest campaign, and what they do to its calls."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from secretariat.base.money import currency
from secretariat.dues.rows import CampaignRow, Figure
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.headcounts import CORRECTED_TOGETHER, Basis, Outcome
from secretariat.dues.rules.scales import ScaleLineRow, line_for


@dataclass(frozen=True, slots=True, kw_only=True)
class HeadcountRow:
    """One member whose due depends on its headcount; or, without ``basis``, a line of a file that is of nobody yet.

    ``known`` and ``former_bracket`` are those of the call, ``price`` is what the due comes to once it is corrected by
    ``change``, of which ``tax`` is tax.
    """

    id: int  # of its party
    due_id: int = 0
    number: str = ""
    name: str
    sort_key: str = ""
    search_key: str
    category_id: int = 0
    known: int | None = None
    declared: int | None = None
    former_bracket: str = ""
    bracket: str = ""
    full_amount: Decimal = ZERO
    price: Decimal | None = None
    change: Decimal = ZERO
    tax: Decimal = ZERO
    outcome: Outcome
    basis: Basis | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class HeadcountSheet:
    """Everything that « Effectifs » shows; ``campaign`` is nothing before the first one.

    Headcounts of ``counted_on`` or later are answers. Calls are corrected while the year ``is_open``: not closed, nor
    over. ``called`` is the figure of the campaign's card, ``lines`` are those of its scale by category.
    """

    campaign: CampaignRow | None
    counted_on: date
    is_open: bool
    lines: Mapping[int, tuple[ScaleLineRow, ...]]
    currency: str
    called: Decimal = ZERO
    rows: tuple[HeadcountRow, ...] = ()

    @property
    def to_correct(self) -> tuple[HeadcountRow, ...]:
        return tuple(row for row in self.rows if row.outcome in CORRECTED_TOGETHER)

    def at(self, row: HeadcountRow, declared: int) -> HeadcountRow:
        """What a row is once a headcount is declared."""
        basis = row.basis
        assert basis is not None
        line = line_for(self.lines[row.category_id], declared, "")
        change, tax = basis.change_to(line.amount, currency(self.currency))
        if line.amount == basis.full_amount:
            outcome = Outcome.SAME
        else:
            outcome = basis.outcome(change + tax) if self.is_open else Outcome.NEXT_CALL
        return replace(
            row,
            declared=declared,
            bracket=line.bracket,
            full_amount=line.amount,
            outcome=outcome,
            price=basis.called + change + tax,
            change=change + tax,
            tax=tax,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class HeadcountTally:
    """How many dues of the latest campaign depend on a headcount, for how many none was given, and what changes."""

    asked_count: int = 0
    silent_count: int = 0
    to_correct: Figure = field(default_factory=Figure)


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """What a sheet of answers says: headcounts by party, and the lines that somebody has to look at."""

    counts: Mapping[int, int]
    unknown: tuple[HeadcountRow, ...]
    warnings: tuple[str, ...] = ()
