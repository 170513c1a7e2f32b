"""Work out the columns of a bank statement that is a table.

The import pipeline reads the headers and profiles the cells. The amounts, their signs and the order of the dates are
proved here by the balances, or else asked.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from itertools import product
from typing import NamedTuple

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.structs import Struct
from secretariat.features.bank.reading.fields import STATEMENT_FIELDS, STATEMENT_HINTS
from secretariat.formats.cell_readers import detect_decimal_mark
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.statements import bank_keywords
from secretariat.formats.statements.amount_columns import (
    AmountColumn,
    AmountColumns,
    AmountDirection,
    NumericColumn,
    are_debit_credit_pair,
    do_balances_contradict,
    score_running_balance,
    sum_amount_columns,
)
from secretariat.formats.statements.cell_parsing import (
    DAY_FIRST,
    MONTH_FIRST,
    detect_date_order,
    is_date_cell,
    parse_amount_cell,
    parse_date_cell,
)
from secretariat.formats.statements.statement_types import AmbiguousStatementError, StatementQuestion
from secretariat.formats.statements.ticket_order_amounts import OrderAmountColumns, detect_order_columns
from secretariat.formats.statements.transaction_row_filter import (
    CURRENCY,
    StatementHeaderInfo,
    StatementRowFilter,
    build_row_filter,
)
from secretariat.formats.table_types import Row, UnreadableFileError, format_column_title
from secretariat.importing.cells import SAMPLE_ROW_COUNT, are_mostly, compute_share, is_email, is_iban
from secretariat.importing.fields import CellTest, Subject
from secretariat.importing.headers import get_vocabulary, normalize_header
from secretariat.importing.matcher import match_columns

_SAMPLE_CELLS = 3
_MIN_PASSING_SHARE = 3 / 5  # of a column's cells, for a test to identify it
_VALUE_DATE_RANK = 3  # as given by ``rank_date_header``
_MAX_AMOUNT_DIGITS = 8  # a longer whole number is taken for a code
_MIN_ACCOUNT_DIGITS = 4
_FREE = ""  # the key of a column that has no field yet
_USED = "used"  # the key of a column that must get no other field
_TREASURY_ACCOUNT_PREFIXES = ("51", "53")  # bank and cash, in the French chart
_RESULT_ACCOUNT_PREFIXES = ("6", "7")  # expenses and income
_DIRECTION_BY_ANSWER = {"in": AmountDirection.CREDIT, "out": AmountDirection.DEBIT}
_KEY_BY_DIRECTION = {AmountDirection.SIGNED: "amount", AmountDirection.DEBIT: "debit", AmountDirection.CREDIT: "credit"}
_CHART_ACCOUNT = re.compile(r"[1-8]\d{1,7}[A-Z]{0,3}\d?(?: .*[^\W\d].*)?")  # « 512A », « 756 - Cotisations »
_NO_STATEMENT = N_("This file contains no bank transactions. Download the statement again, as CSV, OFX or CAMT.")


class StatementColumns(Struct, frozen=True, kw_only=True):
    """Hold the column index of each field; the ``headers`` row may recur between accounts."""

    headers: tuple[str, ...]
    day: int
    order: str
    moves: AmountColumns
    sign: int | None
    balance: AmountColumn | None
    newest_first: bool
    value_day: int | None
    texts: tuple[int, ...]
    payer: tuple[int, ...]
    iban: int | None
    email: int | None
    reference: int | None
    payment_reference: int | None
    ticket: int | None
    campaign_type: int | None
    extra_gift: int | None
    details: Mapping[str, int | None]
    row_filter: StatementRowFilter
    account: int | None
    is_online: bool
    fee: AmountColumn | None
    sale: OrderAmountColumns | None


class _MoneyColumns(NamedTuple):
    """Hold the amount columns; the other fields are set only if a running balance confirms them."""

    moves: AmountColumns
    balance: AmountColumn | None = None
    newest_first: bool = False
    fee: AmountColumn | None = None


class ColumnDescription(NamedTuple):
    """Describe a table for the user to review, with the field key of each column."""

    headers: Sequence[str]
    sample_rows: Sequence[Sequence[str]]
    keys: list[str]
    is_sure: bool


class StatementColumnDetector:
    """Analyse the first rows of a table.

    ``last`` is the final row if the file does not end with a line break.
    """

    def __init__(self, rows: Sequence[Row], last: Row | None = None) -> None:
        self._answers: Mapping[str, str] = {}
        self._last = last
        self._is_chosen_by_user = False

        # A line is a row with an amount, and with a date in the column that has the most dates.
        width = max((len(row.cells) for row in rows), default=1)
        filled = [(*row.cells, *("",) * (width - len(row.cells))) for row in rows]
        date_counts = [sum(1 for cells in filled if is_date_cell(cells[position])) for position in range(width)]
        first_day = date_counts.index(max(date_counts)) if any(date_counts) else 0
        dated = [
            position for position, cells in enumerate(filled) if is_date_cell(cells[first_day]) and _has_amount(cells)
        ]
        self._rows = [rows[position] for position in dated]
        self._lines = [filled[position] for position in dated]
        self._sample = (self._lines or filled)[:SAMPLE_ROW_COUNT]

        self._headers = _find_headers(filled, first_day, self._lines[0]) if self._lines else ()
        self._titles = self._headers or ("",) * width
        vocabulary = get_vocabulary((*STATEMENT_FIELDS, *STATEMENT_HINTS))
        self._meanings = [{reading.field.key for reading in vocabulary.read(title)} for title in self._titles]
        self._words = [set(split_header_words(title)) for title in self._titles]

        self._columns = self._unfiltered_columns = _transpose_filled(self._lines)
        self._header_info = StatementHeaderInfo(first_day, self._words)
        self._keys = [_FREE] * width  # the field of each column

    @property
    def layout(self) -> Sequence[str]:
        """Return the headers that identify this export layout, or one placeholder per column."""
        return self._headers or ("#",) * len(self._titles)

    def describe_columns(self, answers: Mapping[str, str]) -> ColumnDescription:
        """Describe the columns as detected, or else as the user or the headers give them. Asks no question."""
        with suppress(AmbiguousStatementError, UnreadableFileError):
            keys = self._list_field_keys(self.detect_columns(answers))
            return ColumnDescription(self._titles, self._sample, keys, is_sure=True)

        if self._is_chosen_by_user:
            keys = self._read_chosen_keys(answers)
        else:
            matches = match_columns(self._titles, self._sample, STATEMENT_FIELDS)
            keys = [match.key if match.subject is Subject.SELF else match.topic for match in matches]
        return ColumnDescription(self._titles, self._sample, keys, is_sure=False)

    def _list_field_keys(self, columns: StatementColumns) -> list[str]:
        """Return the key in ``STATEMENT_FIELDS`` of each detected column, or an empty one."""
        keys = [_FREE if key in (_USED, "account") else key for key in self._keys]
        for move in columns.moves:
            keys[move.position] = _KEY_BY_DIRECTION[move.direction]
        if columns.balance:
            keys[columns.balance.position] = "balance"
        if columns.fee:
            keys[columns.fee.position] = "fee"
        return keys

    def _read_chosen_keys(self, answers: Mapping[str, str]) -> list[str]:
        width = len(self._titles)
        return (answers["columns"].split(",") + [_FREE] * width)[:width]

    def detect_columns(self, answers: Mapping[str, str]) -> StatementColumns:
        """Detect the role of each column, unless the answer ``columns`` lists their keys.

        Raises ``AmbiguousStatementError`` if the user must decide, ``UnreadableFileError`` if it seems no statement.
        """
        if not self._lines:
            raise UnreadableFileError(_NO_STATEMENT)

        self._answers = answers
        self._is_chosen_by_user = "columns" in answers
        if self._is_chosen_by_user:
            self._keys = self._read_chosen_keys(answers)
        else:
            self._check_is_statement()
            self._assign_dates()

        row_filter = build_row_filter(self._rows, self._header_info, self._last, answers)
        self._keep_transactions(row_filter)
        day = self._keys.index("day")

        numbers = list(self._iter_numeric_columns())
        if sale := detect_order_columns(self._words, self._lines):
            extra_positions = {column.position for column in (*sale.options, *sale.codes)}
            numbers = [column for column in numbers if column.position not in extra_positions]
        moves, balance, newest_first, fee = self._detect_amount_columns(numbers)
        self._assign(_USED, [column.position for column in (*moves, balance) if column])
        self._assign_identifiers(row_filter)

        sign = None
        is_online = "email" in self._keys and balance is None and len(moves) == 1
        if not is_online:
            is_proved = balance is not None and self._dates_confirm_order(day, moves, newest_first)
            moves, sign = self._detect_signs(moves, is_proved=is_proved)

        if self._is_chosen_by_user:
            fee = next(iter(self._find_fee_columns(numbers)), None)
        elif fee is None:
            moves, fee = self._detect_gross_and_fee(moves, numbers, is_proved=balance is not None, is_online=is_online)

        order = self._detect_date_order(day, moves)
        if balance is None and not is_online:
            days = [parse_date_cell(cells[day], order) for cells in self._lines]
            balance, newest_first = self._find_balance_by_header(numbers, days, (*moves, fee) if fee else moves, sign)

        is_order_list = is_online and any(words & bank_keywords.ORDER for words in self._words)
        if not self._is_chosen_by_user:
            self._assign_texts(is_order_list=is_order_list)

        return StatementColumns(
            headers=self._headers,
            day=day,
            order=order,
            moves=moves,
            balance=balance,
            sign=sign,
            newest_first=newest_first,
            texts=tuple(self._list_positions("text")),
            payer=self._list_payer_positions(),
            iban=self._get_position("iban"),
            ticket=self._find_hint("ticket") if is_order_list and "reference" in self._keys else None,
            campaign_type=self._find_hint("campaign_type") if is_online else None,
            extra_gift=self._find_hint("extra_gift"),
            value_day=self._get_position("value_day"),
            email=self._get_position("email"),
            reference=self._get_position("reference"),
            payment_reference=self._find_by_words({"reference", "paiement"}) if is_order_list else None,
            details=self._find_online_details() if is_online else {},
            row_filter=row_filter,
            account=self._get_position("account"),
            is_online=is_online,
            fee=fee,
            sale=sale if sale and sale.tariff.position == moves[0].position else None,
        )

    def _list_payer_positions(self) -> tuple[int, ...]:
        """Return the columns of the payer's name, that of the first name first."""
        return tuple(sorted(self._list_positions("payer"), key=lambda position: "prenom" not in self._words[position]))

    def _check_is_statement(self) -> None:
        """Raise ``UnreadableFileError`` for the tables that look like a statement but are something else."""
        if set(map(normalize_header, self._headers)) >= bank_keywords.LEDGER:
            raise UnreadableFileError(
                N_("This is a ledger (FEC), not a statement. Download the statement from your bank.")
            )
        if self._has_double_entries():
            raise UnreadableFileError(
                N_("This is an accounting export, not a statement. Download the statement from your bank.")
            )
        if set().union(*self._words) >= bank_keywords.TILL_SALES:
            raise UnreadableFileError(
                N_(
                    "This file lists SumUp’s sales, not an account’s transactions. "
                    "Import your bank’s statement and give a category to SumUp’s payouts."
                )
            )

    def _keep_transactions(self, row_filter: StatementRowFilter) -> None:
        """Leave the rows that are not transactions out of the analysis, unless none would remain."""
        transactions = [
            cells for row, cells in zip(self._rows, self._lines, strict=True) if row_filter.is_transaction(row)
        ]
        self._lines = transactions or self._lines
        self._columns = _transpose_filled(self._lines)

    def _has_double_entries(self) -> bool:
        """Return whether the lines give both their accounts in the French chart: bank or cash, and its counterpart."""
        codes = []
        for words, cells in zip(self._words, self._columns, strict=True):
            if words & bank_keywords.ACCOUNT and all(map(_CHART_ACCOUNT.fullmatch, cells)):
                codes += cells

        # A statement that a treasurer has annotated names only the counterparts, so one code in five must be treasury.
        treasury_count = sum(code.startswith(_TREASURY_ACCOUNT_PREFIXES) for code in codes)
        return treasury_count * 5 >= len(codes) and any(code.startswith(_RESULT_ACCOUNT_PREFIXES) for code in codes)

    def _find_online_details(self) -> dict[str, int | None]:
        """Return the column of each value that ``OnlinePaymentDetails`` is made from."""
        return {
            "receipt_number": self._find_by_words({"numero", "recu"}),
            "company": self._find_by_words({"raison", "sociale"}),
            "street": self._find_by_words({"adresse", "payeur"}),
            "postal_code": self._find_by_words({"code", "postal", "payeur"}),
            "city": self._find_by_words({"ville", "payeur"}),
            "country": self._find_by_words({"pays", "payeur"}),
            "promo_code": self._find_by_words({"code", "promo"}),
            "promo_amount": self._find_by_words({"montant", "code", "promo"}),
            "paid_out_on": self._find_by_words({"date", "versement"}),
        }

    def _find_by_words(self, wanted: set[str]) -> int | None:
        titles = (words - {"de", "du"} for words in self._words)
        return next((position for position, words in enumerate(titles) if words == wanted), None)

    def _list_positions(self, key: str) -> list[int]:
        return [position for position, assigned in enumerate(self._keys) if assigned == key]

    def _get_position(self, key: str) -> int | None:
        return next(iter(self._list_positions(key)), None)

    def _find_hint(self, key: str) -> int | None:
        return next((position for position, meanings in enumerate(self._meanings) if key in meanings), None)

    def _assign(self, key: str, positions: Iterable[int | None]) -> None:
        """Give a field to those of the columns that are still free."""
        for position in positions:
            if position is not None and not self._keys[position]:
                self._keys[position] = key

    def _assign_dates(self) -> None:
        """Choose the booking date and the value date among the columns that hold a date on three lines in five."""
        ranks = {
            position: bank_keywords.rank_date_header(self._words[position])
            for position, cells in enumerate(self._columns)
            if sum(map(is_date_cell, cells)) * 5 >= len(self._lines) * 3
        }
        day, *others = sorted(ranks, key=lambda position: ranks[position]) or [self._header_info.day]

        self._assign("day", [day])
        self._assign("value_day", [position for position in others if ranks[position] == _VALUE_DATE_RANK][:1])
        self._assign(_USED, others)

    def _detect_date_order(self, day: int, moves: AmountColumns) -> str:
        cells = self._columns[day]
        has_commas = any(column.mark == "," and "," in "".join(self._columns[column.position]) for column in moves)
        is_french = has_commas or any(bank_keywords.FRENCH & tokens for tokens in self._words)
        order = detect_date_order(cells, is_french=is_french) or self._answers.get("days", "")
        if order in (DAY_FIRST, MONTH_FIRST):
            return order

        ambiguous_cell = next(text for text in cells if parse_date_cell(text) != parse_date_cell(text, MONTH_FIRST))
        choices = []
        for candidate in (DAY_FIRST, MONTH_FIRST):
            if parsed := parse_date_cell(ambiguous_cell, candidate):
                choices.append((candidate, _("{text} means {date}", text=ambiguous_cell, date=format_date(parsed))))
        raise AmbiguousStatementError(StatementQuestion("days", tuple(choices)))

    # Money

    def _detect_amount_columns(self, numbers: Sequence[NumericColumn]) -> _MoneyColumns:
        """Return the columns that a running balance confirms best, or else a guess at the amount columns."""
        options = self._list_amount_options(numbers)
        balances = numbers
        if any(words & bank_keywords.ORDER for words in self._words) and self._find_by_cells(is_email):
            # In a list of orders, prices that differ by a promotion code's amount would pass for a running balance.
            balances = [column for column in numbers if self._is_balance(column)]

        best = None
        best_score = 0.0
        for fee, moves in product((None, *self._find_fee_columns(numbers)), options):
            parts = (*moves, fee) if fee else moves
            values = [sum_amount_columns(parts, cells) for cells in self._lines]
            for balance in balances:
                if any(balance.position == part.position for part in parts):
                    continue
                min_steps = 1 if self._is_balance(balance) else 2  # a column that is not named so needs more proof
                score = score_running_balance(balance.values, values, min_steps)  # negative if the newest is first
                if abs(score) > best_score:
                    best = _MoneyColumns(moves, balance.as_amount_column(), newest_first=score < 0, fee=fee)
                    best_score = abs(score)

        if best is not None:
            return best
        return _MoneyColumns(options[0] if len(options) == 1 else self._guess_amount_columns(numbers))

    def _list_amount_options(self, numbers: Sequence[NumericColumn]) -> list[AmountColumns]:
        """Return the columns that the user or the headers give, or else every column and pair that may be amounts."""
        if self._is_chosen_by_user:
            chosen = []
            for direction, key in _KEY_BY_DIRECTION.items():
                chosen += [self._build_amount_column(position, direction) for position in self._list_positions(key)]
            return [chosen]

        if answered := [column for column in numbers if str(column.position + 1) == self._answers.get("column")]:
            return [(answered[0].as_amount_column(),)]

        directions = (AmountDirection.DEBIT, AmountDirection.CREDIT)
        named = [column for direction in directions if (column := self._find_debit_or_credit(numbers, direction))]
        # Gaps in a lone column mean that the opposite one has an unrecognised header.
        if len(named) == 2 or (named and len(self._columns[named[0].position]) == len(self._lines)):
            return [named]

        options: list[AmountColumns] = [(column.as_amount_column(),) for column in numbers]
        options += [
            (debit.as_amount_column(AmountDirection.DEBIT), credit.as_amount_column(AmountDirection.CREDIT))
            for debit, credit in product(numbers, repeat=2)
            if are_debit_credit_pair(debit, credit)
        ]
        return sorted(options, key=lambda moves: not self._words[moves[0].position] & bank_keywords.AMOUNT)

    def _build_amount_column(self, position: int, direction: AmountDirection) -> AmountColumn:
        return AmountColumn(position, detect_decimal_mark(self._columns[position]), direction)

    def _find_balance_by_header(
        self, numbers: Sequence[NumericColumn], days: Sequence[date | None], moves: AmountColumns, sign: int | None
    ) -> tuple[AmountColumn | None, bool]:
        """Return (balance column chosen by header alone, whether the newest line is first).

        A balance that contradicts the lines is kept, so that missing lines are reported.
        """
        values = [sum_amount_columns(moves, cells) for cells in self._lines]
        if sign is not None:
            signs = (bank_keywords.parse_debit_credit_sign(cells[sign]) for cells in self._lines)
            values = [direction * abs(value or 0) for direction, value in zip(signs, values, strict=True)]

        balance_columns = [
            column
            for column in numbers
            if self._is_balance(column) and self._keys[column.position] in (_FREE, "balance")
        ]
        usable = [
            column
            for column in balance_columns
            if len(days) == 1 or do_balances_contradict(days, column.values, values)
        ]

        valid_dates = [day for day in days if day]
        balance = usable[0].as_amount_column() if usable and len(usable) == len(balance_columns) else None
        return balance, bool(valid_dates) and valid_dates[0] > valid_dates[-1]

    def _is_balance(self, column: NumericColumn) -> bool:
        if self._is_chosen_by_user:
            return column.position in self._list_positions("balance")
        return "balance" in self._meanings[column.position]

    def _find_fee_columns(self, numbers: Sequence[NumericColumn]) -> list[AmountColumn]:
        """Return the non-empty columns of bank or platform fees."""
        named = [position for position, words in enumerate(self._words) if bank_keywords.is_fee_header(words)]
        positions = self._list_positions("fee") if self._is_chosen_by_user else named
        return [column.as_fee_column() for column in numbers if column.position in positions and any(column.values)]

    def _detect_gross_and_fee(
        self, moves: AmountColumns, numbers: Sequence[NumericColumn], *, is_proved: bool, is_online: bool
    ) -> tuple[AmountColumns, AmountColumn | None]:
        """Return (gross amount columns, fee column).

        Both are needed: a member paid the gross amount, but the account received the net.
        """
        free = [column for column in numbers if not self._keys[column.position]]
        fees = self._find_fee_columns(free)

        # The fees may link the amounts to another column, which is then the gross or the net.
        for fee, column in product(fees, free):
            if column.position == fee.position:
                continue
            other = (column.as_amount_column(),)
            for gross, net in ((moves, other), (other, moves)):
                if self._have_same_sums((*gross, fee), net):
                    return gross, fee

        if not fees or is_proved or "net" in self._words[moves[0].position]:
            return moves, None

        answer = "apart" if is_online else self._answers.get("fees", "")
        if answer == "apart":
            return moves, fees[0]
        if answer == "within":
            return moves, None

        separate_text = _("{column}: fees charged on top of the amount", column=self._describe_column(fees[0].position))
        raise AmbiguousStatementError(
            StatementQuestion("fees", (("apart", separate_text), ("within", _("The amount includes the fees"))))
        )

    def _have_same_sums(self, first: AmountColumns, second: AmountColumns) -> bool:
        return all(sum_amount_columns(first, line) == sum_amount_columns(second, line) for line in self._lines)

    def _iter_numeric_columns(self) -> Iterator[NumericColumn]:
        """Yield the columns of amounts, excluding account, cheque and transaction numbers."""
        for position, cells in enumerate(self._columns):
            mark = detect_decimal_mark(cells)
            values = [parse_amount_cell(line[position], mark) if line[position] else None for line in self._lines]
            if self._is_chosen_by_user:
                is_wanted = self._keys[position] in ("balance", "fee")
            else:
                is_wanted = not self._keys[position] and self._holds_amounts(position, values)
            if is_wanted:
                yield NumericColumn(position, mark, values)

    def _holds_amounts(self, position: int, values: Sequence[int | None]) -> bool:
        """Return whether at least half of a column's filled cells are numbers, and these are not codes."""
        cells = self._columns[position]
        parsed = [value for value in values if value is not None]
        if not parsed or len(parsed) * 2 < len(cells):
            return False

        words = self._words[position]
        if words & bank_keywords.MONEY:
            return True
        if words & (bank_keywords.REFERENCE | bank_keywords.ACCOUNT) or not any(parsed):
            return False
        return not all(map(_is_code, cells))

    def _find_debit_or_credit(
        self, numbers: Sequence[NumericColumn], direction: AmountDirection
    ) -> AmountColumn | None:
        """Return the numeric or empty column whose header means only money spent, or only money received."""
        wanted = bank_keywords.OUT if direction is AmountDirection.DEBIT else bank_keywords.IN
        opposite = bank_keywords.IN if direction is AmountDirection.DEBIT else bank_keywords.OUT
        numeric = {column.position for column in numbers}

        for position, words in enumerate(map(split_header_words, self._headers)):
            if bank_keywords.is_direction_header(words, opposite):
                continue
            is_named = bank_keywords.is_direction_header(words, wanted)
            if is_named and (position in numeric or not self._columns[position]):
                return self._build_amount_column(position, direction)
        return None

    def _guess_amount_columns(self, numbers: Sequence[NumericColumn]) -> AmountColumns:
        """Choose the amount columns when no running balance confirms them."""
        if self._find_by_cells(is_email) and not any(tokens & bank_keywords.MONEY for tokens in self._words):
            # perhaps a list of people with their birthdays
            raise UnreadableFileError(
                N_("No line of this list looks like a bank transaction. If it is a statement, choose its columns.")
            )

        # Narrow the choice by the headers, as long as a column remains.
        candidates = [
            column
            for column in numbers
            if not bank_keywords.is_secondary_amount(self._words[column.position], bank_keywords.BALANCE)
        ] or list(numbers)
        for meaning in (bank_keywords.AMOUNT, bank_keywords.PREFERRED_AMOUNT):
            candidates = [column for column in candidates if self._words[column.position] & meaning] or candidates
        if all(column.values == candidates[0].values for column in candidates):
            return (candidates[0].as_amount_column(),)

        with_negatives = [column for column in candidates if any((value or 0) < 0 for value in column.values)]
        if len(candidates) == 2 and are_debit_credit_pair(*candidates):
            if len(with_negatives) == 1:
                spent = with_negatives[0]
            elif self._require_sign_answer(candidates[0].position) is AmountDirection.DEBIT:
                spent = candidates[0]
            else:
                spent = candidates[1]
            return tuple(
                column.as_amount_column(AmountDirection.DEBIT if column is spent else AmountDirection.CREDIT)
                for column in candidates
            )
        if len(with_negatives) == 1:
            return (with_negatives[0].as_amount_column(),)

        raise AmbiguousStatementError(
            StatementQuestion(
                "column",
                tuple((str(column.position + 1), self._describe_column(column.position)) for column in candidates),
            )
        )

    def _dates_confirm_order(self, day: int, moves: AmountColumns, newest_first: bool) -> bool:
        """Return whether the dates agree with the order that the balances imply.

        Equal debits would otherwise look like credits in reverse order.
        """
        days = [parsed for cells in self._lines if (parsed := parse_date_cell(cells[day]))]
        if len(days) < 2:
            return False
        if len(set(self._columns[moves[0].position])) > 1:
            return True
        return days[0] != days[-1] and (days[0] > days[-1]) == newest_first

    def _detect_signs(self, moves: AmountColumns, *, is_proved: bool) -> tuple[AmountColumns, int | None]:
        """Return (amount columns with their direction, debit/credit indicator column or None)."""
        first = moves[0]
        amounts = self._unfiltered_columns[first.position]
        if first.direction is not AmountDirection.SIGNED:
            return moves, None
        if any("+" in cell or (parse_amount_cell(cell, first.mark) or 0) < 0 for cell in amounts):
            return moves, None

        for position, cells in enumerate(self._columns):
            if not self._keys[position] and cells and all(map(bank_keywords.parse_debit_credit_sign, cells)):
                self._assign(_USED, [position])
                return moves, position

        # "signed" records that an earlier file of this layout had both debits and credits.
        if is_proved or ("signed" in self._answers and "sign" not in self._answers):
            return moves, None
        return (first._replace(direction=self._require_sign_answer(first.position)),), None

    def _require_sign_answer(self, position: int) -> AmountDirection:
        answer = self._answers.get("sign", "")
        if answer in _DIRECTION_BY_ANSWER:
            return _DIRECTION_BY_ANSWER[answer]
        description = self._describe_column(position)
        received = _("{column}: money received", column=description)
        spent = _("{column}: money spent", column=description)
        raise AmbiguousStatementError(StatementQuestion("sign", (("in", received), ("out", spent))))

    # Other columns

    def _assign_identifiers(self, row_filter: StatementRowFilter) -> None:
        """Assign the account's number, the IBAN and the e-mail, and set the currency and the status aside."""
        self._assign("account", [self._find_account_column()])
        if not self._is_chosen_by_user:
            self._assign("iban", self._find_by_cells(is_iban)[:1])
            self._assign("email", self._find_by_cells(is_email)[:1])
        self._assign(_USED, [*self._find_by_cells(CURRENCY.fullmatch)[:1], row_filter.status])

    def _find_account_column(self) -> int | None:
        """Return the column of the account's own number: it has few values, and is named so or is a constant IBAN."""
        candidates = []
        for position, cells in enumerate(self._columns):
            is_constant_iban = self._words[position] == {"iban"} and len(set(cells)) == 1 and len(self._lines) > 2
            is_named = "account" in self._meanings[position] and "payer" not in self._meanings[position]
            are_numbers = len(cells) == len(self._lines) and all(map(_may_be_account_number, cells))
            if not self._keys[position] and (is_named or is_constant_iban) and are_numbers:
                candidates.append((len(set(cells)), position))
        if not candidates:
            return None

        value_count, position = min(candidates)
        has_few_values = value_count == 1 or value_count * 2 < len(self._lines) + 2
        return position if has_few_values else None

    def _find_by_cells(self, test: CellTest) -> list[int]:
        """Return the free columns whose cells pass a test, those of the counterparty first."""
        candidates = [
            position
            for position, cells in enumerate(self._columns)
            if not self._keys[position] and compute_share(test, cells) >= _MIN_PASSING_SHARE
        ]
        return sorted(candidates, key=lambda position: "payer" not in self._meanings[position])

    def _find_by_header(self, key: str) -> list[int]:
        """Return the free columns whose header may mean a field, those that mean nothing else first.

        Cells are ignored: a line must get the same fingerprint in next month's file, where they may be empty.
        """
        candidates = [
            position for position, keys in enumerate(self._meanings) if key in keys and not self._keys[position]
        ]
        secondary = bank_keywords.SECONDARY | bank_keywords.TEXT
        return sorted(candidates, key=lambda position: bool(self._words[position] & secondary))

    def _assign_texts(self, *, is_order_list: bool) -> None:
        """Assign the reference, the counterparty's name and first name, and the descriptions."""
        ids = [position for position, words in enumerate(self._words) if words == {"transaction", "id"}]
        self._assign("reference", (ids or self._find_by_header("reference"))[:1])
        self._assign("payer", self._find_payer_columns())
        self._assign("text", self._find_description_columns(is_order_list=is_order_list))

    def _find_payer_columns(self) -> list[int]:
        """Return the column of the counterparty's name, then that of the first name if a header matches it."""
        excluded = bank_keywords.ACCOUNT | {"prenom"}
        names = [position for position in self._find_by_header("payer") if not self._words[position] & excluded]
        if not names:
            return []

        first_name_words = (self._words[names[0]] - {"nom"}) | {"prenom"}
        first_names = [position for position, words in enumerate(self._words) if words == first_name_words]
        return [names[0], *first_names[:1]]

    def _find_description_columns(self, *, is_order_list: bool) -> list[int]:
        free = {position: self._words[position] for position in self._list_positions(_FREE)}

        # The answers to a form must not reach the accountant.
        if is_order_list and "reference" in self._keys:
            return [position for position, words in free.items() if words and words <= bank_keywords.ORDER_DESCRIPTION]

        # A « reference » that is still free, because an id column exists, is the payer's message.
        named = [
            position for position, words in free.items() if "text" in self._meanings[position] or words == {"reference"}
        ]
        if named:
            return named

        others = [position for position, words in free.items() if not words & bank_keywords.NOT_DESCRIPTION]
        return [position for position in others if are_mostly(_has_words, self._columns[position])]

    def _describe_column(self, position: int) -> str:
        """Describe a column to the user by its header or number and its first values."""
        header = self._headers[position] if self._headers else ""
        name = format_column_title(header, position)
        return f"{name} ({', '.join(self._columns[position][:_SAMPLE_CELLS])}…)"


def _is_code(cell: str) -> bool:
    return cell.isdecimal() and (len(cell) > _MAX_AMOUNT_DIGITS or cell.startswith("0"))


def _may_be_account_number(cell: str) -> bool:
    return sum(map(str.isdecimal, cell)) >= _MIN_ACCOUNT_DIGITS


def _has_words(cell: str) -> bool:
    return sum(map(str.isalpha, cell)) > 2


def _transpose_filled(lines: Sequence[Sequence[str]]) -> list[list[str]]:
    return [list(filter(None, cells)) for cells in zip(*lines, strict=True)]


def _has_amount(cells: Collection[str]) -> bool:
    return any(cell and parse_amount_cell(cell) is not None and not is_date_cell(cell) for cell in cells)


def _find_headers(rows: Sequence[tuple[str, ...]], day: int, first: tuple[str, ...]) -> tuple[str, ...]:
    """Return the nearest text-only row above the first transaction that labels the date column."""
    for cells in reversed(rows[: rows.index(first)]):
        filled = [cell for cell in cells if cell]
        if len(filled) > 1 and cells[day] and not any(map(is_date_cell, filled)) and not _has_amount(filled):
            is_usual = any(bank_keywords.COMMON_HEADERS & set(split_header_words(cell)) for cell in filled)
            return cells if is_usual or len(filled) * 2 > sum(map(bool, first)) else ()
    return ()
