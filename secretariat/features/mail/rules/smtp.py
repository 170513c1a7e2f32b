"""Describe the known mail providers, and when deferred e-mails are tried again."""

from __future__ import annotations

from datetime import datetime, timedelta

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.structs import Struct

DEFAULT_PORT = 465
SMTP_PACE_S = 1.0
MICROSOFT_MAX_BYTES = 2 * 1024 * 1024
"""Largest e-mail for Graph, which takes requests of 4 MB in which attachments are encoded in base64 twice."""
_RETRY_DELAYS = (timedelta(minutes=15), timedelta(hours=1), timedelta(hours=4), *[timedelta(days=1)] * 5)


class Encryption(TextChoices):
    """Encryption of the SMTP connection, which always starts before the password is sent."""

    TLS = "tls", N_("SSL/TLS")
    STARTTLS = "starttls", N_("STARTTLS")


class MailProvider(Struct, frozen=True, kw_only=True):
    """Hold the SMTP settings of an e-mail provider.

    ``domains`` are its own domains; ``exchangers`` are the suffixes of its MX servers for hosted domains. An address
    may send ``max_emails`` e-mails within ``hours``; 0 means no limit.
    """

    name: str
    server: str
    port: int = DEFAULT_PORT
    encryption: Encryption = Encryption.TLS
    domains: tuple[str, ...] = ()
    exchangers: tuple[str, ...] = ()
    logs_in_with_local_part: bool = False
    wants_app_password: bool = False
    wants_sign_in: bool = False
    is_personal: bool = False  # its mailboxes have no administrator
    max_emails: int = 0
    hours: int = 1

    def derive_username(self, address: str) -> str:
        """Return the login name of a mailbox: the full address, or the part before the @."""
        return address.partition("@")[0] if self.logs_in_with_local_part else address


OUTLOOK_COM = MailProvider(
    name="Outlook.com",
    server="smtp-mail.outlook.com",
    port=587,
    encryption=Encryption.STARTTLS,
    wants_sign_in=True,
    is_personal=True,
    domains=(
        "msn.com",
        *(f"{name}.{ending}" for name in ("outlook", "hotmail", "live") for ending in ("com", "fr", "be")),
    ),
    exchangers=("olc.protection.outlook.com",),
)
MICROSOFT_365 = MailProvider(
    name="Microsoft 365",
    server="smtp.office365.com",
    port=587,
    encryption=Encryption.STARTTLS,
    wants_sign_in=True,
    exchangers=("outlook.com", "mx.microsoft"),
)
# Beyond the limit of its free plan, Brevo accepts e-mails but delays or drops them.
BREVO = MailProvider(
    name="Brevo", server="smtp-relay.brevo.com", port=587, encryption=Encryption.STARTTLS, max_emails=300, hours=24
)
YAHOO = MailProvider(
    name="Yahoo",
    server="smtp.mail.yahoo.com",
    domains=("yahoo.fr", "yahoo.com", "ymail.com", "rocketmail.com"),
    wants_app_password=True,
)
INFOMANIAK = MailProvider(
    name="Infomaniak",
    server="mail.infomaniak.com",
    domains=("ik.me", "ikmail.com", "etik.com"),
    exchangers=("infomaniak.ch", "infomaniak.com"),
)
RELAYS = {"brevo": BREVO, "infomaniak": INFOMANIAK}
"""Providers that send for an address hosted elsewhere, by their name on the command line."""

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
    OUTLOOK_COM,  # first, because its MX servers also end like those of Microsoft 365
    MICROSOFT_365,
    BREVO,
    INFOMANIAK,
    YAHOO,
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
    for provider in PROVIDERS:
        if any(name.endswith(f".{suffix}") for suffix in provider.exchangers):
            return provider
    return None


def find_provider_by_smtp_server(server: str) -> MailProvider | None:
    """Return the e-mail provider that runs the given outgoing server, or None."""
    return next((provider for provider in PROVIDERS if provider.server == server.lower()), None)


def compute_retry_time(attempts: int, now: datetime) -> datetime | None:
    """Return when to retry a deferred e-mail after this many attempts, or None to give up."""
    return now + _RETRY_DELAYS[attempts - 1] if attempts <= len(_RETRY_DELAYS) else None
