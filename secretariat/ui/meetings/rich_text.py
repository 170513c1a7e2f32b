"""A text editor that offers only what Markdown keeps: bold, italic, lists, tables."""

from __future__ import annotations

import re

from PySide6.QtCore import QEvent, QMimeData, Qt, QUrl
from PySide6.QtGui import (
    QFont,
    QImage,
    QKeyEvent,
    QKeySequence,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
)
from PySide6.QtWidgets import QTextEdit, QWidget

from secretariat.meetings.writing.rules.joining import paragraphs
from secretariat.ui.meetings.minutes_markdown import BULLET, Grid, read
from secretariat.ui.meetings.minutes_pen import Pen, block_format, char_format, list_format

# What looks like a web page in a text is text.
_GITHUB = QTextDocument.MarkdownFeature.MarkdownDialectGitHub | QTextDocument.MarkdownFeature.MarkdownNoHTML
_PICTURE = "\ufffc"
_BEGINS_LIST = re.compile(r"-|1\.")
_BOLD, _ITALIC = (Qt.Key.Key_G, Qt.Key.Key_B), (Qt.Key.Key_I,)
ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class RichText(QTextEdit):
    """Ctrl+G or Ctrl+B is bold, « - » begins a list; what is pasted loses what Markdown cannot say."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setTabChangesFocus(True)

    def toggle_bold(self) -> None:
        made = QTextCharFormat()
        made.setFontWeight(QFont.Weight.Normal if self.fontWeight() >= QFont.Weight.DemiBold else QFont.Weight.DemiBold)
        self.mark(made)

    def toggle_italic(self) -> None:
        made = QTextCharFormat()
        made.setFontItalic(not self.fontItalic())
        self.mark(made)

    def mark(self, face: QTextCharFormat) -> None:
        """Give a face to what is selected, or to what is typed next."""
        self.mergeCurrentCharFormat(face)

    def toggle_list(self) -> None:
        """Make the paragraphs a list, or plain again."""
        cursor = self.textCursor()
        if cursor.currentTable() is not None:
            return
        if cursor.currentList() is None:
            cursor.createList(list_format(BULLET))
        else:
            shape = QTextBlockFormat()
            shape.setObjectIndex(-1)
            cursor.mergeBlockFormat(shape)

    def insert_table(self, rows: int = 3, columns: int = 3) -> None:
        """Put an empty table, whose first row is the header, below the paragraph."""
        cursor = self.textCursor()
        if cursor.currentTable() is None:
            cursor.clearSelection()
            cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
            first = cursor.position() + 1
            cursor.beginEditBlock()
            Pen(cursor).write(Grid((((),) * columns,) * rows, (False,) * columns))
            cursor.setBlockFormat(block_format())
            cursor.endEditBlock()
            cursor.setPosition(first)
            self.setTextCursor(cursor)

    def insertFromMimeData(self, source: QMimeData) -> None:
        """Paste without colours, fonts and pictures."""
        cursor = self.textCursor()
        if not source.hasHtml() or cursor.currentTable() is not None:
            self.insertPlainText(source.text().replace(_PICTURE, ""))
            return
        clean = QTextDocument(self)  # which asks its parent for what a page names
        clean.setHtml(source.html())
        while not (picture := clean.find(_PICTURE)).isNull():
            picture.removeSelectedText()
        cursor.beginEditBlock()
        cursor.removeSelectedText()
        pen, plain = Pen(cursor), source.text()
        if plain[:1] == " ":  # which Markdown drops
            cursor.insertText(" ")
        for paragraph in paragraphs(clean.toMarkdown(_GITHUB)):
            for part in read(paragraph):
                pen.write(part)
        if plain[-1:] == " ":
            cursor.insertText(" ")
        cursor.endEditBlock()
        self.setTextCursor(cursor)
        clean.deleteLater()

    def loadResource(self, _kind: int, _name: QUrl | str) -> QImage:
        """Load nothing, whatever a text names: a path may lead to another computer."""
        return QImage()

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QKeyEvent) and not self.isReadOnly():
            if event.type() == QEvent.Type.ShortcutOverride and _is_control(event, (*_BOLD, *_ITALIC)):
                event.accept()
                return True
            is_tab = event.type() == QEvent.Type.KeyPress and event.key() == Qt.Key.Key_Tab
            if is_tab and (cursor := self.textCursor()).movePosition(QTextCursor.MoveOperation.NextCell):
                self.setTextCursor(cursor)
                return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            event.ignore()
        elif self.isReadOnly():
            super().keyPressEvent(event)
        elif _is_control(event, _BOLD) or event.matches(QKeySequence.StandardKey.Bold):
            self.toggle_bold()
        elif _is_control(event, _ITALIC):
            self.toggle_italic()
        elif not (event.text() == " " and self._begin_list()) and not (event.key() in ENTER and self._go_below()):
            super().keyPressEvent(event)

    def _begin_list(self) -> bool:
        cursor = self.textCursor()
        typed = cursor.block().text()[: cursor.positionInBlock()]
        if not _BEGINS_LIST.fullmatch(typed) or cursor.currentList() or cursor.currentTable() or cursor.hasSelection():
            return False
        cursor.beginEditBlock()
        cursor.movePosition(QTextCursor.MoveOperation.StartOfBlock, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        cursor.createList(list_format(BULLET if typed == "-" else 1))
        cursor.endEditBlock()
        return True

    def _go_below(self) -> bool:
        """Entrée: plain text follows a heading and a bold word; in a table, the row below, or a new one."""
        cursor = self.textCursor()
        table = cursor.currentTable()
        if table is not None:
            cell = table.cellAt(cursor)
            row, column = cell.row() + 1, cell.column()
            if row == table.rows():
                table.appendRows(1)
            self.setTextCursor(table.cellAt(row, column).lastCursorPosition())
            return True
        if cursor.currentList() is not None or cursor.hasSelection() or not cursor.atBlockEnd():
            return False
        cursor.insertBlock(block_format(), char_format())
        self.setTextCursor(cursor)
        return True


def _is_control(event: QKeyEvent, keys: tuple[Qt.Key, ...]) -> bool:
    return event.key() in keys and event.modifiers() == Qt.KeyboardModifier.ControlModifier
