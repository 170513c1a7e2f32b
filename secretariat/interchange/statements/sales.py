"""What was paid for a line of an order: its tariff and its options, less its promo code (decision 055)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.interchange.statements.cells import mark_of
from secretariat.interchange.statements.sums import Money, Moves, sum_of


class Sale(NamedTuple):
    """The columns of amounts of a list of orders; ``prices`` are the tariffs of its lines that have no code."""

    tariff: Money
    options: Moves
    codes: Moves
    prices: frozenset[int | None]

    def paid(self, tariff: int, cells: Sequence[str]) -> int:
        """A tariff is before its code, unless only their sum is a price."""
        price, more, less = abs(tariff), abs(sum_of(self.options, cells) or 0), abs(sum_of(self.codes, cells) or 0)
        is_taken_off = price not in self.prices and price + less in self.prices
        paid = max(0, price + more - (0 if is_taken_off else less))
        return -paid if tariff < 0 else paid


def sale_of(said: Sequence[set[str]], lines: Sequence[Sequence[str]]) -> Sale | None:
    """By the words of the headers: « Montant Déjeuner » is the price of an option where « Déjeuner » is a column."""
    of = {at: each - {"montant"} for at, each in enumerate(said) if "montant" in each}
    if {"tarif"} not in of.values() or set() in of.values() or {"total"} in of.values():
        return None
    mark = mark_of([cells[at] for cells in lines for at in of if cells[at]])
    tariff = next(Money(at, mark) for at in of if of[at] == {"tarif"})
    codes = [Money(at, mark) for at in of if of[at] == {"code", "promo"}]
    options = [money for at in of if of[at] in said and (money := Money(at, mark)) not in (tariff, *codes)]
    return Sale(tariff, options, codes, frozenset(tariff.read(cells) for cells in lines if not sum_of(codes, cells)))
