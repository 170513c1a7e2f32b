"""Send the e-mails that are due from this workstation, one at a time."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing
from contextvars import Context
from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING

from secretariat.core.clock import Clock
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.features.mail.account_errors import build_account_error
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.outbox_email import build_outbox_mail
from secretariat.features.mail.refusal_streak import RefusedEmail
from secretariat.features.mail.rows import ClaimedEmail, DeliveryResult, UndeliveredEmail
from secretariat.features.mail.rules.message_states import MessageState, SendingHaltReason
from secretariat.features.mail.rules.smtp import SMTP_PACE_S
from secretariat.features.mail.sent_mail_log import SentMailLog
from secretariat.features.mail.service.outbox import OutboxService
from secretariat.features.mail.service.send_attempts import SendOutcome
from secretariat.formats.eml_writer import (
    InvalidMailAddressError,
    build_eml_bytes,
    to_ascii_address,
)
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault, SmtpOutcome, SmtpResult
from secretariat.net.smtp_client import SmtpConnection
from secretariat.net.smtp_replies import BAD_ADDRESS_REPLY, BounceReason, classify_reply

if TYPE_CHECKING:
    from secretariat.net.graph_client import GraphConnection

logger = logging.getLogger(__name__)


_SHORT_PAUSE_MINUTES = 1
_PAUSE_MINUTES = 15
_LONG_PAUSE_MINUTES = 60
_HALTS = {
    MailConnectionFault.UNREACHABLE: (SendingHaltReason.NETWORK, _SHORT_PAUSE_MINUTES),
    MailConnectionFault.PASSWORD: (SendingHaltReason.PASSWORD, _LONG_PAUSE_MINUTES),
    MailConnectionFault.SIGN_IN: (SendingHaltReason.SIGN_IN, _LONG_PAUSE_MINUTES),
    MailConnectionFault.BUSY: (SendingHaltReason.LIMIT, _PAUSE_MINUTES),
}
"""By connection fault, the reason for pausing delivery and the minutes before the next attempt."""
_MAX_PACE_S = 60


class MailSender:
    """Send queued e-mails, one run at a time and one message every ``pace_s`` seconds.

    Slows down when the server reports a rate limit.
    """

    pace_s = SMTP_PACE_S

    def __init__(self, outbox: OutboxService, accounts: Callable[[], Sequence[MailAccount]], clock: Clock) -> None:
        self._outbox = outbox
        self._accounts = accounts
        self._clock = clock
        self._lock = threading.Lock()
        self._progress = Progress()

    def stop(self) -> None:
        """Stop sending, and wait for the current message to finish."""
        self._progress.cancel()
        with self._lock:
            return

    def deliver(self, progress: Progress) -> DeliveryResult:
        """Send all due e-mails, after marking as uncertain those interrupted by a crash or a disconnection."""
        with self._lock:
            self._progress = progress
            # Use a fresh context: a retried operation replays earlier results, which would send messages twice.
            return Context().run(self._deliver_all_accounts, progress)

    def _deliver_all_accounts(self, progress: Progress) -> DeliveryResult:
        accounts = self._accounts()
        senders = [account.address for account in accounts]
        has_changed = bool(self._outbox.mark_interrupted_uncertain())

        halted = None
        sent = 0
        undelivered = tuple[UndeliveredEmail, ...]()
        for account in accounts:
            due_at = self._outbox.find_next_due_time([account.address])
            if due_at is None or due_at > self._clock.now() or progress.is_cancelled:
                continue

            result = _AccountDelivery(self._outbox, account, self._clock, progress, self.pace_s).run()
            logger.info(
                "sent e-mails: accepted=%d undelivered=%d halt=%s", result.sent, len(result.undelivered), result.halt
            )
            has_changed = True
            sent += result.sent
            undelivered += result.undelivered
            if result.halt:
                halted = result

        if has_changed:
            self._outbox.finish_delivery_run()
        if halted is not None:
            return replace(halted, sent=sent, undelivered=undelivered)

        lacks_account = self._outbox.is_sender_account_missing(senders)
        return DeliveryResult(
            sent=sent,
            until=self._outbox.find_next_due_time(senders),
            halt=SendingHaltReason.ACCOUNT if lacks_account else None,
            undelivered=undelivered,
        )


class _AccountDelivery:
    """Send all due e-mails of one account over one SMTP connection."""

    def __init__(
        self, outbox: OutboxService, account: MailAccount, clock: Clock, progress: Progress, pace_s: float
    ) -> None:
        self._outbox = outbox
        self._account = account
        self._clock = clock
        self._progress = progress
        self._pace_s = pace_s
        self._sent_count = 0
        self._sent_log = SentMailLog()
        self._pending_result: SendOutcome | None = None  # outcome of the last message, not saved yet
        self._provider = account.provider
        self._quota = self._compute_quota()
        self._refusals = outbox.load_refusal_streak(account.address)
        self._undelivered: list[UndeliveredEmail] = []

    def _compute_quota(self) -> int | None:
        """Return how many more messages the mail provider accepts for now, or None if there is no limit."""
        if self._provider is None or not self._provider.max_emails:
            return None
        since = self._clock.now() - timedelta(hours=self._provider.hours)
        return self._provider.max_emails - self._outbox.count_sent_since(self._account.address, since)

    def run(self) -> DeliveryResult:
        """Send until nothing is due, the run is cancelled, or the server accepts no more."""
        if not self._account.has_credentials:
            halt = SendingHaltReason.SIGN_IN if self._account.uses_microsoft else SendingHaltReason.UNTYPED
            return self._build_halted_result(halt, _SHORT_PAUSE_MINUTES, self._account.address)

        with self._account.create_connection() as connection, closing(self._sent_log), ExitStack() as on_exit:
            on_exit.callback(self._save_pending_result)
            if halted := self._send_due_emails(connection):
                return halted

        in_doubt = self._refusals.in_doubt
        if not self._refusals.must_stop:  # one or two refusals among accepted e-mails are deferred like any other
            in_doubt = [email for email in in_doubt if not self._outbox.has_accepted_others(email.number)]
        if in_doubt:
            self._outbox.keep_queued(in_doubt)
            return self._build_refused_result(in_doubt[-1].reply)
        return DeliveryResult(sent=self._sent_count, undelivered=tuple(self._undelivered))

    def _send_due_emails(self, connection: SmtpConnection | GraphConnection) -> DeliveryResult | None:
        """Send e-mails one by one. Returns a result only if a limit or a connection fault halts the run."""
        while not self._progress.is_cancelled:
            # Microsoft sets its own delay between e-mails. A short one is waited out, and a long one ends the run.
            if delay_s := connection.delay_s:
                self._save_pending_result()
                due_at = self._outbox.find_next_due_time([self._account.address])
                if due_at is None or due_at > self._clock.now():
                    return None
                if delay_s >= _MAX_PACE_S:
                    return self._build_halted_result(
                        SendingHaltReason.LIMIT, delay_s / 60, _describe_limit("Microsoft")
                    )
                self._progress.sleep(delay_s)
                continue

            began = time.monotonic()
            if self._quota is not None and self._sent_count >= self._quota:
                detail = _describe_limit(self._provider_name)
                return self._build_halted_result(SendingHaltReason.LIMIT, _LONG_PAUSE_MINUTES, detail)

            try:
                email = self._claim_next_email(connection)
                if email is None:
                    return None
                self._send(connection, email)
                if self._refusals.must_stop:
                    return None
            except MailConnectionError as fault:
                logger.info("the mail connection failed: %s", fault.fault, exc_info=True)
                if fault.fault is MailConnectionFault.THROTTLED:  # the next turn waits for ``connection.delay_s``
                    continue
                if halted := self._handle_fault(fault):
                    return halted

            self._wait_until(began + self._pace_s)
        return None

    def _claim_next_email(self, connection: SmtpConnection | GraphConnection) -> ClaimedEmail | None:
        """Open the connection if needed, then save the last outcome and claim the next e-mail, if any is due."""
        if not connection.is_open:
            self._save_pending_result()
            connection.open()
        email = self._outbox.claim_next_email(self._account.address, self._pending_result)
        self._pending_result = None
        return email

    def _handle_fault(self, fault: MailConnectionError) -> DeliveryResult | None:
        """Return the result of a run that a connection fault halts, or slow down and return None."""
        if fault.fault is MailConnectionFault.SENDER and self._account.uses_microsoft:
            advice = str(build_account_error(self._account, fault))
            halted = self._build_halted_result(SendingHaltReason.SERVER, _PAUSE_MINUTES, advice)
            return replace(halted, is_sender_refused=True)
        if fault.fault is MailConnectionFault.SENDER and fault.reply:
            return self._build_refused_result(fault.reply)

        if fault.fault is MailConnectionFault.BUSY:
            self._pace_s = max(2 * self._pace_s, 1)
            if self._pace_s <= _MAX_PACE_S:
                return None

        halt, minutes = _HALTS.get(fault.fault, (SendingHaltReason.SERVER, _PAUSE_MINUTES))
        return self._build_halted_result(halt, minutes, self._format_halt_detail(halt, fault))

    def _wait_until(self, monotonic_time: float) -> None:
        """Sleep until the next e-mail may leave, after saving the last outcome if there is time to wait."""
        if time.monotonic() < monotonic_time:
            self._save_pending_result()
        self._progress.sleep(max(monotonic_time - time.monotonic(), 0))

    @property
    def _provider_name(self) -> str:
        return self._provider.name if self._provider else self._account.server

    def _save_pending_result(self) -> None:
        """Save the outcome of the last message, which is otherwise saved when the next one is fetched."""
        if self._pending_result is not None:
            self._outbox.record_outcome(*self._pending_result)
            self._pending_result = None

    def _format_halt_detail(self, halt: SendingHaltReason, fault: MailConnectionError) -> str:
        if halt is SendingHaltReason.SIGN_IN:
            return self._account.address
        if halt is SendingHaltReason.LIMIT and fault.reply:
            return self._quote_server(fault.reply)
        if halt is SendingHaltReason.SERVER:
            return str(build_account_error(self._account, fault))
        return self._provider_name

    def _quote_server(self, reply: str) -> str:
        return _("{name} answers: “{reply}”", name=self._provider_name, reply=reply)

    def _build_refused_result(self, reply: str) -> DeliveryResult:
        """Build the result of a run that stops because the server refuses the sender."""
        is_limit = classify_reply(reply).reason is BounceReason.LIMIT
        halt = SendingHaltReason.LIMIT if is_limit else SendingHaltReason.SERVER
        halted = self._build_halted_result(halt, _PAUSE_MINUTES, self._quote_server(reply))
        return replace(halted, is_sender_refused=True)

    def _build_halted_result(self, halt: SendingHaltReason, minutes: float, detail: str) -> DeliveryResult:
        return DeliveryResult(
            sent=self._sent_count,
            until=self._clock.now() + timedelta(minutes=minutes),
            halt=halt,
            halt_detail=detail,
            undelivered=tuple(self._undelivered),
        )

    def _send(self, connection: SmtpConnection | GraphConnection, claimed: ClaimedEmail) -> None:
        if claimed.number in self._sent_log:  # already sent from a copy of this file
            self._pending_result = SendOutcome(claimed.number, MessageState.UNCERTAIN, "")
            return

        content: bytes | None
        try:
            content = build_eml_bytes(build_outbox_mail(claimed, self._account, self._clock.now()))
            recipient = to_ascii_address(claimed.content.address)
        except InvalidMailAddressError:
            content = None

        # Logged first: after a crash, a colleague's copy may replace the file that holds the claim.
        self._sent_log.add(claimed.number)
        try:
            if content is None:
                answer = SmtpResult(SmtpOutcome.REFUSED, BAD_ADDRESS_REPLY)
            else:
                answer = connection.send(self._account.address, recipient, content)
        except MailConnectionError as fault:
            self._sent_log.discard(claimed.number)
            self._requeue(claimed.number, fault)
            raise

        # An uncertain e-mail may have left, so it stays in the log.
        if answer.outcome not in (SmtpOutcome.ACCEPTED, SmtpOutcome.UNCERTAIN):
            self._sent_log.discard(claimed.number)
        self._pending_result = SendOutcome(claimed.number, self._record_answer(claimed, answer), answer.reply)

    def _requeue(self, number: str, fault: MailConnectionError) -> None:
        """Put back in the queue an e-mail that a connection fault kept from leaving.

        This counts as an attempt only if a busy server puts the same e-mail off again, although it accepted others.
        """
        if fault.fault is not MailConnectionFault.BUSY:
            self._outbox.requeue(number)
        elif self._refusals.is_repeated(number, fault.reply) and self._outbox.has_accepted_others(number):
            self._outbox.record_outcome(number, MessageState.LATER, fault.reply)
        else:
            self._outbox.requeue(number, defer=True, reply=fault.reply)

    def _record_answer(self, claimed: ClaimedEmail, answer: SmtpResult) -> MessageState:
        """Count the server's answer to an e-mail, and return the state that it gives to the e-mail."""
        if answer.outcome is SmtpOutcome.ACCEPTED:
            self._sent_count += 1
            self._refusals.add_acceptance()
            return MessageState.ACCEPTED

        logger.info("an e-mail was not accepted: outcome=%s step=%s code=%s", answer.outcome, answer.step, answer.code)
        content = claimed.content
        self._undelivered.append(UndeliveredEmail(name=content.name, address=content.address, reply=answer.reply))
        if answer.outcome is not SmtpOutcome.UNCERTAIN and answer.reply:
            refusal = classify_reply(answer.reply, answer.step, sender=self._account.address, recipient=content.address)
            is_in_doubt = self._refusals.add_refusal(RefusedEmail(claimed.number, answer.reply, refusal))
            if is_in_doubt:
                return MessageState.LATER
        return MessageState(answer.outcome.value)


def _describe_limit(provider: str) -> str:
    return _("This limit is set by {name}.", name=provider)
