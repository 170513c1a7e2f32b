"""CAMT.053: the statement of the ISO 20022 messages, in the versions of yesterday and of today (domain 4.5)."""

from __future__ import annotations

import io
from collections.abc import Iterator
from datetime import date
from xml.etree.ElementTree import Element, ParseError

from secretariat.base.i18n import N_
from secretariat.interchange.shapes import UnreadableFile
from secretariat.interchange.statements.cells import amount_of, day_of, joined
from secretariat.interchange.statements.shapes import Begun, Ended, Event, Line, Unread

_STATEMENTS = frozenset(("Stmt", "Rpt"))
_OPENING, _CLOSING = ("OPBD", "PRCD"), ("CLBD",)


def read(data: bytes, file_name: str) -> Iterator[Event]:
    """The statements of a message; each entry is forgotten once it was read. Raises ``UnreadableFile``."""
    from defusedxml.common import DefusedXmlException
    from defusedxml.ElementTree import iterparse

    open_tags: list[Element] = []
    number = currency = ""
    balances: dict[str, tuple[int, date | None]] = {}
    is_begun = False
    try:
        for event, element in iterparse(io.BytesIO(data), events=("start", "end"), forbid_dtd=True):
            if event == "start":
                open_tags.append(element)
                if _name(element) in _STATEMENTS:
                    number, currency, balances, is_begun = "", "", {}, False
                continue
            open_tags.pop()
            name, parent = _name(element), open_tags[-1] if open_tags else None
            if name not in _STATEMENTS and (parent is None or _name(parent) not in _STATEMENTS):
                continue
            if name == "Acct":
                number = _text(element, "Id/IBAN") or _text(element, "Id/Othr/Id")
                currency = _text(element, "Ccy")
            elif name == "Bal" and (amount := _amount(element)) is not None:
                balances[_text(element, "Tp/CdOrPrtry/Cd")] = amount, _day(element, "Dt")
            elif name == "Ntry" or name in _STATEMENTS:
                if not is_begun:
                    opening = next((balances[each][0] for each in _OPENING if each in balances), None)
                    yield Begun(number=number.replace(" ", ""), currency=currency, opening=opening)
                    is_begun = True
                if name == "Ntry":
                    yield _entry(element)
                else:
                    closing = next((balances[each] for each in _CLOSING if each in balances), (None, None))
                    yield Ended(closing=closing[0], closing_on=closing[1])
            if parent is not None:
                parent.clear()
    except DefusedXmlException:
        raise UnreadableFile(
            N_("This file holds XML instructions that a statement does not need: it was not opened.")
        ) from None
    except (ParseError, ValueError, LookupError):
        raise UnreadableFile(CUT_OFF, file=file_name) from None


CUT_OFF = N_("“{file}” is damaged, or its end is missing: download the statement from your bank once more.")


def _name(element: Element) -> str:
    return element.tag.rpartition("}")[2]


def _text(element: Element, path: str) -> str:
    found = element.find("/".join(f"{{*}}{name}" for name in path.split("/")))
    return " ".join("".join(found.itertext()).split()) if found is not None else ""


def _texts(element: Element, *names: str) -> Iterator[str]:
    for name in names:
        for found in element.iterfind(f".//{{*}}{name}"):
            yield "".join(found.itertext())


def _amount(element: Element) -> int | None:
    amount = amount_of(_text(element, "Amt"), ".")
    return -amount if amount is not None and _text(element, "CdtDbtInd") == "DBIT" else amount


def _day(element: Element, path: str) -> date | None:
    return day_of(_text(element, path)[:10])


def _entry(entry: Element) -> Event:
    if _text(entry, "Sts").upper() not in ("BOOK", ""):
        return Unread(0)
    amount, day = _amount(entry), _day(entry, "BookgDt") or _day(entry, "ValDt")
    if amount is None or day is None:
        return Unread(0, _text(entry, "BookgDt" if day is None else "Amt") or "?")
    sides = ("Dbtr", "Cdtr") if amount > 0 else ("Cdtr", "Dbtr")
    payers = (_party(entry, side, "Nm") for side in sides)
    ibans = (_party(entry, f"{side}Acct", "IBAN") for side in sides)
    references = (text.strip() for text in _texts(entry, "EndToEndId", "AcctSvcrRef"))
    texts = joined(_texts(entry, "Ustrd", "Ref", "AddtlTxInf", "AddtlNtryInf"))
    return Line(
        day,
        amount,
        texts,
        payer=next(filter(None, payers), ""),
        iban=next(filter(None, ibans), ""),
        reference=next((text for text in references if text and text != "NOTPROVIDED"), ""),
        value_on=_day(entry, "ValDt"),
    )


def _party(entry: Element, side: str, name: str) -> str:
    """What is said of the payer or of who was paid, in either version of the message."""
    found = entry.find(f".//{{*}}RltdPties/{{*}}{side}")
    return joined(list(_texts(found, name))[:1]) if found is not None else ""
