"""Manage the e-mail accounts that this computer sends from."""

from __future__ import annotations

from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.mail.accounts import MailAccount, load_mail_accounts, remove_mail_account
from secretariat.features.mail.ui.account_dialog import open_account_dialog
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import ThemedIcon, button, clear_layout, column, label, row, wrap_layout


class AccountSection(SettingsSection):
    """List the sending accounts. The first one is the default."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Sending account"),
            _("The addresses that e-mails leave from. They belong to this computer, their passwords to its keyring."),
        )
        self._lines = column(spacing=4)
        self.new = button(_("Another address"), icon="plus", on=lambda: self._open(None))
        self.body.add(self._lines, row(self.new, None), None)
        context.shared(BackgroundMailSender).changed.connect(self.load)

    def load(self) -> None:
        """Rebuild the list of this computer's e-mail accounts."""
        clear_layout(self._lines)
        accounts = load_mail_accounts(self.context.settings)
        for account in accounts:
            self._lines.addWidget(self._build_account_row(account))
        if not accounts:
            self._lines.addWidget(label(_("No address yet: messages are prepared as drafts."), "muted", wrap=True))
        self.new.setText(_("Another address") if accounts else _("Choose an address to send from"))

    def _build_account_row(self, account: MailAccount) -> Any:
        trouble = self.context.shared(BackgroundMailSender).bounce_watcher.errors.get(account.address)
        status = trouble or " · ".join([account.name, *([_("refusals are read")] if account.incoming else [])])
        labels = column(label(account.address, "medium"), label(status, "small", wrap=True), spacing=0)
        change = button(_("Change…"), on=partial(self._open, account), compact=True)
        remove = button(_("Remove"), "quiet", icon="trash", on=partial(self._remove, account), compact=True)
        for action_button in (change, remove):
            action_button.setAccessibleDescription(account.address)
        return wrap_layout(
            row(ThemedIcon("dot", "ok_fill"), (labels, 1), change, remove, spacing=10, margins=(0, 6, 0, 6))
        )

    def _open(self, account: MailAccount | None) -> None:
        open_account_dialog(self, self.context, account=account)

    def _remove(self, account: MailAccount) -> None:
        remove_mail_account(self.context.settings, account)
        self.load()
