"""Parse old and current versions of ISO 20022 CAMT.053 bank statements."""

from __future__ import annotations

import io
from collections.abc import Collection, Iterator
from datetime import date
from xml.etree.ElementTree import Element, ParseError

from secretariat.core.i18n import N_
from secretariat.formats.statements.cell_parsing import join_distinct_texts, parse_amount_cell, parse_date_cell
from secretariat.formats.statements.statement_types import (
    UNKNOWN_LINE_NUMBER,
    ParsedTransaction,
    SkippedStatementLine,
    StatementEnd,
    StatementEvent,
    StatementStart,
)
from secretariat.formats.table_types import UnreadableFileError

TRUNCATED_MESSAGE = N_("“{file}” is damaged or incomplete. Download the statement again from your bank.")
_NOTIFICATION_MESSAGE = N_(
    "“{file}” is a notice of transactions (CAMT.054), not a statement. Download the statement as CAMT.053, OFX or CSV."
)

_STATEMENTS = frozenset(("Stmt", "Rpt"))
_OPENING = ("OPBD", "PRCD")
_CLOSING = ("CLBD",)


class _OpenStatement:
    """Collect the account and the balances of one statement, and turn its elements into events."""

    def __init__(self, whole_entries: Collection[tuple[str, int]]) -> None:
        self._whole_entries = whole_entries
        self._number = ""
        self._currency = ""
        self._balances: dict[str, tuple[int, date | None]] = {}  # by type code
        self._is_begun = False

    def read(self, name: str, element: Element) -> Iterator[StatementEvent]:
        """Yield the events of a child of the statement that has just ended, or of the statement itself."""
        if name == "Acct":
            self._number = _find_text(element, "Id/IBAN") or _find_text(element, "Id/Othr/Id")
            self._currency = _find_text(element, "Ccy")
        elif name == "Bal" and (amount := _parse_signed_amount(element)) is not None:
            self._balances[_find_text(element, "Tp/CdOrPrtry/Cd")] = amount, _find_date(element, "Dt")
            self._currency = self._currency or _find_currency(element)
        elif name == "Ntry":
            yield from self._begin(element)
            yield from self._split_entry(element)
        elif name in _STATEMENTS:
            yield from self._begin(element)
            closing, closing_on = self._find_balance(_CLOSING)
            yield StatementEnd(closing=closing, closing_on=closing_on)

    def _split_entry(self, entry: Element) -> Iterator[StatementEvent]:
        """Yield a line for each payer that an entry groups if their amounts add up, or else one without a payer."""
        whole = _parse_entry(entry, self._currency)
        details = entry.findall("{*}NtryDtls/{*}TxDtls")
        if not isinstance(whole, ParsedTransaction) or len(details) < 2:
            yield whole
            return

        parts = [_describe(whole._replace(amount=_parse_detail_amount(detail, whole)), detail) for detail in details]
        adds_up = all(part.amount and part.payer for part in parts) and sum(p.amount for p in parts) == whole.amount
        if adds_up and (whole.booked_on.isoformat(), whole.amount) not in self._whole_entries:
            yield from (part._replace(batch_total=whole.amount) for part in parts)
        elif len({part.payer for part in parts}) > 1:
            yield whole._replace(payer="", iban="")
        else:
            yield whole

    def _begin(self, element: Element) -> Iterator[StatementStart]:
        """Yield the start of the statement, the first time only."""
        if self._is_begun:
            return
        self._is_begun = True
        self._currency = self._currency or _find_currency(element)
        opening, _opening_on = self._find_balance(_OPENING)
        yield StatementStart(number=self._number.replace(" ", ""), currency=self._currency, opening=opening)

    def _find_balance(self, codes: tuple[str, ...]) -> tuple[int | None, date | None]:
        return next((self._balances[code] for code in codes if code in self._balances), (None, None))


def parse_camt(
    data: bytes, file_name: str, whole_entries: Collection[tuple[str, int]] = ()
) -> Iterator[StatementEvent]:
    """Parse a CAMT.053 file into statement events, freeing each entry once read.

    ``whole_entries`` are the grouped entries that must not be split, as (ISO 8601 date, amount). Raises
    ``UnreadableFileError``.
    """
    from defusedxml.common import DefusedXmlException
    from defusedxml.ElementTree import iterparse

    open_tags: list[Element] = []
    statement = _OpenStatement(whole_entries)
    try:
        for event, element in iterparse(io.BytesIO(data), events=("start", "end"), forbid_dtd=True):
            if event == "start":
                open_tags.append(element)
                if _get_local_name(element) in _STATEMENTS:
                    statement = _OpenStatement(whole_entries)
                elif _get_local_name(element) == "Ntfctn":
                    raise UnreadableFileError(_NOTIFICATION_MESSAGE, file=file_name)
                continue

            open_tags.pop()
            name = _get_local_name(element)
            parent = open_tags[-1] if open_tags else None
            if name not in _STATEMENTS and (parent is None or _get_local_name(parent) not in _STATEMENTS):
                continue

            yield from statement.read(name, element)
            if parent is not None:
                parent.clear()
    except DefusedXmlException:
        raise UnreadableFileError(
            N_("This XML file was not opened, for security reasons. Download the statement again from your bank.")
        ) from None
    except (ParseError, ValueError, LookupError):
        raise UnreadableFileError(TRUNCATED_MESSAGE, file=file_name) from None


def _get_local_name(element: Element) -> str:
    return element.tag.rpartition("}")[2]


def _find_text(element: Element, path: str) -> str:
    child = element.find("/".join(f"{{*}}{name}" for name in path.split("/")))
    return " ".join("".join(child.itertext()).split()) if child is not None else ""


def _iter_texts(element: Element, *names: str) -> Iterator[str]:
    for name in names:
        for child in element.iterfind(f".//{{*}}{name}"):
            yield "".join(child.itertext())


def _parse_signed_amount(element: Element) -> int | None:
    amount = parse_amount_cell(_find_text(element, "Amt"), ".")
    return -amount if amount is not None and _find_text(element, "CdtDbtInd") == "DBIT" else amount


def _find_currency(element: Element) -> str:
    amount = element.find("{*}Amt")
    return "" if amount is None else amount.get("Ccy", "").upper()


def _find_date(element: Element, path: str) -> date | None:
    return parse_date_cell(_find_text(element, path)[:10])


def _parse_entry(entry: Element, currency: str) -> StatementEvent:
    if _find_text(entry, "Sts").upper() not in ("BOOK", ""):
        return SkippedStatementLine(UNKNOWN_LINE_NUMBER)

    amount = _parse_signed_amount(entry)
    day = _find_date(entry, "BookgDt") or _find_date(entry, "ValDt")
    if amount is None or day is None:
        cell = _find_text(entry, "BookgDt" if day is None else "Amt")
        return SkippedStatementLine(UNKNOWN_LINE_NUMBER, cell or "?")
    if currency and _find_currency(entry) not in ("", currency):
        return SkippedStatementLine(UNKNOWN_LINE_NUMBER, is_foreign=True)

    is_credit = _find_text(entry, "CdtDbtInd") == "CRDT"
    line = ParsedTransaction(day, amount, "", value_on=_find_date(entry, "ValDt"), is_marked_credit=is_credit)
    return _describe(line, entry)


def _parse_detail_amount(detail: Element, whole: ParsedTransaction) -> int:
    """Return the signed amount of one transaction of an entry, in either version of the format; 0 if unknown."""
    amount = parse_amount_cell(_find_text(detail, "Amt") or _find_text(detail, "AmtDtls/TxAmt/Amt"), ".") or 0
    direction = _find_text(detail, "CdtDbtInd")
    is_debit = direction == "DBIT" if direction else whole.amount < 0
    return -amount if is_debit else amount


def _describe(line: ParsedTransaction, element: Element) -> ParsedTransaction:
    """Give a line the text, counterparty and reference of an entry, or of one of its transactions."""
    sides = ("Dbtr", "Cdtr") if line.amount > 0 else ("Cdtr", "Dbtr")
    payers = (_find_party_field(element, side, "Nm") for side in sides)
    ibans = (_find_party_field(element, f"{side}Acct", "IBAN") for side in sides)
    references = (text.strip() for text in _iter_texts(element, "EndToEndId", "AcctSvcrRef"))
    return line._replace(
        text=join_distinct_texts(_iter_texts(element, "Ustrd", "Ref", "AddtlTxInf", "AddtlNtryInf")),
        payer=next(filter(None, payers), ""),
        iban=next(filter(None, ibans), ""),
        reference=next((text for text in references if text and text != "NOTPROVIDED"), ""),
    )


def _find_party_field(entry: Element, side: str, name: str) -> str:
    """Return a field of the debtor or creditor, in either version of the format."""
    child = entry.find(f".//{{*}}RltdPties/{{*}}{side}")
    return join_distinct_texts(list(_iter_texts(child, name))[:1]) if child is not None else ""
