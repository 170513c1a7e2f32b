"""Test the card that asks what a list does not say about its money, and the import of HelloAsso's payments."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot
from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.bank.ui.online_payments_dialog import OnlinePaymentsDialog
from secretariat.features.ledger.models import Transaction
from secretariat.features.member_import.ui.shared.import_wizard import MemberImportWizard, open_member_import
from secretariat.ui.context import UiContext, make_context
from secretariat.ui.theme import Theme
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, build_payments_list
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text

pytestmark = pytest.mark.parametrize("target", ["sqlite"], indirect=True)

DAY = date(2026, 9, 14)
ORDER = SampleOrder(9001, DAY, "Eva Dumas", [OrderedMember("Eva Dumas", "Adulte", 120)])
REFUNDED = ORDER._replace(status="Remboursé")


class Desk:
    def __init__(self, club: Club, window: QWidget, context: UiContext, folder: Path) -> None:
        self.club = club
        self.window = window
        self.context = context
        self._folder = folder

    def save(self, content: bytes) -> Path:
        file = self._folder / "export.csv"
        file.write_bytes(content)
        return file

    def open(self, content: bytes) -> MemberImportWizard:
        wizard = open_member_import(self.window, self.context, self.save(content))
        self.wait()
        return wizard

    def wait(self) -> None:
        self.context.runner.wait_idle()


@pytest.fixture
def desk(qtbot: QtBot, app_theme: Theme, app: Application, tmp_path: Path) -> Iterator[Desk]:
    window = QWidget()
    window.resize(1366, 768)
    qtbot.addWidget(window)
    window.show()

    club = Club(app)
    app.association.set_feature_enabled("bank", False)
    context = make_context(window, app_theme, app)
    yield Desk(club, window, context, tmp_path)
    context.runner.close()


def test_the_answers_on_cheques_and_refunds_are_checked_and_saved(desk: Desk) -> None:
    desk.club.import_members(ORDER)
    desk.club.go_to(2026, 12, 10)
    cheques = [
        SampleOrder(reference, day, name, [OrderedMember(name, "Adulte", 120)], method="Chèque")
        for reference, day, name in ((1, DAY, "Rose Noel"), (2, date(2026, 12, 1), "Marc Vidal"))
    ]
    wizard = desk.open(build_members_list(REFUNDED, *cheques))
    card = wizard.review_step.payments
    assert card.deposited_until.value() == date(2026, 11, 10)
    assert_accessible(wizard)
    assert_no_cut_text(wizard)

    card.deposited.setCurrentIndex(0)
    card.refund_dates["9001"].set_value(date(2026, 11, 1))
    desk.wait()
    wizard.next.click()
    assert "25/11/2026" in card.focus_problem()

    card.refund_dates["9001"].set_value(date(2026, 12, 2))
    desk.wait()
    wizard.next.click()
    desk.wait()
    assert desk.club.figures() == {"Chèques à encaisser": 240, "Cotisations": 240}


def test_a_refund_may_precede_the_import_of_a_list_that_was_an_old_export(desk: Desk, qtbot: QtBot) -> None:
    desk.club.import_members(ORDER)
    desk.club.go_to(2026, 12, 10)
    wizard = desk.open(build_members_list(REFUNDED))
    card = wizard.review_step.payments
    assert not card.old_export.isVisible()

    card.refund_dates["9001"].selectAll()
    qtbot.keyClicks(card.refund_dates["9001"], "01/11/2026")
    assert card.old_export.isVisible()
    card.old_export.click()
    desk.wait()
    wizard.next.click()
    desk.wait()

    with desk.club.app.store.read() as unit:
        assert unit.session.scalars(select(Transaction.paid_on).where(Transaction.amount < 0)).all() == [
            date(2026, 11, 1)
        ]


def test_a_list_of_orders_shows_the_total_and_the_meaning_of_each_column_of_sums(desk: Desk) -> None:
    members = [OrderedMember("Eva Dumas", "Adulte", 120, promo=20), OrderedMember("Luc Dumas", "Adulte", 120)]
    cancelled = SampleOrder(9002, DAY, "Rose Noel", [OrderedMember("Rose Noel", "Adulte", 120)], status="Annulé")
    wizard = desk.open(build_members_list(ORDER._replace(members=members, gift=15), cancelled))

    assert [(column.header, column.total, column.meaning) for column in wizard.review_step.report.figure_columns] == [
        ("Montant tarif", 240, "fee"),
        ("Montant code promo", 20, "deduction"),
        ("Don supplémentaire", 15, "gift"),
    ]
    card = wizard.review_step.figures
    assert card.isVisible()
    assert not any(chooser.isEnabled() for chooser in card.choosers.values())
    wizard.reject()


def test_a_campaign_with_instalments_asks_for_the_list_of_payments_without_the_bank(desk: Desk) -> None:
    order = ORDER._replace(instalments=[(DAY, 40)])
    wizard = desk.open(build_members_list(order))
    assert "plusieurs fois" in wizard.review_step.focus_problem()

    wizard.review_step.payments.instalments.set_value(True)
    desk.wait()
    wizard.next.click()
    desk.wait()

    (dialog,) = desk.window.findChildren(OnlinePaymentsDialog)
    assert_accessible(dialog)
    dialog.panel.import_file(desk.save(build_payments_list(order)))
    desk.wait()
    assert desk.club.dues() == {"Eva": (120, 40)}


def test_a_list_of_payments_given_as_members_is_imported_with_the_date_of_its_refund(desk: Desk, qtbot: QtBot) -> None:
    desk.club.import_members(ORDER)
    desk.club.import_payments(ORDER)
    desk.club.go_to(2026, 12, 10)

    desk.open(build_payments_list(REFUNDED))
    (dialog,) = desk.window.findChildren(OnlinePaymentsDialog)
    dialog.panel.refunds.refund_dates["9001"].set_value(date(2026, 12, 2))

    def is_imported() -> bool:
        dialog.panel.choices[0].click()  # ignored while it may be the end of a double click
        desk.wait()
        return not desk.club.figures()

    qtbot.waitUntil(is_imported)
    assert [line.booked_on for line in desk.club.bank.lines() if line.amount < 0] == [date(2026, 12, 2)]


def test_no_date_is_proposed_for_a_refund_that_may_precede_a_closing(desk: Desk) -> None:
    desk.club.import_members(ORDER)
    desk.club.go_to(2027, 10, 20)
    wizard = desk.open(build_members_list(REFUNDED))
    card = wizard.review_step.payments
    assert card.refund_dates["9001"].value() is None
    assert card.focus_problem()

    card.refund_dates["9001"].set_value(date(2026, 12, 2))
    desk.wait()
    wizard.next.click()
    desk.wait()
    assert desk.club.figures(2026) == {}
