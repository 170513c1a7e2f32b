"""The lists of a period, and its totals as the screens read them: from the ledger of dues, not from the entries."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.books.reads.stories import Stories
from secretariat.books.rows import Booked, Called, Deposited, Paid, Total
from secretariat.books.rules.entries import Entry
from secretariat.books.rules.periods import Span
from secretariat.books.rules.totals import Term, totals
from secretariat.dues.reads import debts, dues_where
from secretariat.dues.reads.ledger import counts, stands
from secretariat.dues.records import Allocation, Due
from secretariat.dues.rows import DueRow
from secretariat.dues.rules import ZERO, Ending
from secretariat.store.types import Cents


def dues_over(session: Session, stories: Stories, span: Span) -> tuple[Called, ...]:
    """The dues that were owed, called or changed in a period, by member."""
    before, after = (
        {row.id: row for row in dues_where(session, on, Due.called_on <= on, stands(on))}
        for on in (span.eve, span.last_on)
    )
    found = []
    for row in sorted((before | after).values(), key=lambda row: (row.sort_key, row.id)):
        (was, owed_before), (now, owed) = _figures(before.get(row.id)), _figures(after.get(row.id))
        if owed_before or owed or now != was:
            found.append(
                Called(
                    party_id=stories.dues[row.id].party_id,
                    name=stories.dues[row.id].name,
                    reference=row.reference,
                    year=row.label,
                    due_on=row.due_on,
                    owed_before=owed_before,
                    called=now - was,
                    settled=owed_before + now - was - owed,
                    owed=owed,
                    starts_on=row.starts_on,
                )
            )
    return tuple(found)


def _figures(row: DueRow | None) -> tuple[Decimal, Decimal]:
    return (ZERO, ZERO) if row is None else (row.called, max(row.balance, ZERO))


def payments_over(stories: Stories, span: Span) -> tuple[Paid, ...]:
    """One line for each due that was paid, by day; then the payments that were cancelled (DUES-14)."""
    found = [line for id_ in stories.payments for line in _paid(stories, id_, span)]
    return tuple(sorted(found, key=lambda line: (line.cancelled is not None, line.on, line.payment)))


def _paid(stories: Stories, payment_id: int, span: Span) -> Iterator[Paid]:
    story, row = stories.payments[payment_id], stories.payment_rows[payment_id]
    parts: dict[int | None, Decimal] = {}
    for share in story.shares:
        came = share.amount * (share.counts(span.last_on) - share.counts(span.eve))
        parts[share.due_id] = parts.get(share.due_id, ZERO) + came
    net = sum(parts.values(), ZERO)
    begun = min((share.begins_on for share in story.shares), default=None)
    ended = max((each.ends_on for each in story.shares if each.ends_on and span.holds(each.ends_on)), default=None)

    def line(due_id: int | None, on: date, amount: Decimal, cancelled: Decimal | None = None) -> Paid:
        due = stories.dues.get(due_id or 0)
        return Paid(
            on=on,
            payment=row.number,
            party_id=due.party_id if due else row.party_id,
            payer=story.name,
            name=due.name if due else story.name,
            method=row.method,
            told_by=row.cheque_number or row.reference,
            reference=due.reference if due else "",
            year=due.year if due else "",
            amount=amount,
            cancelled=cancelled,
        )

    if net:
        on = (begun if net > 0 else ended) or row.paid_on
        yield from (line(due_id, on, amount) for due_id, amount in parts.items() if amount)
    elif span.holds(begun or row.paid_on) and (ended or (row.cancelled_on and span.holds(row.cancelled_on))):
        yield line(None, row.paid_on, ZERO, row.amount)


def cheques_over(stories: Stories, span: Span) -> tuple[Deposited, ...]:
    """The cheques of the slips of a period, slip by slip."""

    def unpaid_on(id_: int) -> date | None:
        day = stories.payments[id_].went_on if stories.payment_rows[id_].ending is Ending.BOUNCED else None
        return day if day and span.holds(day) else None

    found = (
        Deposited(
            slip=slip.number,
            on=slip.deposited_on,
            name=stories.payments[id_].name,
            bank=row.bank,
            cheque_number=row.cheque_number,
            amount=row.amount,
            unpaid_on=unpaid_on(id_),
        )
        for id_, row in stories.payment_rows.items()
        if (slip := stories.slip_rows.get(row.slip_id)) and span.holds(slip.deposited_on)
    )
    return tuple(sorted(found, key=lambda each: (each.on, each.slip)))


def lines_over(stories: Stories, span: Span) -> tuple[Booked, ...]:
    """The lines of the bank, those that were ignored too, as they stood on the last day."""
    found = []
    for id_, row in stories.line_rows.items():
        if span.holds((story := stories.lines[id_]).on):
            matches = () if story.waits(span.last_on) else stories.matches[id_]
            paid = {each.id: each.payment_id or stories.refunded.get(each.refund_id) for each in matches}
            papers = (
                stories.payment_rows.get(paid[each.id] or 0) or stories.slip_rows.get(each.slip_id) for each in matches
            )
            found.append(
                Booked(
                    on=row.booked_on,
                    account=row.name,
                    file_name=row.file_name,
                    text=story.text,
                    amount=row.amount,
                    pieces=tuple(paper.number for paper in papers if paper),
                    is_waiting=not matches,
                    is_online=row.is_online,
                    accounts=tuple(account for account, _amount in story.parts_on(span.last_on)),
                )
            )
    return tuple(found)


def totals_twice(
    session: Session, span: Span, entries: Sequence[Entry], dues: Sequence[Called], payments: Sequence[Paid]
) -> tuple[Total, ...]:
    """The five lines of the sum, each by the reads of the screens as at the first and the last day, and by entries."""
    before, after = debts(session, span.eve), debts(session, span.last_on)
    received = _received(session, span.last_on) - _received(session, span.eve)
    shown = {
        Term.OWED_BEFORE: (sum((row.balance for row in before), ZERO), {row.party_id for row in before}),
        Term.CALLED: (sum((row.called for row in dues), ZERO), [row for row in dues if row.called > 0]),
        Term.RECEIVED: (received, {line.payment for line in payments if line.amount > 0}),
        Term.ADVANCES: (received - sum((row.settled for row in dues), ZERO), ()),
        Term.OWED_AFTER: (sum((row.balance for row in after), ZERO), {row.party_id for row in after}),
    }
    in_journal = totals(entries)
    return tuple(
        Total(term=term, amount=amount, in_journal=in_journal[term], count=len(counted))
        for term, (amount, counted) in shown.items()
    )


def _received(session: Session, on: date) -> Decimal:
    return session.scalar(select(func.sum(Allocation.amount, type_=Cents)).where(counts(on))) or ZERO
