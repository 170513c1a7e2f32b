"""Extend the rich text editor with merge fields and conditional passages."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from math import ceil
from typing import Any

from PySide6.QtCore import QLineF, QMimeData, QPoint, QRectF, QSignalBlocker, Qt
from PySide6.QtGui import (
    QKeyEvent,
    QPainter,
    QPaintEvent,
    QPen,
    QTextBlock,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
)
from PySide6.QtWidgets import QFrame, QSizePolicy, QWidget

from secretariat.core.rich_text import LINE_BREAK, MarkdownLine, MarkdownPart, MarkdownRun, Runs, flatten_parts
from secretariat.core.template_markdown import map_runs
from secretariat.features.mail.text.template_document import (
    OBJECT_CHAR,
    CasePath,
    find_paragraph_cases,
    format_case_path,
    is_block,
    parse_case_path,
    read_phrase,
    read_template,
    write_phrase,
    write_template,
)
from secretariat.features.mail.ui.composer.tiles import MergeFieldTileRenderer, describe_tile
from secretariat.formats.pasted_rich_text import read_pasted_text
from secretariat.ui import theme
from secretariat.ui.widgets.rich_text_blocks import (
    FIELD_OBJECT,
    PASSAGE_PROPERTY,
    RichTextWriter,
    get_block_format,
    get_char_format,
    get_field_source,
    insert_run,
    iter_spans,
    read_runs,
    remove_list_item,
)
from secretariat.ui.widgets.rich_text_edit import ENTER, RichTextEdit

_TEMPLATE_MIME_TYPE = "application/x-secretariat-letter"


def list_paragraph_cases(block: QTextBlock) -> CasePath:
    """Return the passages that govern a whole paragraph: its being switched off, then its condition."""
    passages = [format_range.format.stringProperty(PASSAGE_PROPERTY) for format_range in block.textFormats()]
    if not passages or not all(passages) or QTextCursor(block).currentTable() is not None:
        return ()
    return find_paragraph_cases(passages)


def set_case_path(cursor: QTextCursor, path: CasePath) -> None:
    """Put the selected text in these passages."""
    char_format = QTextCharFormat()
    char_format.setProperty(PASSAGE_PROPERTY, format_case_path(path))
    cursor.mergeCharFormat(char_format)


def insert_runs(cursor: QTextCursor, runs: Runs) -> None:
    for run in runs:
        insert_run(cursor, run, heading=cursor.blockFormat().headingLevel())


def read_parts(document: QTextDocument) -> list[MarkdownPart]:
    return [span.part for span in iter_spans(document) if span.part is not None]


class TemplateTextEdit(RichTextEdit):
    """An editor whose Markdown is a template. Fields are tiles, and conditional passages have a dotted line."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.values: Mapping[str, Any] = {}  # of the previewed recipient; set them before the text
        self._loaded_sources: dict[str, str] = {}  # by what the editor would write for them
        self._tiles = MergeFieldTileRenderer(self, lambda: self.values)
        self.document().documentLayout().registerHandler(FIELD_OBJECT, self._tiles)

    def set_markdown(self, text: str) -> None:
        """Load a template and clear the undo history."""
        self._loaded_sources.clear()
        self.text_number += 1
        with QSignalBlocker(self):
            self.replace_markdown(text)
        self.document().clearUndoRedoStacks()

    def replace_markdown(self, text: str) -> None:
        """Replace the whole template as one undoable edit."""
        cursor = QTextCursor(self.document())
        cursor.beginEditBlock()
        cursor.select(QTextCursor.SelectionType.Document)
        cursor.removeSelectedText()
        remove_list_item(cursor)
        cursor.setBlockFormat(get_block_format())
        self._insert_source(cursor, text)
        cursor.endEditBlock()
        self._loaded_sources[self._write_source()] = text
        self.moveCursor(QTextCursor.MoveOperation.Start)

    def markdown(self) -> str:
        """Return the template, which is exactly the one that was loaded unless it was edited."""
        source = self._write_source()
        return self._loaded_sources.get(source, source)

    def _insert_source(self, cursor: QTextCursor, text: str) -> None:
        writer = RichTextWriter(cursor)
        for part in self._read_source(text) or (MarkdownLine(()),):
            writer.write(part)

    def _read_source(self, text: str) -> Sequence[MarkdownPart]:
        return read_template(text, self.values)

    def _write_source(self) -> str:
        return write_template(read_parts(self.document()))

    def select_range(self, start: int, end: int) -> QTextCursor:
        """Return a new cursor that selects a range of the text."""
        cursor = QTextCursor(self.document())
        cursor.setPosition(start)
        cursor.setPosition(end, QTextCursor.MoveMode.KeepAnchor)
        return cursor

    def _get_format_at(self, position: int) -> QTextCharFormat:
        is_text = 0 <= position < self.document().characterCount() - 1
        if not is_text or self.document().characterAt(position) == "\u2029":
            return QTextCharFormat()
        return self.select_range(position, position + 1).charFormat()

    def get_path_at(self, position: int) -> CasePath:
        """Return the passages that enclose the character after a position."""
        return parse_case_path(self._get_format_at(position).stringProperty(PASSAGE_PROPERTY))

    def get_field_at(self, position: int) -> str:
        """Return the source of the field or block after a position, or an empty string."""
        return get_field_source(self._get_format_at(position))

    def insert_field(self, name: str) -> None:
        """Insert a merge field at the cursor, in the style and the passage of the text around it."""
        current = self.currentCharFormat()
        run = MarkdownRun(
            OBJECT_CHAR,
            is_bold=current.fontWeight() > get_char_format().fontWeight(),
            is_italic=current.fontItalic(),
            field="{{ " + name + " }}",
            passage=current.stringProperty(PASSAGE_PROPERTY),
        )
        insert_runs(self.textCursor(), (run,))
        self.setFocus()

    def createMimeDataFromSelection(self) -> QMimeData:
        """Copy the selection as a template, and as text for other programs.

        Blocks stay behind, and so does the condition of a passage that is selected only in part.
        """
        cursor = self.textCursor()
        outer_cases = {*self.get_path_at(cursor.selectionStart() - 1), *self.get_path_at(cursor.selectionEnd())}

        def detach(runs: Runs) -> Runs:
            paths = (tuple(case for case in parse_case_path(run.passage) if case not in outer_cases) for run in runs)
            detached = (run._replace(passage=format_case_path(path)) for run, path in zip(runs, paths, strict=True))
            return tuple(run for run in detached if not is_block(run.field))

        parts = [map_runs(part, detach) for part in self._read_selection(cursor)]
        text = "".join(
            describe_tile(run.field, self.values)[0] * len(run.text) if run.field else run.text
            for run in flatten_parts(parts)
        )
        selected = cursor.selectedText()
        before = " " if selected.startswith(" ") else ""
        after = " " if selected.endswith(" ") and text else ""

        data = QMimeData()
        data.setText(before + text.replace(LINE_BREAK, "\n") + after)
        if OBJECT_CHAR not in selected:
            data.setHtml(cursor.selection().toHtml())
        data.setData(_TEMPLATE_MIME_TYPE, write_template(parts).encode())
        return data

    def _read_selection(self, cursor: QTextCursor) -> list[MarkdownPart]:
        document = QTextDocument()
        copy = QTextCursor(document)
        first = self.document().findBlock(cursor.selectionStart())
        if cursor.selectionStart() == first.position() and first.blockFormat().headingLevel():
            copy.setBlockFormat(first.blockFormat())
        copy.insertFragment(cursor.selection())
        return read_parts(document)

    def insertFromMimeData(self, source: QMimeData) -> None:
        """Paste as one undo step. What is pasted within a conditional passage becomes part of it."""
        cursor = self.textCursor()
        start = cursor.selectionStart()
        path = self.get_path_at(start if cursor.hasSelection() or cursor.atBlockStart() else start - 1)
        is_within = self.get_path_at(start - 1) == self.get_path_at(cursor.selectionEnd())

        cursor.beginEditBlock()
        if source.hasFormat(_TEMPLATE_MIME_TYPE):
            self._insert_parts(self._read_copied_parts(source), source)
        else:
            super().insertFromMimeData(source)
        end = self.textCursor().position()
        first = self.document().findBlock(start)
        if path and (is_within or first.contains(end) or start > first.position()):
            self.enclose(start, end if is_within else min(end, first.position() + first.length() - 1), path)
        cursor.endEditBlock()
        self.ensureCursorVisible()

    def _read_copied_parts(self, source: QMimeData) -> list[MarkdownPart]:
        return read_template(bytes(source.data(_TEMPLATE_MIME_TYPE).data()).decode(), self.values)

    def iter_paths(self, start: int, end: int) -> Iterator[tuple[int, int, CasePath]]:
        """Yield (start, end, enclosing passages) for each stretch of text in a range."""
        for block in self.iter_blocks(start, end):
            for format_range in block.textFormats():
                first = block.position() + format_range.start
                last = min(end, first + format_range.length)
                if max(start, first) < last:
                    yield max(start, first), last, parse_case_path(format_range.format.stringProperty(PASSAGE_PROPERTY))

    def iter_blocks(self, start: int, end: int) -> Iterator[QTextBlock]:
        block = self.document().findBlock(start)
        while block.isValid() and block.position() <= end:
            yield block
            block = block.next()

    def enclose(self, start: int, end: int, outer_path: CasePath) -> None:
        """Put a range within passages, in addition to its own. A text is switched off only once."""
        is_off = any(case.node.is_off for case in outer_path)
        for first, last, path in list(self.iter_paths(start, end)):
            inner_path = (case for case in path if case not in outer_path and not (is_off and case.node.is_off))
            set_case_path(self.select_range(first, last), (*outer_path, *inner_path))

    def iter_visible_blocks(self) -> Iterable[tuple[QTextBlock, QRectF]]:
        """Yield the paragraphs in view, with their rectangles in the viewport."""
        first = self.cursorForPosition(QPoint(0, 0)).position()
        last = self.cursorForPosition(self.viewport().rect().bottomRight()).position()
        return ((block, self.get_block_rect(block)) for block in self.iter_blocks(first, last))

    def get_block_rect(self, block: QTextBlock) -> QRectF:
        rect = self.document().documentLayout().blockBoundingRect(block)
        return rect.translated(0, -self.verticalScrollBar().value())

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the text, then a dotted line under the conditional passages within its paragraphs."""
        super().paintEvent(event)
        painter = QPainter(self.viewport())
        painter.setPen(QPen(theme.current().color("text2"), 1, Qt.PenStyle.DotLine))
        for block, rect in self.iter_visible_blocks():
            depth = len(list_paragraph_cases(block))
            for start, end, path in self.iter_paths(block.position(), block.position() + block.length() - 1):
                if len(path) > depth:
                    for line in _iter_underlines(block, start - block.position(), end - block.position()):
                        painter.drawLine(line.translated(rect.topLeft()))
        painter.end()


def _iter_underlines(block: QTextBlock, start: int, end: int) -> Iterator[QLineF]:
    layout = block.layout()
    for line in map(layout.lineAt, range(layout.lineCount())):
        first = max(start, line.textStart())
        last = min(end, line.textStart() + line.textLength())
        if first < last:
            y = line.y() + line.height()
            yield QLineF(line.cursorToX(first)[0], y, line.cursorToX(last)[0], y)  # type: ignore[index]


class PhraseEdit(TemplateTextEdit):
    """An editor of a phrase, as high as its text. Unless ``is_framed``, it is a subject, without styles."""

    def __init__(self, parent: QWidget | None = None, *, is_framed: bool = False) -> None:
        super().__init__(parent)
        self._is_framed = is_framed
        self.document().setDocumentMargin(0)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setProperty("bare", not is_framed)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.document().documentLayout().documentSizeChanged.connect(self._fit_height)

    def _read_source(self, text: str) -> Sequence[MarkdownPart]:
        return (MarkdownLine(read_phrase(text, self.values)),)

    def _write_source(self) -> str:
        return write_phrase(read_runs(self.document().begin()))

    def apply_format(self, text_format: QTextCharFormat) -> None:
        if self._is_framed:
            super().apply_format(text_format)

    def _handle_structure_key(self, event: QKeyEvent) -> bool:
        """Start neither a paragraph nor a list."""
        return event.key() in ENTER

    def insertFromMimeData(self, source: QMimeData) -> None:
        """Paste text on one line; fields that were copied in a template stay fields."""
        if source.hasFormat(_TEMPLATE_MIME_TYPE):
            parts = self._read_copied_parts(source)
        else:
            parts = read_pasted_text(source.text())
        runs = [run for run in flatten_parts(parts) if not run.image]
        text = source.text()

        cursor = self.textCursor()
        cursor.beginEditBlock()
        cursor.removeSelectedText()
        for run in (MarkdownRun(" " * text.startswith(" ")), *runs, MarkdownRun(" " * text.endswith(" "))):
            plain = MarkdownRun(run.text.replace(LINE_BREAK, " "), field=run.field, passage=run.passage)
            insert_runs(cursor, (plain,))
        cursor.endEditBlock()

    def _fit_height(self, *_size: object) -> None:
        self.setFixedHeight(ceil(self.document().size().height()) + (14 if self._is_framed else 2))
