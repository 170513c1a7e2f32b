"""Decide when it is time to prepare the next season."""

from datetime import date, timedelta

_LAST_MONTHS = timedelta(days=92)


def is_ending(ends_on: date, today: date) -> bool:
    """Return whether a season is over or in its last three months, when members start to renew."""
    return ends_on - today < _LAST_MONTHS
