"""Tell whether a person has reached an age."""

from datetime import date

from secretariat.core.date_arithmetic import add_months

AGE_OF_MAJORITY = 18  # Code civil, article 414


def compute_age(born_on: date, on: date) -> int:
    """Return a person's age on a date, in whole years."""
    years = on.year - born_on.year
    return years - 1 if is_younger_than(years, born_on, on) else years


def is_younger_than(years: int, born_on: date | None, on: date) -> bool:
    """Return whether a person is under an age on a date. Without a date of birth, they count as old enough."""
    return born_on is not None and on < add_months(born_on, 12 * years)


def is_minor(born_on: date | None, on: date) -> bool:
    """Return whether a date of birth is known and shows that the person is under 18 on a date."""
    return is_younger_than(AGE_OF_MAJORITY, born_on, on)


def is_adult(born_on: date | None, on: date) -> bool:
    """Return whether a date of birth is known and shows that the person is 18 or older on a date.

    A guardian acts until then, so also for a child whose date of birth nobody entered.
    """
    return born_on is not None and not is_minor(born_on, on)
