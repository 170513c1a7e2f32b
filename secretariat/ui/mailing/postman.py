"""Delivers e-mails while an association is open, away from the window and from all other work."""

from __future__ import annotations

import sys
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from secretariat.base.errors import EnvironmentFault, Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.places import OneMailing, SendingAccount
from secretariat.store.changes import Changes
from secretariat.ui.jobs import Job, JobRunner
from secretariat.ui.mailing.refusals import RefusalsWatch
from secretariat.ui.pause import pause

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.mailing.rows import MailingRow, Round
    from secretariat.mailing.rules import Halt
    from secretariat.ui.context import UiContext

_LONGEST_S, _AGAIN_S = 3_600, 60
_SOON_MS = 500


class Postman(QObject):
    """``changed`` when something holds the e-mails up, or no more.

    ``halt`` is what does, ``said`` who or what caused it and ``until`` when it is tried again; ``resumed`` tells since
    when they leave again, and for how long there was no network (nothing: the program had been closed meanwhile).
    """

    changed = Signal()
    pace_s = 1.0  # what a message takes

    def __init__(self, context: UiContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._runner = JobRunner(self)
        self.refusals = RefusalsWatch(context, self._runner)
        self.refusals.changed.connect(self.changed)
        self._job: Job | None = None
        self._is_wanted = False  # something was written while the last round was ending
        self._cut_at: datetime | None = None
        self._left: tuple[MailingRow, int] | None = None  # what was leaving when the program was closed
        self.halt: Halt | None = None
        self.said = ""
        self.until: datetime | None = None
        self.resumed: tuple[datetime, timedelta | None] | None = None
        self._clock = pause(self, 0, self.deliver)
        self._soon = pause(self, _SOON_MS, self._look)
        context.feed.changed.connect(self._hear)

    def now(self) -> datetime:
        app = self._context.app
        return app.clock.now() if app is not None else datetime.now(UTC)

    def local(self, at: datetime) -> datetime:
        return self._context.local(at)

    def senders(self) -> set[str]:
        """The addresses that this seat sends from."""
        app = self._context.app
        return {account.address for account in app.accounts()} if app is not None else set()

    def begin(self) -> None:
        """An association was opened: go on where the program had been closed, and say so."""
        app = self._context.app
        if app is not None and not app.store.is_read_only:
            self._runner.submit(lambda _progress: left_behind(app), on_done=self._take_up, on_failed=self._failed)

    def _take_up(self, left: tuple[MailingRow, int] | None) -> None:
        self._left = left
        self.deliver()
        self.refusals.look()

    def _look(self) -> None:
        """A round that something holds up has ended by now."""
        if self._job is not None:
            self._go_on()

    def _go_on(self) -> None:
        """E-mails do leave, again or still: say what was in their way."""
        if self._left is not None:
            mailing, count = self._left
            self.resumed = self.now(), None
            said = ngettext(
                "“{title}” goes on leaving: {count} e-mail left",
                "“{title}” goes on leaving: {count} e-mails left",
                count,
                title=mailing.title,
            )
            see = partial(self._context.go_to, OneMailing(mailing.id))
            self._context.notify(said, action=_("See"), on_action=see)
        elif self._cut_at is not None:
            self.resumed = self.now(), self.now() - self._cut_at
        self._left = self._cut_at = self.halt = self.until = None
        self.changed.emit()

    def deliver(self) -> None:
        """Send what is due, unless that is under way; also after what held it up was mended."""
        app = self._context.app
        if self._job is not None or app is None or app.store.is_read_only:
            self._is_wanted = self._job is not None
            return
        self._clock.stop()

        def work(progress: Progress) -> Round:
            return app.deliver(progress)

        self._job = self._runner.submit(work, on_done=self._returned, on_failed=self._failed)
        self._job.ended.connect(self._ended)

    def end(self) -> None:
        """Stop after the message under way: the association is being closed."""
        self._clock.stop()
        self.refusals.stop()
        self._runner.cancel_all()
        self.halt = self.until = self.resumed = self._cut_at = self._left = None
        self._is_wanted = False

    def close(self) -> None:
        """End, and wait for it: the window is closing."""
        self.end()
        self._runner.close()

    def _returned(self, made: Round) -> None:
        if made.sent:
            self._go_on()
            self.refusals.look_soon()
        if made.halt is not None and made.halt.value == "untyped" and self.halt is not made.halt:
            self._context.notify(
                _("Type the password of {address} again", address=made.said),
                kind="warning",
                action=_("Type it"),
                on_action=partial(self._context.go_to, SendingAccount()),
            )
        self.halt, self.said, self.until = made.halt, made.said, made.until
        if made.halt is not None and made.halt.value == "network":
            self._cut_at = self._cut_at or self.now()
        if made.until is not None:
            wait = min(max((made.until - self.now()).total_seconds(), 0), _LONGEST_S)
            self._clock.start(round(wait * 1000) + 1)
        self.changed.emit()

    def _failed(self, error: BaseException) -> None:
        if isinstance(error, (EnvironmentFault, Refusal)):  # the next action says it where something can be done
            self._clock.start(_AGAIN_S * 1000)
        else:
            sys.excepthook(type(error), error, error.__traceback__)

    def _ended(self) -> None:
        self._job = None
        if self._is_wanted:
            self._is_wanted = False
            self.deliver()

    def _hear(self, changes: Changes) -> None:
        if self._job is None:
            if "mailing" in changes.tables or "message" in changes.tables:
                self.deliver()
        elif "mailing" in changes.tables:
            self._is_wanted = True
        elif "message" in changes.tables and (self.halt is not None or self._left is not None):
            self._soon.start()


def left_behind(app: Application) -> tuple[MailingRow, int] | None:
    """The mailing of this seat that was leaving when the program was closed, and how many e-mails are left of it."""
    from secretariat.mailing.rules import MessageState

    now = app.clock.now()
    for row in app.outbox.mailings():
        is_held = row.held_until is not None and row.held_until > now
        count = row.emails.get(MessageState.WAITING, 0)
        if count and row.seat == app.store.seat and not row.is_paused and not is_held:
            return row, count
    return None
