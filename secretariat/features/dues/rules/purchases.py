"""Decide what each line that a person ordered for a season stands for (docs/design/imports.md#online-orders)."""

import enum
import re
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal

import msgspec

from secretariat.core.structs import Struct
from secretariat.core.text_normalization import group_key, normalize
from secretariat.features.ledger.rules.kinds import ZERO

_MEMBERSHIP = re.compile(r"\b(?:re)?(?:adhesion|cotisation)")
_PART = re.compile(r"\b(?:acompte|arrhes|solde)\b")
_FREE_PRICE = re.compile(r"\b(?:prix|tarif|montant|participation|adhesion|cotisation) libre\b|^libre$")


class PurchaseKind(enum.Enum):
    """Say what a line of an order pays for."""

    RATE = enum.auto()
    ACTIVITY = enum.auto()
    REPEAT = enum.auto()  # it adds money and no debt: the rest of a deposit, or an advance


class Purchase(Struct, kw_only=True, eq=False):
    """Hold one line of an order.

    Attributes:
        listed_rate: Its rate, as the list writes it.
        name: The association's rate or activity for it; empty if there is none.
        price: Its amount without options or promotion code.
        total: Its amount with them.
        options: The prices of its options, by the name of their activity.
        declined: The activities that the form offered and that were not taken.
        displaced: The class that was taken for the member's rate until this membership came.
    """

    listed_rate: str
    name: str
    ordered_on: date
    price: Decimal
    total: Decimal
    kind: PurchaseKind = PurchaseKind.RATE
    options: Mapping[str, Decimal] = msgspec.field(default_factory=dict)
    declined: frozenset[str] = frozenset()
    displaced: "Purchase | None" = None

    @property
    def activities(self) -> dict[str, Decimal]:
        """Return by name the ordered price of each activity that the line gives its member."""
        prices = dict(self.options)
        for purchase in (self, self.displaced):
            if purchase is not None and purchase.kind is PurchaseKind.ACTIVITY and purchase.name:
                prices[purchase.name] = purchase.price
        return prices


def is_free_price(rate: str) -> bool:
    return bool(_FREE_PRICE.search(normalize(rate)))


def is_membership_rate(rate: str) -> bool:
    """Return whether a rate is called a membership or dues."""
    return bool(_MEMBERSHIP.search(normalize(rate)))


def is_deposit_or_balance(rate: str) -> bool:
    """Return whether a rate is called a deposit or the rest of one."""
    return bool(_PART.search(normalize(rate)))


def is_repeat(purchase: Purchase, earlier: Sequence[Purchase], usual_price: Decimal | None) -> bool:
    """Return whether a line pays again, or pays the rest of, what its member has ordered already."""
    if earlier and is_deposit_or_balance(purchase.listed_rate):
        return True

    for other in earlier:
        if other.listed_rate != purchase.listed_rate and group_key(other.name) != group_key(purchase.name):
            continue
        # Two campaigns may both call their rate « Adulte ». Only the prices then tell them apart.
        was_deposit = other.price < (usual_price or ZERO)
        if other.price == purchase.price or was_deposit or is_free_price(purchase.listed_rate):
            return True
    return False


def contradicts(purchase: Purchase, paid: Purchase, activities: Collection[str]) -> bool:
    """Return whether a line gives another rate or price than a paid membership, or declines one of its activities."""
    if is_deposit_or_balance(purchase.listed_rate):
        return False
    rate_total = purchase.total - sum(purchase.options.values())
    is_same_rate = group_key(purchase.name) == group_key(paid.name) and rate_total == paid.price
    return not is_same_rate or not purchase.declined.isdisjoint(activities)
