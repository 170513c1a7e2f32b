"""What people typed is shown as they typed it, never as a web page, and nothing that it names is loaded."""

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

import secretariat.ui
import secretariat.ui.mailing.desk_letter
import secretariat.ui.menus
from secretariat import bootstrap
from secretariat.base.settings import Settings
from secretariat.store.base import Record
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.minutes_text import MinutesText
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.plain import PlainMenu
from tests.helpers.discovery import (
    find_modules,
)
from tests.ui.screens import SCREENS, bring_statement
from tests.ui.test_screens import WALKS, put_away
from tests.ui.windows import settle

MARKUP = '<img src="{picture}"> <b> & '
# Every text of every table is taken for typed, those to come too, but what the program reads back.
READ_BACK = re.compile(
    r"(journal_\w+|counter|statute_parameter|seal|signed_paper)\.\w+|meeting\.reference"
    r"|\w+\.(\w*(digest|key|kind|_ids|_table)|time_zone|currency|country|territory|departements?|media_type|fraction"
    r"|email|address|phone|iban|bic|siret|rna|ape|postcode|number|uid|seat|written_in|paper|layout)"
)


@pytest.fixture(scope="session")
def picture(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A picture that would be seen if it were loaded."""
    file = tmp_path_factory.mktemp("picture") / "x.png"
    image = QImage(90, 90, QImage.Format.Format_RGB32)
    image.fill(0xFF0000)
    assert image.save(str(file))
    return file


@pytest.fixture(scope="session")
def demonstration(demonstration: Path, picture: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The demonstration with markup in everything that people typed."""
    file = tmp_path_factory.mktemp("markup") / "demo.secretariat"
    file.write_bytes(demonstration.read_bytes())
    app = bootstrap.open_association(str(file), Settings(actor="Camille Morel"))
    with closing(app.store):
        bring_statement(app)
    with closing(sqlite3.connect(file)) as connection, connection:
        for column in (each for table in Record.metadata.tables.values() for each in table.columns):
            if type(column.type) in (String, Text) and not READ_BACK.fullmatch(str(column)):
                name = f'"{column.name}"'
                connection.execute(
                    f"UPDATE \"{column.table.name}\" SET {name} = ? || {name} WHERE {name} <> ''",
                    (MARKUP.format(picture=picture),),
                )
    return file


def is_plain(label: QLabel) -> bool:
    """Whether a label shows its text as it is, now and whatever it is given next."""
    return label.textFormat().name == "PlainText" and not label.findChildren(QTextDocument)


def tips(widget: QWidget) -> Iterator[QLabel]:
    """The tooltips of a widget, and those of the first lines of a list."""
    if widget.toolTip():
        yield from hovered(widget, QPoint(1, 1))
    if isinstance(widget, QAbstractItemView) and widget.model() is not None:
        model = widget.model()
        for row in range(min(2, model.rowCount())):
            for column in range(1 if isinstance(model, QAbstractListModel) else model.columnCount()):
                index = model.index(row, column)
                if not widget.visualRect(index).isEmpty():
                    yield from hovered(widget.viewport(), widget.visualRect(index).center())


def hovered(widget: QWidget, place: QPoint) -> Iterator[QLabel]:
    QApplication.sendEvent(widget, QHelpEvent(QEvent.Type.ToolTip, place, widget.mapToGlobal(place)))
    if QToolTip.isVisible():
        yield from (
            each  # type: ignore[misc]
            for each in QApplication.topLevelWidgets()
            if each.metaObject().className() == "QTipLabel" and each.isVisible()
        )


def shown_in(widget: QWidget) -> Iterator[QWidget]:
    """Without a look into the pages that are hidden, nor at the last tooltip, which the next one deletes."""
    if widget.isVisible() and not widget.inherits("QTipLabel"):
        yield widget
        for child in widget.children():
            if isinstance(child, QWidget) and not child.isWindow():
                yield from shown_in(child)


def places(window: MainWindow) -> Iterator[None]:
    for way in SCREENS.values():
        way(window)
        yield
        put_away()


@pytest.mark.leaves_home
@pytest.mark.parametrize("part", [*WALKS, places])
def test_markup_in_what_people_typed_is_shown_as_text(
    opened: MainWindow, part: Callable[[MainWindow], Iterator[None]]
) -> None:
    """WINDOW-06."""
    seen = 0
    for _shown in part(opened):
        settle(opened)
        for widget in [each for window in QApplication.topLevelWidgets() for each in shown_in(window)]:
            if isinstance(widget, QLabel):
                assert is_plain(widget), widget.text()
                seen += "<img" in widget.text()
            if isinstance(widget, (QPushButton, QCheckBox, QRadioButton)):
                # Qt's own text, where a single « & » is the mark of a key.
                assert "&" not in QAbstractButton.text(widget).replace("&&", ""), widget.text()
            if isinstance(widget, QTextEdit):
                assert not has_picture(widget.document())
            for tip in tips(widget):
                assert is_plain(tip), tip.text()
                seen += "<img" in tip.text()
    put_away()
    assert seen, "no markup was shown at all"


def has_picture(document: QTextDocument) -> bool:
    at = document.find("\ufffc")
    while not at.isNull():
        if at.charFormat().isImageFormat():
            return True
        at = document.find("\ufffc", at)
    return False


def test_a_pasted_page_brings_its_words_and_nothing_that_it_names(look: object, picture: Path) -> None:
    """WINDOW-06."""
    text = MinutesText()
    text.show_text(f"![x]({picture}) <img src='{picture}'>", (), ("Titre", "Jour"), is_locked=False)
    assert f"<img src='{picture}'>" in text.toPlainText()
    found = text.document().resource(QTextDocument.ResourceType.ImageResource.value, QUrl(str(picture)))
    assert isinstance(found, QImage)
    assert found.isNull()
    page = QMimeData()
    head = f'<head><link rel="stylesheet" href="{picture}"></head>'
    page.setHtml(f'{head}Dit par <b>Claire</b><img src="{picture}"> hier')
    text.selectAll()
    text.insertFromMimeData(page)
    assert text.body().strip() == "Dit par **Claire** hier"


@pytest.mark.usefixtures("qtbot")
def test_an_ampersand_in_a_name_is_a_letter() -> None:
    name = "Abeille & Fils"
    made, menu = button(name), PlainMenu()
    for shown in (name, f"{name} & Cie"):
        made.setText(shown)
        assert made.text() == shown
        assert QAbstractButton.text(made) == shown.replace("&", "&&"), "Qt underlines nothing"
    assert menu.addAction(name).text() == "Abeille && Fils"
    assert menu.addAction(name, menu.close).text() == "Abeille && Fils"


def test_every_menu_shows_names_as_they_are() -> None:
    """Only the menu bar marks keys."""
    assert find_modules(r"\bQMenu\(", secretariat.ui) == {secretariat.ui.menus}


def test_no_screen_writes_markup_that_would_be_shown_as_it_is() -> None:
    """What is painted makes its own tooltips, where the pointer of a walk does not come."""
    markup = re.compile(r"</(qt|html|p|b|i|span|nobr)>|<br\b|html(\.| import )escape")
    assert find_modules(markup, secretariat.ui) == {secretariat.ui.mailing.desk_letter}, (
        "which reads its own marks of bold"
    )
