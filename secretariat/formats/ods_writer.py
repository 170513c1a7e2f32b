"""Write ODS workbooks with typed cells and French formats."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from pathlib import Path
from typing import Any, cast

from lxml import etree
from odfdo import Column, ConfigItem, Document, Style, Table, XmlPart

from secretariat.formats.worksheet_limits import (
    Value,
    check_row_number,
    clean_worksheet_name,
    compute_column_widths,
    format_cell_text,
    is_representable,
)

_CM_PER_CHARACTER = 0.2

_OFFICE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
# Readers drop the spaces at both ends of a paragraph, and those after a first, unless they are elements.
_COLLAPSED_SPACES = re.compile(r"(^ +| +$|(?<= ) +)")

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

    table = Table(clean_worksheet_name(title))
    document.body.clear()
    document.body.append(table)

    for number, width in enumerate(compute_column_widths(headers, sample) or [10]):
        style = Style("table-column", name=f"column{number}", width=f"{width * _CM_PER_CHARACTER:.2f}cm")
        table.append_column(Column(style=document.insert_style(style, automatic=True)))

    # odfdo's own cells are far too slow for a long list, so the rows go straight into the tree.
    content = etree.fromstring(document.content.serialize())
    _add_rows(content.find(f".//{_TABLE}table"), headers, rows)
    document.set_part("content", etree.tostring(content, encoding="UTF-8", xml_declaration=True))

    _freeze_header_row(document, clean_worksheet_name(title))
    document.save(partial)


def _add_cell_styles(document: Document) -> None:
    document.insert_style(Style("table-cell", name="header", area="text", bold=True), automatic=True)
    for name, data_format in _DATA_FORMATS.items():
        format_name = document.insert_style(data_format, name=f"{name}-format", automatic=True)
        style = Style("table-cell", name=name)
        style.set_attribute("style:data-style-name", format_name)
        document.insert_style(style, automatic=True)


def _add_rows(table: Any, headers: Sequence[str], rows: Iterable[Sequence[Value]]) -> None:
    header_row = etree.SubElement(table, f"{_TABLE}table-row")
    for header in headers:
        _add_cell(header_row, header).set(f"{_TABLE}style-name", "header")

    for line, values in enumerate(rows, start=1):
        check_row_number(line)
        row = etree.SubElement(table, f"{_TABLE}table-row")
        for value in values:
            _add_cell(row, value)


def _add_cell(row: Any, value: Value) -> Any:
    """Add a cell and return it. No spreadsheet reads a text as a number or a formula."""
    cell = etree.SubElement(row, f"{_TABLE}table-cell")
    if value is None or value == "":
        return cell

    if isinstance(value, (bool, str)) or not is_representable(value):
        cell.set(f"{_OFFICE}value-type", "string")
    elif isinstance(value, date):
        stored = value.replace(microsecond=0, tzinfo=None) if isinstance(value, datetime) else value
        cell.set(f"{_OFFICE}value-type", "date")
        cell.set(f"{_OFFICE}date-value", stored.isoformat())
        cell.set(f"{_TABLE}style-name", "moment" if isinstance(value, datetime) else "day")
    else:
        cell.set(f"{_OFFICE}value-type", "float")
        cell.set(f"{_OFFICE}value", str(value))
        cell.set(f"{_TABLE}style-name", "integer" if isinstance(value, int) else "decimal")

    # Readers ignore <text:tab/>, so a tab becomes a space.
    for line in format_cell_text(value).replace("\t", " ").split("\n"):
        _add_paragraph(cell, line)
    return cell


def _add_paragraph(cell: Any, line: str) -> None:
    paragraph = etree.SubElement(cell, f"{_TEXT}p")
    paragraph.text, *parts = _COLLAPSED_SPACES.split(line)
    for spaces, text in zip(parts[::2], parts[1::2], strict=True):
        etree.SubElement(paragraph, f"{_TEXT}s", {f"{_TEXT}c": str(len(spaces))}).tail = text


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
