"""Classify SMTP replies by status code (RFC 3463) and common phrases, and schedule retries."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

from secretariat.features.mail.rules import BounceReason

BAD_ADDRESS_REPLY, TOO_LARGE_REPLY = "553 5.1.3", "552 5.3.4"
"""Simulated server replies for failures detected before sending."""

_BOUNCE_PATTERNS = (
    (BounceReason.FULL, r"\d\.2\.2|full|pleine|over ?quota|quota exceeded|exceeded storage"),
    (BounceReason.HEAVY, r"\d\.3\.4|\d\.2\.3|too (large|big)|size limit|exceeds? .*size"),
    (BounceReason.BLOCKED, r"\d\.7\.\d|spam|block|blacklist|denied|policy|reputation"),
    (
        BounceReason.UNKNOWN,
        r"\d\.1\.\d|\d\.2\.1|\d\.4\.4|unknown|no such|not exist|invalid|not found|unavailable|disabled|^55[01]\b",
    ),
)
_RECIPIENT = "(user|recipient|mailbox|account)"
_NO_RECIPIENT = re.compile(
    rf"\b5\.1\.(1|2|6|10)\b|(unknown|no such) {_RECIPIENT}|{_RECIPIENT}\s+(is )?(unknown|not found|does not exist)",
    re.IGNORECASE,
)
_SENDER_OR_TEMPORARY = re.compile(
    r"sender|[eé]metteur|exp[eé]diteur|\b(helo|ehlo|client host)\b|\brelay(?! recipient)|\b4\.\d\.\d", re.IGNORECASE
)
# A quoted address is not part of the reason: fuller@… is no full mailbox, and 5.1.1.20 is no status code.
_ADDRESS = re.compile(r"[\w.+-]{1,64}@[\w.-]+|\b\d{1,3}(\.\d{1,3}){3}\b")
_RETRY_DELAYS = (timedelta(minutes=15), timedelta(hours=1), timedelta(hours=4), *[timedelta(days=1)] * 5)


def classify_bounce(reply: str) -> BounceReason:
    """Return the bounce reason that an SMTP reply indicates."""
    reason = _ADDRESS.sub("", reply)
    return next(
        (bounce_reason for bounce_reason, pattern in _BOUNCE_PATTERNS if re.search(pattern, reason, re.IGNORECASE)),
        BounceReason.OTHER,
    )


def is_unknown_recipient_reply(reply: str) -> bool:
    """Return whether an SMTP reply is a permanent failure clearly due to a nonexistent recipient."""
    reason = _ADDRESS.sub("", reply)
    return (
        reply.startswith("5")
        and classify_bounce(reply) is BounceReason.UNKNOWN
        and _NO_RECIPIENT.search(reason) is not None
        and _SENDER_OR_TEMPORARY.search(reason) is None
    )


def compute_retry_time(attempts: int, now: datetime) -> datetime | None:
    """Return when to retry a deferred e-mail after this many attempts, or None to give up."""
    return now + _RETRY_DELAYS[attempts - 1] if attempts <= len(_RETRY_DELAYS) else None
