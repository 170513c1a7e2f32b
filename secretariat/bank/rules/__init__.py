"""Which account a statement is of, and whether statements follow each other."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise
from typing import Protocol

_TELLING = 6
_SILENCE = timedelta(days=31)
"""How long a small association may have no movement; a longer rest is doubted where no balance tells."""
_COMMON_TEXT = """
    achat avis bancaire carte cheque cheques commission compte emis facture faveur frais inst instantane numero
    operation paiement par prelevement prlv recu reference remise retrait sepa transfer transfert versement vir virement
    virements votre
"""
COMMON = frozenset(_COMMON_TEXT.split())
"""The words of all banks."""


class FindingKind(enum.StrEnum):
    """What a check of the statements may find."""

    GAP = "gap"
    """Days, or at least money, between two statements that no file told."""
    SUM = "sum"
    """A file whose own lines do not lead from its first balance to its last one."""
    DIFFERENT = "different"
    """Files that tell the same days otherwise, one cut off or reworded: some movement stands there twice."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """What is missing: the first and the last day that it concerns, and how much, where balances tell."""

    kind: FindingKind
    first_on: date
    last_on: date
    amount: Decimal | None = None


class Told(Protocol):
    """What a statement says of its period."""

    @property
    def first_on(self) -> date: ...
    @property
    def last_on(self) -> date: ...
    @property
    def total(self) -> Decimal: ...
    @property
    def opening(self) -> Decimal | None: ...
    @property
    def closing(self) -> Decimal | None: ...
    @property
    def closing_on(self) -> date | None: ...


def is_same_account(one: str, other: str) -> bool:
    """Whether two numbers name one account: an IBAN holds the number that other formats give, or its end."""
    short, long = sorted((re.sub(r"[^0-9A-Z]", "", each.upper()) for each in (one, other)), key=len)
    if "*" in one + other:  # only the end is shown, and behind it an IBAN has its key
        end = min((each.rpartition("*")[2] for each in (one, other) if "*" in each), key=len)
        return len(end) > 2 and all(each.endswith(end) or each[:-2].endswith(end) for each in (one, other))
    return short == long or (len(short) >= _TELLING and short in long)


def findings(statements: Sequence[Told], sums: Mapping[date, Decimal]) -> Iterator[Finding]:
    """What is missing in the statements of an account; ``sums`` are those of all its lines, by day."""
    found = list(_of_periods(statements, sums))
    yield from found
    closed = sorted(
        (each.closing_on or each.last_on, each.closing, _ends_there(each))
        for each in statements
        if each.closing is not None
    )
    for (first, before, is_end), (last, after, is_end_too) in pairwise(closed):
        if not (is_end and is_end_too) and not any(first <= each.last_on and each.first_on <= last for each in found):
            # A balance of the day of a download: that day may have gone on.
            off = after - before - sum(amount for day, amount in sums.items() if first < day <= last)
            if off not in {a - b for a in (0, sums.get(first, 0)) for b in (0, sums.get(last, 0))}:
                yield _gap(last, last, off)


def _of_periods(statements: Sequence[Told], sums: Mapping[date, Decimal]) -> Iterator[Finding]:
    before: Told | None = None
    reached: date | None = None
    for each in sorted(statements, key=lambda told: (told.first_on, told.last_on)):
        if each.opening is not None and each.closing is not None and _ends_there(each):
            off = each.closing - each.opening - each.total
            if off:
                yield Finding(kind=FindingKind.SUM, first_on=each.first_on, last_on=each.last_on, amount=off)
        opening = _opening(each)
        if before is not None and opening is not None:
            expected = (_opening(before) or Decimal(0)) + sum(
                (amount for day, amount in sums.items() if before.first_on <= day < each.first_on), Decimal(0)
            )
            if opening not in (expected, _closing(before)):
                yield _gap(reached or before.last_on, each.first_on, opening - (_closing(before) or expected))
        elif reached is not None and each.first_on - reached > _SILENCE:
            yield _gap(reached, each.first_on)
        before = each if opening is not None else before
        reached = max(reached or each.last_on, each.last_on)


def contradictions(statements: Sequence[Told], sums: Mapping[date, Decimal]) -> Iterator[Finding]:
    """Periods that several files tell, and whose lines add up to the total of none of them."""
    for first, last in sorted({(each.first_on, each.last_on) for each in statements}):
        same = [each for each in statements if each.first_on <= last and each.last_on >= first]
        if first < last and len(same) > 1 and all(first <= each.first_on and each.last_on <= last for each in same):
            total = sum(amount for day, amount in sums.items() if first <= day <= last)
            if all(each.total != total for each in same):
                yield Finding(kind=FindingKind.DIFFERENT, first_on=first, last_on=last)


def _gap(after: date, before: date, amount: Decimal | None = None) -> Finding:
    """The days between two others; where there are none, the day on which money is missing."""
    one = timedelta(days=1)
    first, last = (after + one, before - one) if before - after > one else (before, before)
    return Finding(kind=FindingKind.GAP, first_on=first, last_on=last, amount=amount)


def _ends_there(told: Told) -> bool:
    """Whether the balance is that of the end of the period, not of the day on which an old one was downloaded."""
    return told.closing_on is None or told.closing_on <= told.last_on


def _opening(told: Told) -> Decimal | None:
    if told.opening is not None:
        return told.opening
    return told.closing - told.total if told.closing is not None and _ends_there(told) else None


def _closing(told: Told) -> Decimal | None:
    if told.closing is not None and _ends_there(told):
        return told.closing
    return told.opening + told.total if told.opening is not None else None
