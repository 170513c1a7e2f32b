"""Turn the amount that an imported list asks into the discount or the surcharge that gives it."""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.money import Currency
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount

_MAX_CENTS = 2**31 - 1

PriceFunction = Callable[[Sequence[Enrollee]], Decimal]
"""Return the amount of the due of some enrollees, holder first."""


def remove_discounts(members: Sequence[Enrollee]) -> list[Enrollee]:
    """Return the members without any discount or surcharge."""
    return [replace(member, discount=None, family_reduction=ZERO, surcharge=ZERO) for member in members]


def fit_to_amount(
    members: Sequence[Enrollee], amount: Decimal, price: PriceFunction, currency: Currency
) -> list[Enrollee]:
    """Return the members of one due, holder first, with what makes its price equal to an amount.

    That is a whole percentage off if one fits, else a sum off, or a surcharge for an amount above the full price.
    """
    if price(members) == amount:
        return list(members)

    undiscounted = remove_discounts(members)
    if amount >= price(undiscounted):
        return [replace(undiscounted[0], surcharge=amount - price(undiscounted)), *undiscounted[1:]]

    def with_percent(percent: int) -> list[Enrollee]:
        return [replace(member, discount=Discount(percent=percent)) for member in undiscounted]

    # No discount touches a price that is never reduced, so only a negative surcharge can go below it.
    lowest = with_percent(100)
    if amount < price(lowest):
        return [replace(lowest[0], surcharge=amount - price(lowest)), *lowest[1:]]

    lowest_percent = bisect_left(range(101), True, key=lambda percent: price(with_percent(percent)) <= amount)
    fitted = with_percent(lowest_percent)
    if price(fitted) == amount:
        return fitted

    for index in range(len(undiscounted)):
        if price(undiscounted) > amount:
            undiscounted = _deduct_sum(undiscounted, index, amount, price, currency)
    return undiscounted


def _deduct_sum(
    members: Sequence[Enrollee], index: int, amount: Decimal, price: PriceFunction, currency: Currency
) -> list[Enrollee]:
    """Give one member the sum off that brings the price to an amount, or 100 % if her part is too small."""

    def with_discount(discount: Discount) -> list[Enrollee]:
        return [*members[:index], replace(members[index], discount=discount), *members[index + 1 :]]

    def with_cents(cents: int) -> list[Enrollee]:
        return with_discount(Discount(amount=Decimal(cents).scaleb(-currency.decimals)))

    free = with_discount(Discount(percent=100))
    if price(free) >= amount:
        return free

    # The sum is searched for, not subtracted, because late joining applies after it.
    cents_off = bisect_left(range(_MAX_CENTS), True, key=lambda cents: price(with_cents(cents)) <= amount)
    return with_cents(cents_off)
