"""Write ODS workbooks with typed cells and French formats."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from pathlib import Path
from xml.sax.saxutils import escape, quoteattr

from secretariat.formats.worksheet_limits import (
    Value,
    check_row_number,
    clean_worksheet_name,
    compute_column_widths,
    format_cell_text,
    is_representable,
)

_CM_PER_CHARACTER = 0.2

_ODF = "urn:oasis:names:tc:opendocument:xmlns:"
_DAY = (
    '<number:day number:style="long"/><number:text>/</number:text><number:month number:style="long"/>'
    '<number:text>/</number:text><number:year number:style="long"/>'
)
_HOUR = (
    '<number:text> </number:text><number:hours number:style="long"/><number:text>:</number:text>'
    '<number:minutes number:style="long"/>'
)
_ODS_STYLES = (
    f'<number:date-style style:name="N1">{_DAY}</number:date-style>'
    f'<number:date-style style:name="N2">{_DAY}{_HOUR}</number:date-style>'
    '<number:number-style style:name="N3"><number:number number:decimal-places="2" number:min-decimal-places="2" '
    'number:min-integer-digits="1" number:grouping="true"/></number:number-style>'
    '<number:number-style style:name="N4"><number:number number:decimal-places="0" number:min-integer-digits="1"/>'
    "</number:number-style>"
    '<style:style style:name="header" style:family="table-cell"><style:text-properties fo:font-weight="bold"/>'
    "</style:style>"
    '<style:style style:name="day" style:family="table-cell" style:data-style-name="N1"/>'
    '<style:style style:name="moment" style:family="table-cell" style:data-style-name="N2"/>'
    '<style:style style:name="decimal" style:family="table-cell" style:data-style-name="N3"/>'
    '<style:style style:name="integer" style:family="table-cell" style:data-style-name="N4"/>'
)
_ODS_OPENING = (
    '<?xml version="1.0" encoding="UTF-8"?>'
    f'<office:document-content xmlns:office="{_ODF}office:1.0" xmlns:style="{_ODF}style:1.0" '
    f'xmlns:text="{_ODF}text:1.0" '
    f'xmlns:table="{_ODF}table:1.0" xmlns:fo="{_ODF}xsl-fo-compatible:1.0" xmlns:number="{_ODF}datastyle:1.0" '
    'office:version="1.2"><office:automatic-styles>'
)
_ODS_BODY = "</office:automatic-styles><office:body><office:spreadsheet>"
_ODS_SETTINGS_OPENING = (
    '<?xml version="1.0" encoding="UTF-8"?>'
    f'<office:document-settings xmlns:office="{_ODF}office:1.0" xmlns:config="{_ODF}config:1.0" office:version="1.2">'
    '<office:settings><config:config-item-set config:name="ooo:view-settings">'
    '<config:config-item-map-indexed config:name="Views"><config:config-item-map-entry>'
    '<config:config-item-map-named config:name="Tables"><config:config-item-map-entry config:name='
)
_ODS_SETTINGS_CLOSING = (
    '><config:config-item config:name="VerticalSplitMode" config:type="short">2</config:config-item>'
    '<config:config-item config:name="VerticalSplitPosition" config:type="int">1</config:config-item>'
    '<config:config-item config:name="PositionBottom" config:type="int">1</config:config-item>'
    "</config:config-item-map-entry></config:config-item-map-named></config:config-item-map-entry>"
    "</config:config-item-map-indexed></config:config-item-set></office:settings></office:document-settings>"
)


def write_ods(
    partial: Path,
    headers: Sequence[str],
    rows: Iterable[Sequence[Value]],
    sample: Sequence[Sequence[Value]],
    title: str,
) -> None:
    """Write a sheet of an OpenDocument workbook; ``sample`` rows give the widths of the columns.

    The package comes from odfdo; the cells are written as text, since one object per cell takes a hundred times longer.

    Raises ``TooManyRowsError`` if the rows do not fit into one sheet.
    """
    from odfdo import Document

    package = Document("spreadsheet").container
    assert package is not None  # a document made from a template has its package
    package.set_part("content.xml", b"".join(_iter_ods_content(headers, rows, sample, title)))
    package.set_part("settings.xml", _build_ods_settings(clean_worksheet_name(title)))
    package.save(partial)


def _iter_ods_content(
    headers: Sequence[str], rows: Iterable[Sequence[Value]], sample: Sequence[Sequence[Value]], title: str
) -> Iterator[bytes]:
    widths = compute_column_widths(headers, sample) or [10]
    styles = "".join(
        f'<style:style style:name="co{number}" style:family="table-column">'
        f'<style:table-column-properties style:column-width="{width * _CM_PER_CHARACTER:.2f}cm"/></style:style>'
        for number, width in enumerate(widths)
    )
    columns = "".join(f'<table:table-column table:style-name="co{number}"/>' for number in range(len(widths)))
    table = f"<table:table table:name={quoteattr(clean_worksheet_name(title))}>{columns}"

    yield f"{_ODS_OPENING}{styles}{_ODS_STYLES}{_ODS_BODY}{table}".encode()
    yield _build_ods_row(headers, "header")
    for line, row in enumerate(rows, start=1):
        check_row_number(line)
        yield _build_ods_row(row)
    yield b"</table:table></office:spreadsheet></office:body></office:document-content>"


def _build_ods_row(row: Sequence[Value], style: str = "") -> bytes:
    return f"<table:table-row>{''.join(_build_ods_cell(value, style) for value in row)}</table:table-row>".encode()


def _build_ods_cell(value: Value, style: str) -> str:
    if value is None or value == "":
        return "<table:table-cell/>"

    text = escape(format_cell_text(value))
    if isinstance(value, (bool, str)) or not is_representable(value):
        lines = "".join(f"<text:p>{_encode_ods_spaces(part)}</text:p>" for part in text.split("\n"))
        named = f' table:style-name="{style}"' if style else ""
        return f'<table:table-cell{named} office:value-type="string">{lines}</table:table-cell>'

    if isinstance(value, datetime):
        style = "moment"
        kind = f'office:value-type="date" office:date-value="{value:%Y-%m-%dT%H:%M:%S}"'
    elif isinstance(value, date):
        style = "day"
        kind = f'office:value-type="date" office:date-value="{value.isoformat()}"'
    elif isinstance(value, int):
        style = "integer"
        kind = f'office:value-type="float" office:value="{value}"'
    else:
        style = "decimal"
        kind = f'office:value-type="float" office:value="{value:f}"'
    return f'<table:table-cell table:style-name="{style}" {kind}><text:p>{text}</text:p></table:table-cell>'


def _encode_ods_spaces(text: str) -> str:
    # A paragraph swallows spaces beyond the first; readers ignore <text:tab/>, so a tab becomes a space.
    return re.sub(r"^ +| {2,}", lambda run: f'<text:s text:c="{len(run.group())}"/>', text.replace("\t", " "))


def _build_ods_settings(name: str) -> bytes:
    # Freeze the header row, as in XLSX.
    return f"{_ODS_SETTINGS_OPENING}{quoteattr(name)}{_ODS_SETTINGS_CLOSING}".encode()
