"""Find the column of an imported member list that gives what each member is asked to pay."""

import re
from collections.abc import Sequence
from decimal import Decimal

from secretariat.features.dues.importing.understanding.column_years import YEAR_PATTERN, expand_short_years
from secretariat.features.dues.importing.understanding.dues_column_detection import DuesColumn
from secretariat.features.dues.importing.understanding.payment_columns import DuesColumns
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT

_AMOUNT_DUE_HEADER = re.compile(
    r"(?:(?:montant|somme|total|cotis|cotisation|net|amount) )*(?:due?|a payer|a regler|demandee?|prix)"
    r"(?: en)?(?: eur| euros)?"
)


def find_amount_due_column(table: ParsedTable, keys: Sequence[str], columns: DuesColumns, year: int) -> int | None:
    """Return the position of the column of the amounts due for a season, or None.

    ``year`` is the season's starting year. A column that may hold money received or a balance is never taken, since a
    debt would become a discount.
    """
    lines = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
    group: list[DuesColumn] = []
    for text, group_columns in columns.groups.items():
        if columns.find_year(text) == year:
            group += group_columns

    for index, header in enumerate(map(expand_short_years, table.headers)):
        words = " ".join(split_header_words(YEAR_PATTERN.sub("", header)))
        if keys[index] != KEPT_AS_EXTRA or not _AMOUNT_DUE_HEADER.fullmatch(words):
            continue
        has_amounts = any(columns.read_amount(cells[index]) for cells in lines)
        if has_amounts and columns.find_year(header) == year and not _is_balance(index, columns, lines, year):
            return index

    if "ordered_on" in keys:
        return None

    # In « Tarif, Réduction, Montant », the last amount is the one that is asked.
    for column in reversed(group):
        if not (column.is_proof or column.is_balance or column.is_discount):
            priced = [cells for cells in lines if columns.read_amount(cells[column.index])]
            if any(_has_separate_payment_cell(group, cells) for cells in priced):
                return column.index
    return None


def _is_balance(index: int, columns: DuesColumns, lines: Sequence[Sequence[str]], year: int) -> bool:
    """Return whether a column such as « À payer » is what is left: payers then have less in it than they paid."""
    are_lower = []
    for cells in lines:
        amount = columns.read_amount(cells[index])
        for entry in columns.parse_line(cells, {}):
            if entry.is_paid and entry.year == year:
                are_lower.append(not amount or amount < (entry.amount or 0))
    return bool(are_lower) and sum(are_lower) * 2 >= len(are_lower)  # true for at least half of the payments


def _has_separate_payment_cell(group: Sequence[DuesColumn], cells: Sequence[str]) -> bool:
    """Return whether a line with an amount says in another cell how much was paid, or shows that nothing was."""
    others = [column for column in group if column.is_proof or column.is_balance]
    values = [column.read(cells[column.index]) for column in others if cells[column.index]]
    if not values:
        return any(not column.is_method for column in others)
    return any(isinstance(value, bool | Decimal) for value in values)
