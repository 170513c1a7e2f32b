"""What time given without pay is worth: the rate of the day on which it was given (domain 10.2, NET-52)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import Any, NamedTuple

from secretariat.base.money import Currency, round_half_up

FULL_TIME_HOURS, DAY_HOURS, STEP_MINUTES = 1607, 7, 15


class Rate(NamedTuple):
    """The worth of an hour from a day on; one that is not the association's own is the gross minimum wage."""

    since: date
    amount: Decimal
    is_own: bool = False


MINIMUM_WAGE = (
    Rate(date(2024, 1, 1), Decimal("11.65")),
    Rate(date(2024, 11, 1), Decimal("11.88")),
    Rate(date(2026, 1, 1), Decimal("12.02")),
    Rate(date(2026, 6, 1), Decimal("12.31")),
    Rate(date(2026, 12, 1), Decimal("12.51")),
)
"""In euros, as it was known until :data:`WAGE_KNOWN_UNTIL` (domain 12)."""
WAGE_KNOWN_UNTIL = date(2026, 12, 31)


class Total(NamedTuple):
    """Time and its worth; ``unvalued_minutes`` are those of days that have no rate."""

    minutes: int
    worth: Decimal
    unvalued_minutes: int

    @property
    def fte(self) -> Decimal:
        """Full-time years of 1 607 hours, to two decimals."""
        return (Decimal(self.minutes) / 60 / FULL_TIME_HOURS).quantize(Decimal("0.01"), ROUND_HALF_UP)


def rates_of(own: Iterable[Rate], currency: Currency) -> tuple[Rate, ...]:
    """In the order of days: the association's own, and in euros the minimum wage before the first of them."""
    chosen = sorted(own)
    wage = MINIMUM_WAGE if currency.code == "EUR" else ()
    return (*(each for each in wage if not chosen or each.since < chosen[0].since), *chosen)


def rate_on(rates: Sequence[Rate], on: date) -> Rate | None:
    """Of rates in the order of days, that of a day; none before the first."""
    return next((each for each in reversed(rates) if each.since <= on), None)


def worth_of(minutes: int, rate: Rate | None, currency: Currency, after: int = 0) -> Decimal | None:
    """One line, ``after`` so many minutes at its rate. Running totals are rounded: the lines of a rate add up to their
    whole time multiplied by it."""
    if rate is None:
        return None
    before, with_it = (round_half_up(rate.amount * each / 60, currency) for each in (after, after + minutes))
    return with_it - before


def total(lines: Iterable[Any]) -> Total:
    """Of lines that have ``minutes`` and a ``worth``, which may be none."""
    minutes, worth, unvalued = 0, Decimal("0.00"), 0
    for each in lines:
        minutes += each.minutes
        worth += each.worth or 0
        unvalued += each.minutes if each.worth is None else 0
    return Total(minutes, worth, unvalued)


def days_of(minutes: int, among: int = 1) -> Decimal:
    """Days of seven hours, to one decimal; the mean ``among`` several."""
    return (Decimal(minutes) / 60 / DAY_HOURS / among).quantize(Decimal("0.1"), ROUND_HALF_UP)


def in_steps(minutes: int) -> int:
    """To the nearest quarter of an hour (NET-53)."""
    return (minutes + STEP_MINUTES // 2) // STEP_MINUTES * STEP_MINUTES
