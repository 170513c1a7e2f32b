"""Let the user choose an account, a category, or a class or event. A field's value is None until one is chosen."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from PySide6.QtCore import QIdentityProxyModel, QModelIndex, QPersistentModelIndex, Qt

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.ledger.rows.book import AccountRow, FinanceCategoryRow
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, CategoryKind
from secretariat.features.ledger.rules.result_parts import GENERAL_RUNNING, ResultPart
from secretariat.ui.widgets.combo_field import ComboField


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


_TYPED_SEARCH = Qt.MatchFlag.MatchStartsWith | Qt.MatchFlag.MatchWrap


class _AccentInsensitiveModel(QIdentityProxyModel):
    """Let the letters typed in a list, open or closed, find a line whatever its accents."""

    def match(
        self,
        start: QModelIndex | QPersistentModelIndex,
        role: int,
        value: Any,
        /,
        hits: int = 1,
        flags: Qt.MatchFlag = _TYPED_SEARCH,
    ) -> list[QModelIndex]:
        if flags != _TYPED_SEARCH:
            return super().match(start, role, value, hits, flags)

        # Search from the start row to the end, then from the top.
        rows = (*range(start.row(), self.rowCount()), *range(start.row()))
        indexes = (self.index(row, 0) for row in rows)
        return [index for index in indexes if normalize(index.data(role) or "").startswith(normalize(value))][:hits]


class CategoryComboBox(ComboField):
    def __init__(self) -> None:
        super().__init__()
        proxy = _AccentInsensitiveModel(self)
        self.model().setParent(proxy)  # a combo box deletes a former model that it owns
        proxy.setSourceModel(self.model())
        self.setModel(proxy)

    def set_categories(
        self, categories: Iterable[FinanceCategoryRow], kind: CategoryKind, selected_id: int | None = None
    ) -> None:
        """Offer the categories of one side that are not hidden, and always ``selected_id``."""
        # No money is ever paid for a debt given up: the program fills that category itself.
        offered = (
            row
            for row in categories
            if row.id == selected_id
            or (row.kind is kind and not row.is_hidden and row.key is not CategoryKey.BAD_DEBTS)
        )
        self.set_options([(None, ""), *((row.id, row.name) for row in offered)])
        if selected_id is not None:
            self.set_value(selected_id)


class PartComboBox(ComboField):
    """A choice of the class or event that money is for. Read and set it through ``part``."""

    def __init__(self, options: Iterable[tuple[ResultPart, str]] = (), no_choice: str = "") -> None:
        super().__init__()
        self.set_parts(options, no_choice)

    def set_parts(self, options: Iterable[tuple[ResultPart, str]], no_choice: str = "") -> None:
        names = {GENERAL_RUNNING: no_choice, **dict(options)}
        self._parts = {_to_plain_value(part): part for part in names}
        self.set_options([(_to_plain_value(part), name) for part, name in names.items()])

    @property
    def title(self) -> str:
        """Return the label of the field, which mentions classes only to those who have some."""
        return _("Class or event") if any(part.activity_id for part in self._parts.values()) else _("Event")

    @property
    def part(self) -> ResultPart:
        return self._parts.get(self.value(), GENERAL_RUNNING)

    @part.setter
    def part(self, part: ResultPart) -> None:
        self.set_value(_to_plain_value(part))


def _to_plain_value(part: ResultPart) -> int | str | None:
    """Return a value that Qt and a draft can hold."""
    return part.event_id if part.activity_id is None else f"class:{part.activity_id}"
