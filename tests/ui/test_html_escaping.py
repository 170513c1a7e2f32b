"""Test that markup typed by users is shown as plain text, and that nothing it refers to is loaded."""

from __future__ import annotations

import re
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest
from PySide6.QtCore import QAbstractListModel, QEvent, QMimeData, QPoint, QUrl
from PySide6.QtGui import QHelpEvent, QImage, QTextDocument
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QApplication,
    QCheckBox,
    QLabel,
    QPushButton,
    QRadioButton,
    QTextEdit,
    QToolTip,
    QWidget,
)
from sqlalchemy import String, Text

import secretariat.shell.ui.help_reader
import secretariat.shell.ui.main_window_menus
import secretariat.shell.ui.missing_actions_dialog
import secretariat.ui
from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.db.model_base import Record
from secretariat.features.meetings.ui.minutes.passages import Passages
from secretariat.features.meetings.ui.minutes.text_edit import MinutesTextEdit
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.elided_label import ElidedLabel
from tests.helpers.discovery import (
    UI,
    find_modules,
)
from tests.helpers.ui.screens import SCREENS, ensure_bank_statement
from tests.helpers.ui.screens_steps import WALKS, put_away
from tests.helpers.ui.windows import settle

MARKUP = '<img src="{picture}"> <b> & '
# Markup is added to every text column, except those whose values the program interprets.
INTERPRETED_COLUMN = re.compile(
    r"(journal_\w+|counter|statute_parameter|seal|signed_document)\.\w+|meeting\.reference"
    r"|\w+\.(\w*(digest|key|kind|_ids|_table)|time_zone|currency|country|territory|departements?|media_type|fraction"
    r"|email|address|phone|iban|bic|siret|rna|ape|postcode|number|uid|seat|workstation|written_in|paper|layout|colour)"
)


@pytest.fixture(scope="session")
def picture(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Write a red image that is easy to detect if rendered."""
    file = tmp_path_factory.mktemp("picture") / "x.png"
    image = QImage(90, 90, QImage.Format.Format_RGB32)
    image.fill(0xFF0000)
    assert image.save(str(file))
    return file


@pytest.fixture(scope="module")
def demonstration(demonstration: Path, picture: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Copy the demo association and prefix its free-text values with markup."""
    file = tmp_path_factory.mktemp("markup") / "demo.secretariat"
    file.write_bytes(demonstration.read_bytes())
    app = bootstrap.open_association(str(file), Settings(actor="Camille Morel"))
    with closing(app.store):
        ensure_bank_statement(app)

    with closing(sqlite3.connect(file)) as connection, connection:
        for column in (column for table in Record.metadata.tables.values() for column in table.columns):
            if type(column.type) in (String, Text) and not INTERPRETED_COLUMN.fullmatch(str(column)):
                name = f'"{column.name}"'
                connection.execute(
                    f"UPDATE \"{column.table.name}\" SET {name} = ? || {name} WHERE {name} <> ''",
                    (MARKUP.format(picture=picture),),
                )
    return file


def is_plain(label: QLabel) -> bool:
    """Return whether a label shows its current and future texts as plain text."""
    return label.textFormat().name == "PlainText" and not label.findChildren(QTextDocument)


def iter_tooltips(widget: QWidget) -> Iterator[QLabel]:
    """Yield the tooltips of a widget and, for an item view, of its first two rows."""
    if widget.toolTip():
        yield from iter_tooltip_at(widget, QPoint(1, 1))
    if isinstance(widget, QAbstractItemView) and widget.model() is not None:
        model = widget.model()
        for row in range(min(2, model.rowCount())):
            for column in range(1 if isinstance(model, QAbstractListModel) else model.columnCount()):
                index = model.index(row, column)
                if not widget.visualRect(index).isEmpty():
                    yield from iter_tooltip_at(widget.viewport(), widget.visualRect(index).center())


def iter_tooltip_at(widget: QWidget, point: QPoint) -> Iterator[QLabel]:
    QApplication.sendEvent(widget, QHelpEvent(QEvent.Type.ToolTip, point, widget.mapToGlobal(point)))
    if QToolTip.isVisible():
        yield from (
            widget  # type: ignore[misc]
            for widget in QApplication.topLevelWidgets()
            if widget.metaObject().className() == "QTipLabel" and widget.isVisible()
        )


def iter_visible_widgets(widget: QWidget) -> Iterator[QWidget]:
    """Yield a widget and its visible descendants, except the last tooltip, which the next one deletes."""
    if widget.isVisible() and not widget.inherits("QTipLabel"):
        yield widget
        for child in widget.children():
            if isinstance(child, QWidget) and not child.isWindow():
                yield from iter_visible_widgets(child)


def visit_screens(window: MainWindow) -> Iterator[None]:
    for show_screen in SCREENS.values():
        show_screen(window)
        yield
        put_away()


@pytest.mark.leaves_home
@pytest.mark.parametrize("walk", [*WALKS, visit_screens])
def test_markup_in_what_people_typed_is_shown_as_text(
    demo_window: MainWindow, walk: Callable[[MainWindow], Iterator[None]]
) -> None:
    markup_count = 0
    for _shown in walk(demo_window):
        settle(demo_window)
        for widget in [widget for window in QApplication.topLevelWidgets() for widget in iter_visible_widgets(window)]:
            if isinstance(widget, QLabel):
                assert is_plain(widget), widget.text()
                markup_count += "<img" in widget.text()
            if isinstance(widget, (QPushButton, QCheckBox, QRadioButton)):
                # In Qt's own text, a single « & » marks a shortcut key.
                assert "&" not in QAbstractButton.text(widget).replace("&&", ""), widget.text()
            if isinstance(widget, QTextEdit):
                assert not has_picture(widget.document())
            for tip in iter_tooltips(widget):
                assert is_plain(tip), tip.text()
                markup_count += "<img" in tip.text()

    put_away()
    assert markup_count, "no markup was shown at all"


def test_the_tooltip_of_a_shortened_label_is_plain_text(app_theme: object, picture: Path) -> None:
    text = MARKUP.format(picture=picture)
    shortened = ElidedLabel(text)
    shortened.resize(40, 20)
    shortened.show()
    for _hover in range(2):  # Qt creates the tooltip, then reuses it
        (tip,) = iter_tooltips(shortened)
        assert tip.text() == text
        assert is_plain(tip)
        assert tip.height() < 90  # the height of the picture
    shortened.close()


def has_picture(document: QTextDocument) -> bool:
    cursor = document.find("\ufffc")
    while not cursor.isNull():
        if cursor.charFormat().isImageFormat():
            return True
        cursor = document.find("\ufffc", cursor)
    return False


def test_minutes_editor_loads_no_image_from_typed_markup(app_theme: object, picture: Path) -> None:
    text = MinutesTextEdit()
    text.show_text(f"![x]({picture}) <img src='{picture}'>", Passages(), is_locked=False)
    assert f"<img src='{picture}'>" in text.toPlainText()
    resource = text.document().resource(QTextDocument.ResourceType.ImageResource.value, QUrl(str(picture)))
    assert isinstance(resource, QImage)
    assert resource.isNull()


def test_minutes_editor_keeps_only_the_text_of_pasted_markup(app_theme: object, picture: Path) -> None:
    text = MinutesTextEdit()
    text.show_text("Texte", Passages(), is_locked=False)

    page = QMimeData()
    head = f'<head><link rel="stylesheet" href="{picture}"></head>'
    page.setHtml(f'{head}Dit par <b>Claire</b><img src="{picture}"> hier')
    text.selectAll()
    text.insertFromMimeData(page)
    assert text.body().strip() == "Dit par **Claire** hier"


@pytest.mark.usefixtures("qtbot")
def test_ampersand_in_a_button_or_menu_text_is_not_a_shortcut_mark() -> None:
    name = "Abeille & Fils"
    push_button = button(name)
    menu = PlainMenu()
    for shown in (name, f"{name} & Cie"):
        push_button.setText(shown)
        assert push_button.text() == shown
        assert QAbstractButton.text(push_button) == shown.replace("&", "&&"), "Qt underlines nothing"

    assert menu.addAction(name).text() == "Abeille && Fils"
    assert menu.addAction(name, menu.close).text() == "Abeille && Fils"


def test_only_the_menu_bar_uses_a_plain_qmenu() -> None:
    """``PlainMenu`` escapes ampersands; only the menu bar uses them to mark shortcut keys."""
    assert find_modules(r"\bQMenu\(", UI) == {secretariat.shell.ui.main_window_menus}


def test_only_the_listed_screens_write_html() -> None:
    """Painted widgets build their own tooltips, which the walk through the screens does not reach."""
    markup = re.compile(r"</(qt|html|p|b|i|span|nobr)>|<br\b|html(\.| import )escape")
    assert find_modules(markup, UI) == {
        secretariat.shell.ui.help_reader,  # gives the guide to a browser of HTML
        secretariat.shell.ui.missing_actions_dialog,  # gives escaped text to a browser of HTML
    }
