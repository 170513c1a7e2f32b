"""The arithmetic of subsidies: shares, ceilings, gaps, thresholds. Amounts are in the association's currency."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import ROUND_DOWN, Decimal
from fractions import Fraction
from itertools import pairwise

from secretariat.base.money import EUR, Currency, round_half_up

ZERO = Decimal("0.00")
CONVENTION, AUDITOR, SALARIES, SALARIES_BUDGET, DE_MINIMIS = 23_000, 153_000, 50_000, 150_000, 300_000
"""In euros; each rule holds strictly above its figure (NET-13)."""
_FRANC = Decimal("0.00838")
_POST = re.compile(r"(\d{1,3})\s*%(?:\D*(\d{1,2})\s*\w+)?")


def threshold(euros: int, currency: Currency) -> Decimal:
    """A threshold in a currency; francs at the fixed parity (domain.md 11)."""
    return round_half_up(Decimal(euros) if currency == EUR else euros / _FRANC, currency)


def shared(paid: Decimal, percents: Sequence[int], currency: Currency) -> list[Decimal]:
    """What each share keeps of an expense. Running totals are rounded, so that no cent is made or lost."""
    totals = [round_half_up(paid * sum(percents[:at]) / 100, currency) for at in range(len(percents) + 1)]
    return [after - before for before, after in pairwise(totals)]


def over_shared(paid: Decimal, percents: Sequence[int], currency: Currency) -> Decimal:
    """How much more than was paid the shares of an expense claim (NET-19)."""
    return max(ZERO, sum(shared(paid, percents, currency), ZERO) - paid)


def ceiling(cost: Decimal, volunteering: Decimal, cap_percent: int | None, currency: Currency) -> Decimal:
    """The most that a funder pays: its share of the cost with the volunteering, never above the cost (TV-NET-05)."""
    if cap_percent is None:
        return cost
    most = ((cost + volunteering) * cap_percent / 100).quantize(Decimal(1).scaleb(-currency.decimals), ROUND_DOWN)
    return min(cost, most) + ZERO


def ratio(part: Decimal, whole: Decimal) -> Fraction | None:
    """Nothing of nothing."""
    return Fraction(part) / Fraction(whole) if whole else None


def whole_percent(part: Decimal, whole: Decimal) -> int | None:
    """As the forms print it, a half going up (NET-24)."""
    return None if (found := ratio(part, whole)) is None else int(found * 100 + Fraction(1, 2))


def is_to_explain(planned: Decimal, kept: Decimal, gap_percent: int) -> bool:
    """Whether what was spent is further from what was planned than is let pass."""
    return abs(kept - planned) * 100 > planned * gap_percent


def full_time(posts: str) -> Decimal | None:
    """The ETPT of posts as they are typed, « 100 % + 80 % + 80 % 6 mois »; nothing for another text (TV-NET-05)."""
    found = [_POST.fullmatch(each.strip()) for each in posts.split("+")]
    if not all(found) or any(int(each[1]) > 100 or int(each[2] or 12) > 12 for each in found if each):
        return None
    return round(sum((Decimal(each[1]) * int(each[2] or 12) for each in found if each), ZERO) / 1200, 2)
