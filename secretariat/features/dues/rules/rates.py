"""Define a rate: a member category with one yearly amount."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal

_CHILD_RATE = re.compile(r"\b(enfant|jeune|junior|mineur)s?\b", re.IGNORECASE)
_ADULT_RATE = re.compile(r"\badultes?\b", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Rate:
    """Hold a rate, owed by each person or once by a household. ``category_id`` is None until it is saved."""

    name: str
    amount: Decimal
    is_per_household: bool = False
    is_never_reduced: bool = False
    category_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PricedActivity:
    """Hold an activity with its price for one season. ``activity_id`` is None until it is saved."""

    name: str
    amount: Decimal
    is_never_reduced: bool = False
    activity_id: int | None = None


def propose_rate_for_age(names: Mapping[int, str], current_id: int, *, is_child: bool) -> int:
    """Return the id of the one rate named for a person's age group, if the current one is named for the other.

    Rates have no age limits, so in every other case the current one stays.
    """
    child_ids = {id_ for id_, name in names.items() if _CHILD_RATE.search(name)}
    adult_ids = {id_ for id_, name in names.items() if _ADULT_RATE.search(name)}
    suited_ids = child_ids - adult_ids if is_child else adult_ids - child_ids

    if len(suited_ids) == 1 and current_id in child_ids ^ adult_ids:
        return suited_ids.pop()
    return current_id
