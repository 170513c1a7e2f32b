"""Test the season, the housemates and the earlier debts in « A payé » and in the payment panel."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

import pytest
from PySide6.QtWidgets import QApplication, QCheckBox, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.ui.payment_entry_panel import PaymentPanelController
from secretariat.features.dues.ui.shared.mark_paid_dialog import MarkPaidDialog, ask_and_mark_paid
from secretariat.ui.context import make_context
from secretariat.ui.theme import Theme
from tests.helpers.renewing_club import RenewingClub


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

    def open_dialog(self, party_id: int) -> MarkPaidDialog:
        ask_and_mark_paid(self.window, self.context, [party_id])
        self.settle()
        return self.window.findChild(MarkPaidDialog)


@pytest.fixture
def club(qtbot: QtBot, app_theme: Theme, app: Application) -> Iterator[ClubWindow]:
    club = ClubWindow(qtbot, app_theme, app)
    yield club
    club.context.runner.close()


def test_a_paid_up_household_is_proposed_the_next_season_and_a_housemate_can_be_unticked(club: ClubWindow) -> None:
    dialog = club.open_dialog(club.michel)
    assert (dialog.season.current(), dialog.title.text().split()[2]) == ("2027", "215,00")
    dialog.housemate_boxes[(club.annie,)].click()
    club.settle()
    assert dialog.title.text().split()[2] == "65,00"
    dialog.save_button.click()
    club.settle()
    assert (club.balances(club.michel), club.balances(club.annie)) == ({2026: 0, 2027: 0}, {2026: 0})


def test_an_earlier_debt_is_paid_only_once_ticked(club: ClubWindow) -> None:
    dialog = club.open_dialog(club.paul)
    assert dialog.season.current() == "2026"
    dialog.season.choose("2027")
    club.settle()
    assert dialog.title.text().split()[2] == "40,00"
    dialog.debt_boxes[2026].click()
    club.settle()
    dialog.save_button.click()
    club.settle()
    assert club.balances(club.paul) == {2026: 0, 2027: 0}


def test_the_panel_pays_the_season_on_screen_and_its_amount_follows_the_ticks(
    club: ClubWindow, app: Application
) -> None:
    controller = PaymentPanelController(club.context, club.window, 2027)
    panel = controller.panel
    panel.setParent(club.window)
    panel.set_today(app.today)
    controller.begin_entry(club.paul)
    club.settle()
    debt = next(box for box in panel.findChildren(QCheckBox) if "2026-2027" in box.accessibleName())
    debt.click()
    assert panel.amount.value() == 80
    debt.click()
    panel.submit()
    club.settle()
    assert club.balances(club.paul) == {2026: 40, 2027: 0}


@pytest.mark.parametrize(("paid", "left"), [(70, 0), (40, 30)])
def test_the_panel_deducts_a_credit_from_only_one_of_two_seasons_to_renew(
    club: ClubWindow, app: Application, paid: int, left: int
) -> None:
    app.dues.record_payment(RecordPayment(party_id=club.anne, amount=Decimal(10), paid_on=app.today, keep_credit=True))
    club.go_to(date(2028, 6, 21))
    app.dues.enrol([club.paul], 2028)
    controller = PaymentPanelController(club.context, club.window)
    panel = controller.panel
    panel.setParent(club.window)
    panel.set_today(app.today)
    controller.begin_entry(club.anne)
    club.settle()
    next(box for box in panel.findChildren(QCheckBox) if "2028-2029" in box.accessibleName()).click()
    assert panel.amount.value() == 70
    panel.amount.set_value(Decimal(paid))
    panel.allocation.set_amount(Decimal(paid))
    panel.submit()
    club.settle()
    assert club.balances(club.anne) == {2026: 0, 2027: 0, 2028: left}
