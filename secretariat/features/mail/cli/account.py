"""Define ``mail account``, which tests a sending address and saves it."""

from __future__ import annotations

import getpass
import sys
from argparse import BooleanOptionalAction, Namespace
from dataclasses import replace
from typing import TYPE_CHECKING, NoReturn

from secretariat.cli.command_context import (
    CommandContext,
    add_command,
)
from secretariat.cli.console import ConsoleProgress, echo, echo_error
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission
from secretariat.features.mail.rules.smtp import RELAYS
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.mail.account_advice import AccountAdvice
    from secretariat.features.mail.account_verification import BounceDetection
    from secretariat.features.mail.accounts import MailAccount
    from secretariat.features.mail.rules.smtp import MailProvider


def add_account_command(mail: Subparsers) -> None:
    account = add_command(mail, "account", set_up_mail_account, _("test a sending address, then save it"))
    account.add_argument("address", metavar=_("ADDRESS"))
    account.add_argument("--name", default="", help=_("the sender’s name"))
    account.add_argument("--server", default="", help=_("the outgoing server, if it is not detected"))
    account.add_argument("--reply-to", default="", metavar=_("ADDRESS"), help=_("the address that replies go to"))
    account.add_argument(
        "--client-id", default="", metavar="ID", help=_("sign in with Microsoft, with this application ID")
    )
    account.add_argument("--relay", choices=RELAYS, help=_("send through this relay"))
    account.add_argument("--login", default="", help=_("the Brevo login, or the Infomaniak address"))
    account.add_argument("--paid-plan", action="store_true", help=_("the Brevo plan is paid, and has no daily limit"))
    account.add_argument(
        "--refusals", action=BooleanOptionalAction, help=_("detect undelivered e-mails in this mailbox")
    )


def set_up_mail_account(context: CommandContext, arguments: Namespace) -> None:
    """Test a sender account and save it.

    The password is prompted for, or read from standard input. For Microsoft, the link of the sign-in page is printed.

    Raises ``UserError`` if a setting is missing, and ``MailAccountError`` if the test fails.
    """
    from secretariat.features.mail import account_verification, accounts
    from secretariat.features.mail.account_advice import describe_microsoft_bounces, describe_unreadable_mailbox
    from secretariat.features.mail.account_storage import save_mail_account

    def echo_step(step: account_verification.AccountTestStep, detail: str) -> None:
        echo(" ".join(filter(None, (_(step.label), detail))))

    def echo_link(url: str) -> None:
        echo_error(_("To sign in, open this link in a browser on this computer. Ctrl+C cancels."))
        echo_error(url)

    context.app.store.check_permission(Permission.COMMON)  # before a test message leaves
    account = replace(_build_account(context, arguments), has_paid_plan=arguments.paid_plan)

    password = ""
    if account.uses_microsoft:
        account_verification.verify_microsoft_account(account, echo_link, echo_step, ConsoleProgress())
        echo(describe_microsoft_bounces())
    else:
        prompt = _("SMTP key: ") if arguments.relay == "brevo" else _("Password of this mailbox: ")
        password = getpass.getpass(prompt) if sys.stdin.isatty() else sys.stdin.readline().rstrip("\n")
        bounces = _choose_bounce_detection(arguments)
        account = account_verification.verify_mail_account(account, password, echo_step, bounces=bounces)
        if bounces is account_verification.BounceDetection.IF_POSSIBLE and not account.incoming:
            echo_error(describe_unreadable_mailbox())

    is_password_stored = save_mail_account(context.app.mail_accounts, account, password)
    if account.uses_microsoft and not accounts.get_keyring_label():
        echo_error(_("This computer has no keyring: the sign-in is forgotten when this command ends."))
    elif not account.uses_microsoft and not is_password_stored:
        echo_error(_("This computer has no keyring: the password is asked for again at the next start."))


def _choose_bounce_detection(arguments: Namespace) -> BounceDetection:
    """Follow ``--refusals`` or ``--no-refusals``; without either, read the mailbox if that works."""
    from secretariat.features.mail.account_verification import BounceDetection

    if arguments.refusals is not None:
        return BounceDetection.REQUIRED if arguments.refusals else BounceDetection.OFF
    if arguments.relay:
        return BounceDetection.OFF  # the password is the relay's, not the mailbox's
    return BounceDetection.IF_POSSIBLE


def _build_account(context: CommandContext, arguments: Namespace) -> MailAccount:
    """Build the account that the arguments describe, or print how to get what is missing and raise ``UserError``."""
    from secretariat.core.email_validation import check_email
    from secretariat.features.mail import account_advice, account_discovery, accounts

    address = arguments.address
    saved = context.app.mail_accounts.list_all()
    if arguments.reply_to:
        check_email(arguments.reply_to)
    common = {"name": arguments.name, "reply_to": arguments.reply_to}

    if arguments.relay:
        if not arguments.login:
            _echo_advice(account_advice.build_relay_advice(RELAYS[arguments.relay]))
            raise UserError(N_("Give the Brevo login or the Infomaniak address after --login."))
        return accounts.build_relay_account(address, RELAYS[arguments.relay], login=arguments.login, **common)

    provider = account_discovery.detect_mail_provider(address)
    previous = [account for account in saved if account.uses_microsoft and account.address == address]
    is_microsoft_address = bool(previous) or (provider is not None and provider.wants_sign_in)
    if arguments.client_id or (is_microsoft_address and not arguments.server):
        client_id = arguments.client_id or accounts.choose_client_id([*previous, *saved])
        if not client_id:
            _refuse_missing_client_id(provider)
        if previous:  # signing in again keeps what was set
            common = {
                "name": arguments.name or previous[0].name,
                "reply_to": arguments.reply_to or previous[0].reply_to,
            }
        return accounts.build_microsoft_account(address, provider, client_id=client_id, **common)

    server = arguments.server or (provider.server if provider else "")
    if not server:
        raise UserError(N_("The outgoing server of this address was not found. Give it after --server."))
    if provider is not None and provider.server == server:
        common |= {
            "port": provider.port,
            "encryption": provider.encryption,
            "username": provider.derive_username(address),
        }
    return accounts.MailAccount(address=address, server=server, **common)


def _refuse_missing_client_id(provider: MailProvider | None) -> NoReturn:
    """Print how to get a client id from Microsoft, and raise ``UserError``."""
    from secretariat.features.mail import account_advice

    if provider is not None and provider.is_personal:
        echo_error(account_advice.describe_personal_microsoft_mailbox())
    else:
        _echo_advice(account_advice.build_registration_advice())
    raise UserError(
        N_(
            "To sign in with Microsoft, give the application ID after --client-id. "
            "Otherwise, send through a relay: --relay brevo or --relay infomaniak."
        )
    )


def _echo_advice(advice: AccountAdvice) -> None:
    echo_error(f"{advice.title} ({advice.url})")
    for number, step in enumerate(advice.steps, 1):
        echo_error(f"{number}. {step}")
