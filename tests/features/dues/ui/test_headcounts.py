"""Test the page « Effectifs »: typing or importing headcounts, and correcting the dues in one step."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import TypeVar

import pytest
from PySide6.QtWidgets import QApplication, QPushButton

from secretariat.application import Application
from secretariat.core.roles import Role
from secretariat.core.routes import DuesRoute
from secretariat.features.dues.commands import RecordHeadcounts, SaveScale
from secretariat.features.dues.routes import (
    DuesScalesRoute,
    HeadcountsRoute,
    RequestHeadcountsRoute,
    SendDuesCorrectionsRoute,
)
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome
from secretariat.features.dues.ui.headcounts_view import HeadcountsView
from secretariat.features.members_tab.ui.editor_data import format_dues_hint, load_member_editor_data
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.dashboard import load_todos
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_sample import COMPANIES, add_member, build_brackets, build_dues_call
from tests.helpers.ui.dues_page import Screen, app, members, screen  # noqa: F401
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.simulated_user import SimulatedUser

# ruff: noqa: F811
T = TypeVar("T")


@pytest.fixture
def view(screen: Screen, user: SimulatedUser) -> HeadcountsView:
    """Open the headcounts page, where Atelier Brume had 12 employees, Caillou 9 and Nacelle 51."""
    assert flat(screen.page.season.card.headcounts.text()) == "Effectifs · 3 sans réponse"
    screen.page.activateWindow()
    user.click(screen.page.season.card.headcounts)
    screen.page.go_to(screen.went.pop())
    user.wait()
    return screen.page.headcounts


def type_headcount(user: SimulatedUser, name: str, count: str) -> None:
    user.type(name)
    user.press("Return")
    user.type(count)


def run_outside_gui_thread(read: Callable[[], T]) -> T:
    """Call a function in another thread, since the database is never used from the GUI thread."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(read).result()


def get_declared_by_name(view: HeadcountsView) -> dict[str, int | None]:
    return {row.name: row.declared for row in view.list.model.rows}


def test_headcounts_are_typed_one_after_another_and_each_shows_its_effect(
    view: HeadcountsView, user: SimulatedUser
) -> None:
    assert flat(view.detail.whole_text()) == "Saisissez le nombre de salariés de chaque adhérent qui répond"
    assert view.panel.correct.text() == "Aucune cotisation à corriger"
    assert not view.panel.correct.isEnabled()

    type_headcount(user, "caill", "19")
    messages = [field.message for field in view.entry.form.fields.values()]
    assert messages == ["Effectif précédent : 9 salariés", "Tranche 10–25"]
    assert flat(view.entry.effect_label.text()) == "300,00 € de plus, soit une cotisation de 600,00 €"

    # The second Enter must not save twice, nor may a slow save lose what is typed next.
    with user.slow_computer():
        user.press("Return", "Return")
        type_headcount(user, "brume", "14")
        assert view.entry.effect_label.text() == "Même cotisation"
        user.press("Return")
    user.wait()

    assert get_declared_by_name(view) == {"Caillou & Fils": 19, "Atelier Brume": 14, "Nacelle": None}
    assert flat(view.detail.whole_text()) == "Appel de cotisation du 4 janvier : 2 effectifs connus sur 3"
    assert_accessible(view)
    assert_no_cut_text(view)


def test_a_suspicious_headcount_is_saved_only_at_the_second_enter(view: HeadcountsView, user: SimulatedUser) -> None:
    type_headcount(user, "brume", "118")
    user.press("Return")
    assert (
        flat(view.entry.form.fields["count"].message)
        == "Le nombre de salariés passerait de 12 à 118. Vérifiez ce nombre."
    )
    assert get_declared_by_name(view)["Atelier Brume"] is None

    user.press("Return")
    assert get_declared_by_name(view)["Atelier Brume"] == 118


def test_a_headcount_that_is_not_a_whole_number_is_refused_and_stays_in_its_field(
    view: HeadcountsView, user: SimulatedUser
) -> None:
    type_headcount(user, "brume", "12,5")
    user.press("Return")
    assert view.entry.form.invalid_keys() == ("count",)
    assert view.entry.count_edit.text() == "12,5"


def test_a_double_click_corrects_the_calls_once_and_opens_their_letter(
    view: HeadcountsView, screen: Screen, user: SimulatedUser, app: Application, members: dict[str, int]
) -> None:
    app.dues.record_headcounts(RecordHeadcounts(counts={members["Brume"]: 30, members["Caillou"]: 10}))
    user.wait()
    panel = view.panel
    assert [flat(widget.text()) for widget in (panel.figure, panel.before, panel.after, panel.correct)] == [
        "+600,00 €",
        "2 100,00 €",
        "2 700,00 €",
        "Corriger les 2 cotisations",
    ]

    user.double_click(panel.correct)
    assert flat(app.history(limit=1)[0].label) == "2 cotisations corrigées (différence : +600,00 €)"

    user.click(view.request_button)
    screen.page.on_escape()
    assert screen.went == [SendDuesCorrectionsRoute(), RequestHeadcountsRoute(), DuesRoute()]
    assert screen.notices == []


def test_unrecognised_imported_names_are_listed_first_until_matched_or_removed(
    view: HeadcountsView, screen: Screen, user: SimulatedUser, tmp_path: Path
) -> None:
    file = tmp_path / "a.csv"
    file.write_text("Nom;Effectif\nNacelle;60\nÉts Pierre;11\nAutre;2\n", encoding="utf-8")
    screen.context.ask_open = lambda *_given: file

    user.click(view.import_button)
    assert QApplication.activeModalWidget().review.keys() == ("name", "headcount")
    user.press("Return")
    view.window().activateWindow()  # as a window manager does when a dialog closes
    user.wait()
    first, second = view.list.model.shown_rows()
    assert flat(view.detail.whole_text()).startswith("2 noms n’ont pas été reconnus")

    # The first unrecognised name is matched with Caillou, and the second is removed.
    view.list.table.activated_row.emit(first)
    user.type("caill")
    user.press("Return", "Return")
    view.list.table.remove_requested.emit((second,))

    assert get_declared_by_name(view) == {"Caillou & Fils": 11, "Atelier Brume": None, "Nacelle": 60}
    assert [row.outcome for row in view.list.model.shown_rows()] == [
        HeadcountOutcome.AMEND,
        HeadcountOutcome.SILENT,
        HeadcountOutcome.SAME,
    ]


def test_the_secretariat_role_can_ignore_an_unrecognised_line_of_its_import(
    view: HeadcountsView,
    screen: Screen,
    user: SimulatedUser,
    app: Application,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(app.store, "role", Role.SECRETARIAT)
    file = tmp_path / "a.csv"
    file.write_text("Nom;Effectif\nNacelle;60\nAutre;2\n", encoding="utf-8")
    screen.context.ask_open = lambda *_given: file
    user.click(view.import_button)
    user.press("Return")
    user.wait()
    (unmatched,) = view.list.model.shown_rows()

    view.list.table.remove_requested.emit((unmatched,))

    assert get_declared_by_name(view) == {"Caillou & Fils": None, "Atelier Brume": None, "Nacelle": 60}


def test_the_home_page_lists_missing_headcounts_then_the_dues_to_correct(
    app: Application, members: dict[str, int]
) -> None:
    def list_todo_titles() -> list[str]:
        todos = run_outside_gui_thread(lambda: load_todos(app))
        return [flat(line.title) for line in todos if line.route == HeadcountsRoute()]

    assert list_todo_titles() == ["3 adhérents n’ont pas confirmé leur nombre de salariés"]

    app.dues.record_headcounts(RecordHeadcounts(counts={members["Brume"]: 30}))
    assert list_todo_titles() == ["1 cotisation à corriger : le nombre de salariés a changé"]


def test_the_form_of_a_member_shows_the_price_of_the_year_that_was_called(
    app: Application, members: dict[str, int]
) -> None:
    lines = (*build_brackets()[:3], replace(build_brackets()[3], amount=Decimal(1300)))
    scale_id = app.dues.save_scale(SaveScale(name="2028", effective_on=date(2028, 1, 1), lines=lines))
    app.dues.call_dues(build_dues_call(scale_id, year=2028))

    data = run_outside_gui_thread(lambda: load_member_editor_data(app, members["Brume"]))
    assert flat(format_dues_hint(data, COMPANIES, 60)).endswith("1 300,00 €")


def test_a_read_only_role_disables_the_controls_for_headcounts_and_scales(
    screen: Screen, user: SimulatedUser, app: Application, members: dict[str, int], monkeypatch: pytest.MonkeyPatch
) -> None:
    app.dues.record_headcounts(RecordHeadcounts(counts={members["Brume"]: 30}))
    monkeypatch.setattr(app.store, "role", Role.READ_ONLY)
    screen.page.go_to(HeadcountsRoute())
    user.wait()
    view = screen.page.headcounts
    assert not [
        widget for widget in (view.entry.save_button, view.import_button, view.panel.correct) if widget.isEnabled()
    ]

    screen.page.go_to(DuesScalesRoute())
    user.wait()
    screen.page.scale.new_record()
    assert not screen.page.scale.save_button.isEnabled()


def test_the_campaign_card_is_not_cut_on_a_small_screen_with_members_to_call(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    for name in ("Neuve", "Novice"):
        add_member(app, name)
    screen.page.setMinimumSize(900, 440)  # as the window has
    screen.page.resize(900, 440)
    user.wait(200)

    card = screen.page.season.card
    assert screen.page.width() == 900
    assert card.missing.isVisible()
    assert_no_cut_text(card)
    assert card.headcounts.isVisible()


def test_enter_chooses_the_highlighted_name_among_several(view: HeadcountsView, user: SimulatedUser) -> None:
    type_headcount(user, "c", "19")  # Caillou starts with this letter; Nacelle only contains it
    user.press("Return")
    user.wait()
    assert get_declared_by_name(view) == {"Caillou & Fils": 19, "Atelier Brume": None, "Nacelle": None}


def test_on_a_narrow_window_dues_are_corrected_by_keyboard_without_an_error_on_empty_fields(
    view: HeadcountsView, screen: Screen, user: SimulatedUser, app: Application, members: dict[str, int]
) -> None:
    app.dues.record_headcounts(RecordHeadcounts(counts={members["Brume"]: 30}))
    screen.page.window().resize(911, 485)
    user.wait()

    user.click(view.review)
    assert view.entry.form.invalid_keys() == ()
    user.press("Ctrl+Return")
    user.wait()
    assert app.dues.headcount_detail().to_correct == ()


def test_a_low_window_leaves_the_list_five_rows(demo_window: MainWindow, user: SimulatedUser) -> None:
    demo_window.resize(911, 485)
    demo_window.go_to(HeadcountsRoute())
    user.wait(200)
    table = demo_window.current_page().findChild(HeadcountsView).list.table
    assert table.viewport().height() >= 5 * table.rowHeight(0)


def test_headcounts_can_be_imported_before_any_call_and_a_notice_gives_the_result(
    screen: Screen, user: SimulatedUser, app: Application, tmp_path: Path
) -> None:
    # Undo the call of the sample.
    while run_outside_gui_thread(app.dues.headcount_detail).campaign is not None:
        run_outside_gui_thread(app.undo)
    run_outside_gui_thread(lambda: add_member(app, "Acier Loire SAS"))
    file = tmp_path / "a.csv"
    file.write_text("Nom;Effectif\nAcier Loire;45\nInconnue SA;4\n", encoding="utf-8")
    screen.context.ask_open = lambda *_given: file

    screen.page.go_to(HeadcountsRoute())
    user.wait()
    buttons = {button.text(): button for button in screen.page.findChildren(QPushButton) if button.isVisible()}
    user.click(buttons["Importer les effectifs"])
    user.press("Return")
    user.wait()
    assert flat(screen.notices[-1]) == (
        "1 effectif enregistré. 1 ligne n’est pas importée. Introuvable parmi les adhérents : Inconnue SA."
    )
