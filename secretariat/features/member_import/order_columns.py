"""Read the order on each line of HelloAsso's list of members: reference, price, options, promotion code and gift."""

import re
from collections.abc import Sequence
from decimal import Decimal

from secretariat.core.text_normalization import YES_WORDS, collapse_spaces, normalize
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.statements.cell_parsing import parse_amount_cell

_HEADERS = {
    "order": re.compile(r"(?:reference|numero|n) (?:de )?(?:la )?commande"),
    "day": re.compile(r"date (?:de )?(?:la )?commande"),
    "status": re.compile(r"statut (?:de la )?commande"),
    "method": re.compile(r"(?:moyen|mode) de paiement"),
    "rate": re.compile(r"tarif|formule"),
    "price": re.compile(r"montant (?:du )?tarif"),
    "promo_name": re.compile(r"code promo"),
    "promo": re.compile(r"montant (?:du )?code promo"),
    "gift": re.compile(r"(?:montant (?:du )?)?don(?: supplementaire| libre)?"),
    "payer_first_name": re.compile(r"prenom payeur"),
    "payer_last_name": re.compile(r"nom payeur"),
    "payer_email": re.compile(r"(?:e ?)?mail payeur"),
}
_MONEY_KEYS = ("order", "method", "price", "promo_name", "promo", "gift")
_GIFT_RATE = re.compile(r"dons?\b(?!.*(?:adhesion|cotisation))")


class OrderColumns:
    """Find the columns of a list of orders by their headers. An option has two: « Piano » and « Montant Piano »."""

    def __init__(self, headers: Sequence[str]) -> None:
        titles = [" ".join(split_header_words(header)) for header in headers]
        self.positions: dict[str, int] = {}
        for position, title in enumerate(titles):
            for key, pattern in _HEADERS.items():
                if pattern.fullmatch(title):
                    self.positions[key] = position
        self.payer_headers = [headers[position] for key, position in self.positions.items() if key.startswith("payer")]

        self._options: dict[str, tuple[int, int]] = {}  # by name, the positions of the answer and of the price
        for position, title in enumerate(titles):
            if f"montant {title}" not in titles:
                continue
            price_position = titles.index(f"montant {title}")
            if price_position not in self.positions.values():
                self._options[collapse_spaces(headers[position])] = (position, price_position)

        money_positions = frozenset(self.positions[key] for key in _MONEY_KEYS if key in self.positions)
        self.money_positions = money_positions.union(*self._options.values())
        self.unknown_amount_positions = [
            position
            for position, title in enumerate(titles)
            if title.startswith("montant") and position not in self.money_positions
        ]

    @property
    def is_order_list(self) -> bool:
        return self.positions.keys() >= {"order", "day", "price"}

    @property
    def option_names(self) -> list[str]:
        return list(self._options)

    @property
    def option_price_positions(self) -> list[int]:
        return [price for _answer, price in self._options.values()]

    def get_cell(self, cells: Sequence[str], key: str) -> str:
        """Return a line's cell, or an empty text if the list has no such column."""
        return cells[self.positions[key]] if key in self.positions else ""

    def is_gift_line(self, cells: Sequence[str]) -> bool:
        """Return whether a line holds a gift instead of a membership."""
        return bool(_GIFT_RATE.match(normalize(self.get_cell(cells, "rate"))))

    def read_amount(self, cells: Sequence[str], key: str) -> Decimal | None:
        """Return the amount in a column: zero for an empty cell, None for one that is not understood."""
        return _parse_amount(self.get_cell(cells, key))

    def read_options(self, cells: Sequence[str]) -> dict[str, Decimal | None]:
        """Return by name the price of each option taken on a line; None for one that is not understood."""
        return {
            name: _parse_amount(cells[price])
            for name, (answer, price) in self._options.items()
            if normalize(cells[answer]) in YES_WORDS or (not cells[answer] and _parse_amount(cells[price]))
        }

    def read_total(self, cells: Sequence[str]) -> Decimal | None:
        """Return a line's rate plus its options, less its promotion code; None if that cannot be worked out."""
        promo = self.read_amount(cells, "promo")
        if promo is None or not self.get_cell(cells, "price"):
            return None
        if self.get_cell(cells, "promo_name") and not self.get_cell(cells, "promo"):
            return None

        total = -abs(promo)
        for amount in (self.read_amount(cells, "price"), *self.read_options(cells).values()):
            if amount is None:
                return None
            total += amount
        return total if total >= 0 else None


def _parse_amount(cell: str) -> Decimal | None:
    cents = parse_amount_cell(cell) if cell else 0
    return None if cents is None else Decimal(cents).scaleb(-2)
