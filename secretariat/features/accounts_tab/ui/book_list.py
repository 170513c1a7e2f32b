"""Provide the base of the lists of the page « Opérations »."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from typing import Protocol, TypeVar

from secretariat.core.locale_formatting import format_money
from secretariat.core.roles import Permission
from secretariat.features.accounts_tab.transaction_list import TransactionListService
from secretariat.features.accounts_tab.transaction_rows import BookChoices, BookOverview
from secretariat.features.accounts_tab.ui.transaction_forms import FormSetting
from secretariat.features.ledger.rows import ReceivableRow
from secretariat.features.ledger.rules import CategoryKind
from secretariat.ui.context import UiContext
from secretariat.ui.kit.list_page import ListedRow, ListPage

R = TypeVar("R", bound=ListedRow)


class BookHost(Protocol):
    """Describe the page that holds the lists."""

    context: UiContext
    book: BookOverview
    choices: BookChoices

    def prepare_form(self, open_form: Callable[[FormSetting], object]) -> None:
        """Call ``open_form`` once what the forms offer is loaded."""

    def start_transaction(self, kind: CategoryKind | None, settled: ReceivableRow | None = None) -> None:
        """Open the form of an income or an expense, or of a transfer if ``kind`` is None."""


class BookList(ListPage[R]):
    """Show a list whose filters stay in view when it is empty, and whose inspector opens only on request."""

    permission = Permission.MONEY

    def __init__(self, host: BookHost) -> None:
        self.host, self.service = host, host.context.opened.service(TransactionListService)
        super().__init__(host.context)
        self.live.clear()

    def show_book(self) -> None:
        """Show the host's ``book``, which was just loaded."""

    def show_rows(self, rows: Sequence[R]) -> None:
        self.rows = rows
        self.list.set_rows(rows)
        if self._row_to_select is not None:
            self.select_row(self._row_to_select)
        self.update_footer_and_inspector()

    def format_amount(self, amount: Decimal) -> str:
        return format_money(amount, self.host.book.currency)
