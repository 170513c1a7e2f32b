"""Test the panel of a payment, and its one form for a credit. Caillou owes 300, and pays it with a cheque of 400."""

from datetime import date
from decimal import Decimal

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment, ReserveCredit
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.ui.payments_view import PaymentsView
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.ui.widgets.form_panel import FormPanel
from tests.helpers.services.dues_sample import build_dues_call
from tests.helpers.ui.dues_page import Screen, app, members, screen
from tests.helpers.ui.layout_checks import assert_no_cut_text

__all__ = ["app", "members", "screen"]  # fixtures

PAID_ON = date(2027, 5, 1)


@pytest.fixture
def view(screen: Screen, app: Application, members: dict[str, int]) -> PaymentsView:
    cheque = RecordPayment(
        party_id=members["Caillou"], paid_on=PAID_ON, amount=Decimal(400), method=PaymentMethod.CHEQUE, keep_credit=True
    )
    payment_id = app.dues.record_payment(cheque)
    app.dues.create_deposit_slip([payment_id])

    screen.page.show_subtab("payments")
    screen.settle()
    screen.page.payments.list.table.select_id(payment_id)
    return screen.page.payments


def open_credit_form(screen: Screen) -> FormPanel:
    screen.settle()
    screen.page.payments.inspector.credit.click()
    screen.settle()
    return screen.page.payments._split.form()


def save_credit_form(screen: Screen, **values: object) -> PaymentRow:
    panel = open_credit_form(screen)
    panel.form.set_values(values)
    assert_no_cut_text(panel)
    panel.submit()
    screen.settle()
    return screen.context.opened.dues.payments()[-1]


def test_a_deposited_cheque_with_a_credit_has_four_buttons_and_a_menu(view: PaymentsView) -> None:
    buttons = [button for button in view.inspector.findChildren(QPushButton) if button is not view.inspector.name]

    assert [button.text() for button in buttons if button.isVisible() and button.text()] == [
        "Envoyer un reçu",
        "Modifier le paiement…",
        "Modifier la répartition…",
        "Avance…",
        "Autres actions",
    ]


@pytest.mark.parametrize(
    ("use", "keys"), [("pay", []), ("refund", ["amount", "refunded_on", "method"]), ("give", ["amount", "given_on"])]
)
def test_the_credit_form_shows_only_the_fields_of_the_chosen_use(
    screen: Screen, view: PaymentsView, use: str, keys: list[str]
) -> None:
    form = open_credit_form(screen).form
    form.set_values({"use": use})

    assert [key for key, field in form.fields.items() if field.isVisible()] == ["use", *keys]


def test_a_cash_refund_entered_late_keeps_its_date(screen: Screen, view: PaymentsView) -> None:
    payment = save_credit_form(screen, use="refund", refunded_on=date(2027, 5, 10), method=PaymentMethod.CASH)

    (refund,) = payment.refunds
    assert (refund.amount, refund.refunded_on, refund.method) == (100, date(2027, 5, 10), PaymentMethod.CASH)


def test_part_of_a_credit_becomes_a_gift(screen: Screen, view: PaymentsView) -> None:
    payment = save_credit_form(screen, use="give", amount=Decimal(30))

    assert (payment.gift, payment.credit) == (30, 70)


def test_a_credit_is_kept_for_a_season(screen: Screen, view: PaymentsView) -> None:
    assert save_credit_form(screen, use="2028").reserved_year == 2028
    assert open_credit_form(screen).form.value("use") == "2028"


def test_a_credit_kept_for_a_refund_pays_what_is_owed_on_request(
    screen: Screen, view: PaymentsView, app: Application
) -> None:
    save_credit_form(screen, use="keep")
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=app.today))
    assert app.dues.payments()[0].credit == 100

    payment = save_credit_form(screen, use="pay")

    assert (payment.credit, payment.is_reserved) == (0, False)


def test_using_one_credit_leaves_another_that_is_kept_for_a_refund(
    screen: Screen, view: PaymentsView, app: Application, members: dict[str, int]
) -> None:
    save_credit_form(screen, use="keep")
    app.dues.record_payment(
        RecordPayment(party_id=members["Caillou"], paid_on=app.today, amount=Decimal(50), keep_credit=True)
    )
    later = app.dues.payments()[0]
    app.dues.reserve_credit(ReserveCredit(id=later.id, version=later.version, is_to_refund=True))
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=app.today))

    save_credit_form(screen, use="pay")

    assert [payment.credit for payment in app.dues.payments()] == [50, 0]


def test_a_credit_with_nothing_to_pay_is_kept_and_says_so(screen: Screen, view: PaymentsView, app: Application) -> None:
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    assert save_credit_form(screen, use="pay").credit == 100
    assert any("n’a rien payé" in notice for notice in notices)
