"""Cuts a text file into rows: separator by score, quoted lines kept whole, lines numbered as an editor shows them."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Callable, Iterator
from functools import partial
from itertools import repeat
from operator import methodcaller

from secretariat.base.collector import collector_paused
from secretariat.base.i18n import N_
from secretariat.interchange.layout import find_layout
from secretariat.interchange.shapes import Row, UnreadableFile

DELIMITERS = (";", ",", "\t", "|")

_SAMPLE_CHARACTERS = 65_536
_SAMPLE_LINES = 200
_INVISIBLE = "\u200b\u200e\u200f\u2060\ufeff"
_TRIMMED = _INVISIBLE + " \t\n\r\v\f\u00a0\u2002\u2003\u2007\u2008\u2009\u200a\u202f\u3000"
_row: Callable[[tuple[int, tuple[str, ...]]], Row] = partial(tuple.__new__, Row)
_DECLARED = re.compile(r'"?sep=(.)"?\r?\n', re.IGNORECASE)
_KEPT_AS_TEXT = re.compile(r"'\d{4,}")
TAKEN_OTHERWISE = re.compile(r"'*NULL|'+\d{4,}")
_PROTECTED = re.compile(r"'+[=+\-@]")


def read_delimited(text: str, delimiter: str | None = None) -> tuple[list[Row], str]:
    """The filled rows of a delimited text, and the separator found, or imposed by ``delimiter``."""
    rows, delimiter = cut_rows(text, delimiter)
    # Millions of small objects, none of them garbage: looking for cycles among them doubles the time.
    with collector_paused():
        return list(rows()), delimiter


def cut_rows(text: str, delimiter: str | None = None) -> tuple[Callable[[], Iterator[Row]], str]:
    """The same rows one by one, as often as they are asked for."""
    # At the end of an unquoted line it goes with the blanks around the last cell.
    if "\r" in text and ('"' in text or text.count("\r") != text.count("\r\n")):
        text = text.replace("\r\n", "\n").replace("\r", "\n")
    first_line = 1
    if declared := _DECLARED.match(text):
        delimiter = delimiter or declared.group(1)
        text = text[declared.end() :]
        first_line = 2
    if delimiter is None:
        delimiter = guess_delimiter(text)
    elif len(delimiter) != 1 or delimiter in '"\r\n\0':
        raise UnreadableFile(N_("The separator must be one character: “;”, “,”, “|” or a tab."))
    return partial(_rows, text, delimiter, first_line), delimiter


def guess_delimiter(text: str) -> str:
    """The separator among ``; , tab |`` that cuts the lines below the headers most evenly."""
    sample = text[:_SAMPLE_CHARACTERS]
    if len(sample) < len(text):
        sample = sample[: sample.rfind("\n") + 1] or sample
    return max(DELIMITERS, key=lambda delimiter: _score(sample, delimiter))


def _score(sample: str, delimiter: str) -> float:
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
    layout = find_layout(rows)
    body = rows[layout.first_index :] or rows
    widths = [len(row.cells) for row in body]
    usual = max(set(widths), key=widths.count)
    if layout.header_index is not None and len(body) < 3:
        usual = max(usual, len(rows[layout.header_index].cells))
    if usual < 2:
        return 0.05 if max(len(row.cells) for row in rows) > 1 else 0.0
    evenness = widths.count(usual) / len(widths)
    return evenness * evenness * float((usual - 1) ** 0.5) * (1 + layout.known_count)


def _rows(text: str, delimiter: str, first_line: int) -> Iterator[Row]:
    strip = methodcaller("strip", _TRIMMED) if any(char in text for char in _INVISIBLE) else str.strip
    cut = _quoted if '"' in text else _unquoted
    rows: Iterator[Row] = (
        _row((line, kept)) for line, cells in cut(text, delimiter, first_line) if any(kept := tuple(map(strip, cells)))
    )
    if cut is _quoted and text.count('"') % 2:
        rows = _closed(rows)
    if cut is _quoted and '="' in text:
        rows = (Row(row.line, tuple(map(_formula_text, row.cells))) for row in rows)
    has_apostrophes = "'" in text
    if has_apostrophes and any(f"'{sign}" in text for sign in "=+-@"):
        rows = (Row(row.line, tuple(map(unprotect, row.cells))) for row in rows)
    if has_apostrophes and text.lstrip().startswith("'") and f"'{delimiter}'" in text.partition("\n")[0]:
        rows = (Row(row.line, tuple(map(_between_apostrophes, row.cells))) for row in rows)
    if "NULL" in text or (has_apostrophes and _KEPT_AS_TEXT.search(text)):
        rows = (Row(row.line, tuple(map(_as_meant, row.cells))) for row in rows)
    return rows


def _between_apostrophes(cell: str) -> str:
    return cell[1:-1].strip() if len(cell) > 1 and cell[0] == cell[-1] == "'" else cell


def _as_meant(cell: str) -> str:
    # Databases write NULL for nothing, and shops '01000 so that a spreadsheet keeps the zero.
    return "" if cell == "NULL" else cell[1:] if TAKEN_OTHERWISE.fullmatch(cell) else cell


def _closed(rows: Iterator[Row]) -> Iterator[Row]:
    """The rows, unless the last one is what a forgotten quotation mark made of many."""
    row = None
    for row in rows:
        yield row
    if row and "\n" in row.cells[-1]:
        raise _open_quote(row.line)


def _unquoted(text: str, delimiter: str, first_line: int) -> Iterator[tuple[int, list[str]]]:
    """The lines of a text without quotation marks: each is a row."""
    return enumerate(map(str.split, text.split("\n"), repeat(delimiter)), start=first_line)


def _quoted(text: str, delimiter: str, first_line: int) -> Iterator[tuple[int, list[str]]]:
    """The rows with the line on which each begins."""
    reader = csv.reader(io.StringIO(text), delimiter=delimiter)
    line = first_line
    try:
        for cells in reader:
            yield line, cells
            line = reader.line_num + first_line
    except csv.Error:
        raise _open_quote(line) from None


def _open_quote(line: int) -> UnreadableFile:
    return UnreadableFile(
        N_('Line {line}: a quotation mark (") is opened and never closed. Correct it, then import the file again.'),
        line=line,
    )


def _formula_text(cell: str) -> str:
    # Banks and Excel users write ="00123" so that a spreadsheet keeps the zeros.
    return cell[2:-1] if len(cell) > 2 and cell.startswith('="') and cell.endswith('"') else cell


def unprotect(cell: str) -> str:
    """The text of a cell without the apostrophe that :func:`~.writers.protect` put before ``= + - @``."""
    return cell[1:] if _PROTECTED.match(cell) else cell
