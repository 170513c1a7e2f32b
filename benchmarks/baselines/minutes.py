"""The editor that minutes had before: their plain text in one QTextEdit, read and written by Qt's own Markdown."""

from __future__ import annotations

from PySide6.QtGui import QFont, QTextCharFormat, QTextCursor, QTextDocument
from PySide6.QtWidgets import QTextEdit

_GITHUB = QTextDocument.MarkdownFeature.MarkdownDialectGitHub | QTextDocument.MarkdownFeature.MarkdownNoHTML
_SIZES = {1: 18, 2: 15, 3: 13}


class FormerEditor(QTextEdit):
    """No facts, no hours, no plan: all is text that can be typed over."""

    def set_markdown(self, text: str) -> None:
        self.document().setDocumentMargin(24)
        self.document().setMarkdown(text, _GITHUB)
        block = self.document().begin()
        while block.isValid():
            cursor, spacing = QTextCursor(block), block.blockFormat()
            level = spacing.headingLevel()
            spacing.setBottomMargin(6)
            spacing.setTopMargin(10 if level else 0)
            cursor.setBlockFormat(spacing)
            if level:
                face = QTextCharFormat()
                face.setFontWeight(QFont.Weight.DemiBold)
                face.setProperty(QTextCharFormat.Property.FontPixelSize, _SIZES.get(level, 13))
                cursor.select(QTextCursor.SelectionType.BlockUnderCursor)
                cursor.mergeCharFormat(face)
            block = block.next()
        self.document().clearUndoRedoStacks()

    def markdown(self) -> str:
        return self.document().toMarkdown(_GITHUB)
