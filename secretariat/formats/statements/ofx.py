"""Parse OFX bank statements as a flat sequence of tags, ignoring their nesting."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from html import unescape

from secretariat.formats.statements.cell_parsing import join_distinct_texts, parse_amount_cell, parse_date_cell
from secretariat.formats.statements.statement_types import (
    UNKNOWN_LINE_NUMBER,
    ParsedTransaction,
    SkippedStatementLine,
    StatementEnd,
    StatementEvent,
    StatementStart,
)

_TAG = re.compile(
    r"<(?P<slash>/?)(?P<name>[A-Za-z0-9._]+)>(?:\s*<!\[CDATA\[(?P<literal>.{0,2000}?)\]\]>|(?P<value>[^<\r\n]*))",
    re.DOTALL,
)
_ACCOUNT = ("BANKID", "BRANCHID", "ACCTID")
_CREDIT_TYPES = ("CREDIT", "DEP", "DIRECTDEP", "DIV", "INT")
_BALANCE = ("BALAMT", "DTASOF")


def parse_ofx(text: str) -> Iterator[StatementEvent]:
    """Parse OFX text into statement events, account by account."""
    account_fields: dict[str, str] = {}
    line: dict[str, str] | None = None
    for tag in _TAG.finditer(text):
        is_end = bool(tag["slash"])
        name = tag["name"].upper()
        value = (tag["literal"] or unescape(tag["value"] or "")).strip()

        if name in ("STMTTRN", "BANKTRANLIST"):
            if line is not None:
                yield _parse_transaction(line, account_fields.get("CURDEF", ""), text, tag.start())
            line = {} if name == "STMTTRN" and not is_end else None
        elif name in ("STMTRS", "CCSTMTRS"):
            if is_end:
                yield _build_statement_end(account_fields)
            account_fields = {}
        elif is_end and name in ("BANKACCTFROM", "CCACCTFROM"):
            number = "".join(account_fields.get(key, "") for key in _ACCOUNT)
            yield StatementStart(number=number, currency=account_fields.get("CURDEF", ""), is_again=True)
        elif is_end and name == "LEDGERBAL":  # the available balance that follows reuses the same tags
            account_fields |= {f"{name}.{key}": account_fields.get(key, "") for key in _BALANCE}
        elif is_end and name == "CURRENCY" and line is not None:  # unlike ORIGCURRENCY, the amount is not converted
            line[name] = line.get("CURSYM", "")
        elif value and not is_end:
            fields = account_fields if line is None else line
            fields[name] = value


def is_whole_ofx(text: str) -> bool:
    """Return whether an OFX file is complete, that is, ends with ``</OFX>``."""
    return text.rstrip()[-20:].upper().endswith("</OFX>")


def _parse_transaction(fields: dict[str, str], currency: str, text: str, offset: int) -> StatementEvent:
    posted = fields.get("DTPOSTED", "")
    amount = _parse_amount(fields.get("TRNAMT", ""))
    day = _parse_date(posted)
    if day is None or amount is None:
        return SkippedStatementLine(
            text.count("\n", 0, offset) + 1, posted if day is None else fields.get("TRNAMT", "?")
        )
    if currency and fields.get("CURRENCY", "").upper() not in ("", currency.upper()):
        return SkippedStatementLine(UNKNOWN_LINE_NUMBER, is_foreign=True)

    return ParsedTransaction(
        day,
        amount,
        join_distinct_texts(fields.get(key, "") for key in ("NAME", "MEMO")),
        payer=fields.get("PAYEE", ""),
        reference=fields.get("CHECKNUM", "") or fields.get("REFNUM", ""),
        is_marked_credit=fields.get("TRNTYPE", "").upper() in _CREDIT_TYPES,
    )


def _build_statement_end(account_fields: dict[str, str]) -> StatementEnd:
    return StatementEnd(
        closing=_parse_amount(account_fields.get("LEDGERBAL.BALAMT", "")),
        closing_on=_parse_date(account_fields.get("LEDGERBAL.DTASOF", "")),
        first_on=_parse_date(account_fields.get("DTSTART", "")),
        last_on=_parse_date(account_fields.get("DTEND", "")),
    )


def _parse_date(text: str) -> date | None:
    """Parse the ``YYYYMMDD`` that starts an OFX time."""
    return parse_date_cell(text[:8])


def _parse_amount(text: str) -> int | None:
    """Parse an amount; OFX has no thousands separator, so a comma is a French decimal mark."""
    return parse_amount_cell(text.replace(",", "."), ".")
