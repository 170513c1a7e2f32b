"""Choose the composer's sender: an account of the association, or drafts for the mail client."""

from __future__ import annotations

from datetime import datetime

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.mail.account_storage import DRAFTS
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.ui.send_summary_text import format_sending_duration
from secretariat.ui.context import UiContext


class SenderIdentity(Struct, frozen=True):
    """Hold the sender's ``key`` for the outbox (empty for drafts) and the name and address displayed."""

    key: str
    name: str
    address: str


class SenderSettings:
    """List the available senders and remember the chosen one."""

    def __init__(self, context: UiContext) -> None:
        self._storage = context.opened.mail_accounts
        self.association: AssociationDetail | None = None
        self._without_password: tuple[MailAccount, ...] = ()

    def set_association(self, association: AssociationDetail, without_password: tuple[MailAccount, ...]) -> None:
        """Set the association used as the fallback sender, and the accounts that lack a password."""
        self.association = association
        self._without_password = without_password

    def find_account_needing_password(self) -> MailAccount | None:
        """Return the chosen account if its password must be entered before sending, else None."""
        if self.prefers_drafts:
            return None
        if self._find_current_account() is None:  # a colleague set it up
            return self._storage.find_account_to_set_up()
        return next((saved for saved in self._without_password if saved.address == self.current_key()), None)

    @property
    def prefers_drafts(self) -> bool:
        """Return whether the e-mails become drafts, as they do when the association has no account."""
        return self.current_key() == DRAFTS

    def options(self) -> list[tuple[str, str]]:
        """Return the available senders as (key, label) pairs."""
        accounts = self._storage.list_confirmed() or self._storage.list_all()
        return [*((saved.address, saved.name or saved.address) for saved in accounts), (DRAFTS, _("My mail program"))]

    def choose(self, key: str) -> None:
        """Save the sender to use from now on for this association."""
        self._storage.choose_sender(key)

    def mark_password_entered(self) -> None:
        """Record that the chosen account's password was entered in the account dialog."""
        self._without_password = tuple(saved for saved in self._without_password if saved.address != self.current_key())

    def current_key(self) -> str:
        """Return the key of the chosen sender, or of the first available one."""
        keys = [key for key, _text in self.options()]
        choice = self._storage.chosen_sender
        return choice if choice in keys else keys[0]

    def sender(self) -> SenderIdentity:
        """Return the chosen account's identity, or else the association's name and address."""
        if (account := self._find_current_account()) is not None:
            return SenderIdentity(account.address, account.name or account.address, account.address)
        association = self.association
        return SenderIdentity("", association.name, association.email) if association else SenderIdentity("", "", "")

    def _find_current_account(self) -> MailAccount | None:
        key = self.current_key()
        return next((saved for saved in self._storage.list_confirmed() if saved.address == key), None)

    @property
    def uses_microsoft(self) -> bool:
        """Return whether the chosen account sends through Microsoft, which takes only light e-mails."""
        account = self._find_current_account()
        return account is not None and account.uses_microsoft

    def format_sending_time(self, emails: int, now: datetime) -> str:
        """Describe how long sending this many e-mails takes with the chosen account; empty for drafts."""
        if self.prefers_drafts:
            return ""
        account = self._find_current_account()
        provider = account.provider if account is not None else None
        if provider is None:
            return format_sending_duration(emails, now)
        return format_sending_duration(emails, now, max_emails=provider.max_emails, hours=provider.hours)
