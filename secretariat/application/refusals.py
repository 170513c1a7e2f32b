"""Reads what came back, in the mailboxes whose owners allow it: what was not delivered, who wants no more letters."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from typing import TYPE_CHECKING

from secretariat.base.errors import Refusal
from secretariat.base.progress import Progress
from secretariat.interchange.imap import Mailbox
from secretariat.interchange.reports import may_be_report, read_answers
from secretariat.interchange.smtp import LineFault
from secretariat.mailing.accounts import Account, unreadable
from secretariat.mailing.rows import MessageRow
from secretariat.newsletter.phrases import left_by
from secretariat.newsletter.rows import EndedConsent

if TYPE_CHECKING:
    from secretariat.application.core import Application

_FIRST = timedelta(days=30)  # a mailbox that was never read is looked at from there on
_AT_ONCE = 250


@dataclass(frozen=True, slots=True)
class CameBack:
    """The messages that were refused, who left the letter, and why an address could not be read."""

    messages: list[MessageRow] = field(default_factory=list)
    ended: list[EndedConsent] = field(default_factory=list)
    troubles: dict[str, str] = field(default_factory=dict)


class MailReader:
    """One look at a time, ``longest_s`` seconds for each mailbox: what a slow server did not tell comes next time."""

    longest_s = 120.0

    def __init__(self, app: Application) -> None:
        self._app = app
        self._under_way = threading.Lock()
        self._progress = Progress()

    def end(self) -> None:
        """Leave the mailbox that is being read."""
        self._progress.cancel()
        with self._under_way:
            return

    def read(self, progress: Progress | None = None) -> CameBack:
        """Look for what arrived since the last time."""
        self._progress = progress or Progress()
        found = CameBack()
        for account in self._app.accounts():
            if account.incoming and account.has_password:
                try:
                    self._look(account, found)
                except LineFault as fault:
                    found.troubles[account.address] = str(unreadable(account, fault))
        return found

    def _look(self, account: Account, found: CameBack) -> None:
        with account.mailbox() as box, self._in_time(box):
            box.open()
            with self._under_way:  # whoever closes the association waits for this, and for no server that is silent
                if not box.is_left:
                    self._take(box, f"{account.address} {box.validity}", found)

    @contextmanager
    def _in_time(self, box: Mailbox) -> Iterator[None]:
        """Leave the mailbox when somebody asks to stop, or after a while: that is no trouble."""
        clock = threading.Timer(self.longest_s, box.hang_up)
        clock.start()
        try:
            with self._progress.stopping(box.hang_up):
                yield
        except LineFault:
            if not box.is_left:
                raise
        finally:
            clock.cancel()

    def _take(self, box: Mailbox, mailbox: str, found: CameBack) -> None:
        """Open only what may concern us; where a look ends, the next one begins."""
        outbox = self._app.outbox
        numbers = box.numbers(outbox.unread_from(mailbox), self._app.clock.now() - _FIRST)
        for start in range(0, len(numbers), _AT_ONCE):
            block = numbers[start : start + _AT_ONCE]
            heads = dict(box.heads(block))
            for (number, head), answer in zip(heads.items(), read_answers([*heads.values()]), strict=True):
                if may_be_report(head):
                    if (row := outbox.take_report(box.text(number))) is not None:
                        found.messages.append(row)
                elif left_by(answer.subject):
                    with suppress(Refusal):  # of somebody who is no reader
                        if ended := self._app.newsletter.take_answer(box.text(number), by_itself=True):
                            found.ended.append(ended)
            outbox.keep_read(mailbox, block[-1])
