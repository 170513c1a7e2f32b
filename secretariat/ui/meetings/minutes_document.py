"""The text of the minutes in a document of Qt: laid out from what is kept, and read back from it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from PySide6.QtGui import QTextBlock, QTextCursor, QTextDocument

from secretariat.base.formats import time_text
from secretariat.documents.markdown import HOUR
from secretariat.meetings.writing.rules.entries import Entry, reference, referred
from secretariat.meetings.writing.rules.joining import paragraphs, text_of
from secretariat.ui import theme
from secretariat.ui.meetings.minutes_cards import Shown, shown
from secretariat.ui.meetings.minutes_markdown import Grid, Line, Run, read, written
from secretariat.ui.meetings.minutes_paint import LEFT, RIGHT, Painted, ends_of
from secretariat.ui.meetings.minutes_pen import FREE, Look, Pen, Piece, block_format, char_format, key_of, pieces

TITLE = "title"


class Place(NamedTuple):
    """Where the cursor stands, in words that outlast a new layout: so far into one of these paragraphs."""

    paragraphs: tuple[str, ...]
    rank: int
    offset: int
    ending: str  # the spaces behind a paragraph, which are not kept


class MinutesDocument:
    """A paragraph that nobody touched is given back as it came, to the letter."""

    def __init__(self, document: QTextDocument) -> None:
        self._document = document
        self._sources: dict[Line | Grid, tuple[tuple[Line | Grid, ...], str]] = {}
        self.entries: Mapping[str, Entry] = {}
        self.painted: dict[str, Painted] = {}

    def lay_out(self, body: str, entries: Sequence[Entry], titles: tuple[str, str], *, is_locked: bool) -> None:
        """Show a text whose references are to these entries, under a title and a second line."""
        document, look = self._document, theme.current()
        self.entries, self.painted, self._sources = {each.key: each for each in entries}, {}, {}
        document.setUndoRedoEnabled(False)
        document.clear()
        document.setIndentWidth(look.px(22))
        cursor = QTextCursor(document)
        cursor.beginEditBlock()
        margins = document.rootFrame().frameFormat()
        margins.setLeftMargin(look.px(LEFT))
        margins.setRightMargin(look.px(RIGHT))
        margins.setTopMargin(look.px(28))
        margins.setBottomMargin(look.px(160))  # room for what is proposed under the last line
        document.rootFrame().setFrameFormat(margins)
        pen = Pen(cursor)
        pen.write(Line((Run(titles[0]),)), Look(TITLE, step="title", bottom=0))
        pen.write(Line((Run(titles[1]),)), Look(TITLE, step="small", colour="text2"))
        hour = ""
        for rank, paragraph in enumerate(paragraphs(body)):
            if (entry := self.entries.get(referred(paragraph))) is not None:
                fact = shown(entry)
                self.painted[entry.key] = Painted(fact, time_text(entry.at) if entry.at is not None else "")
                lines = fact.lines
            elif is_locked and (found := HOUR.fullmatch(paragraph)):
                hour = found[1]
                continue
            else:
                parts = read(paragraph)
                self._sources |= {parts[0]: (parts, paragraph)} if parts else {}
                lines = [(part, Look(f"hour {rank}") if hour else FREE) for part in parts]
                self.painted |= {f"hour {rank}": Painted(Shown(lines), hour)} if hour else {}
            hour = ""
            for part, how in lines:
                pen.write(part, how)
        cursor.endEditBlock()
        document.setUndoRedoEnabled(True)

    def parts(self) -> list[tuple[str, Piece]]:
        """Each paragraph as Markdown, with where it stands; the title and what says nothing are empty."""
        found = list(pieces(self._document))
        made: list[tuple[str, Piece]] = []
        at = 0
        while at < len(found):
            piece, count = found[at], 1
            if piece.part is None:
                source = reference(piece.key) if piece.key in self.entries else ""
            else:
                parts, source = self._sources.get(piece.part, ((), ""))
                if parts and parts == tuple(each.part for each in found[at : at + len(parts)]):
                    count = len(parts)
                else:
                    source = written(piece.part)
            made.append((source, piece._replace(end=found[at + count - 1].end)))
            at += count
        return made

    def body(self) -> str:
        """The text as it is kept."""
        return text_of(source for source, _piece in self.parts())

    def place_of(self, cursor: QTextCursor) -> Place:
        parts, position = self.parts(), cursor.position()
        index = max(at for at, (_source, piece) in enumerate(parts) if piece.start <= position)
        line = cursor.block().text()
        ending = line[len(line.rstrip()) :] if not key_of(cursor.block()) else ""
        return Place(tuple(source for source, _piece in parts), index, position - parts[index][1].start, ending)

    def cursor_at(self, place: Place) -> QTextCursor:
        """The same place now; a paragraph that was only begun is there again."""
        parts = self.parts()
        old, new = place.paragraphs, [source for source, _piece in parts]
        is_begun = bool(place.rank) and not old[place.rank]
        index = max((at for at in range(place.rank) if old[at]), default=0) if is_begun else place.rank
        for kind, start, stop, first, last in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
            if start <= index < stop:
                index = first + index - start if kind == "equal" else max(0, min(first + index - start, last - 1))
                break
        source, piece = parts[index]
        cursor = QTextCursor(self._document)
        cursor.setPosition(piece.end)
        if is_begun:
            following = cursor.block().next()
            is_there = following.isValid() and not key_of(following) and not following.text()
            return QTextCursor(following) if is_there else self.open_after(cursor.block())
        if place.ending and source == old[place.rank] and not cursor.block().text().endswith(place.ending):
            cursor.insertText(place.ending)
        cursor.setPosition(min(piece.start + place.offset, cursor.position()))
        return cursor

    def open_after(self, block: QTextBlock) -> QTextCursor:
        """A cursor in a new paragraph behind the fact, or the table, that a block belongs to."""
        cursor = QTextCursor(ends_of(block)[1])
        cursor.beginEditBlock()
        table = cursor.currentTable()
        if table is None:
            cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
            cursor.insertBlock(block_format(), char_format())
        else:
            cursor.setPosition(table.lastPosition() + 1)
            cursor.insertBlock(cursor.blockFormat(), cursor.blockCharFormat())
            cursor.movePosition(QTextCursor.MoveOperation.PreviousBlock)
            cursor.setBlockFormat(block_format())
            cursor.setBlockCharFormat(char_format())
        cursor.endEditBlock()
        return cursor

    def typed_in(self, cursor: QTextCursor) -> list[QTextCursor] | None:
        """The stretches of typed text in a selection that touches a fact, the last one first; None where it touches
        none."""
        start, end = cursor.selectionStart(), cursor.selectionEnd()
        block, found, has_fact = self._document.findBlock(start), [], False
        while block.isValid() and block.position() <= end:
            if key_of(block):
                has_fact = True
            else:
                part = QTextCursor(self._document)
                part.setPosition(max(start, block.position()))
                part.setPosition(min(end, block.position() + block.length() - 1), QTextCursor.MoveMode.KeepAnchor)
                found.append(part)
            block = block.next()
        return found[::-1] if has_fact else None

    def drop_empty(self, block: QTextBlock) -> None:
        """Take an empty paragraph away; its neighbours stay what they are."""
        before = block.previous()
        tables = {QTextCursor(each).currentTable() is not None for each in (before, block) if each.isValid()}
        if block.text() or key_of(block) or not before.isValid() or True in tables:
            return
        cursor, shape = QTextCursor(block), before.blockFormat()
        cursor.beginEditBlock()
        cursor.setPosition(block.position() - 1, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        if cursor.blockFormat() != shape:
            cursor.setBlockFormat(shape)
        cursor.endEditBlock()
