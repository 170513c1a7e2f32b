"""Show the content of a letter as the body of an e-mail."""

from __future__ import annotations

from collections.abc import Sequence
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

from secretariat.core.i18n import _
from secretariat.core.rich_text import LINE_BREAK, MarkdownLine, MarkdownPart, MarkdownRun, get_picture, get_shown_text
from secretariat.core.text_pictures import fit_picture
from secretariat.pdf.letter_content import (
    Letter,
    LetterLink,
    LetterList,
    LetterParagraphs,
    LetterPart,
    LetterTable,
    PaymentInstructions,
    ReplyCoupon,
    ReplyLink,
)
from secretariat.ui import theme
from secretariat.ui.widgets.rich_text_blocks import RichTextWriter, get_block_format

_GAP = 10
_INDENT = 28
_LABEL_WIDTH = 144
_SCROLL_KEYS = (Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_PageUp, Qt.Key.Key_PageDown)
_NARROW_WIDTH = 420
_MAX_NARROW_COLUMNS = 3


class EmailBodyView(QTextBrowser):
    """Show selectable e-mail text at its full height; emit ``clicked`` for a click that selects nothing."""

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
        self.document().setIndentWidth(theme.current().px(22))
        theme.current().changed.connect(self._render)

    def show_letter(self, letter: Letter) -> None:
        """Display a letter's content as the e-mail body."""
        self._letter = letter
        self._render()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Emit `clicked` on a left click, unless text is selected."""
        super().mouseReleaseEvent(event)
        if event.button() == Qt.MouseButton.LeftButton and not self.textCursor().hasSelection():
            self.clicked.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Pass the scrolling keys on to the enclosing scroll area."""
        if event.key() in _SCROLL_KEYS and not event.modifiers():
            event.ignore()
        else:
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the height to the text, rendering it again if its tables or pictures depend on the new width."""
        super().resizeEvent(event)
        refits_pictures = (
            bool(self._letter and self._letter.pictures) and event.size().width() != event.oldSize().width()
        )
        if refits_pictures or self._is_narrow != (self.width() < _NARROW_WIDTH):
            self._is_narrow = self.width() < _NARROW_WIDTH
            self._render()
        self._fit_height()

    def _fit_height(self) -> None:
        self.setFixedHeight(max(20, ceil(self.document().size().height()) + 2))

    def _render(self) -> None:
        if self._letter is None:
            return

        self.clear()
        cursor = QTextCursor(self.document())
        above, coupons = self._letter.split_coupons()
        for part in above:
            self._insert_part(cursor, part)
        for signatory in self._letter.signatories:
            self._insert_paragraph(cursor, signatory.name, strong=True, gap=0)
            if signatory.role:
                self._insert_paragraph(cursor, signatory.role)
        for coupon in coupons:
            self._insert_part(cursor, coupon)
        self._fit_height()

    def _insert_part(self, cursor: QTextCursor, part: LetterPart) -> None:
        if isinstance(part, LetterParagraphs):
            self._insert_rich_text(cursor, part.parts)
        elif isinstance(part, LetterList):
            self._insert_list(cursor, part)
        elif isinstance(part, LetterTable):
            if part.title:
                self._insert_paragraph(cursor, part.title, strong=True, gap=2)
            if self._is_narrow and len(part.titles) > _MAX_NARROW_COLUMNS:
                self._insert_table_as_lines(cursor, part)
            else:
                self._insert_table(cursor, part)
        elif isinstance(part, PaymentInstructions):
            if part.link is not None:
                self._insert_part(cursor, part.link)
            self._insert_paragraph(cursor, part.title, strong=True, gap=2)
            for name, value in part.lines:
                self._insert_paragraph(cursor, f"{name}\t", gap=0, indent=_LABEL_WIDTH)
                cursor.insertText(value, _build_char_format(strong=True))
            self._insert_paragraph(cursor, "", gap=0)
        elif isinstance(part, LetterLink):
            self._insert_paragraph(cursor, part.label, gap=0)
            self._insert_paragraph(cursor, part.address)
        elif isinstance(part, ReplyLink):
            _start_paragraph(cursor, gap=0)
            cursor.insertText(part.subject, _build_char_format(token="accent_text"))
        elif isinstance(part, ReplyCoupon):
            self._insert_paragraph(cursor, part.title, strong=True, gap=2)
            for name in part.labels:
                self._insert_paragraph(cursor, f"{name} …", gap=0)
            self._insert_paragraph(cursor, part.return_text)

    def _insert_rich_text(self, cursor: QTextCursor, parts: Sequence[MarkdownPart]) -> None:
        assert self._letter is not None
        pictures = dict(self._letter.pictures)
        if parts:
            _start_paragraph(cursor, gap=_GAP)
        writer = RichTextWriter(cursor)
        for part in parts:
            picture = get_picture(part)
            if picture is None:
                writer.write(part)
            else:
                writer.write(MarkdownLine(()))
                self._insert_picture(cursor, picture, QImage.fromData(pictures.get(picture.image, b"")))

    def _insert_picture(self, cursor: QTextCursor, picture: MarkdownRun, image: QImage) -> None:
        if image.isNull() or picture.width is None:
            cursor.insertText(get_shown_text(picture))
            return
        width, _height = fit_picture(picture.width, (image.width(), image.height()), self.width())
        ratio = self.devicePixelRatioF()
        scaled = image.scaledToWidth(max(1, int(width * ratio)), Qt.TransformationMode.SmoothTransformation)
        scaled.setDevicePixelRatio(ratio)
        cursor.insertImage(scaled, f"{picture.image}/{picture.width}")

    def _insert_list(self, cursor: QTextCursor, part: LetterList) -> None:
        self._insert_paragraph(cursor, part.title, strong=True, gap=2)
        for number, point in enumerate(part.points, start=1):
            if point.heading:
                self._insert_paragraph(cursor, point.heading, strong=True, gap=2)
            lines = [f"{number}.\t{point.title}", *(f"\t{detail}" for detail in point.details)]
            for rank, line in enumerate(lines, start=1):
                is_last = number == len(part.points) and rank == len(lines)
                self._insert_paragraph(cursor, line, gap=_GAP if is_last else 0, indent=_INDENT)

    def _insert_paragraph(
        self, cursor: QTextCursor, text: str, *, strong: bool = False, gap: int = _GAP, indent: int = 0
    ) -> None:
        _start_paragraph(cursor, gap=gap, indent=indent)
        cursor.insertText(text.replace("\n", LINE_BREAK), _build_char_format(strong=strong))

    def _insert_table_as_lines(self, cursor: QTextCursor, part: LetterTable) -> None:
        """Insert each row as a title above one labelled line per cell, where a table would not fit."""
        for title, *cells in _list_body_rows(part):
            labelled_cells = zip(part.titles[1:], cells, strict=True)
            lines = tuple((name, value) for name, value in labelled_cells if name and value)
            self._insert_part(cursor, PaymentInstructions(title=title, lines=lines))

    def _insert_table(self, cursor: QTextCursor, part: LetterTable) -> None:
        table_format = QTextTableFormat()
        table_format.setWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
        table_format.setBorder(0)
        table_format.setBorderStyle(QTextFrameFormat.BorderStyle.BorderStyle_None)
        table_format.setCellPadding(3)
        table_format.setCellSpacing(0)
        table_format.setBottomMargin(_GAP)

        rows = [part.titles, *_list_body_rows(part)]
        table = cursor.insertTable(len(rows), len(part.titles), table_format)
        for line, texts in enumerate(rows):
            for index, text in enumerate(texts):
                cell = table.cellAt(line, index).firstCursorPosition()
                block = QTextBlockFormat()
                is_figure = index in part.figures
                block.setAlignment(Qt.AlignmentFlag.AlignRight if is_figure else Qt.AlignmentFlag.AlignLeft)
                cell.setBlockFormat(block)
                is_total = bool(part.total) and line == len(rows) - 1
                cell.insertText(text, _build_char_format(strong=is_total, token="text" if line else "text2"))
        cursor.movePosition(QTextCursor.MoveOperation.End)


def _list_body_rows(table: LetterTable) -> list[tuple[str, ...]]:
    """Return a table's rows, followed by its total if it has one."""
    return [*table.rows, table.total] if table.total else list(table.rows)


def _start_paragraph(cursor: QTextCursor, *, gap: int, indent: int = 0) -> None:
    """Start a paragraph; ``indent`` sets a hanging indent and a tab stop, in pixels."""
    block = QTextBlockFormat(get_block_format())
    block.setBottomMargin(gap)
    if indent:
        block.setLeftMargin(indent)
        block.setTextIndent(-indent)
        block.setTabPositions([QTextOption.Tab(indent, QTextOption.TabType.LeftTab)])

    if cursor.position():
        cursor.insertBlock(block)
    else:
        cursor.setBlockFormat(block)


def _build_char_format(*, strong: bool = False, token: str = "text") -> QTextCharFormat:
    look = theme.current()
    char_format = QTextCharFormat()
    char_format.setFont(look.font("bodyb" if strong else "body"))
    char_format.setForeground(look.color(token))
    return char_format
