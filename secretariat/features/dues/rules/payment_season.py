"""Decide which season a payment is for."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.features.dues.rules.settlement import Charge

EARLY_PAYMENT = timedelta(days=92)
"""How long before a membership year a payment is taken to be for it, unless the user says so."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentSeason:
    """Hold the season that the user named or has on screen; ``year`` is None if there is none."""

    today: date
    running_year: int
    year: int | None = None
    is_rolling: bool = False

    @property
    def is_running(self) -> bool:
        return self.year in (None, self.running_year)

    def select_dues(self, charges: Iterable[Charge]) -> list[Charge]:
        """Return those of one member's open or expected dues that belong to the season.

        If no season is named and the running one is settled, that is the next. Rolling years follow on likewise.
        """
        dues = [charge for charge in charges if charge.is_due]
        named = [due for due in dues if due.year == self.year]
        if not self.is_running or (self.year is not None and not self.is_rolling):
            return named
        coming = [due for due in dues if due.ends_on >= self.today]
        first_year = min((due.year for due in coming), default=None)
        return [due for due in coming if due.year == first_year]
