"""What servers answer, read by their codes (RFC 3463) and, where these say little, by their usual words."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

from secretariat.mailing.rules import Trouble

MISSPELT, TOO_HEAVY = "553 5.1.3", "552 5.3.4"
"""What a server would answer: said before anything leaves."""

_TROUBLES = (
    (Trouble.FULL, r"\d\.2\.2|full|over ?quota|quota exceeded|exceeded storage"),
    (Trouble.HEAVY, r"\d\.3\.4|\d\.2\.3|too (large|big)|size limit|exceeds? .*size"),
    (Trouble.BLOCKED, r"\d\.7\.\d|spam|block|blacklist|denied|policy|reputation"),
    (
        Trouble.UNKNOWN,
        r"\d\.1\.\d|\d\.2\.1|\d\.4\.4|unknown|no such|not exist|invalid|not found|unavailable|disabled|^55[01]\b",
    ),
)
_DEAD = re.compile(r"\b5\.1\.(1|2|3|6|10)\b|\b5\.2\.1\b|unknown|no such|not exist|not found", re.IGNORECASE)
_PAUSES = (timedelta(minutes=15), timedelta(hours=1), timedelta(hours=4), *[timedelta(days=1)] * 5)


def trouble_of(reply: str) -> Trouble:
    """The kind of trouble that a reply tells."""
    return next((each for each, words in _TROUBLES if re.search(words, reply, re.IGNORECASE)), Trouble.OTHER)


def is_dead(reply: str) -> bool:
    """Whether a reply says for good that the reader's address does not exist; what blames the sender does not."""
    return reply.startswith("5") and bool(_DEAD.search(reply)) and not re.search("sender|relay", reply, re.IGNORECASE)


def next_attempt(attempts: int, now: datetime) -> datetime | None:
    """When a server that asked for patience is asked again, after so many attempts; nothing: it had its time."""
    return now + _PAUSES[attempts - 1] if attempts <= len(_PAUSES) else None
