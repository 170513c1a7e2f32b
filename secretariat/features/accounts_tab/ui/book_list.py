"""Provide the base of the lists of the page « Opérations »."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Protocol, TypeVar

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.accounts_tab.transaction_list import TransactionListService, read_receipt_file
from secretariat.features.accounts_tab.transaction_rows import BookChoices, BookOverview
from secretariat.features.accounts_tab.ui.book_form import FormSetting
from secretariat.features.ledger.commands import ReceiptFile
from secretariat.features.ledger.rows.book import ReceivableRow, TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListedRow, ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.open_external import open_file, write_temporary_copy
from secretariat.ui.permissions import needs

R = TypeVar("R", bound=ListedRow)


class BookHost(Protocol):
    """Describe the page that holds the lists."""

    context: UiContext
    book: BookOverview
    choices: BookChoices

    def prepare_form(
        self, open_form: Callable[[FormSetting], object], defaults: TransactionFilter | None = None
    ) -> None:
        """Call ``open_form`` once what the forms offer is loaded."""

    def start_transaction(self, kind: CategoryKind | None, settled: ReceivableRow | None = None) -> None:
        """Open the form of an income or an expense, or of a transfer if ``kind`` is None."""


class BookList(ListPage[R]):
    """Show a list whose filters stay in view when it is empty, and whose inspector opens only on request."""

    permission = Permission.MONEY

    def __init__(self, host: BookHost) -> None:
        self.host = host
        self.service = host.context.opened.service(TransactionListService)
        super().__init__(host.context)
        self.header.hide()  # the host has the page's header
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

    def add_amount_column(
        self, columns: Columns[R], key: str, title: str, get_amount: Callable[[R], Decimal | None]
    ) -> None:
        """Add a column of amounts, whose cell is empty for a row without one."""

        def format_cell(row: R) -> str:
            amount = get_amount(row)
            return self.format_amount(amount) if amount else ""

        columns.add_number(key, title, get_amount, format_cell, kind="amount", width=116)

    def list_receipt_actions(self, row: TransactionRow | ReceivableRow) -> list[MenuItem]:
        if not row.receipt_name:
            return [(_("Attach a receipt"), partial(self._choose_receipt, row), self.permission)]
        empty_receipt = ReceiptFile  # attaching an empty file removes the receipt
        return [
            (_("Open the receipt"), partial(self._open_receipt, row), True),
            (_("Remove the receipt"), partial(self._attach, row, empty_receipt), self.permission),
        ]

    @needs(Permission.MONEY)
    def _choose_receipt(self, row: TransactionRow | ReceivableRow) -> None:
        if path := self.context.ask_open(self, _("Attach a receipt")):
            self._attach(row, partial(read_receipt_file, path))

    @needs(Permission.MONEY)
    def _attach(self, row: TransactionRow | ReceivableRow, read: Callable[[], ReceiptFile]) -> None:
        attach = partial(self.context.opened.ledger.attach_receipt, is_receivable=isinstance(row, ReceivableRow))
        act(self.context, lambda _progress: attach(row.id, read()), owner=self)

    def _open_receipt(self, row: TransactionRow | ReceivableRow) -> None:
        ledger = self.context.opened.ledger

        def copy(_progress: Progress) -> Path:
            receipt = ledger.receipt(row.id, is_receivable=isinstance(row, ReceivableRow))
            return write_temporary_copy(receipt.name, receipt.content)

        act(self.context, copy, on_done=partial(open_file, self.context), owner=self)
