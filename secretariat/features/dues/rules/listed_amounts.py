"""Turn the amount that an imported list asks into the discount or the surcharge that gives it."""

from bisect import bisect_left
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial

from secretariat.core.money import Currency
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount

_MAX_CENTS = 2**31 - 1
_FREE = Discount(percent=100)

PriceFunction = Callable[[Sequence[Enrollee]], Decimal]
"""Return the amount of the due of some enrollees, holder first."""


def remove_discounts(members: Sequence[Enrollee]) -> list[Enrollee]:
    """Return the members without any discount or surcharge."""
    return [replace(member, discount=None, family_reduction=ZERO, surcharge=ZERO) for member in members]


def fit_to_amount(
    members: Sequence[Enrollee], amount: Decimal, price: PriceFunction, currency: Currency
) -> list[Enrollee]:
    """Return the members of one due, holder first, with what makes its price equal to an amount.

    That is a sum off, since a percentage would grow with the price, or a surcharge for an amount above the full price.
    """
    if price(members) == amount:
        return list(members)

    undiscounted = remove_discounts(members)
    if amount >= price(undiscounted):
        return [replace(undiscounted[0], surcharge=amount - price(undiscounted)), *undiscounted[1:]]

    for index in range(len(undiscounted)):
        if price(undiscounted) > amount:
            undiscounted = _deduct_sum(undiscounted, index, amount, price, currency)

    # No discount touches a price that is never reduced, so only a negative surcharge can go below it.
    if amount < price([replace(member, discount=_FREE) for member in undiscounted]):
        undiscounted[0] = replace(undiscounted[0], surcharge=amount - price(undiscounted))
    return undiscounted


def fit_to_own_amounts(
    members: Sequence[Enrollee], amounts: Mapping[int, Decimal], price: PriceFunction, currency: Currency
) -> list[Enrollee]:
    """Return the members of a household's due, holder first, each with the discount that her own amount shows.

    ``amounts`` is by party id. The rate is taken to be in the amount that most exceeds its member's activities. The
    members stay as they are unless every amount is then a price of activities, reduced or not.
    """
    if len(members) < 2 or not all(amounts.get(member.party_id) for member in members):
        return list(members)

    fitted = remove_discounts(members)

    def price_with(index: int, replacements: Sequence[Enrollee]) -> Decimal:
        return price([*fitted[:index], *replacements, *fitted[index + 1 :]])

    costs = [price(fitted) - price_with(index, [replace(one, activities={})]) for index, one in enumerate(fitted)]
    sums_off = [cost - amounts[member.party_id] for cost, member in zip(costs, fitted, strict=True)]
    sums_off[sums_off.index(min(sums_off))] += price(fitted) - sum(costs, ZERO)
    if not all(ZERO <= sum_off <= cost for sum_off, cost in zip(sums_off, costs, strict=True)):
        return list(members)

    for index, sum_off in enumerate(sums_off):
        target = price(fitted) - sum_off
        (fitted[index],) = fit_to_amount([fitted[index]], target, partial(price_with, index), currency)
    return fitted


def _deduct_sum(
    members: Sequence[Enrollee], index: int, amount: Decimal, price: PriceFunction, currency: Currency
) -> list[Enrollee]:
    """Give one member the sum off that brings the price to an amount, or as near as her part allows."""

    def with_discount(discount: Discount) -> list[Enrollee]:
        return [*members[:index], replace(members[index], discount=discount), *members[index + 1 :]]

    def with_cents(cents: int) -> list[Enrollee]:
        return with_discount(Discount(amount=Decimal(cents).scaleb(-currency.decimals)))

    lowest = max(amount, price(with_discount(_FREE)))

    # The sum is searched for, not subtracted, because late joining applies after it.
    cents_off = bisect_left(range(_MAX_CENTS), True, key=lambda cents: price(with_cents(cents)) <= lowest)
    return with_cents(cents_off) if cents_off else list(members)
