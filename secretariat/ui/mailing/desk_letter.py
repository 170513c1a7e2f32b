"""The text of an e-mail as its reader gets it, in the type and colours of the program."""

from __future__ import annotations

import re
from math import ceil

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import (
    QImage,
    QKeyEvent,
    QMouseEvent,
    QResizeEvent,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
    QTextFrameFormat,
    QTextLength,
    QTextOption,
    QTextTableFormat,
)
from PySide6.QtWidgets import QFrame, QSizePolicy, QTextBrowser

from secretariat.base.i18n import _
from secretariat.documents.letter_parts import Coupon, Image, Letter, Link, News, Part, Points, Settling, Table, Words
from secretariat.ui import theme

_LINE = 130  # per cent
_WIDEST = 480
_GAP, _INDENT, _LABEL, _DAY = 10, 28, 144, 100
_BOLD = re.compile(r"<b>(.*?)</b>", re.S)
_SCROLLING = (Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_PageUp, Qt.Key.Key_PageDown)
_NARROW, _FEW = 420, 3  # pixels, and the columns that fit into them


class LetterText(QTextBrowser):
    """As high as its text; it can be selected and copied. ``clicked`` where nothing was selected by it."""

    clicked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._letter: Letter | None = None
        self._is_narrow = False
        self.setProperty("bare", True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setOpenLinks(False)
        self.setAccessibleName(_("Text of the message"))
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.document().setDocumentMargin(0)
        theme.current().changed.connect(self._write)

    def show_letter(self, letter: Letter) -> None:
        """Show another text."""
        self._letter = letter
        self._write()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        if event.button() == Qt.MouseButton.LeftButton and not self.textCursor().hasSelection():
            self.clicked.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """The arrows are for what it is scrolled in."""
        if event.key() in _SCROLLING and not event.modifiers():
            event.ignore()
        else:
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if self._is_narrow != (self.width() < _NARROW):
            self._is_narrow = not self._is_narrow
            self._write()
        self._grow()

    def _grow(self) -> None:
        self.setFixedHeight(max(20, ceil(self.document().size().height()) + 2))

    def _write(self) -> None:
        if self._letter is None:
            return
        self.clear()
        cursor = QTextCursor(self.document())
        above, coupons = self._letter.apart()
        for part in above:
            self._add(cursor, part)
        for signatory in self._letter.signatories:
            self._line(cursor, signatory.name, strong=True, gap=0)
            self._line(cursor, signatory.role)
        for coupon in coupons:
            self._add(cursor, coupon)
        self._grow()

    def _add(self, cursor: QTextCursor, part: Part) -> None:
        if isinstance(part, Words):
            for paragraph in part.paragraphs:
                self._line(cursor, paragraph)
        elif isinstance(part, Points):
            self._line(cursor, part.title, strong=True, gap=2)
            for number, point in enumerate(part.points, start=1):
                is_last = number == len(part.points)
                self._line(cursor, f"{number}.\t{point.title}", gap=_GAP if is_last else 0, indent=_INDENT)
        elif isinstance(part, Table) and self._is_narrow and len(part.titles) > _FEW:  # its words would break
            for cells in (*part.rows, *filter(None, [part.total])):
                lines = tuple(filter(all, zip(part.titles[1:], cells[1:], strict=True)))
                self._add(cursor, Settling(title=cells[0], lines=lines))
        elif isinstance(part, Table):
            rows = [part.titles, *part.rows, *((part.total,) if part.total else ())]
            self._table(cursor, rows, part.figures, has_total=bool(part.total))
        elif isinstance(part, Settling):
            self._line(cursor, part.title, strong=True, gap=2)
            for name, value in part.lines:
                self._line(cursor, f"{name}\t<b>{value}</b>", gap=0, indent=_LABEL)
            self._line(cursor, "", gap=0)
        elif isinstance(part, Link):
            self._line(cursor, part.words, gap=0)
            self._line(cursor, part.address)
        elif isinstance(part, News):
            self._news(cursor, part)
        elif isinstance(part, Image):
            self._line(cursor, "")
            picture = QImage.fromData(part.content)
            cursor.insertImage(picture.scaledToWidth(min(_WIDEST, picture.width())))
        elif isinstance(part, Coupon):
            self._line(cursor, part.title, strong=True, gap=2)
            for name in part.labels:
                self._line(cursor, f"{name} …", gap=0)
            self._line(cursor, part.return_text)

    def _news(self, cursor: QTextCursor, part: News) -> None:
        if part.title:
            self._line(cursor, part.title, strong=True, gap=2)
        for rank, item in enumerate(part.items, start=1):
            goes_on = item.detail or (item.day and rank < len(part.items))
            _begin_line(cursor, gap=0 if goes_on else _GAP, indent=_DAY if item.day and item.text else 0)
            if item.day:
                cursor.insertText(item.day + ("\t" if item.text else " "), _style(token="text2"))
            for at, (words, address) in enumerate(item.pieces):
                token = "accent_text" if address else "ok" if words == item.note else "text"
                cursor.insertText(" · " if at else "", _style(token="text2"))
                cursor.insertText(words, _style(token=token, strong=bool(item.detail)))
            if item.detail:
                _begin_line(cursor, gap=_GAP)
                cursor.insertText(item.detail, _style(token="text2"))

    def _line(self, cursor: QTextCursor, text: str, *, strong: bool = False, gap: int = _GAP, indent: int = 0) -> None:
        """One paragraph, « <b>…</b> » bold."""
        _begin_line(cursor, gap=gap, indent=indent)
        for rank, piece in enumerate(_BOLD.split(text)):
            if piece:
                cursor.insertText(piece, _style(strong=strong or bool(rank % 2)))

    def _table(
        self, cursor: QTextCursor, rows: list[tuple[str, ...]], figures: frozenset[int], *, has_total: bool
    ) -> None:
        form = QTextTableFormat()
        form.setWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
        form.setBorder(0)
        form.setBorderStyle(QTextFrameFormat.BorderStyle.BorderStyle_None)
        form.setCellPadding(3)
        form.setCellSpacing(0)
        form.setBottomMargin(_GAP)
        table = cursor.insertTable(len(rows), len(rows[0]), form)
        for line, texts in enumerate(rows):
            for at, text in enumerate(texts):
                cell = table.cellAt(line, at).firstCursorPosition()
                block = QTextBlockFormat()
                block.setAlignment(Qt.AlignmentFlag.AlignRight if at in figures else Qt.AlignmentFlag.AlignLeft)
                cell.setBlockFormat(block)
                is_total = has_total and line == len(rows) - 1
                cell.insertText(text, _style(strong=is_total, token="text" if line else "text2"))
        cursor.movePosition(QTextCursor.MoveOperation.End)


def _begin_line(cursor: QTextCursor, *, gap: int, indent: int = 0) -> None:
    """Begin a paragraph; with an indent, its second lines stand below the text after the tab."""
    block = QTextBlockFormat()
    block.setLineHeight(_LINE, int(QTextBlockFormat.LineHeightTypes.ProportionalHeight.value))
    block.setBottomMargin(gap)
    if indent:
        block.setLeftMargin(indent)
        block.setTextIndent(-indent)
        block.setTabPositions([QTextOption.Tab(indent, QTextOption.TabType.LeftTab)])
    if cursor.position():
        cursor.insertBlock(block)
    else:
        cursor.setBlockFormat(block)


def _style(*, strong: bool = False, token: str = "text") -> QTextCharFormat:
    look = theme.current()
    made = QTextCharFormat()
    made.setFont(look.font("bodyb" if strong else "body"))
    made.setForeground(look.color(token))
    return made
