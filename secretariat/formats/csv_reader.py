"""Parse delimited text into rows, detecting the delimiter and keeping the file's line numbers."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Callable, Iterator
from functools import partial
from itertools import islice, repeat
from operator import methodcaller

from secretariat.core.gc_control import pause_gc
from secretariat.core.i18n import N_
from secretariat.formats.header_detection import find_header_layout
from secretariat.formats.list_limits import MAX_FILE_ROWS, check_row_count
from secretariat.formats.table_types import Row, UnreadableFileError

DELIMITERS = (";", ",", "\t", "|")

_SAMPLE_CHARACTERS = 65_536
_SAMPLE_LINES = 200
_PARTIAL_SPLIT_SCORE = 0.05
_INVISIBLE = "\u200b\u200e\u200f\u2060\ufeff"
_TRIMMED = _INVISIBLE + " \t\n\r\v\f\u00a0\u2002\u2003\u2007\u2008\u2009\u200a\u202f\u3000"
# Builds a ``Row`` from a pair without running the named tuple's slower constructor.
_make_row: Callable[[tuple[int, tuple[str, ...]]], Row] = partial(tuple.__new__, Row)
_DECLARED_DELIMITER = re.compile(r'"?sep=(?P<delimiter>.)"?\r?\n', re.IGNORECASE)
_KEPT_AS_TEXT = re.compile(r"'\d{4,}")
REINTERPRETED_CELL = re.compile(r"'*NULL|'+\d{4,}")
_PROTECTED = re.compile(r"'+[=+\-@]")


def read_delimited(text: str, delimiter: str | None = None) -> tuple[list[Row], str]:
    """Parse CSV text and return (non-empty rows, delimiter); the delimiter is guessed if not given.

    Raises ``UnreadableFileError`` for an invalid delimiter, an unclosed quotation mark or too many rows.
    """
    rows, delimiter = stream_delimited(text, delimiter)
    # Garbage collection would double the time: these millions of small objects are all alive.
    with pause_gc():
        read = list(islice(rows(), MAX_FILE_ROWS + 1))
    check_row_count(len(read))
    return read, delimiter


def stream_delimited(text: str, delimiter: str | None = None) -> tuple[Callable[[], Iterator[Row]], str]:
    """Return (function that iterates lazily over the rows of CSV text, delimiter).

    The function can be called more than once. Raises ``UnreadableFileError`` for an invalid delimiter; the iteration
    raises it for an unclosed quotation mark.
    """
    # In unquoted text, a trailing CR is stripped with the last cell's whitespace.
    if "\r" in text and ('"' in text or text.count("\r") != text.count("\r\n")):
        text = text.replace("\r\n", "\n").replace("\r", "\n")

    first_line = 1
    if declared := _DECLARED_DELIMITER.match(text):
        delimiter = delimiter or declared["delimiter"]
        text = text[declared.end() :]
        first_line = 2

    if delimiter is None:
        delimiter = guess_delimiter(text)
    elif len(delimiter) != 1 or delimiter in '"\r\n\0':
        raise UnreadableFileError(N_("The separator must be one character: “;”, “,”, “|” or a tab."))
    return partial(_iter_rows, text, delimiter, first_line), delimiter


def guess_delimiter(text: str) -> str:
    """Return the delimiter among ``; , tab |`` that splits the data lines most evenly."""
    sample = text[:_SAMPLE_CHARACTERS]
    if len(sample) < len(text):
        sample = sample[: sample.rfind("\n") + 1] or sample
    return max(DELIMITERS, key=lambda delimiter: _score_delimiter(sample, delimiter))


def _score_delimiter(sample: str, delimiter: str) -> float:
    """Score a delimiter: higher if the lines have equal widths, many columns and known headers."""
    if delimiter not in sample:
        return 0.0

    rows: list[Row] = []
    reader = csv.reader(io.StringIO(sample), delimiter=delimiter)
    try:
        for cells in reader:
            if any(cells):
                rows.append(Row(reader.line_num, tuple(cell.strip() for cell in cells)))
            if len(rows) >= _SAMPLE_LINES:
                break
    except csv.Error:
        return 0.0
    if not rows:
        return 0.0

    layout = find_header_layout(rows)
    body = rows[layout.first_index :] or rows
    widths = [len(row.cells) for row in body]
    usual = max(set(widths), key=widths.count)
    if layout.header_index is not None and len(body) < 3:
        usual = max(usual, len(rows[layout.header_index].cells))

    if usual < 2:
        # A delimiter that splits only some lines still beats one that splits none.
        return _PARTIAL_SPLIT_SCORE if max(len(row.cells) for row in rows) > 1 else 0.0
    evenness = widths.count(usual) / len(widths)
    return evenness * evenness * float((usual - 1) ** 0.5) * (1 + layout.known_count)


def _iter_rows(text: str, delimiter: str, first_line: int) -> Iterator[Row]:
    strip = methodcaller("strip", _TRIMMED) if any(char in text for char in _INVISIBLE) else str.strip
    has_quotes = '"' in text
    split_rows = _split_quoted if has_quotes else _split_unquoted
    rows: Iterator[Row] = (
        _make_row((line, stripped))
        for line, cells in split_rows(text, delimiter, first_line)
        if any(stripped := tuple(map(strip, cells)))
    )

    # Each further step is added only if the text may need it, so that plain files stay fast.
    if text.count('"') % 2:
        rows = _check_quotes_closed(rows)
    if has_quotes and '="' in text:
        rows = _convert_cells(rows, _unwrap_text_formula)

    has_apostrophes = "'" in text
    if has_apostrophes and any(f"'{sign}" in text for sign in "=+-@"):
        rows = _convert_cells(rows, unescape_formula_cell)
    if has_apostrophes and text.lstrip().startswith("'") and f"'{delimiter}'" in text.partition("\n")[0]:
        rows = _convert_cells(rows, _strip_apostrophes)
    if "NULL" in text or (has_apostrophes and _KEPT_AS_TEXT.search(text)):
        rows = _convert_cells(rows, _decode_special_cell)
    return rows


def _convert_cells(rows: Iterator[Row], convert: Callable[[str], str]) -> Iterator[Row]:
    return (Row(row.line, tuple(map(convert, row.cells))) for row in rows)


def _strip_apostrophes(cell: str) -> str:
    return cell[1:-1].strip() if len(cell) > 1 and cell[0] == cell[-1] == "'" else cell


def _decode_special_cell(cell: str) -> str:
    # Databases write NULL for an empty cell, and shops '01000 so that a spreadsheet keeps the zero.
    if cell == "NULL":
        return ""
    if REINTERPRETED_CELL.fullmatch(cell):
        return cell[1:]
    return cell


def _check_quotes_closed(rows: Iterator[Row]) -> Iterator[Row]:
    """Yield the rows, then raise if an unclosed quotation mark merged several lines into the last."""
    row = None
    for row in rows:
        yield row
    if row and "\n" in row.cells[-1]:
        raise _build_unclosed_quote_error(row.line)


def _split_unquoted(text: str, delimiter: str, first_line: int) -> Iterator[tuple[int, list[str]]]:
    """Return (line number, cells) for each line of a text without quotation marks."""
    return enumerate(map(str.split, io.StringIO(text), repeat(delimiter)), start=first_line)


def _split_quoted(text: str, delimiter: str, first_line: int) -> Iterator[tuple[int, list[str]]]:
    """Yield (first line number, cells) for each row."""
    reader = csv.reader(io.StringIO(text), delimiter=delimiter)
    line = first_line
    try:
        for cells in reader:
            yield line, cells
            line = reader.line_num + first_line
    except csv.Error:
        raise _build_unclosed_quote_error(line) from None


def _build_unclosed_quote_error(line: int) -> UnreadableFileError:
    return UnreadableFileError(
        N_('Line {line}: a quotation mark (") is opened and never closed. Correct it, then import the file again.'),
        line=line,
    )


def _unwrap_text_formula(cell: str) -> str:
    # Banks and Excel users write ="00123" so that a spreadsheet keeps the zeros.
    return cell[2:-1] if len(cell) > 2 and cell.startswith('="') and cell.endswith('"') else cell


def unescape_formula_cell(cell: str) -> str:
    """Remove the apostrophe that CSV export puts before a leading ``= + - @``."""
    return cell[1:] if _PROTECTED.match(cell) else cell
