"""Read a worksheet's hidden rows, uncalculated formulas, errors, percentages, strikethrough, colours and comments."""

from __future__ import annotations

import io
import posixpath
import re
import zipfile
from collections.abc import Iterator, Mapping
from html import unescape
from itertools import product

import msgspec

from secretariat.core.structs import Struct

_WORKSHEET_TAG = re.compile(r"<(?:\w+:)?sheet\b[^>]*>")
_RELATION = re.compile(r"<(?:\w+:)?Relationship\b[^>]*>")
_ATTRIBUTE = re.compile(r'([\w:]+)="([^"]*)"')
_HIDDEN_ROW = re.compile(rb'<(?:\w+:)?row\b(?=[^>]*\bhidden="(?:1|true)")[^>]*?\br="(\d+)"')
_EMPTY_FORMULA = re.compile(
    rb'<(?:\w+:)?c\b[^>]*?\br="([A-Z]{1,3})(\d+)"[^>]*>\s*<(?:\w+:)?f\b[^>]*?(?:/>|>[^<]*</(?:\w+:)?f>)'
    rb"\s*(?:<(?:\w+:)?v\s*/>|<(?:\w+:)?v></(?:\w+:)?v>)?\s*</(?:\w+:)?c>"
)
_ERROR_CELL = re.compile(
    rb'<(?:\w+:)?c\b(?=[^>]*\bt="e")[^>]*?\br="([A-Z]{1,3})(\d+)"[^>]*>\s*'
    rb"(?:<(?:\w+:)?f\b[^>]*?(?:/>|>[^<]*</(?:\w+:)?f>))?\s*<(?:\w+:)?v>([^<]+)"
)
_PERCENT_FORMAT_IDS = (b"9", b"10")  # built into Excel
_NUMBER_FORMAT = re.compile(rb'numFmtId="(?P<id>\d+)"')
_FORMAT_CODE = re.compile(rb'formatCode="(?P<code>[^"]*)"')
_FORMAT_LITERAL = re.compile(rb"&quot;.*?&quot;|[\\_].")
_STYLED = re.compile(rb'<c r="[A-Z]{1,3}(\d{1,7})" s="(\d+)"[^>/]*>')
# Excludes the colours of links and of ordinary text.
_HIGHLIGHT = re.compile(rb'<(?:color|fgColor) (?!theme="(?:1|10)"|rgb="FF(?:000000|0000FF|0563C1)")[^>]*>')
_STRIKE = re.compile(rb'<strike(?: val="(?:1|true)")? ?/>')
_FONT = re.compile(rb'fontId="(?P<index>\d{1,6})"')
_FILL = re.compile(rb'fillId="(?P<index>\d{1,6})"')
_ODS_TABLE = re.compile(rb'<table:table\b[^>]*\btable:name="([^"]*)"[^>]*>(.*?)</table:table>', re.DOTALL)
_ODS_ROW = re.compile(rb"<table:table-row(?=[\s/>])")
_ODS_CELL = re.compile(rb"<table:(?:covered-)?table-cell\b")
_ODS_TEXT = re.compile(rb"<text:p>(?P<text>[^<]+)")
_ODS_ERROR = b'value-type="error"'
_ODS_PERCENTAGE = b'office:value-type="percentage"'
_ODS_COLUMN = re.compile(rb"<table:table-column\s")
_ODS_STYLE = re.compile(rb'<style:style\b[^>]*?\bstyle:name="([^"]*)"(.*?)(?=<style:style\b|</office:)', re.DOTALL)
_ODS_STRIKE = re.compile(rb'style:text-line-through-style="(?P<line>[^"]*)"')
_ODS_STYLE_NAME = re.compile(rb'(?:table:|text:|parent-)style-name="(?P<name>[^"]*)"')
_ODS_DEFAULT_STYLE = re.compile(rb'default-cell-style-name="(?P<name>[^"]*)"')
_REPEATED = re.compile(rb'number-(?:rows|columns)-repeated="(?P<count>\d+)"')
_MAX_REPEATS = 100_000


class WorksheetMetadata(Struct, frozen=True, kw_only=True):
    """Hold ``hidden`` lines (from 1) and ``uncalculated`` formula cells as (line, column from 0).

    ``errors`` gives texts such as ``#REF!``, which the reader of values leaves empty, and ``percentages`` the cells
    shown as such. ``struck`` cells are struck out, and ``partly_struck`` ones have such words. ``highlights`` maps a
    line to the colours of its filled cells (only in XLSX).
    """

    hidden: frozenset[int] = frozenset()
    uncalculated: frozenset[tuple[int, int]] = frozenset()
    errors: Mapping[tuple[int, int], str] = msgspec.field(default_factory=dict)
    percentages: frozenset[tuple[int, int]] = frozenset()
    struck: frozenset[tuple[int, int]] = frozenset()
    partly_struck: frozenset[tuple[int, int]] = frozenset()
    highlights: Mapping[int, frozenset[bytes]] = msgspec.field(default_factory=dict)
    has_comments: bool = False


def read_worksheet_metadata(data: bytes, worksheet: str) -> WorksheetMetadata:
    """Read the hidden rows, highlights and other metadata of an XLSX or ODS sheet."""
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        if "content.xml" in archive.namelist():
            return _read_ods_metadata(archive.read("content.xml"), _read_part(archive, "styles.xml"), worksheet)
        xml = _read_part(archive, _find_worksheet_path(archive, worksheet))
        styles = _read_part(archive, "xl/styles.xml")
        strings = _read_part(archive, "xl/sharedStrings.xml")

    hidden = map(int, _HIDDEN_ROW.findall(xml)) if b"hidden=" in xml else ()
    cells = _EMPTY_FORMULA.findall(xml) if re.search(rb"<(?:\w+:)?f\b", xml) else ()
    errors = _ERROR_CELL.findall(xml) if b't="e"' in xml else ()
    return WorksheetMetadata(
        hidden=frozenset(hidden),
        uncalculated=frozenset((int(row), parse_column_index(letters)) for letters, row in cells),
        errors={(int(row), parse_column_index(letters)): text.decode() for letters, row, text in errors},
        percentages=_find_percentages(xml, styles),
        struck=_find_struck_cells(xml, styles),
        partly_struck=_find_partly_struck_cells(xml, strings),
        highlights=_find_highlights(xml, styles),
        has_comments=b"legacyDrawing " in xml[-2_000:],
    )


def _read_part(archive: zipfile.ZipFile, path: str) -> bytes:
    return archive.read(path) if path in archive.namelist() else b""


def _find_struck_cells(xml: bytes, styles: bytes) -> frozenset[tuple[int, int]]:
    fonts = {b"%d" % index for index, font in enumerate(_list_style_elements(styles, b"font")) if _STRIKE.search(font)}
    cell_formats = enumerate(_list_style_elements(styles, b"xf", b"cellXfs"))
    indexes = [index for index, xf in cell_formats if fonts.intersection(_FONT.findall(xf))]
    return _find_cells(xml, rb' s="(?:%b)"', indexes)


def _find_partly_struck_cells(xml: bytes, strings: bytes) -> frozenset[tuple[int, int]]:
    texts = re.split(rb"<si\b", strings)[1:] if b"<strike" in strings else ()
    indexes = [index for index, text in enumerate(texts) if _STRIKE.search(text)]
    return _find_cells(xml, rb'[^>]* t="s"><v>(?:%b)<', indexes)


def _find_cells(xml: bytes, pattern: bytes, indexes: list[int]) -> frozenset[tuple[int, int]]:
    """Find the cells whose reference is followed by ``pattern``, in which ``%b`` stands for any of ``indexes``."""
    if not indexes:
        return frozenset()
    cells = re.findall(rb'<c r="([A-Z]{1,3})(\d+)"' + pattern % b"|".join(b"%d" % index for index in indexes), xml)
    return frozenset((int(row), parse_column_index(letters)) for letters, row in cells)


def _find_percentages(xml: bytes, styles: bytes) -> frozenset[tuple[int, int]]:
    format_ids = set(_PERCENT_FORMAT_IDS)
    for element in _list_style_elements(styles, b"numFmt"):
        code = _FORMAT_CODE.search(element)
        if code and b"%" in _FORMAT_LITERAL.sub(b"", code["code"]):
            format_ids.update(_NUMBER_FORMAT.findall(element))

    cell_formats = enumerate(_list_style_elements(styles, b"xf", b"cellXfs"))
    indexes = [index for index, xf in cell_formats if format_ids.intersection(_NUMBER_FORMAT.findall(xf))]
    return _find_cells(xml, rb' s="(?:%b)"(?: t="n")?>', indexes)


def _find_highlights(xml: bytes, styles: bytes) -> dict[int, frozenset[bytes]]:
    fonts = _list_highlights(styles, b"font")
    fills = _list_highlights(styles, b"fill")
    highlight_by_style: dict[bytes, bytes] = {}
    for index, cell_format in enumerate(_list_style_elements(styles, b"xf", b"cellXfs")):
        font = _get_highlight(fonts, _FONT, cell_format)
        if fonts and font == fonts[0]:  # the look of the default font is no highlight
            font = b""
        if highlight := font + _get_highlight(fills, _FILL, cell_format):
            highlight_by_style[b"%d" % index] = highlight
    if not highlight_by_style:
        return {}

    highlights: dict[int, frozenset[bytes]] = {}
    for line, style in _STYLED.findall(xml):
        if style in highlight_by_style:
            highlights[int(line)] = highlights.get(int(line), frozenset()) | {highlight_by_style[style]}
    return highlights


def _list_highlights(styles: bytes, tag: bytes) -> list[bytes]:
    """Return the colours of each font or each fill, in order."""
    return [b"".join(_HIGHLIGHT.findall(element)) for element in _list_style_elements(styles, tag)]


def _get_highlight(highlights: list[bytes], pattern: re.Pattern[bytes], cell_format: bytes) -> bytes:
    """Return the highlight of the font or fill that a cell format refers to; that of the first one by default."""
    match = pattern.search(cell_format)
    index = int(match["index"]) if match else 0
    return highlights[index] if index < len(highlights) else b""


def _list_style_elements(styles: bytes, tag: bytes, container: bytes = b"") -> list[bytes]:
    """Return the font, fill or format elements of a workbook, in order."""
    container = container or tag + b"s"
    _before, _opening, rest = styles.partition(b"<" + container)
    inside, _closing, _after = rest.partition(b"</" + container)
    return re.split(b"<" + tag + rb"\b", inside)[1:]


def _find_worksheet_path(archive: zipfile.ZipFile, worksheet: str) -> str:
    """Return a worksheet's path in the archive, or an empty string."""
    if not {"xl/workbook.xml", "xl/_rels/workbook.xml.rels"} <= set(archive.namelist()):
        return ""
    relations = archive.read("xl/_rels/workbook.xml.rels").decode("utf-8", "replace")
    targets = {
        relation["Id"]: relation["Target"]
        for relation in _parse_tag_attributes(_RELATION, relations)
        if {"Id", "Target"} <= relation.keys()
    }

    for attributes in _parse_tag_attributes(_WORKSHEET_TAG, archive.read("xl/workbook.xml").decode("utf-8", "replace")):
        if attributes.get("name") == worksheet:
            name = next((value for key, value in attributes.items() if key.endswith(":id")), "")
            return posixpath.normpath(posixpath.join("/xl", targets.get(name, ""))).lstrip("/")
    return ""


def _parse_tag_attributes(pattern: re.Pattern[str], xml: str) -> list[dict[str, str]]:
    return [{key: unescape(value) for key, value in _ATTRIBUTE.findall(tag)} for tag in pattern.findall(xml)]


def parse_column_index(letters: bytes) -> int:
    """Return the index, from 0, of a column given by its letters, such as « AB »."""
    number = 0
    for letter in letters:
        number = number * 26 + letter - ord("A") + 1
    return number - 1


def _read_ods_metadata(xml: bytes, styles: bytes, worksheet: str) -> WorksheetMetadata:
    struck_styles = _find_struck_ods_styles(styles + xml.partition(b"<office:body")[0])
    table = b""
    if struck_styles or any(sign in xml for sign in (b"table:visibility=", _ODS_ERROR, _ODS_PERCENTAGE)):
        table = next((rows for name, rows in _ODS_TABLE.findall(xml) if unescape(name.decode()) == worksheet), b"")

    hidden: list[int] = []
    errors = {}
    percentages: set[tuple[int, int]] = set()
    for lines, attributes, cells in _iter_ods_rows(table):
        if b'table:visibility="' in attributes and b'"visible"' not in attributes:
            hidden += lines
        if _ODS_ERROR not in cells and _ODS_PERCENTAGE not in cells:
            continue
        for columns, cell in _iter_repeated(_ODS_CELL.split(cells)[1:], start=0):
            if _ODS_ERROR in cell and (text := _ODS_TEXT.search(cell)):
                errors.update(dict.fromkeys(product(lines, columns), text["text"].decode()))
            elif _ODS_PERCENTAGE in cell:
                percentages.update(product(lines, columns))

    struck, partly_struck = _find_struck_ods_cells(table if struck_styles else b"", struck_styles)
    return WorksheetMetadata(
        hidden=frozenset(hidden),
        errors=errors,
        percentages=frozenset(percentages),
        struck=frozenset(struck),
        partly_struck=frozenset(partly_struck),
        has_comments=b"<office:annotation" in xml,
    )


def _find_struck_ods_styles(xml: bytes) -> set[bytes]:
    """Find the names of the styles that strike out, by themselves or through a parent that comes before them."""
    names: set[bytes] = set()
    for name, style in _ODS_STYLE.findall(xml):
        strike = _ODS_STRIKE.search(style)
        is_struck = strike["line"] != b"none" if strike else _get_ods_style_name(style) in names
        if is_struck:
            names.add(name)
    return names


def _find_struck_ods_cells(table: bytes, styles: set[bytes]) -> tuple[set[tuple[int, int]], set[tuple[int, int]]]:
    """Find the filled cells that have one of ``styles``, maybe from their row or column, and those whose words do."""
    column_styles: dict[int, bytes] = {}
    for columns, definition in _iter_repeated(_ODS_COLUMN.split(table)[1:], start=0):
        column_styles.update(dict.fromkeys(columns, _get_ods_style_name(definition, _ODS_DEFAULT_STYLE)))

    struck: set[tuple[int, int]] = set()
    partly_struck: set[tuple[int, int]] = set()
    for lines, attributes, cells in _iter_ods_rows(table):
        row_style = _get_ods_style_name(attributes, _ODS_DEFAULT_STYLE)
        for columns, cell in _iter_repeated(_ODS_CELL.split(cells)[1:], start=0):
            text = cell.partition(b"<text:p")[2]
            if not text:
                continue
            style = _get_ods_style_name(cell) or row_style
            struck.update(product(lines, [index for index in columns if (style or column_styles.get(index)) in styles]))
            if styles.intersection(_ODS_STYLE_NAME.findall(text)):
                partly_struck.update(product(lines, columns))
    return struck, partly_struck


def _get_ods_style_name(element: bytes, pattern: re.Pattern[bytes] = _ODS_STYLE_NAME) -> bytes:
    """Return the style that an element's opening tag refers to; empty if none."""
    match = pattern.search(element.partition(b">")[0])
    return match["name"] if match else b""


def _iter_ods_rows(table: bytes) -> Iterator[tuple[range, bytes, bytes]]:
    """Yield (lines, attributes, cells) for each row of a sheet."""
    for lines, row in _iter_repeated(_ODS_ROW.split(table)[1:], start=1):
        attributes, _bracket, cells = row.partition(b">")
        yield lines, attributes, cells


def _iter_repeated(elements: list[bytes], *, start: int) -> Iterator[tuple[range, bytes]]:
    """Yield each ODS row or cell with the positions that it fills, since equal neighbours are written once."""
    for element in elements:
        repeated = _REPEATED.search(element.partition(b">")[0])
        count = int(repeated["count"]) if repeated else 1
        yield range(start, start + min(count, _MAX_REPEATS)), element
        start += count
