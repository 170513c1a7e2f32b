"""The screens of the network's year lose nothing on a laptop, at 100 % or at 150 %."""

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtCore import QRect
from pytestqt.qtbot import QtBot

from secretariat.core.routes import Route, YearReportRoute
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.ui.grant_detail_cards import GrantDossierCard
from secretariat.features.volunteering.routes import VolunteerHoursRoute
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.progress_stepper import ProgressStep, ProgressStepper
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.windows import settle, until

pytestmark = pytest.mark.leaves_home
LAPTOP = (1366, 728)
ENLARGED = (910, 485)


def page_at(window: MainWindow, route: Route, size: tuple[int, int]) -> Any:
    window.resize(*size)
    window.go_to(route)
    settle(window)
    return window.current_page()


def test_the_papers_of_a_dossier_take_the_lines_that_they_need(demo_window: MainWindow, qtbot: QtBot) -> None:
    card = page_at(demo_window, GrantsRoute(5), LAPTOP).findChild(GrantDossierCard)

    def is_whole() -> bool:
        lines = [line for line in card.entries.lines() if line.isVisible()]
        return len({line.height() for line in lines}) > 1 and all(
            line.height() >= line.heightForWidth(line.width()) for line in lines
        )

    until(demo_window, is_whole, qtbot)


def test_a_low_window_keeps_the_legend_of_the_charters_and_the_button_of_a_signature(
    demo_window: MainWindow, qtbot: QtBot
) -> None:
    page = page_at(demo_window, ChartersRoute(), ENLARGED)
    until(demo_window, lambda: page.detail is not None and page.card.legend.isVisible(), qtbot)
    assert "Ancienne version" in page.card.legend.accessibleName()
    page.edit_record()
    go = page.split.form().record
    until(demo_window, lambda: go.visibleRegion().boundingRect() == go.rect(), qtbot)


def test_the_hours_show_six_rows_in_a_narrow_window(demo_window: MainWindow, qtbot: QtBot) -> None:
    page = page_at(demo_window, VolunteerHoursRoute(), ENLARGED)
    table = page.hours.table
    until(demo_window, lambda: table.isVisible() and not table.isColumnHidden(3), qtbot)
    page.hours.figures.clear()  # in some years a remark on the rate takes a row
    until(demo_window, lambda: table.viewport().height() >= 6 * table.rowHeight(0) > 0, qtbot)
    assert demo_window.focusWidget() is table


@pytest.mark.usefixtures("window")
def test_a_narrow_rail_still_tells_of_the_current_step() -> None:
    def below(first: str, second: str) -> Any:
        rail = ProgressStepper(
            [
                ProgressStep(key="a", name="A", detail=first, state="done"),
                ProgressStep(key="b", name="B", detail=second, state="current"),
            ]
        )
        rail.resize(220, rail.sizeHint().height())
        return rail.grab(QRect(0, 28, 220, 16)).toImage()

    assert below("hier", "") == below("", "") != below("", "en cours d’envoi")


@pytest.mark.usefixtures("window")
def test_a_button_that_loses_its_words_has_its_pictogram_in_the_middle() -> None:
    push_button = button("Documents", icon="file")
    size_with_text = push_button.iconSize()
    push_button.setText("")
    assert push_button.iconSize().width() == push_button.iconSize().height() < size_with_text.width()
    push_button.setText("Documents")
    assert push_button.iconSize() == size_with_text


def test_a_narrow_report_says_its_period_whole(demo_window: MainWindow, qtbot: QtBot) -> None:
    header = page_at(demo_window, YearReportRoute(), ENLARGED).head
    until(demo_window, header.subtitle.isVisible, qtbot)
    assert_no_cut_text(header)


def test_a_new_record_among_the_hours_is_one_of_hours(demo_window: MainWindow, qtbot: QtBot) -> None:
    page = page_at(demo_window, VolunteerHoursRoute(), ENLARGED)
    demo_window.new_record()
    until(demo_window, page.hours_editor.isVisible, qtbot)
