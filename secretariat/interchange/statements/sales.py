"""What was paid for a line of an order: its tariff and its options, less its promo code (decision 055)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.interchange.statements.cells import mark_of
from secretariat.interchange.statements.sums import Money, Moves, sum_of


class Sale(NamedTuple):
    """The columns of amounts of a list of orders."""

    tariff: Money
    options: Moves
    codes: Moves

    def paid(self, tariff: int, cells: Sequence[str]) -> int:
        """A tariff is before its code, which is written with a minus or without."""
        more, less = sum_of(self.options, cells) or 0, abs(sum_of(self.codes, cells) or 0)
        return min(0, tariff - abs(more) + less) if tariff < 0 else max(0, tariff + more - less)


def sale_of(said: Sequence[set[str]], lines: Sequence[Sequence[str]]) -> Sale | None:
    """By the words of the headers: « Montant Déjeuner » is the price of an option where « Déjeuner » is a column."""
    of = {at: each - {"montant"} for at, each in enumerate(said) if "montant" in each}
    if {"tarif"} not in of.values() or set() in of.values() or {"total"} in of.values():
        return None
    mark = mark_of([cells[at] for cells in lines for at in of if cells[at]])
    tariff = next(Money(at, mark) for at in of if of[at] == {"tarif"})
    codes = [Money(at, mark) for at in of if of[at] == {"code", "promo"}]
    options = [money for at in of if of[at] in said and (money := Money(at, mark)) not in (tariff, *codes)]
    return Sale(tariff, options, codes)
