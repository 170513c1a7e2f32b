"""The lists that banks and HelloAsso export, whatever their columns are called: rows in, movements out."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from secretariat.base.text import fold
from secretariat.interchange.shapes import Row
from secretariat.interchange.statements import words
from secretariat.interchange.statements.cells import amount_of, cell_at, day_of, is_day, joined, mark_of
from secretariat.interchange.statements.columns import Columns
from secretariat.interchange.statements.shapes import Begun, Ended, Event, Line, Unread
from secretariat.interchange.statements.sieve import account_in
from secretariat.interchange.statements.sums import sum_of

_ABOVE = 40
_DAYS = re.compile(r"\b(?:\d{1,2}[-/.]\d{1,2}[-/.](?:\d{4}|\d{2})|\d{4}-\d\d-\d\d)\b")
_IBAN = re.compile(r"\b[A-Z]{2}\d\d(?: ?[A-Z0-9]{4}){3,7}(?: ?[A-Z0-9]{1,3})?\b")
_NUMBER = re.compile(r"(?<![\w/.,:-])(?=(?:[A-Z*]*\d){4})[A-Z0-9*]{5,34}(?![\w/.,:-]*\d)")
_MONEY = re.compile(r"(?<![\d/.-])-?(?:\d{1,3}(?:[ .\u00a0\u202f']\d{3})+|\d+)[.,]\d\d(?=\D*$)")
_OPENING = re.compile(r"\b(?:debut|initial|ouverture|opening|precedent|ancien|anterieur|anterior|inicial|iniziale)")


def read(rows: Iterable[Row], columns: Columns) -> Iterator[Event]:
    """The movements; what stands above them tells the account, what stands below may tell its balance."""
    above: list[Row] = []
    number, is_begun, is_again = "", False, False
    is_above, sieve = bool(columns.headers), columns.sieve
    day: date | None = None
    for row in rows:
        if columns.headers and row.cells == columns.headers[: len(row.cells)]:
            is_again, is_begun, is_above = is_again or is_begun, False, False
            continue
        if row.line == sieve.again:
            is_again, is_begun = True, False
        event = None if is_above or sieve.is_balance(row) else _read(row, columns)
        if event is None:
            above = [*above[-_ABOVE:], row]
            continue
        day = event.booked_on if isinstance(event, Line) else day
        own = cell_at(row.cells, columns.account)
        if not is_begun or own != number:
            about = _about(above, columns, day, is_above=True)
            yield Begun(number=own or about.number, currency=sieve.currency or about.currency, is_again=is_again)
            yield about.told
            above, number, is_begun = [], own, True
        if isinstance(event, Line) and columns.fee and (fee := columns.fee.read(row.cells)):
            yield from _with_fee(event, fee, columns.headers[columns.fee.at], newest_first=columns.newest_first)
        else:
            yield event
    if is_begun:
        about = _about(above, columns, day, is_above=False)
        yield about.told._replace(number=about.number if any(map(sieve.is_balance, above)) else "")


def _with_fee(line: Line, fee: int, name: str, *, newest_first: bool) -> Sequence[Line]:
    """A movement and its fee, in the order of the file; the balance that it told is that after both."""
    text = joined([name, line.payer or line.text])
    kept = Line(line.booked_on, fee, text, reference=line.reference, balance=line.balance)
    paid = line if line.balance is None else line._replace(balance=line.balance - fee)
    return (kept, paid) if newest_first else (paid, kept)


def _read(row: Row, columns: Columns) -> Event | None:
    """The movement of a row, or nothing for one that tells something else."""
    cells = row.cells
    if row.line == columns.sieve.cut:
        return Unread(row.line, joined(cells))
    written = cell_at(cells, columns.day)
    day = day_of(written, columns.order)
    sale = columns.sale
    parts = (*columns.moves, *sale.options, *sale.codes) if sale else columns.moves
    amounts = [each.read(cells) for each in parts]
    text = joined(cell_at(cells, at) for at in columns.texts)
    payer = " ".join(" ".join(cell_at(cells, at) for at in columns.payer).split())
    if not any(cell_at(cells, each.at) for each in columns.moves) or (not payer and words.is_balance(text)):
        return None
    is_dated = any(map(str.isdecimal, written))
    if not is_dated and (written or not text or None in amounts or words.MAY_BE_BALANCE.search(joined(cells))):
        return None
    is_refunded = columns.is_online and words.is_refunded(cell_at(cells, columns.sieve.status))
    if not (is_refunded or columns.sieve.is_booked(row)) or (not is_dated and any(map(is_day, cells))):
        return Unread(row.line)
    if columns.sieve.is_foreign(row):
        return Unread(row.line, is_foreign=True)
    if day is None or None in amounts:
        wrong = (cell_at(cells, each.at) for each, value in zip(parts, amounts, strict=True) if value is None)
        return Unread(row.line, (written or text) if day is None else next(wrong))
    amount = sale.paid(amounts[0] or 0, cells) if sale else sum(value or 0 for value in amounts)
    if columns.sign is not None:
        amount = words.way_of(cell_at(cells, columns.sign)) * abs(amount)
    if ticket := cell_at(cells, columns.ticket):
        text = joined([text, f"{words.TICKET} {ticket}"])
    line = Line(
        day,
        amount,
        text or payer,
        payer=payer,
        email=cell_at(cells, columns.email),
        iban=cell_at(cells, columns.iban).replace(" ", ""),
        reference=cell_at(cells, columns.reference),
        value_on=day_of(cell_at(cells, columns.value_day), columns.order),
        balance=columns.balance.read(cells) if columns.balance and cell_at(cells, columns.balance.at) else None,
        tariff=amounts[0] if sale else None,
        campaign_type="" if ticket else _read_campaign_type(cells, columns),
    )
    return Unread(row.line, refunded=line) if is_refunded else line


def _read_campaign_type(cells: Sequence[str], columns: Columns) -> str:
    """Return the type of a HelloAsso payment, followed by « + don 20,00 » if it includes an extra gift."""
    campaign_type = cell_at(cells, columns.campaign_type)
    if campaign_type and (cents := abs(amount_of(cell_at(cells, columns.extra_gift)) or 0)):
        return f"{campaign_type} + don {cents // 100},{cents % 100:02d}"
    return campaign_type


class _About:
    """What the lines around the movements say of the account."""

    number = currency = ""

    def __init__(self) -> None:
        self.told = Ended()


def _about(rows: Iterable[Row], columns: Columns, beside: date | None, *, is_above: bool) -> _About:
    """The number of the account, its period and its balances, as far as they are told ``beside`` a movement's day."""
    about = _About()
    surest = 0
    for row in rows:
        cells = row.cells
        if columns.sieve.is_balance(row):
            day, amount = day_of(cell_at(cells, columns.day), columns.order), sum_of(columns.moves, cells)
            about.number = account_in(cells) or about.number
            if day < beside if day and beside and day != beside else is_above != columns.newest_first:
                about.told = about.told._replace(opening=amount)
            else:
                about.told = about.told._replace(closing=amount, closing_on=day)
            continue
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
