"""Opens any table that a secretary receives (CSV, XLSX, ODS, XLS…) and gives its headers and its rows as text."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import asdict, replace
from itertools import zip_longest
from pathlib import Path
from typing import Any

from secretariat.base.databases import is_database, read_chosen
from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.progress import Progress
from secretariat.interchange.compound import is_sound
from secretariat.interchange.delimited import cut_rows, read_delimited
from secretariat.interchange.encodings import decode, mended
from secretariat.interchange.layout import Layout, find_layout, folded_words
from secretariat.interchange.shapes import Row, Table, UnreadableFile, packed
from secretariat.interchange.spreadsheetml import NAMESPACE, read_html_table, read_spreadsheetml
from secretariat.interchange.statements.formats import format_of
from secretariat.interchange.workbooks import damaged, locked, read_workbook, text_document, zip_format

__all__ = ["FILE_LIMIT", "Row", "Table", "UnreadableFile", "read_table", "signature"]

FILE_LIMIT = 300_000_000
"""Bytes: a list of a million members stays under it."""

IS_STATEMENT = N_("“{file}” is a bank statement, not a list: its place is Dues ▸ Bank, or “secretariat bank import”.")
"""Said wherever a list is expected."""

_BLOCK = 2_000
_WIDEST = 2_000  # columns: each is judged among all the others
_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_OLE_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_OLE_WORD = "WordDocument".encode("utf-16-le")
_PICTURES = (b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"BM", b"II*\0", b"MM\0*", b"\0\0\0\x18ftyp", b"\0\0\0\x1cftyp")
_ARCHIVES = (b"7z\xbc\xaf", b"Rar!", b"\x1f\x8b", b"BZh", b"\xfd7zXZ")
_HTML = re.compile(
    r"\s*(?:<\?xml[^>]*>\s*)?(?:<!--.*?-->\s*)*<(?:!doctype\s+html|html|head|meta|body|table|style|div)\b",
    re.IGNORECASE | re.DOTALL,
)
_CONTROLS = [chr(code) for code in (*range(1, 9), *range(14, 28))]


def read_table(
    source: Path | bytes,
    *,
    file_name: str = "",
    encoding: str | None = None,
    delimiter: str | None = None,
    sheet: str | None = None,
    has_header: bool | None = None,
    headers: Sequence[str] = (),
    above: int = 0,
) -> Table:
    """Read a table, told by its content, never by its extension; ``file_name`` only serves the sentences.

    ``encoding``, ``delimiter``, ``sheet`` and ``has_header`` impose what is otherwise found out; the rows of a part of
    a list stand below its ``headers`` and so many lines ``above``. Empty rows are left out, the others keep their line.
    Raises :class:`UnreadableFile` for a wrong or broken file, :class:`EnvironmentFault` when the disk does not give it.
    """
    if isinstance(source, Path):
        file_name = file_name or source.name
        data = read_bytes(source)
    else:
        data = source
    if len(data) > FILE_LIMIT:
        raise _too_large(file_name or "?")
    _refuse_other_files(data, file_name)

    sheets: tuple[str, ...] = ()
    unread: list[str] = []
    told: list[str] = []
    name = used_encoding = used_delimiter = ""
    if data.startswith(b"PK"):
        kind = zip_format(data)
        rows, name, sheets, unread = read_workbook(data, sheet, told)
    elif data.startswith(_OLE):
        if _OLE_ENCRYPTED in data:
            raise locked()
        if _OLE_WORD in data:
            raise text_document()
        # Old files are made of sectors; some programs leave the last one unfinished, which the reader does not bear.
        data += bytes(-len(data) % 512)
        if not is_sound(data):
            raise damaged()
        kind = "xls"
        rows, name, sheets, unread = read_workbook(data, sheet)
    elif _is_xml(data):
        if NAMESPACE.encode() not in data[:20_000].replace(b"\0", b""):
            raise UnreadableFile(N_("This XML file is not a workbook: export your list as CSV, XLSX or ODS."))
        kind = "spreadsheetml"
        rows, name, sheets = read_spreadsheetml(data, sheet)
    else:
        written, used_encoding = decode(data, encoding)
        text = mended(written)
        if text != written:
            told.append(_("Broken accents were mended: “Ã©” is “é” again."))
        kind, rows, used_delimiter = _read_text(text, delimiter)
        rows = [Row(line + above, cells) for line, cells in rows] if above else rows
        if kind == "html":
            used_delimiter = ""
        elif _is_cut(text, rows):
            line = rows.pop().line
            told.append(_("The file stops in the middle of line {line}, which is left out: is it whole?", line=line))
    if not rows:
        raise UnreadableFile(N_("“{file}” holds no line: check that it is the right file."), file=file_name or "?")
    if headers:
        rows.insert(0, _fitted(Row(0, tuple(headers)), max(len(headers), len(rows[0].cells))))
        layout = Layout(header_index=0, first_index=1, known_count=0, is_certain=True)
    else:
        layout = find_layout(rows, has_header=has_header)
    table = _arranged(rows, layout, used_encoding, used_delimiter, kind, name, sheets)
    if unread:
        told.append(_("Sheets not read: {sheets}.", sheets=", ".join(unread)))
    return replace(table, warnings=(*table.warnings, *told)) if told else table


def raw_rows(data: bytes, file_name: str) -> Callable[[], Iterable[Row]]:
    """The rows of any table as they stand, those above its headers too, as often as they are asked for.

    Those of a text are cut when they are asked for. Raises as :func:`read_table`.
    """
    if data.startswith((b"PK", _OLE)) or _is_xml(data) or _HTML.match(data[:2_000].decode("latin-1")):
        rows = read_table(data, file_name=file_name, has_header=False).rows
        return lambda: rows
    _refuse_other_files(data, file_name)
    text = mended(decode(data)[0])
    _refuse_controls(text)
    return cut_rows(text)[0]


def parts(data: bytes, *, takes_cards: bool = False, **how: Any) -> Iterator[Any]:
    """Plain values of a list for :mod:`~.foreign`: what the file is, then its rows or its contact cards in blocks."""
    found: list[Any]
    pack: Callable[[list[Any]], object] = list
    if takes_cards and _is_cards(data):
        from secretariat.interchange.vcards import read_vcards

        yield "cards", {}
        found = [asdict(card) for card in read_vcards(data)]
    else:
        table = read_table(data, **how)
        yield "table", asdict(replace(table, rows=()))
        found, pack = list(table.rows), packed
    for start in range(0, len(found), _BLOCK):
        yield pack(found[start : start + _BLOCK])


def signature(headers: Sequence[str]) -> str:
    """A short stable name for a layout of headers, whatever their accents, case and punctuation; order counts."""
    import hashlib

    folded = "\x1f".join(" ".join(folded_words(header)) for header in headers)
    return hashlib.sha256(folded.encode()).hexdigest()[:32]


def read_bytes(source: Path, progress: Progress | None = None) -> bytes:
    """The content of a file that may hold a list.

    Raises :class:`UnreadableFile`, :class:`EnvironmentFault` and, when the user stops it, ``Cancelled``.
    """
    try:
        if source.stat().st_size > FILE_LIMIT and not is_database(source):
            raise _too_large(source.name)
        content = read_chosen(source, FILE_LIMIT, progress)
    except FileNotFoundError:
        raise UnreadableFile(
            N_("There is no file “{file}”: check its name and its folder."), file=str(source)
        ) from None
    except IsADirectoryError:
        raise UnreadableFile(N_("“{file}” is a folder: choose the file inside it."), file=source.name) from None
    except OSError as error:
        raise EnvironmentFault(
            N_("“{file}” cannot be read: check that you may open it, close it in the other programs, then try again."),
            file=source.name,
        ) from error
    if len(content) > FILE_LIMIT:
        raise _too_large(source.name)
    return content


def _too_large(file_name: str) -> UnreadableFile:
    return UnreadableFile(N_("“{file}” is too large to be a list: split it, then import the parts."), file=file_name)


def _refuse_other_files(data: bytes, file_name: str) -> None:
    name = file_name or "?"
    if not re.search(rb"[^\0 \t\r\n]", data):
        raise UnreadableFile(N_("“{file}” is empty: check that it is the right file."), file=name)
    if data.startswith(b"%PDF"):
        raise UnreadableFile(N_("“{file}” is a PDF: ask for the list as a spreadsheet (CSV, XLSX or ODS)."), file=name)
    if data.startswith(_PICTURES) or (data.startswith(b"RIFF") and data[8:12] == b"WEBP"):
        raise UnreadableFile(
            N_("“{file}” is a picture: ask for the list as a spreadsheet (CSV, XLSX or ODS)."), file=name
        )
    if data.startswith(_ARCHIVES):
        raise UnreadableFile(N_("This archive is not a workbook: unpack it, then import the table that it holds."))
    if data.startswith(b"{\\rtf"):
        raise text_document()
    if data.startswith(b"SQLite format 3\0"):
        raise UnreadableFile(N_("“{file}” is a database, not a table: open it with File ▸ Open instead."), file=name)
    start = data[:400].lstrip(b"\xef\xbb\xbf \r\n\t").upper()
    if start.startswith(b"BEGIN:VCALENDAR"):
        raise UnreadableFile(N_("“{file}” is a calendar, not a list: choose the list."), file=name)
    if format_of(data):
        raise UnreadableFile(IS_STATEMENT, file=name)
    if start.startswith((b"{", b"[")) and b'":' in start.replace(b" ", b""):
        raise UnreadableFile(N_("“{file}” is in JSON, for programs: export the list as CSV, XLSX or ODS."), file=name)
    if _is_cards(data):
        raise UnreadableFile(N_("“{file}” holds contact cards, not a table: import it as contacts (vCard)."), file=name)


def _is_cards(data: bytes) -> bool:
    return data[:200].replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n")[:11].upper() == b"BEGIN:VCARD"


def _is_xml(data: bytes) -> bool:
    start = data[:200].replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n")
    return start.startswith((b"<?xml", b"<Workbook", b"<ss:Workbook")) and b"<html" not in data[:2_000].lower()


def _read_text(text: str, delimiter: str | None) -> tuple[str, list[Row], str]:
    if _HTML.match(text):
        rows = read_html_table(text)
        if not rows:
            raise UnreadableFile(N_("This file is a web page without a table: save your list as CSV, XLSX or ODS."))
        return "html", rows, ""
    _refuse_controls(text)
    rows, found = read_delimited(text, delimiter)
    return "csv", rows, found


def _is_cut(text: str, rows: Sequence[Row]) -> bool:
    """Whether the last line has no end, and fewer cells than all those above it."""
    widths = {len(row.cells) for row in rows[-20:-1]}
    return len(rows) > 2 and not text.endswith(("\n", "\r")) and len(widths) == 1 and len(rows[-1].cells) < min(widths)


def _refuse_controls(text: str) -> None:
    narrow = text.encode("latin-1", "ignore")  # bytes are searched three times as fast
    if positions := [text.index(control) for control in _CONTROLS if ord(control) in narrow]:
        raise UnreadableFile(
            N_("Line {line} holds unreadable characters: the file is damaged. Save or export it again."),
            line=text.count("\n", 0, min(positions)) + 1,
        )


def _arranged(
    rows: list[Row],
    layout: Layout,
    encoding: str,
    delimiter: str,
    kind: str,
    sheet: str,
    sheets: tuple[str, ...],
) -> Table:
    body = rows[layout.first_index :]
    top = () if layout.header_index is None else rows[layout.header_index].cells
    if layout.group_index is not None:
        top = _gathered(rows[layout.group_index].cells, top)
    headers = tuple(" ".join(cell.split()) for cell in top)
    width = _width(headers, body)
    if width > _WIDEST:
        raise UnreadableFile(
            N_("This list has {count} columns: delete those that lie far from its table, then save it."), count=width
        )
    warnings: list[str] = []
    if layout.header_index is None:
        headers = tuple(_("Column {number}", number=number) for number in range(1, width + 1))
        warnings.append(_("This file has no headers: its columns are told by their place."))
    else:
        if not layout.is_certain:
            warnings.append(
                _(
                    "Line {line} was taken for the headers: if it is a member, say that the file has no headers.",
                    line=rows[layout.header_index].line,
                )
            )
        longer = [row.line for row in body if len(row.cells) > len(headers) and any(row.cells[len(headers) :])]
        if longer:
            warnings.append(
                ngettext(
                    "{count} row has more cells than the headers (line {line}): check its separators.",
                    "{count} rows have more cells than the headers (first: line {line}): check their separators.",
                    len(longer),
                    line=longer[0],
                )
            )
        headers = (headers + ("",) * (width - len(headers)))[:width]
        if layout.is_certain and (again := [row.line for row in body if row.cells == top]):
            above = {row.cells for row in rows[: layout.first_index]}
            body = [row for row in body if row.cells not in above]
            warnings.append(_("The headers stand again in line {line}: repeated headers are left out.", line=again[0]))
    top_index = layout.header_index if layout.group_index is None else layout.group_index
    preamble_count = layout.first_index if top_index is None else top_index
    if not body:
        warnings.append(_("This file has headers but no row below them."))
    return Table(
        headers=headers,
        has_header=layout.header_index is not None,
        rows=[row if len(row.cells) == width else _fitted(row, width) for row in body],
        encoding=encoding,
        delimiter=delimiter,
        format=kind,
        sheet=sheet,
        sheets=sheets,
        preamble_count=preamble_count,
        warnings=tuple(warnings),
        title=" ".join(filter(None, rows[0].cells)) if preamble_count else "",
    )


def _gathered(groups: Sequence[str], headers: Sequence[str]) -> tuple[str, ...]:
    """« Contact » over « Nom » and « Prénom »: each says whose it is."""
    found, group = [], ""
    for above, below in zip_longest(groups, headers, fillvalue=""):
        group = above or (group if below else "")
        found.append(f"{group} : {below}" if group and below and group != below else below or group)
    return tuple(found)


def _width(headers: Sequence[str], body: Sequence[Row]) -> int:
    width = len(headers)
    while width and not headers[width - 1]:
        width -= 1
    for row in body:
        if len(row.cells) > width and any(row.cells[width:]):
            width = max(position for position, cell in enumerate(row.cells, start=1) if cell)
    return width


def _fitted(row: Row, width: int) -> Row:
    return Row(row.line, row.cells[:width] if len(row.cells) > width else row.cells + ("",) * (width - len(row.cells)))
