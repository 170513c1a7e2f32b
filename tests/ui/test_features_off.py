"""Check that with every optional feature switched off, no screen, menu, help page or search result mentions one."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

import pytest
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QAbstractButton, QComboBox, QDialog, QLabel, QLineEdit, QMenu, QTableView, QWidget
from sqlalchemy import select

from secretariat.core.registry import find_feature, list_optional_features
from secretariat.core.routes import NewEventRoute, NewMemberRoute
from secretariat.db.model_base import Base
from secretariat.features.meetings.routes import NewMeetingRoute
from secretariat.hookspecs.window import PAGES
from secretariat.ui.shell.help_and_about_dialogs import PAGES as HELP_PAGES
from secretariat.ui.shell.help_and_about_dialogs import read_help_page
from secretariat.ui.shell.main_window import MainWindow
from secretariat.ui.shell.settings.dialog import list_sections
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.table_view import RowTableView
from tests.helpers.ui.screens import SCREENS, get_app, show
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home

MENTION = re.compile(
    r"relevés?\b|rapproch|\bfactures?\b|\bavoirs\b|subvention|financement|labellis|\bchartes?\b|\bpresse\b|communiqué"
    r"|lettre d’information|lettre de la semaine|commission|bénévol|adhérents liés|votants liés|vot\w+ en ligne"
    r"|sur (un )?téléphone|ouvrir la porte",
    re.IGNORECASE,
)
ALLOWED = re.compile(
    r"Fonctionnalité «.*» désactivée"  # the switches themselves, among the latest changes
    r"|Vote en ligne ou par correspondance"  # a question about the statutes, which decides what convocations say
    r"|^(Retirer «\s)?Commission\b(\s»)?$"  # the kind of some of the demonstration's events
)
QUERIES = "banque relevé facture subvention projet charte presse lettre commission bénévolat liés vote téléphone"


@pytest.fixture
def all_off(opened: MainWindow) -> MainWindow:
    for feature in list_optional_features():
        get_app(opened).association.set_feature_enabled(feature.name, False)
    settle(opened)
    return opened


def find_mentions(window: MainWindow, texts: Iterable[tuple[str, str]]) -> list[str]:
    """Return the (place, text) pairs that mention a feature, apart from what users typed in always-on features."""
    typed: set[str] = set()
    with get_app(window).store.read() as unit:
        for mapper in Base.registry.mappers:
            if (feature := find_feature(mapper.class_.__module__)) is not None and not feature.is_optional:
                for row in unit.session.execute(select(mapper.local_table)):
                    typed |= {
                        value for value in row if isinstance(value, str) and " " in value and MENTION.search(value)
                    }
    mentions = {}
    for place, whole_text in texts:
        text = ALLOWED.sub("…", whole_text)
        for value in sorted(typed, key=len, reverse=True) if MENTION.search(text) else ():
            text = text.replace(value, "…")
        if MENTION.search(text):
            mentions.setdefault(text, f"{place}: {text[:200]}")
    return sorted(mentions.values())


def iter_menu_texts(menu: QMenu) -> Iterator[str]:
    menu.aboutToShow.emit()
    for action in filter(QAction.isVisible, menu.actions()):
        yield action.text().replace("&", "")
        if isinstance(submenu := action.menu(), QMenu):
            yield from iter_menu_texts(submenu)


def iter_texts(root: QWidget) -> Iterator[str]:
    """Yield the texts of the visible widgets, with their choices, hidden columns and context menus."""
    for widget in filter(QWidget.isVisible, root.findChildren(QWidget)):
        yield from (widget.toolTip(), widget.accessibleName(), widget.accessibleDescription())
        if isinstance(widget, ElidedLabel):
            yield widget.whole_text()
        elif isinstance(widget, QLineEdit):
            yield widget.placeholderText()
        elif isinstance(widget, QLabel | QAbstractButton):
            yield widget.text()
        elif isinstance(widget, QComboBox):
            yield from map(widget.itemText, range(widget.count()))
        elif isinstance(widget, QTableView):
            model = widget.model()
            for line in range(min(model.rowCount(), 60)):
                yield from (str(model.index(line, column).data() or "") for column in range(model.columnCount()))
        if isinstance(widget, RowTableView):
            yield from (column.title() for column in widget.rows_model().columns)


def iter_screen_texts(window: MainWindow) -> Iterator[str]:
    """Yield the texts of the window, then those shown for the first row of each table; close its dialogs."""
    settle(window)
    yield from iter_texts(window)
    for table in filter(QWidget.isVisible, window.current_page().findChildren(RowTableView)):
        table.selectRow(0)
        settle(window)
        yield from iter_texts(window)
        if rows := table.selected_rows():
            table.menu_requested.emit(table.pos(), rows)
            for menu in filter(QWidget.isVisible, window.findChildren(QMenu)):
                yield from iter_menu_texts(menu)
                menu.close()
    for dialog in filter(QWidget.isVisible, window.findChildren(QDialog)):
        dialog.close()


def iter_all_screens(window: MainWindow) -> Iterator[tuple[str, str]]:
    for page in PAGES.enabled(window.context.features):
        if page.tab is not None:
            window.show_page(page.key)
            yield from ((page.key, text) for text in iter_screen_texts(window))
    for name in sorted(SCREENS.keys() - {"bank", "features", "history"}):  # « bank » imports a statement
        SCREENS[name](window)
        yield from ((name, text) for text in iter_screen_texts(window))
    for route in (NewMemberRoute(), NewEventRoute(), NewMeetingRoute()):
        window.go_to(route)
        yield from ((repr(route), text) for text in iter_screen_texts(window))
    for section in list_sections(window, window.context):
        if section.key not in ("features", "history"):
            window.show_settings(section.key)
            yield from ((section.key, text) for text in iter_screen_texts(window))
    for menu in window.menuBar().findChildren(QMenu):
        yield from (("menu", text) for text in iter_menu_texts(menu))


def test_no_screen_or_menu_mentions_a_feature_that_is_off(all_off: MainWindow) -> None:
    assert not "\n".join(find_mentions(all_off, iter_all_screens(all_off)))


def test_the_same_reading_finds_a_feature_that_is_on(opened: MainWindow) -> None:
    show(opened, "subsidies")
    assert find_mentions(opened, (("subsidies", text) for text in iter_screen_texts(opened)))


def test_no_help_page_mentions_a_feature_that_is_off(all_off: MainWindow) -> None:
    pages = ((key, read_help_page(key, all_off.context.features)) for key, *_label_and_icon in HELP_PAGES)
    assert not "\n".join(find_mentions(all_off, ((key, line) for key, text in pages for line in text.splitlines())))


def test_no_search_result_mentions_a_feature_that_is_off(all_off: MainWindow) -> None:
    texts = []
    for query in QUERIES.split():
        all_off.find_everywhere(query)
        settle(all_off)
        palette = all_off.search_palette
        for section in palette.results_view.sections:
            texts += [(query, part.text) for item in section.hits for part in (item.title, item.detail)]
        palette.dismiss()
    texts = [(query, text) for query, text in texts if text != query]  # the offer to create a member of that name
    assert texts
    assert not "\n".join(find_mentions(all_off, texts))
