"""Test the dues screens of an association of persons."""
# ruff: noqa: F811

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import NewPaymentRoute, Route
from secretariat.features.dues.routes import DuesScalesRoute, LateDuesRoute, SendRemindersRoute
from secretariat.features.dues.rules import Prorata
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.payment_entry_panel import PaymentMethodSelector
from secretariat.features.dues.ui.rates_view import NewSeasonDialog
from secretariat.features.dues.ui.season_view import NOT_RENEWED
from secretariat.features.dues.ui.shared.mark_paid_dialog import MarkPaidDialog
from secretariat.features.finance.rules import PaymentMethod
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules import PartyKind
from secretariat.ui.context import make_context
from secretariat.ui.theme import Theme
from tests.helpers.club import create_club
from tests.helpers.ui.dues_page import app  # noqa: F401

RATES = {"Alice": "Normal", "Bruno": "Réduit", "Claire": "Couple", "Denis": "Couple", "Emma": "Gratuit"}


def set_date(app: Application, day: date) -> None:
    app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 12, tzinfo=ZoneInfo("Europe/Paris")))


class Club:
    """Show the dues page of a club of five on 1 June 2027; ``ids`` holds the party ids by first name."""

    def __init__(self, qtbot: QtBot, theme: Theme, app: Application) -> None:
        self.qtbot, self.app, categories = qtbot, app, create_club(app)
        self.ids = {
            name: app.members.add_member(
                AddMember(kind=PartyKind.PERSON, first_name=name, last_name="Martin", category_id=categories[rate])
            )
            for name, rate in RATES.items()
        }
        app.members.group_into_household([self.ids["Claire"], self.ids["Denis"]])
        self.routes: list[Route] = []
        self.context = make_context(QApplication.instance(), theme, app)
        self.context.member_kind, self.context.go_to = app.member_kind, self.routes.append
        self.context.ask = lambda *_args, **_options: True
        app.changes.subscribe(self.context.feed.post)
        self.page = DuesPage(self.context)
        qtbot.addWidget(self.page)
        self.page.resize(1366, 680)
        self.page.show()
        self.view = self.page.season
        self.settle()

    def settle(self) -> None:
        for _round in range(3):
            QApplication.processEvents()
            self.qtbot.waitUntil(lambda: not self.context.runner.pending())

    def statuses(self) -> dict[str, str]:
        column = next(column for column in self.view.list.table.shown_columns() if column.key == "state")
        return {row.name.split()[0]: column.text(row) for row in self.view.list.model.shown_rows()}

    def totals(self) -> tuple[Decimal, Decimal]:
        season = self.app.dues.season_list()
        return season.received, season.owed


@pytest.fixture
def club(qtbot: QtBot, app_theme: Theme, app: Application) -> Iterator[Club]:
    club = Club(qtbot, app_theme, app)
    yield club
    club.context.runner.close()


@pytest.mark.smoke
def test_has_paid_on_everybody_records_each_rate_and_a_household_once(club: Club) -> None:
    assert club.view.title.text() == "Cotisations 2026-2027"
    assert club.statuses() == dict.fromkeys(RATES, "Pas payé") | {"Emma": "Gratuit"}
    assert club.totals() == (0, 130)
    club.view.list.table.selectAll()
    club.view.has_paid.click()
    club.settle()
    dialog = club.page.findChild(MarkPaidDialog)
    assert dialog.title.text().split() == ["Paiement", "de", "130,00", "€"]
    dialog.save_button.click()
    club.settle()
    assert club.statuses() == dict.fromkeys(RATES, "Payé") | {"Emma": "Gratuit"}
    assert sorted(payment.amount for payment in club.app.dues.payments()) == [25, 40, 65]


def test_remind_writes_to_the_unpaid_and_once_to_a_couple(club: Club) -> None:
    club.app.dues.mark_paid([club.ids["Alice"]], PaymentMethod.CASH, club.app.today)
    club.page.go_to(LateDuesRoute())
    club.settle()
    assert list(club.statuses()) == ["Bruno", "Claire", "Denis"]
    club.view.remind.click()
    assert club.routes == [SendRemindersRoute(tuple(club.ids[name] for name in ("Bruno", "Claire", "Denis")))]
    assert len(club.app.dues_letters.prepare_reminders(club.routes[0].party_ids).addressees) == 2


def test_payment_form_proposes_the_household_rate_to_the_spouse_and_keeps_an_excess(club: Club) -> None:
    club.page.go_to(NewPaymentRoute(club.ids["Denis"]))
    club.settle()
    panel = club.view.payment_controller.panel
    assert panel.amount.value() == 65
    panel.amount.selectAll()
    club.qtbot.keyClicks(panel.amount, "75")
    assert "10,00" in panel.allocation.credit_label.text()
    panel.submit()
    club.settle()
    assert (club.statuses()["Claire"], club.totals()) == ("Payé", (75, 65))


def test_rates_page_adds_a_rate_and_refuses_to_remove_one_in_use(club: Club) -> None:
    club.page.go_to(DuesScalesRoute())
    club.settle()
    view = club.page.rates
    view.editor.add_button.click()
    club.qtbot.keyClicks(view.editor.lines[-1].name, "Soutien")
    club.qtbot.keyClicks(view.editor.lines[-1].amount, "80")
    view.prices.prorata.set_value(Prorata.MONTH)
    view.save_button.click()
    club.settle()
    season = club.app.dues.current_season()
    assert (season.rates[-1].name, season.rates[-1].amount, season.prorata) == ("Soutien", 80, Prorata.MONTH)
    view.editor.lines[0].remove.click()
    view.save_button.click()
    club.settle()
    assert view.strip.isVisible()
    assert club.app.dues.rates() == season.rates


def test_new_season_is_offered_until_done_and_those_who_did_not_renew_can_leave(club: Club) -> None:
    app, view = club.app, club.view
    app.dues.mark_paid([club.ids["Alice"]], PaymentMethod.CASH, app.today)
    assert view.new_season.isHidden()
    set_date(app, date(2027, 7, 10))
    club.page.refresh()
    club.settle()
    assert view.new_season.isVisible()
    view.new_season.click()
    club.settle()
    dialog = club.page.findChild(NewSeasonDialog)
    dialog.editor.lines[0].amount.set_value(Decimal(45))
    dialog.save_button.click()
    club.settle()
    assert view.new_season.isHidden()
    set_date(app, date(2027, 10, 1))
    app.dues.open_current_year()
    club.settle()
    assert (view.title.text(), club.totals()) == ("Cotisations 2027-2028", (0, 45 + 2 * (25 + 65)))
    view.list.select_filter(NOT_RENEWED)
    assert list(club.statuses()) == ["Alice"]
    view.has_left.click()
    club.settle()
    assert club.ids["Alice"] not in {row.id for row in view.list.model.rows}
    assert club.totals() == (0, 2 * (25 + 65))


def test_a_new_season_starts_from_the_rates_too(club: Club) -> None:
    club.page.go_to(DuesScalesRoute())
    club.page.rates.new_season.click()
    club.qtbot.waitUntil(lambda: club.page.findChild(NewSeasonDialog) is not None)
    club.page.findChild(NewSeasonDialog).reject()


def test_the_payment_methods_are_whole_words_that_fit_the_side_panel(club: Club) -> None:
    selector = PaymentMethodSelector()
    club.qtbot.addWidget(selector)
    selector.show()
    assert "Prélèvement" in [part.text() for part in selector.findChildren(QPushButton)]
    assert selector.sizeHint().width() <= 320
