"""Convert the rows of a bank's or HelloAsso's tabular export into transactions."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from secretariat.core.text_normalization import normalize
from secretariat.features.bank.reading.column_detection import StatementColumns
from secretariat.formats.statements import bank_keywords
from secretariat.formats.statements.amount_columns import sum_amount_columns
from secretariat.formats.statements.cell_parsing import (
    detect_decimal_mark,
    get_cell,
    is_date_cell,
    join_distinct_texts,
    parse_amount_cell,
    parse_date_cell,
)
from secretariat.formats.statements.statement_types import (
    OnlinePaymentDetails,
    ParsedTransaction,
    SkippedStatementLine,
    StatementEnd,
    StatementEvent,
    StatementStart,
)
from secretariat.formats.statements.transaction_row_filter import find_account_number
from secretariat.formats.table_types import Row

_MAX_CONTEXT_ROWS = 40
_DAYS = re.compile(r"\b(?:\d{1,2}[-/.]\d{1,2}[-/.](?:\d{4}|\d{2})|\d{4}-\d\d-\d\d)\b")
_IBAN = re.compile(r"\b[A-Z]{2}\d\d(?: ?[A-Z0-9]{4}){3,7}(?: ?[A-Z0-9]{1,3})?\b")
_NUMBER = re.compile(r"(?<![\w/.,:-])(?=(?:[A-Z*]*\d){4})[A-Z0-9*]{5,34}(?![\w/.,:-]*\d)")
_MONEY = re.compile(r"(?<![\d/.-])-?(?:\d{1,3}(?:[ .\u00a0\u202f']\d{3})+|\d+)[.,]\d\d(?=\D*$)")
_OPENING = re.compile(r"\b(?:debut|initial|ouverture|opening|precedent|ancien|anterieur|anterior|inicial|iniziale)")


def parse_statement_rows(rows: Iterable[Row], columns: StatementColumns) -> Iterator[StatementEvent]:
    """Yield the statement events of a table; rows around the transactions give account and balances."""
    above: list[Row] = []
    number = ""
    is_begun = False
    is_again = False
    is_above = bool(columns.headers)
    row_filter = columns.row_filter
    day: date | None = None
    for row in rows:
        if columns.headers and row.cells == columns.headers[: len(row.cells)]:
            is_again = is_again or is_begun
            is_begun = False
            is_above = False
            continue
        if row.line == row_filter.repeat_line:
            is_again = True
            is_begun = False
        event = None if is_above or row_filter.is_balance(row) else _parse_row(row, columns)
        if event is None:
            above = [*above[-_MAX_CONTEXT_ROWS:], row]
            continue
        day = event.booked_on if isinstance(event, ParsedTransaction) else day
        row_account = get_cell(row.cells, columns.account)
        if not is_begun or row_account != number:
            summary = _parse_summary(above, columns, day, is_above=True)
            yield StatementStart(
                number=row_account or summary.number,
                currency=row_filter.currency or summary.currency,
                is_again=is_again,
            )
            yield summary.balances
            above = []
            number = row_account
            is_begun = True
        if isinstance(event, ParsedTransaction) and columns.fee and (fee := columns.fee.read(row.cells)):
            yield from _split_off_fee(
                event, fee, columns.headers[columns.fee.position], newest_first=columns.newest_first
            )
        else:
            yield event
    if is_begun:
        summary = _parse_summary(above, columns, day, is_above=False)
        yield summary.balances._replace(number=summary.number if any(map(row_filter.is_balance, above)) else "")


def _split_off_fee(line: ParsedTransaction, fee: int, name: str, *, newest_first: bool) -> Sequence[ParsedTransaction]:
    """Return a transaction and its fee in file order; the row's balance applies after both."""
    text = join_distinct_texts([name, line.payer or line.text])
    fee_line = ParsedTransaction(line.booked_on, fee, text, reference=line.reference, balance=line.balance)
    if line.details is not None:
        fee_line = fee_line._replace(details=OnlinePaymentDetails(paid_out_on=line.details.paid_out_on))
    paid = line if line.balance is None else line._replace(balance=line.balance - fee)
    return (fee_line, paid) if newest_first else (paid, fee_line)


def _parse_row(row: Row, columns: StatementColumns) -> StatementEvent | None:
    """Return a row's transaction or skipped line; None if it is not a transaction row."""
    cells = row.cells
    if row.line == columns.row_filter.truncated_line:
        return SkippedStatementLine(row.line, join_distinct_texts(cells))
    date_cell = get_cell(cells, columns.day)
    day = parse_date_cell(date_cell, columns.order)
    sale = columns.sale
    parts = (*columns.moves, *sale.options, *sale.codes) if sale else columns.moves
    amounts = [column.read(cells) for column in parts]
    text = join_distinct_texts(get_cell(cells, index) for index in columns.texts)
    payer = " ".join(" ".join(get_cell(cells, index) for index in columns.payer).split())
    if not any(get_cell(cells, column.position) for column in columns.moves):
        return None
    if not payer and bank_keywords.is_balance_label(text):
        return None
    is_dated = any(map(str.isdecimal, date_cell))
    if not is_dated and (
        date_cell or not text or None in amounts or bank_keywords.MAY_BE_BALANCE.search(join_distinct_texts(cells))
    ):
        return None

    online_status = get_cell(cells, columns.row_filter.status) if columns.is_online else ""
    if online_status and bank_keywords.is_refused(online_status) and day is not None and None not in amounts:
        refused = _build_transaction(cells, columns, day, amounts, text=text, payer=payer)
        return SkippedStatementLine(row.line, refused=refused)

    is_refunded = bank_keywords.is_refunded(online_status)
    if not (is_refunded or columns.row_filter.is_booked(row)):
        return SkippedStatementLine(row.line)
    if not is_dated and any(map(is_date_cell, cells)):
        return SkippedStatementLine(row.line)
    if columns.row_filter.is_foreign(row):
        return SkippedStatementLine(row.line, is_foreign=True)
    if day is None or None in amounts:
        wrong = (
            get_cell(cells, column.position) for column, value in zip(parts, amounts, strict=True) if value is None
        )
        return SkippedStatementLine(row.line, (date_cell or text) if day is None else next(wrong))
    line = _build_transaction(cells, columns, day, amounts, text=text, payer=payer)
    return SkippedStatementLine(row.line, refunded=line) if is_refunded else line


def _build_transaction(
    cells: Sequence[str], columns: StatementColumns, day: date, amounts: Sequence[int | None], *, text: str, payer: str
) -> ParsedTransaction:
    sale = columns.sale
    amount = sale.compute_paid(amounts[0] or 0, cells) if sale else sum(value or 0 for value in amounts)
    if columns.sign is not None:
        amount = bank_keywords.parse_debit_credit_sign(get_cell(cells, columns.sign)) * abs(amount)
    if ticket := get_cell(cells, columns.ticket):
        text = join_distinct_texts([text, f"{bank_keywords.TICKET} {ticket}"])
    return ParsedTransaction(
        day,
        amount,
        text or payer,
        payer=payer,
        email=get_cell(cells, columns.email),
        iban=get_cell(cells, columns.iban).replace(" ", ""),
        reference=get_cell(cells, columns.reference),
        payment_reference="" if ticket or amount <= 0 else get_cell(cells, columns.payment_reference),
        value_on=parse_date_cell(get_cell(cells, columns.value_day), columns.order),
        balance=columns.balance.read(cells) if columns.balance and get_cell(cells, columns.balance.position) else None,
        details=_read_details(cells, columns) if columns.details else None,
        tariff=amounts[0] if sale else None,
        campaign_type="" if ticket else _read_campaign_type(cells, columns),
    )


def _read_details(cells: Sequence[str], columns: StatementColumns) -> OnlinePaymentDetails:
    texts = {key: get_cell(cells, position) for key, position in columns.details.items()}
    promo_amount = abs(parse_amount_cell(texts["promo_amount"], columns.moves[0].mark) or 0)
    details = OnlinePaymentDetails(
        receipt_number=texts["receipt_number"],
        promo_code=texts["promo_code"],
        promo_amount=promo_amount or None,
        paid_out_on=parse_date_cell(texts["paid_out_on"], columns.order),
    )
    if texts["company"]:
        # With the company's address, the employee who paid would get a tax receipt in her own name.
        return details

    return details._replace(
        street=texts["street"], postal_code=texts["postal_code"], city=texts["city"], country=texts["country"]
    )


def _read_campaign_type(cells: Sequence[str], columns: StatementColumns) -> str:
    """Return the type of a HelloAsso payment, followed by « + don 20,00 » if it includes an extra gift."""
    campaign_type = get_cell(cells, columns.campaign_type)
    if campaign_type and (cents := abs(parse_amount_cell(get_cell(cells, columns.extra_gift)) or 0)):
        return f"{campaign_type} + don {cents // 100},{cents % 100:02d}"
    return campaign_type


class _AccountSummary:
    """Hold the account data found in the rows around the transactions."""

    number = currency = ""

    def __init__(self) -> None:
        self.balances = StatementEnd()


def _parse_summary(
    rows: Iterable[Row], columns: StatementColumns, nearest_date: date | None, *, is_above: bool
) -> _AccountSummary:
    """Extract the account number, period and balances; ``nearest_date`` is the adjacent transaction's."""
    summary = _AccountSummary()
    best_score = 0
    for row in rows:
        cells = row.cells
        if columns.row_filter.is_balance(row):
            day = parse_date_cell(get_cell(cells, columns.day), columns.order)
            amount = sum_amount_columns(columns.moves, cells)
            summary.number = find_account_number(cells) or summary.number
            if day < nearest_date if day and nearest_date and day != nearest_date else is_above != columns.newest_first:
                summary.balances = summary.balances._replace(opening=amount)
            else:
                summary.balances = summary.balances._replace(closing=amount, closing_on=day)
            continue
        text = " ".join(cells)
        normalized = normalize(text)
        days = sorted(day for match in _DAYS.findall(text) if (day := parse_date_cell(match)))
        number = _IBAN.search(text) or _NUMBER.search(text)
        is_named = any(word in normalized for word in ("compte", "account", "iban", "konto"))
        name_score = 2 if is_named else 0
        if number and (score := (len(number[0]) > 6) + name_score) > best_score:
            summary.number = number[0].replace(" ", "")
            best_score = score
        if not summary.currency and (match := re.search(r"\b(EUR|XPF)\b|(€|euros?\b)", text)):
            summary.currency = match[1] or "EUR"
        if len(set(days)) > 1:
            summary.balances = summary.balances._replace(first_on=days[0], last_on=days[-1])
        is_balance = re.search(r"\b(?:solde|saldo|balance)\b", normalized) and not re.search(
            r"\b(?:availa|dispo)", normalized
        )
        if (is_balance or (number and days)) and (amount := _find_last_amount(cells)) is not None:
            if _OPENING.search(normalized):
                summary.balances = summary.balances._replace(opening=amount)
            elif summary.balances.closing is None:
                summary.balances = summary.balances._replace(closing=amount, closing_on=days[-1] if days else None)
    return summary


def _find_last_amount(cells: Sequence[str]) -> int | None:
    """Return the last amount of a row, alone in its cell or at the end of a sentence."""
    for cell in reversed(cells):
        match = _MONEY.search(cell)
        written = match[0] if match else cell
        if not 0 < len(written) < 20 or parse_date_cell(written):
            continue
        amount = parse_amount_cell(written, detect_decimal_mark([written]))
        if amount is not None:
            return amount
    return None
