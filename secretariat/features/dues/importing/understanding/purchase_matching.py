"""Match the lines of online orders with the association's rates and activities, person by person."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal
from statistics import mode

from secretariat.features.dues.rules.purchases import (
    Purchase,
    PurchaseKind,
    is_deposit_or_balance,
    is_membership_rate,
    is_repeat,
)
from secretariat.features.member_import.rate_matching import RateMatcher


class PurchaseMatcher:
    """Decide which of a person's purchases gives her rate, and which are activities.

    ``activities`` is None where members take none. Without ``may_create``, a class that is no activity stays unnamed.
    """

    def __init__(
        self,
        rates: RateMatcher,
        activities: RateMatcher | None,
        rate_amounts: Mapping[str, Decimal],
        listed: Collection[Purchase],
        *,
        may_create: bool,
    ) -> None:
        self._rates = rates
        self._activities = activities
        self._rate_amounts = rate_amounts
        self._may_create = may_create

        prices: dict[str, list[Decimal]] = defaultdict(list)
        for purchase in listed:
            prices[purchase.name].append(purchase.price)
        self._usual_prices = {name: mode(sorted(amounts, reverse=True)) for name, amounts in prices.items()}
        self._usual_prices.update(rate_amounts)

    def match(self, new: Sequence[Purchase], known: Sequence[Purchase], taken: Collection[str]) -> None:
        """Set the kind and the name of one person's new purchases. ``taken`` are the activities that she has now."""
        earlier = list(known)
        for purchase in sorted(new, key=_rank):
            rate = next((other for other in earlier if other.kind is PurchaseKind.RATE), None)
            if is_repeat(purchase, earlier, self._rate_amounts.get(purchase.name)):
                purchase.kind = PurchaseKind.REPEAT
            elif rate is not None and self._displaces(purchase, rate):
                purchase.displaced = rate
                self._make_activity(rate)
            elif rate is not None or self._is_activity(purchase, taken):
                self._make_activity(purchase)
            else:
                # Last season's second class may be her first now, and must not be owed twice.
                purchase.declined |= {purchase.name}

            # A further order adds to the first, and an option is owed once.
            ordered = {name for other in earlier for name in other.options}
            purchase.options = {name: price for name, price in purchase.options.items() if name not in ordered}
            if earlier:
                purchase.declined = frozenset()
            earlier.append(purchase)

    def _displaces(self, purchase: Purchase, rate: Purchase) -> bool:
        """Return whether a membership replaces a class as the member's rate, whichever file came first."""
        names_membership = is_membership_rate(rate.listed_rate) or is_membership_rate(rate.name)
        is_class = bool(rate.listed_rate) and not names_membership
        return self._activities is not None and is_class and is_membership_rate(purchase.listed_rate)

    def _is_activity(self, purchase: Purchase, taken: Collection[str]) -> bool:
        if self._activities is None:
            return False
        name = self._activities.find_name(purchase.name)
        is_rate = self._rates.find_name(purchase.listed_rate) is not None
        return name in self._activities.names and (name in taken or not is_rate)

    def _make_activity(self, purchase: Purchase) -> None:
        purchase.kind = PurchaseKind.ACTIVITY
        activities = self._activities
        if activities is None or not purchase.name:
            purchase.name = ""
        elif self._may_create:
            price = self._usual_prices.get(purchase.name, purchase.price)
            activities.propose(purchase.name, price)
            purchase.name = activities.resolve(purchase.name, asks=True, price=price)
        else:
            purchase.name = activities.find_name(purchase.name) or ""


def _rank(purchase: Purchase) -> tuple[bool, int, bool]:
    """Return a sort key: memberships first, then by date, then whole prices before deposits and balances."""
    return (
        not is_membership_rate(purchase.listed_rate),
        purchase.ordered_on.toordinal(),
        is_deposit_or_balance(purchase.listed_rate),
    )
