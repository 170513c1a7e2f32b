"""Write XLSX workbooks with typed cells and French formats."""

from __future__ import annotations

import traceback
from collections.abc import Iterable, Sequence
from datetime import date, datetime, time
from itertools import chain
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple

from secretariat.core.atomic_write import make_folder_beside
from secretariat.formats.worksheet_limits import (
    Value,
    check_row_number,
    clean_worksheet_name,
    compute_column_widths,
    format_cell_text,
    is_representable,
)

CELL_LIMIT = 32_767
"""Maximum number of characters in an XLSX cell; longer text is truncated."""

HEAD_ROW_COUNT = 20_000
"""Number of rows to read before writing. From this many on, an XLSX file is written row by row, to save memory."""

SAMPLE_ROW_COUNT = 200
"""Number of rows that give the widths of the columns."""


class Worksheet(NamedTuple):
    """Hold a sheet to write; its ``first`` rows give the widths, the ``rest`` are streamed after them."""

    title: str
    headers: Sequence[str]
    first: Sequence[Sequence[Value]]
    rest: Iterable[Sequence[Value]]


def write_xlsx(partial: Path, *worksheets: Worksheet) -> None:
    """Write worksheets, which need distinct titles, to an XLSX file with frozen, filtered headers.

    Raises ``TooManyRowsError``, or ``OSError`` if the file cannot be written.
    """
    # Open the stream here so that it is always closed: Windows cannot delete an open, unfinished file.
    # The temporary folder must be removed too, because it holds member data.
    with make_folder_beside(partial) as folder, partial.open("wb") as stream:
        _write_xlsx(stream, folder, worksheets)


def _write_xlsx(stream: BinaryIO, folder: Path, worksheets: Sequence[Worksheet]) -> None:
    import xlsxwriter
    from xlsxwriter.exceptions import XlsxFileError

    options = {
        "strings_to_formulas": False,
        "strings_to_urls": False,
        "strings_to_numbers": False,
        "constant_memory": any(len(worksheet.first) >= HEAD_ROW_COUNT for worksheet in worksheets),
        "tmpdir": str(folder),
    }

    book = xlsxwriter.Workbook(stream, options)
    try:
        for worksheet in worksheets:
            _add_worksheet(book, *worksheet)
    finally:
        try:
            book.close()
        except XlsxFileError as error:
            reason = error.args[0] if error.args else None
            if isinstance(reason, OSError):
                # The traceback keeps the library's archive open: release it before the stream.
                traceback.clear_frames(reason.__traceback__)
                raise reason from error
            raise OSError(str(error)) from error


def _add_worksheet(
    book: Any, title: str, headers: Sequence[str], first: Sequence[Sequence[Value]], rest: Iterable[Sequence[Value]]
) -> None:
    worksheet = book.add_worksheet(clean_worksheet_name(title))
    bold = book.add_format({"bold": True, "bottom": 1, "valign": "top"})
    integer = book.add_format({"num_format": "0"})
    decimal = book.add_format({"num_format": "#,##0.00"})
    date_format = book.add_format({"num_format": "dd/mm/yyyy"})
    datetime_format = book.add_format({"num_format": "dd/mm/yyyy hh:mm"})

    for column, width in enumerate(compute_column_widths(headers, first[:SAMPLE_ROW_COUNT])):
        worksheet.set_column(column, column, width)
    for column, header in enumerate(headers):
        worksheet.write_string(0, column, header, bold)

    line = 0
    for line, row in enumerate(chain(first, rest), start=1):
        check_row_number(line)
        for column, value in enumerate(row):
            if value is None or value == "":
                continue
            if isinstance(value, (bool, str)) or not is_representable(value):
                worksheet.write_string(line, column, format_cell_text(value)[:CELL_LIMIT])
            elif isinstance(value, datetime):
                worksheet.write_datetime(line, column, value.replace(tzinfo=None), datetime_format)
            elif isinstance(value, date):
                worksheet.write_datetime(line, column, datetime.combine(value, time()), date_format)
            else:
                worksheet.write_number(line, column, value, integer if isinstance(value, int) else decimal)

    worksheet.freeze_panes(1, 0)
    if headers:
        worksheet.autofilter(0, 0, max(line, 1), len(headers) - 1)
