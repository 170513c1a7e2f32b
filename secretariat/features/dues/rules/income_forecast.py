"""Forecast the income of a dues scale against the previous one, for the same members and a whole year."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from functools import cached_property

from secretariat.core.errors import UserError
from secretariat.core.money import Currency, round_half_up
from secretariat.core.text_normalization import search_key
from secretariat.features.dues.rules.reductions import Reduction, ReductionCriteria, apply_discount, find_best_reduction
from secretariat.features.dues.rules.scale_brackets import (
    MissingHeadcountError,
    ScaleLineRow,
    find_scale_line,
    group_lines_by_category,
)
from secretariat.features.finance.rules import ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class LiableMember:
    """Hold an active member with the data that determines its dues."""

    id: int  # party id
    number: str
    name: str
    sort_key: str
    category_id: int
    category: str
    headcount: int | None
    circumstances: ReductionCriteria


@dataclass(frozen=True, slots=True, kw_only=True)
class DuesPrice:
    """Hold a member's full-year dues: the amount of the scale ``line`` minus the reduction."""

    line: ScaleLineRow
    reduction: Reduction | None
    amount: Decimal

    @property
    def discount(self) -> Decimal:
        return self.line.amount - self.amount


@dataclass(frozen=True, kw_only=True)
class Tariff:
    """Hold a saved or draft scale for the year ``label``; an amount not yet entered is negative."""

    label: str
    starts_on: date
    lines: tuple[ScaleLineRow, ...]
    reductions: tuple[Reduction, ...] = ()

    @cached_property
    def _lines(self) -> Mapping[int, tuple[ScaleLineRow, ...]]:
        return group_lines_by_category(self.lines)

    def compute_price(self, member: LiableMember, currency: Currency) -> DuesPrice:
        """Compute a member's full-year dues, with the best reduction.

        Raises ``MissingScaleLineError`` or ``MissingHeadcountError``.
        """
        line = find_scale_line(self._lines.get(member.category_id, ()), member.headcount, member.category)
        rule = (
            find_best_reduction(self.reductions, member.circumstances, self.starts_on, line.amount)
            if line.amount
            else None
        )
        amount = round_half_up(apply_discount(line.amount, rule.percent), currency) if rule else line.amount
        return DuesPrice(line=line, reduction=rule, amount=amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceComparison:
    """Hold a member's dues under both scales; ``former`` is None if the previous scale had no amount."""

    id: int
    member: LiableMember
    former: DuesPrice | None
    price: DuesPrice

    @property
    def before(self) -> Decimal:
        """Return the member's dues under the previous scale, or zero."""
        return self.former.amount if self.former else ZERO

    @property
    def change(self) -> Decimal:
        """Return the new dues minus the dues under the previous scale."""
        return self.price.amount - self.before

    @property
    def changes_bracket(self) -> bool:
        """Return whether the member's headcount bracket has a different lower bound in the new scale."""
        return self.former is not None and self.former.line.from_headcount != self.price.line.from_headcount

    @property
    def name(self) -> str:
        return self.member.name

    @property
    def search_key(self) -> str:
        return search_key(self.member.name, self.member.number, self.member.category)


@dataclass(frozen=True, slots=True, kw_only=True)
class ForecastTotal:
    """Hold the member count of a line or rule, and its totals under the previous and the new scale."""

    count: int = 0
    before: Decimal = ZERO
    after: Decimal = ZERO

    @property
    def change(self) -> Decimal:
        return self.after - self.before


@dataclass(frozen=True, slots=True, kw_only=True)
class Forecast:
    """Hold the forecast income of a scale, by line, rule and category.

    ``lines`` and ``rules`` follow the order of the tariff; line and category totals are before reductions. Members who
    cannot be priced are excluded from both years: those on a line without an amount (still in that line's count), those
    in categories ``without_line`` (by name) and those ``without_headcount``. ``undated`` counts organisations without a
    founding date.
    """

    tariff: Tariff
    former: Tariff | None
    rows: tuple[PriceComparison, ...]
    lines: tuple[ForecastTotal, ...]
    rules: tuple[ForecastTotal, ...]
    categories: Mapping[str, ForecastTotal]
    reductions: ForecastTotal
    total: ForecastTotal
    without_line: Mapping[str, int]
    without_headcount: int
    undated: int

    @property
    def change_counts(self) -> tuple[int, int, int]:
        """Return how many members would pay more, the same and less."""
        more, fewer = sum(row.change > 0 for row in self.rows), sum(row.change < 0 for row in self.rows)
        return more, len(self.rows) - more - fewer, fewer


def compute_forecast(
    members: Iterable[LiableMember], tariff: Tariff, former: Tariff | None, currency: Currency
) -> Forecast:
    """Price every member under both scales and total the results; the brackets must be valid."""
    rows: list[PriceComparison] = []
    in_line, without_line, without_headcount = Counter[ScaleLineRow](), Counter[str](), 0
    for member in members:
        try:
            price = tariff.compute_price(member, currency)
        except MissingHeadcountError:
            without_headcount += 1
            continue
        except UserError:
            without_line[member.category] += 1
            continue
        in_line[price.line] += 1
        try:
            before = former.compute_price(member, currency) if former else None
        except UserError:
            before = None
        if price.line.amount > 0 or (price.line.amount == 0 and before is not None and before.amount):
            rows.append(PriceComparison(id=member.id, member=member, former=before, price=price))
    of_line: defaultdict[ScaleLineRow, list[PriceComparison]] = defaultdict(list)
    of_category: defaultdict[str, list[PriceComparison]] = defaultdict(list)
    for row in rows:
        of_line[row.price.line].append(row)
    for line in tariff.lines:
        if of_line[line]:
            of_category[of_line[line][0].member.category] += of_line[line]
    gross = _compute_gross_total(rows, len(rows))
    total = ForecastTotal(
        count=len(rows), before=_sum(row.before for row in rows), after=_sum(row.price.amount for row in rows)
    )
    return Forecast(
        tariff=tariff,
        former=former,
        rows=tuple(rows),
        total=total,
        lines=tuple(_compute_gross_total(of_line[line], in_line[line]) for line in tariff.lines),
        rules=tuple(_compute_rule_total(rule, rows, tariff.starts_on) for rule in tariff.reductions),
        categories={
            name: _compute_gross_total(category_rows, len(category_rows)) for name, category_rows in of_category.items()
        },
        reductions=ForecastTotal(
            count=sum(row.price.reduction is not None for row in rows),
            before=total.before - gross.before,
            after=total.after - gross.after,
        ),
        without_line=without_line,
        without_headcount=without_headcount,
        undated=sum(_is_undated(row.member.circumstances) for row in rows),
    )


def estimate_collected_amount(total: Decimal, rates: Sequence[Decimal]) -> Decimal:
    """Estimate how much of a total will be collected, from the mean of past collection rates.

    The result is rounded to the thousand, or to two significant digits if it is small.
    """
    amount = total * sum(rates, ZERO) / len(rates)
    step = Decimal(10) ** min(3, max(0, amount.adjusted() - 1))
    return (amount / step).quantize(Decimal(1), ROUND_HALF_UP) * step


def _is_undated(member: ReductionCriteria) -> bool:
    return member.is_organisation and member.founded_on is None


def _sum(amounts: Iterable[Decimal]) -> Decimal:
    return sum(amounts, ZERO)


def _compute_gross_total(rows: Sequence[PriceComparison], count: int) -> ForecastTotal:
    before = _sum(row.former.line.amount for row in rows if row.former)
    return ForecastTotal(count=count, before=before, after=_sum(row.price.line.amount for row in rows))


def _compute_rule_total(rule: Reduction, rows: Sequence[PriceComparison], starts_on: date) -> ForecastTotal:
    """Count the members who get a reduction and total it; for an inactive rule, count eligible members."""
    if not rule.is_applied:
        entitled = (rule.applies_to(row.member.circumstances, starts_on, row.price.line.amount) for row in rows)
        return ForecastTotal(count=sum(entitled))
    reduced_rows = [row for row in rows if row.price.reduction is rule]
    return ForecastTotal(count=len(reduced_rows), after=-_sum(row.price.discount for row in reduced_rows))
