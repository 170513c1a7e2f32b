"""Owed before + called − received + received in advance = owed after, as the entries have it."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from decimal import Decimal

from secretariat.books.rules.chart import Account, Book
from secretariat.books.rules.entries import Cause, Entry
from secretariat.dues.rules import ZERO

_THEIRS = (Account.MEMBERS, Account.ADVANCES, Account.WAITING)


class Term(enum.StrEnum):
    """A line of that sum. What is called and received is net of reductions, cancellations and cheques that came
    back; the advances are those that came less those that were used."""

    OWED_BEFORE = "owed_before"
    CALLED = "called"
    RECEIVED = "received"
    ADVANCES = "advances"
    OWED_AFTER = "owed_after"


def totals(entries: Sequence[Entry]) -> dict[Term, Decimal]:
    """From the entries of a period, those brought forward among them."""
    found = dict.fromkeys(Term, ZERO)
    for entry in entries:
        owed = entry.on_account(Account.MEMBERS)
        found[Term.OWED_AFTER] += owed
        if entry.cause is Cause.OPENING:
            found[Term.OWED_BEFORE] += owed
        elif entry.book is Book.DUES:
            found[Term.CALLED] += owed
        elif entry.cause is not Cause.LINE:
            found[Term.RECEIVED] -= entry.on_account(*_THEIRS) - entry.of_line
            found[Term.ADVANCES] -= entry.on_account(Account.ADVANCES, Account.WAITING) - entry.of_line
    return found
