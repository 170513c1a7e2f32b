"""What a treasurer once met on the pages of dues, and must not meet again."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

import pytest
from PySide6.QtWidgets import QAbstractButton

from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import money
from secretariat.directory.places import LateDues, Members, Payments, Place
from secretariat.dues.commands import CallDues, CancelPayment, RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members.foot import totals
from secretariat.ui.settings.dialog import open_settings
from tests.ui.hands import Hands
from tests.ui.looking import assert_no_cut_text
from tests.ui.screens import an_app

pytestmark = pytest.mark.leaves_home


def page_of(opened: MainWindow, hands: Hands, place: Place) -> Any:
    opened.go_to(place)
    hands.wait(200)
    return opened.current_page()


def pay(opened: MainWindow, euros: int, **more: Any) -> int:
    app = an_app(opened)
    payer = app.dues.debts()[0].party_id
    return app.dues.record_payment(RecordPayment(party_id=payer, amount=Decimal(euros), paid_on=app.today, **more))


def test_the_list_of_members_stays_with_its_year_when_the_next_is_called(opened: MainWindow, hands: Hands) -> None:
    """DUES-04: « Cotisation 2026 » showed the amounts of 2027, and the foot those of no year."""
    app, page = an_app(opened), page_of(opened, hands, Members())
    (column,) = (each for each in page.model.columns if each.key == "dues")

    def said() -> object:
        return [(row.status, column.text(row)) for row in page.model.rows], totals(page.model.rows, "EUR")

    before, called = said(), app.dues.campaign_sheet().figures.called.amount
    app.dues.call_dues(made_from(CallDues, app.dues.campaign_draft(), called_on=app.today))
    hands.wait(200)
    assert app.dues.campaign_sheet().rows[0].year == app.today.year + 1
    assert (column.title(), said()) == (f"Cotisation {app.today.year}", before)
    assert f"{money(called, 'EUR')} appelés" in totals(page.model.rows, "EUR")


def test_the_reference_of_a_payment_is_found_listed_and_shown(opened: MainWindow, hands: Hands) -> None:
    """DUES-09: it was kept and never seen again. What is exported are the columns of the list."""
    paid, view = pay(opened, 10, reference="VIR ALIZE 2026"), page_of(opened, hands, Payments()).payments
    hands.type("vir alize", into=view.list.search)
    hands.wait(300)
    (row,) = view.list.model.shown_rows()
    view.list.table.select_id(paid)
    hands.wait(200)
    assert "VIR ALIZE 2026" in view.sheet.lines.text()
    (column,) = (each for each in view.list.table.shown_columns() if each.title() == "Moyen et référence")
    assert column.text(row) == "Virement · VIR ALIZE 2026"
    assert [each.text(row) for each in column.written] == ["Virement", "", "VIR ALIZE 2026"]
    opened.resize(1366, 728)
    hands.wait(200)
    assert not view.list.table.horizontalScrollBar().maximum()


def test_the_panel_of_a_payment_follows_what_is_in_the_file(opened: MainWindow, hands: Hands) -> None:
    """DUES-11: it said « Encaissé » of a cancelled payment, and offered to cancel it."""
    view = page_of(opened, hands, Payments()).payments
    row = view.list.model.shown_rows()[1]
    view.list.table.select_id(row.id)
    hands.wait(200)
    assert (view.sheet.pill.text, view.sheet.cancel.isVisible()) == ("Encaissé", True)
    an_app(opened).dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Impayé"))
    hands.wait(200)
    assert (view.sheet.pill.text, view.sheet.cancel.isVisible()) == ("Annulé", False)


@pytest.mark.parametrize(("place", "part"), [(Payments(), "payments"), (LateDues(), "debts")])
def test_a_panel_is_never_about_a_line_that_the_search_left_out(
    opened: MainWindow, hands: Hands, place: Place, part: str
) -> None:
    """It kept another payment in sight, with the button that cancels it."""
    view = getattr(page_of(opened, hands, place), part)
    first = view.list.model.shown_rows()[0]
    other = next(row for row in view.list.model.shown_rows() if row.name != first.name)
    view.list.table.select_id(first.id)
    hands.type(other.name, into=view.list.search)
    hands.wait(300)
    assert (view.sheet.isVisible(), other.name in view.sheet.name.text()) == (True, True)
    hands.type("zzz")
    hands.wait(300)
    assert not view.sheet.isVisible()


def test_a_part_of_a_credit_is_refunded_once_from_the_panel_of_its_payment(opened: MainWindow, hands: Hands) -> None:
    app = an_app(opened)
    paid, view = pay(opened, 9_000, keep_credit=True), page_of(opened, hands, Payments()).payments
    credit = app.dues.payments(ids=[paid])[0].credit
    view.list.table.select_id(paid)
    hands.click(view.sheet.refund)
    hands.type("280")
    hands.double_click(view._split.form().go)
    hands.wait(200)
    assert (app.dues.payments(ids=[paid])[0].credit, "280,00" in view.sheet.lines.text()) == (credit - 280, True)
    hands.click(view.sheet.withdraw)
    assert app.dues.payments(ids=[paid])[0].credit == credit


def test_a_payment_is_put_under_another_member_by_keys(opened: MainWindow, hands: Hands) -> None:
    paid, view = pay(opened, 10), page_of(opened, hands, Payments()).payments
    view.list.table.select_id(paid)
    view.list.table.setFocus()
    hands.press("F2")
    hands.wait(200)
    other = an_app(opened).dues.payers()[40]
    hands.type(other.number)
    hands.press("Return", "Ctrl+Return")
    hands.wait(200)
    assert view._split.form() is None
    assert view.sheet.name.text().startswith(other.name)
    assert view.list.table.hasFocus()


def test_a_cheque_says_that_it_waits_then_how_it_came_back_and_so_does_its_debtor(
    opened: MainWindow, hands: Hands
) -> None:
    paid, view = pay(opened, 10, method=PaymentMethod.CHEQUE), page_of(opened, hands, Payments()).payments
    view.list.table.select_id(paid)
    assert view.sheet.pill.text == "À remettre"
    an_app(opened).dues.make_slip([paid])
    hands.wait(200)
    assert view.sheet.pill.text == "Encaissé"
    hands.click(view.sheet.cancel)
    hands.type("Sans provision")
    hands.press("Tab", "Right", "Ctrl+Return")
    hands.wait(200)
    assert view.sheet.pill.text == "Impayé"
    debts = page_of(opened, hands, LateDues()).debts.list.model
    (years,) = (each for each in debts.columns if each.key == "years")
    assert [row.id for row in debts.rows if "Impayé" in years.text(row)] == [view.list.table.current_row().party_id]


def test_what_is_done_every_day_has_a_button_in_sight(opened: MainWindow, hands: Hands) -> None:
    """DUES-13: a payment needed the panel, a promise the right button, the export Ctrl+E."""

    def buttons() -> set[str]:
        found = opened.current_page().findChildren(QAbstractButton)
        return {each.text() or each.accessibleName() for each in found if each.isVisible() and each.isEnabled()}

    view = page_of(opened, hands, LateDues()).debts
    assert {"Encaisser", "Autres actions"} <= buttons()
    menu = view.row_menu(next(row for row in view.list.model.rows if len(row.dues) == 1))
    offered = {each.text() for each in menu.actions()}
    assert {"Promesse, prélèvement ou litige…", "Modifier le montant dû…", "Annuler la cotisation…"} <= offered
    view.step_back()
    assert "Saisir des paiements" in buttons()
    page_of(opened, hands, Payments())
    assert {"Saisir des paiements", "Exporter"} <= buttons()


def test_the_filters_of_payments_are_whole_words_with_every_means(opened: MainWindow, hands: Hands) -> None:
    """DUES-17: « rement 29 », « hèque 11 »."""
    opened.resize(1366, 728)
    for euros, method in enumerate(PaymentMethod, start=1):
        paid = pay(opened, euros, method=method)
    view = page_of(opened, hands, Payments()).payments
    view.list.table.select_id(paid)
    hands.wait(200)
    assert_no_cut_text(view, allow_elided=True)


def test_a_refusal_in_the_history_goes_with_the_next_search(opened: MainWindow, hands: Hands) -> None:
    """DUES-19."""
    dialog: Any = open_settings(opened, opened.context, "history")
    hands.wait(200)
    section = dialog.stack.currentWidget()
    section.refuse(Refusal("No."))
    hands.type("paiement", into=section.search)
    hands.wait(300)
    assert not section.strip.isVisible()
    dialog.close()


def test_nobody_of_the_demonstration_paid_before_joining(opened: MainWindow) -> None:
    """DUES-19."""
    app = an_app(opened)
    joined = {row.id: row.joined_on or date.max for row in app.directory.rows()}
    assert [each.number for each in app.dues.payments() if each.paid_on < joined[each.party_id or 0]] == []


def test_chips_that_are_hidden_keep_no_line(opened: MainWindow, hands: Hands) -> None:
    opened.resize(911, 485)
    chips = page_of(opened, hands, Payments()).payments.list.chips
    assert chips.height() == chips.chip("all").height()
