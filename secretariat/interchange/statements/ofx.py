"""OFX: what banks offer to « Money » and its like; its tags are read one after the other, however they are nested."""

from __future__ import annotations

import re
from collections.abc import Iterator
from html import unescape

from secretariat.interchange.statements.cells import amount_of, day_of, joined
from secretariat.interchange.statements.shapes import Begun, Ended, Event, Line, Unread

_TAG = re.compile(r"<(/?)([A-Za-z0-9._]+)>([^<\r\n]*)")
_ACCOUNT = ("BANKID", "BRANCHID", "ACCTID")
_BALANCE = ("BALAMT", "DTASOF")


def read(text: str) -> Iterator[Event]:
    """The accounts of a file one after the other."""
    about: dict[str, str] = {}
    line: dict[str, str] | None = None
    for tag in _TAG.finditer(text):
        is_end, name, value = tag[1], tag[2].upper(), unescape(tag[3]).strip()
        if name in ("STMTTRN", "BANKTRANLIST"):
            if line is not None:
                yield _line(line, text, tag.start())
            line = {} if name == "STMTTRN" and not is_end else None
        elif name in ("STMTRS", "CCSTMTRS"):
            if is_end:
                yield _ended(about)
            about = {}
        elif is_end and name in ("BANKACCTFROM", "CCACCTFROM"):
            number = "".join(about.get(each, "") for each in _ACCOUNT)
            yield Begun(number=number, currency=about.get("CURDEF", ""), is_again=True)
        elif is_end and name == "LEDGERBAL":  # what follows is what may be spent, under the same names
            about |= {f"{name}.{each}": about.get(each, "") for each in _BALANCE}
        elif value and not is_end:
            (about if line is None else line)[name] = value


def is_whole(text: str) -> bool:
    """Whether the last tag is there."""
    return text.rstrip()[-20:].upper().endswith("</OFX>")


def _line(told: dict[str, str], text: str, at: int) -> Event:
    written, amount = told.get("DTPOSTED", ""), _amount(told.get("TRNAMT", ""))
    day = day_of(written[:8])
    if day is None or amount is None:
        return Unread(text.count("\n", 0, at) + 1, written if day is None else told.get("TRNAMT", "?"))
    return Line(
        day,
        amount,
        joined(told.get(each, "") for each in ("NAME", "MEMO")),
        payer=told.get("PAYEE", ""),
        reference=told.get("CHECKNUM", "") or told.get("REFNUM", ""),
    )


def _ended(about: dict[str, str]) -> Ended:
    amount, day = (about.get(f"LEDGERBAL.{each}", "") for each in _BALANCE)
    first, last = (day_of(about.get(each, "")[:8]) for each in ("DTSTART", "DTEND"))
    return Ended(closing=_amount(amount), closing_on=day_of(day[:8]), first_on=first, last_on=last)


def _amount(written: str) -> int | None:
    """OFX knows no thousands: a comma is a point that a French bank wrote."""
    return amount_of(written.replace(",", "."), ".")
