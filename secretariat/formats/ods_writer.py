"""Write ODS workbooks with typed cells and French formats."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from pathlib import Path
from typing import cast

from odfdo import Cell, Column, ConfigItem, Document, Paragraph, Row, Style, Table, XmlPart

from secretariat.formats.worksheet_limits import (
    Value,
    check_row_number,
    clean_worksheet_name,
    compute_column_widths,
    format_cell_text,
    is_representable,
)

_CM_PER_CHARACTER = 0.2

_DAY = (
    '<number:day number:style="long"/><number:text>/</number:text><number:month number:style="long"/>'
    '<number:text>/</number:text><number:year number:style="long"/>'
)
_HOUR = (
    '<number:text> </number:text><number:hours number:style="long"/><number:text>:</number:text>'
    '<number:minutes number:style="long"/>'
)
# By the name of their cell style. odfdo has no class for these formats, and takes them as XML.
_DATA_FORMATS = {
    "day": f"<number:date-style>{_DAY}</number:date-style>",
    "moment": f"<number:date-style>{_DAY}{_HOUR}</number:date-style>",
    "decimal": (
        '<number:number-style><number:number number:decimal-places="2" number:min-decimal-places="2" '
        'number:min-integer-digits="1" number:grouping="true"/></number:number-style>'
    ),
    "integer": (
        '<number:number-style><number:number number:decimal-places="0" number:min-integer-digits="1"/>'
        "</number:number-style>"
    ),
}


def write_ods(
    partial: Path,
    headers: Sequence[str],
    rows: Iterable[Sequence[Value]],
    sample: Sequence[Sequence[Value]],
    title: str,
) -> None:
    """Write a sheet of an OpenDocument workbook; ``sample`` rows give the widths of the columns.

    Raises ``TooManyRowsError`` if the rows do not fit into one sheet.
    """
    document = Document("spreadsheet")
    _add_cell_styles(document)

    # Attached while empty: moving a filled table into the document takes a time quadratic in its cells.
    table = Table(clean_worksheet_name(title))
    document.body.clear()
    document.body.append(table)

    for number, width in enumerate(compute_column_widths(headers, sample) or [10]):
        style = Style("table-column", name=f"column{number}", width=f"{width * _CM_PER_CHARACTER:.2f}cm")
        table.append_column(Column(style=document.insert_style(style, automatic=True)))

    table_rows = [_build_row(_build_text_cell(header, "header") for header in headers)]
    for line, row in enumerate(rows, start=1):
        check_row_number(line)
        table_rows.append(_build_row(map(_build_cell, row)))
    table.extend_rows(table_rows)

    _freeze_header_row(document, clean_worksheet_name(title))
    document.save(partial)


def _add_cell_styles(document: Document) -> None:
    document.insert_style(Style("table-cell", name="header", area="text", bold=True), automatic=True)
    for name, data_format in _DATA_FORMATS.items():
        format_name = document.insert_style(data_format, name=f"{name}-format", automatic=True)
        style = Style("table-cell", name=name)
        style.set_attribute("style:data-style-name", format_name)
        document.insert_style(style, automatic=True)


def _build_row(cells: Iterable[Cell]) -> Row:
    row = Row()
    row.extend_cells(list(cells))
    return row


def _build_cell(value: Value) -> Cell:
    if value is None or value == "":
        return Cell()

    text = format_cell_text(value)
    if isinstance(value, (bool, str)) or not is_representable(value):
        return _build_text_cell(text)
    if isinstance(value, datetime):
        return Cell(value.replace(microsecond=0, tzinfo=None), text, style="moment")
    if isinstance(value, date):
        return Cell(value, text, style="day")
    return Cell(value, text, style="integer" if isinstance(value, int) else "decimal")


def _build_text_cell(text: str, style: str | None = None) -> Cell:
    """Build a cell that no spreadsheet reads as a number or a formula, with one paragraph for each line."""
    cell = Cell(style=style)
    cell.set_attribute("office:value-type", "string")
    # Readers ignore <text:tab/>, so a tab becomes a space.
    cell.extend([Paragraph(line) for line in text.replace("\t", " ").split("\n")])
    return cell


def _freeze_header_row(document: Document, sheet_name: str) -> None:
    """Give the view of the template's only sheet to ours, with its first row frozen."""
    settings = cast(XmlPart, document.get_part("settings"))
    (view,) = settings.get_elements('//config:config-item-map-named[@config:name="Tables"]/*')
    view.clear()
    view.set_attribute("config:name", sheet_name)
    view.append(ConfigItem("VerticalSplitMode", "short", 2))
    view.append(ConfigItem("VerticalSplitPosition", "int", 1))
    view.append(ConfigItem("PositionBottom", "int", 1))

    (active_sheet,) = settings.get_elements('//config:config-item[@config:name="ActiveTable"]')
    active_sheet.text = sheet_name
