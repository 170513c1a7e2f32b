"""Compute the family discount of a price list from who is enrolled in a season (docs/design/money.md#enrolments)."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.money import Currency, round_half_up
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount, parse_discount


class FamilyDiscount(Struct, frozen=True):
    """Hold what is taken off from a family's second enrolment on, and from its third on if that differs.

    Without ``second``, the discount starts at the third enrolment.
    """

    second: Discount | None
    third: Discount | None = None

    def check(self, currency: Currency) -> None:
        """Raise ``UserError`` unless each value is 1 to 100 % or a positive amount."""
        for discount in filter(None, (self.second, self.third)):
            discount.check(currency)

    def get_discount(self, rank: int) -> Discount | None:
        """Return the discount of the enrolment that has a rank of 2 or more in its family."""
        if rank > 2 and self.third is not None:
            return self.third
        return self.second


def parse_family_discount(text: str, currency: Currency) -> FamilyDiscount | None:
    """Parse ``20``, or ``10%,25%`` with a value from the third member on; ``0`` means none. Raises ``UserError``."""
    if text.strip() == "0":
        return None
    values = text.split(",")
    if len(values) > 2:
        raise UserError(
            N_("“{text}” is not a family discount. Write for example 20 or {example}."), text=text, example="10%,25%"
        )
    if values[0].strip() == "0":
        return FamilyDiscount(None, parse_discount(values[1], currency))
    return FamilyDiscount(*(parse_discount(value, currency) for value in values))


class FamilyPrice(Struct, frozen=True, kw_only=True):
    """Hold what the family discount needs to know of one enrolment.

    Attributes:
        household_ids: Her family, and any that she left during the season. Those who have one in common are relatives.
        price: Her rate, unless it is a household's, and her activities, before any discount and late joining.
        never_reduced: The part of ``price`` that takes no discount.
        discount: Her own discount.
    """

    party_id: int
    household_ids: frozenset[int]
    price: Decimal
    never_reduced: Decimal = ZERO
    discount: Discount | None = None
    enrolled_on: date | None = None
    born_on: date | None = None
    name: str = ""

    @property
    def reducible(self) -> Decimal:
        return self.price - self.never_reduced

    @property
    def own_reduction(self) -> Decimal:
        if self.discount is None:
            return ZERO
        return self.reducible - self.discount.deduct_from(self.reducible)


class FamilyReduction(Struct, frozen=True, kw_only=True):
    """Hold an enrolment's rank in its family, from 1, and the sum taken off it before late joining."""

    rank: int = 1
    amount: Decimal = ZERO


def compute_family_reductions(
    rule: FamilyDiscount, prices: Iterable[FamilyPrice], currency: Currency
) -> dict[int, FamilyReduction]:
    """Return by party id what a rule gives to the enrolments of one season, of any number of families.

    Free enrolments do not count. The amount is zero for a member whose own discount is at least as good.
    """
    reductions = {}
    ranked: dict[int, set[FamilyPrice]] = defaultdict(set)  # by household id
    for member in sorted(prices, key=_get_ranking_key):
        reductions[member.party_id] = FamilyReduction()
        if member.price == member.own_reduction:
            continue

        earlier = {relative for household_id in member.household_ids for relative in ranked[household_id]}
        for household_id in member.household_ids:
            ranked[household_id].add(member)
        if earlier:
            reductions[member.party_id] = _compute_reduction(rule, member, earlier, currency)
    return reductions


def _get_ranking_key(member: FamilyPrice) -> tuple[date, Decimal, date, str, int]:
    # The name comes before the id, so that the order in which twins were entered does not matter.
    return member.enrolled_on or date.min, -member.price, member.born_on or date.min, member.name, member.party_id


def _compute_reduction(
    rule: FamilyDiscount, member: FamilyPrice, earlier: set[FamilyPrice], currency: Currency
) -> FamilyReduction:
    rank = len(earlier) + 1
    discount = rule.get_discount(rank)
    if discount is None:
        return FamilyReduction(rank=rank)

    base = member.reducible
    if discount.percent is not None:
        # A family gains nothing by enrolling its cheapest member first.
        base = min(base, max(relative.price for relative in earlier))

    amount = round_half_up(base - discount.deduct_from(base), currency)
    if amount <= member.own_reduction:
        return FamilyReduction(rank=rank)
    return FamilyReduction(rank=rank, amount=amount)
