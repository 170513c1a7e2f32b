"""Let the user choose an account or a category. The value of each field is an id, or None until one is chosen."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.features.ledger.rows import AccountRow, FinanceCategoryRow
from secretariat.features.ledger.rules import AccountKind, CategoryKind
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField


class AccountComboBox(ComboField):
    def set_accounts(self, accounts: Iterable[AccountRow], selected_id: int | None = None) -> None:
        """Offer the open accounts, cheques in hand apart, and always ``selected_id``."""
        self.set_options(
            [
                (account.id, account.name)
                for account in accounts
                if account.id == selected_id or not (account.is_closed or account.kind is AccountKind.CHEQUES)
            ]
        )
        if selected_id is not None:
            self.set_value(selected_id)


class CategoryComboBox(ComboField):
    def set_categories(
        self, categories: Iterable[FinanceCategoryRow], kind: CategoryKind, selected_id: int | None = None
    ) -> None:
        """Offer the categories of one side that are not hidden, and always ``selected_id``."""
        offered = (row for row in categories if row.id == selected_id or (row.kind is kind and not row.is_hidden))
        self.set_options([(None, ""), *((row.id, row.name) for row in offered)])
        if selected_id is not None:
            self.set_value(selected_id)
