"""Define the rows of the headcounts that members declare."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, ngettext
from secretariat.core.money import get_currency
from secretariat.features.dues.rows.campaigns import CampaignRow
from secretariat.features.dues.rows.dues import DuesTotal
from secretariat.features.dues.rules.headcount_corrections import BULK_CORRECTABLE, DueBasis, HeadcountOutcome
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, find_scale_line
from secretariat.features.ledger.rules.kinds import ZERO

_NO_ID = 0  # an unmatched line has neither a due nor a category


@dataclass(frozen=True, slots=True, kw_only=True)
class DueHeadcountRow:
    """Hold a member whose due depends on its headcount or, without ``basis``, an unmatched imported line.

    ``known`` and ``former_bracket`` are the headcount and bracket used in the call. ``price`` is the amount of the due
    after applying ``change``, which includes ``tax``.
    """

    id: int  # the party id; for an unmatched line, minus its number in the file
    due_id: int = _NO_ID
    number: str = ""
    name: str
    sort_key: str = ""
    search_key: str
    category_id: int = _NO_ID
    known: int | None = None
    declared: int | None = None
    former_bracket: str = ""
    bracket: str = ""
    full_amount: Decimal = ZERO
    price: Decimal | None = None
    change: Decimal = ZERO
    tax: Decimal = ZERO
    outcome: HeadcountOutcome
    basis: DueBasis | None = None

    @property
    def is_unmatched(self) -> bool:
        """Return whether this is an imported line whose member was not recognised."""
        return self.basis is None


@dataclass(frozen=True, slots=True, kw_only=True)
class HeadcountDetail:
    """Hold the data of the « Effectifs » screen; ``campaign`` is None if there is none.

    Headcounts dated ``counted_on`` or later count as answers. Calls can be corrected while ``is_open``: the year is
    neither closed nor over. ``called`` is the campaign total and ``lines`` its scale lines by category id.
    """

    campaign: CampaignRow | None
    counted_on: date
    is_open: bool
    lines: Mapping[int, tuple[ScaleLineRow, ...]]
    currency: str
    called: Decimal = ZERO
    rows: tuple[DueHeadcountRow, ...] = ()

    @property
    def to_correct(self) -> tuple[DueHeadcountRow, ...]:
        """Return the rows whose dues can be corrected in bulk for a new headcount."""
        return tuple(row for row in self.rows if row.outcome in BULK_CORRECTABLE)

    def apply_headcount(self, row: DueHeadcountRow, declared: int) -> DueHeadcountRow:
        """Return a copy of the row with bracket, price and outcome recomputed for a declared headcount.

        Raises ``MissingScaleLineError`` if no bracket covers it.
        """
        basis = row.basis
        assert basis is not None
        line = find_scale_line(self.lines[row.category_id], declared, "")
        change, tax = basis.compute_change(line.amount, get_currency(self.currency))

        if line.amount == basis.full_amount:
            outcome = HeadcountOutcome.SAME
        elif self.is_open:
            outcome = basis.classify_change(change + tax)
        else:
            outcome = HeadcountOutcome.NEXT_CALL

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
    """Count the dues that depend on a headcount, those without an answer, and those to correct."""

    asked_count: int = 0
    silent_count: int = 0
    to_correct: DuesTotal = field(default_factory=DuesTotal)


@dataclass(frozen=True, slots=True, kw_only=True)
class HeadcountAnswers:
    """Hold imported headcounts by party id, and the lines that need manual review."""

    counts: Mapping[int, int]
    unknown: tuple[DueHeadcountRow, ...]
    warnings: tuple[str, ...] = ()

    def format_report(self) -> str:
        """Say how many headcounts were saved, then what was left out and why."""
        saved = ngettext("{count} headcount saved.", "{count} headcounts saved.", len(self.counts))
        return " ".join((saved if self.counts else _("No headcount saved."), *self.warnings))
