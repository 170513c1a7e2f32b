"""Test the members tab of a club from one season to the next."""

from collections.abc import Iterator
from datetime import UTC, datetime
from decimal import Decimal

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from sqlalchemy import update

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import ActionQuestion
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import AddMember, ChangeState
from secretariat.features.members.models import Membership
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.members_tab.member_filter_fields import NOT_RENEWED
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import UiContext
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.inspector_items import ListEntryButton
from tests.helpers.club import create_club
from tests.helpers.due_amounts import quote_renewal
from tests.helpers.ui.money_received import list_ticked_debts
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page


class Club:
    """Drive a choir: Ava has paid 25 €, Annie and Michel 65 € together, Zoé owes 40 €, Paul is free."""

    def __init__(self, context: UiContext) -> None:
        self.app = context.opened
        self.rates = create_club(self.app)
        self.ids: dict[str, int] = {}
        for name, rate in {
            "Annie": "Couple",
            "Ava": "Réduit",
            "Michel": "Couple",
            "Paul": "Gratuit",
            "Zoé": "Normal",
        }.items():
            member = AddMember(kind=PartyKind.PERSON, last_name=name, category_id=self.rates[rate])
            self.ids[name] = self.app.members.add_member(member)
        self.app.members.group_into_household([self.ids["Annie"], self.ids["Michel"]])
        self.app.dues.mark_paid([self.ids["Ava"], self.ids["Annie"]], PaymentMethod.CHEQUE, self.app.today)

        self.questions: list[str] = []
        self.answer: bool | None = False
        context.member_kind = MemberKind.PERSONS
        context.choose = self._choose
        self.page = MembersPage(context)
        self.wait = make_settle(context.runner)

    def _choose(self, _parent: object, question: ActionQuestion) -> bool | None:
        self.questions.append(question.text)
        return self.answer

    def open_in_september(self, year: int) -> None:
        self.app.clock.instant = datetime(year, 9, 20, 10, tzinfo=UTC)
        self.page.load_members()
        self.wait()
        self.page.footer_controller.update_counts()

    def edit(self, name: str, key: str, value: object) -> None:
        self.page.editing.open_edit(self.ids[name])
        self.wait()
        self.page.editing.editor.form.fields[key].control.set_value(value)
        self.page.editing.editor.submit()
        self.wait()

    def read_statuses(self) -> dict[str, str]:
        column = next(column for column in self.page.model.columns if column.key == "dues")
        return {row.name: " ".join(column.text(row).split()) for row in self.page.view.shown_rows()}

    def submit_dialog(self) -> None:
        self.wait()
        QApplication.activeModalWidget().submit()
        self.wait()


@pytest.fixture
def context(app: Application, app_theme: Theme) -> Iterator[UiContext]:
    yield from recording_context(app, JobRunner(), app_theme, [])


@pytest.fixture
def club(context: UiContext) -> Iterator[Club]:
    club = Club(context)
    for _page in show_page(club.page, club.wait):
        yield club


def test_a_new_rate_after_payment_is_shown_then_owed_and_renewed(club: Club) -> None:
    club.page.actions_.change_enrolment([row for row in club.page.model.rows if row.name == "Ava"])
    club.wait()
    dialog = QApplication.activeModalWidget()
    QTest.keyClicks(dialog.members.rows[0].fields.rate, "N")
    club.wait()
    assert "40,00" in dialog.fields.total.text.text()

    club.submit_dialog()
    assert club.questions == []
    assert club.read_statuses()["Ava"] == "Doit 15,00 €"
    assert quote_renewal(club.app, club.ids["Ava"], 2027) == 40


def test_cancelling_the_question_keeps_the_form_which_can_then_change_this_season(club: Club) -> None:
    club.answer = None
    club.edit("Michel", "housemate_id", None)
    assert club.app.members.member(club.ids["Michel"]).household

    club.answer = True
    club.page.editing.editor.submit()
    club.wait()
    assert club.read_statuses()["Michel"] == "Doit 65,00 €"


def test_leaving_a_household_that_has_paid_asks_and_makes_no_debt(club: Club) -> None:
    club.edit("Michel", "housemate_id", None)
    assert len(club.questions) == 1
    assert club.app.members.member(club.ids["Michel"]).household == ()
    assert club.read_statuses()["Michel"] == club.read_statuses()["Annie"] == "Payé"


def test_a_lasting_discount_given_to_ticked_members_is_kept_next_season(club: Club) -> None:
    club.page.view.selectAll()
    club.page.actions_.change_enrolment(club.page.view.selected_rows())
    club.wait()
    dialog = QApplication.activeModalWidget()
    QTest.keyClicks(dialog.members.rows[0].fields.discount.number, "10 %")
    QTest.keyClicks(dialog.members.rows[0].fields.discount.duration, "Chaque")
    club.submit_dialog()
    assert club.questions == []

    club.open_in_september(2027)
    assert club.read_statuses() == {
        "Annie": "À renouveler (58,50 €)",
        "Ava": "À renouveler (22,50 €)",
        "Michel": "À renouveler (58,50 €)",
        "Paul": "À renouveler",
        "Zoé": "Doit 36,00 €, à renouveler",
    }


def test_debtors_and_free_members_stay_to_renew_until_they_pay_or_leave(club: Club) -> None:
    page = club.page
    club.open_in_september(2028)
    page.toolbar.chips.choose(NOT_RENEWED)
    assert list(club.read_statuses()) == list(club.ids)

    # Ava pays for the new season.
    page.show_record(club.ids["Ava"])
    page.load_current_record()
    club.wait()
    assert page.inspector.paid.isVisible()
    page.inspector.paid.click()
    club.submit_dialog()
    assert list(club.read_statuses()) == ["Annie", "Michel", "Paul", "Zoé"]

    # The others leave, and Zoé's debt remains.
    page.view.selectAll()
    page.footer_controller.update_counts()
    assert page.toolbar.departure.isVisible()
    page.toolbar.departure.click()
    club.submit_dialog()
    assert club.read_statuses() == {}
    assert {row.name: row.balance for row in page.model.rows if row.balance} == {"Zoé": 40}


def test_ticked_members_are_renewed_without_their_unticked_relatives(club: Club) -> None:
    club.open_in_september(2027)
    club.page.view.selectAll()
    club.page.actions_.enrol([row for row in club.page.model.rows if row.name in ("Ava", "Michel")])
    club.submit_dialog()
    assert not club.page.view.selected_rows()
    assert [row.name for row in club.page.model.rows if row.is_to_renew] == ["Annie", "Paul", "Zoé"]
    assert [due.called for due in club.app.dues.member_dues(club.ids["Michel"]) if due.year == 2027] == [65]


def test_the_footer_keeps_earlier_debts_and_expected_renewals_out_of_what_is_owed(club: Club) -> None:
    club.open_in_september(2027)
    club.app.dues.enrol([club.ids["Ava"]])
    club.app.members.change_state(ChangeState(party_id=club.ids["Zoé"], state=State.RESIGNED, since=club.app.today))
    club.wait()
    club.page.footer_controller.update_counts()
    footer = " ".join(club.page.footer.left.text().split())
    assert footer == "4 adhérents · 25,00 € dus · 40,00 € d’anciens impayés · 65,00 € à renouveler"


def test_the_footer_says_what_former_members_owe_for_the_season(club: Club) -> None:
    club.open_in_september(2027)
    club.app.dues.enrol([club.ids["Ava"], club.ids["Zoé"]])
    club.app.members.change_state(ChangeState(party_id=club.ids["Zoé"], state=State.RESIGNED, since=club.app.today))
    club.wait()
    club.page.footer_controller.update_counts()
    assert "65,00 € dus, dont 40,00 € par d’anciens adhérents" in " ".join(club.page.footer.left.text().split())


def test_the_payment_form_of_an_ended_season_pays_that_season_and_proposes_no_date(club: Club) -> None:
    club.open_in_september(2027)
    club.page.show_season(2026)
    club.wait()
    club.page.view.select_id(club.ids["Zoé"])
    club.page.actions_.record_payment()
    club.wait()

    dialog = QApplication.activeModalWidget()
    assert (dialog.form.paid_on.value(), list_ticked_debts(dialog.form)) == (None, ["Cotisation 2026-2027"])
    dialog.reject()


def test_an_older_due_clicked_on_a_record_is_the_only_one_ticked(club: Club) -> None:
    club.open_in_september(2027)
    club.page.view.select_id(club.ids["Zoé"])
    QTest.qWait(600)  # the record is loaded once the selection rests
    club.wait()

    entries = club.page.inspector.findChildren(ListEntryButton)
    next(entry for entry in entries if entry.accessibleName().startswith("2026-2027")).click()
    QTest.qWait(600)
    club.wait()

    dialog = QApplication.activeModalWidget()
    ticked = list_ticked_debts(dialog.form)
    assert (dialog.form.paid_on.value(), ticked) == (club.app.today, ["Cotisation 2026-2027"])
    dialog.reject()


def test_the_list_shows_the_classes_instead_of_a_rate_that_everybody_has(club: Club) -> None:
    def list_shown_keys() -> set[str]:
        club.open_in_september(2026)
        return {column.key for column in club.page.view.shown_columns()} & {"category", "activities"}

    club.page.page_layout.close_panel()
    club.app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(0))])
    assert list_shown_keys() == {"category"}

    with club.app.store.write("Same rate") as unit:
        unit.session.execute(update(Membership).values(category_id=club.rates["Normal"]))
        unit.session.execute(update(Enrolment).values(category_id=club.rates["Normal"]))
    assert list_shown_keys() == {"activities"}


def test_the_side_panel_returns_to_the_top_for_another_member(club: Club) -> None:
    club.page.resize(1300, 420)
    club.page.view.selectRow(0)
    club.page.page_layout.open_panel()
    club.wait()
    bar = club.page.inspector.panel.scroller.verticalScrollBar()
    bar.setValue(20)
    assert bar.value() == 20

    club.page.view.select_id(club.ids["Zoé"])
    club.page.load_current_record()
    club.wait()
    assert bar.value() == 0
