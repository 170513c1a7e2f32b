"""Describe the known mail providers, and classify the replies of mail servers."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timedelta

from secretariat.core.i18n import N_, TextChoices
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


class Encryption(TextChoices):
    """Encryption of the SMTP connection, which always starts before the password is sent."""

    TLS = "tls", N_("From the first word (TLS)")
    STARTTLS = "starttls", N_("After the greeting (STARTTLS)")


@dataclass(frozen=True, slots=True, kw_only=True)
class MailProvider:
    """Hold the SMTP settings of an e-mail provider.

    ``domains`` are its own domains; ``exchangers`` are the suffixes of its MX servers for hosted domains. An address
    may send ``max_emails`` e-mails within ``hours``; 0 means no limit.
    """

    name: str
    server: str
    port: int = 465
    encryption: Encryption = Encryption.TLS
    domains: tuple[str, ...] = ()
    exchangers: tuple[str, ...] = ()
    logs_in_with_local_part: bool = False
    wants_app_password: bool = False
    wants_sign_in: bool = False
    max_emails: int = 0
    hours: int = 1

    def derive_username(self, address: str) -> str:
        """Return the login name of a mailbox: the full address, or the part before the @."""
        return address.partition("@")[0] if self.logs_in_with_local_part else address


PROVIDERS = (
    MailProvider(name="Orange", server="smtp.orange.fr", domains=("orange.fr", "wanadoo.fr")),
    MailProvider(name="OVHcloud", server="ssl0.ovh.net", exchangers=("ovh.net",), max_emails=200),
    MailProvider(
        name="Google",
        server="smtp.gmail.com",
        domains=("gmail.com", "googlemail.com"),
        wants_app_password=True,
        exchangers=("google.com", "googlemail.com"),
        max_emails=500,
        hours=24,
    ),
    MailProvider(
        name="Microsoft 365",
        server="smtp.office365.com",
        port=587,
        encryption=Encryption.STARTTLS,
        wants_sign_in=True,
        domains=("outlook.com", "outlook.fr", "hotmail.com", "hotmail.fr", "live.com", "live.fr", "msn.com"),
        exchangers=("outlook.com",),
    ),
    MailProvider(name="Free", server="smtp.free.fr", domains=("free.fr",), logs_in_with_local_part=True),
    MailProvider(name="La Poste", server="smtp.laposte.net", domains=("laposte.net",), logs_in_with_local_part=True),
    MailProvider(name="IONOS", server="smtp.ionos.fr", exchangers=("ionos.fr", "kundenserver.de")),
    MailProvider(name="SFR", server="smtp.sfr.fr", domains=("sfr.fr", "neuf.fr", "cegetel.net")),
    MailProvider(name="Gandi", server="mail.gandi.net", exchangers=("gandi.net",)),
)


def find_provider_by_domain(domain: str) -> MailProvider | None:
    """Return the e-mail provider that owns the domain, or None."""
    return next((provider for provider in PROVIDERS if domain in provider.domains), None)


def find_provider_by_mx(exchanger: str) -> MailProvider | None:
    """Return the e-mail provider that runs the given MX server, or None."""
    name = f".{exchanger.rstrip('.').lower()}"
    return next(
        (provider for provider in PROVIDERS if any(name.endswith(f".{end}") for end in provider.exchangers)), None
    )


def find_provider_by_smtp_server(server: str) -> MailProvider | None:
    """Return the e-mail provider that runs the given outgoing server, or None."""
    return next((provider for provider in PROVIDERS if provider.server == server.lower()), None)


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
