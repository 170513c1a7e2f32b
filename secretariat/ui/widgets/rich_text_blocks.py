"""Write formatted lines and tables into a ``QTextDocument`` and read them back."""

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
    QTextImageFormat,
    QTextLength,
    QTextListFormat,
    QTextOption,
    QTextTable,
    QTextTableCellFormat,
    QTextTableFormat,
)

from secretariat.core.rich_text import (
    BULLET,
    LINE_BREAK,
    MarkdownLine,
    MarkdownRun,
    MarkdownTable,
    Runs,
    normalize_runs,
)
from secretariat.core.text_pictures import PictureWidth
from secretariat.ui import theme

_FACT_KEY_PROPERTY = QTextFormat.Property.UserProperty.value + 1
FIELD_PROPERTY = _FACT_KEY_PROPERTY + 10
PASSAGE_PROPERTY = _FACT_KEY_PROPERTY + 11
FIELD_OBJECT = QTextFormat.ObjectTypes.UserObject.value + 10
_HEADINGS = {1: "title", 2: "sub", 3: "bodyb"}
_LEADING = 6
_OBJECT_CHARACTER = "\ufffc"
INVISIBLE_TONE = "unseen"
"""Tone of transparent text that is painted over but stays available to screen readers and search."""


class RichLineStyle(NamedTuple):
    """Hold the style of a line.

    ``key`` identifies the line's fact, ``step`` and ``colour`` name a theme font and colour, and the margins and the
    hanging indent (``hangs``) are in pixels.
    """

    key: str = ""
    step: str = "body"
    colour: str = ""
    left: int = 0
    right: int = 0
    top: int = 0
    bottom: int = 10
    hangs: int = 0


FREE_TEXT_STYLE = RichLineStyle()


def get_fact_key(block: QTextBlock) -> str:
    """Return the key of the fact that contains a text block, or an empty string for free text."""
    return block.blockFormat().stringProperty(_FACT_KEY_PROPERTY) if block.isValid() else ""


def get_block_format(look: RichLineStyle = FREE_TEXT_STYLE, heading: int = 0) -> QTextBlockFormat:
    """Return the cached Qt paragraph format for a line style and a heading level."""
    return _build_block_format(look, heading, theme.current().size)


@lru_cache(maxsize=1024)
def _build_block_format(look: RichLineStyle, heading: int, _size: int) -> QTextBlockFormat:
    """Build a paragraph format. ``_size`` only keys the cache, so that a new text size gives a new format."""
    px = theme.current().px
    text_format = QTextBlockFormat()
    text_format.setHeadingLevel(heading)
    text_format.setLeftMargin(px(look.left + look.hangs))
    text_format.setRightMargin(px(look.right))
    text_format.setTopMargin(px(max(look.top, 16 if heading else 0)))
    text_format.setBottomMargin(px(look.bottom))
    text_format.setLineHeight(px(_LEADING), QTextBlockFormat.LineHeightTypes.LineDistanceHeight.value)
    if look.hangs:
        text_format.setTextIndent(-px(look.hangs))
        text_format.setTabPositions([QTextOption.Tab(px(look.hangs), QTextOption.TabType.LeftTab)])
    if look.key:
        text_format.setProperty(_FACT_KEY_PROPERTY, look.key)
    return text_format


def get_char_format(
    run: MarkdownRun = MarkdownRun(""), look: RichLineStyle = FREE_TEXT_STYLE, heading: int = 0
) -> QTextCharFormat:
    """Return the cached Qt character format for a run, a line style and a heading level."""
    textless_run = run._replace(text="")  # so that runs with the same style share one cached format
    step = _HEADINGS.get(heading, look.step)
    return _build_char_format(textless_run, step, look.colour, theme.current().size, _get_colour_scheme_key())


def _get_colour_scheme_key() -> str:
    """Return one of the theme's colours, which stands for the whole scheme in a cache key."""
    return theme.current().hex("text2")


@lru_cache(maxsize=256)
def _build_char_format(run: MarkdownRun, step: str, colour: str, _size: int, _scheme: str) -> QTextCharFormat:
    """Build a character format. ``_size`` and ``_scheme`` only key the cache, so that it follows the theme."""
    look = theme.current()
    text_format = QTextCharFormat()

    font = look.font(step)
    text_format.setProperty(QTextFormat.Property.FontPixelSize, font.pixelSize())
    text_format.setFontWeight(QFont.Weight.DemiBold if run.is_bold else font.weight())
    text_format.setFontItalic(run.is_italic)

    if run.link:
        text_format.setAnchor(True)
        text_format.setAnchorHref(run.link)
        text_format.setToolTip(run.link)
        text_format.setFontUnderline(True)
        text_format.setForeground(look.color("accent_text"))

    if run.field:
        text_format.setObjectType(FIELD_OBJECT)
        text_format.setVerticalAlignment(QTextCharFormat.VerticalAlignment.AlignBottom)
        text_format.setProperty(FIELD_PROPERTY, run.field)
    if run.passage:
        text_format.setProperty(PASSAGE_PROPERTY, run.passage)

    if run.tone == INVISIBLE_TONE:
        text_format.setForeground(Qt.GlobalColor.transparent)
    elif run.tone or colour:
        text_format.setForeground(look.color(run.tone or colour))
    if run.tone in ("ok", "bad"):
        text_format.setBackground(look.color(f"{run.tone}_soft"))
        text_format.setFontStrikeOut(run.tone == "bad")
    return text_format


def insert_run(cursor: QTextCursor, run: MarkdownRun, look: RichLineStyle = FREE_TEXT_STYLE, heading: int = 0) -> None:
    """Insert text or a picture at a cursor."""
    if not run.width:
        cursor.insertText(run.text, get_char_format(run, look, heading))
        return

    picture = QTextImageFormat()
    picture.merge(get_char_format(MarkdownRun("", passage=run.passage)))
    picture.setName(format_resource_name(run.image, run.width))
    picture.setProperty(QTextFormat.Property.ImageAltText, run.text)
    picture.setMaximumWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
    cursor.insertImage(picture)


def format_resource_name(name: str, width: PictureWidth) -> str:
    """Return the name under which Qt asks for a picture, and copies it."""
    return f"{name}#{width}"


def read_picture(character_format: QTextFormat) -> MarkdownRun | None:
    """Return the picture that has a character format, or None for text."""
    if not character_format.isImageFormat():
        return None
    name, _hash, width = character_format.toImageFormat().name().partition("#")
    return MarkdownRun(
        character_format.stringProperty(QTextFormat.Property.ImageAltText),
        image=name,
        width=PictureWidth(width),
        passage=character_format.stringProperty(PASSAGE_PROPERTY),
    )


def iter_pictures(document: QTextDocument) -> Iterator[tuple[int, MarkdownRun]]:
    """Yield the position and the run of each picture."""
    cursor = QTextCursor(document)
    while not (cursor := document.find(_OBJECT_CHARACTER, cursor)).isNull():
        if picture := read_picture(cursor.charFormat()):
            yield cursor.selectionStart(), picture


def set_list_item(cursor: QTextCursor, number: int, depth: int = 0, *, continues: bool = False) -> None:
    """Make the cursor's paragraphs list items, with a ``BULLET`` or from ``number``.

    They join the list above if their number follows its last one or, with ``continues``, if it is of the same kind.
    """
    above = cursor.document().findBlock(cursor.selectionStart()).previous()
    while get_list_depth(above) > depth:
        above = above.previous()

    number_above = get_list_number(above) if get_list_depth(above) == depth else None
    if number_above is not None:
        next_number = BULLET if number_above == BULLET else number_above + 1
        is_same_kind = (number == BULLET) == (number_above == BULLET)
        if number == next_number or (continues and is_same_kind):
            joined = QTextBlockFormat()
            joined.setObjectIndex(above.blockFormat().objectIndex())
            cursor.mergeBlockFormat(joined)
            return

    text_format = QTextListFormat()
    if number != BULLET:
        text_format.setStyle(QTextListFormat.Style.ListDecimal)
    elif depth % 2 == 0:
        text_format.setStyle(QTextListFormat.Style.ListDisc)
    else:
        text_format.setStyle(QTextListFormat.Style.ListCircle)
    text_format.setStart(1 if number == BULLET else number)
    text_format.setIndent(depth + 1)
    cursor.createList(text_format)


def remove_list_item(cursor: QTextCursor) -> None:
    """Turn the cursor's list items into plain paragraphs."""
    block = cursor.document().findBlock(cursor.selectionStart())
    unindented = QTextBlockFormat()
    unindented.setIndent(0)

    cursor.beginEditBlock()
    while block.isValid() and block.position() <= cursor.selectionEnd():
        if (text_list := block.textList()) is not None:
            text_list.remove(block)
            QTextCursor(block).mergeBlockFormat(unindented)  # Qt leaves it the indent of its list
        block = block.next()
    cursor.endEditBlock()


class RichTextWriter:
    """Insert lines and tables at a cursor. The first line goes into the cursor's current block."""

    def __init__(self, cursor: QTextCursor) -> None:
        self.cursor = cursor
        self._uses_current_block = True  # for the next line: at first, and after a table

    def write(self, part: MarkdownLine | MarkdownTable, look: RichLineStyle = FREE_TEXT_STYLE) -> None:
        """Insert a line or a table at the cursor."""
        if isinstance(part, MarkdownTable):
            self._write_table(part, look)
            return

        cursor = self.cursor
        paragraph_format = get_block_format(look, part.heading)
        character_format = get_char_format(look=look, heading=part.heading)
        if not self._uses_current_block:
            cursor.insertBlock(paragraph_format, character_format)
        elif not cursor.block().text():
            cursor.setBlockFormat(paragraph_format)
            cursor.setBlockCharFormat(character_format)
        self._uses_current_block = False

        if part.number is not None:
            set_list_item(cursor, part.number, part.depth)
        for run in part.runs:
            insert_run(cursor, run, look, part.heading)

    def _write_table(self, grid: MarkdownTable, look: RichLineStyle) -> None:
        table = self.cursor.insertTable(len(grid.rows), len(grid.right), _build_table_format(look))
        head = QTextTableCellFormat()
        head.setBackground(theme.current().color("window"))

        for row, cells in enumerate(grid.rows):
            for column, runs in enumerate(cells):
                cell = table.cellAt(row, column)
                is_header_row = row == 0
                if is_header_row:
                    cell.setFormat(head)
                cursor = cell.firstCursorPosition()
                paragraph_format = QTextBlockFormat()
                paragraph_format.setProperty(_FACT_KEY_PROPERTY, look.key)
                paragraph_format.setAlignment(
                    Qt.AlignmentFlag.AlignRight if grid.right[column] else Qt.AlignmentFlag.AlignLeft
                )
                cursor.setBlockFormat(paragraph_format)
                for run in runs:
                    insert_run(cursor, run)

        self.cursor.setPosition(table.lastPosition() + 1)
        self._uses_current_block = True


def _build_table_format(look: RichLineStyle) -> QTextTableFormat:
    current_theme = theme.current()
    text_format = QTextTableFormat()
    text_format.setHeaderRowCount(1)
    text_format.setBorderCollapse(True)
    text_format.setBorder(1)
    text_format.setBorderBrush(current_theme.color("border"))
    text_format.setCellPadding(5)

    text_format.setWidth(QTextLength(QTextLength.Type.PercentageLength, 100))
    text_format.setLeftMargin(current_theme.px(look.left))
    text_format.setRightMargin(current_theme.px(look.right))
    text_format.setTopMargin(current_theme.px(look.top))
    text_format.setBottomMargin(current_theme.px(10))
    return text_format


def get_list_number(block: QTextBlock) -> int | None:
    """Return a block's number in its list, ``BULLET`` in a bulleted list, or None outside a list."""
    text_list = block.textList() if block.isValid() else None
    if text_list is None:
        return None
    text_format = text_list.format()
    if text_format.style() == QTextListFormat.Style.ListDecimal:
        return text_format.start() + text_list.itemNumber(block)
    return BULLET


def get_list_depth(block: QTextBlock) -> int:
    """Return the number of list items that enclose a block; 0 outside a list."""
    text_list = block.textList() if block.isValid() else None
    return max(0, text_list.format().indent() - 1) if text_list is not None else 0


class RichTextSpan(NamedTuple):
    """Hold the document range of one fact (``key``) or of one free-text line or table (``part``).

    ``lines`` are the lines and tables of a fact.
    """

    key: str
    part: MarkdownLine | MarkdownTable | None
    start: int
    end: int
    lines: tuple[MarkdownLine | MarkdownTable, ...] = ()


def iter_spans(document: QTextDocument) -> Iterator[RichTextSpan]:
    """Yield the facts, free-text lines and tables of a document in order."""
    tables = {
        frame.firstPosition(): frame for frame in document.rootFrame().childFrames() if isinstance(frame, QTextTable)
    }

    fact: RichTextSpan | None = None
    block = document.begin()
    while block.isValid():
        key = get_fact_key(block)
        start = block.position()
        table = tables.get(start)
        end = table.lastPosition() if table is not None else start + block.length() - 1

        if fact is not None and fact.key != key:
            yield fact
            fact = None

        part = _to_markdown_table(table) if table is not None else read_line(block)
        if not key:
            yield RichTextSpan("", part, start, end)
        elif fact is None:
            fact = RichTextSpan(key, None, start, end, (part,))
        else:
            fact = fact._replace(end=end, lines=(*fact.lines, part))

        block = document.findBlock(end).next() if table is not None else block.next()
    if fact is not None:
        yield fact


def read_line(block: QTextBlock) -> MarkdownLine:
    """Return the text, style and list position of a paragraph."""
    heading = block.blockFormat().headingLevel()
    runs = normalize_runs(_iter_runs(block, is_heading=bool(heading)))
    return MarkdownLine(runs, heading, get_list_number(block), get_list_depth(block))


def _iter_runs(block: QTextBlock, *, is_heading: bool = False) -> Iterator[MarkdownRun]:
    encoded = block.text().encode("utf-16-le", "surrogatepass")  # Qt positions count UTF-16 code units
    for format_range in block.textFormats():
        start = 2 * format_range.start
        end = start + 2 * format_range.length
        text = encoded[start:end].decode("utf-16-le", "replace")
        character_format = format_range.format
        if picture := read_picture(character_format):
            yield from [picture] * format_range.length
            continue
        yield MarkdownRun(
            text,
            character_format.fontWeight() >= QFont.Weight.DemiBold and not is_heading,
            character_format.fontItalic(),
            link=character_format.anchorHref(),
            field=get_field_source(character_format),
            passage=character_format.stringProperty(PASSAGE_PROPERTY),
        )


def get_field_source(character_format: QTextFormat) -> str:
    """Return the ``field`` of a run. Text typed after a field inherits its properties, but is no object."""
    return character_format.stringProperty(FIELD_PROPERTY) if character_format.objectType() == FIELD_OBJECT else ""


def read_runs(block: QTextBlock) -> Runs:
    """Return the runs of a paragraph, with the spaces at its edges."""
    return tuple(_iter_runs(block))


def _to_markdown_table(table: QTextTable) -> MarkdownTable:
    def read_cell(row: int, column: int) -> Runs:
        cell = table.cellAt(row, column)
        block = cell.firstCursorPosition().block()
        cell_runs = []
        while block.isValid() and block.position() <= cell.lastPosition():
            cell_runs += [*_iter_runs(block), MarkdownRun(LINE_BREAK)]
            block = block.next()
        return normalize_runs(cell_runs)

    columns = range(table.columns())
    heads = (table.cellAt(0, column).firstCursorPosition().blockFormat() for column in columns)
    return MarkdownTable(
        tuple(tuple(read_cell(row, column) for column in columns) for row in range(table.rows())),
        tuple(bool(head.alignment() & Qt.AlignmentFlag.AlignRight) for head in heads),
    )
