"""Decide, from the replies of one delivery run, whether refusals are the recipients' problem or the sender's."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from secretariat.core.structs import Struct
from secretariat.net.smtp_replies import BounceReason, RefusalScope, SmtpRefusal, fingerprint_reply

_MAX_IN_A_ROW = 3


class RefusedEmail(Struct, frozen=True):
    """Hold the ``Message-ID`` of a refused e-mail, the server's reply and its meaning."""

    number: str
    reply: str
    refusal: SmtpRefusal


class RefusalStreak:
    """Track the refusals since the server last accepted an e-mail (docs/design/mail.md#refusals).

    A refusal is in doubt while it may be the sender's problem, and its e-mail then stays queued. The doubt ends when
    the server accepts another e-mail: the same refusal is then believed, so dead addresses cannot block a mailing.

    Attributes:
        in_doubt: The e-mails of this run that stay queued although they were refused, oldest first.
    """

    def __init__(self, deferred_replies: Mapping[str, str], doubted_replies: Collection[str]) -> None:
        """Resume from earlier runs.

        Args:
            deferred_replies: Last reply to each deferred e-mail, by ``Message-ID``.
            doubted_replies: The permanent refusals among these after which no e-mail was accepted.
        """
        self._earlier = {number: fingerprint_reply(reply) for number, reply in deferred_replies.items()}
        self._doubted = set(map(fingerprint_reply, doubted_replies))
        self._identical: list[RefusedEmail] = []
        self.in_doubt: list[RefusedEmail] = []

    @property
    def must_stop(self) -> bool:
        return len(self.in_doubt) >= _MAX_IN_A_ROW

    def is_repeated(self, number: str, reply: str) -> bool:
        """Return whether an e-mail got the same reply in an earlier run."""
        return self._earlier.get(number) == fingerprint_reply(reply)

    def add_acceptance(self) -> None:
        """Note that the server accepted an e-mail, which shows that the sender is not at fault."""
        self._doubted.clear()
        self._identical.clear()
        self.in_doubt.clear()

    def add_refusal(self, email: RefusedEmail) -> bool:
        """Note a refusal and return whether it is in doubt."""
        fingerprint = fingerprint_reply(email.reply)
        reason = email.refusal.reason
        is_confirmed = self.is_repeated(email.number, email.reply) and fingerprint not in self._doubted
        if reason in (BounceReason.HEAVY, BounceReason.MALFORMED):
            return False  # waiting does not make a message smaller or mend an address
        if is_confirmed and reason is not BounceReason.LIMIT:
            return False

        if self._identical and fingerprint_reply(self._identical[0].reply) != fingerprint:
            self._identical.clear()
        self._identical.append(email)

        if len(self._identical) >= _MAX_IN_A_ROW:
            self.in_doubt += [other for other in self._identical if other not in self.in_doubt]
        elif email.refusal.scope is RefusalScope.SENDER or fingerprint in self._doubted:
            self.in_doubt.append(email)
        return email in self.in_doubt
