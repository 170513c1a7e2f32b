"""Decide which season a payment is for."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.features.dues.rules.settlement import Charge

EARLY_PAYMENT = timedelta(days=92)
"""How long before a membership year a payment is taken to be for it, unless the user says so."""

EARLIEST_RENEWAL = timedelta(days=183)
"""How long before its start a season may have been open. The day on which it was opened is not stored."""

_SEASON = re.compile(r"(?<![\d/-])20(\d\d) ?[-/ ] ?(?:20)?(\d\d)(?![-/.,]?\d)")
_DUE_REFERENCE = re.compile(r"\bCOT-(20\d\d)-\d", re.IGNORECASE)


def find_named_season(text: str) -> int | None:
    """Return the starting year of the one season that a text names, as in « 2027-2028 » or « 2027/28 », or None."""
    years = {2000 + int(first) for first, last in _SEASON.findall(text) if int(last) == int(first) + 1}
    return years.pop() if len(years) == 1 else None


def find_labelled_year(text: str) -> int | None:
    """Return the starting year of the due or of the season that a payment's label names, or None."""
    if reference := _DUE_REFERENCE.search(text):
        return int(reference[1])
    return find_named_season(text)


def was_too_far_ahead(starts_on: date, paid_on: date, today: date) -> bool:
    """Return whether a season that is near or has begun by now could not yet be paid on a payment's date."""
    return starts_on - today <= EARLY_PAYMENT and starts_on - paid_on > EARLIEST_RENEWAL


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentSeason:
    """Hold the season that the user named or has on screen; ``year`` is None if there is none.

    ``running_year`` is the season of ``paid_on``, and ``current_year`` that of today.
    """

    today: date
    paid_on: date
    running_year: int
    current_year: int
    year: int | None = None
    is_rolling: bool = False

    @property
    def is_running(self) -> bool:
        return self.year in (None, self.running_year)

    @property
    def is_late(self) -> bool:
        """Return whether the payment is entered after the end of the season in which it was made."""
        return self.running_year < self.current_year

    def is_too_far_ahead(self, charge: Charge) -> bool:
        return charge.is_due and was_too_far_ahead(charge.starts_on, self.paid_on, self.today)

    def select_dues(self, charges: Iterable[Charge]) -> list[Charge]:
        """Return those of one member's open or expected dues that belong to the season.

        If no season is named and the running one is settled, that is the next. Rolling years follow on likewise.
        """
        dues = [charge for charge in charges if charge.is_due]
        named = [due for due in dues if due.year == self.year]
        if not self.is_running or (self.year is not None and not self.is_rolling):
            return named
        coming = [due for due in dues if due.ends_on >= self.paid_on]
        coming = [due for due in coming if due.is_stored or not self.is_too_far_ahead(due)]
        first_year = min((due.year for due in coming), default=None)
        return [due for due in coming if due.year == first_year]
