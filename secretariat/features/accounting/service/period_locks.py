"""Lock and unlock accounting periods."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import exists, func, select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.accounting.commands import UnlockAccounts
from secretariat.features.accounting.models import AccountantExport, BankLine
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.models import PeriodLock
from secretariat.features.association.queries import load_and_hold_active_locks, load_locked_until
from secretariat.features.dues.models import Due, Payment


class InvalidLockDateError(UserError):
    """Raised when locking a date that is not past or is already locked, or unlocking one that is not locked."""


class PeriodLockActions(BaseService):
    """Lock and unlock the accounts. Neither action can be undone, and both stay in the history."""

    locked_until = query_method(load_locked_until)

    def lock(self, until: date) -> None:
        """Lock the accounts up to and including a date. Raises ``InvalidLockDateError``."""
        with self._store.write(N_("Accounts locked until {date}"), date=format_short_date(until)) as unit:
            locks, today = load_and_hold_active_locks(unit.session, is_exclusive=True), self._today(unit)
            if until >= today:
                raise InvalidLockDateError(
                    N_("This period is not over: it can be locked from {date} on."),
                    date=format_short_date(until + timedelta(days=1)),
                )
            if locks and until <= locks[-1].until:
                raise InvalidLockDateError(
                    N_("The accounts are locked already, until {date}."), date=format_short_date(locks[-1].until)
                )
            last_line_id = unit.session.scalar(select(func.max(BankLine.id))) or 0
            unit.add(PeriodLock(until=until, locked_on=today, locked_by=self._store.person, last_line_id=last_line_id))
            unit.is_undoable = False

    def unlock(self, command: UnlockAccounts) -> None:
        """Unlock the accounts from a date on and mark the affected exports as withdrawn.

        Earlier dates stay locked. Raises ``InvalidLockDateError`` if the date is not locked.
        """
        message = N_("Accounts unlocked from {date} on: {reason}")
        with self._store.write(message, date=format_short_date(command.first_on), reason=command.reason) as unit:
            locks, day_before = (
                load_and_hold_active_locks(unit.session, is_exclusive=True),
                command.first_on - timedelta(days=1),
            )
            lifted = [lock for lock in locks if lock.until > day_before]
            if not lifted:
                raise InvalidLockDateError(
                    N_("Nothing is locked from {date} on."), date=format_short_date(command.first_on)
                )
            for lock in lifted:
                lock.unlocked_on, lock.reason = self._today(unit), command.reason
            days = (Due.called_on, Payment.paid_on, BankLine.booked_on)
            has_past = any(unit.session.scalar(select(exists().where(day <= day_before))) for day in days)
            if has_past and all(lock.until != day_before for lock in locks):
                unit.add(
                    PeriodLock(
                        **PeriodLock.column_values(lifted[0]) | {"until": day_before, "unlocked_on": None, "reason": ""}
                    )
                )
            for export in unit.session.scalars(
                select(AccountantExport).where(AccountantExport.last_on > day_before)
            ).all():
                export.is_withdrawn = True
            unit.is_undoable = False
