"""The screens of the network's year lose nothing on a laptop, at 100 % or at 150 %."""

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtCore import QRect
from pytestqt.qtbot import QtBot

from secretariat.directory.places import Bodies, Place, Pledges, Subsidies, YearReport
from secretariat.ui.main_window import MainWindow
from secretariat.ui.subsidies.cards import PapersCard
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.steps import Step, StepsRail
from tests.ui.windows import settle, until

pytestmark = pytest.mark.leaves_home
LAPTOP, ENLARGED = (1366, 728), (910, 485)


def page_at(window: MainWindow, place: Place, size: tuple[int, int]) -> Any:
    window.resize(*size)
    window.go_to(place)
    settle(window)
    return window.current_page()


def test_the_papers_of_a_dossier_take_the_lines_that_they_need(opened: MainWindow, qtbot: QtBot) -> None:
    card = page_at(opened, Subsidies(5), LAPTOP).findChild(PapersCard)

    def is_whole() -> bool:
        lines = [each for each in card.entries.lines() if each.isVisible()]
        return len({each.height() for each in lines}) > 1 and all(
            each.height() >= each.heightForWidth(each.width()) for each in lines
        )

    until(opened, is_whole, qtbot)


def test_a_low_window_keeps_the_legend_of_the_pledges_and_the_button_of_a_signature(
    opened: MainWindow, qtbot: QtBot
) -> None:
    page = page_at(opened, Pledges(), ENLARGED)
    until(opened, lambda: page.sheet is not None and page.card.legend.isVisible(), qtbot)
    assert "Version périmée" in page.card.legend.accessibleName()
    page.edit_record()
    go = page.split.form().go
    until(opened, lambda: go.visibleRegion().boundingRect() == go.rect(), qtbot)


def test_the_hours_take_the_room_of_the_meetings_in_a_narrow_window_only(opened: MainWindow, qtbot: QtBot) -> None:
    page = page_at(opened, Bodies(hours=True), ENLARGED)
    table = page.bodies.hours.table
    until(opened, lambda: page.list.isHidden() and table.isVisible() and not table.isColumnHidden(3), qtbot)
    page.bodies.hours.figures.clear()  # in some years a remark on the rate takes a row
    until(opened, lambda: table.viewport().height() >= 6 * table.rowHeight(0) > 0, qtbot)
    assert opened.focusWidget() is table
    opened.resize(*LAPTOP)
    until(opened, page.list.isVisible, qtbot)
    opened.resize(*ENLARGED)
    until(opened, page.list.isHidden, qtbot)
    page_at(opened, Bodies(), ENLARGED)
    until(opened, page.list.isVisible, qtbot)


@pytest.mark.usefixtures("window")
def test_a_narrow_rail_still_tells_of_the_current_step() -> None:
    def below(first: str, second: str) -> Any:
        rail = StepsRail(
            [
                Step(key="a", name="A", detail=first, state="done"),
                Step(key="b", name="B", detail=second, state="current"),
            ]
        )
        rail.resize(220, rail.sizeHint().height())
        return rail.grab(QRect(0, 28, 220, 16)).toImage()

    assert below("hier", "") == below("", "") != below("", "en partance")


@pytest.mark.usefixtures("window")
def test_a_button_that_loses_its_words_has_its_pictogram_in_the_middle() -> None:
    made = button("Documents", icon="file")
    beside_words = made.iconSize()
    made.setText("")
    assert made.iconSize().width() == made.iconSize().height() < beside_words.width()
    made.setText("Documents")
    assert made.iconSize() == beside_words


def test_a_narrow_report_says_its_period_whole(opened: MainWindow, qtbot: QtBot) -> None:
    said = page_at(opened, YearReport(), ENLARGED).head.subtitle
    until(opened, lambda: 0 < said.fontMetrics().horizontalAdvance(said.whole_text()) <= said.width(), qtbot)


def test_a_new_record_among_the_hours_is_one_of_hours(opened: MainWindow, qtbot: QtBot) -> None:
    page = page_at(opened, Bodies(hours=True), ENLARGED)
    opened.new_record()
    until(opened, page.bodies.hours_editor.isVisible, qtbot)
