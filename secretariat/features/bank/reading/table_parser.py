"""Convert the rows of a bank's or HelloAsso's tabular export into transactions."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from secretariat.features.bank.reading.column_detection import StatementColumns
from secretariat.features.bank.reading.table_summary import parse_account_summary
from secretariat.formats.statements import bank_keywords
from secretariat.formats.statements.amount_columns import AmountColumn
from secretariat.formats.statements.cell_parsing import (
    get_cell,
    is_date_cell,
    join_distinct_texts,
    parse_amount_cell,
    parse_date_cell,
)
from secretariat.formats.statements.order_texts import TICKET
from secretariat.formats.statements.statement_types import (
    OnlinePaymentDetails,
    ParsedTransaction,
    SkippedStatementLine,
    StatementEvent,
    StatementStart,
)
from secretariat.formats.table_types import Row

_MAX_CONTEXT_ROWS = 40


def parse_statement_rows(rows: Iterable[Row], columns: StatementColumns) -> Iterator[StatementEvent]:
    """Yield the statement events of a table; rows around the transactions give account and balances."""
    row_filter = columns.row_filter
    context_rows: list[Row] = []  # those that are not transactions, since the last start of an account
    account_number = ""
    day: date | None = None
    has_started = False
    is_restarted = False
    is_above_headers = bool(columns.headers)

    for row in rows:
        if columns.headers and row.cells == columns.headers[: len(row.cells)]:
            is_restarted = is_restarted or has_started
            has_started = False
            is_above_headers = False
            continue
        if row.line == row_filter.repeat_line:
            is_restarted = True
            has_started = False

        event = None if is_above_headers or row_filter.is_balance(row) else _parse_row(row, columns)
        if event is None:
            context_rows = [*context_rows[-_MAX_CONTEXT_ROWS:], row]
            continue
        if isinstance(event, ParsedTransaction):
            day = event.booked_on

        row_account = get_cell(row.cells, columns.account)
        if not has_started or row_account != account_number:
            summary = parse_account_summary(context_rows, columns, day, is_above=True)
            yield StatementStart(
                number=row_account or summary.number,
                currency=row_filter.currency or summary.currency,
                is_again=is_restarted,
            )
            yield summary.balances
            context_rows = []
            account_number = row_account
            has_started = True

        if isinstance(event, ParsedTransaction) and columns.fee:
            yield from _split_off_fee(event, row, columns.fee, columns)
        else:
            yield event

    if has_started:
        summary = parse_account_summary(context_rows, columns, day, is_above=False)
        has_balance_row = any(map(row_filter.is_balance, context_rows))
        yield summary.balances._replace(number=summary.number if has_balance_row else "")


def _split_off_fee(
    line: ParsedTransaction, row: Row, fee_column: AmountColumn, columns: StatementColumns
) -> Sequence[ParsedTransaction]:
    """Return a transaction and its fee, if it has one, in file order; the row's balance applies after both."""
    fee = fee_column.read(row.cells)
    if not fee:
        return (line,)

    text = join_distinct_texts([columns.headers[fee_column.position], line.payer or line.text])
    fee_line = ParsedTransaction(line.booked_on, fee, text, reference=line.reference, balance=line.balance)
    if line.details is not None:
        fee_line = fee_line._replace(details=OnlinePaymentDetails(paid_out_on=line.details.paid_out_on))

    paid = line if line.balance is None else line._replace(balance=line.balance - fee)
    return (fee_line, paid) if columns.newest_first else (paid, fee_line)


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
    if not is_dated:
        # Without a date, a row may still be a transaction if that cell is empty and all else is in order.
        is_complete = not date_cell and text and None not in amounts
        if not is_complete or bank_keywords.MAY_BE_BALANCE.search(join_distinct_texts(cells)):
            return None

    amount = None if None in amounts else _sum_amounts(cells, columns, amounts)
    skipped = SkippedStatementLine(row.line, payer=payer, amount=amount)
    online_status = get_cell(cells, columns.row_filter.status) if columns.is_online else ""
    if online_status and bank_keywords.is_refused(online_status) and day is not None and None not in amounts:
        return skipped._replace(refused=_build_transaction(cells, columns, day, amounts, text=text, payer=payer))

    is_refunded = bank_keywords.is_refunded(online_status)
    if not (is_refunded or columns.row_filter.is_booked(row)):
        return skipped
    if not is_dated and any(map(is_date_cell, cells)):
        return skipped
    if columns.row_filter.is_foreign(row):
        return skipped._replace(is_foreign=True, amount=None)

    if day is None:
        return skipped._replace(cell=date_cell or text)
    if None in amounts:
        unreadable = parts[amounts.index(None)]
        return skipped._replace(cell=get_cell(cells, unreadable.position))

    line = _build_transaction(cells, columns, day, amounts, text=text, payer=payer)
    return skipped._replace(refunded=line) if is_refunded else line


def _sum_amounts(cells: Sequence[str], columns: StatementColumns, amounts: Sequence[int | None]) -> int:
    sale = columns.sale
    amount = sale.compute_paid(amounts[0] or 0, cells) if sale else sum(value or 0 for value in amounts)
    if columns.sign is None:
        return amount
    return bank_keywords.parse_debit_credit_sign(get_cell(cells, columns.sign)) * abs(amount)


def _build_transaction(
    cells: Sequence[str], columns: StatementColumns, day: date, amounts: Sequence[int | None], *, text: str, payer: str
) -> ParsedTransaction:
    amount = _sum_amounts(cells, columns, amounts)
    if ticket := get_cell(cells, columns.ticket):
        text = join_distinct_texts([text, f"{TICKET} {ticket}"])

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
        tariff=amounts[0] if columns.sale else None,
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
