"""Test renewals and changes of amount in the form of an enrolment, with the mouse."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

import pytest
from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QComboBox, QWidget

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.routes import CampaignYearRoute, LateDuesRoute
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.shared.enrolment_dialog import ChangeCause, EnrolmentDialog
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.elided_label import ElidedLabel
from tests.helpers.family_club import FamilyClub
from tests.helpers.ui.controls import choose_entry
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.money_received import find_debt_boxes
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

_ON_THE_BOX = QPoint(8, 10)


class Screen:
    """Drive the dues tab, and count the clicks."""

    def __init__(self, page: DuesPage) -> None:
        self.page = page
        self.view = page.season
        self.wait = make_settle(page.context.runner)
        self.user = SimulatedUser(lambda: [page.context.runner])
        self.click_count = 0

    def show_season(self, year: int) -> None:
        self.page.refresh()
        self.page.go_to(CampaignYearRoute(year))
        self.wait()

    def click(self, widget: QWidget, at: QPoint | None = None) -> None:
        assert widget.isVisible()
        self.user.click(widget, at)
        self.click_count += 1
        self.wait()

    def click_member(self, party_id: int) -> None:
        table = self.view.list.table
        name = table.model().index(table.rows_model().line_of(party_id), 1)
        self.click(table.viewport(), table.visualRect(name).center())

    def choose(self, combo: QComboBox, text: str) -> None:
        QTest.mouseClick(combo, Qt.MouseButton.LeftButton)
        options = combo.view()
        assert QTest.qWaitForWindowExposed(options.window())
        at = options.visualRect(combo.model().index(combo.findText(text), 0)).center()
        # A list ignores a click just after it opened, unless the pointer has moved.
        on_screen = options.viewport().mapToGlobal(at)
        no_button = Qt.MouseButton.NoButton
        move = QMouseEvent(QEvent.Type.MouseMove, at, on_screen, no_button, no_button, Qt.KeyboardModifier.NoModifier)
        QApplication.sendEvent(options.viewport(), move)
        QTest.mouseClick(options.viewport(), Qt.MouseButton.LeftButton, pos=at)
        self.click_count += 2
        self.wait()
        assert combo.currentText() == text

    def open_renewal(self) -> EnrolmentDialog:
        self.click(self.view.enrol)
        return QApplication.activeModalWidget()

    def open_enrolment(self, party_id: int) -> EnrolmentDialog:
        self.click_member(party_id)
        self.view.edit_record()
        self.wait()
        return QApplication.activeModalWidget()


def read_text(widget: QWidget) -> str:
    return " ".join(widget.text().split())


@pytest.fixture
def club(app: Application) -> FamilyClub:
    """Return the club where « Jeune » costs 150 and « Compétition » 200, with 20 off from the second enrolment."""
    return FamilyClub(app)


@pytest.fixture
def screen(club: FamilyClub, app_theme: Theme) -> Iterator[Screen]:
    for context in recording_context(club.app, JobRunner(), app_theme, []):
        context.member_kind = MemberKind.PERSONS
        screen = Screen(DuesPage(context))
        for _page in show_page(screen.page, screen.wait):
            yield screen


@pytest.fixture
def children(club: FamilyClub, screen: Screen) -> tuple[int, int]:
    """Show next season in June, and return Lucie and Arthur, who paid « Jeune » for this one."""
    lucie = club.add("Lucie Morel", born_on=date(2012, 3, 1))
    arthur = club.add("Arthur Morel", relative=lucie, born_on=date(2016, 5, 1))
    club.app.dues.mark_paid([lucie, arthur], PaymentMethod.TRANSFER, club.app.today)
    club.open_next_season()
    screen.show_season(2027)
    return lucie, arthur


def test_a_renewal_without_change_takes_three_clicks(
    club: FamilyClub, screen: Screen, children: tuple[int, int]
) -> None:
    _lucie, arthur = children
    screen.click_member(arthur)
    screen.click(screen.open_renewal().record)

    assert screen.click_count == 3
    assert club.list_asked(*children, year=2027) == [None, 150]


def test_two_children_change_group_and_pay_with_one_cheque_in_eleven_clicks(
    club: FamilyClub, screen: Screen, children: tuple[int, int]
) -> None:
    lucie, _arthur = children
    screen.click_member(lucie)
    dialog = screen.open_renewal()
    for row in dialog.members.rows:
        screen.choose(row.fields.rate, "Compétition")
    assert [read_text(row.amount) for row in dialog.members.rows] == ["180,00 €", "200,00 €"]
    assert read_text(dialog.fields.total.text) == "Total pour 2027-2028 : 380,00 €"
    assert "réduction famille" in read_text(dialog.fields.total.detail).lower()
    assert_accessible(dialog)
    assert_no_cut_text(dialog)
    screen.click(dialog.record)

    screen.click(screen.view.paid_button)
    payment = QApplication.activeModalWidget()
    (brother,) = (box for box in find_debt_boxes(payment.form).values() if not box.isChecked())
    screen.click(brother, _ON_THE_BOX)
    screen.click(payment.form.number)
    screen.user.type("1234567")
    screen.click(payment.record)

    assert screen.click_count == 11
    assert club.list_asked(*children, year=2027) == [200, 180]
    assert club.list_asked(*children) == [150, 130]
    cheque = club.app.dues.payments()[0]
    assert (cheque.amount, cheque.cheque_number) == (380, "1234567")
    assert not club.app.dues.debts(date(2027, 9, 1))


def test_each_renewed_child_has_her_own_activities_and_discount(
    club: FamilyClub, screen: Screen, children: tuple[int, int]
) -> None:
    dialog = screen.open_renewal()
    arthur, lucie = dialog.members.rows
    screen.click(lucie.fields.activities.boxes[club.activities["Stage"]], _ON_THE_BOX)
    screen.click(arthur.add_discount)
    screen.user.type("50")
    screen.click(dialog.record)

    assert club.list_asked(*children, year=2027) == [150 + 100, 150 - 50]


def test_closing_a_renewal_keeps_what_was_chosen(screen: Screen, children: tuple[int, int]) -> None:
    screen.click_member(children[0])
    dialog = screen.open_renewal()
    screen.choose(dialog.members.rows[0].fields.rate, "Compétition")
    dialog.reject()
    screen.wait()

    dialog = screen.open_renewal()

    assert [(row.is_ticked, row.fields.rate.currentText()) for row in dialog.members.rows] == [
        (True, "Compétition"),
        (True, "Jeune"),
    ]
    screen.click(dialog.record)


def test_dozens_are_renewed_together_and_one_of_them_changes_rate(club: FamilyClub, screen: Screen) -> None:
    party_ids = [club.add(f"Jo Martin{letter}") for letter in "abcdefghijklmnopqrstuvwx"]
    club.open_next_season()
    screen.show_season(2027)

    dialog = screen.open_renewal()
    first = dialog.members.rows[0]
    assert first.summary.whole_text() == "Jeune"
    screen.click(first.edit)
    screen.choose(first.fields.rate, "Compétition")
    assert dialog.record.text() == "Réinscrire 24 adhérents"
    screen.click(dialog.record)

    assert club.list_asked(*party_ids, year=2027) == [200] + [150] * 23


def test_a_child_renewed_by_a_colleague_meanwhile_refuses_the_whole_renewal(
    club: FamilyClub, screen: Screen, children: tuple[int, int]
) -> None:
    dialog = screen.open_renewal()
    club.app.dues.enrol([children[0]], 2027)

    screen.click(dialog.record)

    assert dialog.problems.isVisible()
    assert club.list_asked(*children, year=2027) == [150, None]
    dialog.reject()


@pytest.fixture
def debtor(club: FamilyClub, screen: Screen) -> int:
    """Show this season on 15 January, and return Lucie, who has paid 100 of 150."""
    lucie = club.add("Lucie Morel")
    club.app.dues.record_payment(RecordPayment(party_id=lucie, paid_on=club.app.today, amount=Decimal(100)))
    club.go_to(date(2027, 1, 15))
    screen.show_season(2026)
    return lucie


def test_giving_up_the_rest_lowers_the_due_from_today_with_its_reason(
    club: FamilyClub, screen: Screen, debtor: int
) -> None:
    dialog = screen.open_enrolment(debtor)
    assert read_text(dialog.give_up) == "Renoncer au reste à payer (50,00 €)"
    screen.click(dialog.give_up)
    screen.user.type("Blessure")
    screen.click(dialog.record)

    (due,) = club.app.dues.member_dues(debtor)
    assert (due.called, due.balance, due.reason) == (100, 0, "Blessure")
    assert club.app.dues.member_dues(debtor, date(2027, 1, 14))[0].called == 150


def test_the_rest_to_give_up_follows_the_chosen_rate(screen: Screen, debtor: int) -> None:
    dialog = screen.open_enrolment(debtor)
    screen.choose(dialog.members.rows[0].fields.rate, "Compétition")

    assert read_text(dialog.give_up) == "Renoncer au reste à payer (100,00 €)"
    screen.click(dialog.record)


@pytest.mark.parametrize(
    ("cause", "amount", "rate"), [(ChangeCause.MISTAKE, 200, "Compétition"), (ChangeCause.NEW_FACT, 150, "Jeune")]
)
def test_only_an_entry_mistake_changes_the_past(
    club: FamilyClub, screen: Screen, debtor: int, cause: ChangeCause, amount: int, rate: str
) -> None:
    dialog = screen.open_enrolment(debtor)
    screen.choose(dialog.members.rows[0].fields.rate, "Compétition")
    screen.click(dialog.cause.buttons[cause], _ON_THE_BOX)
    screen.click(dialog.record)

    assert club.list_asked(debtor) == [200]
    day = date(2026, 12, 1)
    with club.app.store.read() as unit:
        rate_id = load_members_on(unit.session, day, [debtor])[debtor].category_id
    assert (club.app.dues.member_dues(debtor, day)[0].called, rate_id) == (amount, club.rates[rate])


def test_giving_up_last_seasons_debt_asks_for_its_date(club: FamilyClub, screen: Screen, debtor: int) -> None:
    club.go_to(date(2027, 10, 5))
    screen.show_season(2026)
    dialog = screen.open_enrolment(debtor)

    screen.click(dialog.give_up)
    screen.click(dialog.record)
    assert dialog.form.invalid_keys() == ("changed_on",)
    screen.user.type("05/10/2027")
    screen.click(dialog.record)

    assert not club.app.dues.debts()
    assert [due.balance for due in club.app.dues.debts(date(2027, 8, 31))] == [50]


def test_a_companys_debt_is_given_up_from_the_list_of_debts(demo_window: MainWindow) -> None:
    demo_window.go_to(LateDuesRoute())
    settle(demo_window)
    debts = demo_window.current_page().debts
    debt = next(row for row in debts.list.model.rows if row.is_for_dues and len(row.dues) == 1 and row.dues[0].paid)
    choose_entry(debts.build_row_menu(debt), "Modifier l’inscription…")
    settle(demo_window)
    dialog = QApplication.activeModalWidget()

    for button in (dialog.give_up, dialog.record):
        assert button.isVisible()
        button.click()
        settle(demo_window)

    (due,) = debt.dues
    lowered = demo_window.context.opened.dues.find_due(due.reference)
    assert (lowered.called, lowered.balance) == (due.paid, 0)


def test_the_payment_of_a_renewal_names_its_rate_and_leads_to_the_form_that_changes_it(
    club: FamilyClub, screen: Screen, children: tuple[int, int]
) -> None:
    lucie, arthur = children
    screen.view.enter_payment(arthur)
    screen.wait()
    payment = QApplication.activeModalWidget()
    payment.form.amount.setText("200")
    payment.form.update_hints()
    assert "Inscription 2027-2028 · Jeune" in [read_text(text) for text in payment.findChildren(ElidedLabel)]

    screen.click(payment.form.debts.change_rate_link)
    renewal = QApplication.activeModalWidget()
    assert isinstance(renewal, EnrolmentDialog)
    screen.choose(next(box for box in renewal.members.findChildren(QComboBox) if box.isEnabled()), "Compétition")
    screen.click(renewal.record)
    assert club.list_asked(lucie, arthur, year=2027) == [None, 200]

    screen.click(payment.record)
    assert QApplication.activeModalWidget() is None
    assert club.app.dues.season_totals(2027).received == 200
    assert not any(row.credit for row in club.app.dues.payments())


def test_a_renewal_that_is_overpaid_announces_the_credit(
    club: FamilyClub, screen: Screen, children: tuple[int, int]
) -> None:
    screen.view.enter_payment(children[1])
    screen.wait()
    payment = QApplication.activeModalWidget()
    payment.form.amount.setText("200")
    changes = []
    club.app.store.changes.subscribe(changes.append)

    screen.click(payment.record)

    assert "La somme de 50,00 € payée en trop est conservée comme avance." in " ".join(changes[0].notices[0].split())


def test_the_form_announces_the_question_about_a_relative_and_refunds_only_the_rest(
    club: FamilyClub, screen: Screen
) -> None:
    lucie, arthur = club.add_siblings()
    club.app.dues.record_payment(RecordPayment(party_id=lucie, paid_on=club.app.today, amount=Decimal(200)))
    club.app.dues.record_payment(RecordPayment(party_id=arthur, paid_on=club.app.today, amount=Decimal(100)))
    screen.show_season(2026)
    dialog = screen.open_enrolment(lucie)

    dialog.fields.amount.set_value(Decimal(150))
    dialog.form.changed.emit("amount")
    screen.user.wait(50)
    screen.wait()

    assert read_text(dialog.refund) == "Rembourser 20,00 €"
    assert "vous pourrez utiliser 30,00 € pour payer ce que doit Arthur Morel." in read_text(dialog.fields.total.detail)

    dialog.fields.amount.set_value(Decimal(180))
    dialog.form.changed.emit("amount")
    screen.user.wait(50)
    screen.wait()

    assert not dialog.refund.isVisible()
    dialog.fields.amount.clear()
    dialog.reject()
