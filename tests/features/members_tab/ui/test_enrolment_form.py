"""Test the form of an enrolment, opened from a record, for ticked members and for a new one."""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QWidget

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.features.dues.ui.shared.choice_fields import ChoiceFields
from secretariat.features.dues.ui.shared.enrolment_dialog import (
    EnrolmentDialog,
    open_enrolment_dialog,
    open_stopping_dialog,
)
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members_tab.ui.editor import MemberEditor
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.date_time_fields import DateEdit
from tests.helpers.dance_club import DanceClub
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import add_person
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page


class Screen:
    """Drive the members tab with the mouse, and count the clicks."""

    def __init__(self, page: MembersPage) -> None:
        self.page = page
        self.wait = make_settle(page.context.runner)
        self.click_count = 0

    def click(self, widget: QWidget, at: QPoint | None = None) -> None:
        assert widget.isVisible()
        QTest.mouseClick(widget, Qt.MouseButton.LeftButton, pos=at or QPoint(10, widget.height() // 2))
        self.click_count += 1
        self.wait()

    def type(self, widget: QWidget, text: str) -> None:
        self.click(widget)
        QTest.keyClicks(widget, text)
        self.wait()

    def open_first_member(self) -> EnrolmentDialog:
        self.page.load_members()
        self.wait()
        self.click(self.page.view.viewport(), QPoint(200, 12))  # a point in the first row
        self.page.load_current_record()
        self.wait()
        self.click(self.page.inspector.enrolment)
        return QApplication.activeModalWidget()

    def type_sister(self, club: DanceClub) -> MemberEditor:
        self.page.editing.open_new(name="Mia Noel")
        self.wait()
        editor = self.page.editing.editor
        editor.form.fields["housemate_id"].control.set_value(club.bea)
        editor.member_form.enrolment.rate.set_value(load_enrolment(club.app, club.bea, 2026).category_id)
        self.click(editor.member_form.enrolment.activities.boxes[club.eveil])
        return editor


def get_choices(dialog: EnrolmentDialog) -> ChoiceFields:
    return dialog.members.rows[0].fields


def read_text(widget: QWidget) -> str:
    return " ".join(widget.text().split())


@pytest.fixture
def club(app: Application) -> DanceClub:
    """Return the club where Bea paid 370: 20 for the household's rate, 300 for Jazz and 50 for the licence.

    Éveil costs 200, and the rate « Soutien » 60.
    """
    return DanceClub(app)


@pytest.fixture
def screen(club: DanceClub, app_theme: Theme) -> Iterator[Screen]:
    for context in recording_context(club.app, JobRunner(), app_theme, []):
        context.member_kind = MemberKind.PERSONS
        screen = Screen(MembersPage(context))
        for _page in show_page(screen.page, screen.wait):
            yield screen


def test_stopping_a_class_with_a_part_refund_takes_six_clicks(club: DanceClub, screen: Screen) -> None:
    dialog = screen.open_first_member()
    screen.click(get_choices(dialog).activities.boxes[club.jazz])
    screen.type(dialog.lowerings.boxes[club.jazz].amount, "200")
    assert read_text(dialog.fields.total.text) == "Total pour 2026-2027 : 170,00 € au lieu de 370,00 €"
    assert read_text(dialog.refund) == "Rembourser 200,00 €"
    screen.click(dialog.refund)
    screen.click(dialog.record)

    assert screen.click_count == 6
    assert club.asked() == {2026: 170}
    assert club.app.dues.payment_draft(club.bea).credit == 0
    assert club.renewal() == 20 + 50


def test_a_stop_shows_each_answer_with_its_amount_and_is_not_saved_without_one(club: DanceClub, screen: Screen) -> None:
    dialog = screen.open_first_member()
    screen.click(get_choices(dialog).activities.boxes[club.jazz])
    box = dialog.lowerings.boxes[club.jazz]
    assert not any(radio.isChecked() for radio in (box.nothing, box.weeks, box.other))
    assert read_text(box.nothing) == "Ne rien déduire : 0,00 €"
    assert read_text(box.weeks).startswith("Déduire les semaines restantes : 190,38 € (33 sur 52")
    assert read_text(box.limit) == "au plus 300,00 €"
    assert not dialog.fields.amount.isVisible()

    screen.click(dialog.record)
    assert dialog.form.invalid_keys() == ("lowerings",)
    screen.type(box.amount, "301")
    screen.click(dialog.record)
    assert dialog.form.invalid_keys() == ("lowerings",)
    assert club.asked() == {2026: 370}

    screen.click(box.nothing)
    screen.click(dialog.record)
    assert club.asked() == {2026: 370}
    assert club.renewal() == 20 + 50


def test_one_click_keeps_the_total_of_a_pupil_who_changes_class(club: DanceClub, screen: Screen) -> None:
    for stopped_id, started_id in ((club.jazz, club.eveil), (club.eveil, club.jazz)):
        dialog = screen.open_first_member()
        screen.click(get_choices(dialog).activities.boxes[stopped_id])
        assert not dialog.lowerings.keep_total.isVisible()
        screen.click(get_choices(dialog).activities.boxes[started_id])
        screen.click(dialog.lowerings.keep_total)
        screen.click(dialog.record)

        assert club.asked() == {2026: 370}
        assert started_id in load_enrolment(club.app, club.bea, 2026).activities


def test_a_refund_takes_the_date_typed_instead_of_today(club: DanceClub, screen: Screen) -> None:
    dialog = screen.open_first_member()
    screen.click(get_choices(dialog).activities.boxes[club.jazz])
    screen.type(dialog.form.get_control("changed_on", DateEdit), "01/12/2026")
    screen.click(dialog.lowerings.boxes[club.jazz].weeks)
    screen.click(dialog.refund)
    refunded_on = dialog.form.get_control("refunded_on", DateEdit)
    assert refunded_on.isVisible()
    assert refunded_on.placeholderText() == "15/01/2027"

    screen.type(refunded_on, "10/01/2027")
    screen.click(dialog.record)
    refunds = [refund for payment in club.app.dues.payments() for refund in payment.refunds]
    assert [refund.refunded_on for refund in refunds] == [date(2027, 1, 10)]


def test_the_date_of_a_refund_shows_as_that_of_the_change(club: DanceClub, screen: Screen) -> None:
    dialog = screen.open_first_member()
    screen.click(get_choices(dialog).activities.boxes[club.jazz])
    screen.click(dialog.lowerings.boxes[club.jazz].weeks)
    screen.click(dialog.refund)

    screen.type(dialog.form.get_control("refunded_on", DateEdit), "10/12/2026")
    assert dialog.form.get_control("changed_on", DateEdit).placeholderText() == "10/12/2026"

    screen.click(dialog.record)
    refunds = [refund for payment in club.app.dues.payments() for refund in payment.refunds]
    assert [refund.refunded_on for refund in refunds] == [date(2026, 12, 10)]


def test_the_main_button_charges_an_added_class_this_season(club: DanceClub, screen: Screen) -> None:
    dialog = screen.open_first_member()
    screen.click(get_choices(dialog).activities.boxes[club.eveil])
    screen.click(dialog.record)
    assert club.asked() == {2026: 370 + 200}
    assert club.renewal() == 370 + 200


def test_a_class_added_in_january_offers_to_deduct_the_weeks_missed(club: DanceClub, screen: Screen) -> None:
    dialog = screen.open_first_member()
    screen.click(get_choices(dialog).activities.boxes[club.eveil])
    box = dialog.lowerings.boxes[club.eveil]
    assert box.nothing.isChecked()
    assert dialog.fields.amount.isVisible()

    screen.click(box.weeks)
    screen.click(dialog.record)
    assert club.asked() == {2026: 370 + Decimal("126.92")}


def test_closing_a_class_asks_only_the_date_and_the_deduction_and_names_each_refund(
    club: DanceClub, screen: Screen
) -> None:
    emma = add_person(club.app, "Emma Roy", activity_ids=(club.jazz,))
    club.app.dues.mark_paid([emma], PaymentMethod.CASH, club.app.today)
    open_stopping_dialog(screen.page, club.jazz, 2026)
    screen.wait()
    screen.wait()
    dialog = QApplication.activeModalWidget()
    assert {key for key, field in dialog.form.fields.items() if field.isVisible()} == {"changed_on", "lowerings"}

    screen.click(dialog.lowerings.boxes[club.jazz].weeks)
    screen.click(dialog.refund)
    texts = " ".join(map(read_text, dialog.form.fields["is_refunded"].findChildren(QLabel)))
    assert "190,38 € à Bea Noel et 190,38 € à Emma Roy" in texts

    screen.click(dialog.record)
    assert [refund.amount for payment in club.app.dues.payments() for refund in payment.refunds] == [
        Decimal("190.38")
    ] * 2


def stop_jazz_for_next_season(club: DanceClub, screen: Screen) -> EnrolmentDialog:
    """Untick Jazz in June, check that the season is asked, and choose the next one."""
    club.open_next_season()
    dialog = screen.open_first_member()
    seasons = dialog.fields.season.buttons
    screen.click(get_choices(dialog).activities.boxes[club.jazz])
    screen.click(dialog.record)
    assert dialog.form.invalid_keys() == ("season_year",)

    screen.click(seasons[2027])
    assert read_text(dialog.record) == "Inscrire"
    assert [read_text(button) for button in seasons.values()] == ["2026-2027", "2027-2028"]
    assert read_text(dialog.fields.total.text) == "Total pour 2027-2028 : 70,00 €"
    return dialog


def test_in_june_the_main_button_enrols_for_the_chosen_season(club: DanceClub, screen: Screen) -> None:
    dialog = stop_jazz_for_next_season(club, screen)
    screen.click(dialog.record)
    assert club.asked() == {2026: 370, 2027: 20 + 50}


def test_in_june_saving_the_choice_changes_the_renewal_without_enrolling(club: DanceClub, screen: Screen) -> None:
    dialog = stop_jazz_for_next_season(club, screen)
    screen.click(dialog.more)
    screen.click(dialog.form.fields["is_choice_only"].control)
    screen.click(dialog.record)
    assert club.asked() == {2026: 370}
    assert club.renewal() == 20 + 50


def test_a_season_that_has_ended_asks_for_the_date(club: DanceClub, screen: Screen) -> None:
    club.go_to(date(2028, 10, 10))
    dialog = screen.open_first_member()
    screen.click(dialog.fields.season.buttons[2026])
    screen.click(get_choices(dialog).activities.boxes[club.eveil])
    screen.click(dialog.record)
    assert dialog.form.invalid_keys() == ("changed_on",)

    screen.type(dialog.form.fields["changed_on"].control, "15/01/2027")
    screen.click(dialog.record)
    assert [due.balance for due in club.app.dues.debts(date(2027, 1, 15))] == [200]


def test_editing_several_enrolments_keeps_the_fields_that_were_not_changed(club: DanceClub, screen: Screen) -> None:
    anne = add_person(club.app, "Anne Roy", category_id=club.rates["Soutien"], activity_ids=(club.eveil,))
    screen.wait()
    screen.page.actions_.change_enrolment(screen.page.model.rows)
    screen.wait()
    dialog = QApplication.activeModalWidget()
    screen.click(get_choices(dialog).activities.boxes[club.licence])
    screen.click(dialog.record)
    assert club.asked() == {2026: 370}
    assert club.asked(anne) == {2026: 60 + 200 + 50}


def test_a_new_sister_has_a_running_total_and_owes_her_class(club: DanceClub, screen: Screen) -> None:
    editor = screen.type_sister(club)
    total = read_text(editor.member_form.enrolment.total.text)
    assert total == "Total de la famille pour 2026-2027 : 570,00 € au lieu de 370,00 €"
    screen.click(editor.record)
    assert club.asked() == {2026: 370 + 200}


def test_a_new_member_for_next_season_is_not_enrolled_in_this_one(club: DanceClub, screen: Screen) -> None:
    club.open_next_season()
    editor = screen.type_sister(club)
    screen.click(editor.record)
    assert editor.form.invalid_keys() == ("season_year",)

    screen.click(editor.member_form.enrolment.season.buttons[2027])
    screen.click(editor.record)
    (mia,) = (row.id for row in club.app.overview.rows(year=2027) if row.first_name == "Mia")
    assert club.asked() == {2026: 370}
    assert club.asked(mia) == {2027: 20 + 200}


def test_a_new_member_has_no_rate_until_one_is_chosen_and_a_discount_in_euros(club: DanceClub, screen: Screen) -> None:
    screen.page.editing.open_new(name="Tom Roy")
    screen.wait()
    editor = screen.page.editing.editor
    enrolment = editor.member_form.enrolment
    assert read_text(enrolment.total.text) == "Choisissez le tarif."

    screen.click(editor.record)
    assert editor.form.invalid_keys() == ("category_id",)
    assert editor.form.fields["category_id"].message == "Choisissez le tarif."

    QTest.keyClicks(enrolment.rate, "Soutien")
    editor.member_form.show_more()
    screen.type(enrolment.choices.discount.number, "20")
    assert read_text(enrolment.total.text) == "Total pour 2026-2027 : 40,00 €"


def test_a_discount_for_several_members_warns_that_it_replaces_an_individual_one(
    club: DanceClub, screen: Screen
) -> None:
    lea = add_person(club.app, "Lea Roy", discount=Discount(percent=10))
    open_enrolment_dialog(screen.page, [club.bea, lea], 2026)
    screen.wait()
    dialog = QApplication.activeModalWidget()

    screen.type(get_choices(dialog).discount.number, "5")

    assert any("1 adhérent a déjà une réduction" in read_text(text) for text in dialog.findChildren(QLabel))
    screen.click(dialog.record)


def test_the_form_warns_that_a_held_cheque_exceeds_the_new_total(club: DanceClub, screen: Screen) -> None:
    club.add_member_with_held_cheque()
    dialog = screen.open_first_member()

    screen.click(get_choices(dialog).activities.boxes[club.licence])
    screen.type(dialog.lowerings.boxes[club.licence].amount, "50")

    shown = " ".join(read_text(text) for text in dialog.fields.total.findChildren(QLabel))
    assert "Jade Abel dépassent de 50,00 € la somme due" in shown
    screen.click(dialog.record)


def test_the_record_shows_a_renewal_beside_the_season_that_is_paid(club: DanceClub, screen: Screen) -> None:
    club.open_next_season()
    club.change_bea(add=club.eveil, stop=club.jazz, year=2027)

    screen.open_first_member().reject()

    pills = " ".join(screen.page.inspector.identity.pills.accessibleName().split())
    assert pills.startswith("2026-2027, Payé, Foyer, Jazz, Licence, ")
    assert pills.endswith("Inscription 2027-2028, reste 270,00 €, Foyer, Éveil, Licence")
