"""Convert the stored Markdown of minutes to a ``QTextDocument`` and back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from PySide6.QtGui import QTextBlock, QTextCursor, QTextDocument

from secretariat.core.locale_formatting import format_time
from secretariat.core.rich_text import (
    MarkdownLine,
    MarkdownRun,
    MarkdownTable,
    format_markdown,
    parse_markdown,
)
from secretariat.features.meetings.minutes.rules.fact_placeholders import (
    MinutesEntry,
    apply_rewordings,
    format_fact_reference,
    format_rewording,
    parse_fact_reference,
)
from secretariat.features.meetings.minutes.rules.paragraphs import join_paragraphs, split_paragraphs
from secretariat.features.meetings.ui.minutes.background_painting import (
    LEFT_MARGIN,
    RIGHT_MARGIN,
    PaintedFact,
    find_fact_bounds,
)
from secretariat.features.meetings.ui.minutes.editor_fact_cards import FactLayout, build_fact_layout, is_result_missing
from secretariat.pdf.markdown_layout import MARGIN_TIME_PATTERN
from secretariat.ui import theme
from secretariat.ui.widgets.rich_text_blocks import (
    FREE_TEXT_STYLE,
    RichLineStyle,
    RichTextSpan,
    RichTextWriter,
    get_block_format,
    get_char_format,
    get_fact_key,
    iter_spans,
)

TITLE = "title"


class CursorPosition(NamedTuple):
    """Hold a cursor position that survives a new layout: an ``offset`` into paragraph number ``rank``."""

    paragraphs: tuple[str, ...]
    rank: int
    offset: int
    trailing_spaces: str  # these are not saved with the paragraph


def _is_nested(part: MarkdownLine | MarkdownTable | None) -> bool:
    """Return whether a line is stored in the paragraph of the list item above it."""
    return isinstance(part, MarkdownLine) and part.depth > 0


def _is_blank_table(part: MarkdownLine | MarkdownTable) -> bool:
    return isinstance(part, MarkdownTable) and not any(any(cells) for cells in part.rows)


def _is_in_table(block: QTextBlock) -> bool:
    return block.isValid() and QTextCursor(block).currentTable() is not None


def _follow_paragraph(index: int, old: Sequence[str], new: Sequence[str]) -> int:
    """Return the index in ``new`` of a paragraph of ``old``, or of the nearest one if it was changed or removed."""
    paragraph = old[index]
    if parse_fact_reference(paragraph) and paragraph in new:  # The cursor follows a fact that was moved.
        return new.index(paragraph)

    for kind, old_start, old_stop, new_start, new_stop in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if old_start <= index < old_stop:
            shifted = new_start + index - old_start
            return shifted if kind == "equal" else max(0, min(shifted, new_stop - 1))
    return index


class MinutesDocument:
    """Wrap the ``QTextDocument`` of minutes. Unedited paragraphs are read back exactly as they were stored."""

    def __init__(self, document: QTextDocument) -> None:
        self._document = document
        # By its first line, all the lines of each paragraph of free text, and the Markdown that they came from.
        self._sources: dict[MarkdownLine | MarkdownTable, tuple[tuple[MarkdownLine | MarkdownTable, ...], str]] = {}
        self.entries: Mapping[str, MinutesEntry] = {}
        self.painted: dict[str, PaintedFact] = {}
        # By key, the stored paragraph of each fact and its lines as first shown.
        self._fact_sources: dict[str, str] = {}
        self._shown_lines: dict[str, tuple[MarkdownLine | MarkdownTable, ...]] = {}

    def render(self, body: str, entries: Sequence[MinutesEntry], titles: tuple[str, str], *, is_locked: bool) -> None:
        """Fill the document with a title, a subtitle and the Markdown ``body``, whose references name ``entries``."""
        document = self._document
        self.entries = {entry.key: entry for entry in apply_rewordings(body, entries)}
        self.painted = {}
        self._sources = {}
        self._fact_sources = {}

        document.setUndoRedoEnabled(False)
        document.clear()
        document.setIndentWidth(theme.current().px(22))
        cursor = QTextCursor(document)
        cursor.beginEditBlock()
        self._set_margins()

        title, subtitle = titles
        writer = RichTextWriter(cursor)
        writer.write(MarkdownLine((MarkdownRun(title),)), RichLineStyle(TITLE, step="title", bottom=0))
        writer.write(MarkdownLine((MarkdownRun(subtitle),)), RichLineStyle(TITLE, step="small", colour="text2"))
        self._write_body(writer, body, is_locked=is_locked)

        cursor.endEditBlock()
        document.setUndoRedoEnabled(True)
        self._shown_lines = {span.key: span.lines for span in iter_spans(document)}

    def _set_margins(self) -> None:
        look = theme.current()
        margins = self._document.rootFrame().frameFormat()
        margins.setLeftMargin(look.px(LEFT_MARGIN))
        margins.setRightMargin(look.px(RIGHT_MARGIN))
        margins.setTopMargin(look.px(28))
        margins.setBottomMargin(look.px(160))  # space for the suggestion list under the last line
        self._document.rootFrame().setFrameFormat(margins)

    def _write_body(self, writer: RichTextWriter, body: str, *, is_locked: bool) -> None:
        hour = ""  # In a locked text, a paragraph may hold only the time to paint in the margin of the next one.
        for rank, paragraph in enumerate(split_paragraphs(body)):
            entry = self.entries.get(parse_fact_reference(paragraph))
            if entry is not None:
                fact = build_fact_layout(entry)
                self._fact_sources[entry.key] = paragraph
                self.painted[entry.key] = PaintedFact(fact, format_time(entry.at) if entry.at is not None else "")
                lines = fact.lines
            elif is_locked and (match := MARGIN_TIME_PATTERN.fullmatch(paragraph)):
                (hour,) = match.groups()
                continue
            else:
                parts = parse_markdown(paragraph)
                if parts:
                    self._sources[parts[0]] = (parts, paragraph)
                key = f"hour {rank}"
                lines = [(part, RichLineStyle(key) if hour else FREE_TEXT_STYLE) for part in parts]
                if hour:
                    self.painted[key] = PaintedFact(FactLayout(lines), hour)

            hour = ""
            for part, style in lines:
                writer.write(part, style)

    def read_paragraphs(self) -> list[tuple[str, RichTextSpan]]:
        """Return ``(Markdown, span)`` for each paragraph. The Markdown is empty for the title and blank lines."""
        spans = list(iter_spans(self._document))
        result: list[tuple[str, RichTextSpan]] = []
        index = 0

        while index < len(spans):
            span = spans[index]
            count = 1
            if span.part is None:
                source = self._read_fact(span) if span.key in self.entries else ""
            else:
                parts, source = self._sources.get(span.part, ((), ""))
                is_unedited = parts and parts == tuple(other.part for other in spans[index : index + len(parts)])
                count = len(parts) if is_unedited else 1
                while index + count < len(spans) and _is_nested(spans[index + count].part):
                    count += 1
                    is_unedited = False
                if not is_unedited:
                    source = format_markdown(other.part for other in spans[index : index + count] if other.part)

            result.append((source, span._replace(end=spans[index + count - 1].end)))
            index += count
        return result

    def can_reword(self, key: str) -> bool:
        """Return whether a key is that of a fact shown as printed, rather than the title or boxes to fill in."""
        return key in self.entries and not is_result_missing(self.entries[key].fact)

    def _read_fact(self, span: RichTextSpan) -> str:
        """Return the stored paragraph of a fact: its reference, with the user's wording if the text differs."""
        if span.lines == self._shown_lines[span.key] or not self.can_reword(span.key):
            return self._fact_sources[span.key]

        entry = self.entries[span.key]
        typed = format_markdown(part for part in span.lines if not _is_blank_table(part))
        if typed == format_markdown(parse_markdown(join_paragraphs(entry.proposed or entry.blocks))):
            return format_fact_reference(span.key)
        return format_rewording(entry, split_paragraphs(typed))

    def to_markdown(self) -> str:
        """Return the text in the Markdown form in which it is stored."""
        return join_paragraphs(source for source, _span in self.read_paragraphs())

    def capture_position(self, cursor: QTextCursor) -> CursorPosition:
        """Return the position of a cursor in a form that survives a new layout."""
        parts = self.read_paragraphs()
        position = cursor.position()
        index = max(rank for rank, (_source, span) in enumerate(parts) if span.start <= position)
        _source, span = parts[index]

        line = cursor.block().text()
        ending = line[len(line.rstrip()) :] if cursor.atBlockEnd() or not get_fact_key(cursor.block()) else ""
        return CursorPosition(tuple(source for source, _span in parts), index, position - span.start, ending)

    def restore_cursor(self, position: CursorPosition) -> QTextCursor:
        """Return a cursor at a captured position, recreating its paragraph if that was still empty."""
        parts = self.read_paragraphs()
        old = position.paragraphs
        new = [source for source, _span in parts]

        # An empty paragraph is not stored, so start from the last one before it that is.
        was_empty = bool(position.rank) and not old[position.rank]
        index = max((rank for rank in range(position.rank) if old[rank]), default=0) if was_empty else position.rank
        index = _follow_paragraph(index, old, new)

        source, span = parts[index]
        cursor = QTextCursor(self._document)
        cursor.setPosition(span.end)

        if was_empty:
            return self.open_paragraph_after(cursor.block(), cursor.block().next())

        restores_spaces = bool(position.trailing_spaces) and source == old[position.rank]
        if span.key:  # a fact may have several lines
            cursor.setPosition(min(span.start + position.offset - len(position.trailing_spaces), span.end))
            if restores_spaces and cursor.atBlockEnd():
                cursor.insertText(position.trailing_spaces)
            return cursor

        if restores_spaces and not cursor.block().text().endswith(position.trailing_spaces):
            cursor.insertText(position.trailing_spaces)
        cursor.setPosition(min(span.start + position.offset, cursor.position()))
        return cursor

    def open_paragraph_after(self, block: QTextBlock, following: QTextBlock) -> QTextCursor:
        """Return a cursor in ``following`` if it is empty free text, or else in a new paragraph after ``block``."""
        if following.isValid() and not get_fact_key(following) and not following.text():
            return QTextCursor(following)
        return self.insert_paragraph_after(block)

    def insert_paragraph_after(self, block: QTextBlock) -> QTextCursor:
        """Insert an empty paragraph after the fact or table that holds ``block``, and return a cursor in it."""
        _first, last = find_fact_bounds(block)
        cursor = QTextCursor(last)
        cursor.beginEditBlock()
        table = cursor.currentTable()
        if table is None:
            cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
            cursor.insertBlock(get_block_format(), get_char_format())
        else:
            cursor.setPosition(table.lastPosition() + 1)
            cursor.insertBlock(cursor.blockFormat(), cursor.blockCharFormat())
            cursor.movePosition(QTextCursor.MoveOperation.PreviousBlock)
            cursor.setBlockFormat(get_block_format())
            cursor.setBlockCharFormat(get_char_format())
        cursor.endEditBlock()
        return cursor

    def find_editable_ranges(self, cursor: QTextCursor) -> list[QTextCursor] | None:
        """Return the range in each paragraph, last first, of a selection that crosses the edge of a fact.

        Return None if the selection can be edited as a whole: it is all free text, or all in one fact's lines.
        """
        start = cursor.selectionStart()
        end = cursor.selectionEnd()
        block = self._document.findBlock(start)
        ranges = []
        keys = set()
        has_cells = False

        while block.isValid() and block.position() <= end:
            key = get_fact_key(block)
            keys.add(key)
            if not key or self.can_reword(key):
                part = QTextCursor(self._document)
                part.setPosition(max(start, block.position()))
                part.setPosition(min(end, block.position() + block.length() - 1), QTextCursor.MoveMode.KeepAnchor)
                ranges.append(part)
                has_cells = has_cells or part.currentTable() is not None
            block = block.next()

        is_free_text = keys == {""}
        is_one_fact = len(keys) == 1 and all(self.can_reword(key) for key in keys)
        crosses_cells = has_cells and len(ranges) > 1
        if is_free_text or (is_one_fact and not crosses_cells):
            return None
        return ranges[::-1]

    def remove_empty_paragraph(self, block: QTextBlock) -> None:
        """Remove a paragraph if it is empty and not the first of a fact, preserving the format of its neighbours."""
        before = block.previous()
        starts_fact = get_fact_key(block) not in ("", get_fact_key(before))
        if block.text() or starts_fact or not before.isValid() or _is_in_table(before) or _is_in_table(block):
            return

        cursor = QTextCursor(block)
        previous_format = before.blockFormat()
        cursor.beginEditBlock()
        cursor.setPosition(block.position() - 1, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        if cursor.blockFormat() != previous_format:
            cursor.setBlockFormat(previous_format)
        cursor.endEditBlock()
