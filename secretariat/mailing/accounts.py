"""The addresses that this seat sends from: found, tried, and kept with their passwords in the system's keyring."""

from __future__ import annotations

import re
import socket
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from itertools import product
from urllib.parse import quote

from secretariat.base.clock import SystemClock
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, Labelled, _
from secretariat.base.servers import forget_password, keep_password, password_of
from secretariat.base.settings import Settings
from secretariat.interchange.imap import PORT, Mailbox
from secretariat.interchange.messages import Mail, mail_bytes, new_number
from secretariat.interchange.smtp import Fault, Line, LineFault, Outcome
from secretariat.mailing.rules.providers import Encryption, Provider, host_at, host_behind, host_of

__all__ = ["Encryption", "Provider"]

_LOOK_S = 3.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    """An address with its outgoing server; its password is never part of it.

    What comes back is read from its ``incoming`` server, if its owner allows it.
    """

    address: str
    name: str = ""
    server: str
    port: int = 465
    encryption: Encryption = Encryption.TLS
    username: str = ""
    incoming: str = ""

    def __post_init__(self) -> None:
        object.__setattr__(self, "encryption", Encryption(self.encryption))

    @property
    def place(self) -> str:
        """Under which address the keyring has the password."""
        return f"smtp://{quote(self.username or self.address, safe='')}@{self.server}"

    @property
    def has_password(self) -> bool:
        """Whether it was typed since the program began, or is kept."""
        return bool(password_of(self.place))

    def line(self, password: str | None = None) -> Line:
        """The way to its server; with the password that is kept, unless another one is tried."""
        return Line(
            self.server,
            self.port,
            is_wrapped=self.encryption is Encryption.TLS,
            username=self.username or self.address,
            password=self._password(password),
        )

    def mailbox(self, password: str | None = None) -> Mailbox:
        """The way to what arrived, in the same manner."""
        return Mailbox(self.incoming, username=self.username or self.address, password=self._password(password))

    def _password(self, typed: str | None) -> str:
        return (password_of(self.place) or "") if typed is None else typed


class Step(Labelled):
    """What was tried and works."""

    SERVER = "server", N_("Server found")
    PASSWORD = "password", N_("Password accepted")
    MAILBOX = "mailbox", N_("Refusals can be read")
    TEST = "test", N_("Test sent")


class AccountRefused(Refusal):
    """Why an account does not work, beside the ``field`` where it can be mended."""

    field = "password"
    wants_app_password = False
    wants_sign_in = False


def kept_accounts(settings: Settings) -> tuple[Account, ...]:
    """The accounts of this seat, the latest first; what somebody wrote there by hand and is none is passed over."""
    found = []
    for each in settings.accounts:
        try:
            found.append(Account(**each))
        except (TypeError, ValueError):
            continue
    return tuple(found)


def keep_account(settings: Settings, account: Account, password: str) -> bool:
    """Keep an account for the next start; whether the keyring has its password, which else is asked for again."""
    others = [each for each in settings.accounts if each.get("address") != account.address]
    settings.accounts = [asdict(account), *others]
    settings.save()
    return keep_password(account.place, password)


def forget_account(settings: Settings, account: Account) -> None:
    """Send no more from an address; its password leaves the keyring."""
    settings.accounts = [each for each in settings.accounts if each.get("address") != account.address]
    settings.save()
    forget_password(account.place)


def keeper() -> str:
    """Who keeps passwords on this computer, as an ``N_`` message; nothing: they are asked for at each start."""
    import keyring

    kind = type(keyring.get_keyring()).__module__.rpartition(".")[2].lower()
    return {"windows": N_("Windows"), "macos": N_("macOS"), "fail": "", "null": ""}.get(kind, N_("your session"))


def provider_of(address: str) -> Provider | None:
    """Who hosts an address: told by its domain, by who takes mail for it, or by servers that are called as most are.

    Nothing but the domain's name leaves the computer. May take some seconds.
    """
    domain = address.rpartition("@")[2].lower()
    known = host_of(domain) or next((found for each in _exchangers(domain) if (found := host_behind(each))), None)
    if known is not None:
        return known
    for port, name in product((465, 587), ("smtp", "mail")):
        server = f"{name}.{domain}"
        try:
            socket.create_connection((server, port), timeout=_LOOK_S).close()
        except (OSError, UnicodeError):
            continue
        return Provider(
            name=domain, server=server, port=port, encryption=Encryption.TLS if port == 465 else Encryption.STARTTLS
        )
    return None


def _exchangers(domain: str) -> list[str]:
    """The servers that take mail for a domain; none when nobody answers."""
    try:
        from dns.exception import DNSException
        from dns.resolver import resolve
    except ImportError:
        return []
    try:
        return [str(each.exchange) for each in resolve(domain, "MX", lifetime=_LOOK_S)]
    except (DNSException, OSError):
        return []


def incoming_of(account: Account) -> str:
    """The server that a mailbox is read from; nothing when none is found that proves who it is.

    Hosts call it as their outgoing one, with « imap » for « smtp ».
    """
    domain = account.address.rpartition("@")[2].lower()
    for server in dict.fromkeys((re.sub(r"^smtp\.", "imap.", account.server), f"imap.{domain}", f"mail.{domain}")):
        with suppress(LineFault, UnicodeError), replace(account, incoming=server).mailbox("") as box:
            box.reach(_LOOK_S)
            return server
    return ""


def try_account(
    account: Account, password: str | None, on_step: Callable[[Step, str], None], *, reads_refusals: bool = False
) -> Account:
    """Try the server, the password and a message to the address itself, in this order. Raises ``AccountRefused``.

    The account as it is to be kept, with its incoming server where it ``reads_refusals``.
    """
    with account.line(password) as line:
        try:
            line.reach()
            on_step(Step.SERVER, _("{server}, encrypted connection", server=account.server))
            line.log_in()
            on_step(Step.PASSWORD, "")
        except LineFault as fault:
            raise refusal_of(account, fault) from None
        account = replace(account, incoming=(account.incoming or incoming_of(account)) if reads_refusals else "")
        if reads_refusals:
            _try_mailbox(account, password)
            on_step(Step.MAILBOX, _("{server}, encrypted connection", server=account.incoming))
        send_test(account, line, _test(account))
    on_step(Step.TEST, _("To {address}", address=account.address))
    return account


def _try_mailbox(account: Account, password: str | None) -> None:
    if not account.incoming:
        said = N_("Nobody knows where this mailbox is read: your host gives it under the name “incoming server”.")
        raise _refused("incoming", said)
    try:
        with account.mailbox(password) as box:
            box.open()
    except LineFault as fault:
        raise unreadable(account, fault) from None


def unreadable(account: Account, fault: LineFault) -> AccountRefused:
    """Why nothing is read in a mailbox that e-mails do leave from."""
    if fault.fault is Fault.PASSWORD:
        host = host_at(account.server)
        said = N_("{name} lets no program read this mailbox: allow “IMAP” in its settings on the web, or untick this.")
        return _refused("refusals", said, name=host.name if host else account.incoming)
    refusal = refusal_of(replace(account, port=PORT), fault)
    refusal.field = "incoming"
    return refusal


def send_test(account: Account, line: Line, content: bytes) -> None:
    """Send a message to the address of the account itself. Raises ``AccountRefused``."""
    try:
        answer = line.send(account.address, account.address, content)
    except LineFault as fault:
        raise refusal_of(account, fault) from None
    if answer.outcome is not Outcome.ACCEPTED:
        reply = answer.reply or _("the line was cut")
        raise _refused("address", N_("The server does not take the test: {reply}"), reply=reply)


def _test(account: Account) -> bytes:
    return mail_bytes(
        Mail(
            name=account.name,
            email=account.address,
            sender=account.address,
            sender_name=account.name,
            subject=_("Secrétariat test"),
            at=SystemClock().now(),
            number=new_number(account.address),
            text=_("This message has arrived: Secrétariat can send from this address.") + "\n",
        )
    )


def refusal_of(account: Account, fault: LineFault) -> AccountRefused:
    """Why nothing leaves from an account, in the words of an office, with what to do."""
    host = host_at(account.server)
    name = host.name if host else account.server
    match fault.fault:
        case Fault.PASSWORD if (host and host.wants_sign_in) or "5.7.139" in fault.reply or "5.7.30" in fault.reply:
            refusal = _refused("password", N_("Your organisation no longer accepts passwords."))
            refusal.wants_sign_in = True
        case Fault.PASSWORD if host and host.wants_app_password:
            refusal = _refused("password", N_("{name} refuses it: it wants another one, see at the right."), name=name)
            refusal.wants_app_password = True
        case Fault.PASSWORD:
            said = N_("Password refused by {name}. It is that of the mailbox, not that of the customer area.")
            refusal = _refused("password", said, name=name)
        case Fault.UNREACHABLE:
            refusal = _refused("server", N_("No network, or a firewall closes port {port}."), port=account.port)
        case Fault.UNPROVEN:
            refusal = _refused("server", N_("This server does not prove who it is. Nothing was sent."))
        case Fault.OPEN:
            refusal = _refused("server", N_("This server does not encrypt what it is told. Nothing was sent."))
        case Fault.SENDER:
            refusal = _refused("address", N_("This mailbox may not write in the name of this address."))
        case _:
            refusal = _refused("server", N_("{name} asks for patience. Try again in a few minutes."), name=name)
    return refusal


def _refused(field: str, message: str, **values: object) -> AccountRefused:
    refusal = AccountRefused(message, **values)
    refusal.field = field
    return refusal
