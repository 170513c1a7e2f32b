"""What any bank statement becomes: accounts that begin and end, with their lines between; money in hundredths."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any, NamedTuple


class Begun(NamedTuple):
    """The lines of an account begin; the same account may begin again, with the balance where it had ended."""

    number: str = ""
    currency: str = ""
    opening: int | None = None
    is_again: bool = False
    """Whether the file tells the account from its start once more: its lines are none that come after the others."""


class Line(NamedTuple):
    """One movement of an account, money that comes in above zero; ``balance`` is what was there after it."""

    booked_on: date
    amount: int
    text: str
    payer: str = ""
    iban: str = ""
    email: str = ""
    reference: str = ""
    value_on: date | None = None
    balance: int | None = None
    tariff: int | None = None
    """Of an order, before options and promo code: the line is known again by it, however those are read."""
    campaign_type: str = ""
    """What HelloAsso says was paid. Not in the fingerprint, since earlier versions imported lines without it."""


class Ended(NamedTuple):
    """What the file says of the account once its lines were told; the days are those of its period."""

    closing: int | None = None
    closing_on: date | None = None
    opening: int | None = None
    first_on: date | None = None
    last_on: date | None = None
    number: str = ""


class Unread(NamedTuple):
    """A line that is left out: one that is not booked, one in another currency, or ``cell``, which cannot be read.

    An order that was ``refunded`` may be known from the time when it was paid.
    """

    at: int
    cell: str = ""
    is_foreign: bool = False
    refunded: Line | None = None


Event = Begun | Line | Ended | Unread


class Question(NamedTuple):
    """What only the user can say of a list: ``about`` is one word, and behind ``state`` the state that is meant."""

    about: str
    choices: tuple[tuple[str, str], ...]
    """The answer, and what it means in this file."""
    shown: str = ""
    """The lines that it is about."""


class Unclear(Exception):
    """A list cannot be read before its question is answered."""

    def __init__(self, question: Question) -> None:
        super().__init__(question.about)
        self.question = question


@dataclass(frozen=True, slots=True, kw_only=True)
class Reader:
    """A file that is understood; ``events`` reads it from its start, as often as it is asked.

    ``layout`` names its format, or the headers of a list.
    """

    layout: str
    events: Callable[[], Iterator[Event]]
    is_online: bool = False
    newest_first: bool = False


@dataclass(slots=True, kw_only=True)
class Section:
    """What a file tells of one account without a gap."""

    number: str = ""
    currency: str = ""
    opening: int | None = None
    closing: int | None = None
    closing_on: date | None = None
    first_on: date | None = None
    last_on: date | None = None
    count: int = 0
    total: int = 0
    pending: int = 0
    foreign: int = 0
    unread_count: int = 0
    unread: list[tuple[int, str]] = field(default_factory=list)
    """The first of them: their line in the file, and the cell."""
    refunded: list[tuple[str, int, str, str, str]] = field(default_factory=list)
    """Of the orders that were given back: their day in ISO 8601, amount, e-mail, reference and text."""


class StatementLine(NamedTuple):
    """A line as it comes out of the process apart; the same line of the same account has the same ``fingerprint``."""

    fingerprint: int
    booked_on: date
    amount: int
    text: str
    payer: str
    iban: str
    email: str
    reference: str
    value_on: date | None


@dataclass(frozen=True, slots=True, kw_only=True)
class StatementFile:
    """A statement that was read to its end once: what it tells, then its lines, in blocks, with their section.

    With a ``question`` nothing else is known but the ``layout``, under which the answer may be remembered.
    """

    layout: str
    question: Question | None = None
    is_online: bool = False
    sections: tuple[Section, ...] = ()
    is_doubled: bool = False
    """Whether the file held itself twice, and was read once."""
    blocks: Iterator[tuple[int, list[StatementLine]]] = field(default_factory=lambda: iter(()))


def plain_day(text: Any) -> date | None:
    """A day as it came in JSON."""
    return date.fromisoformat(text) if text else None
