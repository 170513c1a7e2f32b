"""Define the lines of a due, which say what each person pays for, and round them so that they add up."""

import enum
from collections.abc import Iterable, Mapping
from decimal import Decimal

from secretariat.core.money import Currency, round_half_up
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO


class ShareKind(enum.Enum):
    """Say what a line of a due pays for."""

    RATE = enum.auto()
    ACTIVITY = enum.auto()
    ENTRY_FEE = enum.auto()
    ADJUSTMENT = enum.auto()
    TAX = enum.auto()
    SETTLED = enum.auto()  # before the import; negative


class ShareKey(Struct, frozen=True):
    """Name a person's activity on a due or, without ``activity_id``, her rate."""

    party_id: int
    activity_id: int | None = None


class DueShare(Struct, frozen=True, kw_only=True):
    """Hold one line of a due, after discounts. Any line but an activity carries the party who holds the due."""

    party_id: int
    kind: ShareKind
    amount: Decimal
    activity_id: int | None = None


def sum_shares(shares: Iterable[DueShare]) -> Decimal:
    """Return the total of some lines."""
    return sum((share.amount for share in shares), ZERO)


def list_priced_amounts(shares: Iterable[DueShare], sign: int = 1) -> list[tuple[ShareKey, Decimal]]:
    """List the amounts of the rate and of the activities among some lines, negated if ``sign`` is -1."""
    return [
        (ShareKey(share.party_id, share.activity_id), sign * share.amount)
        for share in shares
        if share.kind in (ShareKind.RATE, ShareKind.ACTIVITY)
    ]


def build_shares(holder_id: int, amounts: Iterable[tuple[ShareKey, Decimal]], total: Decimal) -> tuple[DueShare, ...]:
    """Add up amounts into one rate and one line per person and activity. What is left of the total is an adjustment."""
    rate = ZERO
    activities: dict[ShareKey, Decimal] = {}
    for key, amount in amounts:
        if key.activity_id is None:
            rate += amount
        else:
            activities[key] = activities.get(key, ZERO) + amount

    shares = [DueShare(party_id=holder_id, kind=ShareKind.RATE, amount=rate)]
    for key, amount in activities.items():
        shares.append(
            DueShare(party_id=key.party_id, kind=ShareKind.ACTIVITY, activity_id=key.activity_id, amount=amount)
        )

    if rest := total - sum_shares(shares):
        shares.append(DueShare(party_id=holder_id, kind=ShareKind.ADJUSTMENT, amount=rest))
    return tuple(shares)


def spread_over_lines(
    amount: Decimal, holder_id: int, shares: Iterable[DueShare], currency: Currency
) -> dict[ShareKey, Decimal]:
    """Spread a sum over a due's rate and activities, in proportion. The rate takes it all if they cost nothing."""
    priced = {key: price for key, price in list_priced_amounts(shares) if price > 0}
    total = sum(priced.values(), ZERO)
    if not total:
        return {ShareKey(holder_id): amount}
    return round_to_total({key: amount * price / total for key, price in priced.items()}, amount, currency)


def round_to_total(exact: Mapping[ShareKey, Decimal], total: Decimal, currency: Currency) -> dict[ShareKey, Decimal]:
    """Round amounts so that they add up to their rounded total. Odd cents go to those that rounding moved most."""
    rounded = {key: round_half_up(amount, currency) for key, amount in exact.items()}
    missing = total - sum(rounded.values(), ZERO)
    if not missing:
        return rounded

    step = Decimal(1).scaleb(-currency.decimals).copy_sign(missing)
    most_moved = sorted(exact, key=lambda key: (rounded[key] - exact[key]) / step)
    for key in most_moved[: int(missing / step)]:
        rounded[key] += step
    return rounded
