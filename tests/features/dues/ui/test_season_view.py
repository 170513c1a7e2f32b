"""Test the dues screens of an association of persons."""
# ruff: noqa: F811

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import NewPaymentRoute, Route
from secretariat.db.change_feed import Changes
from secretariat.features.dues.campaign_todos import load_dues_card
from secretariat.features.dues.commands import CancelDue, RecordPayment, StartSeason
from secretariat.features.dues.debt_todos import iter_debt_todos
from secretariat.features.dues.dues_figure import build_dues_figure
from secretariat.features.dues.routes import (
    CampaignYearRoute,
    DuesScalesRoute,
    LateDuesRoute,
    RenewalsRoute,
    SendDuesCertificatesRoute,
    SendRemindersRoute,
    SendRenewalLettersRoute,
)
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.search import load_overdue_details
from secretariat.features.dues.ui.new_season_dialog import NewSeasonDialog
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.payment_inspector import PaymentInspector
from secretariat.features.dues.ui.season_columns import EARLIER, TO_RENEW
from secretariat.features.dues.ui.shared.enrolment_dialog import EnrolmentDialog
from secretariat.features.dues.ui.shared.payment_dialog import PaymentDialog
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.members.commands import AddMember, ChangeState
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.members_tab.ui.filter_definitions import format_state_chip
from secretariat.hookspecs.dashboard import Urgency
from secretariat.ui.context import make_context
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.theme import Theme
from tests.helpers.club import create_club, give_discount
from tests.helpers.deposit_slips import read_deposit_slip_lines
from tests.helpers.families import add_families, add_person
from tests.helpers.setup_cache import cached_setup
from tests.helpers.ui.dues_page import app  # noqa: F401
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.money_received import list_ticked_debts, toggle_debts

# The club asks for 130 € a season: 40 from Alice, 25 from Bruno, 65 from the couple, and nothing from Emma.
RATES = {"Alice": "Normal", "Bruno": "Réduit", "Claire": "Couple", "Denis": "Couple", "Emma": "Gratuit"}


def set_date(app: Application, day: date) -> None:
    app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 12, tzinfo=ZoneInfo("Europe/Paris")))


def flat(text: str) -> str:
    return " ".join(text.split())


@cached_setup
def _create_club_of_five(app: Application) -> dict[str, int]:
    categories = create_club(app)
    ids = {
        name: app.members.add_member(
            AddMember(kind=PartyKind.PERSON, first_name=name, last_name="Martin", category_id=categories[rate])
        )
        for name, rate in RATES.items()
    }
    app.members.group_into_household([ids["Claire"], ids["Denis"]])
    return ids


class Club:
    """Show the dues page of a club of five on 1 June 2027; ``ids`` holds the party ids by first name."""

    def __init__(self, qtbot: QtBot, theme: Theme, app: Application) -> None:
        self.qtbot = qtbot
        self.app = app
        self.ids = _create_club_of_five(app)
        self.routes: list[Route] = []
        self.context = make_context(QApplication.instance(), theme, app)
        self.context.member_kind = app.member_kind
        self.context.go_to = self.routes.append
        self.context.ask = lambda *_args, **_options: True
        app.changes.subscribe(self.context.feed.post)
        self.page = DuesPage(self.context)
        qtbot.addWidget(self.page)
        self.page.resize(1366, 680)
        self.page.show()
        self.view = self.page.season
        self.settle()

    def settle(self) -> None:
        """Process the pending events and jobs, in several rounds because an answer may start another job."""
        for _round in range(3):
            QApplication.processEvents()
            self.qtbot.waitUntil(lambda: not self.context.runner.pending())

    def statuses(self) -> dict[str, str]:
        column = next(column for column in self.view.list.table.shown_columns() if column.key == "state")
        return {row.name.split()[0]: column.text(row) for row in self.view.list.model.shown_rows()}

    def totals(self) -> tuple[Decimal, Decimal]:
        """Return what was received and what is still owed for the current season."""
        season = self.app.dues.season_totals()
        return season.received, season.owed

    def move_to(self, day: date) -> None:
        set_date(self.app, day)
        self.page.refresh()
        self.settle()

    def open_next_season(self) -> None:
        self.app.dues.start_season(StartSeason(year=2027, rates=self.app.dues.rates()))
        self.page.go_to(CampaignYearRoute(2027))
        self.settle()

    def choose_action(self, name: str, text: str) -> None:
        """Choose an action in the context menu of a member."""
        self.settle()
        self.view.list.table.select_id(self.ids[name])
        menu = self.view.build_row_menu(self.view.list.table.selected_rows())
        next(action for action in list_entries(menu) if action.text() == text).trigger()
        self.settle()

    def click(self, button: QPushButton) -> None:
        assert button.isVisible()
        button.click()
        self.settle()


@pytest.fixture
def club(qtbot: QtBot, app_theme: Theme, app: Application) -> Iterator[Club]:
    club = Club(qtbot, app_theme, app)
    yield club
    club.context.runner.close()


@pytest.mark.quick
def test_marking_everybody_as_paid_records_each_rate_and_a_household_once(club: Club) -> None:
    assert club.view.card.title.text() == "Cotisations 2026-2027"
    assert club.statuses() == dict.fromkeys(RATES, "Pas payé") | {"Emma": "Gratuit"}
    assert club.totals() == (0, 130)

    club.view.list.table.selectAll()
    club.view.paid_button.click()
    club.settle()
    dialog = club.page.findChild(PaymentDialog)
    assert dialog.title.text().split() == ["Paiement", "de", "130,00", "€"]

    dialog.record.click()
    club.settle()
    assert club.statuses() == dict.fromkeys(RATES, "Payé") | {"Emma": "Gratuit"}
    assert sorted(payment.amount for payment in club.app.dues.payments()) == [25, 40, 65]


def test_remind_writes_to_the_unpaid_and_once_to_a_couple(club: Club) -> None:
    club.app.dues.mark_paid([club.ids["Alice"]], PaymentMethod.CASH, club.app.today)
    club.page.go_to(LateDuesRoute())
    club.settle()
    assert list(club.statuses()) == ["Bruno", "Claire", "Denis"]

    club.view.card.remind.click()
    assert club.routes == [SendRemindersRoute(tuple(club.ids[name] for name in ("Bruno", "Claire", "Denis")))]
    assert len(club.app.dues_letters.prepare_reminders(club.routes[0].party_ids).addressees) == 2


def test_payment_form_proposes_the_household_rate_to_the_spouse_and_keeps_an_excess(club: Club) -> None:
    club.view.enter_payment(club.ids["Denis"])
    club.settle()
    form = club.page.findChild(PaymentDialog).form
    assert form.amount.value() == 65

    form.amount.selectAll()
    club.qtbot.keyClicks(form.amount, "75")
    assert "10,00" in form.fields[form.amount].message

    form.submit()
    club.settle()
    assert club.statuses()["Claire"] == "Payé"
    assert club.totals() == (65, 65)
    assert flat(club.view.card.apart.text()) == "Avances non utilisées : 10,00 €"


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
    assert season.rates[-1].name == "Soutien"
    assert season.rates[-1].amount == 80
    assert season.late_joining.prorata == Prorata.MONTH

    # The first rate is Alice's, so it cannot be removed.
    view.editor.lines[0].remove.click()
    view.save_button.click()
    club.settle()
    assert view.prices.strip.isVisible()
    assert club.app.dues.rates() == season.rates


def test_the_new_season_is_offered_from_june_and_leads_to_its_list(club: Club) -> None:
    card = club.view.card
    club.move_to(date(2027, 5, 31))
    for unused in (card.new_season, card.seasons, card.apart, club.view.enrol, club.view.activity):
        assert unused.isHidden()

    club.move_to(date(2027, 6, 1))
    club.click(card.new_season)
    dialog = club.page.findChild(NewSeasonDialog)
    dialog.editor.lines[0].amount.set_value(Decimal(45))
    club.click(dialog.save_button)

    club.page.go_to(club.routes[-1])
    club.settle()

    assert card.title.text() == "Cotisations 2027-2028"
    assert card.new_season.isHidden()
    assert club.statuses() == dict.fromkeys(RATES, "À renouveler")
    assert [row.expected for row in club.view.season.rows] == [45, 25, 65, 0, 0]
    assert [action.text() for action in list_entries(club.view.build_seasons_menu())] == ["2027-2028", "2026-2027"]


def test_a_june_payment_goes_to_the_season_on_screen_and_is_an_advance_in_the_current_one(club: Club) -> None:
    club.open_next_season()
    club.choose_action("Alice", "A payé…")
    club.click(club.page.findChild(PaymentDialog).record)
    assert club.statuses()["Alice"] == "Payé"
    assert club.view.season.totals.received == 40
    running = club.app.dues.season_totals()
    assert (running.received, running.owed, running.advances) == (0, 130, 40)
    assert (
        flat(build_dues_figure(running, has_calls=False).sentence) == "0,00 € reçus sur 130,00 € (+ 40,00 € d’avance)"
    )


def test_everybody_who_did_not_renew_is_listed_and_can_leave_even_with_a_debt_or_a_free_rate(club: Club) -> None:
    club.move_to(date(2027, 9, 20))
    club.page.go_to(RenewalsRoute())
    club.settle()
    assert list(club.statuses()) == list(RATES)

    club.click(club.view.card.renewal_letter)
    assert club.routes == [SendRenewalLettersRoute(2027)]

    club.view.list.table.selectAll()
    club.context.choose = Mock(return_value=False)
    club.click(club.view.departure_button)
    assert club.statuses() == {}

    # Their debts remain.
    assert sum(row.earlier for row in club.view.season.rows) == 130


def test_a_member_who_is_not_coming_back_stays_until_the_next_season(club: Club) -> None:
    club.open_next_season()
    club.view.list.select_filter(TO_RENEW)
    club.context.choose = Mock(return_value=False)
    club.choose_action("Alice", "Enregistrer le départ…")
    assert "Alice" not in club.statuses()
    assert club.totals() == (0, 130)


def test_september_keeps_renewals_and_earlier_debts_out_of_what_is_owed(club: Club) -> None:
    club.move_to(date(2027, 9, 1))
    club.app.dues.enrol([club.ids["Bruno"]])
    club.move_to(date(2027, 9, 20))

    card = club.view.card
    assert flat(card.owed.accessibleName()) == "Reste à payer : 25,00 €, 1 adhérent"
    assert flat(card.apart.text()) == "Réinscriptions attendues : 105,00 € · Dettes antérieures : 130,00 €"

    figure = build_dues_figure(club.app.dues.season_totals(), has_calls=False)
    assert flat(figure.chart.description) == "0,00 € reçus sur 25,00 € · Reste 25,00 € à payer"
    (late,) = iter_debt_todos(club.app.dues.debts_detail())
    assert flat(late.detail) == "155,00 € en retard"

    renewals = next(todo for todo in load_dues_card(club.app, club.app.today).todos if todo.key == "renewals")
    assert (renewals.title, renewals.urgency) == ("4 adhérents à renouveler", Urgency.TODAY)

    club.page.resize(900, 500)
    club.settle()
    assert_no_cut_text(card)


def test_renewing_one_member_offers_her_relatives_unticked(club: Club) -> None:
    club.app.members.group_into_household([club.ids["Alice"], club.ids["Bruno"]])
    club.open_next_season()
    club.choose_action("Alice", "Réinscrire")
    dialog = club.page.findChild(EnrolmentDialog)
    rows = [(row.tick.text(), row.is_ticked, flat(row.amount.text())) for row in dialog.members.rows]
    assert rows == [("Alice Martin", True, "40,00 €"), ("Bruno Martin", False, "")]
    assert_accessible(dialog)

    club.click(dialog.record)
    assert club.statuses() == dict.fromkeys(RATES, "À renouveler") | {"Alice": "Pas payé"}
    assert club.view.season.totals.figures.late.amount == 0


def test_enrolling_without_a_selection_enrols_everybody(club: Club) -> None:
    club.open_next_season()
    club.click(club.view.enrol)
    club.click(club.page.findChild(EnrolmentDialog).record)
    assert club.statuses() == dict.fromkeys(RATES, "Pas payé") | {"Emma": "Gratuit"}
    assert club.view.season.totals.asked == 130


def test_a_member_who_holds_a_credit_is_offered_for_enrolment(club: Club) -> None:
    payment = RecordPayment(party_id=club.ids["Alice"], paid_on=club.app.today, amount=Decimal(80), keep_credit=True)
    club.app.dues.record_payment(payment)
    club.move_to(date(2027, 9, 20))

    club.click(club.view.enrol_with_credit)
    club.click(club.page.findChild(EnrolmentDialog).record)
    assert club.statuses()["Alice"] == "Payé"
    assert club.totals() == (40, 0)
    assert club.view.credit_offer.isHidden()


def test_a_cancelled_due_can_be_requested_again_from_the_menu(club: Club) -> None:
    (due,) = club.app.dues.member_dues(club.ids["Alice"])
    club.app.dues.cancel_dues((CancelDue(id=due.id, version=due.version, reason="Erreur"),))
    club.choose_action("Alice", "Demander de nouveau…")
    assert club.statuses()["Alice"] == "Annulée"
    assert club.totals() == (0, 130 - 40)

    club.click(club.page.findChild(EnrolmentDialog).record)
    assert club.statuses()["Alice"] == "Pas payé"
    assert club.totals() == (0, 130)


def test_an_enrolment_takes_an_activity_and_the_list_filters_on_it(club: Club) -> None:
    club.app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    piano_id = club.app.dues.activities()[0].activity_id

    club.choose_action("Alice", "Modifier l’inscription…")
    club.settle()
    dialog = club.page.findChild(EnrolmentDialog)
    fields = dialog.members.rows[0].fields
    fields.activities.set_value([piano_id])
    fields.discount.set_value(Discount(percent=10, reason="fratrie"))
    dialog.members.value_changed.emit()
    club.settle()
    club.click(dialog.record)

    club.view.activity.set_value(piano_id)
    (alice,) = club.view.list.model.shown_rows()
    assert (alice.rate, alice.asked) == ("Normal + Piano", 171)  # 40 + 150 less 10 %
    assert flat(club.view.list.table.shown_columns()[-1].text(alice)) == "Réduction de 10 % (fratrie)"

    club.view.list.clear_filters()
    assert list(club.statuses()) == list(RATES)


def test_a_lasting_discount_given_on_next_seasons_list_leaves_this_season_alone(club: Club) -> None:
    club.open_next_season()
    club.choose_action("Alice", "Modifier l’inscription…")
    club.settle()
    dialog = club.page.findChild(FormDialog)
    club.qtbot.keyClicks(dialog.members.rows[0].fields.discount.number, "50 %")
    club.qtbot.keyClicks(dialog.members.rows[0].fields.discount.duration, "Chaque")
    club.click(dialog.more)
    club.click(dialog.form.fields["is_choice_only"].control)
    assert dialog.record.text() == "Enregistrer"
    club.click(dialog.record)
    assert club.view.season.rows[0].expected == 20
    assert club.totals() == (0, 130)


@pytest.mark.parametrize("year", [None, 2026], ids=["lasting", "for one season"])
def test_giving_a_discount_a_reason_keeps_its_size_and_duration(club: Club, app: Application, year: int | None) -> None:
    alice_id = club.view.season.rows[0].id
    give_discount(app, alice_id, Discount(percent=50, year=year))
    club.qtbot.waitUntil(lambda: club.view.season.rows[0].discount is not None)

    club.choose_action("Alice", "Modifier l’inscription…")
    club.settle()
    dialog = club.page.findChild(FormDialog)
    club.qtbot.keyClicks(dialog.members.rows[0].fields.discount.reason, "Arbitre")
    club.click(dialog.record)
    assert app.members.member(alice_id).discount == Discount(percent=50, year=year, reason="Arbitre")


def test_the_new_season_dialog_also_opens_from_the_rates_page(club: Club) -> None:
    club.page.go_to(DuesScalesRoute())
    club.page.rates.new_season.click()
    club.qtbot.waitUntil(lambda: club.page.findChild(NewSeasonDialog) is not None)
    club.page.findChild(NewSeasonDialog).reject()


def open_has_paid(club: Club, name: str) -> PaymentDialog:
    club.choose_action(name, "A payé…")
    return club.page.findChild(PaymentDialog)


def test_the_list_of_earlier_debts_collects_the_debt_in_the_dialog_without_enrolling(club: Club) -> None:
    club.move_to(date(2027, 9, 20))
    club.view.list.select_filter(EARLIER)

    club.choose_action("Alice", "A payé…")
    club.click(club.page.findChild(PaymentDialog).record)
    assert [(due.year, due.balance) for due in club.app.dues.member_dues(club.ids["Alice"])] == [(2026, 0)]


def test_the_season_can_be_unticked_to_pay_only_an_earlier_debt(club: Club) -> None:
    club.move_to(date(2027, 9, 20))
    dialog = open_has_paid(club, "Alice")

    toggle_debts(dialog.form, "Inscription 2027-2028", "Cotisation 2026-2027")
    club.click(dialog.record)
    assert [(due.year, due.balance) for due in club.app.dues.member_dues(club.ids["Alice"])] == [(2026, 0)]


def test_one_cheque_in_the_form_renews_the_family_in_one_undo_step_whose_notice_counts_the_enrolments(
    club: Club,
) -> None:
    club.app.members.group_into_household([club.ids[name] for name in ("Alice", "Bruno", "Emma")])
    club.open_next_season()
    payment = open_has_paid(club, "Alice")
    toggle_debts(payment.form, "Inscription 2027-2028 · Bruno Martin", "Inscription 2027-2028 · Emma Martin")
    assert payment.form.amount.value() == 40 + 25

    changes: list[Changes] = []
    club.app.changes.subscribe(changes.append)
    club.click(payment.record)
    assert [club.statuses()[name] for name in ("Alice", "Bruno", "Emma")] == ["Payé", "Payé", "Gratuit"]
    assert flat(changes[0].label).endswith("avec 3 inscriptions pour 2027-2028")

    club.app.undo()
    assert club.app.dues.season_totals(2027).expected.count == 5


@pytest.mark.parametrize("payer", ["Alice", "Denis"], ids=["own rates", "household rate"])
def test_has_paid_renews_only_the_selected_member_of_a_household(club: Club, payer: str) -> None:
    club.app.members.group_into_household([club.ids["Alice"], club.ids["Bruno"]])
    club.open_next_season()
    club.choose_action(payer, "A payé…")
    club.click(club.page.findChild(PaymentDialog).record)
    assert club.statuses() == dict.fromkeys(RATES, "À renouveler") | {payer: "Payé"}


def test_the_home_page_totals_only_the_debts_of_the_members_to_remind(club: Club) -> None:
    # Zoé owes 40 €. The others owe 130 €, but have left or have no address.
    add_person(club.app, "Zoé Petit", email="zoe@example.org")
    club.move_to(date(2027, 9, 20))
    club.choose_action("Alice", "Enregistrer le départ…")
    (late,) = iter_debt_todos(club.app.dues.debts_detail())
    assert (flat(late.title), flat(late.detail)) == ("1 adhérent en retard à relancer", "40,00 € en retard")


def test_the_overdue_summary_counts_the_current_season_and_gives_earlier_debts_separately(club: Club) -> None:
    club.move_to(date(2027, 9, 20))
    club.app.dues.enrol([club.ids["Bruno"]])
    detail = load_overdue_details(club.app)[LateDuesRoute()]
    assert flat(detail) == "1 adhérent, 25,00 € · Dettes antérieures : 130,00 €"


def test_the_unpaid_filter_is_labelled_as_having_a_debt() -> None:
    assert format_state_chip("unpaid") == "Avec une dette"


def test_a_departure_names_the_debt_that_remains(club: Club) -> None:
    texts: list[str] = []
    club.context.ask = lambda _parent, _title, text, **_options: texts.append(flat(text))
    club.move_to(date(2027, 9, 20))
    club.choose_action("Denis", "Enregistrer le départ…")
    assert texts[0].endswith("Il reste 65,00 € à payer pour les saisons précédentes.")


def test_the_home_page_suggests_opening_the_new_season_in_june(club: Club) -> None:
    assert [todo.title for todo in load_dues_card(club.app, club.app.today).todos] == ["Ouvrir la saison 2027-2028"]


def test_enrolling_names_the_activities_in_the_amount(club: Club) -> None:
    club.app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    club.ids["Zoé"] = add_person(club.app, "Zoé Petit", activity_ids=(club.app.dues.activities()[0].activity_id,))
    club.open_next_season()
    club.choose_action("Zoé", "Réinscrire")
    dialog = club.page.findChild(EnrolmentDialog)
    assert dialog.members.rows[0].fields.activities.describe_value() == "Piano"
    assert flat(dialog.members.rows[0].amount.text()) == "190,00 €"
    dialog.reject()


def test_a_member_whose_rate_was_dropped_stays_in_next_seasons_list(club: Club) -> None:
    club.app.dues.mark_paid([club.ids["Bruno"]], PaymentMethod.CASH, club.app.today)
    rates = tuple(rate for rate in club.app.dues.rates() if rate.name != "Réduit")
    club.app.dues.start_season(StartSeason(year=2027, rates=rates))
    club.page.go_to(CampaignYearRoute(2027))
    club.settle()
    assert club.statuses()["Bruno"] == "Sans tarif"


def test_one_cheque_pays_the_earlier_debts_of_a_family_without_enrolling(club: Club) -> None:
    family = [club.ids[name] for name in ("Alice", "Bruno", "Claire", "Denis")]
    club.app.members.group_into_household(family)
    club.move_to(date(2027, 9, 20))
    club.view.list.select_filter(EARLIER)

    payment = open_has_paid(club, "Alice")
    assert payment.form.amount.value() == 40
    assert list_ticked_debts(payment.form) == ["Cotisation 2026-2027"]

    toggle_debts(payment.form, "Cotisation 2026-2027 · Bruno Martin", "Cotisation 2026-2027 · Claire Martin")
    assert payment.form.amount.value() == 130

    payment.form.number.setText("1234567")
    club.click(payment.record)
    assert {(due.year, due.balance) for id_ in family for due in club.app.dues.member_dues(id_)} == {(2026, 0)}


def test_one_cheque_takes_three_clicks(club: Club) -> None:
    table = club.view.list.table
    club.qtbot.mouseClick(
        table.viewport(), Qt.MouseButton.LeftButton, pos=table.visualRect(table.model().index(0, 1)).center()
    )
    club.click(club.view.paid_button)
    club.click(club.page.findChild(PaymentDialog).record)
    (payment,) = club.app.dues.payments()
    assert (payment.name, payment.amount, payment.method) == ("Alice Martin", 40, PaymentMethod.CHEQUE)


@pytest.mark.parametrize(
    ("is_single", "amounts"), [(True, [80]), (False, [40, 40])], ids=["one cheque", "a cheque each"]
)
def test_children_may_share_a_cheque_which_the_slip_lists_under_their_guardian(
    club: Club, is_single: bool, amounts: list[int]
) -> None:
    family = add_families(club.app)
    club.app.members.group_into_household([family.hugo, family.lea])
    club.context.choose = Mock(return_value=is_single)
    club.settle()

    club.view.list.search.setText("chevalier")
    club.view.list.table.selectAll()
    club.click(club.view.paid_button)
    club.click(club.page.findChild(PaymentDialog).record)

    assert flat(club.context.choose.call_args.args[1].title) == "Un seul chèque ?"
    assert club.statuses() == {"Hugo": "Payé", "Léa": "Payé"}

    slip = club.app.dues.create_deposit_slip(club.app.dues.undeposited_cheques().ids)
    lines = read_deposit_slip_lines(club.app, slip.id)
    assert [(line.name, line.amount) for line in lines] == [("Sophie Martin", amount) for amount in amounts]


def test_batch_entry_offers_the_household_and_counts_a_shared_due_once(club: Club) -> None:
    club.app.members.group_into_household([club.ids[name] for name in ("Alice", "Bruno", "Claire", "Denis")])
    club.page.go_to(NewPaymentRoute())
    club.page.activateWindow()
    club.settle()
    form = club.page.batch.row

    club.qtbot.keyClicks(form.name, "alice")
    form.name.accept_suggestion()
    form.amount.selectAll()
    club.qtbot.keyClicks(form.amount, "130")
    assert flat(form.household.text.text()) == "La famille doit aussi 90,00 € : Bruno Martin et Claire Martin"

    club.click(form.add_household_link)
    club.click(form.record)
    assert club.totals() == (130, 0)
    assert len(club.app.dues.payments()) == 1


def give_family_discount(club: Club) -> None:
    """Put Alice and Bruno in one family, which gets 5 € off from 2027-2028."""
    club.app.members.group_into_household([club.ids["Alice"], club.ids["Bruno"]])
    rule = FamilyDiscount(Discount(amount=Decimal(5)))
    club.app.dues.start_season(StartSeason(year=2027, rates=club.app.dues.rates(), family_discount=rule))
    club.open_next_season()


@pytest.mark.parametrize("is_enrolled", [False, True], ids=["to renew", "enrolled that day"])
def test_ticking_a_relatives_renewal_deducts_the_family_discount_once(club: Club, is_enrolled: bool) -> None:
    give_family_discount(club)
    if is_enrolled:
        club.app.dues.enrol([club.ids["Bruno"]], 2027)
        club.settle()
    payment = open_has_paid(club, "Bruno")
    assert payment.form.amount.value() == 25

    toggle_debts(payment.form, "Inscription 2027-2028 · Alice Martin")
    assert payment.form.amount.value() == 60
    assert flat(payment.form.debts.hint_label.text()) == "La réduction famille de 5,00 € est déduite."

    club.click(payment.record)
    totals = club.app.dues.season_totals(2027)
    assert (totals.received, totals.owed) == (60, 0)


@pytest.mark.parametrize("payer", ["alice", "bruno"])
def test_batch_entry_deducts_the_family_discount_when_a_relative_is_added(club: Club, payer: str) -> None:
    give_family_discount(club)
    club.app.dues.mark_paid([club.ids["Alice"], club.ids["Bruno"]], PaymentMethod.CASH, club.app.today, 2026)
    club.move_to(date(2027, 9, 10))
    club.page.go_to(NewPaymentRoute())
    club.page.activateWindow()
    club.settle()
    form = club.page.batch.row

    club.qtbot.keyClicks(form.name, payer)
    form.name.accept_suggestion()
    club.click(form.add_household_link)
    assert form.amount.value() == 60

    club.click(form.record)
    assert club.totals() == (60, 0)


def tick(club: Club, *names: str) -> None:
    table = club.view.list.table
    for name in names:
        box = table.visualRect(table.model().index(table.rows_model().line_of(club.ids[name]), 0))
        club.qtbot.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=box.center())


def assert_ticks_were_cleared(club: Club) -> None:
    """Tick Emma, who must then be the only member selected."""
    tick(club, "Emma")
    assert [row.id for row in club.view.list.table.selected_rows()] == [club.ids["Emma"]]


@pytest.mark.parametrize("names", [("Alice",), ("Alice", "Bruno")], ids=["one member", "two members"])
def test_ticks_are_cleared_once_members_are_enrolled(club: Club, names: tuple[str, ...]) -> None:
    club.open_next_season()
    tick(club, *names)

    club.click(club.view.enrol)
    club.click(club.page.findChild(EnrolmentDialog).record)
    assert_ticks_were_cleared(club)


@pytest.mark.parametrize("names", [("Alice",), ("Alice", "Bruno")], ids=["one member", "two members"])
def test_ticks_are_cleared_once_members_are_marked_as_paid(club: Club, names: tuple[str, ...]) -> None:
    club.open_next_season()
    tick(club, *names)

    club.click(club.view.paid_button)
    club.click(club.page.findChild(PaymentDialog).record)
    assert_ticks_were_cleared(club)


def test_the_footer_gives_the_total_of_the_chosen_activity_alone(club: Club) -> None:
    club.app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    piano_id = club.app.dues.activities()[0].activity_id
    add_person(club.app, "Zoé Roux", activity_ids=(piano_id,))
    club.settle()
    club.view.activity.set_value(piano_id)
    club.settle()

    footer = flat(" ".join(part.text() for part in club.view.list.footer.findChildren(QLabel)))
    assert "total demandé pour Piano : 150,00 €" in footer
    assert "190" not in footer, "Zoé's rate of 40 € is left out"


def test_certificates_are_prepared_for_the_ticked_members(club: Club) -> None:
    table = club.view.list.table
    club.qtbot.mouseClick(
        table.viewport(), Qt.MouseButton.LeftButton, pos=table.visualRect(table.model().index(0, 0)).center()
    )
    menu = club.view.build_more_menu()
    next(action for action in list_entries(menu) if action.text().startswith("Attestations")).trigger()
    assert club.routes == [SendDuesCertificatesRoute(2026, (club.ids["Alice"],))]


def test_a_forgotten_member_is_renewed_in_a_season_that_is_over(club: Club) -> None:
    club.move_to(date(2028, 10, 10))
    assert 2027 in club.view.season.labels
    club.page.go_to(CampaignYearRoute(2027))
    club.settle()
    assert club.view.enrol.isVisible()

    club.click(club.view.enrol)
    dialog = club.page.findChild(EnrolmentDialog)
    club.click(dialog.record)
    assert dialog.form.fields["members"].message == "Cochez les adhérents à réinscrire."
    assert dialog.form.fields["changed_on"].control.placeholderText() == "01/09/2027"
    club.click(dialog.members.rows[0].tick)
    club.click(dialog.record)

    assert [due.party_id for due in club.app.dues.debts(date(2027, 9, 1)) if due.year == 2027] == [club.ids["Alice"]]


def test_removing_an_enrolment_with_a_cancelled_due_leaves_the_member_to_renew(club: Club) -> None:
    club.move_to(date(2027, 9, 20))
    club.app.dues.enrol([club.ids["Alice"]])
    due = club.app.dues.member_dues(club.ids["Alice"])[0]
    club.app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Erreur")])

    club.choose_action("Alice", "Retirer cette inscription")
    assert club.statuses()["Alice"] == "À renouveler"


def test_a_due_is_marked_as_settled_before_the_import_and_back(club: Club) -> None:
    club.choose_action("Alice", "Noter comme réglé avant l’import")
    assert club.statuses()["Alice"] == "Payé"
    assert club.totals() == (0, 130 - 40)
    assert "Réglé avant l’import : 40,00 €" in flat(club.view.card.apart.text())

    club.choose_action("Alice", "Remettre à payer")
    assert club.totals() == (0, 130)


@pytest.mark.parametrize("is_another", [False, True])
def test_marking_as_paid_asks_whether_an_income_is_the_same_money(club: Club, is_another: bool) -> None:
    sundry = next(row for row in club.app.ledger.categories() if row.key is CategoryKey.OTHER_INCOME)
    splits = (SplitDraft(Decimal(40), category_id=sundry.id),)
    club.app.ledger.save_transaction(SaveTransaction(paid_on=club.app.today, splits=splits, party_id=club.ids["Alice"]))
    club.context.ask = Mock(return_value=is_another)

    club.choose_action("Alice", "A payé…")
    dialog = club.page.findChild(PaymentDialog)
    club.click(dialog.record)
    club.settle()
    if not is_another:
        dialog.reject()

    assert "est déjà enregistré le 01/06/2027 pour Alice Martin" in club.context.ask.call_args.args[2]
    assert club.statuses()["Alice"] == ("Payé" if is_another else "Pas payé")


def test_a_new_discount_is_for_one_season(club: Club) -> None:
    club.choose_action("Alice", "Modifier l’inscription…")
    club.settle()
    dialog = club.page.findChild(FormDialog)
    club.qtbot.keyClicks(dialog.members.rows[0].fields.discount.number, "10")
    club.click(dialog.record)
    assert club.view.season.rows[0].asked == 30

    club.open_next_season()
    assert club.view.season.rows[0].expected == 40


@pytest.mark.parametrize("is_ticked", [True, False], ids=["ticked", "searched"])
def test_renewing_a_former_member_does_not_renew_the_others(club: Club, is_ticked: bool) -> None:
    club.move_to(date(2027, 9, 20))
    club.app.members.change_state(ChangeState(party_id=club.ids["Alice"], state=State.RESIGNED, since=club.app.today))
    club.settle()
    club.context.notify = Mock()
    if is_ticked:
        tick(club, "Alice")
    else:
        club.view.list.search.setText("Alice")
        club.qtbot.waitUntil(lambda: list(club.statuses()) == ["Alice"])

    club.click(club.view.enrol)

    assert club.page.findChild(EnrolmentDialog) is None
    assert "Réadmettre…" in club.context.notify.call_args.args[0]


def test_letters_for_a_ticked_member_who_needs_none_do_not_go_to_the_others(club: Club) -> None:
    club.context.notify = Mock()
    tick(club, "Emma")
    club.click(club.view.card.remind)

    club.open_next_season()
    club.app.dues.enrol([club.ids["Bruno"]], 2027)
    club.settle()
    club.view.list.table.clear_ticks()
    tick(club, "Bruno")
    club.click(club.view.card.renewal_letter)

    assert club.routes == []
    assert [call.kwargs.get("kind") for call in club.context.notify.call_args_list] == ["refused", "refused"]


def test_the_panel_of_a_payment_names_each_member_whom_it_pays_for(club: Club) -> None:
    alice = club.ids["Alice"]
    bruno = club.ids["Bruno"]
    allocation = {due.id: due.balance for id_ in (alice, bruno) for due in club.app.dues.member_dues(id_)}
    club.app.dues.record_payment(
        RecordPayment(party_id=alice, paid_on=club.app.today, amount=Decimal(65), allocation=allocation)
    )
    (payment,) = club.app.dues.payments()
    inspector = PaymentInspector(club.page)

    inspector.show_row(payment, "EUR")

    shares = "Alice Martin · Cotisation 2026-2027 : 40,00 € Bruno Martin · Cotisation 2026-2027 : 25,00 €"
    assert shares in flat(inspector.lines.text())
