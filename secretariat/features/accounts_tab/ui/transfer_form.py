"""Enter a movement between two accounts of the association."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import _, pgettext
from secretariat.features.accounts_tab.ui.book_form import BookForm, FormSetting
from secretariat.features.ledger.commands import (
    SaveTransaction,
    SplitDraft,
)
from secretariat.features.ledger.rows.book import TransactionRow
from secretariat.features.ledger.rules.kinds import AccountKind


class TransferForm(BookForm):
    """Enter or correct a movement between two accounts of the association."""

    def __init__(self, setting: FormSetting, edited: TransactionRow | None) -> None:
        super().__init__(setting.page.context, "transfer", edited)
        self.prepare(setting)
        self._edited = edited

        source_id, target_id = self._choose_accounts()
        self.add_past_date("paid_on", edited.booked_on if edited else setting.on)
        self.add_amount("amount", _("Amount"), abs(edited.amount) if edited else None, 6)
        self.add_account("source_id", _("From the account"), source_id)
        self.add_account("account_id", _("To the account"), target_id)
        self.add_text("description", pgettext("book", "Label"), edited.description if edited else "")

    def _choose_accounts(self) -> tuple[int | None, int | None]:
        """Return the ids of the source and target accounts that the form starts with."""
        if self._edited is not None:
            return self._edited.transfer_account_ids

        source_id = self.setting.defaults.account_id
        if not source_id:
            cash = self.book.find_account(AccountKind.CASH)
            source_id = cash.id if cash else None
        usable = [row for row in self.book.accounts if not row.is_closed and row.kind is not AccountKind.CHEQUES]
        return source_id, next((account.id for account in usable if account.id != source_id), None)

    def build_command(self) -> SaveTransaction:
        edited = self._edited
        account_id = self.value("source_id")
        other_id = self.value("account_id")
        amount = -self.value("amount")
        if edited is not None and edited.amount > 0:  # it stays on the account whose statement confirmed it
            account_id, other_id = other_id, account_id
            amount = -amount

        command = SaveTransaction(
            id=self.record_id,
            version=self.version,
            paid_on=self.value("paid_on"),
            splits=(SplitDraft(amount, account_id=other_id),),
            account_id=account_id,
            description=self.value("description"),
        )
        return replace(command, note=edited.note, method=edited.method) if edited else command
