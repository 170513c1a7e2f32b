"""Show the page « Opérations », which switches between four lists under the balances of the accounts."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property, partial
from typing import Any, TypeVar

from PySide6.QtCore import Qt
from PySide6.QtGui import QHideEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import EUR
from secretariat.core.roles import Permission
from secretariat.core.routes import ImportStatementRoute, Route
from secretariat.features.accounts_tab.transaction_list import TransactionListService
from secretariat.features.accounts_tab.transaction_routes import (
    AccountListRoute,
    FinanceCategoriesRoute,
    NewReceivableRoute,
    ReceivablesRoute,
)
from secretariat.features.accounts_tab.transaction_rows import BookChoices, BookOverview
from secretariat.features.accounts_tab.ui.accounts_list import AccountsList
from secretariat.features.accounts_tab.ui.book_form import FormSetting
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.accounts_tab.ui.cash_count_form import open_cash_count_form
from secretariat.features.accounts_tab.ui.categories_list import FinanceCategoriesList
from secretariat.features.accounts_tab.ui.opening_balances_form import open_opening_balances_form
from secretariat.features.accounts_tab.ui.receivables_list import ReceivablesList
from secretariat.features.accounts_tab.ui.transactions_list import TransactionsList
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.dues.routes import NewDepositSlipRoute
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.ledger.routes import NewTransactionRoute, TransactionsRoute
from secretariat.features.ledger.rows.book import AccountRow, ReceivableFilter, ReceivableRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKind, ReceivableKind
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    add_page,
    button,
    clear_layout,
    column,
    label,
    make_stack,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.segmented_control import SegmentedControl

L = TypeVar("L", bound=BookList[Any])

_UNLOADED_BOOK = BookOverview(
    currency=EUR,
    accounts=(),
    categories=(),
    owed=(),
    first_on=None,
    financial_years=FinancialYears.from_month(1),
)


class TransactionsPage(Page):
    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.book = _UNLOADED_BOOK
        self.choices = BookChoices(payers=())
        self._shown_accounts: list[AccountRow] = []
        self._has_route_filter = False
        self._was_left = False
        self._built_lists: list[BookList[Any]] = []

        self._stack = make_stack()
        self.header = self._build_header()
        self.summary = self._build_summary()
        self.setLayout(column(self.header, self.summary, (self._stack, 1), spacing=0))
        self.transactions = self._add_list(TransactionsList(self))
        self._show_current_list()

        service = context.opened.service(TransactionListService)
        self.live = LiveQuery(self, context, lambda _app: service.overview(), self._show_book)
        self._choices_query = LiveQuery(self, context, lambda _app: service.choices(), self._keep_choices)
        self._choices_query.set_low_priority()

    @cached_property
    def receivables(self) -> ReceivablesList:
        return self._add_list(ReceivablesList(self))

    @cached_property
    def accounts(self) -> AccountsList:
        return self._add_list(AccountsList(self))

    @cached_property
    def categories(self) -> FinanceCategoriesList:
        return self._add_list(FinanceCategoriesList(self))

    def _add_list(self, book_list: L) -> L:
        add_page(self._stack, book_list)
        self._built_lists.append(book_list)
        book_list.pane.side.currentChanged.connect(self._show_summary_if_room)
        if self.book is not _UNLOADED_BOOK:
            book_list.show_book()
        return book_list

    def _build_button(
        self, text: str, on: Callable[[], object], kind: ButtonKind = "secondary", icon: str = "plus"
    ) -> QPushButton:
        return button(text, kind, icon=icon, on=on, needs=Permission.MONEY)

    def _build_header(self) -> PageHeader:
        start = self.start_transaction
        self.income_button = self._build_button(pgettext("transaction", "Income"), partial(start, CategoryKind.INCOME))
        self.expense_button = self._build_button(
            pgettext("book", "Expense"), partial(start, CategoryKind.EXPENSE), "primary"
        )
        self.expense_button.setToolTip("Ctrl+N")
        self.transfer_button = self._build_button(pgettext("book", "Transfer"), partial(start, None), icon="")
        self.transfer_button.setToolTip(_("Cash taken to the bank, or money moved to or from savings"))

        # « Opérations » and « Comptes » already name the tabs above.
        names = [
            ("transactions", _("List")),
            ("receivables", _(ReceivablesList.title)),
            ("accounts", pgettext("accounts", "Balances")),
            ("categories", _(FinanceCategoriesList.title)),
        ]
        self.choice = SegmentedControl(names, name=_("Lists"))
        self.choice.chosen.connect(self._show_current_list)

        header = PageHeader(_("Transactions"), export=self.export_rows)
        header.add_filters(self.choice)
        header.add_main_action(self.income_button, self.expense_button)
        return header

    def _build_summary(self) -> Panel:
        self.balances = QWidget()
        self._balances_layout = FlowLayout(self.balances, 8)
        self.cleared_balance = label("", "strong")
        self.import_button = self._build_button(
            _("Import a statement"), partial(self.context.go_to, ImportStatementRoute()), icon="upload"
        )
        self._list_buttons = {
            "transactions": [self.import_button, self.transfer_button],
            "receivables": [
                self._build_button(_("Amount to receive"), lambda: self.receivables.start(CategoryKind.INCOME)),
                self._build_button(_("Amount to pay"), lambda: self.receivables.start(CategoryKind.EXPENSE)),
            ],
            "accounts": [self._build_button(_("Add an account"), self.new_record)],
            "categories": [self._build_button(_("Add a category"), self.new_record)],
        }

        self.opening_strip = ResultStrip("info")
        self.opening_button = button(_("Enter the opening balances"), compact=True, on=self.ask_opening_balances)
        self.opening_strip.add_action(self.opening_button)

        summary = Panel("window", margins=(16, 8, 16, 0))
        buttons = (new_button for group in self._list_buttons.values() for new_button in group)
        summary.add(row((self.balances, 1), self.opening_strip, self.cleared_balance, *buttons))
        self.opening_strip.hide()
        return summary

    @property
    def current_list(self) -> BookList[Any]:
        """Return the chosen list, building it if needed."""
        match self.choice.current():
            case "receivables":
                return self.receivables
            case "accounts":
                return self.accounts
            case "categories":
                return self.categories
            case _:
                return self.transactions

    def _show_current_list(self) -> None:
        self._stack.setCurrentWidget(self.current_list)
        self._show_summary_if_room()
        self.cleared_balance.setVisible(self.current_list is self.transactions)
        for key, buttons in self._list_buttons.items():
            for list_button in buttons:
                list_button.setVisible(key == self.choice.current())

    def _show_summary_if_room(self) -> None:
        """Give the height of the balances to a form that is open in a short page."""
        has_form = any(shown is self._stack.currentWidget() and shown.pane.form() for shown in self._built_lists)
        self.summary.setHidden(has_form and self.height() < COMPACT_HEIGHT)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._show_summary_if_room()

    def _keep_choices(self, choices: BookChoices) -> None:
        self.choices = choices

        last_date = self.transactions.last_date
        if last_date is not None and last_date < choices.first_unlocked_on:
            self.transactions.last_date = None  # the next form would propose a date that it refuses

    def _show_book(self, book: BookOverview) -> None:
        self.book = book
        self._show_balances()
        if (bank := book.find_account(AccountKind.BANK)) is not None:
            amount = format_money(book.cleared_balance, book.currency)
            text = _("Cleared balance ({account}): {amount}", account=bank.name, amount=amount)
            self.cleared_balance.setText("" if bank.id in book.imported_account_ids else text)

        for shown in self._built_lists:
            shown.show_book()

        has_opening = any(account.opened_on is not None for account in book.accounts)
        needs_opening = self.context.can_write(Permission.MONEY) and not has_opening
        invitation = _("These balances are incomplete.")
        self.opening_strip.set_result("info", invitation if needs_opening else "")

    def _show_balances(self) -> None:
        accounts = [
            account
            for account in self.book.accounts
            if account.balance or not (account.is_closed or account.kind in (AccountKind.CHEQUES, AccountKind.VOUCHERS))
        ]
        if accounts == self._shown_accounts:
            return

        self._shown_accounts = accounts
        clear_layout(self._balances_layout)
        for account in accounts:
            self._balances_layout.addWidget(self._build_balance(account))
        show_added_widgets(self._balances_layout)

    def _build_balance(self, account: AccountRow) -> QWidget:
        """Build an account's name, which filters the list, above its balance."""
        show = partial(self._show_account, account.id)
        name = button(account.name, "link", on=show, tip=_("See the transactions"))
        amount = label(format_money(account.balance, self.book.currency), "sub")
        set_prop(amount, tone="bad" if account.balance < 0 else "")
        amount.setMinimumHeight(name.sizeHint().height())  # level with the amounts that have a link beside them
        figures = row(amount, None, margins=(4, 0, 0, 0))  # in line with the text of the link

        if account.kind is AccountKind.CHEQUES and account.balance > 0:
            slip = button(
                _("Make the deposit slip"),
                "link",
                on=partial(self.context.go_to, NewDepositSlipRoute()),
                needs=Permission.MONEY,
            )
            figures.insertWidget(1, slip)
        elif account.kind is AccountKind.VOUCHERS and account.balance > 0:
            start = partial(self._start_reimbursement, account.id)
            figures.insertWidget(1, button(_("Reimbursed…"), "link", on=start, needs=Permission.MONEY))
        elif account.kind is AccountKind.CASH:
            count = partial(self.count_cash, account)
            figures.insertWidget(1, button(_("Count…"), "link", on=count, needs=Permission.MONEY))
        return wrap_layout(column((name, Qt.AlignmentFlag.AlignLeft), figures, spacing=0, margins=(0, 0, 16, 0)))

    @needs(Permission.MONEY)
    def count_cash(self, account: AccountRow) -> None:
        self.choice.choose("transactions")
        open_cash_count_form(self.transactions, account)

    @needs(Permission.MONEY)
    def _start_reimbursement(self, account_id: int) -> None:
        self.choice.choose("transactions")
        defaults = TransactionFilter(account_id=account_id)
        self.prepare_form(lambda setting: self.transactions.show_form(setting, None), defaults)

    def _show_account(self, account_id: int) -> None:
        self.choice.choose("transactions")
        chosen = self.transactions.filter
        self._has_route_filter = False
        self.transactions.set_filter(
            TransactionFilter(first_on=chosen.first_on, last_on=chosen.last_on, account_id=account_id)
        )
        self.activate()

    # Forms

    def prepare_form(
        self, open_form: Callable[[FormSetting], object], defaults: TransactionFilter | None = None
    ) -> None:
        """Call ``open_form`` once what the forms offer is loaded; without ``defaults``, the list's filter fills it."""

        def build_setting() -> None:
            is_listed = self.current_list is self.transactions
            last_date = self.transactions.last_date if is_listed else None
            setting = FormSetting(
                page=self,
                book=self.book,
                choices=self.choices,
                on=last_date or self.context.today(),
                defaults=defaults or (self.transactions.filter if is_listed else TransactionFilter()),
                labels=self._map_labels_to_categories(),
            )
            open_form(setting)

        self._choices_query.call_when_loaded(lambda: self.live.call_when_loaded(build_setting))

    def _map_labels_to_categories(self) -> dict[str, int]:
        """Map the typed labels of the listed transactions to their first category; the latest use of a label wins."""
        labels = {}
        for line in reversed(self.transactions.rows):
            transaction = line.transaction
            if not transaction.splits or transaction.description == transaction.name:
                continue
            split = transaction.splits[0]
            if split.category_id and not split.receivable_id:
                labels[transaction.description] = split.category_id
        return labels

    @needs(Permission.MONEY)
    def start_transaction(
        self,
        kind: CategoryKind | None,
        settled: ReceivableRow | None = None,
        *,
        defaults: TransactionFilter | None = None,
    ) -> None:
        """Open the form of an income or an expense, or of a transfer if ``kind`` is None."""
        beside = self.receivables if settled else None
        if beside is None:
            self.choice.choose("transactions")

        # VAT that the State gives back is no debt that somebody pays, only a movement of the book.
        if kind is not CategoryKind.INCOME or (settled is not None and settled.kind is ReceivableKind.VAT):
            self.prepare_form(
                lambda setting: self.transactions.show_form(setting, kind, None, settled, beside), defaults
            )
        elif settled is not None:
            amount = settled.balance if settled.kind is ReceivableKind.GRANT else None
            open_payment_form(self, self.context, receivable_id=settled.id, amount=amount)
        else:
            self.prepare_form(self.transactions.record_income, defaults)

    @needs(Permission.MONEY)
    def ask_opening_balances(self) -> None:
        self.choice.choose("transactions")
        service = self.context.opened.service(TransactionListService)
        open_form = partial(open_opening_balances_form, self.transactions)
        act(self.context, lambda _progress: service.propose_opening_date(), on_done=open_form, owner=self)

    # Page interface

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        if not event.spontaneous():  # not a minimised window
            self._was_left = True

    def showEvent(self, event: QShowEvent) -> None:
        """Drop the filter that another page asked for, once the user has left and come back."""
        super().showEvent(event)
        if self._was_left and self._has_route_filter and self.current_list.pane.form() is None:
            self._drop_route_filter()
        self._was_left = False

    def _drop_route_filter(self) -> None:
        self._has_route_filter = False
        self.receivables.set_filter(ReceivableFilter())
        self.transactions.show_route(TransactionsRoute())
        self.choice.choose("transactions")

    def go_to(self, route: Route) -> None:
        if self._was_left and self._has_route_filter:
            self._drop_route_filter()
        if isinstance(route, (TransactionsRoute, ReceivablesRoute)):
            self._has_route_filter |= route.filter not in (TransactionFilter(), ReceivableFilter())
        self._was_left = False

        match route:
            case NewTransactionRoute():
                self._drop_route_filter()  # it would also fill in the forms that the user opens afterwards
                self.start_transaction(route.kind, defaults=route.filter)
            case TransactionsRoute():
                self.choice.choose("transactions")
                self.transactions.show_route(route)
            case ReceivablesRoute():
                self.choice.choose("receivables")
                self.receivables.set_filter(route.filter, route.title)
                if isinstance(route, NewReceivableRoute):
                    self.receivables.start(route.kind)
            case AccountListRoute():
                self.choice.choose("accounts")
            case FinanceCategoriesRoute():
                self.choice.choose("categories")

    def activate(self) -> None:
        self.current_list.activate()

    def search_field(self) -> SearchField:
        return self.current_list.search_field()

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        self.current_list.new_record()

    def edit_record(self) -> None:
        self.current_list.edit_record()

    def on_escape(self) -> None:
        self.current_list.on_escape()

    def focus_areas(self) -> list[QWidget]:
        return [self.header, self.summary, self.current_list.list, self.current_list.pane.side]
