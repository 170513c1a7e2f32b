"""Test a mail account step by step before it is saved."""

from __future__ import annotations

import enum
import logging
from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from secretariat.core.clock import SystemClock
from secretariat.core.i18n import N_, TextChoices, _, document_language
from secretariat.core.progress import Progress
from secretariat.features.mail.account_discovery import detect_imap_server
from secretariat.features.mail.account_errors import (
    MailAccountError,
    build_account_error,
    build_account_field_error,
    build_mailbox_error,
)
from secretariat.features.mail.accounts import MailAccount
from secretariat.formats.eml_writer import ComposedMail, build_eml_bytes, generate_message_id
from secretariat.net.mail_results import MailConnectionError, SmtpOutcome
from secretariat.net.smtp_client import SmtpConnection

if TYPE_CHECKING:
    from secretariat.net.graph_client import GraphConnection


logger = logging.getLogger(__name__)


class BounceDetection(enum.Enum):
    """Say whether the test of an account also sets up the reading of its mailbox."""

    OFF = enum.auto()
    IF_POSSIBLE = enum.auto()  # a mailbox that cannot be read is no error: the account then has no ``incoming`` server
    REQUIRED = enum.auto()


class AccountTestStep(TextChoices):
    """List the steps that succeed during an account test."""

    SERVER = "server", N_("Server found")
    PASSWORD = "password", N_("Password accepted")
    SIGN_IN = "sign_in", N_("Signed in with Microsoft")
    MAILBOX = "mailbox", N_("Undelivered e-mails can be detected")
    TEST = "test", N_("Test sent")


def verify_mail_account(
    account: MailAccount,
    password: str | None,
    on_step: Callable[[AccountTestStep, str], None],
    *,
    bounces: BounceDetection = BounceDetection.OFF,
) -> MailAccount:
    """Test the server, the password, then a message to the account itself; return the account to save.

    Unless ``bounces`` is off, the IMAP server is also found and tested. ``on_step`` is called after each success.
    Raises ``MailAccountError``.
    """
    with account.create_smtp_connection(password) as connection:
        try:
            connection.connect()
            on_step(AccountTestStep.SERVER, _("{server}, encrypted connection", server=account.server))
            connection.log_in()
            on_step(AccountTestStep.PASSWORD, "")
        except MailConnectionError as fault:
            raise build_account_error(account, fault) from None

        account = replace(account, incoming=_choose_incoming_server(account, password, bounces))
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
            raise build_account_field_error("address", message, user=other_user, address=account.address)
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


def _choose_incoming_server(account: MailAccount, password: str | None, bounces: BounceDetection) -> str:
    if bounces is BounceDetection.OFF:
        return ""

    server = account.incoming or detect_imap_server(account)
    try:
        _verify_mailbox(replace(account, incoming=server), password)
    except MailAccountError:
        if bounces is BounceDetection.REQUIRED:
            raise
        logger.info("the mailbox cannot be read, so bounce detection stays off", exc_info=True)
        return ""
    return server


def _verify_mailbox(account: MailAccount, password: str | None) -> None:
    if not account.incoming:
        message = N_("The incoming server was not found. Ask your mail provider for its name.")
        raise build_account_field_error("incoming", message)
    try:
        with account.create_mailbox(password) as box:
            box.open()
    except MailConnectionError as fault:
        raise build_mailbox_error(account, fault) from None


def send_test(account: MailAccount, connection: SmtpConnection | GraphConnection, content: bytes) -> None:
    """Send a message to the account's own address. Raises ``MailAccountError``."""
    try:
        result = connection.send(account.address, account.address, content)
    except MailConnectionError as fault:
        raise build_account_error(account, fault) from None
    if result.outcome is not SmtpOutcome.ACCEPTED:
        reply = result.reply or _("the connection was lost")
        raise build_account_field_error("address", N_("The server rejected the test e-mail: {reply}"), reply=reply)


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
