"""The postman: sends what is due from this seat, one e-mail after the other, whoever asks him to."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from contextlib import closing
from contextvars import Context
from datetime import datetime, timedelta
from urllib.parse import quote

from secretariat.application.sent import Sent
from secretariat.base.clock import Clock
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.interchange.messages import Attachment, Mail, WrongAddress, mail_bytes, network_address
from secretariat.interchange.smtp import Answer, Fault, Line, LineFault, Outcome
from secretariat.mailing.accounts import Account, refusal_of
from secretariat.mailing.rows import DueMessage, Round
from secretariat.mailing.rules import COPY, Halt, MessageState
from secretariat.mailing.rules.providers import host_at
from secretariat.mailing.rules.replies import MISSPELT
from secretariat.mailing.service import OutboxService
from secretariat.mailing.service.post import Ended

_HALTS = {Fault.UNREACHABLE: (Halt.NETWORK, 1), Fault.PASSWORD: (Halt.PASSWORD, 60), Fault.BUSY: (Halt.LIMIT, 15)}
"""What keeps all messages here, and after how many minutes it is tried again."""
_MAY_LEAVE = frozenset({"newsletter"})
_SLOWEST_S = 60


class Postman:
    """One round at a time; a message leaves every ``pace_s`` seconds, less often when a server finds that too many."""

    pace_s = 1.0

    def __init__(self, outbox: OutboxService, accounts: Callable[[], Sequence[Account]], clock: Clock) -> None:
        self._outbox, self._accounts, self._clock = outbox, accounts, clock
        self._under_way = threading.Lock()
        self._progress = Progress()

    def end(self) -> None:
        """Let the message under way end, and begin no other."""
        self._progress.cancel()
        with self._under_way:
            return

    def deliver(self, progress: Progress) -> Round:
        """Send all that is due; what was under way when a program or a line was cut is found uncertain first."""
        with self._under_way:
            self._progress = progress
            # A gesture that is asked again gives the answers of before: none of these may be given twice.
            return Context().run(self._round, progress)

    def _round(self, progress: Progress) -> Round:
        accounts = self._accounts()
        senders = [account.address for account in accounts]
        has_changed = bool(self._outbox.find_cut())
        halted = None
        sent = 0
        for account in accounts:
            due = self._outbox.next_due([account.address])
            if due is not None and due <= self._clock.now() and not progress.is_cancelled:
                made = _Delivery(self._outbox, account, self._clock, progress, self.pace_s).run()
                sent, has_changed = sent + made.sent, True
                halted = made if made.halt else halted
        if has_changed:
            self._outbox.tell()
        if halted is not None:
            return Round(sent=sent, until=halted.until, halt=halted.halt, said=halted.said)
        lacks = self._outbox.lacks_account(senders)
        return Round(sent=sent, until=self._outbox.next_due(senders), halt=Halt.ACCOUNT if lacks else None)


class _Delivery:
    """All that is due from one address, by one line to its server."""

    def __init__(
        self, outbox: OutboxService, account: Account, clock: Clock, progress: Progress, pace_s: float
    ) -> None:
        self._outbox, self._account, self._clock, self._progress = outbox, account, clock, progress
        self._pace_s = pace_s
        self._sent, self._left = 0, Sent()
        self._ended: Ended | None = None  # what is still to be written down
        self._host = host_at(account.server)
        self._room = self._allowed()

    def _allowed(self) -> int | None:
        """How many messages the host still takes for now; nothing: as many as there are."""
        if self._host is None or not self._host.most:
            return None
        since = self._clock.now() - timedelta(hours=self._host.hours)
        return self._host.most - self._outbox.sent_since(self._account.address, since)

    def run(self) -> Round:
        """Until nothing is due, somebody asks to stop, or the server wants no more."""
        if not self._account.has_password:
            return self._halted(Halt.UNTYPED, 1, self._account.address)
        with self._account.line() as line, closing(self._left), closing(self):
            while not self._progress.is_cancelled:
                began = time.monotonic()
                if self._room is not None and self._sent >= self._room:
                    return self._halted(Halt.LIMIT, 60, self._host.name if self._host else "")
                try:
                    if not line.is_open:
                        self.close()
                        line.open()
                    due = self._outbox.next_message(self._account.address, self._ended)
                    self._ended = None
                    if due is None:
                        break
                    self._send(line, due)
                except LineFault as fault:
                    if fault.fault is not Fault.BUSY or not self._slow_down():
                        halt, minutes = _HALTS.get(fault.fault, (Halt.SERVER, 15))
                        return self._halted(halt, minutes, self._said(halt, fault))
                if time.monotonic() < began + self._pace_s:
                    self.close()
                self._progress.rest(max(began + self._pace_s - time.monotonic(), 0))
        return Round(sent=self._sent)

    def close(self) -> None:
        """Write down how the last message ended; the next one would do so otherwise."""
        if self._ended is not None:
            self._outbox.end(*self._ended)
            self._ended = None

    def _said(self, halt: Halt, fault: LineFault) -> str:
        name = self._host.name if self._host else self._account.server
        return str(refusal_of(self._account, fault)) if halt is Halt.SERVER else name

    def _halted(self, halt: Halt, minutes: int, said: str) -> Round:
        return Round(sent=self._sent, until=self._clock.now() + timedelta(minutes=minutes), halt=halt, said=said)

    def _slow_down(self) -> bool:
        """Take twice as long for each message from now on, within reason."""
        self._pace_s = max(2 * self._pace_s, 1)
        return self._pace_s <= _SLOWEST_S

    def _send(self, line: Line, due: DueMessage) -> None:
        if due.number in self._left:  # from a copy of this file
            self._ended = due.number, MessageState.UNCERTAIN, ""
            return
        try:
            content = mail_bytes(as_mail(due, self._account, self._clock.now()))
            reader = network_address(due.content.address)
        except WrongAddress:
            content = b""
        try:
            answer = line.send(self._account.address, reader, content) if content else Answer(Outcome.REFUSED, MISSPELT)
        except LineFault as fault:
            self._outbox.put_back(due.number, lets_others_pass=fault.fault is Fault.BUSY)
            raise
        if answer.outcome in (Outcome.ACCEPTED, Outcome.UNCERTAIN):
            self._left.add(due.number)
        self._ended = due.number, MessageState(answer.outcome.value), answer.reply
        self._sent += answer.outcome is Outcome.ACCEPTED


def as_mail(due: DueMessage, account: Account | None = None, at: datetime | None = None) -> Mail:
    """A message of the outbox as it leaves from an account, or as a draft."""
    content, leaving = due.content, _("No more letters")
    may_leave = due.kind in _MAY_LEAVE or (due.kind == COPY and f"subject={quote(leaving)}" in content.page)
    return Mail(
        name=content.name,
        email=content.address,
        subject=content.subject,
        text=content.text,
        page=content.page,
        attachments=tuple(
            Attachment(name=each.name, content=each.content, kind=each.media_type) for each in content.files
        ),
        sender=account.address if account else "",
        sender_name=account.name if account else "",
        number=due.number,
        at=at,
        leaving=leaving if may_leave else "",
    )
