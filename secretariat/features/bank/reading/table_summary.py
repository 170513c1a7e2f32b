"""Read the account number, period and balances in the rows around a table of transactions."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date

import msgspec

from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.reading.column_detection import StatementColumns
from secretariat.formats.statements.amount_columns import sum_amount_columns
from secretariat.formats.statements.cell_parsing import (
    get_cell,
    parse_amount_cell,
    parse_date_cell,
)
from secretariat.formats.statements.statement_types import (
    StatementEnd,
)
from secretariat.formats.statements.transaction_row_filter import find_account_number
from secretariat.formats.table_types import Row

_DAYS = re.compile(r"\b(?:\d{1,2}[-/.]\d{1,2}[-/.](?:\d{4}|\d{2})|\d{4}-\d\d-\d\d)\b")
_IBAN = re.compile(r"\b[A-Z]{2}\d\d(?: ?[A-Z0-9]{4}){3,7}(?: ?[A-Z0-9]{1,3})?\b")
_NUMBER = re.compile(r"(?<![\w/.,:-])(?=(?:[A-Z*]*\d){4})[A-Z0-9*]{5,34}(?![\w/.,:-]*\d)")
_MONEY = re.compile(r"(?<![\d/.-])-?(?:\d{1,3}(?:[ .\u00a0\u202f']\d{3})+|\d+)[.,]\d\d(?=\D*$)")
_OPENING = re.compile(r"\b(?:debut|initial|ouverture|opening|precedent|ancien|anterieur|anterior|inicial|iniziale)")
_BALANCE = re.compile(r"\b(?:solde|saldo|balance)\b")
_AVAILABLE = re.compile(r"\b(?:availa|dispo)")
_CURRENCY = re.compile(r"\b(?P<code>EUR|XPF)\b|€|euros?\b")
_ACCOUNT_WORDS = ("compte", "account", "iban", "konto")
_MIN_LONG_NUMBER_LENGTH = 7
_MAX_AMOUNT_LENGTH = 19


class TableAccountSummary(Struct):
    """Hold the account data found in the rows around the transactions."""

    number: str = ""
    currency: str = ""
    balances: StatementEnd = msgspec.field(default_factory=StatementEnd)
    number_score: int = 0  # how surely the number found in a free text is the account's


def parse_account_summary(
    rows: Iterable[Row], columns: StatementColumns, nearest_date: date | None, *, is_above: bool
) -> TableAccountSummary:
    """Extract the account number, period and balances; ``nearest_date`` is the adjacent transaction's."""
    summary = TableAccountSummary()
    for row in rows:
        if not columns.row_filter.is_balance(row):
            _read_free_text(summary, row.cells)
            continue

        day = parse_date_cell(get_cell(row.cells, columns.day), columns.order)
        amount = sum_amount_columns(columns.moves, row.cells)
        summary.number = find_account_number(row.cells) or summary.number

        # The dates tell the opening balance from the closing one, or else the row's place in the file does.
        if day and nearest_date and day != nearest_date:
            is_opening = day < nearest_date
        else:
            is_opening = is_above != columns.newest_first
        if is_opening:
            summary.balances = summary.balances._replace(opening=amount)
        else:
            summary.balances = summary.balances._replace(closing=amount, closing_on=day)
    return summary


def _read_free_text(summary: TableAccountSummary, cells: Sequence[str]) -> None:
    """Complete a summary with the number, currency, period and balance that a row outside the table mentions."""
    text = " ".join(cells)
    normalized = normalize(text)

    number = _IBAN.search(text) or _NUMBER.search(text)
    score = _score_account_number(number.group(), normalized) if number else 0
    if number and score > summary.number_score:
        summary.number = number.group().replace(" ", "")
        summary.number_score = score

    if not summary.currency and (match := _CURRENCY.search(text)):
        summary.currency = match["code"] or "EUR"

    days = sorted(day for written in _DAYS.findall(text) if (day := parse_date_cell(written)))
    if len(set(days)) > 1:
        summary.balances = summary.balances._replace(first_on=days[0], last_on=days[-1])

    is_balance = _BALANCE.search(normalized) and not _AVAILABLE.search(normalized)
    amount = _find_last_amount(cells) if is_balance or (number and days) else None
    if amount is None:
        return
    if _OPENING.search(normalized):
        summary.balances = summary.balances._replace(opening=amount)
    elif summary.balances.closing is None:
        summary.balances = summary.balances._replace(closing=amount, closing_on=days[-1] if days else None)


def _score_account_number(number: str, normalized_row: str) -> int:
    """Rate a number as the account's: a word such as « compte » in its row counts more than its length."""
    score = 0
    if any(word in normalized_row for word in _ACCOUNT_WORDS):
        score += 2
    if len(number) >= _MIN_LONG_NUMBER_LENGTH:
        score += 1
    return score


def _find_last_amount(cells: Sequence[str]) -> int | None:
    """Return the last amount of a row, alone in its cell or at the end of a sentence."""
    for cell in reversed(cells):
        match = _MONEY.search(cell)
        written = match.group() if match else cell
        if not 0 < len(written) <= _MAX_AMOUNT_LENGTH or parse_date_cell(written):
            continue
        amount = parse_amount_cell(written)
        if amount is not None:
            return amount
    return None
