"""Test the splitter between a list and its panel: the panel's width, and the layout of a narrow window."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter


@pytest.fixture
def splitter(qtbot: QtBot) -> ListPanelSplitter:
    widget = ListPanelSplitter(QWidget(), QWidget())
    qtbot.addWidget(widget)
    widget.resize(1400, 600)
    widget.show()
    return widget


def test_the_panel_is_hidden_until_it_is_asked_for(splitter: ListPanelSplitter) -> None:
    assert not splitter.is_panel_shown
    splitter.show_panel(392)
    assert splitter.is_panel_shown
    assert splitter._right.width() == 392
    splitter.hide_panel()
    assert not splitter.is_panel_shown


def test_on_a_narrow_window_the_panel_covers_the_list(splitter: ListPanelSplitter) -> None:
    splitter.show_panel(392)
    splitter.resize(900, 600)
    assert splitter.is_narrow
    assert splitter._left.width() == 900
    assert splitter._right.geometry().getRect() == (508, 0, 392, 600)

    splitter.resize(1400, 600)
    assert not splitter.is_narrow
    assert splitter._right.width() == 392


def test_a_width_chosen_with_the_handle_stays_until_the_page_asks_for_another(splitter: ListPanelSplitter) -> None:
    splitter.show_panel(392)
    splitter._splitter.moveSplitter(900, 1)
    chosen = splitter._right.width()
    assert chosen > 480

    splitter.resize(1500, 600)
    splitter.show_panel(392)
    assert splitter._right.width() == chosen

    splitter.show_panel(744)
    assert splitter._right.width() == 744


def test_layout_changed_is_emitted_once_for_each_change_of_layout(splitter: ListPanelSplitter, qtbot: QtBot) -> None:
    emitted: list[int] = []
    splitter.layout_changed.connect(lambda: emitted.append(splitter.width()))

    # Only 1150 and 1650 cross a threshold of the layout.
    for width in (1450, 1150, 1100, 1650, 1700):
        splitter.resize(width, 600)
    assert emitted == [1150, 1650]
