"""The lock: no action, undoing or redoing changes what was true on a locked day.

Each row about money tells dated facts. Before the commit, those of the rows that were written are compared with what
they were: up to the locked day they must be the same. So no service has to remember the lock (decision 045).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from types import SimpleNamespace
from typing import Any, NamedTuple

from sqlalchemy import Table, exists, select
from sqlalchemy.orm import Session

from secretariat.association.reads import locks_in_turn
from secretariat.association.records import Lock
from secretariat.bank.records import BankLine, BankMatch
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import N_
from secretariat.books.rules import Locked, LockedDay
from secretariat.dues.records import Allocation, Campaign, Due, DueLine, Instalment, Invoice, Payment, Refund, Slip
from secretariat.store.base import Record
from secretariat.store.journal import Image, restore
from secretariat.store.units import WriteUnit

_CHUNK = 500


class _Fact(NamedTuple):
    """What is so from a day on; ``field`` is the one of a request in which that day is typed."""

    on: date | None
    said: object
    field: str = ""


class _Past:
    """The facts of each kind of row, up to the last locked day."""

    def __init__(self, session: Session, locks: Sequence[Lock]) -> None:
        self._session, self._locks, self.until = session, locks, locks[-1].until

    def campaign(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.called_on, (row.year, row.starts_on), "called_on")

    def due(self, row: Any) -> Iterator[_Fact]:
        said = (row.reference, row.booked_to or row.party_id, row.campaign_id, row.amount, row.due_on)
        yield _Fact(row.called_on, said, "called_on")
        yield _Fact(row.cancelled_on, None)

    def due_line(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.noted_on, (row.due_id, row.kind, row.amount))

    def instalment(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.agreed_on, (row.due_id, row.due_on, row.amount))
        yield _Fact(row.ended_on, None)

    def invoice(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.issued_on, (row.number, row.due_id, row.cancels_id, row.net, row.tax))

    def slip(self, row: Any) -> Iterator[_Fact]:
        if row.cancelled_on is None:
            yield _Fact(row.deposited_on, (row.number, row.cheque_count, row.total), "deposited_on")

    def payment(self, row: Any) -> Iterator[_Fact]:
        said = (row.number, row.booked_to or row.party_id, row.payer, row.amount, row.method)
        yield _Fact(row.paid_on, said, "paid_on")
        yield _Fact(self._day(Slip.deposited_on, row.slip_id), row.slip_id)
        was_received = exists().where(Allocation.payment_id == row.id, Allocation.begins_on <= self.until)
        if row.deposit_from is not None and row.paid_on <= self.until and self._session.scalar(select(was_received)):
            yield _Fact(row.paid_on, ("waits for its slip", row.deposit_from))

    def refund(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.refunded_on, (row.payment_id, row.amount, row.method), "refunded_on")

    def allocation(self, row: Any) -> Iterator[_Fact]:
        if row.begins_on is not None and (row.ends_on is None or row.ends_on > row.begins_on):
            yield _Fact(row.begins_on, (row.payment_id, row.due_id, row.amount), "banked_on")
            yield _Fact(row.ends_on, None, "ended_on")

    def bank_line(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(Lock.day_of_line(self._locks, row.id, row.booked_on), (row.account_id, row.amount))

    def bank_match(self, row: Any) -> Iterator[_Fact]:
        said = (row.line_id, row.kind, row.amount, row.payment_id, row.slip_id, row.refund_id, row.heading)
        yield _Fact(row.counts_on or self._day(BankLine.booked_on, row.line_id), said)

    def noted(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.paid_on, (row.amount, row.method), "paid_on")

    def _day(self, column: Any, row_id: int | None) -> date | None:
        return None if row_id is None else self._session.scalar(select(column).where(column.class_.id == row_id))


_Tables = Mapping[type[Record], Callable[[_Past, Any], Iterator[_Fact]]]
FROZEN: _Tables = {
    Slip: _Past.slip,
    Payment: _Past.payment,
    Campaign: _Past.campaign,
    Due: _Past.due,
    DueLine: _Past.due_line,
    Instalment: _Past.instalment,
    Invoice: _Past.invoice,
    Refund: _Past.refund,
    Allocation: _Past.allocation,
    BankLine: _Past.bank_line,
    BankMatch: _Past.bank_match,
}
"""The tables that a lock holds, and what their rows tell; those whose day is typed come before what follows it."""


def refuse_noted(unit: WriteUnit, kind: type[Record]) -> None:
    """Hold a table of payments that stands above the accounts: it makes no entry, but their file prints it."""
    refuse_locked(unit, {kind: _Past.noted})


def refuse_locked(unit: WriteUnit, held: _Tables = FROZEN) -> None:
    """Raise :class:`Locked` when what a unit wrote changes a fact of a locked day."""
    written = {image.table for image in unit.images}
    kinds = [kind for kind in held if kind.__tablename__ in written]
    if not kinds:
        return
    session = unit.session
    if not (locks := locks_in_turn(session, is_alone=False)):
        return
    past, last_line_id = _Past(session, locks), max(lock.last_line_id for lock in locks)
    for kind in kinds:
        for before, after in _written(unit, kind, last_line_id if kind is BankLine else None):
            was, now = (
                {fact for fact in (held[kind](past, row) if row else ()) if fact.on and fact.on <= past.until}
                for row in (before, after)
            )
            if was != now:
                fact = min(was - now or now - was, key=lambda each: (each.on, not each.field))
                raise _refusal(fact, past.until, is_typed=unit.kind == "do" and was <= now, row=after or before)


def _refusal(fact: _Fact, until: date, *, is_typed: bool, row: Any) -> Locked:
    assert fact.on is not None
    if is_typed and fact.field:
        said = N_("The accounts are locked until {until}: type a day from {first} on.")
        first = short_date(until + timedelta(days=1))
        return LockedDay({fact.field: Refusal(said, until=short_date(until), first=first)})
    refusal = Locked(
        N_("This operation is of {date}, in a locked period. Note a correction with today’s date."),
        date=date_text(fact.on),
    )
    refusal.payment_id = getattr(row, "payment_id", None)
    return refusal


def _written(unit: WriteUnit, kind: type[Record], last_id: int | None) -> Iterator[tuple[Any, Any]]:
    """The rows of a table that a unit wrote, as they were and as they are; None where there was or is none.

    Where ``last_id`` is given, later rows are not looked at: a statement may bring a million.
    """
    table: Table = kind.__table__  # type: ignore[assignment]
    images = [each for each in unit.images if each.table == table.name and each.after != {}]  # not merely touched
    spans = [
        range(each.first_id, 1 + (each.last_id if last_id is None else min(each.last_id, last_id))) for each in images
    ]
    ids = sorted({id_ for span in spans for id_ in span})
    now: dict[int, dict[str, Any]] = {}
    for start in range(0, len(ids), _CHUNK):
        found = unit.session.execute(select(table).where(table.c.id.in_(ids[start : start + _CHUNK])))
        now |= {row.id: dict(row._mapping) for row in found}
    was = dict(now)
    for image, span in zip(reversed(images), reversed(spans), strict=True):
        before = _before(table, image)
        for id_ in span:
            if id_ in before:
                was[id_] = was.get(id_, {}) | before[id_]
            else:
                was.pop(id_, None)
    for id_ in ids:
        yield _row(was.get(id_)), _row(now.get(id_))


def _before(table: Table, image: Image) -> dict[int, dict[str, Any]]:
    """What an image replaced or deleted, by id."""
    if image.before is None:
        return {}
    rows = {image.first_id: image.before}
    if image.operation == "block":
        named = (dict(zip(image.before["columns"], row, strict=True)) for row in image.before["rows"])
        rows = {row["id"]: row for row in named}
    return {
        id_: {name: restore(table.c[name], value) for name, value in row.items() if name in table.c}
        for id_, row in rows.items()
    }


def _row(values: dict[str, Any] | None) -> SimpleNamespace | None:
    return None if values is None else SimpleNamespace(**values)
