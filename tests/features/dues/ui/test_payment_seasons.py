"""Test the season, the housemates and the earlier debts in the payment form."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QCheckBox, QLabel, QLineEdit, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.routes import NewPaymentRoute
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.routes import NewDepositSlipRoute, PaymentRoute
from secretariat.features.dues.ui.deposit_slip_dialog import DepositSlipDialog
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.payment_batch import PaymentBatchView
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.dues.ui.shared.payment_dialog import PaymentDialog, open_payment_form
from secretariat.features.dues.ui.shared.payment_edit_dialog import PaymentEditDialog
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKey, CategoryKind, PaymentMethod
from secretariat.ui.context import make_context
from secretariat.ui.theme import Theme
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.other_debts import add_sale
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.money_received import find_debt_boxes, list_ticked_debts, toggle_debts


class ClubWindow(RenewingClub):
    """Hold an empty window on a club whose next season is open."""

    def __init__(self, qtbot: QtBot, theme: Theme, app: Application) -> None:
        super().__init__(app)
        self.open_next_season()
        self._qtbot = qtbot
        self.context = make_context(QApplication.instance(), theme, app)
        self.context.member_kind = app.member_kind
        self.window = QWidget()
        qtbot.addWidget(self.window)
        self.window.resize(1366, 768)
        self.window.show()

    def settle(self) -> None:
        self._qtbot.waitUntil(lambda: not self.context.runner.pending())
        QApplication.processEvents()

    def open_form(self, **preset: Any) -> PaymentForm:
        open_payment_form(self.window, self.context, **preset)
        self.settle()
        return self.window.findChildren(PaymentDialog)[-1].form

    def record(self) -> None:
        self.settle()
        self.window.findChildren(PaymentDialog)[-1].record.click()
        self.settle()


@pytest.fixture
def club(qtbot: QtBot, app_theme: Theme, app: Application) -> Iterator[ClubWindow]:
    club = ClubWindow(qtbot, app_theme, app)
    yield club
    club.context.runner.close()


@pytest.mark.parametrize(("payer", "amount"), [("michel", 65), ("annie", 215)])
def test_a_paid_up_member_is_proposed_the_next_season_without_those_who_share_her_rate(
    club: ClubWindow, payer: str, amount: int
) -> None:
    party_id = getattr(club, payer)
    (other_id,) = {club.michel, club.annie} - {party_id}
    form = club.open_form(party_ids=[party_id])
    assert (len(find_debt_boxes(form)), list_ticked_debts(form)) == (2, ["Inscription 2027-2028"])
    assert form.amount.value() == amount

    club.record()
    assert (club.balances(party_id), club.balances(other_id)) == ({2026: 0, 2027: 0}, {2026: 0})


def test_a_household_rate_is_asked_once_and_follows_who_is_ticked(club: ClubWindow, app: Application) -> None:
    form = club.open_form(party_ids=[club.michel])
    for amount in (215, 65, 215):
        toggle_debts(form, "Inscription 2027-2028 · Annie Duval")
        club.settle()
        assert form.amount.value() == amount

    club.record()
    assert club.balances(club.michel) == club.balances(club.annie) == {2026: 0, 2027: 0}
    assert app.dues.payments()[0].amount == 215


def test_an_amount_that_a_tick_is_about_to_change_is_not_recorded(club: ClubWindow) -> None:
    form = club.open_form(party_ids=[club.michel])
    toggle_debts(form, "Inscription 2027-2028 · Annie Duval")
    form.submit()
    club.settle()
    assert (form.amount.value(), club.balances(club.michel)) == (215, {2026: 0})
    form.window().reject()


@pytest.mark.parametrize(
    ("payer", "line"),
    [("michel", "Inscription 2027-2028 · Annie Duval"), ("annie", "Cotisation 2027-2028 · Michel Duval")],
)
def test_an_unpaid_household_due_that_a_relative_joins_is_asked_once(
    club: ClubWindow, app: Application, payer: str, line: str
) -> None:
    app.dues.enrol([club.michel], 2027, with_household=False)
    form = club.open_form(party_ids=[getattr(club, payer)])
    toggle_debts(form, line)
    club.record()

    assert app.dues.payments()[0].amount == 215
    assert club.balances(club.annie) == {2026: 0, 2027: 0}


def test_the_places_of_the_whole_family_are_listed_and_only_the_chosen_debt_is_ticked(
    club: ClubWindow, app: Application
) -> None:
    app.members.group_into_household([club.anne, club.paul])
    add_sale(app, "Maillot", 15, party_id=club.anne)
    outing_id = add_sale(app, "Sortie", 12, party_id=club.paul)
    own = ["Cotisation 2026-2027", "Inscription 2027-2028", "Sortie"]
    lines = [*own, "Inscription 2027-2028 · Anne Royer", "Maillot · Anne Royer"]

    form = club.open_form(party_ids=[club.paul])
    assert (list(find_debt_boxes(form)), list_ticked_debts(form)) == (lines, ["Cotisation 2026-2027"])
    form.window().reject()

    form = club.open_form(receivable_id=outing_id)
    assert (list(find_debt_boxes(form)), list_ticked_debts(form)) == (lines, ["Sortie"])
    toggle_debts(form, "Maillot · Anne Royer")
    club.record()
    assert (app.dues.payments()[0].amount, app.dues.other_debts()) == (12 + 15, ())


def test_a_member_with_nothing_to_pay_is_renewed_without_a_payment(club: ClubWindow, app: Application) -> None:
    payments = app.dues.payments()
    club.open_form(party_ids=[club.emma], year=2027)
    club.record()
    assert load_enrolment(app, club.emma, 2027)
    assert app.dues.payments() == payments


def test_several_members_pay_what_is_ticked_and_renew_no_relative(club: ClubWindow, app: Application) -> None:
    form = club.open_form(party_ids=[club.paul, club.michel, club.emma], year=2027)
    assert not any(control.isVisible() for control in (form.name, form.amount, form.number))
    toggle_debts(form, "Cotisation 2026-2027 · Paul Fabre")
    assert form.window().title.text().split() == ["Paiement", "de", "145,00", "€"]
    assert_accessible(form.window())

    club.record()
    assert sorted(payment.amount for payment in app.dues.payments()[:2]) == [65, 80]
    assert [bool(load_enrolment(app, id_, 2027)) for id_ in (club.michel, club.emma, club.annie)] == [True, True, False]


def test_among_several_members_one_who_has_paid_this_season_is_not_renewed_early(club: ClubWindow) -> None:
    form = club.open_form(party_ids=[club.paul, club.anne])
    assert list_ticked_debts(form) == ["Cotisation 2026-2027 · Paul Fabre"]
    form.window().reject()


def test_each_probable_duplicate_among_several_members_is_asked_about(club: ClubWindow, app: Application) -> None:
    for party_id in (club.anne, club.paul):
        sale_id = add_sale(app, "Maillot", 40, party_id=party_id)
        pay(app, party_id, 40, method=PaymentMethod.CHEQUE, allocation={sale_id: Decimal(40)})
    club.context.ask = Mock(return_value=True)

    club.open_form(party_ids=[club.anne, club.paul], year=2027)
    club.record()
    club.settle()
    club.settle()

    assert club.context.ask.call_count == 2
    assert club.balances(club.anne)[2027] == club.balances(club.paul)[2027] == 0


def test_a_members_whole_payment_is_a_gift_once_her_dues_are_unticked(club: ClubWindow, app: Application) -> None:
    form = club.open_form(party_ids=[club.paul])
    QTest.keyClicks(form.amount, "30")
    form.income_link.click()
    form.submit()
    assert "décochez" in form.income.field.message

    toggle_debts(form, "Cotisation 2026-2027")
    club.record()
    assert (app.dues.payments()[0].gift, club.balances(club.paul)) == (30, {2026: 40})


def test_the_form_pays_the_season_on_screen_and_its_amount_follows_the_ticks(
    club: ClubWindow, app: Application
) -> None:
    form = club.open_form(party_ids=[club.paul], year=2027)
    debt = next(box for box in form.findChildren(QCheckBox) if "2026-2027" in box.accessibleName())
    debt.click()
    assert form.amount.value() == 40 + 40

    debt.click()
    form.submit()
    club.settle()
    assert club.balances(club.paul) == {2026: 40, 2027: 0}


@pytest.mark.parametrize(("paid", "left"), [(70, 0), (40, 30)])
def test_the_form_deducts_a_credit_from_only_one_of_two_seasons_to_renew(
    club: ClubWindow, app: Application, paid: int, left: int
) -> None:
    app.dues.record_payment(RecordPayment(party_id=club.anne, amount=Decimal(10), paid_on=app.today, keep_credit=True))
    club.go_to(date(2028, 6, 21))
    app.dues.enrol([club.paul], 2028)

    form = club.open_form(party_ids=[club.anne])
    next(box for box in form.findChildren(QCheckBox) if "2028-2029" in box.accessibleName()).click()
    assert form.amount.value() == 2 * 40 - 10

    form.amount.set_value(Decimal(paid))
    form.submit()
    club.settle()
    assert club.balances(club.anne) == {2026: 0, 2027: 0, 2028: left}


def test_three_cheques_renew_a_household_and_are_undone_together(club: ClubWindow, app: Application) -> None:
    form = club.open_form(party_ids=[club.michel], year=2027)
    toggle_debts(form, "Inscription 2027-2028 · Annie Duval")
    club.settle()
    form.cheques_link.click()
    form.cheques_link.click()
    club.settle()
    club.settle()
    assert_no_cut_text(form, allow_elided=True)
    assert_accessible(form)

    form.submit()
    club.settle()
    cheques = list(reversed(app.dues.payments()[:3]))  # in the order of entry
    assert [str(cheque.amount) for cheque in cheques] == ["71.66", "71.67", "71.67"]
    assert [cheque.kept_until.month if cheque.kept_until else None for cheque in cheques] == [None, 7, 8]
    assert app.dues.payment_draft(club.annie, 2027).expected == 0

    app.undo()
    assert (club.balances(club.michel), club.balances(club.annie)) == ({2026: 0}, {2026: 0})


def test_later_cheques_follow_the_first_date_unless_theirs_was_typed(club: ClubWindow, qtbot: QtBot) -> None:
    form = club.open_form(party_ids=[club.paul])
    for _cheque in range(3):
        form.cheques_link.click()
    days = [line.day for line in form.cheques.lines]
    days[3].selectAll()
    qtbot.keyClicks(days[3], "05/01/2028")

    qtbot.keyClicks(days[0], "10/09/2027")

    assert [day.text() for day in days] == ["10/09/2027", "10/10/2027", "10/11/2027", "05/01/2028"]
    form.window().reject()


def test_the_form_refuses_cheques_with_the_same_number_then_with_a_wrong_total(club: ClubWindow, qtbot: QtBot) -> None:
    form = club.open_form(party_ids=[club.paul])
    form.cheques_link.click()
    for line in form.cheques.lines:
        qtbot.keyClicks(line.number, "12")

    form.submit()
    assert form.strip.text.text() == "Deux chèques portent le même numéro."

    form.cheques.lines[0].amount.selectAll()
    qtbot.keyClicks(form.cheques.lines[0].amount, "5")
    form.submit()
    assert form.strip.text.text() == "Le total des chèques est différent du montant du paiement."
    form.window().reject()


def test_an_expense_refund_without_a_payer_keeps_its_receipt_and_needs_confirmation_when_repeated(
    club: ClubWindow, app: Application, tmp_path: Path
) -> None:
    expense = next(category for category in app.ledger.categories() if category.kind is CategoryKind.EXPENSE)
    file = tmp_path / "avis.txt"
    file.write_bytes(b"40")
    club.context.ask = Mock(return_value=False)

    # The same refund is entered twice. The second entry asks for confirmation, which is declined.
    for _twice in range(2):
        form = club.open_form(is_income=True, method=PaymentMethod.TRANSFER)
        form.amount.set_value(Decimal(40))
        form.income.category.set_value(expense.id)
        form.income.description.setText("Trop-perçu")
        form.income.receipt.set_value(str(file))
        form.submit()
        club.settle()

    (refund,) = app.ledger.transactions(TransactionFilter(category_id=expense.id))
    assert (refund.amount, refund.description, refund.receipt_name) == (40, "Trop-perçu", "avis.txt")
    club.context.ask.assert_called_once()
    form.window().reject()


def test_a_gift_or_a_sale_leaves_the_dues_of_its_payer_unpaid(club: ClubWindow, app: Application) -> None:
    form = club.open_form(party_ids=[club.paul], category=CategoryKey.GIFTS)
    form.amount.set_value(Decimal(30))
    form.submit()
    club.settle()

    club.open_form(receivable_id=add_sale(app, "Maillot", 40, party_id=club.paul)).submit()
    club.settle()

    assert [payment.parts[0].label for payment in app.dues.payments()[:2]] == ["Maillot", "Don"]
    assert club.balances(club.paul) == {2026: 40}


def type_march_2028(field: QLineEdit) -> None:
    field.selectAll()
    QTest.keyClicks(field, "15/03/2028")


@pytest.mark.parametrize("shown_year", [None, 2028])
def test_the_form_pays_the_season_of_a_past_date_even_if_submitted_at_once(
    club: ClubWindow, shown_year: int | None
) -> None:
    club.go_to(date(2028, 10, 10))
    form = club.open_form(party_ids=[club.anne], year=shown_year)
    type_march_2028(form.paid_on)
    form.submit()
    club.settle()
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


def test_several_members_pay_the_season_of_a_past_date(club: ClubWindow) -> None:
    club.go_to(date(2028, 10, 10))
    form = club.open_form(party_ids=[club.anne, club.michel])
    type_march_2028(form.paid_on)
    club.record()
    assert club.balances(club.anne) == club.balances(club.michel) == {2026: 0, 2027: 0}


def test_batch_entry_pays_the_season_of_a_past_date(club: ClubWindow, qtbot: QtBot) -> None:
    club.go_to(date(2028, 10, 10))
    batch = PaymentBatchView(club.context)
    qtbot.addWidget(batch)
    batch.show()
    type_march_2028(batch.row.paid_on)
    club.settle()

    batch.row.name.set_choice(batch.row.cache.build_choice(club.anne, "Anne Royer"))
    batch.row.amount.set_value(Decimal(40))
    batch.row.submit()
    club.settle()
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


def test_batch_entry_pays_an_earlier_debt_instead_of_the_renewal_on_request(club: ClubWindow, qtbot: QtBot) -> None:
    club.go_to(date(2027, 9, 10))
    batch = PaymentBatchView(club.context)
    qtbot.addWidget(batch)
    batch.show()
    club.settle()

    batch.row.name.set_choice(batch.row.cache.build_choice(club.paul, "Paul Fabre"))
    batch.row.name.chosen.emit()
    batch.row.only_owed_link.click()
    batch.row.submit()
    club.settle()
    assert club.balances(club.paul) == {2026: 0}


def test_the_name_on_the_cheque_stays_the_payers_when_a_relative_is_chosen(
    club: ClubWindow, app: Application, qtbot: QtBot
) -> None:
    add_person(app, "Léa Tessier", email="yves.tessier@example.org")
    form = club.open_form()
    qtbot.waitUntil(lambda: form.name.hasFocus() and form.cache.accounts is not None)
    QTest.keyClicks(form.name, "Yves Tessier")
    form.name.proposals.setCurrentRow(0)
    form.name.accept_suggestion()
    club.settle()
    form.submit()
    club.settle()

    assert app.dues.payments()[0].paid_by == "Yves Tessier (Léa Tessier)"


def test_a_large_overpayment_fits_the_form_and_is_kept_once_confirmed(
    club: ClubWindow, app: Application, qtbot: QtBot
) -> None:
    form = club.open_form(party_ids=[club.paul])
    dialog = club.window.findChild(PaymentDialog)
    QTest.keyClicks(form.amount, "270")
    dialog.record.click()
    club.settle()

    assert form.strip.isVisible()
    assert form.minimumSizeHint().width() <= form.width() < dialog.width()
    qtbot.waitUntil(lambda: not form._double_enter_timer.isActive())
    dialog.record.click()
    club.settle()
    assert app.dues.payments()[0].credit == 270 - 40


def test_a_deposited_cheque_is_edited_from_its_panel_after_a_preview(
    club: ClubWindow, app: Application, qtbot: QtBot
) -> None:
    payment_id = pay(app, club.paul, 40, method=PaymentMethod.CHEQUE)
    app.dues.create_deposit_slip([payment_id])
    page = DuesPage(club.context)
    qtbot.addWidget(page)
    page.resize(1366, 768)
    page.show()
    page.go_to(PaymentRoute(payment_id))
    club.settle()
    page.payments.inspector.edit.click()
    club.settle()

    dialog = page.findChild(PaymentEditDialog)
    amount = dialog.form.get_control("amount", QLineEdit)
    amount.selectAll()
    QTest.keyClicks(amount, "25")
    qtbot.waitUntil(lambda: any("passe de 40" in text.text() for text in dialog.outcome.findChildren(QLabel)))
    assert_no_cut_text(dialog)
    assert_accessible(dialog)
    dialog.record.click()
    club.settle()

    assert app.dues.deposit_slips()[0].total == 25
    assert club.balances(club.paul) == {2026: 40 - 25}


def test_a_ticked_child_stays_when_the_date_changes_the_season(club: ClubWindow, app: Application) -> None:
    child = add_person(app, "Léo Royer", season_year=2027, housemate_id=club.anne)
    app.dues.enrol([club.anne], 2027)
    club.go_to(date(2028, 10, 10))
    form = club.open_form(party_ids=[club.anne])
    toggle_debts(form, "Inscription 2028-2029 · Léo Royer")

    type_march_2028(form.paid_on)
    club.settle()
    form.submit()
    club.settle()

    assert club.balances(child) == {2027: 0}
    assert app.dues.payments_for(club.anne)[0].amount == 80


def show_season(club: ClubWindow, year: int) -> DuesPage:
    """Show a season in January 2028, with Paul selected."""
    club.go_to(date(2028, 1, 2))
    page = DuesPage(club.context, club.window)
    page.resize(1366, 768)
    page.show()
    page.season.show_year(year)
    club.settle()
    page.season.list.table.select_id(club.paul)
    return page


def assert_pauls_payment_needs_a_full_date(club: ClubWindow, app: Application, form: PaymentForm) -> None:
    """Check that the form records nothing with an empty or partial date, and pays Paul's due with a full one."""
    for incomplete in ("", "15/10"):
        QTest.keyClicks(form.paid_on, incomplete)
        club.settle()
        form.submit()
        club.settle()
        assert club.balances(club.paul) == {2026: 40}

    form.paid_on.clear()
    QTest.keyClicks(form.paid_on, "15/10/2026")
    club.settle()
    form.submit()
    club.settle()
    assert club.balances(club.paul) == {2026: 0}
    assert [row.paid_on for row in app.dues.payments() if row.party_id == club.paul] == [date(2026, 10, 15)]


def test_the_payment_form_needs_a_date_for_a_chosen_ended_season(club: ClubWindow, app: Application) -> None:
    show_season(club, 2026).season.mark_selection_paid()
    club.settle()

    assert_pauls_payment_needs_a_full_date(club, app, club.window.findChild(PaymentForm))


@pytest.mark.parametrize(("year", "proposed"), [(2026, None), (2027, date(2028, 1, 2))])
def test_the_batch_proposes_today_unless_an_ended_season_is_chosen(
    club: ClubWindow, year: int, proposed: date | None
) -> None:
    page = show_season(club, year)
    page.go_to(NewPaymentRoute())
    club.settle()
    assert page.batch.row.paid_on.value() == proposed


def test_a_slip_of_old_cheques_needs_its_date(club: ClubWindow, app: Application) -> None:
    pay(app, club.paul, 40, method=PaymentMethod.CHEQUE)
    page = show_season(club, 2027)
    page.go_to(NewDepositSlipRoute())
    club.settle()
    page.batch.print_deposit_slip()
    club.settle()

    dialog = club.window.findChild(DepositSlipDialog)
    assert dialog.deposited_on.value() is None
    dialog.submit()
    assert dialog.form.invalid_keys() == ("deposited_on",)
    assert_no_cut_text(dialog)
    dialog.reject()


def test_the_season_field_follows_a_corrected_date(club: ClubWindow, app: Application, qtbot: QtBot) -> None:
    page = show_season(club, 2027)
    payment_id = pay(app, club.paul, 30, method=PaymentMethod.CASH)
    dialog = PaymentEditDialog(page, app.dues.payment_edit_draft(payment_id))
    dialog.begin()
    assert dialog.form.value("year") == 2027

    paid_on = dialog.form.get_control("paid_on", QLineEdit)
    paid_on.selectAll()
    QTest.keyClicks(paid_on, "15/10/2026")
    qtbot.waitUntil(lambda: dialog.form.value("year") == 2026)
    dialog.record.click()
    club.settle()
    assert club.balances(club.paul)[2026] == 40 - 30


def test_an_enrolled_housemate_who_owes_is_paid_for_once_ticked(club: ClubWindow, app: Application) -> None:
    app.members.group_into_household([club.anne, club.paul])
    app.dues.enrol([club.paul], 2027, with_household=False)
    form = club.open_form(party_ids=[club.anne])
    assert form.amount.value() == 40

    toggle_debts(form, "Cotisation 2027-2028 · Paul Fabre")
    club.record()
    assert app.dues.payments()[0].amount == 80
    assert club.balances(club.paul) == {2026: 40, 2027: 0}


@pytest.mark.parametrize("is_date_first", [True, False])
def test_the_dates_of_cheques_typed_late_count_from_their_reception(
    club: ClubWindow, app: Application, is_date_first: bool
) -> None:
    club.go_to(date(2028, 1, 20))
    form = club.open_form(party_ids=[club.anne])
    if is_date_first:
        form.paid_on.set_value(date(2027, 9, 15))
    form.cheques_link.click()
    form.cheques_link.click()
    if not is_date_first:
        form.paid_on.selectAll()
        QTest.keyClicks(form.paid_on, "15/09/2027")
    club.record()

    cheques = reversed(app.dues.payments()[:3])
    assert [cheque.kept_until for cheque in cheques] == [None, date(2027, 10, 15), date(2027, 11, 15)]


def test_a_cheque_typed_late_is_held_until_a_date_that_has_passed_since(club: ClubWindow, app: Application) -> None:
    club.go_to(date(2028, 1, 20))
    form = club.open_form(party_ids=[club.anne])
    form.paid_on.set_value(date(2027, 9, 15))
    form.defer_link.click()
    QTest.keyClicks(form.later.day, "15/10")
    club.record()
    assert app.dues.payments()[0].kept_until == date(2027, 10, 15)


def test_the_error_of_a_long_form_is_wholly_in_view(club: ClubWindow, app: Application, qtbot: QtBot) -> None:
    for name in ("Léo", "Zoé", "Max"):
        add_person(app, f"{name} Fabre", housemate_id=club.paul)
    form = club.open_form(party_ids=[club.paul])
    for _cheque in range(3):
        form.cheques_link.click()
    for line in form.cheques.lines:
        qtbot.keyClicks(line.number, "12")

    club.record()
    club.settle()
    assert form.strip.text.text() == "Deux chèques portent le même numéro."
    assert form.strip.visibleRegion().boundingRect() == form.strip.rect()
    form.window().reject()


def test_a_cheque_that_is_already_deposited_needs_the_date_of_its_deposit(club: ClubWindow, app: Application) -> None:
    pay(app, club.paul, 40, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 6, 23))
    page = show_season(club, 2027)
    page.go_to(NewDepositSlipRoute())
    club.settle()
    menu = page.batch.build_line_menu(page.batch.lines()[0])
    next(action for action in menu.actions() if "déjà remis" in action.text()).trigger()

    dialog = club.window.findChild(DepositSlipDialog)
    QTest.keyClicks(dialog.deposited_on, "25/06/2027")
    dialog.submit()
    club.settle()

    assert app.dues.deposit_slips() == ()
    assert not app.dues.undeposited_cheques().ids
    assert max(row.booked_on for row in app.ledger.transactions(TransactionFilter())) == date(2027, 6, 25)
