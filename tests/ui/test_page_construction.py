"""Check that building a page does not style or build what is not shown yet."""

from __future__ import annotations

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel
from pytestqt.qtbot import QtBot

from secretariat.features.accounts_tab.transaction_routes import AccountListRoute
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.committees.ui.shared.mandates_page import MandatesPage
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.kit.side_panel_form import ListWithSidePanel
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.basic_controls import column, label, wrap_layout
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.inspector_panel import Inspector
from tests.helpers.ui.book_driver import show_book
from tests.helpers.ui.windows import settle


def test_a_list_and_its_inspector_are_not_styled_until_shown(qtbot: QtBot, app_theme: Theme) -> None:
    """Qt matches the style sheet again for each styled widget whenever one of its ancestors gets a parent."""
    content = label("Liste")
    pane = ListWithSidePanel(content, empty=EmptyState("list", "Vide"), record=Inspector())
    page = wrap_layout(column(pane))
    qtbot.addWidget(page)
    polished = Qt.WidgetAttribute.WA_WState_Polished
    assert [child.text() for child in page.findChildren(QLabel) if child.testAttribute(polished)] == []

    page.show()
    assert content.isVisible()


def test_lists_of_the_accounts_page_are_built_when_first_shown(demo_window: MainWindow) -> None:
    page = show_book(demo_window)
    assert page.findChildren(BookList) == [page.transactions]

    show_book(demo_window, AccountListRoute())
    assert len(page.findChildren(BookList)) == 2
    assert page.accounts.isVisible()
    assert page.accounts.rows == page.book.accounts != ()


@pytest.mark.parametrize("key", ["committees", "volunteering"])
def test_the_editors_beside_mandates_are_built_when_first_opened(demo_window: MainWindow, key: str) -> None:
    demo_window.show_page(key)
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, MandatesPage)
    assert page.findChildren(FormPanel) == []

    page.table.edit_requested.emit(page.model.shown_rows()[0])
    assert page.findChildren(FormPanel) == [page.mandate_editor]
    assert page.mandate_editor.isVisible()
