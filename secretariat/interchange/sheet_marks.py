"""What a workbook says of a sheet beside its values: hidden rows, formulas without a value, colours, comments."""

from __future__ import annotations

import io
import posixpath
import re
import zipfile
from collections.abc import Mapping
from dataclasses import dataclass, field
from html import unescape

_SHEET = re.compile(r"<(?:\w+:)?sheet\b[^>]*>")
_RELATION = re.compile(r"<(?:\w+:)?Relationship\b[^>]*>")
_ATTRIBUTE = re.compile(r'([\w:]+)="([^"]*)"')
_HIDDEN_ROW = re.compile(rb'<(?:\w+:)?row\b(?=[^>]*\bhidden="(?:1|true)")[^>]*?\br="(\d+)"')
_EMPTY_FORMULA = re.compile(
    rb'<(?:\w+:)?c\b[^>]*?\br="([A-Z]{1,3})(\d+)"[^>]*>\s*<(?:\w+:)?f\b[^>]*?(?:/>|>[^<]*</(?:\w+:)?f>)'
    rb"\s*(?:<(?:\w+:)?v\s*/>|<(?:\w+:)?v></(?:\w+:)?v>)?\s*</(?:\w+:)?c>"
)
_STYLED = re.compile(rb'<c r="[A-Z]{1,3}(\d{1,7})" s="(\d+)"[^>/]*>')
# Not the colours of links and of ordinary text.
_SEEN = re.compile(rb'<strike ?/>|<(?:color|fgColor) (?!theme="(?:1|10)"|rgb="FF(?:000000|0000FF|0563C1)")[^>]*>')
_FONT, _FILL = re.compile(rb'fontId="(\d{1,6})"'), re.compile(rb'fillId="(\d{1,6})"')
_ODS_TABLE = re.compile(rb'<table:table\b[^>]*\btable:name="([^"]*)"[^>]*>(.*?)</table:table>', re.DOTALL)
_ODS_ROW = re.compile(rb"<table:table-row\b([^>]*)>")
_REPEATED = re.compile(rb'number-rows-repeated="(\d+)"')


@dataclass(frozen=True, slots=True, kw_only=True)
class SheetMarks:
    """Lines from 1; the cells of formulas without a value by line and column from 0.

    ``looks`` are the colours and crossed-out letters in the filled cells of each line that has any (XLSX only).
    """

    hidden: frozenset[int] = frozenset()
    uncalculated: frozenset[tuple[int, int]] = frozenset()
    looks: Mapping[int, frozenset[bytes]] = field(default_factory=dict)
    has_comments: bool = False


def sheet_marks(data: bytes, sheet: str) -> SheetMarks:
    """The marks of one sheet of an XLSX or ODS workbook; an old XLS tells none."""
    if not data.startswith(b"PK"):
        return SheetMarks()
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        if "content.xml" in archive.namelist():
            xml = archive.read("content.xml")
            return SheetMarks(hidden=frozenset(_hidden_in_ods(xml, sheet)), has_comments=b"<office:annotation" in xml)
        path = _path_of(archive, sheet)
        xml = archive.read(path) if path in archive.namelist() else b""
        styles = archive.read("xl/styles.xml") if "xl/styles.xml" in archive.namelist() else b""
    hidden = map(int, _HIDDEN_ROW.findall(xml)) if b"hidden=" in xml else ()
    cells = _EMPTY_FORMULA.findall(xml) if re.search(rb"<(?:\w+:)?f\b", xml) else ()
    return SheetMarks(
        hidden=frozenset(hidden),
        uncalculated=frozenset((int(row), _column(letters)) for letters, row in cells),
        looks=_looks(xml, styles),
        has_comments=b"legacyDrawing " in xml[-2_000:],
    )


def _looks(xml: bytes, styles: bytes) -> dict[int, frozenset[bytes]]:
    fonts, fills = ([b"".join(_SEEN.findall(each)) for each in _listed(styles, tag)] for tag in (b"font", b"fill"))
    seen: dict[bytes, bytes] = {}
    for at, each in enumerate(_listed(styles, b"xf", b"cellXfs")):
        font, fill = (int(found[1]) if (found := pattern.search(each)) else 0 for pattern in (_FONT, _FILL))
        letters = b"".join(fonts[font : font + 1])
        if look := (b"" if [letters] == fonts[:1] else letters) + b"".join(fills[fill : fill + 1]):
            seen[b"%d" % at] = look
    found_: dict[int, frozenset[bytes]] = {}
    for line, style in _STYLED.findall(xml) if seen else ():
        if style in seen:
            found_[int(line)] = found_.get(int(line), frozenset()) | {seen[style]}
    return found_


def _listed(styles: bytes, tag: bytes, among: bytes = b"") -> list[bytes]:
    """The fonts, fills or formats of a workbook, in their order."""
    among = among or tag + b"s"
    inside = styles.partition(b"<" + among)[2].partition(b"</" + among)[0]
    return re.split(b"<" + tag + rb"\b", inside)[1:]


def _path_of(archive: zipfile.ZipFile, sheet: str) -> str:
    """Where the archive keeps a sheet."""
    if not {"xl/workbook.xml", "xl/_rels/workbook.xml.rels"} <= set(archive.namelist()):
        return ""
    relations = archive.read("xl/_rels/workbook.xml.rels").decode("utf-8", "replace")
    targets = {each["Id"]: each["Target"] for each in _tags(_RELATION, relations) if {"Id", "Target"} <= each.keys()}
    for each in _tags(_SHEET, archive.read("xl/workbook.xml").decode("utf-8", "replace")):
        if each.get("name") == sheet:
            name = next((value for key, value in each.items() if key.endswith(":id")), "")
            return posixpath.normpath(posixpath.join("/xl", targets.get(name, ""))).lstrip("/")
    return ""


def _tags(pattern: re.Pattern[str], xml: str) -> list[dict[str, str]]:
    return [{key: unescape(value) for key, value in _ATTRIBUTE.findall(tag)} for tag in pattern.findall(xml)]


def _column(letters: bytes) -> int:
    number = 0
    for letter in letters:
        number = number * 26 + letter - 64
    return number - 1


def _hidden_in_ods(xml: bytes, sheet: str) -> list[int]:
    found: list[int] = []
    if b"table:visibility=" not in xml:
        return found
    table = next((rows for name, rows in _ODS_TABLE.findall(xml) if unescape(name.decode("utf-8")) == sheet), b"")
    line = 1
    for row in _ODS_ROW.findall(table):
        repeated = _REPEATED.search(row)
        count = int(repeated[1]) if repeated else 1
        if b'table:visibility="' in row and b'"visible"' not in row:
            found += range(line, line + min(count, 100_000))
        line += count
    return found
