"""The split between a list and its panel."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter


@pytest.fixture
def split(qtbot: QtBot) -> ListPanelSplitter:
    widget = ListPanelSplitter(QWidget(), QWidget())
    qtbot.addWidget(widget)
    widget.resize(1400, 600)
    widget.show()
    return widget


def test_the_panel_is_hidden_until_it_is_asked_for(split: ListPanelSplitter) -> None:
    assert not split.is_panel_shown
    split.show_panel(392)
    assert split.is_panel_shown
    assert split._right.width() == 392
    split.hide_panel()
    assert not split.is_panel_shown


def test_on_a_narrow_window_the_panel_covers_the_list(split: ListPanelSplitter) -> None:
    split.show_panel(392)
    split.resize(900, 600)
    assert split.is_narrow
    assert split._left.width() == 900
    assert split._right.geometry().getRect() == (508, 0, 392, 600)
    split.resize(1400, 600)
    assert not split.is_narrow
    assert split._right.width() == 392


def test_a_width_chosen_with_the_handle_stays_until_the_page_asks_for_another(split: ListPanelSplitter) -> None:
    split.show_panel(392)
    split._splitter.moveSplitter(900, 1)
    chosen = split._right.width()
    assert chosen > 480
    split.resize(1500, 600)
    split.show_panel(392)
    assert split._right.width() == chosen
    split.show_panel(744)
    assert split._right.width() == 744


def test_passing_from_a_layout_to_another_is_told_once(split: ListPanelSplitter, qtbot: QtBot) -> None:
    emitted: list[int] = []
    split.layout_changed.connect(lambda: emitted.append(split.width()))
    for width in (1450, 1150, 1100, 1650, 1700):
        split.resize(width, 600)
    assert emitted == [1150, 1650]
