"""Value volunteer time at the hourly rate in force on its date (NET-52)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple, Protocol

from secretariat.core.money import Currency, round_half_up
from secretariat.features.reports.rules import FULL_TIME_HOURS

DAY_HOURS = 7
STEP_MINUTES = 15
_HOURS = re.compile(r"(?P<hours>\d{1,4})\s*(?:h|:)\s*(?P<minutes>[0-5]\d)?\s*(?:min|mn)?")
_DECIMAL_HOURS = re.compile(r"(?P<hours>\d{1,4})(?:[.,](?P<decimals>\d{1,2}))?\s*(?:heures?)?")
_MINUTES = re.compile(r"(?P<minutes>\d{1,5})\s*(?:min|mn|minutes?)")


class VolunteerRate(NamedTuple):
    """Hold the value of an hour from a date on: the association's own, or else the gross minimum wage."""

    since: date
    amount: Decimal
    is_own: bool = False


MINIMUM_WAGE = (
    VolunteerRate(date(2024, 1, 1), Decimal("11.65")),
    VolunteerRate(date(2024, 11, 1), Decimal("11.88")),
    VolunteerRate(date(2026, 1, 1), Decimal("12.02")),
    VolunteerRate(date(2026, 6, 1), Decimal("12.31")),
    VolunteerRate(date(2026, 12, 1), Decimal("12.51")),
)
"""Gross hourly minimum wage in euros, known up to :data:`WAGE_KNOWN_UNTIL`."""
WAGE_KNOWN_UNTIL = date(2026, 12, 31)


class VolunteerTotal(NamedTuple):
    """Hold total volunteer time and value; ``unvalued_minutes`` is the time without a rate."""

    minutes: int
    worth: Decimal
    unvalued_minutes: int

    @property
    def fte(self) -> Decimal:
        """Return the full-time equivalent, in years of 1,607 hours, to two decimals."""
        return (Decimal(self.minutes) / 60 / FULL_TIME_HOURS).quantize(Decimal("0.01"), ROUND_HALF_UP)


def build_rate_history(own: Iterable[VolunteerRate], currency: Currency) -> tuple[VolunteerRate, ...]:
    """Return the association's rates by date, preceded by the earlier minimum wages if in euros."""
    chosen = sorted(own)
    wage = MINIMUM_WAGE if currency.code == "EUR" else ()
    return (*(rate for rate in wage if not chosen or rate.since < chosen[0].since), *chosen)


def find_rate_on(rates: Sequence[VolunteerRate], on: date) -> VolunteerRate | None:
    """Return the rate in force on a date, or None before the first one. ``rates`` must be sorted."""
    return next((rate for rate in reversed(rates) if rate.since <= on), None)


def compute_time_value(
    minutes: int, rate: VolunteerRate | None, currency: Currency, previous_minutes: int = 0
) -> Decimal | None:
    """Return the value of volunteer minutes, or None without a rate.

    ``previous_minutes`` is the time already valued at this rate. Running totals are rounded, so that the entries add up
    to the total time multiplied by the rate.
    """
    if rate is None:
        return None

    before = round_half_up(rate.amount * previous_minutes / 60, currency)
    running_total = round_half_up(rate.amount * (previous_minutes + minutes) / 60, currency)
    return running_total - before


class _ValuedTime(Protocol):
    @property
    def minutes(self) -> int: ...

    @property
    def worth(self) -> Decimal | None: ...


def sum_volunteer_hours(lines: Iterable[_ValuedTime]) -> VolunteerTotal:
    """Sum the ``minutes`` and ``worth`` of entries; those without a value count as unvalued time."""
    minutes = 0
    worth = Decimal("0.00")
    unvalued = 0
    for entry in lines:
        minutes += entry.minutes
        if entry.worth is None:
            unvalued += entry.minutes
        else:
            worth += entry.worth
    return VolunteerTotal(minutes, worth, unvalued)


def minutes_to_workdays(minutes: int, people_count: int = 1) -> Decimal:
    """Convert minutes to seven-hour days per person, to one decimal."""
    return (Decimal(minutes) / 60 / DAY_HOURS / people_count).quantize(Decimal("0.1"), ROUND_HALF_UP)


def round_to_quarter_hour(minutes: int) -> int:
    """Round minutes to the nearest quarter of an hour (NET-53)."""
    return (minutes + STEP_MINUTES // 2) // STEP_MINUTES * STEP_MINUTES


def parse_duration_minutes(text: str) -> int | None:
    """Parse « 2 h 30 », « 2:30 », « 1,5 » (hours) or « 45 min » into minutes; None if invalid."""
    typed = " ".join(text.lower().split())
    if match := _MINUTES.fullmatch(typed):
        return int(match["minutes"])
    if match := _HOURS.fullmatch(typed):
        return int(match["hours"]) * 60 + int(match["minutes"] or 0)
    if match := _DECIMAL_HOURS.fullmatch(typed):
        hundredths = int((match["decimals"] or "0").ljust(2, "0"))
        return int(match["hours"]) * 60 + (hundredths * 60 + 50) // 100
    return None
