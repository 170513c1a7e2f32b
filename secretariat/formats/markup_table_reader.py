"""Read the XML and HTML tables that some programs save with the extension ``.xls``."""

from __future__ import annotations

import io
from html.parser import HTMLParser
from xml.etree.ElementTree import Element, ParseError

from secretariat.core.i18n import N_
from secretariat.formats.table_types import Row, UnreadableFileError
from secretariat.formats.workbook_reader import (
    CELL_LIMIT,
    build_damaged_workbook_error,
    build_unknown_worksheet_error,
    choose_worksheet,
    format_workbook_value,
    format_yes_no,
)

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


def read_html_table(text: str) -> list[Row]:
    """Return the rows of the largest table of an HTML page."""
    parser = _HtmlTableParser()
    parser.feed(text)
    parser.close()
    return max(parser.tables, key=len, default=[])


class _HtmlTableParser(HTMLParser):
    """Collect the rows of each table, numbered within their table as a spreadsheet would."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.tables: list[list[Row]] = []
        self._line = 0
        self._cells: list[str] | None = None
        self._text: list[str] | None = None
        self._span = 1

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "table":
            self._end_row()
            self.tables.append([])
            self._line = 0
        elif tag == "tr" and self.tables:
            self._end_row()
            self._line += 1
            self._cells = []
        elif tag in ("td", "th") and self._cells is not None:
            self._end_cell()
            span = dict(attrs).get("colspan") or "1"
            self._span = min(int(span), COLUMN_LIMIT) if span.isdigit() else 1
            self._text = []
        elif tag == "br" and self._text is not None:
            self._text.append("\n")

    def handle_endtag(self, tag: str) -> None:
        if tag in ("td", "th"):
            self._end_cell()
        elif tag in ("tr", "table"):
            self._end_row()

    def handle_data(self, data: str) -> None:
        if self._text is not None:
            self._text.append(data)

    def _end_cell(self) -> None:
        if self._text is not None and self._cells is not None:
            lines = "".join(self._text).split("\n")
            self._cells.append("\n".join(filter(None, (" ".join(part.split()) for part in lines))))
            self._cells.extend([""] * (self._span - 1))
        self._text = None

    def _end_row(self) -> None:
        self._end_cell()
        if self._cells is not None and any(self._cells):
            self.tables[-1].append(Row(self._line, tuple(self._cells)))
        self._cells = None
