"""Work out the prices of rates and activities from what the lines of a list come to."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import NamedTuple

_MAX_DISTINCT_LINES = 80
_ATTEMPTS = 8
_CONSTANT = ""  # the key of the amount in an equation; no item has it
_MAX_DISCOUNTED_SHARE = 1 / 3
_MAX_DEARER_SHARE = 0.1


class PricedLine(NamedTuple):
    """Say that the prices of some items, given by non-empty keys, add up to an amount."""

    items: frozenset[str]
    amount: Decimal


def infer_prices(lines: Iterable[PricedLine], free_items: Sequence[str] = ()) -> dict[str, Decimal]:
    """Return the prices that explain most lines. An item whose price the lines do not settle is left out.

    The ``free_items`` cost nothing, in that order, as far as the lines leave the choice. A price may be negative.
    """
    counts = Counter(line for line in lines if line.items)
    # Of two amounts that are as common, the lower one is a discount.
    ranked = sorted(counts, key=lambda line: (-counts[line], len(line.items), -line.amount))[:_MAX_DISTINCT_LINES]
    assumed = [PricedLine(frozenset((item,)), Decimal(0)) for item in free_items]

    # A discounted line spoils the result if it comes early, so several orders are tried.
    starts = range(0, len(ranked), len(ranked) // _ATTEMPTS + 1)
    solutions = [_solve([*ranked[start:], *ranked[:start], *assumed]) for start in starts]
    return max(solutions, key=lambda prices: count_explained(counts.elements(), prices), default={})


def count_explained(lines: Iterable[PricedLine], prices: Mapping[str, Decimal]) -> int:
    """Count the lines whose amount is the sum of the prices of their items."""
    priced = (line for line in lines if line.items <= prices.keys())
    return sum(sum(prices[item] for item in line.items) == line.amount for line in priced)


def find_unproven_items(lines: Sequence[PricedLine], prices: Mapping[str, Decimal]) -> set[str]:
    """Return the items whose price is negative or that too many lines contradict, and those worked out from them."""
    gaps = defaultdict(list)
    explained = set()
    for line in lines:
        if line.items <= prices.keys():
            gap = line.amount - sum(prices[item] for item in line.items)
            for item in line.items:
                gaps[item].append(gap)
            if not gap:
                explained.add(line.items)

    unproven = {item for item, price in prices.items() if price < 0}
    for item, item_gaps in gaps.items():
        # One odd line is a favour or a slip.
        often_differs = sum(map(bool, item_gaps)) > max(len(item_gaps) * _MAX_DISCOUNTED_SHARE, 1)
        is_often_dearer = sum(gap > 0 for gap in item_gaps) > max(len(item_gaps) * _MAX_DEARER_SHARE, 1)
        if often_differs or is_often_dearer:
            unproven.add(item)

    proven = {item for items in explained if items.isdisjoint(unproven) for item in items}
    return unproven | (gaps.keys() - proven)


def _solve(lines: Sequence[PricedLine]) -> dict[str, Decimal]:
    """Solve by Gauss-Jordan elimination, in cents, skipping each line that contradicts those before it."""
    equations: dict[str, dict[str, Fraction]] = {}
    for line in lines:
        equation = dict.fromkeys(sorted(line.items), Fraction(1)) | {_CONSTANT: Fraction(line.amount * 100)}
        for item, other in equations.items():
            equation = _eliminate(equation, item, other)

        pivot = next((item for item in equation if item != _CONSTANT), None)
        if pivot is not None:
            equation = {item: factor / equation[pivot] for item, factor in equation.items()}
            equations = {item: _eliminate(other, pivot, equation) for item, other in equations.items()}
            equations[pivot] = equation

    prices = {}
    for item, equation in equations.items():
        cents = equation.get(_CONSTANT, Fraction(0))
        if equation.keys() <= {item, _CONSTANT}:
            prices[item] = Decimal(round(cents)).scaleb(-2)
    return prices


def _eliminate(equation: dict[str, Fraction], item: str, other: Mapping[str, Fraction]) -> dict[str, Fraction]:
    if item not in equation:
        return equation
    result = dict(equation)
    for key, factor in other.items():
        result[key] = result.get(key, Fraction(0)) - equation[item] * factor
    return {key: factor for key, factor in result.items() if factor}
