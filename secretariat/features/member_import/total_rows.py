"""Read the rows in which a sheet adds up its own columns or gives their prices."""

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from secretariat.core.text_normalization import normalize, split_words
from secretariat.core.total_row_detection import mentions_total
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.member_import.club_columns import PRICE_ROLES, ColumnRole

_PRICE_LABEL = re.compile(
    r"(?:tarif|prix|cout|montant|cotisation)s?"
    r"(?: (?:\d+|a|l|la|de|du|en|par|an|annee|annuel(?:le)?|unitaire|saison|cour|activite|euro)s?)*"
)
_FREE = re.compile(r"(?:gratuit|offert|inclus|compris)e?")
_OTHER_TOTAL = re.compile(r"\b(?:encaisse|recu|paye|regle|verse|reste|restant|impaye)s?\b")
_HEAD_COUNT = re.compile(
    r"\d+ (?:inscrit|adherent|licencie|eleve|enfant|jeune|adulte|joueur|participant|membre|personne)e?s"
)


def _get_label(cells: Sequence[str]) -> str:
    """Return the first filled cell of a row, or an empty string."""
    return next(filter(None, cells), "")


def read_price_row(cells: Sequence[str]) -> dict[int, Decimal]:
    """Return the prices by position of a row labelled « Tarifs »; nothing for any other row."""
    label = _get_label(cells)
    if not _PRICE_LABEL.fullmatch(" ".join(split_words(label))):
        return {}

    prices = {}
    for position in range(cells.index(label) + 1, len(cells)):
        cell = cells[position]
        price = Decimal(0) if _FREE.fullmatch(normalize(cell)) else sum_cell(cell)
        if price is not None:
            prices[position] = price
        elif not prices and any(map(str.isalpha, cell)):
            return {}  # the first name of somebody called Prix
    return prices


def find_column_prices(rows: Iterable[Sequence[str]]) -> dict[int, Decimal]:
    """Return the prices by position, if exactly one of the rows gives prices."""
    price_rows = list(filter(None, map(read_price_row, rows)))
    return price_rows[0] if len(price_rows) == 1 else {}


def is_summary_row(cells: Sequence[str]) -> bool:
    """Return whether a row gives the prices of the columns or starts with a count such as « 27 inscrits »."""
    return _starts_with_head_count(cells) or bool(read_price_row(cells))


def _starts_with_head_count(cells: Sequence[str]) -> bool:
    return bool(_HEAD_COUNT.fullmatch(normalize(_get_label(cells))))


def read_column_totals(rows: Iterable[Sequence[str]]) -> dict[int, Decimal]:
    """Return the totals by position, from the ``rows`` that are not members. Subtotals are added up."""
    total_rows = [cells for cells in rows if mentions_total(_get_label(cells)) or _starts_with_head_count(cells)]
    # « Total encaissé » may be written under « Total attendu », in the column of the amounts due.
    total_rows = [cells for cells in total_rows if not _OTHER_TOTAL.search(normalize(" ".join(cells)))] or total_rows
    grand_totals = [cells for cells in total_rows if not "".join(cells).lower().startswith(("sous", "sub"))]

    totals = {}
    for position, cells in enumerate(zip(*(grand_totals or total_rows), strict=True)):
        amounts = [amount for cell in cells if (amount := sum_cell(cell))]
        if not amounts:
            continue

        # A last amount that equals the sum of those above it is their grand total.
        above = sum(amounts[:-1], Decimal(0))
        totals[position] = above if above == amounts[-1] else above + amounts[-1]
    return totals


def compute_stated_due(totals: Mapping[int, Decimal], roles: Mapping[int, ColumnRole]) -> Decimal | None:
    """Return what the totals of the columns say is asked; None if a column that counts has no total."""
    if ColumnRole.AMOUNT_DUE in roles.values():
        if ColumnRole.INCLUDED_GIFT in roles.values():  # that total may hold gifts, which nobody is asked
            return None
        signs = {ColumnRole.AMOUNT_DUE: 1, ColumnRole.DEDUCTED_PAYMENT: 1}
    else:
        signs = {**dict.fromkeys(PRICE_ROLES, 1), ColumnRole.DEDUCTION: -1, ColumnRole.DISCOUNT: -1}

    positions = {position for position, role in roles.items() if role in signs}
    if not positions <= totals.keys():
        return None
    due = sum((signs[roles[position]] * abs(totals[position]) for position in positions), Decimal(0))
    return due if due > 0 else None
