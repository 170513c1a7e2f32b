"""The lists that banks and HelloAsso export, whatever their columns are called: rows in, movements out."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from secretariat.base.text import fold
from secretariat.interchange.shapes import Row
from secretariat.interchange.statements import words
from secretariat.interchange.statements.cells import amount_of, day_of, joined, mark_of
from secretariat.interchange.statements.columns import Columns
from secretariat.interchange.statements.shapes import Begun, Ended, Event, Line, Unread

_ABOVE = 40
_DAYS = re.compile(r"\b(?:\d{1,2}[-/.]\d{1,2}[-/.](?:\d{4}|\d{2})|\d{4}-\d\d-\d\d)\b")
_IBAN = re.compile(r"\b[A-Z]{2}\d\d(?: ?[A-Z0-9]{4}){3,7}(?: ?[A-Z0-9]{1,3})?\b")
_NUMBER = re.compile(r"(?<![\w/.,:-])(?=(?:[A-Z*]*\d){4})[A-Z0-9*]{5,34}(?![\w/.,:-]*\d)")
_MONEY = re.compile(r"(?<![\d/.-])-?(?:\d{1,3}(?:[ .\u00a0\u202f']\d{3})+|\d+)[.,]\d\d(?=\D*$)")
_BALANCES = r"(?:ancien |nouveau |opening |closing )?(?:solde|saldo|balance)"
_IS_BALANCE = re.compile(
    _BALANCES + r"(?: (?:initial|final|precedent|anterieur|anterior|crediteur|debiteur|au|le|du|brought|carried|forward"
    r"|b/f|c/f|en (?:debut|fin) de periode))*[\d/ .:-]*"
    r"|tota(?:l|ux) des (?:mouvements|operations|debits|credits)"
)
_MAY_BE_BALANCE = re.compile("sold|sald|balance|tota", re.IGNORECASE)
_OPENING = re.compile(r"\b(?:debut|initial|ouverture|opening|precedent|ancien|anterieur|anterior|inicial|iniziale)")


def read(rows: Iterable[Row], columns: Columns) -> Iterator[Event]:
    """The movements; what stands above them tells the account, what stands below may tell its balance."""
    above: list[tuple[str, ...]] = []
    number, is_begun, is_again = "", False, False
    is_above = bool(columns.headers)
    for row in rows:
        if columns.headers and row.cells == columns.headers[: len(row.cells)]:
            is_again, is_begun, is_above = is_again or is_begun, False, False
            continue
        event = None if is_above else _read(row, columns)
        if event is None:
            above = [*above[-_ABOVE:], row.cells]
            continue
        own = _cell(row.cells, columns.account)
        if not is_begun or own != number:
            about = _about(above)
            yield Begun(number=own or about.number, currency=columns.currency or about.currency, is_again=is_again)
            yield about.told
            above, number, is_begun = [], own, True
        yield event
        if isinstance(event, Line) and columns.fee and (fee := columns.fee.read(row.cells)):
            text = joined([columns.headers[columns.fee.at], event.payer])
            yield Line(event.booked_on, fee, text, reference=event.reference)
    if is_begun:
        yield _about(above).told


def _read(row: Row, columns: Columns) -> Event | None:
    """The movement of a row, or nothing for one that tells something else."""
    cells = row.cells
    written = _cell(cells, columns.day)
    day = day_of(written, columns.order)
    amounts = [each.read(cells) for each in columns.moves]
    is_filled = any(_cell(cells, each.at) for each in columns.moves)
    if not is_filled or not any(map(str.isdecimal, written)):
        return None
    if not words.is_booked(_cell(cells, columns.status)):
        return Unread(row.line)
    text = joined(_cell(cells, at) for at in columns.texts)
    if _MAY_BE_BALANCE.search(text) and _IS_BALANCE.fullmatch(fold(text)):
        return None
    if day is None or None in amounts:
        wrong = (_cell(cells, each.at) for each, value in zip(columns.moves, amounts, strict=True) if value is None)
        return Unread(row.line, written if day is None else next(wrong))
    amount = sum(value or 0 for value in amounts)
    if columns.sign is not None:
        amount = words.way_of(_cell(cells, columns.sign)) * abs(amount)
    payer = joined([_cell(cells, columns.payer)])
    return Line(
        day, amount, text or payer, payer=payer, email=_cell(cells, columns.email),
        iban=_cell(cells, columns.iban).replace(" ", ""), reference=_cell(cells, columns.reference),
        value_on=day_of(_cell(cells, columns.value_day), columns.order),
        balance=columns.balance.read(cells) if columns.balance and _cell(cells, columns.balance.at) else None,
    )  # fmt: skip


def _cell(cells: Sequence[str], at: int | None) -> str:
    return cells[at] if at is not None and at < len(cells) else ""


class _About:
    """What the lines around the movements say of the account."""

    number = currency = ""

    def __init__(self) -> None:
        self.told = Ended()


def _about(rows: Iterable[Sequence[str]]) -> _About:
    """The number of the account, its period and its balances, as far as they are told."""
    about = _About()
    surest = 0
    for cells in rows:
        text = " ".join(cells)
        said = fold(text)
        days = sorted(day for found in _DAYS.findall(text) if (day := day_of(found)))
        number = _IBAN.search(text) or _NUMBER.search(text)
        is_named = any(word in said for word in ("compte", "account", "iban", "konto"))
        if number and (sure := (len(number[0]) > 6) + 2 * is_named) > surest:
            about.number, surest = number[0].replace(" ", ""), sure
        if not about.currency and (found := re.search(r"\b(EUR|XPF)\b|(€|euros?\b)", text)):
            about.currency = found[1] or "EUR"
        if len(set(days)) > 1:
            about.told = about.told._replace(first_on=days[0], last_on=days[-1])
        is_balance = re.search(r"\b(?:solde|saldo|balance)\b", said) and not re.search(r"\b(?:availa|dispo)", said)
        if (is_balance or (number and days)) and (amount := _money(cells)) is not None:
            if _OPENING.search(said):
                about.told = about.told._replace(opening=amount)
            elif about.told.closing is None:
                about.told = about.told._replace(closing=amount, closing_on=days[-1] if days else None)
    return about


def _money(cells: Sequence[str]) -> int | None:
    """The last amount of a line, alone in its cell or at the end of a sentence."""
    for cell in reversed(cells):
        found = _MONEY.search(cell)
        written = found[0] if found else cell
        amount = amount_of(written, mark_of([written])) if 0 < len(written) < 20 and not day_of(written) else None
        if amount is not None:
            return amount
    return None
