"""Compute grant shares, ceilings, variances and thresholds, in the association's currency."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import ROUND_DOWN, Decimal
from fractions import Fraction
from itertools import pairwise

from secretariat.core.money import EUR, Currency, round_half_up

ZERO = Decimal("0.00")
AGREEMENT_THRESHOLD, AUDITOR_THRESHOLD, SALARIES_THRESHOLD, SALARIES_BUDGET_THRESHOLD, DE_MINIMIS_THRESHOLD = (
    23_000,
    153_000,
    50_000,
    150_000,
    300_000,
)
"""In euros. Each rule applies strictly above its threshold (NET-13)."""
_EUROS_PER_FRANC = Decimal("0.00838")
_STAFF_POST_PATTERN = re.compile(r"(\d{1,3})\s*%(?:\D*(\d{1,2})\s*\w+)?")


def convert_threshold(euros: int, currency: Currency) -> Decimal:
    """Convert a threshold from euros to a currency; CFP francs use the fixed parity (domain.md 11)."""
    return round_half_up(Decimal(euros) if currency == EUR else euros / _EUROS_PER_FRANC, currency)


def split_expense(paid: Decimal, percents: Sequence[int], currency: Currency) -> list[Decimal]:
    """Split an expense by percentages. Running totals are rounded, so that no cent is gained or lost."""
    totals = [round_half_up(paid * sum(percents[:index]) / 100, currency) for index in range(len(percents) + 1)]
    return [after - before for before, after in pairwise(totals)]


def compute_overclaimed_amount(paid: Decimal, percents: Sequence[int], currency: Currency) -> Decimal:
    """Return by how much the shares of an expense exceed the amount paid (NET-19)."""
    return max(ZERO, sum(split_expense(paid, percents, currency), ZERO) - paid)


def compute_funding_ceiling(
    cost: Decimal, volunteering: Decimal, cap_percent: int | None, currency: Currency
) -> Decimal:
    """Return the most that a funder pays: its share of cost plus volunteering, at most the cost.

    See TV-NET-05.
    """
    if cap_percent is None:
        return cost
    cap = ((cost + volunteering) * cap_percent / 100).quantize(Decimal(1).scaleb(-currency.decimals), ROUND_DOWN)
    return min(cost, cap) + ZERO


def ratio(part: Decimal, whole: Decimal) -> Fraction | None:
    """Return ``part / whole`` as a fraction, or None if ``whole`` is zero."""
    return Fraction(part) / Fraction(whole) if whole else None


def whole_percent(part: Decimal, whole: Decimal) -> int | None:
    """Return a percentage rounded half up, as on the forms (NET-24); None if ``whole`` is zero."""
    return None if (fraction := ratio(part, whole)) is None else int(fraction * 100 + Fraction(1, 2))


def exceeds_budget_tolerance(planned: Decimal, actual: Decimal, gap_percent: int) -> bool:
    """Return whether actual spending differs from the budget by more than ``gap_percent``."""
    return abs(actual - planned) * 100 > planned * gap_percent


def parse_full_time_equivalent(posts: str) -> Decimal | None:
    """Compute full-time equivalents (ETPT) from text such as « 100 % + 80 % + 80 % 6 mois ».

    Returns None for any other text (TV-NET-05).
    """
    matches = [_STAFF_POST_PATTERN.fullmatch(post.strip()) for post in posts.split("+")]
    if not all(matches) or any(int(match[1]) > 100 or int(match[2] or 12) > 12 for match in matches if match):
        return None
    return round(sum((Decimal(match[1]) * int(match[2] or 12) for match in matches if match), ZERO) / 1200, 2)
