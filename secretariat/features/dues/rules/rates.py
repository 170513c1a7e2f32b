"""Define a rate: a member category with one yearly amount."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.money import Currency, parse_amount
from secretariat.core.structs import Struct


class Rate(Struct, frozen=True, kw_only=True):
    """Hold a rate, owed by each person or once by a household. ``category_id`` is None until it is saved."""

    name: str
    amount: Decimal
    is_per_household: bool = False
    is_never_reduced: bool = False
    category_id: int | None = None


class PricedActivity(Struct, frozen=True, kw_only=True):
    """Hold an activity with its price for one season. ``activity_id`` is None until it is saved.

    ``is_supplement`` holds for all seasons.
    """

    name: str
    amount: Decimal
    is_never_reduced: bool = False
    is_supplement: bool = False
    activity_id: int | None = None


def parse_activity(text: str, currency: Currency) -> PricedActivity:
    """Parse a command's ``Piano=150``. Raises ``UserError``."""
    name, _sign, price = text.rpartition("=")
    if not name:
        raise UserError(N_("“{text}” is not an activity. Write for example Piano=150."), text=text)
    return PricedActivity(name=name, amount=parse_amount(price, currency))
