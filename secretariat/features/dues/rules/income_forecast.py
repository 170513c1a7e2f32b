"""Forecast the income of a dues scale, for the current members and a whole year."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cached_property

from secretariat.core.errors import UserError
from secretariat.core.money import Currency
from secretariat.features.dues.rules.pricing import ALL_REDUCIBLE, Enrollee, LateJoining, NeverReduced, PriceFormula
from secretariat.features.dues.rules.reductions import Reduction, ReductionCriteria, find_best_reduction
from secretariat.features.dues.rules.scale_brackets import (
    MissingHeadcountError,
    ScaleLineRow,
    find_scale_line,
    group_lines_by_category,
)
from secretariat.features.ledger.rules.kinds import ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class LiableMember:
    """Hold an active member with the data that determines its dues; ``enrollees`` share them, holder first."""

    id: int  # party id
    category_id: int
    category: str
    headcount: int | None
    circumstances: ReductionCriteria
    enrollees: tuple[Enrollee, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class DuesPrice:
    """Hold a member's full-year dues, and the ``discount`` that the scale's reduction took off them."""

    member: LiableMember
    line: ScaleLineRow
    reduction: Reduction | None
    amount: Decimal
    discount: Decimal


@dataclass(frozen=True, kw_only=True)
class Tariff:
    """Hold a saved or draft scale for the year that begins on ``starts_on``; an amount not yet entered is negative."""

    starts_on: date
    lines: tuple[ScaleLineRow, ...]
    reductions: tuple[Reduction, ...] = ()
    never_reduced: NeverReduced = ALL_REDUCIBLE

    @cached_property
    def _lines(self) -> Mapping[int, tuple[ScaleLineRow, ...]]:
        return group_lines_by_category(self.lines)

    def compute_price(self, member: LiableMember, currency: Currency) -> DuesPrice:
        """Compute a member's full-year dues, with activities and the best reduction or discount.

        Raises ``MissingScaleLineError`` or ``MissingHeadcountError``.
        """
        line = find_scale_line(self._lines.get(member.category_id, ()), member.headcount, member.category)
        rule = find_best_reduction(self.reductions, member.circumstances, self.starts_on, line.amount)

        formula = PriceFormula(
            late_joining=LateJoining(),
            starts_on=self.starts_on,
            ends_on=date.max,
            currency=currency,
            never_reduced=self.never_reduced,
        )

        before = formula.compute(line.amount, member.enrollees)
        amount = formula.compute(line.amount, member.enrollees, rule.percent) if rule else before
        if amount == before:
            rule = None
        return DuesPrice(member=member, line=line, reduction=rule, amount=amount, discount=before - amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class ForecastTotal:
    """Hold a number of members and the sum of their dues or reductions."""

    count: int
    amount: Decimal = ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class Forecast:
    """Hold the expected income of a scale.

    ``line_counts`` and ``rules`` follow the order of the tariff. Members who cannot be priced are not in the total:
    those on a line without an amount (still in that line's count), those in categories ``without_line`` (by name) and
    those ``without_headcount``. ``undated`` counts organisations without a founding date.
    """

    tariff: Tariff
    currency: str
    line_counts: tuple[int, ...]
    rules: tuple[ForecastTotal, ...]
    total: ForecastTotal
    without_line: Mapping[str, int]
    without_headcount: int
    undated: int


def compute_forecast(members: Iterable[LiableMember], tariff: Tariff, currency: Currency) -> Forecast:
    """Price every member and total the results; the brackets must be valid."""
    prices: list[DuesPrice] = []
    line_counts = Counter[ScaleLineRow]()
    without_line = Counter[str]()
    without_headcount = 0

    for member in members:
        try:
            price = tariff.compute_price(member, currency)
        except MissingHeadcountError:
            without_headcount += 1
            continue
        except UserError:
            without_line[member.category] += 1
            continue

        line_counts[price.line] += 1
        # A line without an amount is left out, and so is a free line whose member pays for nothing else.
        if price.line.amount > 0 or (price.line.amount == 0 and price.amount):
            prices.append(price)

    return Forecast(
        tariff=tariff,
        currency=currency.code,
        total=ForecastTotal(count=len(prices), amount=sum((price.amount for price in prices), ZERO)),
        line_counts=tuple(line_counts[line] for line in tariff.lines),
        rules=tuple(_compute_rule_total(rule, prices, tariff.starts_on) for rule in tariff.reductions),
        without_line=without_line,
        without_headcount=without_headcount,
        undated=sum(_is_undated(price.member.circumstances) for price in prices),
    )


def _is_undated(member: ReductionCriteria) -> bool:
    return member.is_organisation and member.founded_on is None


def _compute_rule_total(rule: Reduction, prices: Sequence[DuesPrice], starts_on: date) -> ForecastTotal:
    """Count the members who get a reduction and total it; for an inactive rule, count eligible members."""
    if not rule.is_applied:
        entitled = (rule.applies_to(price.member.circumstances, starts_on, price.line.amount) for price in prices)
        return ForecastTotal(count=sum(entitled))
    discounts = [price.discount for price in prices if price.reduction is rule]
    return ForecastTotal(count=len(discounts), amount=-sum(discounts, ZERO))
