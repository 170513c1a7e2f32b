"""Parse CFONB 120, the fixed-width statement format of French banks."""

from __future__ import annotations

import io
from collections.abc import Iterator
from datetime import date

from secretariat.formats.statements.cell_parsing import join_distinct_texts
from secretariat.formats.statements.statement_types import (
    ParsedTransaction,
    SkippedStatementLine,
    StatementEnd,
    StatementEvent,
    StatementStart,
)

_WIDTH = 120
_PIVOT = 60  # the last two-digit year that is read as 20…

# Types of records.
_OPENING_BALANCE = "01"
_TRANSACTION = "04"
_COMPLEMENT = "05"
_CLOSING_BALANCE = "07"

# Positions of the fields in a record.
_KIND = slice(0, 2)
_BANK = slice(2, 7)
_BRANCH = slice(11, 16)
_CURRENCY = slice(16, 19)
_DECIMAL_COUNT = 19
_ACCOUNT = slice(21, 32)
_BOOKED_ON = slice(34, 40)
_VALUE_ON = slice(42, 48)
_TEXT = slice(48, 79)
_AMOUNT = slice(90, 104)
_REFERENCE = slice(104, 120)
_COMPLEMENT_CODE = slice(45, 48)
_COMPLEMENT_TEXT = slice(48, 118)

# Codes of complements.
_TEXT_CODES = frozenset(("LIB", "LCC", "LC2", "LCS", "RCN"))
_PAYER_CODES = ("NPY", "NBE", "NPO", "NBU")
_IBAN_CODES = ("CPY", "CBE")

# The last character of an amount encodes (digit, sign); some banks write « é » and « è » for the braces.
_SIGNED_DIGITS = {character: (digit, 1) for digit, character in enumerate("{ABCDEFGHI")}
_SIGNED_DIGITS |= {character: (digit, -1) for digit, character in enumerate("}JKLMNOPQR")}
_SIGNED_DIGITS |= {character.lower(): value for character, value in _SIGNED_DIGITS.items()}
_SIGNED_DIGITS |= {"é": (0, 1), "è": (0, -1)}
_SIGNED_DIGITS |= {str(digit): (digit, 1) for digit in range(10)}


def parse_cfonb(text: str) -> Iterator[StatementEvent]:
    """Parse CFONB text into statement events; an unfinished account has no ``StatementEnd``."""
    line: ParsedTransaction | None = None
    complements: list[tuple[str, str]] = []
    open_account = ""
    currency = ""
    for line_number, record in _iter_records(text):
        kind = record[_KIND]
        if kind == _COMPLEMENT:
            complements.append((record[_COMPLEMENT_CODE], record[_COMPLEMENT_TEXT]))
            continue

        # A transaction is complete only when a record other than a complement follows it.
        if line is not None:
            yield _add_complements(line, complements)
            line = None
            complements = []
        if kind not in (_OPENING_BALANCE, _TRANSACTION, _CLOSING_BALANCE):
            yield SkippedStatementLine(line_number, record.strip())
            continue

        number = record[_BANK] + record[_BRANCH] + record[_ACCOUNT].strip()
        amount = _parse_amount(record)
        day = _parse_date(record[_BOOKED_ON])
        if kind == _OPENING_BALANCE or number != open_account:
            open_account = number
            currency = record[_CURRENCY].strip()
            yield StatementStart(number=number, currency=currency, opening=amount if kind == _OPENING_BALANCE else None)

        if day is None:
            yield SkippedStatementLine(line_number, record[_BOOKED_ON].strip())
        elif amount is None:
            yield SkippedStatementLine(line_number, record[_AMOUNT].strip())
        elif kind == _CLOSING_BALANCE:
            open_account = ""
            yield StatementEnd(closing=amount, closing_on=day)
        elif kind == _TRANSACTION and currency and record[_CURRENCY].strip() not in ("", currency):
            yield SkippedStatementLine(line_number, is_foreign=True)
        elif kind == _TRANSACTION:
            line = _build_transaction(record, day, amount)


def _build_transaction(record: str, day: date, amount: int) -> ParsedTransaction:
    has_sign = not record[_AMOUNT][-1].isdecimal()
    return ParsedTransaction(
        day,
        amount,
        record[_TEXT],
        reference=record[_REFERENCE].strip(),
        value_on=_parse_date(record[_VALUE_ON]),
        is_marked_credit=amount > 0 and has_sign,
    )


def is_whole_cfonb(text: str) -> bool:
    """Return whether a CFONB file is complete, that is, ends with a closing balance record."""
    last_line = text.rstrip().rpartition("\n")[2]
    last_record = last_line[(len(last_line) - 1) // _WIDTH * _WIDTH :]
    return last_record.startswith(_CLOSING_BALANCE)


def _iter_records(text: str) -> Iterator[tuple[int, str]]:
    """Yield (line number, 120-character record); some files have no line breaks."""
    for line_number, line in enumerate(io.StringIO(text), start=1):
        line = line.rstrip()
        for start in range(0, len(line), _WIDTH):
            yield line_number, line[start : start + _WIDTH].ljust(_WIDTH)


def _add_complements(line: ParsedTransaction, complements: list[tuple[str, str]]) -> ParsedTransaction:
    """Add the text, payer and IBAN of the following type 05 records to a transaction."""
    texts = [line.text, *(text for kind, text in complements if kind in _TEXT_CODES)]
    first_texts = dict(reversed(complements))  # by code
    payer = next((first_texts[code].strip() for code in _PAYER_CODES if code in first_texts), "")
    iban = next((text.split()[0] for kind, text in complements if kind in _IBAN_CODES and text.strip()), "")
    return line._replace(text=join_distinct_texts(texts), payer=payer, iban=iban)


def _parse_amount(record: str) -> int | None:
    """Return a record's signed amount in hundredths; None if it is invalid or has smaller fractions."""
    field = record[_AMOUNT]
    figures = field[:-1].strip()
    if field[-1] not in _SIGNED_DIGITS or not (figures or "0").isdecimal():
        return None

    last_digit, sign = _SIGNED_DIGITS[field[-1]]
    decimals = int(record[_DECIMAL_COUNT]) if record[_DECIMAL_COUNT].isdecimal() else 2
    amount = (int(figures or 0) * 10 + last_digit) * 100
    return sign * amount // 10**decimals if amount % 10**decimals == 0 else None


def _parse_date(text: str) -> date | None:
    """Parse a ``DDMMYY`` date; None if invalid."""
    if not text.isdecimal():
        return None
    year = int(text[4:])
    try:
        return date(year + (1900 if year > _PIVOT else 2000), int(text[2:4]), int(text[:2]))
    except ValueError:
        return None
