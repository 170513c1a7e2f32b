"""What servers answer, read by their codes (RFC 3463) and, where these say little, by their usual words."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

from secretariat.mailing.rules import Trouble

MISSPELT, TOO_HEAVY = "553 5.1.3", "552 5.3.4"
"""What a server would answer: said before anything leaves."""

_TROUBLES = (
    (Trouble.FULL, r"\d\.2\.2|full|pleine|over ?quota|quota exceeded|exceeded storage"),
    (Trouble.HEAVY, r"\d\.3\.4|\d\.2\.3|too (large|big)|size limit|exceeds? .*size"),
    (Trouble.BLOCKED, r"\d\.7\.\d|spam|block|blacklist|denied|policy|reputation"),
    (
        Trouble.UNKNOWN,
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
_PAUSES = (timedelta(minutes=15), timedelta(hours=1), timedelta(hours=4), *[timedelta(days=1)] * 5)


def trouble_of(reply: str) -> Trouble:
    """The kind of trouble that a reply tells."""
    reason = _ADDRESS.sub("", reply)
    return next((each for each, words in _TROUBLES if re.search(words, reason, re.IGNORECASE)), Trouble.OTHER)


def is_dead(reply: str) -> bool:
    """Return whether a reply is a permanent refusal that clearly says that the recipient does not exist."""
    reason = _ADDRESS.sub("", reply)
    return (
        reply.startswith("5")
        and trouble_of(reply) is Trouble.UNKNOWN
        and _NO_RECIPIENT.search(reason) is not None
        and _SENDER_OR_TEMPORARY.search(reason) is None
    )


def next_attempt(attempts: int, now: datetime) -> datetime | None:
    """When a server that asked for patience is asked again, after so many attempts; nothing: it had its time."""
    return now + _PAUSES[attempts - 1] if attempts <= len(_PAUSES) else None
