"""Explain what each mail provider needs before it sends, for the account dialog and the command line."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.mail.rules.smtp import BREVO, YAHOO, MailProvider


class AccountAdvice(Struct, frozen=True, kw_only=True):
    """Hold numbered steps, the first of which is done at ``url``."""

    title: str
    introduction: str = ""
    steps: tuple[str, ...]
    url: str
    note: str = ""


def build_app_password_advice(provider: MailProvider | None) -> AccountAdvice:
    """Explain how to obtain an app password from Yahoo, or else from Google."""
    if provider is YAHOO:
        return AccountAdvice(
            title=_("Ask Yahoo for a password"),
            introduction=_("Your usual password does not work here. Yahoo gives each program an app password."),
            steps=(
                _("Open the security page of your Yahoo account."),
                _("Create an app password, and name it “Secrétariat”."),
                _("Paste it into the “App password” field."),
            ),
            url="https://login.yahoo.com/account/security",
        )
    return AccountAdvice(
        title=_("Ask Google for a password"),
        introduction=_(
            "Your usual password does not work here. Google gives each program an app password of 16 letters."
        ),
        steps=(
            _("Open the page “App passwords”."),
            _("Type “Secrétariat”, then click “Create”."),
            _("Paste the 16 letters into the “App password” field."),
        ),
        url="https://myaccount.google.com/apppasswords",
        note=_("If that page does not exist, turn on the two-step verification of the account first."),
    )


def build_registration_advice() -> AccountAdvice:
    """Explain how to obtain a client id from Microsoft."""
    return AccountAdvice(
        title=_("Register Secrétariat with Microsoft"),
        introduction=_("The person who manages your Microsoft mailboxes does this once."),
        steps=(
            _("In Microsoft Entra, open “App registrations”, then “New registration”."),
            _("Name it “Secrétariat”. Choose the account type “any directory and personal accounts”."),
            _("Under “Redirect URI”, choose “Public client/native” and type http://localhost"),
            _("Click “Register”, then copy the “Application (client) ID”."),
        ),
        url="https://entra.microsoft.com/",
    )


def describe_personal_microsoft_mailbox() -> str:
    return _(
        "Hotmail, Outlook.com and Live no longer accept passwords from other programs. Signing in with Microsoft "
        "needs an application ID, which a private person only gets by opening an Azure account."
    )


def describe_microsoft_bounces() -> str:
    return _(
        "Secrétariat can send from this mailbox but not read it. "
        "Notices of undelivered e-mails and requests to unsubscribe arrive in Outlook: look for them there."
    )


def build_relay_advice(relay: MailProvider) -> AccountAdvice:
    """Explain how to open an account with Brevo or Infomaniak."""
    if relay is BREVO:
        return AccountAdvice(
            title=_("Send through {name}", name=relay.name),
            introduction=_("Brevo sends your e-mails, and replies arrive at your usual address."),
            steps=(
                _("Create a Brevo account with your address. The free plan sends 300 e-mails a day."),
                _("On Brevo’s site, open “SMTP & API” and create an “SMTP key”: it is a password for Secrétariat."),
                _("Copy the login and the key shown there."),
            ),
            url="https://www.brevo.com/",
            note=_("Brevo may show its own sender address. Undelivered e-mails are listed on its site."),
        )
    return AccountAdvice(
        title=_("Send through {name}", name=relay.name),
        introduction=_("Your e-mails are sent from an Infomaniak address, and replies arrive at your usual address."),
        steps=(
            _("Create an e-mail address at Infomaniak. There is a free plan."),
            _("On the Infomaniak web site, create an “app password”."),
            _("Copy that address and that password."),
        ),
        url="https://www.infomaniak.com/",
        note=_("The test and the notices of undelivered e-mails arrive in the Infomaniak mailbox."),
    )


def describe_unreadable_mailbox() -> str:
    """Return the warning for an account that can send, but whose bounces cannot be read."""
    return _("Secrétariat cannot read this mailbox, so undelivered e-mails will not be detected. Watch your inbox.")
