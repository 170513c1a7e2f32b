"""Detect a column whose dates are written month first, and rewrite them day first."""

from __future__ import annotations

import re
from collections.abc import Iterable

_DATE_START = re.compile(r"(?P<first>\d\d?)/(?P<second>\d\d?)/(?=\d)", re.ASCII)
_LAST_MONTH = 12
_FEW_DATES = 4  # in a column this short, one month-first date is not taken for a typo


def has_month_first(cells: Iterable[str]) -> bool:
    """Return whether a column writes dates month first, as in 12/31/2026.

    The first unambiguous date decides, unless the others show that it was a typo. A single one among many ambiguous
    dates also counts as a typo.
    """
    date_count = 0
    month_first_count = 0
    day_first_count = 0
    for match in filter(None, map(_DATE_START.match, cells)):
        date_count += 1
        starts_with_day = int(match["first"]) > _LAST_MONTH
        continues_with_day = int(match["second"]) > _LAST_MONTH
        if continues_with_day and not starts_with_day:
            month_first_count += 1
        elif starts_with_day and not continues_with_day:
            if month_first_count == 0:
                return False
            day_first_count += 1

    return month_first_count > day_first_count and (month_first_count > 1 or date_count <= _FEW_DATES)
