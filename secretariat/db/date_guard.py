"""Ask before anything is dated by a computer whose date is far from the last action.

See docs/design/storage.md#doubtful-dates.
"""

from __future__ import annotations

import json
import threading
from collections.abc import Callable
from contextlib import AbstractContextManager
from datetime import datetime, timedelta
from typing import Protocol

from sqlalchemy import Connection, select

from secretariat.core.clock import Clock
from secretariat.core.i18n import N_, _, screen_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.questions import ActionQuestion, obtains_consent
from secretariat.db.change_journal import journal_entry
from secretariat.db.errors import DoubtfulDateError
from secretariat.db.idempotency import RetryableOperation
from secretariat.db.journal_actions import KEY_CHANGED_MESSAGE, PROTECTED_MESSAGE, RESTORED_MESSAGE
from secretariat.db.unit_of_work import ReadUnit, WriteUnit

CLOCK_TOLERANCE = timedelta(days=1)  # two computers never agree exactly
_LONGEST_PAUSE = timedelta(days=731)  # two years, one of which may be a leap year
_CONFIRMATION = {"confirms_date": True}
# The program writes these by itself, some before anybody can be asked, so they prove nothing about the date.
_AUTOMATIC_MESSAGES = ("", KEY_CHANGED_MESSAGE, PROTECTED_MESSAGE, RESTORED_MESSAGE)

_CORRECT_THE_DATE = N_("Nothing was changed. Correct the date in the computer’s settings, then try again.")


class _GuardedStore(Protocol):
    clock: Clock

    @property
    def is_read_only(self) -> bool: ...

    def read(self) -> AbstractContextManager[ReadUnit]: ...

    def write_upkeep(self, message: str, **values: object) -> AbstractContextManager[WriteUnit]: ...


class DateGuard:
    """Compare the computer's date with a store's last action, and hold back whatever would be dated while in doubt.

    It doubts nothing until :meth:`watch` is called, nor while the store has been given another clock, as when the
    demonstration writes its past.
    """

    def __init__(self, store: _GuardedStore) -> None:
        self._store = store
        self._watched_clock: Clock | None = None
        self._last_action_at: datetime | None = None
        self._confirmed_at: datetime | None = None
        self._postponed: list[Callable[[], None]] = []
        self._lock = threading.RLock()  # another thread must not write before the postponed work has ended

    def watch(self) -> None:
        """Take the store's present clock for the computer's, and start comparing it with the last action."""
        self._watched_clock = self._store.clock
        self.reload()

    def reload(self) -> None:
        """Read the time of the last action again, since a colleague may have made it."""
        if self._watched_clock is not None:
            with self._store.read() as unit:
                self._last_action_at = load_last_action_time(unit.session.connection())

    def note_action(self, at: datetime) -> None:
        """Follow an action that the user has just saved."""
        if self._store.clock is self._watched_clock:
            self._last_action_at = at

    @property
    def is_doubtful(self) -> bool:
        """Return whether it is more than a day before the last action, or more than two years after it."""
        if self._last_action_at is None or self._store.clock is not self._watched_clock:
            return False
        now = self._store.clock.now()
        # On a server, a colleague whose own date is wrong may go on working after the confirmation.
        if self._confirmed_at is not None and abs(now - self._confirmed_at) <= CLOCK_TOLERANCE:
            return False
        return not -CLOCK_TOLERANCE <= now - self._last_action_at <= _LONGEST_PAUSE

    @screen_language()
    def describe_doubt(self) -> str:
        """Return a sentence that gives both dates, or "" if the computer's is plausible."""
        if self._last_action_at is None or not self.is_doubtful:
            return ""
        return _(
            "This computer’s date is {today}, but the association was last changed on {last}.",
            today=format_date(self._store.clock.now().astimezone().date()),
            last=format_date(self._last_action_at.astimezone().date()),
        )

    def check(self) -> None:
        """Have a doubtful date confirmed. Call it outside any write unit, before dating anything.

        Raises ``DoubtfulDateError`` if the user says that the date is wrong, or if nobody can be asked.
        """
        with self._lock:
            if doubt := self.describe_doubt():
                if not obtains_consent(_build_question(doubt)):
                    raise DoubtfulDateError(_CORRECT_THE_DATE)
                self._confirm()
            self.run_postponed()

    def run_when_plausible(self, work: Callable[[], None]) -> None:
        """Do dated work now, or else as soon as the date is corrected or confirmed."""
        self._postponed.append(work)
        self.run_postponed()

    def run_postponed(self) -> None:
        """Do the work that was waiting for a plausible date, if it now is."""
        with self._lock:
            while self._postponed and not (self.is_doubtful or self._store.is_read_only):
                with RetryableOperation().activate():  # it is no step of the action that led here
                    self._postponed.pop(0)()

    def _confirm(self) -> None:
        """Journal the confirmation, which becomes the last action, so that no computer asks about this date again."""
        store = self._store
        self._confirmed_at = store.clock.now()
        if store.is_read_only:
            return

        with RetryableOperation().activate(), store.write_upkeep("", **_CONFIRMATION) as unit:
            unit.is_undoable = False
            unit.workstation = ""  # so that Ctrl+Z passes over it
            unit.journal_entry_id = unit.write_journal()
        self.note_action(unit.now)


def load_last_action_time(connection: Connection) -> datetime | None:
    """Load the time of the last action or confirmation of the date, in a database of any version; None if it is new.

    The last is the last written, not the latest: one mistaken date must not count for ever.
    """
    entry = journal_entry.c
    counts = entry.message.not_in(_AUTOMATIC_MESSAGES) | (entry.message_values == json.dumps(_CONFIRMATION))
    return connection.scalar(select(entry.at).where(counts).order_by(entry.id.desc()).limit(1))


@screen_language()
def _build_question(doubt: str) -> ActionQuestion:
    risk = _("With a wrong date, payments, receipts and backups would be dated wrongly.")
    return ActionQuestion(
        title=_("Is the computer’s date right?"),
        text=f"{doubt} {risk}",
        proposed=_("The date is right"),
        alternative=_("The date is wrong"),
        has_default=False,
        needs_consent=True,
    )
