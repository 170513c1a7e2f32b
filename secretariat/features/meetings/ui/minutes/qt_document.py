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


class MinutesDocument:
    """Wrap the ``QTextDocument`` of minutes. Unedited paragraphs are read back exactly as they were stored."""

    def __init__(self, document: QTextDocument) -> None:
        self._document = document
        self._sources: dict[MarkdownLine | MarkdownTable, tuple[tuple[MarkdownLine | MarkdownTable, ...], str]] = {}
        self.entries: Mapping[str, MinutesEntry] = {}
        self.painted: dict[str, PaintedFact] = {}
        # By key, the stored paragraph of each fact and its lines as first shown.
        self._fact_sources: dict[str, str] = {}
        self._shown_lines: dict[str, tuple[MarkdownLine | MarkdownTable, ...]] = {}

    def render(self, body: str, entries: Sequence[MinutesEntry], titles: tuple[str, str], *, is_locked: bool) -> None:
        """Fill the document with a title, a subtitle and the Markdown ``body``, whose references name ``entries``."""
        document = self._document
        look = theme.current()
        self.entries = {entry.key: entry for entry in apply_rewordings(body, entries)}
        self.painted = {}
        self._sources = {}
        self._fact_sources = {}
        document.setUndoRedoEnabled(False)
        document.clear()
        document.setIndentWidth(look.px(22))
        cursor = QTextCursor(document)
        cursor.beginEditBlock()
        margins = document.rootFrame().frameFormat()
        margins.setLeftMargin(look.px(LEFT_MARGIN))
        margins.setRightMargin(look.px(RIGHT_MARGIN))
        margins.setTopMargin(look.px(28))
        margins.setBottomMargin(look.px(160))  # space for the suggestion list under the last line
        document.rootFrame().setFrameFormat(margins)
        writer = RichTextWriter(cursor)
        writer.write(MarkdownLine((MarkdownRun(titles[0]),)), RichLineStyle(TITLE, step="title", bottom=0))
        writer.write(MarkdownLine((MarkdownRun(titles[1]),)), RichLineStyle(TITLE, step="small", colour="text2"))
        hour = ""
        for rank, paragraph in enumerate(split_paragraphs(body)):
            if (entry := self.entries.get(parse_fact_reference(paragraph))) is not None:
                fact = build_fact_layout(entry)
                self._fact_sources[entry.key] = paragraph
                self.painted[entry.key] = PaintedFact(fact, format_time(entry.at) if entry.at is not None else "")
                lines = fact.lines
            elif is_locked and (match := MARGIN_TIME_PATTERN.fullmatch(paragraph)):
                hour = match[1]
                continue
            else:
                parts = parse_markdown(paragraph)
                self._sources |= {parts[0]: (parts, paragraph)} if parts else {}
                lines = [(part, RichLineStyle(f"hour {rank}") if hour else FREE_TEXT_STYLE) for part in parts]
                self.painted |= {f"hour {rank}": PaintedFact(FactLayout(lines), hour)} if hour else {}
            hour = ""
            for part, style in lines:
                writer.write(part, style)
        cursor.endEditBlock()
        document.setUndoRedoEnabled(True)
        self._shown_lines = {span.key: span.lines for span in iter_spans(document)}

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
                    count = count + 1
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
        typed = format_markdown(
            part for part in span.lines if isinstance(part, MarkdownLine) or any(map(any, part.rows))
        )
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
        line = cursor.block().text()
        ending = line[len(line.rstrip()) :] if cursor.atBlockEnd() or not get_fact_key(cursor.block()) else ""
        return CursorPosition(tuple(source for source, _span in parts), index, position - parts[index][1].start, ending)

    def restore_cursor(self, position: CursorPosition) -> QTextCursor:
        """Return a cursor at a captured position, recreating its paragraph if that was still empty."""
        parts = self.read_paragraphs()
        old = position.paragraphs
        new = [source for source, _span in parts]
        was_empty = bool(position.rank) and not old[position.rank]
        index = max((rank for rank in range(position.rank) if old[rank]), default=0) if was_empty else position.rank
        paragraph = old[index]
        for kind, start, stop, first, last in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
            if start <= index < stop:
                index = first + index - start if kind == "equal" else max(0, min(first + index - start, last - 1))
                break
        if parse_fact_reference(paragraph) and paragraph in new:  # The cursor follows a fact that was moved.
            index = new.index(paragraph)

        source, span = parts[index]
        cursor = QTextCursor(self._document)
        cursor.setPosition(span.end)
        if was_empty:
            following = cursor.block().next()
            has_empty_paragraph = following.isValid() and not get_fact_key(following) and not following.text()
            return QTextCursor(following) if has_empty_paragraph else self.insert_paragraph_after(cursor.block())
        if span.key:  # a fact may have several lines
            cursor.setPosition(min(span.start + position.offset - len(position.trailing_spaces), span.end))
            if source == old[position.rank] and cursor.atBlockEnd() and position.trailing_spaces:
                cursor.insertText(position.trailing_spaces)
            return cursor
        if (
            position.trailing_spaces
            and source == old[position.rank]
            and not cursor.block().text().endswith(position.trailing_spaces)
        ):
            cursor.insertText(position.trailing_spaces)
        cursor.setPosition(min(span.start + position.offset, cursor.position()))
        return cursor

    def insert_paragraph_after(self, block: QTextBlock) -> QTextCursor:
        """Insert an empty paragraph after the fact or table that holds ``block``, and return a cursor in it."""
        cursor = QTextCursor(find_fact_bounds(block)[1])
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
            keys.add(key := get_fact_key(block))
            if not key or self.can_reword(key):
                part = QTextCursor(self._document)
                part.setPosition(max(start, block.position()))
                part.setPosition(min(end, block.position() + block.length() - 1), QTextCursor.MoveMode.KeepAnchor)
                ranges.append(part)
                has_cells = has_cells or part.currentTable() is not None
            block = block.next()
        is_one_fact = len(keys) == 1 and all(map(self.can_reword, keys)) and (len(ranges) == 1 or not has_cells)
        return None if keys == {""} or is_one_fact else ranges[::-1]

    def remove_empty_paragraph(self, block: QTextBlock) -> None:
        """Remove a paragraph if it is empty and not the first of a fact, preserving the format of its neighbours."""
        before = block.previous()
        tables = {
            QTextCursor(neighbour).currentTable() is not None for neighbour in (before, block) if neighbour.isValid()
        }
        if (
            block.text()
            or get_fact_key(block) not in ("", get_fact_key(before))
            or not before.isValid()
            or True in tables
        ):
            return
        cursor = QTextCursor(block)
        previous_format = before.blockFormat()
        cursor.beginEditBlock()
        cursor.setPosition(block.position() - 1, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        if cursor.blockFormat() != previous_format:
            cursor.setBlockFormat(previous_format)
        cursor.endEditBlock()
