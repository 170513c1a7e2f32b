"""Test the prices of a club's seasons on screen: rates, activities and late joining."""

# ruff: noqa: F811

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.ui.activity_prices_dialog import ActivityPricesDialog
from secretariat.features.dues.ui.new_season_dialog import NewSeasonDialog
from secretariat.features.dues.ui.rates_view import RatesView
from secretariat.features.dues.ui.scale_amounts_editor import ScaleAmountsEditor
from secretariat.features.dues.ui.scale_editor import ScaleView
from secretariat.features.members.rules.discounts import Discount
from secretariat.ui.context import UiContext, make_context
from secretariat.ui.theme import Theme
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.ui.dues_page import app  # noqa: F401


@pytest.fixture
def context(app_theme: Theme, app: Application) -> UiContext:
    create_club(app)
    context = make_context(QApplication.instance(), app_theme, app)
    context.member_kind = app.member_kind
    app.changes.subscribe(context.feed.post)
    return context


@pytest.fixture
def view(qtbot: QtBot, context: UiContext) -> RatesView:
    view = RatesView(context)
    qtbot.addWidget(view)
    view.resize(1366, 640)
    view.show()
    qtbot.waitUntil(lambda: view.season_choice.count() > 0)
    return view


def save(qtbot: QtBot, view: RatesView) -> None:
    assert view.prices.is_dirty
    view.save_button.click()
    qtbot.waitUntil(lambda: not view.prices.is_dirty)


def test_activities_stay_behind_a_link_until_used(qtbot: QtBot, app: Application, view: RatesView) -> None:
    assert not view.prices.activities.isVisible()

    view.prices.activities_link.click()
    line = view.prices.activities.lines[0]
    qtbot.keyClicks(line.amount, "150")
    view.save_button.click()
    qtbot.waitUntil(lambda: "activité" in line.error)

    qtbot.keyClicks(line.name, "Piano")
    save(qtbot, view)
    assert [(item.name, item.amount) for item in app.dues.activities()] == [("Piano", 150)]


def test_the_late_joining_rule_is_validated_and_reprices_unpaid_dues(
    qtbot: QtBot, app: Application, view: RatesView
) -> None:
    ava = add_person(app, "Ava Tardif", joined_on=date(2027, 3, 15))

    view.prices.late_link.click()
    view.prices.prorata.set_value(Prorata.FROM_DATE)
    view.save_button.click()
    qtbot.waitUntil(view.prices.strip.isVisible)

    qtbot.keyClicks(view.prices.late_percent, "50")
    qtbot.keyClicks(view.prices.late_from, "1/3")
    save(qtbot, view)
    assert view.prices.late_from.value() == date(2027, 3, 1)
    assert app.dues.member_dues(ava)[0].called == 20

    view.prices.prorata.set_value(Prorata.NONE)
    save(qtbot, view)
    assert app.dues.member_dues(ava)[0].called == 40


def test_the_next_season_is_opened_then_edited_without_changing_the_current_one(
    qtbot: QtBot, app: Application, view: RatesView
) -> None:
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    anne = add_person(app, "Anne Petit", discount=Discount(percent=10))
    add_person(app, "Karim Amar", discount=Discount(percent=50, year=2026))
    running = app.dues.current_season()

    view.new_season.click()
    qtbot.waitUntil(lambda: view.findChild(NewSeasonDialog) is not None)
    dialog = view.findChild(NewSeasonDialog)
    boxes = [(flat(box.text()), box.isChecked()) for box in dialog.discount_boxes.values()]
    assert boxes == [("Karim Amar · 50 %", False), ("Anne Petit · 10 %", True)]

    dialog.save_button.click()
    qtbot.waitUntil(lambda: "2027-2028" in view.title.text())

    view.prices.activities.lines[0].amount.set_value(Decimal(160))
    view.editor.lines[0].remove.click()
    save(qtbot, view)
    current, following = app.dues.open_seasons()
    assert current == running
    assert following.rates == running.rates[1:]
    assert following.activities[0].amount == 160
    assert app.dues.member_dues(anne)[0].called == 36

    view.season_choice.set_value(2026)
    view.season_choice.activated.emit(0)
    assert view.editor.rates() == running.rates


def test_a_new_season_keeps_the_ticked_discounts_and_ends_the_others(
    qtbot: QtBot, app: Application, context: UiContext, view: RatesView
) -> None:
    anne = add_person(app, "Anne Petit", discount=Discount(percent=10))
    karim = add_person(app, "Karim Amar", discount=Discount(percent=50, year=2026))
    dialog = NewSeasonDialog(view, context, app.dues.season_draft(2027))

    for box in dialog.discount_boxes.values():
        box.click()
    with qtbot.waitSignal(dialog.accepted):
        dialog.submit()

    app.dues.enrol([anne, karim], 2027)
    assert {due.year: due.called for due in app.dues.member_dues(anne)} == {2026: 36, 2027: 40}
    assert {due.year: due.called for due in app.dues.member_dues(karim)} == {2026: 20, 2027: 20}


def test_the_scale_editor_keeps_the_late_joining_rule_and_opens_the_activity_prices(
    qtbot: QtBot, app: Application, context: UiContext
) -> None:
    rule = LateJoining(Prorata.FROM_DATE, 50, date(2027, 3, 1))
    app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates(), late_joining=rule))

    view = ScaleView(context)
    qtbot.addWidget(view)
    view.resize(1366, 640)
    view.show()
    qtbot.waitUntil(lambda: view.prorata.value() is Prorata.FROM_DATE)

    # A new season takes over the late-joining rule.
    view.new_record()
    view.save()
    qtbot.waitUntil(lambda: len(app.dues.open_seasons()) == 2)
    assert app.dues.open_seasons()[1].late_joining == rule

    # The activity prices are saved for the new season only.
    view.amounts.activities_link.click()
    qtbot.waitUntil(lambda: view.findChild(ActivityPricesDialog) is not None)
    dialog = view.findChild(ActivityPricesDialog)
    dialog.editor.set_activities([PricedActivity(name="Salon", amount=Decimal(90))])
    dialog.submit()
    qtbot.waitUntil(lambda: bool(app.dues.activities(2027)))
    assert not app.dues.activities(2026)
    qtbot.waitUntil(lambda: not context.runner.pending())


def test_a_new_season_saved_by_a_colleague_is_not_overwritten(
    qtbot: QtBot, app: Application, context: UiContext, view: RatesView
) -> None:
    season = app.dues.season_draft()
    dialog = NewSeasonDialog(view, context, season)
    dialog.open()
    colleague_rates = tuple(replace(rate, amount=rate.amount + 5) for rate in season.rates)
    app.dues.start_season(StartSeason(year=season.period.year, rates=colleague_rates))

    dialog.submit()
    qtbot.waitUntil(dialog.prices.strip.isVisible)
    assert app.dues.rates(season.period.starts_on) == colleague_rates
    dialog.reject()


def test_a_rate_and_an_activity_are_ticked_never_reduced(qtbot: QtBot, app: Application, view: RatesView) -> None:
    view.prices.activities_link.click()
    line = view.prices.activities.lines[0]
    qtbot.keyClicks(line.name, "Licence")
    qtbot.keyClicks(line.amount, "50")
    line.never_reduced.click()
    view.prices.rates.lines[0].never_reduced.click()
    save(qtbot, view)

    assert app.dues.activities()[0].is_never_reduced
    assert [rate.name for rate in app.dues.rates() if rate.is_never_reduced] == ["Normal"]


def test_an_activity_is_ticked_as_a_supplement(qtbot: QtBot, app: Application, view: RatesView) -> None:
    view.prices.activities_link.click()
    line = view.prices.activities.lines[0]
    qtbot.keyClicks(line.name, "Licence")
    qtbot.keyClicks(line.amount, "50")
    line.supplement.click()
    save(qtbot, view)

    assert app.dues.activities()[0].is_supplement
    assert not view.prices.is_dirty
    view.prices.activities.set_activities(app.dues.activities())
    assert view.prices.activities.lines[0].supplement.isChecked()


def test_the_scale_editor_keeps_and_changes_never_reduced(qtbot: QtBot, app: Application, context: UiContext) -> None:
    app.dues.save_rates([replace(rate, is_never_reduced=True) for rate in app.dues.rates()])
    detail = app.dues.scale_detail()
    window = QWidget()
    qtbot.addWidget(window)
    editor = ScaleAmountsEditor(window)
    editor.setParent(window)
    editor.set_amounts(detail, (detail.scales[0].lines, ()), is_used=False)
    assert editor.value()[0] == detail.scales[0].lines

    card = editor.cards[0]
    card.add_row()
    card.rows[1].never_reduced.click()
    assert [line.is_never_reduced for line in card.lines()] == [False, False]


def test_a_past_season_is_added_then_corrected_without_changing_the_current_one(
    qtbot: QtBot, app: Application, view: RatesView
) -> None:
    running = app.dues.current_season()
    view.past_season.click()
    qtbot.waitUntil(lambda: view.findChild(NewSeasonDialog) is not None)
    dialog = view.findChild(NewSeasonDialog)
    assert dialog.editor.rates() == running.rates
    dialog.save_button.click()
    qtbot.waitUntil(view.season_choice.isVisible)
    assert "2026-2027" in view.title.text()
    assert view.new_season.isVisible()

    view.season_choice.set_value(2025)
    view.season_choice.activated.emit(0)
    view.editor.lines[0].amount.set_value(Decimal(35))
    save(qtbot, view)
    assert app.dues.season_draft(2025).rates[0].amount == 35
    assert app.dues.current_season() == running


def test_a_family_discount_is_typed_in_the_price_list(qtbot: QtBot, app: Application, view: RatesView) -> None:
    field = view.prices.family_discount
    view.prices.family_link.click()
    qtbot.keyClicks(field.third.number, "25%")
    save(qtbot, view)
    assert app.dues.current_season().family_discount == FamilyDiscount(None, Discount(percent=25))
    assert field.describe_value().endswith("de moins à partir de la troisième inscription")

    qtbot.keyClicks(field.second.number, "12,50")
    save(qtbot, view)
    rule = FamilyDiscount(Discount(amount=Decimal("12.50")), Discount(percent=25))
    assert app.dues.current_season().family_discount == rule


def test_a_grid_of_rates_keeps_and_changes_its_family_discount(
    qtbot: QtBot, context: UiContext, app: Application
) -> None:
    app.dues.save_family_discount(FamilyDiscount(Discount(percent=10)))
    view = ScaleView(context)
    qtbot.addWidget(view)
    view.show()
    qtbot.waitUntil(lambda: view.family_discount.second.number.text() == "10")

    qtbot.keyClicks(view.family_discount.third.number, "25")
    view.save_button.click()
    rule = FamilyDiscount(Discount(percent=10), Discount(percent=25))
    qtbot.waitUntil(lambda: app.dues.current_season().family_discount == rule)
    qtbot.waitUntil(lambda: not context.runner.pending())
