"""Who hosts mailboxes, and how each of them wants to be spoken to.

After Thunderbird's table of March 2026 and what the hosts tell of their limits.
"""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.i18n import N_, Labelled


class Encryption(Labelled):
    """When the line becomes unreadable for others; it always does before the password."""

    TLS = "tls", N_("From the first word (TLS)")
    STARTTLS = "starttls", N_("After the greeting (STARTTLS)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Provider:
    """One host: its own ``domains``, and the ends of the names of the servers that take mail for other domains.

    It takes ``most`` e-mails from one address in so many ``hours``; nothing: as many as there are.
    """

    name: str
    server: str
    port: int = 465
    encryption: Encryption = Encryption.TLS
    domains: tuple[str, ...] = ()
    exchangers: tuple[str, ...] = ()
    names_box_only: bool = False
    wants_app_password: bool = False
    wants_sign_in: bool = False
    most: int = 0
    hours: int = 1

    def username_of(self, address: str) -> str:
        """What the host calls the owner of a mailbox: his address, or what stands before the @."""
        return address.partition("@")[0] if self.names_box_only else address


PROVIDERS = (
    Provider(name="Orange", server="smtp.orange.fr", domains=("orange.fr", "wanadoo.fr")),
    Provider(name="OVHcloud", server="ssl0.ovh.net", exchangers=("ovh.net",), most=200),
    Provider(
        name="Google",
        server="smtp.gmail.com",
        domains=("gmail.com", "googlemail.com"),
        wants_app_password=True,
        exchangers=("google.com", "googlemail.com"),
        most=500,
        hours=24,
    ),
    Provider(
        name="Microsoft 365",
        server="smtp.office365.com",
        port=587,
        encryption=Encryption.STARTTLS,
        wants_sign_in=True,
        domains=("outlook.com", "outlook.fr", "hotmail.com", "hotmail.fr", "live.com", "live.fr", "msn.com"),
        exchangers=("outlook.com",),
    ),
    Provider(name="Free", server="smtp.free.fr", domains=("free.fr",), names_box_only=True),
    Provider(name="La Poste", server="smtp.laposte.net", domains=("laposte.net",), names_box_only=True),
    Provider(name="IONOS", server="smtp.ionos.fr", exchangers=("ionos.fr", "kundenserver.de")),
    Provider(name="SFR", server="smtp.sfr.fr", domains=("sfr.fr", "neuf.fr", "cegetel.net")),
    Provider(name="Gandi", server="mail.gandi.net", exchangers=("gandi.net",)),
)


def host_of(domain: str) -> Provider | None:
    """Who hosts all the mailboxes of a domain of his own."""
    return next((each for each in PROVIDERS if domain in each.domains), None)


def host_behind(exchanger: str) -> Provider | None:
    """Who hosts a domain whose mail is taken by this server."""
    name = f".{exchanger.rstrip('.').lower()}"
    return next((each for each in PROVIDERS if any(name.endswith(f".{end}") for end in each.exchangers)), None)


def host_at(server: str) -> Provider | None:
    """Whose outgoing server this is."""
    return next((each for each in PROVIDERS if each.server == server.lower()), None)
