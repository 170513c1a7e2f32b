"""Enter the refund of an expense or an income."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.features.accounts_tab.ui.book_form import BookForm, FormSetting
from secretariat.features.ledger.commands import (
    RecordRefund,
)
from secretariat.features.ledger.rows.book import TransactionRow
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod


class RefundForm(BookForm):
    """Enter the refund of an expense, a gift or another income, which stays in its category."""

    def __init__(self, setting: FormSetting, original: TransactionRow) -> None:
        super().__init__(setting.page.context, "transaction_refund", original)
        self.prepare(setting)
        self._original_id = original.id

        parts = original.refundable_splits
        self.add_past_date("refunded_on", setting.page.context.today())
        self.add_amount("amount", _("Amount"), abs(parts[0].amount) if len(parts) == 1 else None, 6)
        categories = {part.category_id: part.destination for part in parts}
        self.add_choice("category_id", _("Category"), parts[0].category_id, list(categories.items()))

        picker = self.add_account("account_id", _("Account"), None)
        if picker.findData(original.account_id) >= 0 and original.method is not PaymentMethod.VOUCHER:
            picker.set_value(original.account_id)
        self._cheques = self.book.find_account(AccountKind.CHEQUES)
        if original.amount < 0 and self._cheques is not None:
            picker.addItem(self._cheques.name, self._cheques.id)
        self.add_text("cheque_number", _("Cheque number"), "")
        self.update_fields()

    def update_fields(self) -> None:
        self.show_field("cheque_number", self._cheques is not None and self.value("account_id") == self._cheques.id)

    def build_command(self) -> RecordRefund:
        return RecordRefund(transaction_id=self._original_id, **{key: self.value(key) for key in self.fields})
