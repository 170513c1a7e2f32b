"""Read the Excel 2003 XML workbooks that some programs save with the extension ``.xls``."""

from __future__ import annotations

import io
from xml.etree.ElementTree import Element, ParseError

from secretariat.core.i18n import N_
from secretariat.formats.table_types import Row, UnreadableFileError
from secretariat.formats.workbook_errors import build_damaged_workbook_error, build_unknown_worksheet_error
from secretariat.formats.workbook_reader import CELL_LIMIT
from secretariat.formats.workbook_values import format_workbook_value, format_yes_no
from secretariat.formats.worksheet_choice import choose_worksheet

NAMESPACE = "urn:schemas-microsoft-com:office:spreadsheet"
COLUMN_LIMIT = 16_384

_SS = f"{{{NAMESPACE}}}"


def read_spreadsheetml(data: bytes, sheet: str | None = None) -> tuple[list[Row], str, tuple[str, ...]]:
    """Read an Excel 2003 XML workbook and return (rows, sheet name, all sheet names).

    This is the format of AssoConnect's « Excel 97 » export. Raises ``UnreadableFileError`` if the file is damaged or
    unsafe, or has no such ``sheet``.
    """
    from defusedxml.common import DefusedXmlException
    from defusedxml.ElementTree import iterparse

    names: list[str] = []
    sheets: dict[str, list[Row]] = {}
    rows: list[Row] = []
    line = 0
    cell_count = 0

    try:
        for event, element in iterparse(io.BytesIO(data), events=("start", "end"), forbid_dtd=True):
            if event == "start":
                if element.tag == f"{_SS}Worksheet":
                    names.append(element.get(f"{_SS}Name", ""))
                    rows = []
                    line = 0
            elif element.tag == f"{_SS}Row":
                line = _read_index(element, line + 1)
                cells = _read_cells(element)
                cell_count += len(cells)
                if cell_count > CELL_LIMIT:
                    raise build_damaged_workbook_error()
                if any(cells):
                    rows.append(Row(line, cells))
                element.clear()
            elif element.tag == f"{_SS}Worksheet":
                sheets[names[-1]] = rows
                element.clear()
    except DefusedXmlException:
        raise UnreadableFileError(
            N_("This XML file was not opened, for security reasons. Ask for the list as CSV, XLSX or ODS.")
        ) from None
    except (ParseError, ValueError, LookupError):
        raise build_damaged_workbook_error() from None

    if sheet is not None and sheet not in names:
        raise build_unknown_worksheet_error(sheet, names)
    if not sheet:
        sheet = choose_worksheet({name: (rows, len(rows)) for name, rows in sheets.items()}) or next(iter(names), "")
    return sheets.get(sheet, []), sheet, tuple(names)


def _read_index(element: Element, default: int) -> int:
    attribute = element.get(f"{_SS}Index")
    return max(int(attribute), default) if attribute else default


def _read_cells(row: Element) -> tuple[str, ...]:
    cells: list[str] = []
    for cell in row.iterfind(f"{_SS}Cell"):
        position = _read_index(cell, len(cells) + 1)
        if position > COLUMN_LIMIT:
            raise build_damaged_workbook_error()
        cells.extend([""] * (position - 1 - len(cells)))
        data = cell.find(f"{_SS}Data")
        cells.append(_format_data(data) if data is not None else "")
        across = int(cell.get(f"{_SS}MergeAcross", "0"))
        if across and across < COLUMN_LIMIT:
            cells.extend([""] * across)
    return tuple(cells)


def _format_data(data: Element) -> str:
    text = format_workbook_value("".join(data.itertext()))
    kind = data.get(f"{_SS}Type", "String")
    if kind == "Number" and text:
        try:
            return format_workbook_value(float(text))
        except (ValueError, OverflowError):
            return text
    if kind == "Boolean":
        return format_yes_no(text == "1")
    if kind == "DateTime":
        return text.removesuffix(".000").removesuffix("T00:00:00").replace("T", " ")
    return text
