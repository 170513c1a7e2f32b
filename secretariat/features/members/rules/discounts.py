"""Define a member's discount on dues."""

from dataclasses import dataclass
from decimal import Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Discount:
    """Hold a discount of either a whole ``percent`` or an ``amount``.

    ``year`` is the starting year of the only season that it concerns, or None if it lasts.
    """

    percent: int | None = None
    amount: Decimal | None = None
    reason: str = ""
    year: int | None = None

    def applies_to(self, year: int) -> bool:
        """Return whether the discount concerns the season that starts in ``year``."""
        return self.year in (None, year)

    def deduct_from(self, price: Decimal) -> Decimal:
        """Return what is left of a price, unrounded and never below zero."""
        if self.percent is not None:
            return price * (100 - self.percent) / 100
        return max(price - (self.amount or 0), Decimal(0))
