"""Drive the page « Opérations » of a new club by keyboard and mouse."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QComboBox

from secretariat import bootstrap
from secretariat.core.clock import FixedClock
from secretariat.core.routes import Route
from secretariat.core.workstation_settings import Settings
from secretariat.features.accounts_tab.transaction_routes import ReceivablesRoute
from secretariat.features.accounts_tab.ui.transactions_page import TransactionsPage
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.club import create_club
from tests.helpers.services.other_money import find_category_id
from tests.helpers.ui.forms import find_open_form
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.treasurer_driver import cells, labels, morning, simplify_amounts
from tests.helpers.ui.windows import open_on_blank_page, settle

TODAY = date(2027, 6, 1)


def show_book(window: MainWindow, route: Route | None = None) -> TransactionsPage:
    window.go_to(route or TransactionsRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, TransactionsPage)
    return page


def open_refund_form(window: MainWindow) -> None:
    shown = show_book(window).transactions
    shown.start_refund(
        next(line.transaction for line in shown.rows if line.expense > 0 and line.transaction.refundable_splits)
    )


def open_cash_count(window: MainWindow) -> None:
    page = show_book(window)
    page.count_cash(next(account for account in page.book.accounts if account.kind is AccountKind.CASH))


def open_waiver_form(window: MainWindow, *, is_cancellation: bool = False) -> None:
    app = window.context.opened
    shown = show_book(window, ReceivablesRoute()).receivables
    if not any(row.description == "Péage" for row in shown.rows):
        travel_id = find_category_id(app, CategoryKey.TRAVEL)
        app.ledger.save_receivable(
            SaveReceivable(
                called_on=app.today, amount=Decimal(-9), category_id=travel_id, description="Péage", counterparty="Paul"
            )
        )
        settle(window)
    start = shown.start_cancellation if is_cancellation else shown.start_waiver
    start(next(row for row in shown.rows if row.description == "Péage"))


class BookDriver:
    """Open an empty club with a September season on ``TODAY``; ``rates`` holds its category ids by name."""

    def __init__(self, window: MainWindow, user: SimulatedUser, folder: Path) -> None:
        self.window = window
        self.user = user
        file = folder / "club.secretariat"
        app = bootstrap.new_association(file, Settings(actor="Camille Morel"))
        app.store.clock = FixedClock(morning(TODAY))
        self.rates = create_club(app)
        app.store.close()

        open_on_blank_page(window, str(file))
        self.app = window.context.opened
        self.app.store.clock = FixedClock(morning(TODAY))
        self.page = show_book(window)

    @property
    def form(self) -> FormWidget:
        return find_open_form(self.window)

    def click(self, widget: Any) -> None:
        self.user.click(widget)
        settle(self.window)

    def fill(self, **texts: str) -> None:
        """Type into fields of the open form; in a list, choose the line that begins with the text."""
        for key, text in texts.items():
            control = self.form.fields[key].control
            assert control.isVisible(), key
            self.form.focus(key)
            if isinstance(control, QComboBox):
                options = [simplify_amounts(control.itemText(index)) for index in range(control.count())]
                index = next(index for index, option in enumerate(options) if option.startswith(text))
                control.setCurrentIndex(index)
                control.activated.emit(index)
                self.user.wait()
            else:
                self.user.type(text)

    def save(self, **texts: str) -> None:
        self.fill(**texts)
        self.user.press("Ctrl+Return")
        settle(self.window)

    def record(self, button: Any, **texts: str) -> None:
        """Open a form, fill it and save it, which must succeed."""
        self.click(button)
        self.save(**texts)
        if button is self.page.expense_button:  # its form starts again, empty
            assert self.form.value("amount") is None, labels(self.form)
            self.user.press("Esc")
        panel = self.page.current_list.pane.form()
        assert panel is None, labels(panel)

    def lines(self, *keys: str) -> list[str]:
        return cells(self.page.current_list.list.model, *keys)

    def select(self, text: str) -> Any:
        """Select the first line that contains a text, and return its row."""
        shown = self.page.current_list
        index = next(index for index, line in enumerate(self.lines(*self._list_keys())) if text in line)
        row = shown.list.model.shown_rows()[index]
        shown.select_row(row.id)
        shown.activate()
        return row

    def _list_keys(self) -> list[str]:
        return [column.key for column in self.page.current_list.list.table.shown_columns()]

    def run_action(self, text: str, action: str) -> None:
        """Run an action from the menu of the first line that contains a text."""
        actions = self.page.current_list.list_actions(self.select(text))
        callback = next(call for title, call, is_possible in actions if is_possible and title.startswith(action))
        callback()
        settle(self.window)

    def footer(self) -> str:
        shown = self.page.current_list
        return simplify_amounts(shown.format_footer(shown.list.model.shown_rows()))

    def balances(self) -> str:
        """Return the amounts at the top of the page."""
        return labels(self.page.balances)
