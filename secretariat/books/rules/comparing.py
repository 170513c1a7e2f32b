"""The account of the bank beside the statements: they differ by what is typed and on no line yet, and by no more."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal

from secretariat.books.rules.chart import Account
from secretariat.books.rules.entries import Entry, LineStory, Typed
from secretariat.books.rules.periods import Span
from secretariat.dues.rules import ZERO


def apart(entries: Sequence[Entry], lines: Collection[LineStory], unseen: Sequence[Typed], span: Span) -> Decimal:
    """By how much the bank moves more in the entries than in the lines of a period, once transit is taken off.

    What a lock held twice at its eve is put right in the period, and is no difference of its own.
    """
    moved = sum((entry.on_account(Account.BANK) for entry in entries if span.holds(entry.on)), ZERO)
    told = sum((line.amount for line in lines if line.account is Account.BANK and span.holds(line.on)), ZERO)
    before = [*unseen, *(each for line in lines if line.waits(span.eve) for each in line.typed)]
    coming = (line for line in lines if line.waits(span.last_on))
    after = [*unseen, *(each for line in coming if not _shows(line, span.last_on) for each in line.typed)]
    return moved - told - _at_bank(after, span.last_on) + _at_bank(before, span.eve)


def _shows(line: LineStory, on: date) -> bool:
    return line.account is Account.BANK and line.on <= on


def _at_bank(typed: Sequence[Typed], on: date) -> Decimal:
    return sum((each.amount for each in typed if each.account is Account.BANK and each.counts(on)), ZERO)
