"""Turn the failures of a mail account into errors that name the field to correct."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.rules.smtp import (
    BREVO,
    MailProvider,
    find_provider_by_smtp_server,
)
from secretariat.net.imap_mailbox_reader import PORT
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault

_HTTPS_PORT = 443

_PASSWORDS_DISABLED_CODES = ("5.7.139", "5.7.30")
"""Status codes of a server that has turned off logging in with a password."""


class MailAccountError(UserError):
    """Raised when a mail account does not work; ``field`` is the form field to correct."""

    field = "password"
    wants_app_password = False
    wants_sign_in = False
    is_unreachable = False


def build_mailbox_error(account: MailAccount, fault: MailConnectionError) -> MailAccountError:
    """Build the error for an account that can send mail but whose mailbox cannot be read."""
    if fault.fault is MailConnectionFault.PASSWORD:
        provider = find_provider_by_smtp_server(account.server)
        message = N_(
            "{name} does not allow this mailbox to be read. Turn on “IMAP” in your webmail settings, or untick this "
            "box."
        )
        return build_account_field_error("refusals", message, name=provider.name if provider else account.incoming)

    error = build_account_error(replace(account, port=PORT), fault)
    error.field = "incoming"
    return error


def build_account_error(account: MailAccount, fault: MailConnectionError) -> MailAccountError:
    """Convert a connection failure to an error that explains the remedy in plain words."""
    provider = find_provider_by_smtp_server(account.server)
    name = provider.name if provider else account.server

    match fault.fault:
        case MailConnectionFault.SIGN_IN:
            message = N_("The sign-in with Microsoft did not succeed. Try again. {reply}")
            return build_account_field_error("sign_in", message, reply=fault.reply)
        case MailConnectionFault.SENDER:
            return _build_sender_error(account, fault.reply)
        case MailConnectionFault.PASSWORD:
            return _build_password_error(provider, name, fault.reply)
        case MailConnectionFault.UNREACHABLE:
            port = _HTTPS_PORT if account.uses_microsoft else account.port
            message = N_("Check your Internet connection. If it works, a firewall may be blocking port {port}.")
            error = build_account_field_error("server", message, port=port)
            error.is_unreachable = True
            return error
        case MailConnectionFault.UNPROVEN:
            message = N_("The identity of this server could not be verified. Nothing was sent. {reason}")
            return build_account_field_error("server", message, reason=fault.reply)
        case MailConnectionFault.OPEN:
            message = N_("The connection is not secure, so nothing was sent. Check the port.")
            return build_account_field_error("server", message)
        case _:
            message = N_("{name} is temporarily unavailable. Try again in a few minutes.")
            return build_account_field_error("server", message, name=name)


def _build_sender_error(account: MailAccount, reply: str) -> MailAccountError:
    """Build the error for a server that refuses to send from the account's address."""
    if not account.uses_microsoft:
        message = N_("This mailbox is not allowed to send from this address. Check the address and the user name.")
        return build_account_field_error("address", message)
    if "ErrorSendAsDenied" in reply:
        message = N_("The person who signed in may not send from {address}. Sign in with that address.")
        return build_account_field_error("address", message, address=account.address)
    return build_account_field_error("address", N_("Microsoft refuses to send from this mailbox: {reply}"), reply=reply)


def _build_password_error(provider: MailProvider | None, provider_name: str, reply: str) -> MailAccountError:
    """Build the error for a refused password, with the remedy that suits the provider."""
    if provider is BREVO:
        message = N_("Brevo refuses this login or key. Copy both from its page “SMTP & API”.")
        return build_account_field_error("password", message)

    if (provider and provider.wants_sign_in) or any(code in reply for code in _PASSWORDS_DISABLED_CODES):
        error = build_account_field_error("password", N_("Your mail service no longer accepts passwords."))
        error.wants_sign_in = True
        return error

    if provider and provider.wants_app_password:
        message = N_("{name} rejected this password. Follow the steps on the right to get another one.")
        error = build_account_field_error("password", message, name=provider_name)
        error.wants_app_password = True
        return error

    message = N_("{name} rejected this password. Enter the mailbox password, not the one for your customer account.")
    return build_account_field_error("password", message, name=provider_name)


def build_account_field_error(field: str, message: str, **values: object) -> MailAccountError:
    error = MailAccountError(message, **values)
    error.field = field
    return error
