"""Insert pasted lines and tables into a formatted text."""

from __future__ import annotations

from collections.abc import Sequence
from textwrap import shorten

from PySide6.QtCore import QMimeData
from PySide6.QtGui import (
    QTextCursor,
)

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.rich_text import (
    BULLET,
    LINE_BREAK,
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    get_picture,
)
from secretariat.formats.pasted_rich_text import PastedContent
from secretariat.ui.widgets.rich_text_blocks import (
    RichTextWriter,
    get_block_format,
    get_char_format,
    remove_list_item,
)

_MAX_NAMED_LOSSES = 4
_MAX_QUOTE_LENGTH = 40


def describe_losses(content: PastedContent) -> str:
    """Return the sentence that names what a paste left out, or an empty string."""
    quotes = [shorten(text, _MAX_QUOTE_LENGTH, placeholder="…") for text in content.struck_texts]
    struck = [_("the struck text “{text}”", text=quote) for quote in quotes]
    names = [*_abridge(struck), *_abridge(content.left_out)]
    return _("Not pasted: {names}.", names=format_list(names)) if names else ""


def _abridge(names: Sequence[str]) -> list[str]:
    if len(names) <= _MAX_NAMED_LOSSES:
        return list(names)
    shown = names[: _MAX_NAMED_LOSSES - 1]
    return [*shown, _("{count} others", count=len(names) - len(shown))]


def _as_paragraph(part: MarkdownPart) -> MarkdownLine:
    """Return a line without its heading level and list marker, or the text of a table with one line per row."""
    if isinstance(part, MarkdownLine):
        return MarkdownLine(part.runs)
    runs: list[MarkdownRun] = []
    for row in part.rows:
        for rank, cell in enumerate(row):
            runs += [MarkdownRun(" " if rank else LINE_BREAK), *cell]
    return MarkdownLine(tuple(runs[1:]))


def _is_plain_paragraph(part: MarkdownPart) -> bool:
    """Return whether a part is neither a heading, a list item, a table nor a picture."""
    return part == _as_paragraph(part) and not get_picture(part)


def insert_pasted_parts(cursor: QTextCursor, parts: Sequence[MarkdownPart], source: QMimeData) -> None:
    """Insert the parts read from ``source``, within the cursor's paragraph or as paragraphs of their own."""
    pictures = [part for part in parts if get_picture(part)]
    if pictures and (table := cursor.currentTable()) is not None:
        _insert_inline(cursor, [part for part in parts if not get_picture(part)])
        cursor.setPosition(table.lastPosition() + 1)
        _insert_paragraphs(cursor, pictures)
        return

    if parts and not get_picture(parts[0]):
        leave_picture_line(cursor)
    is_single_line = len(parts) == 1 and isinstance(parts[0], MarkdownLine) and not pictures
    joins_text = is_single_line and bool(cursor.block().text())
    if joins_text and not source.hasHtml() and not _is_plain_paragraph(parts[0]):
        # Within a paragraph, a leading « - » or « 1. » stays as it was copied.
        parts = [MarkdownLine((MarkdownRun(source.text().strip()),))]

    if cursor.currentTable() is not None or joins_text or (is_single_line and _is_plain_paragraph(parts[0])):
        _insert_inline(cursor, parts)
    elif parts:
        _insert_paragraphs(cursor, parts)


def leave_picture_line(cursor: QTextCursor) -> bool:
    """If the cursor is beside a picture, start a paragraph on that side of it. Return whether it did."""
    ranges = cursor.block().textFormats()
    if cursor.hasSelection() or len(ranges) != 1 or not ranges[0].format.isImageFormat():
        return False
    is_before = cursor.atBlockStart()
    cursor.insertBlock(get_block_format(), get_char_format())
    if is_before:
        cursor.movePosition(QTextCursor.MoveOperation.PreviousCharacter)
    return True


def _insert_inline(cursor: QTextCursor, parts: Sequence[MarkdownPart]) -> None:
    """Insert text into the cursor's paragraph, which keeps its style."""
    heading = cursor.blockFormat().headingLevel()
    for rank, part in enumerate(parts):
        prefix = LINE_BREAK if rank else ""
        if len(parts) > 1 and isinstance(part, MarkdownLine) and part.number is not None:
            prefix += "• " if part.number == BULLET else f"{part.number}. "
        for run in (MarkdownRun(prefix), *_as_paragraph(part).runs):
            cursor.insertText(run.text, get_char_format(run, heading=heading))


def _insert_paragraphs(cursor: QTextCursor, parts: Sequence[MarkdownPart]) -> None:
    """Insert lines and tables. Only a plain paragraph joins the text before or after the cursor."""
    if not cursor.atBlockEnd() and (not _is_plain_paragraph(parts[-1]) or cursor.atBlockStart()):
        # The text after the cursor keeps the style of its paragraph.
        cursor.insertBlock()
        cursor.movePosition(QTextCursor.MoveOperation.PreviousCharacter)

    is_plain = not cursor.blockFormat().headingLevel() and _is_plain_paragraph(parts[0])
    if not cursor.block().text():
        # Qt's undo ends in the next paragraph if the edit began with a format, and here if it began with text.
        cursor.insertText(" ")
        cursor.deletePreviousChar()
        remove_list_item(cursor)
    elif not is_plain and isinstance(parts[0], MarkdownLine):
        cursor.insertBlock(get_block_format(), get_char_format())

    writer = RichTextWriter(cursor)
    for part in parts:
        writer.write(part)
