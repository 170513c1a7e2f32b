"""Provide a text editor limited to formatting that Markdown can store: bold, italic, lists and tables."""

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

from secretariat.features.meetings.minutes.rules.concurrent_edit_merge import split_paragraphs
from secretariat.features.meetings.ui.minutes.markdown import BULLET, MarkdownTable, parse_markdown_paragraph
from secretariat.features.meetings.ui.minutes.text_block_io import (
    MinutesBlockWriter,
    build_list_format,
    get_block_format,
    get_char_format,
)

# Treat anything that looks like HTML as plain text.
_MARKDOWN_FEATURES = QTextDocument.MarkdownFeature.MarkdownDialectGitHub | QTextDocument.MarkdownFeature.MarkdownNoHTML
_PICTURE = "\ufffc"
_BEGINS_LIST = re.compile(r"-|1\.")
_BOLD, _ITALIC = (Qt.Key.Key_G, Qt.Key.Key_B), (Qt.Key.Key_I,)
ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class RichTextEditor(QTextEdit):
    """Edit formatted text. Ctrl+G or Ctrl+B toggles bold and « - » starts a list.

    Pasted text loses the formatting that Markdown cannot store.
    """

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setTabChangesFocus(True)

    def toggle_bold(self) -> None:
        text_format = QTextCharFormat()
        text_format.setFontWeight(
            QFont.Weight.Normal if self.fontWeight() >= QFont.Weight.DemiBold else QFont.Weight.DemiBold
        )
        self.apply_format(text_format)

    def toggle_italic(self) -> None:
        text_format = QTextCharFormat()
        text_format.setFontItalic(not self.fontItalic())
        self.apply_format(text_format)

    def apply_format(self, text_format: QTextCharFormat) -> None:
        """Apply a character format to the selection, or to the text typed next."""
        self.mergeCurrentCharFormat(text_format)

    def toggle_list(self) -> None:
        """Turn the selected paragraphs into a bulleted list, or back into plain paragraphs."""
        cursor = self.textCursor()
        if cursor.currentTable() is not None:
            return
        if cursor.currentList() is None:
            cursor.createList(build_list_format(BULLET))
        else:
            paragraph_format = QTextBlockFormat()
            paragraph_format.setObjectIndex(-1)
            cursor.mergeBlockFormat(paragraph_format)

    def insert_table(self, rows: int = 3, columns: int = 3) -> None:
        """Insert an empty table with a header row below the current paragraph."""
        cursor = self.textCursor()
        if cursor.currentTable() is None:
            cursor.clearSelection()
            cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
            first = cursor.position() + 1
            cursor.beginEditBlock()
            MinutesBlockWriter(cursor).write(MarkdownTable((((),) * columns,) * rows, (False,) * columns))
            cursor.setBlockFormat(get_block_format())
            cursor.endEditBlock()
            cursor.setPosition(first)
            self.setTextCursor(cursor)

    def insertFromMimeData(self, source: QMimeData) -> None:
        """Paste without colours, fonts and pictures."""
        cursor = self.textCursor()
        if not source.hasHtml() or cursor.currentTable() is not None:
            self.insertPlainText(source.text().replace(_PICTURE, ""))
            return
        clean = QTextDocument(self)  # with this parent, resources go through loadResource()
        clean.setHtml(source.html())
        while not (picture := clean.find(_PICTURE)).isNull():
            picture.removeSelectedText()
        cursor.beginEditBlock()
        cursor.removeSelectedText()
        writer, plain = MinutesBlockWriter(cursor), source.text()
        if plain[:1] == " ":  # Markdown drops a leading space
            cursor.insertText(" ")
        for paragraph in split_paragraphs(clean.toMarkdown(_MARKDOWN_FEATURES)):
            for part in parse_markdown_paragraph(paragraph):
                writer.write(part)
        if plain[-1:] == " ":
            cursor.insertText(" ")
        cursor.endEditBlock()
        self.setTextCursor(cursor)
        clean.deleteLater()

    def loadResource(self, _kind: int, _name: QUrl | str) -> QImage:
        """Refuse to load any resource named in the text, because a path may point to another computer."""
        return QImage()

    def event(self, event: QEvent) -> bool:
        """Claim the bold and italic shortcuts, and move to the next table cell on Tab."""
        if isinstance(event, QKeyEvent) and not self.isReadOnly():
            if event.type() == QEvent.Type.ShortcutOverride and _is_ctrl_shortcut(event, (*_BOLD, *_ITALIC)):
                event.accept()
                return True
            is_tab = event.type() == QEvent.Type.KeyPress and event.key() == Qt.Key.Key_Tab
            if is_tab and (cursor := self.textCursor()).movePosition(QTextCursor.MoveOperation.NextCell):
                self.setTextCursor(cursor)
                return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle the bold, italic and list keys, and leave Escape to the parent."""
        if event.key() == Qt.Key.Key_Escape:
            event.ignore()
        elif self.isReadOnly():
            super().keyPressEvent(event)
        elif _is_ctrl_shortcut(event, _BOLD) or event.matches(QKeySequence.StandardKey.Bold):
            self.toggle_bold()
        elif _is_ctrl_shortcut(event, _ITALIC):
            self.toggle_italic()
        elif not (event.text() == " " and self._begin_list()) and not (event.key() in ENTER and self._handle_enter()):
            super().keyPressEvent(event)

    def _begin_list(self) -> bool:
        cursor = self.textCursor()
        typed = cursor.block().text()[: cursor.positionInBlock()]
        if not _BEGINS_LIST.fullmatch(typed) or cursor.currentList() or cursor.currentTable() or cursor.hasSelection():
            return False
        cursor.beginEditBlock()
        cursor.movePosition(QTextCursor.MoveOperation.StartOfBlock, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        cursor.createList(build_list_format(BULLET if typed == "-" else 1))
        cursor.endEditBlock()
        return True

    def _handle_enter(self) -> bool:
        """Start an unformatted paragraph or, in a table, move to the next row, adding one if needed.

        Return False to leave the key to Qt.
        """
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
        cursor.insertBlock(get_block_format(), get_char_format())
        self.setTextCursor(cursor)
        return True


def _is_ctrl_shortcut(event: QKeyEvent, keys: tuple[Qt.Key, ...]) -> bool:
    return event.key() in keys and event.modifiers() == Qt.KeyboardModifier.ControlModifier
