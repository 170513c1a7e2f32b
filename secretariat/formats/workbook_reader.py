"""Read the worksheets of XLSX, XLS and ODS workbooks as text."""

from __future__ import annotations

import io
import re
import zipfile
import zlib
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from itertools import islice
from typing import IO, TYPE_CHECKING, NamedTuple

from secretariat.core.i18n import N_, _, ngettext
from secretariat.formats.header_detection import MAX_PREAMBLE_ROWS, find_header_layout
from secretariat.formats.list_limits import check_row_count
from secretariat.formats.table_types import ZIP_SIGNATURES, Row, UnreadableFileError
from secretariat.formats.workbook_errors import (
    build_damaged_workbook_error,
    build_locked_workbook_error,
    build_text_document_error,
    build_unknown_worksheet_error,
)
from secretariat.formats.workbook_values import format_percentage, format_workbook_value
from secretariat.formats.worksheet_annotations_reader import (
    WorksheetMetadata,
    parse_column_index,
    read_worksheet_metadata,
)
from secretariat.formats.worksheet_choice import choose_worksheet
from secretariat.formats.xls_annotations_reader import read_xls_metadata

if TYPE_CHECKING:
    from python_calamine import CalamineSheet, CalamineWorkbook

UNPACKED_LIMIT = 800_000_000
"""Maximum uncompressed size of a workbook, in bytes."""

CELL_LIMIT = 60_000_000
"""Maximum size of the used range: one stray distant cell costs memory for all cells before it."""

_MAX_LISTED_LINES = 8
_MAX_MERGED_LINES = 1_000
_SAMPLE_ROWS = MAX_PREAMBLE_ROWS + 10  # read to choose among several sheets
_DISTANT_ROW = 200_000
_CHUNK_BYTES = 8_000_000
_VALUE = re.compile(rb"<(?:\w+:)?(?:v|t)(?: [^>/]*)?>[^<]")
_ODF = b"application/vnd.oasis.opendocument"
_ODS_TYPE = b"application/vnd.oasis.opendocument.spreadsheet"
_LAST_ROW = re.compile(rb'<(?:\w+:)?row [^>]*?\br="(\d+)"')
_FILLED_CELL = re.compile(rb'<(?:\w+:)?c r="([A-Z]{1,3})(\d+)"[^>/]*>')
_ODS_ROW = re.compile(rb"<table:table-row\b(?P<attributes>[^>]*?)(?:/>|>(?P<cells>.*?)</table:table-row>)", re.DOTALL)
_ODS_VALUE = re.compile(rb'<text:p[^>/]*>(?!</)|office:(?:date-)?value="')
_REPEATED = re.compile(rb'number-(?:rows|columns)-repeated="(?P<count>\d+)"')


class WorkbookSheet(NamedTuple):
    """Hold a sheet's non-empty ``rows`` and ``name``, the ``names`` of all sheets, and the filled ones left unread."""

    rows: list[Row]
    name: str
    names: tuple[str, ...]
    unread_names: list[str]


def detect_zip_workbook_format(data: bytes) -> str:
    """Return ``xlsx`` or ``ods`` for a zipped workbook.

    Raises ``UnreadableFileError`` for another archive, or an encrypted or oversized workbook.
    """
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            entries = {entry.filename: entry for entry in archive.infolist()}
            if sum(entry.file_size for entry in entries.values()) > UNPACKED_LIMIT:
                raise UnreadableFileError(N_("This workbook is too large. Save only the sheet that you need, as CSV."))

            if any(name.startswith("xl/workbook") for name in entries):
                _check_xlsx_used_range(archive, entries)
                return "xlsx"

            if "mimetype" in entries and archive.read("mimetype").startswith(_ODS_TYPE):
                if "META-INF/manifest.xml" in entries and b"encryption-data" in archive.read("META-INF/manifest.xml"):
                    raise build_locked_workbook_error()
                _check_ods_used_range(archive.read("content.xml"))
                return "ods"

            if "word/document.xml" in entries or ("mimetype" in entries and _ODF in archive.read("mimetype")):
                raise build_text_document_error()
    except (zipfile.BadZipFile, KeyError, RuntimeError, EOFError, OSError, zlib.error):
        raise build_damaged_workbook_error() from None
    raise UnreadableFileError(N_("This archive is not a workbook: unpack it, then import the table that it holds."))


def read_workbook(
    data: bytes, worksheet: str | None = None, warnings: list[str] | None = None, *, with_hidden_rows: bool = False
) -> WorkbookSheet:
    """Read one worksheet. Without ``worksheet``, ``choose_worksheet`` decides.

    Messages about skipped content are appended to ``warnings``. Raises ``UnreadableFileError`` if the workbook is
    locked or damaged, or has no such sheet, or if a line is partly struck out. ``with_hidden_rows`` reads every row.
    """
    from python_calamine import CalamineError, CalamineWorkbook, PasswordError, SheetVisibleEnum

    try:
        workbook = CalamineWorkbook.from_filelike(io.BytesIO(data))
        names = tuple(workbook.sheet_names)
        if worksheet is not None:
            if worksheet not in names:
                raise build_unknown_worksheet_error(worksheet, names)
            rows = _read_rows(workbook, worksheet, data, warnings, with_hidden_rows=with_hidden_rows)
            return WorkbookSheet(rows, worksheet, names, [])

        visible = [meta.name for meta in workbook.sheets_metadata if meta.visible == SheetVisibleEnum.Visible]
        name = _choose_worksheet(workbook, visible or list(names))
        rows = _read_rows(workbook, name, data, warnings, with_hidden_rows=with_hidden_rows) if name else []
        unread_names = [other for other in visible if other != name and _is_filled(workbook, other)]
        return WorkbookSheet(rows, name, names, unread_names)
    except PasswordError:
        raise build_locked_workbook_error() from None
    except (CalamineError, OSError, ValueError):
        raise build_damaged_workbook_error() from None
    except BaseException as error:
        if _is_panic(error):
            raise build_damaged_workbook_error() from None
        raise


def _is_panic(error: BaseException) -> bool:
    """Return whether a broken file made the Rust reader panic. Its error is no ``Exception`` and has no public name."""
    return type(error).__name__ == "PanicException"


def _choose_worksheet(workbook: CalamineWorkbook, names: list[str]) -> str:
    sheets = {}
    if len(names) > 1:
        for name in names:
            if _is_filled(workbook, name):
                sheet = workbook.get_sheet_by_name(name)
                sheets[name] = _build_rows(islice(sheet.iter_rows(), _SAMPLE_ROWS)), sheet.height
    return choose_worksheet(sheets) or next(iter(names), "")


def _read_rows(
    workbook: CalamineWorkbook, name: str, data: bytes, warnings: list[str] | None, *, with_hidden_rows: bool
) -> list[Row]:
    """Return a worksheet's rows, repeating vertically merged cells on each row."""
    worksheet = workbook.get_sheet_by_name(name)
    rows = _build_rows(worksheet.iter_rows())
    if data.startswith(ZIP_SIGNATURES):
        marks = read_worksheet_metadata(data, name)
    else:
        marks = read_xls_metadata(data, workbook.sheet_names.index(name))
    rows = _correct_cells(rows, worksheet, marks)

    if with_hidden_rows:
        return rows

    visible = [row for row in rows if row.line not in marks.hidden]
    struck_lines = _find_struck_lines(visible, worksheet, marks)
    kept = [row for row in visible if row.line not in struck_lines]
    if warnings is not None:
        warnings += _list_warnings(kept, len(rows) - len(visible), struck_lines, marks)
    return kept


def _find_struck_lines(rows: list[Row], worksheet: CalamineSheet, marks: WorksheetMetadata) -> set[int]:
    """Find the lines whose filled cells are all struck out.

    Raises ``UnreadableFileError`` if a line is only partly so, which may cancel a person, a sum or an old address.
    """
    _top, left = worksheet.start or (0, 0)
    marked_lines = {line for line, _column in marks.struck | marks.partly_struck}
    struck_lines = set()
    doubtful_lines = []
    for row in (row for row in rows if row.line in marked_lines):
        filled = {(row.line, column) for column, cell in enumerate(row.cells, left) if cell}
        if filled <= marks.struck:
            struck_lines.add(row.line)
        elif filled & marks.struck or filled & marks.partly_struck:
            doubtful_lines.append(row.line)

    if doubtful_lines:
        message = N_(
            "In the sheet “{sheet}”, these lines are partly struck out: {struck_lines}. Delete the struck text, or "
            "strike out the whole line to leave it out."
        )
        raise UnreadableFileError(message, sheet=worksheet.name, struck_lines=_format_lines(doubtful_lines))
    return struck_lines


def _format_lines(lines: Sequence[int]) -> str:
    named = ", ".join(map(str, lines[:_MAX_LISTED_LINES]))
    return f"{named}…" if len(lines) > _MAX_LISTED_LINES else named


def _correct_cells(rows: list[Row], worksheet: CalamineSheet, marks: WorksheetMetadata) -> list[Row]:
    """Give cells the text that the sheet shows, and copy each vertically merged cell to the rows that it covers."""
    _top, left = worksheet.start or (0, 0)
    columns = range(left, left + worksheet.width)  # merged ranges may lie outside these columns

    # By (line, column), the line of the cell to copy. Ranges count their rows from 0.
    source_lines = {}
    for (first_row, column), (last_row, _last_column) in worksheet.merged_cell_ranges or ():
        if column in columns:
            for row_index in range(first_row + 1, min(last_row, first_row + _MAX_MERGED_LINES) + 1):
                source_lines[row_index + 1, column - left] = first_row + 1
    if not (source_lines or marks.uncalculated or marks.errors or marks.percentages):
        return rows

    cells = {row.line: list(row.cells) for row in rows}
    for (line, column), text in (dict.fromkeys(marks.uncalculated, "") | dict(marks.errors)).items():
        if line in cells and column in columns:
            cells[line][column - left] = text
    for line, column in marks.percentages:
        if line in cells and column in columns:
            cells[line][column - left] = format_percentage(cells[line][column - left])
    for (line, column), source_line in source_lines.items():
        if line in cells and source_line in cells:
            cells[line][column] = cells[source_line][column]
    return [Row(line, tuple(values)) for line, values in cells.items() if any(values)]


def _list_warnings(
    visible: list[Row], hidden_count: int, struck_lines: set[int], marks: WorksheetMetadata
) -> list[str]:
    """List what a sheet holds that is not imported."""
    warnings = []
    if hidden_count:
        warnings.append(
            ngettext(
                "{count} row that the workbook hides was left out: show it there to import it.",
                "{count} rows that the workbook hides were left out: show them there to import them.",
                hidden_count,
            )
        )
    if struck_lines:
        warnings.append(_("Struck-out lines are not imported: {lines}.", lines=_format_lines(sorted(struck_lines))))
    if marks.uncalculated:
        warnings.append(_("Some formulas have no value: open the workbook in your spreadsheet program, then save it."))

    if lines := _find_highlighted_lines(visible, marks.highlights):
        warnings.append(_("Colours are ignored. Check lines {lines}.", lines=_format_lines(lines)))
    if marks.has_comments:
        warnings.append(_("Cell comments are not imported. Copy them into a column if you need them."))
    return warnings


def _find_highlighted_lines(rows: list[Row], highlights: Mapping[int, frozenset[bytes]]) -> list[int]:
    """Return the data lines with unusual formatting, ignoring titles and regular stripes."""
    below = rows[find_header_layout(rows).first_index :] if highlights else ()
    lines = [row.line for row in below if sum(map(bool, row.cells)) > 1]
    times = Counter(look for line in lines for look in highlights.get(line, ()))
    rare = {look for look, count in times.items() if count * 5 < len(lines) * 2}
    return [line for line in lines if rare.intersection(highlights.get(line, ()))]


def _is_filled(workbook: CalamineWorkbook, name: str) -> bool:
    """Return whether a worksheet has content; True if it is too broken to check."""
    try:
        return bool(workbook.get_sheet_by_name(name).height)
    except BaseException as error:
        if isinstance(error, Exception) or _is_panic(error):
            return True
        raise


def _build_rows(values: Iterable[Sequence[object]]) -> list[Row]:
    rows: list[Row] = []
    for line, cells in enumerate(values, start=1):
        texts = tuple([format_workbook_value(cell) if cell != "" else "" for cell in cells])
        if any(texts):
            rows.append(Row(line, texts))
            check_row_count(len(rows))
    return rows


def _check_xlsx_used_range(archive: zipfile.ZipFile, entries: dict[str, zipfile.ZipInfo]) -> None:
    for name, entry in entries.items():
        if not (name.startswith("xl/worksheets/") and name.endswith(".xml")):
            continue
        with archive.open(entry) as stream:
            _check_xlsx_row_count(stream)
        with archive.open(entry) as stream:
            xml = stream.read()

        # Only a very distant last row or column justifies the slow count below.
        last_rows = _LAST_ROW.findall(xml[-20_000:])
        has_distant_row = bool(last_rows) and int(last_rows[-1]) > _DISTANT_ROW
        if not has_distant_row and not re.search(rb'r="[A-Z]{3}\d', xml):
            continue

        columns = 1
        rows = 1
        for letters, row in _FILLED_CELL.findall(xml):
            columns = max(columns, parse_column_index(letters) + 1)
            rows = max(rows, int(row))
        if columns * rows > CELL_LIMIT:
            raise _build_used_range_error()


def _check_xlsx_row_count(stream: IO[bytes]) -> None:
    """Count the filled rows of a sheet piece by piece, because one that is filled to its last row takes gigabytes."""
    count = 0
    unfinished = b""
    while chunk := stream.read(_CHUNK_BYTES):
        *rows, unfinished = (unfinished + chunk).split(b"row>")
        count += sum(1 for row in rows if _VALUE.search(row))
        check_row_count(count)


def _check_ods_used_range(xml: bytes) -> None:
    for table in xml.split(b"<table:table ")[1:]:
        line = height = width = filled_count = 0
        for row in _ODS_ROW.finditer(table):
            repeated = _REPEATED.search(row["attributes"])
            count = int(repeated["count"]) if repeated else 1
            line += count
            cells = row["cells"] or b""
            end = max(cells.rfind(b"<text:p"), cells.rfind(b"office:value"))
            if end >= 0:
                height = line
                filled_count += count if _ODS_VALUE.search(cells) else 0
                check_row_count(filled_count)
                before = cells[:end]
                width = max(width, before.count(b"<table:") + sum(map(int, _REPEATED.findall(before))))
        if height * width > CELL_LIMIT:
            raise _build_used_range_error()


def _build_used_range_error() -> UnreadableFileError:
    return UnreadableFileError(
        N_("This sheet is too large. Delete the empty rows and columns around the table, then save it.")
    )
