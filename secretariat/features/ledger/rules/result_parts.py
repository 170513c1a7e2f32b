"""Say which class or event a posting is for, and spread a due's postings over its lines."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.money import Currency, round_half_up
from secretariat.features.ledger.rules.entries import BookEntry, Posting, PostingTarget, TargetKind
from secretariat.features.ledger.rules.kinds import ZERO

DueLines = Mapping[int | None, Decimal]
"""The amounts of a due by activity id, and under None for all the rest."""


class ResultPart(NamedTuple):
    """An event, a class or, without either, the general running of the association."""

    event_id: int | None = None
    activity_id: int | None = None


GENERAL_RUNNING = ResultPart()


def find_part(posting: Posting, class_ids: Container[int | None]) -> ResultPart:
    """Return the part that a posting counts in. A supplement is no class, so it goes to the general running."""
    if posting.event_id is not None:
        return ResultPart(event_id=posting.event_id)
    return ResultPart(activity_id=posting.activity_id) if posting.activity_id in class_ids else GENERAL_RUNNING


def spread_dues(
    entries: Iterable[BookEntry],
    lines_by_due: Mapping[int | None, DueLines],
    brought_forward: Mapping[tuple[int | None, PostingTarget], DueLines],
    currency: Currency,
) -> Iterator[BookEntry]:
    """Yield the entries with each posting of a due to a category divided among the due's lines, in proportion.

    A due's running total is what is divided, and a posting takes the difference. Instalments thus add up to the exact
    price of each line, and the refund of a stopped class lowers that class alone.

    Args:
        brought_forward: The shares of the earlier years, by due id and category.
    """
    shares_so_far = dict(brought_forward)
    for entry in entries:
        postings = []
        for posting in entry.postings:
            key = (posting.receivable_id, posting.target)
            is_spread = posting.receivable_id in lines_by_due or key in shares_so_far
            if not is_spread or posting.target.kind is not TargetKind.CATEGORY:
                postings.append(posting)
                continue

            before = shares_so_far.get(key, {})
            total = sum(before.values(), posting.amount)
            after = divide_amount(total, lines_by_due.get(posting.receivable_id), currency)
            shares_so_far[key] = after
            for activity_id in {**before, **after}:
                if amount := after.get(activity_id, ZERO) - before.get(activity_id, ZERO):
                    postings.append(Posting(posting.target, amount, posting.receivable_id, activity_id=activity_id))
        yield entry._replace(postings=tuple(postings))


def divide_amount(amount: Decimal, lines: DueLines | None, currency: Currency) -> dict[int | None, Decimal]:
    """Divide an amount in proportion to some lines, if there are any. Rounding running totals loses no cent."""
    if not lines:
        return {None: amount}

    total = sum(lines.values(), ZERO)
    shares: dict[int | None, Decimal] = {}
    running_price = ZERO
    divided = ZERO
    for activity_id, price in lines.items():
        running_price += price
        shares[activity_id] = round_half_up(amount * running_price / total, currency) - divided
        divided += shares[activity_id]
    return shares
