"""Check the conventions of all forms on the payment form, which is no ``FormWidget`` and so escapes their sweeps."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QPoint, Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit, QPushButton

from secretariat.core.errors import UserError
from secretariat.core.routes import DuesRoute, MemberRoute, MembersRoute, Route
from secretariat.db.store import Store
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.dues.ui.shared.payment_dialog import PaymentDialog, open_payment_form
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.confirmation_dialog import ask_question
from secretariat.ui.widgets.inspector_items import ListEntryButton
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.value_edits import MoneyEdit
from tests.helpers.services.other_debts import add_sale
from tests.helpers.ui.book_driver import TODAY, BookDriver
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.money_received import fill_payment, list_ticked_debts, save_payment
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.usefixtures("no_stray_windows")


@pytest.fixture
def book(window: MainWindow, user: SimulatedUser, home: Path) -> BookDriver:
    return BookDriver(window, user, home)


def open_form(book: BookDriver, **preset: Any) -> PaymentForm:
    open_payment_form(book.window, book.window.context, **preset)
    form = fill_payment(book.window)
    form.window().activateWindow()
    book.user.wait(600)
    return form


def add_member(book: BookDriver, name: str) -> int:
    return book.app.members.add_member(
        AddMember(kind=PartyKind.PERSON, first_name="Alice", last_name=name, category_id=book.rates["Normal"])
    )


def assert_draft_survives_escape(book: BookDriver, form: PaymentForm, **preset: Any) -> None:
    """Leave a form, and find it the same after its draft went through a file."""
    entry = form.read_entry()
    name = form.name.text()
    book.user.press("Esc")
    drafts = book.window.context.drafts
    (key,) = drafts.names()
    drafts.save(key, json.loads(json.dumps(drafts.get(key))))

    form = open_form(book, **preset)
    assert replace(form.read_entry(), operation=entry.operation) == entry
    assert form.name.text() == name

    form.window().form_footer.discard_button.click()
    assert drafts.names() == ()


@pytest.mark.parametrize("preset", [{"category": CategoryKey.GIFTS}, {"is_income": True}])
def test_typed_income_survives_a_refusal_and_escape(book: BookDriver, preset: dict[str, Any]) -> None:
    form = open_form(book, **preset)
    assert form.name.hasFocus()
    assert book.window.context.drafts.names() == ()

    fill_payment(book.window, "37", method="cash", category="Dons", name="Jeanne Moreau", paid_on="hier")
    form.income.receipt.set_value("ticket.jpg")
    book.user.type("Quête", into=form.income.description)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Store, "write", Mock(side_effect=UserError("Refusé")))
        book.user.press("Ctrl+Return")
        settle(book.window)
    assert form.strip.text.text() == "Refusé"
    assert_draft_survives_escape(book, form, **preset)


def test_ticked_debts_cheques_and_other_members_survive_escape(book: BookDriver) -> None:
    party_id = add_member(book, "Martin-Delacroix de la Tour du Pin de Saint-Exupéry")
    add_member(book, "Roux")
    sale_id = add_sale(book.app, "Stage", 80, party_id=party_id)
    form = open_form(book, receivable_id=sale_id)
    assert form.amount.hasFocus()
    assert form.name.cursorPosition() == 0, "a long name is shown from its start"

    form.debts._lines[0].box.click()
    form.add_other_member()
    book.user.type("roux")
    book.user.press("Return")
    form.add_cheque()
    book.user.type("123")
    form.focus(form.cheques.lines[1].amount)
    book.user.type("37")

    assert_draft_survives_escape(book, form, receivable_id=sale_id)


def test_payment_submitted_twice_then_closed_is_recorded_once_and_leaves_no_draft(book: BookDriver) -> None:
    open_form(book, category=CategoryKey.GIFTS)
    fill_payment(book.window, "37", method="cash")
    with book.user.slow_computer():
        book.user.press("Ctrl+Return", "Ctrl+Return", "Esc")
    settle(book.window)
    assert book.app.ledger.report().income == 37
    assert book.window.context.drafts.names() == ()


def test_enter_tab_and_save_shortcuts_work_as_in_every_form(book: BookDriver) -> None:
    book.window.resize(1280, 640)
    form = open_form(book, party_ids=[add_member(book, "Martin")], category=CategoryKey.GIFTS)
    dialog = form.window()
    sent: list[object] = []
    form.submitted.disconnect()
    form.submitted.connect(lambda _entry, command: sent.append(command))

    # Enter goes to the next field, and submits from the last.
    book.user.type("90")
    form.focus(form.name)
    book.user.press("Return")
    assert form.amount.hasFocus()
    book.user.press("Return")
    assert form.number.hasFocus()
    book.user.press("Return")
    assert form.number.hasFocus()
    assert len(sent) == 1

    # With more lines of cheques, everything still has a name and fits.
    for _cheque in range(3):
        form.add_cheque()
    book.user.wait()
    assert_accessible(dialog)
    assert_no_cut_text(dialog, allow_elided=True)
    assert "Prélèvement" in [part.text() for part in form.method.findChildren(QPushButton)]

    # Tab follows the visual order, in lines of 24 pixels, and both shortcuts submit from every field.
    fields = [field for field in dialog.findChildren(QLineEdit) if field.isVisible()]
    fields.sort(key=lambda field: (field.mapTo(dialog, QPoint()).y() // 24, field.mapTo(dialog, QPoint()).x()))
    fields[0].setFocus()
    for field in fields:
        assert dialog.focusWidget() is field, (field.accessibleName(), dialog.focusWidget().accessibleName())
        assert not field.visibleRegion().isEmpty()
        sent.clear()
        book.user.press("Ctrl+Return", "Ctrl+S", "Tab")
        assert len(sent) == 2
        while dialog.focusWidget() not in fields:
            book.user.press("Tab")
    dialog.reject()


def test_fields_read_cards_amounts_and_dates_as_in_every_form(book: BookDriver) -> None:
    form = open_form(book, party_ids=[add_member(book, "Martin")])

    # A scanned card leaves no text, moves no cursor and saves nothing.
    for field in (form.number, form.amount, form.name):
        form.focus(field)
        text = field.text()
        history = book.app.history(limit=1)
        book.user.type("ASSO1|M")
        book.user.press("Return")
        assert field.text() == text
        assert field.hasFocus()
        assert book.app.history(limit=1) == history

    # The point of the keypad types a comma.
    form.add_cheque()
    for amount in form.findChildren(MoneyEdit):
        amount.clear()
        QTest.keyClicks(amount, "12")
        QTest.keyClick(amount, Qt.Key.Key_Period, Qt.KeyboardModifier.KeypadModifier)
        assert amount.text() == "12,"

    # A day without a year is in the past only for the date of payment, and a far future is refused.
    for day in (form.paid_on, form.later.day, form.cheques.lines[0].day):
        day.setText("15/10")
        assert (day.value() < TODAY) == (day is form.paid_on)
        day.setText("15/01/2062")
        assert day.value() is None
    form.window().reject()


@pytest.mark.gate
@pytest.mark.parametrize("route", [DuesRoute(), MembersRoute()], ids=["dues", "members"])
def test_one_cheque_takes_three_clicks(book: BookDriver, route: Route) -> None:
    add_member(book, "Martin")
    book.window.go_to(route)
    book.user.wait(600)
    page = book.window.current_page()
    (table,) = (table for table in page.findChildren(RowTableView) if table.isVisible())

    book.user.click(table.viewport(), table.visualRect(table.rows_model().index(0, 2)).center())
    book.user.wait(600)
    buttons = page.findChildren(QPushButton)
    book.user.click(next(button for button in buttons if button.isVisible() and button.text() == "A payé"))
    book.user.wait(600)
    book.user.click(book.window.findChild(PaymentDialog).record)

    (payment,) = book.app.dues.payments()
    assert (payment.amount, payment.method, payment.paid_on) == (40, PaymentMethod.CHEQUE, TODAY)


def test_enter_does_not_record_a_probable_duplicate(book: BookDriver) -> None:
    party_id = add_member(book, "Martin")
    open_form(book, party_ids=[party_id])
    save_payment(book.window, "15", method="cash")
    titles = []

    def press_enter() -> None:
        question = QApplication.activeModalWidget()
        titles.append(question.title.text())
        QTest.keyClick(question.focusWidget(), Qt.Key.Key_Return)

    def ask(*arguments: Any, **options: Any) -> bool:
        QTimer.singleShot(0, press_enter)
        return ask_question(*arguments, **options)

    book.window.context.ask = ask
    open_form(book, party_ids=[party_id])
    form = fill_payment(book.window, "15", method="cash")
    form.submit()
    settle(book.window)

    assert (len(titles), len(book.app.dues.payments())) == (1, 1)
    form.window().reject()


def test_a_sale_on_a_members_record_opens_the_form_with_only_that_sale_ticked(book: BookDriver) -> None:
    party_id = add_member(book, "Martin")
    add_sale(book.app, "Stage", 80, party_id=party_id)
    book.window.go_to(MemberRoute(party_id))
    book.user.wait(600)

    sections = book.window.current_page().inspector.feature_sections
    entries = [entry for section in sections for entry in section.findChildren(ListEntryButton)]
    next(entry for entry in entries if "Stage" in entry.accessibleName()).click()
    book.user.wait(600)
    form = fill_payment(book.window)

    assert (list_ticked_debts(form), form.amount.value()) == (["Stage"], 80)
    form.window().reject()
