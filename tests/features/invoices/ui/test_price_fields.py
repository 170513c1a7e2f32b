"""Test the fields in which prices are typed before tax."""

from decimal import Decimal

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtGui import QFocusEvent
from pytestqt.qtbot import QtBot

from secretariat.features.accounts_tab.transaction_routes import NewReceivableRoute
from secretariat.features.accounts_tab.ui.receivable_form import ReceivableForm
from secretariat.features.ledger.rows.book import ReceivableRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit, PriceTaxField
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.ui.book_driver import show_book
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle


@pytest.mark.quick
def test_a_typed_price_is_before_the_tax_that_is_chosen_afterwards(qtbot: QtBot) -> None:
    edit = PriceEdit()
    qtbot.addWidget(edit)
    qtbot.keyClicks(edit, "300")
    edit.focusOutEvent(QFocusEvent(QEvent.Type.FocusOut))

    edit.set_taxation(Taxation.VAT)

    assert (edit.value(), flat(edit.text()), flat(edit.with_tax.text())) == (360, "300,00 €", "HT · 360,00 € TTC")


@pytest.mark.quick
def test_a_stored_price_does_not_move_even_if_no_price_before_tax_gives_it(qtbot: QtBot) -> None:
    edit = PriceEdit(Decimal("10.05"))  # 8.38 gives 10.06, and 8.37 gives 10.04
    qtbot.addWidget(edit)

    edit.set_taxation(Taxation.VAT)
    edit.focusOutEvent(QFocusEvent(QEvent.Type.FocusOut))

    assert (edit.value(), flat(edit.text())) == (Decimal("10.05"), "8,38 €")


@pytest.mark.leaves_home
def test_a_sale_typed_before_tax_is_stored_with_it_and_edited_without(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    show_book(demo_window, NewReceivableRoute())
    page = demo_window.current_page()

    def open_form(edited: ReceivableRow | None) -> ReceivableForm:
        page.receivables.start(CategoryKind.INCOME, edited)
        settle(demo_window)
        return next(form for form in demo_window.findChildren(ReceivableForm) if form.isVisible())

    form = open_form(None)
    form.get_control("taxation", PriceTaxField).set_value(Taxation.VAT)
    for key, text in (
        ("amount", "500"),
        ("party_id", form.setting.choices.payers[0].name),
        ("description", "Étude"),
        ("category_id", "form"),
    ):
        form.focus(key)
        user.type(text)
        user.press("Tab")
    user.press("Ctrl+Return")
    settle(demo_window)

    sale = next(row for row in page.book.owed if row.description == "Étude")
    assert (sale.amount, sale.taxation) == (600, Taxation.VAT)
    form = open_form(sale)
    assert (flat(form.get_control("amount", PriceEdit).text()), form.value("amount")) == ("500,00 €", 600)
    assert not form.build_draft()
