"""Read what the reader of values omits in an XLS sheet (MS-XLS): errors, percentages, hidden rows, struck cells."""

import re
from collections.abc import Iterator
from itertools import takewhile

from secretariat.formats.legacy_office_file_validation import iter_records, read_workbook_streams
from secretariat.formats.worksheet_annotations_reader import WorksheetMetadata

_SHEET = 0x0085
_END = 0x000A
_FONT = 0x0031
_NUMBER_FORMAT = 0x041E
_CELL_FORMAT = 0x00E0
_ROW = 0x0208
_BOOLEAN_OR_ERROR = 0x0205
_FORMULA = 0x0006
_SHORT_NUMBERS = 0x00BD  # of neighbouring cells
_ONE_CELL_RECORDS = frozenset((_BOOLEAN_OR_ERROR, _FORMULA, 0x0203, 0x027E, 0x00FD, 0x0204))  # then numbers and texts
_HIDDEN_FLAG = 0x20
_STRUCK_FLAG = 0x08
_SKIPPED_FONT_INDEX = 4
_PERCENT_FORMAT_IDS = (9, 10)  # built into Excel
_FORMAT_LITERAL = re.compile(r'".*?"|[\\_].')
_ERROR_TEXTS = {0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!"}


def read_xls_metadata(data: bytes, sheet_index: int) -> WorksheetMetadata:
    """Read the metadata of a sheet, without its colours and comments. The file must have been validated."""
    stream = next(iter(read_workbook_streams(data) or ()), b"")
    starts = [int.from_bytes(content[:4], "little") for record, content in iter_records(stream) if record == _SHEET]
    if sheet_index >= len(starts):
        return WorksheetMetadata()

    percent_styles, struck_styles = _find_styles(stream)
    errors = {}
    hidden = set()
    percentages = set()
    struck = set()
    for record, content in _iter_part(stream, starts[sheet_index]):
        line = _read_word(content, 0) + 1
        if record == _ROW and _read_word(content, 12) & _HIDDEN_FLAG:
            hidden.add(line)
        if (code := _find_error_code(record, content)) is not None:
            errors[line, _read_word(content, 2)] = _ERROR_TEXTS.get(code, "#N/A")
        for column, style in enumerate(_list_cell_styles(record, content), _read_word(content, 2)):
            if style in percent_styles:
                percentages.add((line, column))
            if style in struck_styles:
                struck.add((line, column))

    return WorksheetMetadata(
        hidden=frozenset(hidden), errors=errors, percentages=frozenset(percentages), struck=frozenset(struck)
    )


def _iter_part(stream: bytes, position: int) -> Iterator[tuple[int, bytes]]:
    """Yield the records of a sheet or, from position 0, those that all sheets share."""
    return takewhile(lambda entry: entry[0] != _END, iter_records(stream, position))


def _read_word(content: bytes, position: int) -> int:
    return int.from_bytes(content[position : position + 2], "little")


def _find_styles(stream: bytes) -> tuple[set[int], set[int]]:
    """Find the indexes of the cell formats that show a percentage, and of those that are struck out."""
    percent_ids = set(_PERCENT_FORMAT_IDS)
    are_fonts_struck = []
    styles = []
    for record, content in _iter_part(stream, 0):
        if record == _FONT:
            are_fonts_struck.append(bool(_read_word(content, 2) & _STRUCK_FLAG))
        elif record == _CELL_FORMAT:
            styles.append(content)
        elif record == _NUMBER_FORMAT:
            code = content[5:].decode("utf-16-le" if content[4:5] == b"\x01" else "latin-1", "replace")
            if "%" in _FORMAT_LITERAL.sub("", code):
                percent_ids.add(_read_word(content, 0))

    are_fonts_struck.insert(_SKIPPED_FONT_INDEX, False)
    struck_fonts = {index for index, is_struck in enumerate(are_fonts_struck) if is_struck}
    return (
        {index for index, style in enumerate(styles) if _read_word(style, 2) in percent_ids},
        {index for index, style in enumerate(styles) if _read_word(style, 0) in struck_fonts},
    )


def _list_cell_styles(record: int, content: bytes) -> list[int]:
    """List the format index of each filled cell of a record, from its first column on."""
    if record == _SHORT_NUMBERS:
        return [_read_word(content, position) for position in range(4, len(content) - 2, 6)]
    return [_read_word(content, 4)] if record in _ONE_CELL_RECORDS else []


def _find_error_code(record: int, content: bytes) -> int | None:
    value = content[6:14]  # after the row, the column and the format
    if record == _BOOLEAN_OR_ERROR and value[1:2] == b"\x01":
        return value[0]
    # A result that ends so is no number, and its first byte gives its type.
    if record == _FORMULA and value[6:] == b"\xff\xff" and value[0] == 2:
        return value[2]
    return None
