"""Locking the accounts, and opening them again."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import exists, func, select

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import locked_until, locks_in_turn
from secretariat.association.records import Lock
from secretariat.bank.records import BankLine
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.books.commands import Unlock
from secretariat.books.records import Handover
from secretariat.dues.records import Due, Payment


class CannotLock(Refusal):
    """The day is not over, is locked already, or is not locked."""


class LockActions(Actions):
    """Neither action is undone by a key: only the other one takes it back, and both stay in the history."""

    locked_until = reading(locked_until)

    def lock(self, until: date) -> None:
        """Let nothing change any more up to a day, that one included. Raises ``CannotLock``."""
        with self._store.write(N_("Accounts locked until {date}"), date=short_date(until)) as unit:
            locks, today = locks_in_turn(unit.session, is_alone=True), self._today(unit)
            if until >= today:
                raise CannotLock(
                    N_("This period is not over: it can be locked from {date} on."),
                    date=short_date(until + timedelta(days=1)),
                )
            if locks and until <= locks[-1].until:
                raise CannotLock(N_("The accounts are locked already, until {date}."), date=short_date(locks[-1].until))
            last_line_id = unit.session.scalar(select(func.max(BankLine.id))) or 0
            unit.add(Lock(until=until, locked_on=today, locked_by=self._store.person, last_line_id=last_line_id))
            unit.is_undoable = False

    def unlock(self, command: Unlock) -> None:
        """Open the accounts from a day on; what was locked before it stays so, and the files that were made of the
        days now open are to be sent again. Raises ``CannotLock`` for a day that is open."""
        said = N_("Accounts unlocked from {date} on: {reason}")
        with self._store.write(said, date=short_date(command.first_on), reason=command.reason) as unit:
            locks, eve = locks_in_turn(unit.session, is_alone=True), command.first_on - timedelta(days=1)
            lifted = [lock for lock in locks if lock.until > eve]
            if not lifted:
                raise CannotLock(N_("Nothing is locked from {date} on."), date=short_date(command.first_on))
            for lock in lifted:
                lock.unlocked_on, lock.reason = self._today(unit), command.reason
            days = (Due.called_on, Payment.paid_on, BankLine.booked_on)
            has_past = any(unit.session.scalar(select(exists().where(day <= eve))) for day in days)
            if has_past and all(lock.until != eve for lock in locks):
                unit.add(Lock(**Lock.told_by(lifted[0]) | {"until": eve, "unlocked_on": None, "reason": ""}))
            for made in unit.session.scalars(select(Handover).where(Handover.last_on > eve)).all():
                made.is_withdrawn = True
            unit.is_undoable = False
