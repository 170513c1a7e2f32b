"""Discover and test the association's mail accounts; passwords go in the system keyring."""

from __future__ import annotations

import logging
import re
import socket
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import product
from typing import TYPE_CHECKING
from urllib.parse import quote

from secretariat.core.clock import SystemClock
from secretariat.core.credentials import get_password
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices, _, document_language
from secretariat.core.progress import Progress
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
    find_provider_by_mx,
    find_provider_by_smtp_server,
)
from secretariat.formats.eml_writer import ComposedMail, build_eml_bytes, generate_message_id
from secretariat.net.imap_mailbox_reader import PORT, ImapMailbox
from secretariat.net.smtp_client import MailConnectionError, MailConnectionFault, SmtpConnection, SmtpOutcome

if TYPE_CHECKING:
    from secretariat.net.graph_client import GraphConnection
    from secretariat.net.microsoft_sign_in import MicrosoftSignIn

logger = logging.getLogger(__name__)


__all__ = ["Encryption", "MailProvider"]

DEFAULT_CLIENT_ID = ""
"""Client id proposed for Microsoft accounts. A distributor may register one; never use another program's."""
_CLIENT_ID = re.compile(r"[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}", re.ASCII)
_PROBE_TIMEOUT_S = 3.0
_SMTP_TLS_PORT = 465
_SMTP_STARTTLS_PORT = 587
_HTTPS_PORT = 443
_PASSWORDS_DISABLED_CODES = ("5.7.139", "5.7.30")
"""Status codes of a server that has turned off logging in with a password."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MailAccount:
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

    def __post_init__(self) -> None:
        object.__setattr__(self, "encryption", Encryption(self.encryption))

    @property
    def keyring_key(self) -> str:
        """Return the URL under which the keyring stores the password."""
        return f"smtp://{quote(self.username or self.address, safe='')}@{self.server}"

    @property
    def has_credentials(self) -> bool:
        """Return whether the password is stored or was entered during this session, or the user is signed in."""
        if self.client_id:
            return self.create_sign_in().is_signed_in
        return bool(get_password(self.keyring_key))

    @property
    def pace_s(self) -> float:
        """Return the usual number of seconds between two e-mails."""
        if not self.client_id:
            return SMTP_PACE_S
        from secretariat.net.graph_client import INTERVAL_S

        return INTERVAL_S

    @property
    def is_personal(self) -> bool:
        """Return whether this is a Hotmail, Outlook.com or Live mailbox."""
        by_domain = find_provider_by_domain(_extract_domain(self.address))
        return OUTLOOK_COM in (by_domain, find_provider_by_smtp_server(self.server))

    def create_sign_in(self) -> MicrosoftSignIn:
        from secretariat.net.microsoft_sign_in import MicrosoftSignIn

        return MicrosoftSignIn(self.address, self.client_id, is_personal=self.is_personal)

    def create_connection(self) -> SmtpConnection | GraphConnection:
        """Create an unopened connection of the kind that this account sends through."""
        if not self.client_id:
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


def _extract_domain(address: str) -> str:
    return address.rpartition("@")[2].lower()


def parse_client_id(text: str) -> str:
    """Return a pasted Microsoft client id in its usual form. Raises ``UserError``."""
    client_id = text.strip().strip("{}").lower()
    if not _CLIENT_ID.fullmatch(client_id):
        raise UserError(N_("An application ID has 36 characters, with four hyphens. Copy it again from Microsoft."))
    return client_id


def choose_client_id(accounts: Sequence[MailAccount]) -> str:
    """Return the client id to propose for a new Microsoft account; empty if there is none yet."""
    return next((account.client_id for account in accounts if account.client_id), DEFAULT_CLIENT_ID)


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


class AccountTestStep(TextChoices):
    """List the steps that succeed during an account test."""

    SERVER = "server", N_("Server found")
    PASSWORD = "password", N_("Password accepted")
    SIGN_IN = "sign_in", N_("Signed in with Microsoft")
    MAILBOX = "mailbox", N_("Undelivered e-mails can be detected")
    TEST = "test", N_("Test sent")


class MailAccountError(UserError):
    """Raised when a mail account does not work; ``field`` is the form field to correct."""

    field = "password"
    wants_app_password = False
    wants_sign_in = False
    is_unreachable = False


def get_keyring_label() -> str:
    """Return the name of this computer's password store as an ``N_`` message; empty if it has none."""
    import keyring

    backend = type(keyring.get_keyring()).__module__.rpartition(".")[2].lower()
    return {"windows": N_("Windows"), "macos": N_("macOS"), "fail": "", "null": ""}.get(backend, N_("your session"))


def detect_mail_provider(address: str) -> MailProvider | None:
    """Find an address's mail provider from its domain, its MX records or common server names.

    Returns None if unknown. Only the domain name leaves the computer. May block for seconds.
    """
    domain = _extract_domain(address)
    if provider := find_provider_by_domain(domain):
        return provider
    for mx_host in _resolve_mx_hosts(domain):
        if provider := find_provider_by_mx(mx_host):
            return provider
    return _probe_smtp_servers(domain)


def _probe_smtp_servers(domain: str) -> MailProvider | None:
    """Try the usual server names and ports of a domain, and return the first that accepts a connection."""
    for port, name in product((_SMTP_TLS_PORT, _SMTP_STARTTLS_PORT), ("smtp", "mail")):
        server = f"{name}.{domain}"
        try:
            socket.create_connection((server, port), timeout=_PROBE_TIMEOUT_S).close()
        except (OSError, UnicodeError):
            continue
        encryption = Encryption.TLS if port == _SMTP_TLS_PORT else Encryption.STARTTLS
        return MailProvider(name=domain, server=server, port=port, encryption=encryption)
    return None


def _resolve_mx_hosts(domain: str) -> list[str]:
    """Return a domain's MX hosts; empty if the lookup fails."""
    try:
        from dns.exception import DNSException
        from dns.resolver import resolve
    except ImportError:
        return []

    try:
        return [str(record.exchange) for record in resolve(domain, "MX", lifetime=_PROBE_TIMEOUT_S)]
    except (DNSException, OSError):
        logger.info("the mail servers of a domain were not found", exc_info=True)
        return []


def detect_imap_server(account: MailAccount) -> str:
    """Return an account's IMAP server; empty if no candidate has a valid certificate.

    Providers usually name it like the SMTP server, with « imap » for « smtp ».
    """
    domain = _extract_domain(account.address)
    candidates = (re.sub(r"^smtp\.", "imap.", account.server), f"imap.{domain}", f"mail.{domain}")
    for server in dict.fromkeys(candidates):
        with suppress(MailConnectionError, UnicodeError), replace(account, incoming=server).create_mailbox("") as box:
            box.connect(_PROBE_TIMEOUT_S)
            return server
    return ""


def verify_mail_account(
    account: MailAccount,
    password: str | None,
    on_step: Callable[[AccountTestStep, str], None],
    *,
    reads_bounces: bool | None = False,
) -> MailAccount:
    """Test the server, the password, then a message to the account itself; return the account to save.

    With ``reads_bounces``, the IMAP server is also found and tested. With None, a mailbox that cannot be read is no
    error: the returned account then has no ``incoming`` server. ``on_step`` is called after each success. Raises
    ``MailAccountError``.
    """
    with account.create_smtp_connection(password) as connection:
        try:
            connection.connect()
            on_step(AccountTestStep.SERVER, _("{server}, encrypted connection", server=account.server))
            connection.log_in()
            on_step(AccountTestStep.PASSWORD, "")
        except MailConnectionError as fault:
            raise build_account_error(account, fault) from None

        account = replace(account, incoming=_choose_incoming_server(account, password, reads_bounces))
        if account.incoming:
            on_step(AccountTestStep.MAILBOX, _("{server}, encrypted connection", server=account.incoming))
        send_test(account, connection, _build_test_message(account))
    on_step(AccountTestStep.TEST, _("To {address}", address=account.address))
    return account


def verify_microsoft_account(
    account: MailAccount,
    open_browser: Callable[[str], object] | None,
    on_step: Callable[[AccountTestStep, str], None],
    progress: Progress,
) -> MailAccount:
    """Sign in, unless ``open_browser`` is None, then send a message to the account itself; return the account.

    A colleague may sign in for a shared work mailbox: the test shows whether Microsoft allows it. Raises
    ``MailAccountError`` or ``OperationCancelledError``.
    """
    sign_in = account.create_sign_in()
    other_user = ""
    if open_browser is not None:
        try:
            user = sign_in.sign_in(open_browser, progress)
        except MailConnectionError as fault:
            raise build_account_error(account, fault) from None

        other_user = user.login if user.login.lower() != account.address.lower() else ""
        if other_user and (user.is_personal or account.is_personal):  # Microsoft would silently replace the sender
            sign_in.forget()
            message = N_("You signed in as {user}. Sign in as {address}, or type {user} as the e-mail address.")
            raise _build_field_error("address", message, user=other_user, address=account.address)
        on_behalf = _("{user}, to send from {address}", user=other_user, address=account.address)
        on_step(AccountTestStep.SIGN_IN, on_behalf if other_user else account.address)

    try:
        with account.create_connection() as connection:
            send_test(account, connection, _build_test_message(account))
    except MailAccountError as error:
        if other_user and error.field == "address":
            sign_in.forget()
        raise
    on_step(AccountTestStep.TEST, _("To {address}", address=account.address))
    return account


def _choose_incoming_server(account: MailAccount, password: str | None, reads_bounces: bool | None) -> str:
    if reads_bounces is False:
        return ""

    server = account.incoming or detect_imap_server(account)
    try:
        _verify_mailbox(replace(account, incoming=server), password)
    except MailAccountError:
        if reads_bounces:
            raise
        logger.info("the mailbox cannot be read, so bounce detection stays off", exc_info=True)
        return ""
    return server


def _verify_mailbox(account: MailAccount, password: str | None) -> None:
    if not account.incoming:
        message = N_("The incoming server was not found. Ask your mail provider for its name.")
        raise _build_field_error("incoming", message)
    try:
        with account.create_mailbox(password) as box:
            box.open()
    except MailConnectionError as fault:
        raise build_mailbox_error(account, fault) from None


def build_mailbox_error(account: MailAccount, fault: MailConnectionError) -> MailAccountError:
    """Build the error for an account that can send mail but whose mailbox cannot be read."""
    if fault.fault is MailConnectionFault.PASSWORD:
        provider = find_provider_by_smtp_server(account.server)
        message = N_(
            "{name} does not allow this mailbox to be read. Turn on “IMAP” in your webmail settings, or untick this "
            "box."
        )
        return _build_field_error("refusals", message, name=provider.name if provider else account.incoming)

    error = build_account_error(replace(account, port=PORT), fault)
    error.field = "incoming"
    return error


def send_test(account: MailAccount, connection: SmtpConnection | GraphConnection, content: bytes) -> None:
    """Send a message to the account's own address. Raises ``MailAccountError``."""
    try:
        result = connection.send(account.address, account.address, content)
    except MailConnectionError as fault:
        raise build_account_error(account, fault) from None
    if result.outcome is not SmtpOutcome.ACCEPTED:
        reply = result.reply or _("the connection was lost")
        raise _build_field_error("address", N_("The server rejected the test e-mail: {reply}"), reply=reply)


@document_language()
def _build_test_message(account: MailAccount) -> bytes:
    return build_eml_bytes(
        ComposedMail(
            name=account.name,
            email=account.address,
            sender=account.address,
            sender_name=account.name,
            reply_to=account.reply_to,
            subject=_("Secrétariat test"),
            at=SystemClock().now(),
            number=generate_message_id(account.address),
            text=_("This message has arrived: Secrétariat can send from this address.") + "\n",
        )
    )


def build_account_error(account: MailAccount, fault: MailConnectionError) -> MailAccountError:
    """Convert a connection failure to an error that explains the remedy in plain words."""
    provider = find_provider_by_smtp_server(account.server)
    name = provider.name if provider else account.server

    match fault.fault:
        case MailConnectionFault.SIGN_IN:
            message = N_("The sign-in with Microsoft did not succeed. Try again. {reply}")
            return _build_field_error("sign_in", message, reply=fault.reply)
        case MailConnectionFault.SENDER:
            return _build_sender_error(account, fault.reply)
        case MailConnectionFault.PASSWORD:
            return _build_password_error(provider, name, fault.reply)
        case MailConnectionFault.UNREACHABLE:
            port = _HTTPS_PORT if account.client_id else account.port
            message = N_("Check your Internet connection. If it works, a firewall may be blocking port {port}.")
            error = _build_field_error("server", message, port=port)
            error.is_unreachable = True
            return error
        case MailConnectionFault.UNPROVEN:
            message = N_("The identity of this server could not be verified. Nothing was sent. {reason}")
            return _build_field_error("server", message, reason=fault.reply)
        case MailConnectionFault.OPEN:
            message = N_("The connection is not secure, so nothing was sent. Check the port.")
            return _build_field_error("server", message)
        case _:
            message = N_("{name} is temporarily unavailable. Try again in a few minutes.")
            return _build_field_error("server", message, name=name)


def _build_sender_error(account: MailAccount, reply: str) -> MailAccountError:
    """Build the error for a server that refuses to send from the account's address."""
    if not account.client_id:
        message = N_("This mailbox is not allowed to send from this address. Check the address and the user name.")
        return _build_field_error("address", message)
    if "ErrorSendAsDenied" in reply:
        message = N_("The person who signed in may not send from {address}. Sign in with that address.")
        return _build_field_error("address", message, address=account.address)
    return _build_field_error("address", N_("Microsoft refuses to send from this mailbox: {reply}"), reply=reply)


def _build_password_error(provider: MailProvider | None, provider_name: str, reply: str) -> MailAccountError:
    """Build the error for a refused password, with the remedy that suits the provider."""
    if provider is BREVO:
        message = N_("Brevo refuses this login or key. Copy both from its page “SMTP & API”.")
        return _build_field_error("password", message)

    if (provider and provider.wants_sign_in) or any(code in reply for code in _PASSWORDS_DISABLED_CODES):
        error = _build_field_error("password", N_("Your mail service no longer accepts passwords."))
        error.wants_sign_in = True
        return error

    if provider and provider.wants_app_password:
        message = N_("{name} rejected this password. Follow the steps on the right to get another one.")
        error = _build_field_error("password", message, name=provider_name)
        error.wants_app_password = True
        return error

    message = N_("{name} rejected this password. Enter the mailbox password, not the one for your customer account.")
    return _build_field_error("password", message, name=provider_name)


def _build_field_error(field: str, message: str, **values: object) -> MailAccountError:
    error = MailAccountError(message, **values)
    error.field = field
    return error
