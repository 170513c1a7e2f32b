"""Lines and tables into a document of Qt, and out of it."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtGui import (
    QFont,
    QTextBlock,
    QTextBlockFormat,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
    QTextFormat,
    QTextLength,
    QTextListFormat,
    QTextOption,
    QTextTable,
    QTextTableCellFormat,
    QTextTableFormat,
)

from secretariat.ui import theme
from secretariat.ui.meetings.minutes_markdown import BULLET, Grid, Line, Run, Runs, tidy

_KEY = QTextFormat.Property.UserProperty.value + 1
_HEADINGS = {1: "title", 2: "sub", 3: "bodyb"}
_LEADING = 6
UNSEEN = "unseen"
"""The tone of words that are read aloud and found, and painted over."""


class Look(NamedTuple):
    """How a line stands: ``key`` is the fact that it belongs to, ``step`` and ``colour`` are of the theme, the margins
    in pixels; its first word ``hangs`` so far before the others."""

    key: str = ""
    step: str = "body"
    colour: str = ""
    left: int = 0
    right: int = 0
    top: int = 0
    bottom: int = 10
    hangs: int = 0


FREE = Look()


def key_of(block: QTextBlock) -> str:
    """The fact that a block belongs to; empty for what is typed."""
    return block.blockFormat().stringProperty(_KEY) if block.isValid() else ""


def block_format(look: Look = FREE, heading: int = 0) -> QTextBlockFormat:
    return _block_format(look, heading, theme.current().size)


@lru_cache(maxsize=1024)
def _block_format(look: Look, heading: int, _size: int) -> QTextBlockFormat:
    px, made = theme.current().px, QTextBlockFormat()
    made.setHeadingLevel(heading)
    made.setLeftMargin(px(look.left + look.hangs))
    made.setRightMargin(px(look.right))
    made.setTopMargin(px(max(look.top, 16 if heading else 0)))
    made.setBottomMargin(px(look.bottom))
    made.setLineHeight(px(_LEADING), QTextBlockFormat.LineHeightTypes.LineDistanceHeight.value)
    if look.hangs:
        made.setTextIndent(-px(look.hangs))
        made.setTabPositions([QTextOption.Tab(px(look.hangs), QTextOption.TabType.LeftTab)])
    if look.key:
        made.setProperty(_KEY, look.key)
    return made


def char_format(run: Run = Run(""), look: Look = FREE, heading: int = 0) -> QTextCharFormat:
    face = run._replace(text="")
    return _char_format(face, _HEADINGS.get(heading, look.step), look.colour, theme.current().size, _colours())


def _colours() -> str:
    return theme.current().hex("text2")


@lru_cache(maxsize=256)
def _char_format(run: Run, step: str, colour: str, _size: int, _scheme: str) -> QTextCharFormat:
    look, made = theme.current(), QTextCharFormat()
    font = look.font(step)
    made.setProperty(QTextFormat.Property.FontPixelSize, font.pixelSize())
    made.setFontWeight(QFont.Weight.DemiBold if run.is_bold else font.weight())
    made.setFontItalic(run.is_italic)
    if run.tone == UNSEEN:
        made.setForeground(Qt.GlobalColor.transparent)
    elif run.tone or colour:
        made.setForeground(look.color(run.tone or colour))
    if run.tone in ("ok", "bad"):
        made.setBackground(look.color(f"{run.tone}_soft"))
        made.setFontStrikeOut(run.tone == "bad")
    return made


def list_format(number: int) -> QTextListFormat:
    """Bullets, or numbers from one on."""
    made = QTextListFormat()
    made.setStyle(QTextListFormat.Style.ListDisc if number == BULLET else QTextListFormat.Style.ListDecimal)
    made.setStart(number or 1)
    return made


class Pen:
    """Writes from a cursor on, the first line into the block where it stands."""

    def __init__(self, cursor: QTextCursor) -> None:
        self.cursor = cursor
        self._is_fresh = True

    def write(self, part: Line | Grid, look: Look = FREE) -> None:
        """Add a line or a table."""
        if isinstance(part, Grid):
            self._table(part, look)
            return
        cursor, before = self.cursor, self.cursor.currentList()
        shape, face = block_format(look, part.heading), char_format(look=look, heading=part.heading)
        if not self._is_fresh:
            cursor.insertBlock(shape, face)
        elif not cursor.block().text():
            cursor.setBlockFormat(shape)
            cursor.setBlockCharFormat(face)
        self._is_fresh = False
        if part.number is not None:
            last = number_of(cursor.block().previous())
            if before is not None and last is not None and part.number == (last and last + 1):
                before.add(cursor.block())
            else:
                cursor.createList(list_format(part.number))
        for run in part.runs:
            cursor.insertText(run.text, char_format(run, look, part.heading))

    def _table(self, grid: Grid, look: Look) -> None:
        colours, made = theme.current(), QTextTableFormat()
        made.setHeaderRowCount(1)
        made.setBorderCollapse(True)
        made.setBorder(1)
        made.setBorderBrush(colours.color("border"))
        made.setCellPadding(5)
        made.setWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
        made.setLeftMargin(colours.px(look.left))
        made.setRightMargin(colours.px(look.right))
        made.setBottomMargin(colours.px(10))
        table = self.cursor.insertTable(len(grid.rows), len(grid.right), made)
        head = QTextTableCellFormat()
        head.setBackground(colours.color("window"))
        for at, cells in enumerate(grid.rows):
            for place, runs in enumerate(cells):
                cell = table.cellAt(at, place)
                if not at:
                    cell.setFormat(head)
                cursor, shape = cell.firstCursorPosition(), QTextBlockFormat()
                shape.setProperty(_KEY, look.key)
                shape.setAlignment(Qt.AlignmentFlag.AlignRight if grid.right[place] else Qt.AlignmentFlag.AlignLeft)
                cursor.setBlockFormat(shape)
                for run in runs:
                    cursor.insertText(run.text, char_format(run))
        self.cursor.setPosition(table.lastPosition() + 1)
        self._is_fresh = True


def number_of(block: QTextBlock) -> int | None:
    """The number of an item of a list, ``BULLET``, or None outside of lists."""
    found = block.textList() if block.isValid() else None
    if found is None:
        return None
    shape = found.format()
    return shape.start() + found.itemNumber(block) if shape.style() == QTextListFormat.Style.ListDecimal else BULLET


class Piece(NamedTuple):
    """A fact by its ``key``, or one typed ``part``, between two positions of a document."""

    key: str
    part: Line | Grid | None
    start: int
    end: int


def pieces(document: QTextDocument) -> Iterator[Piece]:
    """All that a document holds, in its order."""
    tables = {each.firstPosition(): each for each in document.rootFrame().childFrames() if isinstance(each, QTextTable)}
    fact: Piece | None = None
    block = document.begin()
    while block.isValid():
        key, start = key_of(block), block.position()
        table = tables.get(start)
        end = table.lastPosition() if table is not None else start + block.length() - 1
        if fact is not None and fact.key != key:
            yield fact
            fact = None
        if key:
            fact = Piece(key, None, fact.start if fact else start, end)
        else:
            yield Piece("", _grid(table) if table is not None else _line(block), start, end)
        block = document.findBlock(end).next() if table is not None else block.next()
    if fact is not None:
        yield fact


def _line(block: QTextBlock) -> Line:
    heading = block.blockFormat().headingLevel()
    return Line(tidy(_runs(block, is_heading=bool(heading))), heading, number_of(block))


def _runs(block: QTextBlock, *, is_heading: bool = False) -> Iterator[Run]:
    letters = block.text().encode("utf-16-le", "surrogatepass")  # Qt counts as that does
    for each in block.textFormats():
        text = letters[2 * each.start : 2 * (each.start + each.length)].decode("utf-16-le", "replace")
        face = each.format
        yield Run(text, face.fontWeight() >= QFont.Weight.DemiBold and not is_heading, face.fontItalic())


def _grid(table: QTextTable) -> Grid:
    def runs(at: int, place: int) -> Runs:
        cell = table.cellAt(at, place)
        block, found = cell.firstCursorPosition().block(), []
        while block.isValid() and block.position() <= cell.lastPosition():
            found += [*_runs(block), Run(" ")]
            block = block.next()
        return tidy(found)

    places = range(table.columns())
    heads = (table.cellAt(0, place).firstCursorPosition().blockFormat() for place in places)
    return Grid(
        tuple(tuple(runs(at, place) for place in places) for at in range(table.rows())),
        tuple(bool(each.alignment() & Qt.AlignmentFlag.AlignRight) for each in heads),
    )
