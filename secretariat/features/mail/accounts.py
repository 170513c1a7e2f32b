"""Define the association's mail accounts; their passwords go in the system keyring."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING
from urllib.parse import quote

from secretariat.core.credentials import get_password
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct, set_frozen_field
from secretariat.features.mail.rules.smtp import (
    BREVO,
    DEFAULT_PORT,
    INFOMANIAK,
    MICROSOFT_365,
    OUTLOOK_COM,
    SMTP_PACE_S,
    Encryption,
    MailProvider,
    find_provider_by_domain,
    find_provider_by_smtp_server,
)
from secretariat.net.imap_mailbox_reader import ImapMailbox
from secretariat.net.smtp_client import SmtpConnection

if TYPE_CHECKING:
    from secretariat.net.graph_client import GraphConnection
    from secretariat.net.microsoft_sign_in import MicrosoftSignIn


DEFAULT_CLIENT_ID = ""
"""Client id proposed for Microsoft accounts. A distributor may register one; never use another program's."""
_CLIENT_ID = re.compile(r"[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}", re.ASCII)


class MailAccount(Struct, frozen=True, kw_only=True):
    """Hold a sender address and its SMTP server, without the password.

    Bounces are read from the ``incoming`` server, if the owner allows it. An account with a ``client_id`` signs in with
    Microsoft and sends through Graph; its ``server`` then only tells a work mailbox from a personal one.
    """

    address: str
    name: str = ""
    server: str
    port: int = DEFAULT_PORT
    encryption: Encryption = Encryption.TLS
    username: str = ""
    incoming: str = ""
    reply_to: str = ""
    client_id: str = ""
    has_paid_plan: bool = False  # with Brevo, which then sets no daily limit

    def __post_init__(self) -> None:
        set_frozen_field(self, "encryption", Encryption(self.encryption))

    @property
    def keyring_key(self) -> str:
        """Return the URL under which the keyring stores the password."""
        return f"smtp://{quote(self.username or self.address, safe='')}@{self.server}"

    @property
    def provider(self) -> MailProvider | None:
        """Return who runs the outgoing server, with the limit that applies to this account; None if it is unknown."""
        provider = find_provider_by_smtp_server(self.server)
        return replace(BREVO, max_emails=0) if provider is BREVO and self.has_paid_plan else provider

    @property
    def uses_microsoft(self) -> bool:
        """Return whether the account signs in with Microsoft and sends through Graph, rather than through SMTP."""
        return bool(self.client_id)

    @property
    def has_credentials(self) -> bool:
        """Return whether the password is stored or was entered during this session, or the user is signed in."""
        if self.uses_microsoft:
            return self.create_sign_in().is_signed_in
        return bool(get_password(self.keyring_key))

    @property
    def pace_s(self) -> float:
        """Return the usual number of seconds between two e-mails."""
        if not self.uses_microsoft:
            return SMTP_PACE_S
        from secretariat.net.graph_client import INTERVAL_S

        return INTERVAL_S

    @property
    def is_personal(self) -> bool:
        """Return whether this is a Hotmail, Outlook.com or Live mailbox."""
        by_domain = find_provider_by_domain(extract_domain(self.address))
        return OUTLOOK_COM in (by_domain, find_provider_by_smtp_server(self.server))

    def create_sign_in(self) -> MicrosoftSignIn:
        from secretariat.net.microsoft_sign_in import MicrosoftSignIn

        return MicrosoftSignIn(self.address, self.client_id, is_personal=self.is_personal)

    def create_connection(self) -> SmtpConnection | GraphConnection:
        """Create an unopened connection of the kind that this account sends through."""
        if not self.uses_microsoft:
            return self.create_smtp_connection()
        from secretariat.net.graph_client import GraphConnection

        return GraphConnection(self.address, self.create_sign_in())

    def create_smtp_connection(self, password: str | None = None) -> SmtpConnection:
        """Create an unopened SMTP connection, with the stored password unless one is given."""
        return SmtpConnection(
            self.server,
            self.port,
            is_wrapped=self.encryption is Encryption.TLS,
            username=self.username or self.address,
            password=self._resolve_password(password),
        )

    def create_mailbox(self, password: str | None = None) -> ImapMailbox:
        """Create an unopened IMAP mailbox, with the stored password unless one is given."""
        return ImapMailbox(
            self.incoming, username=self.username or self.address, password=self._resolve_password(password)
        )

    def _resolve_password(self, typed: str | None) -> str:
        return (get_password(self.keyring_key) or "") if typed is None else typed


def extract_domain(address: str) -> str:
    return address.rpartition("@")[2].lower()


def parse_client_id(text: str) -> str:
    """Return a pasted Microsoft client id in its usual form. Raises ``UserError``."""
    client_id = text.strip().strip("{}").lower()
    if not _CLIENT_ID.fullmatch(client_id):
        raise UserError(N_("An application ID has 36 characters, with four hyphens. Copy it again from Microsoft."))
    return client_id


def choose_client_id(accounts: Sequence[MailAccount]) -> str:
    """Return the client id to propose for a new Microsoft account; empty if there is none yet."""
    return next((account.client_id for account in accounts if account.uses_microsoft), DEFAULT_CLIENT_ID)


def build_microsoft_account(
    address: str, provider: MailProvider | None, *, client_id: str, name: str, reply_to: str
) -> MailAccount:
    """Build an account that signs in with Microsoft. Raises ``UserError`` for a malformed client id."""
    microsoft = OUTLOOK_COM if provider is OUTLOOK_COM else MICROSOFT_365
    return MailAccount(
        address=address,
        name=name,
        server=microsoft.server,
        port=microsoft.port,
        encryption=microsoft.encryption,
        reply_to=reply_to,
        client_id=parse_client_id(client_id),
    )


def build_relay_account(address: str, relay: MailProvider, *, login: str, name: str, reply_to: str) -> MailAccount:
    """Build an account that sends through a relay; replies go to ``address`` unless ``reply_to`` is given.

    Infomaniak only sends from its own addresses, so there the login becomes the sender.
    """
    return MailAccount(
        address=login if relay is INFOMANIAK else address,
        name=name,
        server=relay.server,
        port=relay.port,
        encryption=relay.encryption,
        username=login,
        reply_to=reply_to or address,
    )


def get_keyring_label() -> str:
    """Return the name of this computer's password store as an ``N_`` message; empty if it has none."""
    import keyring

    backend = type(keyring.get_keyring()).__module__.rpartition(".")[2].lower()
    return {"windows": N_("Windows"), "macos": N_("macOS"), "fail": "", "null": ""}.get(backend, N_("your session"))
