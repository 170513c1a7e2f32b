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
# The last digit of an amount also encodes its sign; some banks write « é » and « è » for the braces.
_SIGNED_DIGITS = {sign: (figure % 10, -1 if figure > 9 else 1) for figure, sign in enumerate("{ABCDEFGHI}JKLMNOPQR")}
_SIGNED_DIGITS |= {sign.lower(): value for sign, value in _SIGNED_DIGITS.items()} | {"é": (0, 1), "è": (0, -1)}
_SIGNED_DIGITS |= {str(figure): (figure, 1) for figure in range(10)}
_TEXT_CODES = frozenset(("LIB", "LCC", "LC2", "LCS", "RCN"))
_PAYER_CODES = ("NPY", "NBE", "NPO", "NBU")


def parse_cfonb(text: str) -> Iterator[StatementEvent]:
    """Parse CFONB text into statement events; an unfinished account has no ``StatementEnd``."""
    line: ParsedTransaction | None = None
    complements: list[tuple[str, str]] = []
    open_account = currency = ""
    for line_number, record in _iter_records(text):
        kind = record[:2]
        if kind == "05":
            complements.append((record[45:48], record[48:118]))
            continue
        if line is not None:
            yield _add_complements(line, complements)
            line = None
            complements = []
        if kind not in ("01", "04", "07"):
            yield SkippedStatementLine(line_number, record.strip())
            continue
        number = record[2:7] + record[11:16] + record[21:32].strip()
        amount = _parse_amount(record)
        day = _parse_date(record[34:40])
        if kind == "01" or number != open_account:
            open_account = number
            currency = record[16:19].strip()
            yield StatementStart(number=number, currency=currency, opening=amount if kind == "01" else None)
        if amount is None or day is None:
            yield SkippedStatementLine(line_number, (record[34:40] if day is None else record[90:104]).strip())
        elif kind == "07":
            open_account = ""
            yield StatementEnd(closing=amount, closing_on=day)
        elif kind == "04" and currency and record[16:19].strip() not in ("", currency):
            yield SkippedStatementLine(line_number, is_foreign=True)
        elif kind == "04":
            line = ParsedTransaction(
                day,
                amount,
                record[48:79],
                reference=record[104:120].strip(),
                value_on=_parse_date(record[42:48]),
                is_marked_credit=amount > 0 and not record[103].isdecimal(),
            )


def is_whole_cfonb(text: str) -> bool:
    """Return whether a CFONB file is complete, that is, ends with a closing balance record."""
    last = text.rstrip().rpartition("\n")[2]
    return last[(len(last) - 1) // _WIDTH * _WIDTH :].startswith("07")


def _iter_records(text: str) -> Iterator[tuple[int, str]]:
    """Yield (line number, 120-character record); some files have no line breaks."""
    for line_number, line in enumerate(io.StringIO(text), start=1):
        line = line.rstrip()
        for start in range(0, len(line), _WIDTH):
            yield line_number, line[start : start + _WIDTH].ljust(_WIDTH)


def _add_complements(line: ParsedTransaction, complements: list[tuple[str, str]]) -> ParsedTransaction:
    """Add the text, payer and IBAN of the following type 05 records to a transaction."""
    texts = [line.text, *(text for kind, text in complements if kind in _TEXT_CODES)]
    payer = next((text.strip() for code in _PAYER_CODES for kind, text in complements if kind == code), "")
    iban = next((text.split()[0] for kind, text in complements if kind in ("CPY", "CBE") and text.strip()), "")
    return line._replace(text=join_distinct_texts(texts), payer=payer, iban=iban)


def _parse_amount(record: str) -> int | None:
    figures = record[90:103].strip()
    last = _SIGNED_DIGITS.get(record[103])
    decimals = int(record[19]) if record[19].isdecimal() else 2
    if last is None or not (figures or "0").isdecimal():
        return None
    amount = (int(figures or 0) * 10 + last[0]) * 100
    return last[1] * amount // 10**decimals if amount % 10**decimals == 0 else None


def _parse_date(text: str) -> date | None:
    """Parse a ``DDMMYY`` date; None if invalid."""
    if not text.isdecimal():
        return None
    year = int(text[4:])
    try:
        return date(year + (1900 if year > 60 else 2000), int(text[2:4]), int(text[:2]))
    except ValueError:
        return None
