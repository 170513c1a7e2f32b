"""Tells the movements of a list from what only looks like one: a balance, a line never booked, a line cut off."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from secretariat.base.i18n import _, ngettext
from secretariat.base.text import fold
from secretariat.interchange.shapes import Row
from secretariat.interchange.statements import words
from secretariat.interchange.statements.cells import amount_of, cell_at, is_day
from secretariat.interchange.statements.shapes import Question, Unclear

CURRENCY = re.compile(
    r"AUD|BRL|CAD|CHF|CNY|CZK|DKK|EUR|GBP|HKD|HUF|JPY|MAD|MXN|NOK|NZD|PLN|RON|SEK|SGD|TND|USD|VUV|XAF|XOF|XPF", re.I
)
_OWN = ("EUR", "XPF")
_ACCOUNT = re.compile(r"(?:\d ?){9,23}[A-Z]?")
_ONLY_BALANCE = re.compile(r"(?:solde|saldo|balance|total|totaux)[\d/ .:-]*")
_CENTS = re.compile(r"[.,]\d\d$")
_STATES = 6  # a column that has more values holds no states
_SHOWN = 3


class Places(NamedTuple):
    """What is known of a list before its lines are: the column of its days, and the words of each header."""

    day: int
    said: Sequence[set[str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Sieve:
    """The rows that are no movements; ``balances``, ``cut`` and ``again`` are lines of the file.

    A row is left out by its state, or when the column ``currencies`` holds another one than ``currency``.
    """

    status: int | None
    left_states: frozenset[str]
    currencies: int | None
    currency: str
    balances: frozenset[int]
    names_account: bool  # a row without a word that holds the number of an account is its balance
    cut: int | None
    again: int | None

    def is_balance(self, row: Row) -> bool:
        return row.line in self.balances or (self.names_account and bool(account_in(row.cells)))

    def is_booked(self, row: Row) -> bool:
        state = cell_at(row.cells, self.status)
        return not state or (state not in self.left_states and words.is_booked(state) is not False)

    def is_foreign(self, row: Row) -> bool:
        return cell_at(row.cells, self.currencies).upper() not in ("", self.currency)

    def keeps(self, row: Row) -> bool:
        return row.line != self.cut and self.is_booked(row) and not (self.is_balance(row) or self.is_foreign(row))


def sieve_of(lines: Sequence[Row], places: Places, last: Row | None, answers: Mapping[str, str]) -> Sieve:
    """Of the first ``lines`` that have a day and an amount; ``last`` ends a text without ending its own line.

    Raises :class:`Unclear`.
    """
    said = places.said
    called = (at for at, each in enumerate(said) if each & words.STATUS)
    status = min(called, key=lambda at: len(said[at]), default=None)
    balance = next((at for at, each in enumerate(said) if each & words.BALANCE), None)
    currencies, currency = _currency(lines, said)
    bare = [row for row in lines if not _words(row.cells)]
    is_worded = all(row in (lines[0], lines[-1]) for row in bare)
    names_account = is_worded and not any(said)
    doubted = [
        row
        for row in lines
        if not cell_at(row.cells, balance)
        and not (names_account and account_in(row.cells))
        and ((is_worded and len(lines) > len(bare) and row in bare) or _says_balance(row))
    ]
    return Sieve(
        status=status,
        left_states=_left_states(lines, status, balance, answers),
        currencies=currencies,
        currency=currency,
        balances=_balances(doubted, answers),
        names_account=names_account,
        cut=_cut(lines, places.day, last, answers),
        again=_again(lines, places.day),
    )


def account_in(cells: Sequence[str]) -> str:
    """The number of an account in a row that has no word."""
    found = next((cell for cell in cells if _ACCOUNT.fullmatch(cell) and not is_day(cell)), "")
    return found.replace(" ", "") if found and not _words(cells) else ""


def _words(cells: Sequence[str]) -> list[str]:
    """The cells that people read."""
    return [
        cell
        for cell in filter(None, cells)
        if (sum(map(str.isalpha, cell)) > 2 or not any(map(str.isdecimal, cell)))
        and not (is_day(cell) or CURRENCY.fullmatch(cell) or amount_of(cell) is not None)
    ]


def _says_balance(row: Row) -> bool:
    """« Solde » and nothing else: a bank writes that, and so does a member who pays what is left."""
    told = _words(row.cells)
    return bool(told) and all(_ONLY_BALANCE.fullmatch(fold(cell)) and not words.is_balance(cell) for cell in told)


def _shown(rows: Sequence[Row]) -> str:
    return "\n".join(" · ".join(filter(None, row.cells)) for row in rows[:_SHOWN])


def _balances(doubted: Sequence[Row], answers: Mapping[str, str]) -> frozenset[int]:
    if doubted and answers.get("bare") not in ("balance", "movement"):
        balance = ngettext("It is the balance of the account", "They are {count} balances of the account", len(doubted))
        movement = ngettext("It is a movement: add it", "They are {count} movements: add them", len(doubted))
        raise Unclear(Question("bare", (("balance", balance), ("movement", movement)), _shown(doubted)))
    return frozenset(row.line for row in doubted if answers["bare"] == "balance")


def _left_states(
    lines: Sequence[Row], status: int | None, balance: int | None, answers: Mapping[str, str]
) -> frozenset[str]:
    """The states that no list of words knows, and whose lines have no balance or were said not to count."""
    states = dict.fromkeys(state for row in lines if (state := cell_at(row.cells, status)))
    has_balances, left = any(cell_at(row.cells, balance) for row in lines), set()
    for state in (each for each in states if len(states) <= _STATES and words.is_booked(each) is None):
        its, about = [row for row in lines if cell_at(row.cells, status) == state], f"state {words.key(state)}"
        if not has_balances and answers.get(about) not in ("yes", "no"):
            yes, no = _("Yes: “{state}” counts", state=state), _("No: leave “{state}” out", state=state)
            raise Unclear(Question(about, (("yes", yes), ("no", no)), _shown(its)))
        if not any(cell_at(row.cells, balance) for row in its) and answers.get(about) != "yes":
            left.add(state)
    return frozenset(left)


def _currency(lines: Sequence[Row], said: Sequence[set[str]]) -> tuple[int | None, str]:
    """The column that tells the currency of each amount, and that of the account; not the one a card was used in."""
    if any(each & words.EUROS and each & words.MONEY for each in said):
        return None, "EUR"
    found = []
    for at in (at for at, each in enumerate(said) if not each & words.ELSEWHERE):
        codes = Counter(cell.upper() for row in lines if (cell := cell_at(row.cells, at)))
        if codes and all(map(CURRENCY.fullmatch, codes)) and codes.total() * 2 > len(lines):
            found.append((len(codes), at, next((each for each in _OWN if each in codes), codes.most_common()[0][0])))
    return min(found)[1:] if found else (None, "")


def _cut(lines: Sequence[Row], day: int, last: Row | None, answers: Mapping[str, str]) -> int | None:
    """The last line, where it stops short of all the others: by cells, or by the decimals of its amount."""
    others = [row.cells for row in lines if last is not None and row.line != last.line]
    if last is None or not others or not is_day(cell_at(last.cells, day)) or account_in(last.cells):
        return None
    at = len(last.cells) - 1
    above = [cell for cells in others if (cell := cell_at(cells, at))]
    ends = last.cells[at:] if last.cells[at] else last.cells  # cut before its amount, or within
    has_lost_cents = bool(above) and all(map(_CENTS.search, above)) and not any(map(_CENTS.search, ends))
    if not (has_lost_cents or at + 1 < min(map(len, others))) or any(map(words.is_balance, last.cells)):
        return None
    if answers.get("end") not in ("cut", "whole"):
        choices = (("cut", _("No: import the file without it")), ("whole", _("Yes, it is whole")))
        raise Unclear(Question("end", choices, _shown([last])))
    return last.line if answers["end"] == "cut" else None


def _again(lines: Sequence[Row], day: int) -> int | None:
    """Where the lines of several days were pasted behind themselves."""
    half = len(lines) // 2
    is_twice = [row.cells for row in lines[:half]] == [row.cells for row in lines[half:]]
    return lines[half].line if is_twice and lines[0].cells[day] != lines[-1].cells[day] else None
