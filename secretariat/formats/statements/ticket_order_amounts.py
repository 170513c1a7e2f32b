"""Compute the amount paid for an order line: tariff plus options minus promo code (docs/design/money.md#tickets)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.formats.cell_readers import detect_decimal_mark
from secretariat.formats.statements.amount_columns import AmountColumn, AmountColumns, sum_amount_columns


class OrderAmountColumns(NamedTuple):
    """Hold the tariff, option and promo code columns of an order export."""

    tariff: AmountColumn
    options: AmountColumns
    codes: AmountColumns

    def compute_paid(self, tariff: int, cells: Sequence[str]) -> int:
        """Return tariff plus options minus discount, in hundredths; the discount's sign is ignored."""
        options_total = sum_amount_columns(self.options, cells) or 0
        discount = abs(sum_amount_columns(self.codes, cells) or 0)
        if tariff < 0:
            return min(0, tariff - abs(options_total) + discount)
        return max(0, tariff + options_total - discount)


def detect_order_columns(
    header_tokens: Sequence[set[str]], lines: Sequence[Sequence[str]]
) -> OrderAmountColumns | None:
    """Detect the amount columns of an order export from its headers; None for another table.

    « Montant Déjeuner » is an option price if a « Déjeuner » column exists.
    """
    subjects = {index: tokens - {"montant"} for index, tokens in enumerate(header_tokens) if "montant" in tokens}
    if {"tarif"} not in subjects.values() or set() in subjects.values() or {"total"} in subjects.values():
        return None

    mark = detect_decimal_mark([cells[index] for cells in lines for index in subjects if cells[index]])
    tariff = next(AmountColumn(index, mark) for index in subjects if subjects[index] == {"tarif"})
    codes = [AmountColumn(index, mark) for index in subjects if subjects[index] == {"code", "promo"}]

    options = []
    for index, subject in subjects.items():
        column = AmountColumn(index, mark)
        if subject in header_tokens and column not in (tariff, *codes):
            options.append(column)
    return OrderAmountColumns(tariff, options, codes)
