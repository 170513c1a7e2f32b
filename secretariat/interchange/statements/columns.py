"""Tells what each column of an account's list holds: by sums that meet, by what headers say, or by asking."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.interchange.layout import folded_words
from secretariat.interchange.shapes import Row, UnreadableFile
from secretariat.interchange.statements import words
from secretariat.interchange.statements.cells import (
    DAY_FIRST,
    MONTH_FIRST,
    amount_of,
    day_of,
    is_day,
    mark_of,
    order_of,
)
from secretariat.interchange.statements.sales import Sale, sale_of
from secretariat.interchange.statements.shapes import Question, Unclear
from secretariat.interchange.statements.sieve import CURRENCY, Places, Sieve, sieve_of
from secretariat.interchange.statements.sums import Money, Moves, Numbers, are_apart, denies, meets, sum_of

_EMAIL = re.compile(r"[^@\s]+@[^@\s]+\.\w+")
_IBAN = re.compile(r"[A-Z]{2}\d\d[\dA-Z ]{11,36}")
_SHOWN = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Columns:
    """The places of what a list tells; ``headers`` is the line that may stand again between two accounts."""

    headers: tuple[str, ...]
    day: int
    order: str
    moves: Moves
    sign: int | None
    balance: Money | None
    newest_first: bool
    value_day: int | None
    texts: tuple[int, ...]
    payer: tuple[int, ...]
    iban: int | None
    email: int | None
    reference: int | None
    ticket: int | None
    campaign_type: int | None
    extra_gift: int | None
    sieve: Sieve
    account: int | None
    is_online: bool
    fee: Money | None
    sale: Sale | None


class Judge:
    """Looks at the first lines of a list. Raises ``UnreadableFile`` for one that tells of no account.

    ``last`` is the row that ends a text without ending its own line.
    """

    def __init__(self, rows: Sequence[Row], last: Row | None = None) -> None:
        self._answers: Mapping[str, str] = {}
        self._last = last
        width = max((len(row.cells) for row in rows), default=0)
        filled = [(*row.cells, *("",) * (width - len(row.cells))) for row in rows]
        counts = [sum(1 for cells in filled if is_day(cells[at])) for at in range(width)]
        first_day = counts.index(max(counts)) if any(counts) else 0
        dated = [at for at, cells in enumerate(filled) if is_day(cells[first_day]) and _has_amount(cells)]
        self._rows, self._lines = [rows[at] for at in dated], [filled[at] for at in dated]
        if not self._lines:
            raise _no_statement()
        self._headers = _headers(filled, first_day, self._lines[0])
        if {"".join(folded_words(header)) for header in self._headers} >= words.LEDGER:
            raise UnreadableFile(N_("This is a ledger (FEC), not a statement: download the statement from your bank."))
        self._said = [set(folded_words(header)) for header in self._headers or ("",) * width]
        self._columns = self._unsieved = _columns(self._lines)
        self._places = Places(first_day, self._said)
        days = [at for at, cells in enumerate(self._columns) if sum(map(is_day, cells)) * 5 >= len(self._lines) * 3]
        self._days = sorted(days or [first_day], key=lambda at: words.day_rank(self._said[at]))
        self._taken: set[int | None] = {*self._days}

    @property
    def layout(self) -> Sequence[str]:
        """What all lists of this kind have in common: their headers, or how many columns they have."""
        return self._headers or ("#",) * len(self._columns)

    def columns(self, answers: Mapping[str, str]) -> Columns:
        """What each column holds. Raises :class:`Unclear` when only the user can tell."""
        self._answers = answers
        sieve = sieve_of(self._rows, self._places, self._last, answers)
        kept = [cells for row, cells in zip(self._rows, self._lines, strict=True) if sieve.keeps(row)]
        self._lines = kept or self._lines
        self._columns = _columns(self._lines)
        day, sign, numbers = self._days[0], None, list(self._numbers())
        if sale := sale_of(self._said, self._lines):
            beside = {each.at for each in (*sale.options, *sale.codes)}
            numbers = [each for each in numbers if each.at not in beside]
        moves, balance, newest_first, fee = self._moves(numbers)
        self._taken |= {each.at for each in moves} | {balance.at if balance else None}
        account = self._take(self._account())
        iban = self._take(self._shaped(_IBAN, words.OTHERS))
        email = self._take(self._shaped(_EMAIL))
        self._taken |= {self._shaped(CURRENCY), sieve.status}
        is_online = email is not None and balance is None and len(moves) == 1
        if not is_online:
            moves, sign = self._signed(moves, is_proved=balance is not None and self._follows(moves, newest_first))
        if fee is None:
            moves, fee = self._gross(moves, numbers, is_proved=balance is not None, is_online=is_online)
        order = self._order(day, moves)
        if balance is None and not is_online:
            days = [day_of(cells[day], order) for cells in self._lines]
            balance, newest_first = self._told_balance(numbers, days, (*moves, fee) if fee else moves, sign)
        ids = [at for at, said in enumerate(self._said) if said == {"transaction", "id"}]
        reference = self._take(ids[0] if ids else self._called(words.REFERENCE))
        payer = self._payer()
        is_sold = is_online and reference is not None and any(said & words.ORDER for said in self._said)
        tickets = (at for at, said in enumerate(self._said) if words.TICKET in said and said & {"n", *words.REFERENCE})
        return Columns(
            headers=self._headers,
            day=day,
            order=order,
            moves=moves,
            balance=balance,
            sign=sign,
            newest_first=newest_first,
            texts=self._sold() if is_sold else self._texts(),
            payer=payer,
            iban=iban,
            ticket=next(tickets, None) if is_sold else None,
            campaign_type=self._find_header({"type", "campagne"}) if is_online else None,
            extra_gift=self._find_header({"don", "supplementaire"}),
            value_day=next((at for at in self._days[1:] if words.day_rank(self._said[at]) > 2), None),
            email=email,
            reference=reference,
            sieve=sieve,
            account=account,
            is_online=is_online,
            fee=fee,
            sale=sale if sale and sale.tariff.at == moves[0].at else None,
        )

    def _find_header(self, header_words: set[str]) -> int | None:
        """Return the index of the first column whose header has all these words."""
        return next((index for index, header in enumerate(self._said) if header_words <= header), None)

    def _take(self, at: int | None) -> int | None:
        """A column that is nothing else from here on."""
        self._taken.add(at)
        return at

    def _order(self, day: int, moves: Moves) -> str:
        cells = self._columns[day]
        has_commas = any(each.mark == "," and "," in "".join(self._columns[each.at]) for each in moves)
        is_french = has_commas or any(words.FRENCH & said for said in self._said)
        order = order_of(cells, is_french=is_french) or self._answers.get("days", "")
        if order in (DAY_FIRST, MONTH_FIRST):
            return order
        cell = next(each for each in cells if day_of(each) != day_of(each, MONTH_FIRST))
        meanings = ((each, read) for each in (DAY_FIRST, MONTH_FIRST) if (read := day_of(cell, each)))
        shown = ((each, _("{text} is {date}", text=cell, date=date_text(read))) for each, read in meanings)
        raise Unclear(Question("days", tuple(shown)))

    # Money

    def _moves(self, numbers: Sequence[Numbers]) -> tuple[Moves, Money | None, bool, Money | None]:
        """The columns whose sum is the movement; as far as a balance proves them: itself, its order, fees beside."""
        known = {str(each.at + 1): each for each in numbers}
        places = {each.at for each in numbers} | {at for at, cells in enumerate(self._columns) if not cells}
        sides = [each for each in (self._side(places, "out"), self._side(places, "in")) if each]
        if len(sides) == 1 and len(self._columns[sides[0].at]) < len(self._lines):
            sides = []  # the other side has a name that is not known
        chosen: list[Moves] = [sides]
        if self._answers.get("column") in known:
            chosen = [(known[self._answers["column"]].money(),)]
        elif not sides:
            pairs = [(a.money("out"), b.money("in")) for a in numbers for b in numbers if are_apart(a, b)]
            chosen = [*((each.money(),) for each in numbers), *pairs]
            chosen.sort(key=lambda moves: not self._said[moves[0].at] & words.AMOUNT)
        proofs = []
        for fee in (None, *self._fees(numbers)):
            for moves in chosen:
                parts = (*moves, fee) if fee else moves
                values = [sum_of(parts, cells) for cells in self._lines]
                for balance in (each for each in numbers if all(each.at != part.at for part in parts)):
                    if share := meets(balance.values, values, 1 if self._said[balance.at] & words.BALANCE else 2):
                        proofs.append((abs(share), (moves, balance.money(), share < 0, fee)))
        if proofs:
            return max(proofs, key=lambda proof: proof[0])[1]
        return chosen[0] if len(chosen) == 1 else self._alone(numbers), None, False, None

    def _told_balance(
        self, numbers: Sequence[Numbers], days: Sequence[date | None], moves: Moves, sign: int | None
    ) -> tuple[Money | None, bool]:
        """The column that is called the balance though it proved nothing, and whether the newest line is the first.

        One that denies the lines is kept, so that what is missing is told.
        """
        values = [sum_of(moves, cells) for cells in self._lines]
        if sign is not None:
            ways = (words.way_of(cells[sign]) for cells in self._lines)
            values = [way * abs(each or 0) for way, each in zip(ways, values, strict=True)]
        called = [each for each in numbers if self._said[each.at] & words.BALANCE and each.at not in self._taken]
        sure = [each for each in called if len(days) == 1 or denies(days, each.values, values)]
        known = [day for day in days if day]
        balance = sure[0].money() if sure and len(sure) == len(called) else None
        return balance, bool(known) and known[0] > known[-1]

    def _fees(self, numbers: Sequence[Numbers]) -> list[Money]:
        """The columns of what a bank or a platform keeps, where they hold any."""
        return [each.fee() for each in numbers if words.is_fee(self._said[each.at]) and any(each.values)]

    def _gross(
        self, moves: Moves, numbers: Sequence[Numbers], *, is_proved: bool, is_online: bool
    ) -> tuple[Moves, Money | None]:
        """What was paid, and what was kept of it: a member owes no fee, and the account has not the whole."""
        fees = [each for each in self._fees(numbers) if each.at not in self._taken]
        others = [(each.money(),) for each in numbers if each.at not in self._taken]
        for fee in fees:
            for other in (each for each in others if each[0].at != fee.at):
                for gross, net in ((moves, other), (other, moves)):
                    if all(sum_of((*gross, fee), cells) == sum_of(net, cells) for cells in self._lines):
                        return gross, fee
        if not fees or is_proved or "net" in self._said[moves[0].at]:
            return moves, None
        answer = "apart" if is_online else self._answers.get("fees", "")
        if answer not in ("apart", "within"):
            apart = _("{column}: taken from the account on top of the amount", column=self._shown(fees[0].at))
            raise Unclear(Question("fees", (("apart", apart), ("within", _("The amount counts them already")))))
        return moves, fees[0] if answer == "apart" else None

    def _numbers(self) -> Iterator[Numbers]:
        """The columns that hold amounts: no numbers of accounts, cheques or operations."""
        for at, cells in enumerate(self._columns):
            mark = mark_of(cells)
            values = [amount_of(line[at], mark) if line[at] else None for line in self._lines]
            read = [value for value in values if value is not None]
            is_code = not self._said[at] & words.MONEY and (
                self._said[at] & (words.REFERENCE | words.ACCOUNT)
                or not any(read)
                or all(cell.isdecimal() and (len(cell) > 8 or cell[0] == "0") for cell in cells)
            )
            if read and len(read) * 2 >= len(cells) and not is_code and at not in self._days:
                yield Numbers(at, mark, values)

    def _side(self, places: Collection[int], way: str) -> Money | None:
        """The column of amounts, or without any, whose header says money out, or money in, and not both."""
        meaning, other = (words.OUT, words.IN) if way == "out" else (words.IN, words.OUT)
        for at, header in enumerate(self._headers):
            said = folded_words(header)
            if at in places and words.is_side(said, meaning) and not words.is_side(said, other):
                return Money(at, mark_of(self._columns[at]), way)
        return None

    def _alone(self, numbers: Sequence[Numbers]) -> Moves:
        """The amounts of a list whose balance, if any, proves nothing."""
        if self._shaped(_EMAIL) is not None and not any(said & words.MONEY for said in self._said):
            raise _no_statement()  # people, with their birthdays
        found = [each for each in numbers if not words.is_aside(self._said[each.at], words.BALANCE)] or list(numbers)
        for meaning in (words.AMOUNT, words.BEST):
            found = [each for each in found if self._said[each.at] & meaning] or found
        if all(each.values == found[0].values for each in found):
            return (found[0].money(),)
        below = [each for each in found if any((value or 0) < 0 for value in each.values)]
        if len(found) == 2 and are_apart(*found):
            spent = below[0] if len(below) == 1 else found[self._answered_sign(found[0].at) != "out"]
            return tuple(each.money("out" if each is spent else "in") for each in found)
        if len(below) == 1:
            return (below[0].money(),)
        raise Unclear(Question("column", tuple((str(each.at + 1), self._shown(each.at)) for each in found)))

    def _follows(self, moves: Moves, newest_first: bool) -> bool:
        """Whether the days do not deny the order in which the balances met: equal debits look like credits reversed."""
        days = [day for cells in self._lines if (day := day_of(cells[self._days[0]]))]
        amounts = set(self._columns[moves[0].at])
        return len(days) > 1 and (len(amounts) > 1 or (days[0] != days[-1] and (days[0] > days[-1]) == newest_first))

    def _signed(self, moves: Moves, *, is_proved: bool) -> tuple[Moves, int | None]:
        """The amounts with what they do, and the column that says « débit » or « crédit » beside them, if any."""
        amounts = self._unsieved[moves[0].at]
        if moves[0].way or any("+" in cell or (amount_of(cell, moves[0].mark) or 0) < 0 for cell in amounts):
            return moves, None
        for at, cells in enumerate(self._columns):
            if at not in self._taken and cells and all(map(words.way_of, cells)):
                return moves, self._take(at)
        if is_proved or ("signed" in self._answers and "sign" not in self._answers):
            return moves, None
        return (moves[0]._replace(way=self._answered_sign(moves[0].at)),), None

    def _answered_sign(self, at: int) -> str:
        answer = self._answers.get("sign", "")
        if answer in ("in", "out"):
            return answer
        shown = self._shown(at)
        came, spent = _("{column}: money that came in", column=shown), _("{column}: money spent", column=shown)
        raise Unclear(Question("sign", (("in", came), ("out", spent))))

    # All else

    def _account(self) -> int | None:
        """The column that names the account itself: called so, or one IBAN on all lines; its values are few."""
        found = []
        for at, cells in enumerate(self._columns):
            is_iban = self._said[at] == {"iban"} and len(set(cells)) == 1 and len(self._lines) > 2
            is_called = self._said[at] & words.ACCOUNT and not self._said[at] & words.OTHERS
            are_numbers = len(cells) == len(self._lines) and all(sum(map(str.isdecimal, cell)) > 3 for cell in cells)
            if at not in self._taken and (is_called or is_iban) and are_numbers:
                found.append((len(set(cells)), at))
        count, at = min(found, default=(0, 0))
        return at if count and (count == 1 or count * 2 < len(self._lines) + 2) else None

    def _shaped(self, shape: re.Pattern[str], meaning: Collection[str] = ()) -> int | None:
        """The first column whose cells look so, one that is called so before the others."""
        found = [
            at
            for at, cells in enumerate(self._columns)
            if cells and at not in self._taken and sum(map(bool, map(shape.fullmatch, cells))) * 5 >= len(cells) * 3
        ]
        return min(found, key=lambda at: self._said[at].isdisjoint(meaning), default=None)

    def _called(self, meaning: Collection[str], but: Collection[str] = ()) -> int | None:
        """The column whose header means this, and little else; what it holds this time does not matter."""
        found = [
            at
            for at, said in enumerate(self._said)
            if at not in self._taken and not said.isdisjoint(meaning) and said.isdisjoint(but)
        ]
        return min(found, key=lambda at: bool(self._said[at] & (words.ASIDE | words.TEXT)), default=None)

    def _payer(self) -> tuple[int, ...]:
        """The column of the other side, behind that of its first name."""
        name = self._take(self._called(words.OTHERS, but=words.ACCOUNT | {"prenom"}))
        if name is None:
            return ()
        called = (self._said[name] - {"nom"}) | {"prenom"}
        first = self._take(self._said.index(called) if called in self._said else None)
        return (name,) if first is None else (first, name)

    def _sold(self) -> tuple[int, ...]:
        """Of orders, who bought what: the text goes to the accountant, and what a form asked must not."""
        return tuple(at for at, said in enumerate(self._said) if at not in self._taken and said and said <= words.SOLD)

    def _texts(self) -> tuple[int, ...]:
        """What people read: the columns called so, whatever they hold this time, or all texts."""
        left = [at for at, said in enumerate(self._said) if at not in self._taken and not said & words.UNTOLD]
        told = [at for at in left if self._said[at] & words.TEXT and not self._said[at] & words.ACCOUNT]
        quoted = [at for at in left if self._said[at] == {"reference"}]  # beside an id, it is what the payer wrote
        return tuple(sorted(told + quoted) or filter(self._is_text, left))

    def _is_text(self, at: int) -> bool:
        cells = self._columns[at]
        return sum(1 for cell in cells if sum(map(str.isalpha, cell)) > 2) * 2 > len(cells)

    def _shown(self, at: int) -> str:
        """A column as the user finds it: its header, or its place, and what it holds."""
        header = self._headers[at] if self._headers else ""
        name = header or _("Column {number}", number=at + 1)
        return f"{name} ({', '.join(self._columns[at][:_SHOWN])}…)"


def _no_statement() -> UnreadableFile:
    return UnreadableFile(
        N_(
            "No line of this list has both a date and an amount: it is no bank statement, or an empty one. "
            "Download the statement once more, as CSV, OFX or CAMT."
        )
    )


def _columns(lines: Sequence[Sequence[str]]) -> list[list[str]]:
    return [list(filter(None, cells)) for cells in zip(*lines, strict=True)]


def _has_amount(cells: Collection[str]) -> bool:
    return any(cell and amount_of(cell) is not None and not is_day(cell) for cell in cells)


def _headers(rows: Sequence[tuple[str, ...]], day: int, first: tuple[str, ...]) -> tuple[str, ...]:
    """The nearest line above the first movement that holds words only, with some over the days."""
    for cells in reversed(rows[: rows.index(first)]):
        filled = [cell for cell in cells if cell]
        if len(filled) > 1 and cells[day] and not any(map(is_day, filled)) and not _has_amount(filled):
            is_usual = any(words.USUAL & set(folded_words(cell)) for cell in filled)
            return cells if is_usual or len(filled) * 2 > sum(map(bool, first)) else ()
    return ()
