"""Write tables as CSV for French Excel, XLSX or ODS, so that they can be read back without loss."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date, datetime
from decimal import Decimal
from itertools import chain, islice
from pathlib import Path
from typing import NamedTuple, TextIO

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.formats.csv_reader import REINTERPRETED_CELL
from secretariat.formats.workbook_values import format_yes_no
from secretariat.formats.workbook_writer import HEAD_ROW_COUNT, SAMPLE_ROW_COUNT, Worksheet, write_xlsx
from secretariat.formats.worksheet_limits import Value

__all__ = [
    "EXTENSIONS",
    "WorksheetData",
    "UnknownExtensionError",
    "Value",
    "build_csv_bytes",
    "escape_csv_cell",
    "write_workbook",
    "write_table",
]

EXTENSIONS = (".csv", ".xlsx", ".ods")


_DANGEROUS = re.compile(r"'*[=+\-@\t\r]")
# A number or a telephone number cannot be a formula: « -12,50 » and « +33 5 45 00 00 00 » stay what they are.
_HARMLESS = re.compile(r"[+-]\d[\d .,\u00a0\u202f]*")
_CONTROLS = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\ud800-\udfff\ufffe\uffff]")
_REPORT_EVERY = 500


class UnknownExtensionError(UserError):
    """Raised when the target's extension is not a supported table format."""


def write_table(
    target: Path,
    headers: Sequence[str],
    rows: Iterable[Sequence[Value]],
    *,
    title: str = "",
    progress: Progress | None = None,
) -> None:
    """Write a table atomically, as ``.csv``, ``.xlsx`` or ``.ods`` according to the extension.

    ``title`` names the worksheet. Cancelling leaves an existing file untouched. Raises ``UnknownExtensionError``,
    ``TooManyRowsError`` for a workbook, or ``InfrastructureError`` for a disk error.
    """
    write = _WRITERS.get(target.suffix.lower())
    if write is None:
        raise UnknownExtensionError(N_("End the name “{file}” with .csv, .xlsx or .ods."), file=target.name)
    with write_atomically(target) as partial:
        write(partial, [_clean(header) for header in headers], _clean_with_progress(rows, progress), title)


class WorksheetData(NamedTuple):
    """Hold the title, headers and rows of one worksheet to export."""

    title: str
    headers: Sequence[str]
    rows: Iterable[Sequence[Value]]


def write_workbook(target: Path, worksheets: Sequence[WorksheetData], *, progress: Progress | None = None) -> None:
    """Write several tables, which need distinct titles, to one XLSX workbook atomically.

    Raises ``TooManyRowsError``, or ``InfrastructureError`` for a disk error.
    """
    with write_atomically(target) as partial:
        sheets = []
        for title, headers, rows in worksheets:
            clean_headers = [_clean(header) for header in headers]
            sheets.append(Worksheet(title, clean_headers, *_split_head(_clean_with_progress(rows, progress))))
        write_xlsx(partial, *sheets)


def escape_csv_cell(text: str) -> str:
    """Prefix a CSV cell with an apostrophe if a spreadsheet would take it for a formula.

    This applies to a leading ``= + - @``, except in numbers, and to text that import would reinterpret (``NULL``,
    ``'01000``).
    """
    if (_DANGEROUS.match(text) and not _HARMLESS.fullmatch(text)) or REINTERPRETED_CELL.fullmatch(text):
        return f"'{text}"
    return text


def _clean_with_progress(rows: Iterable[Sequence[Value]], progress: Progress | None) -> Iterator[list[Value]]:
    total = len(rows) if progress and isinstance(rows, Sequence) else 0
    for done, row in enumerate(rows):
        if progress and done % _REPORT_EVERY == 0:
            progress.update(done, total)
        yield [_clean(value) if isinstance(value, str) else value for value in row]


def _clean(text: str) -> str:
    # Drop control characters, which the formats cannot hold, and outer spaces, which reading strips.
    text = text.strip()
    if _CONTROLS.search(text):
        text = _CONTROLS.sub("", text).strip()
    return text.replace("\r\n", "\n").replace("\r", "\n") if "\r" in text else text


def build_csv_bytes(headers: Sequence[str], rows: Iterable[Sequence[Value]]) -> bytes:
    """Return a table as CSV bytes: UTF-8 with BOM, separated by semicolons."""
    text = io.StringIO(newline="")
    _write_csv_rows(text, headers, _clean_with_progress(rows, None))
    return text.getvalue().encode("utf-8-sig")


def _write_csv(partial: Path, headers: Sequence[str], rows: Iterable[Sequence[Value]], title: str) -> None:
    del title  # readers would take a title line for a preamble
    with partial.open("w", encoding="utf-8-sig", newline="") as file:
        _write_csv_rows(file, headers, rows)


def _write_csv_rows(file: TextIO, headers: Sequence[str], rows: Iterable[Sequence[Value]]) -> None:
    writer = csv.writer(file, delimiter=";", lineterminator="\r\n")
    writer.writerow([escape_csv_cell(header) for header in headers])
    writer.writerows([_format_csv_value(value) for value in row] for row in rows)


def _format_csv_value(value: Value) -> str:
    if isinstance(value, str):
        return escape_csv_cell(value)
    if value is None:
        return ""
    if isinstance(value, bool):
        return format_yes_no(value)
    if isinstance(value, Decimal):
        return format(value, "f").replace(".", ",")
    if isinstance(value, datetime):
        return f"{format_french_date(value)} {value:%H:%M}"
    if isinstance(value, date):
        return format_french_date(value)
    return str(value)


def format_french_date(value: date) -> str:
    """Format a date as DD/MM/YYYY, always with a four-digit year."""
    return f"{value.day:02}/{value.month:02}/{value.year:04}"


def _write_xlsx(partial: Path, headers: Sequence[str], rows: Iterable[Sequence[Value]], title: str) -> None:
    write_xlsx(partial, Worksheet(title, headers, *_split_head(rows)))


def _write_ods(partial: Path, headers: Sequence[str], rows: Iterable[Sequence[Value]], title: str) -> None:
    from secretariat.formats.ods_writer import write_ods  # odfdo is slow to load

    first, rest = _split_head(rows)
    write_ods(partial, headers, chain(first, rest), first[:SAMPLE_ROW_COUNT], title)


def _split_head(rows: Iterable[Sequence[Value]]) -> tuple[list[Sequence[Value]], Iterator[Sequence[Value]]]:
    source = iter(rows)
    return list(islice(source, HEAD_ROW_COUNT)), source


_WRITERS: dict[str, Callable[[Path, Sequence[str], Iterable[Sequence[Value]], str], None]] = {
    ".csv": _write_csv,
    ".xlsx": _write_xlsx,
    ".ods": _write_ods,
}
