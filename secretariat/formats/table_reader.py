"""Read a table in any supported format (CSV, XLSX, ODS, XLS…) as headers and rows of text."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import asdict, replace
from itertools import chain, zip_longest
from pathlib import Path
from typing import Any

from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.lock_preserving_file_reads import is_database, read_user_file
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.formats.csv_reader import read_delimited, stream_delimited
from secretariat.formats.header_detection import HeaderLayout, find_header_layout, split_header_words
from secretariat.formats.html_table_reader import read_html_table
from secretariat.formats.legacy_office_file_validation import is_safe_ole_file
from secretariat.formats.list_limits import MAX_LIST_ROWS, check_row_count
from secretariat.formats.markup_table_reader import NAMESPACE, read_spreadsheetml
from secretariat.formats.statements.format_detection import detect_statement_format
from secretariat.formats.table_types import (
    ZIP_SIGNATURES,
    ListFileKind,
    ParsedTable,
    Row,
    StatementNotListError,
    UnreadableFileError,
    pack_rows,
)
from secretariat.formats.text_decoding import USUAL_ENCODINGS, decode_text, fix_broken_accents, may_have_broken_accents
from secretariat.formats.workbook_errors import (
    build_damaged_workbook_error,
    build_locked_workbook_error,
    build_text_document_error,
)
from secretariat.formats.workbook_reader import detect_zip_workbook_format, read_workbook

__all__ = ["FILE_LIMIT", "Row", "ParsedTable", "UnreadableFileError", "read_table", "compute_header_signature"]

FILE_LIMIT = 300_000_000
"""Maximum file size in bytes."""

_TEXT_FILE_LIMIT = 30_000_000  # bytes: all rows are held in memory

_BLOCK_SIZE = 2_000
_MAX_COLUMNS = 2_000  # limited because each column is compared with all the others
_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_OLE_SECTOR_SIZE = 512
_OLE_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_OLE_WORD = "WordDocument".encode("utf-16-le")
_PICTURES = (b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"II*\0", b"MM\0*", b"\0\0\0\x18ftyp", b"\0\0\0\x1cftyp")
_ARCHIVES = (b"7z\xbc\xaf", b"Rar!", b"\x1f\x8b", b"BZh", b"\xfd7zXZ")
_HTML = re.compile(
    r"\s*(?:<\?xml[^>]*>\s*)?(?:<!--.*?-->\s*)*<(?:!doctype\s+html|html|head|meta|body|table|style|div)\b",
    re.IGNORECASE | re.DOTALL,
)
_ACCENTS_FIXED = N_("Garbled accents were corrected (“Ã©” becomes “é”).")
_CONTROLS = [chr(code) for code in (*range(9), *range(14, 28))]


class _RawTable(Struct, kw_only=True):
    """Hold the rows of a file before its headers are found, with how it was read and the translated warnings."""

    format: str
    rows: list[Row]
    encoding: str = ""
    delimiter: str = ""
    sheet: str = ""
    sheets: tuple[str, ...] = ()
    unread_sheets: Sequence[str] = ()
    warnings: Sequence[str] = ()


def read_table(
    source: Path | bytes,
    *,
    file_name: str = "",
    encoding: str | None = None,
    delimiter: str | None = None,
    sheet: str | None = None,
    has_header: bool | None = None,
) -> ParsedTable:
    """Read a table, detecting its format from the content; ``file_name`` is only used in messages.

    ``encoding``, ``delimiter``, ``sheet`` and ``has_header`` override detection. Empty rows are skipped; the others
    keep their line number. Raises ``UnreadableFileError`` for a wrong, broken or oversized file, and
    ``InfrastructureError`` for a disk error.
    """
    if isinstance(source, Path):
        file_name = file_name or source.name
        data = read_import_file(source)
    else:
        data = source
    if len(data) > FILE_LIMIT:
        raise _build_too_large_error(file_name or "?")
    _check_may_be_table(data, file_name)

    if data.startswith(ZIP_SIGNATURES):
        raw = _read_zip_workbook(data, sheet)
    elif data.startswith(_OLE):
        raw = _read_ole_workbook(data, sheet)
    elif _is_xml(data):
        raw = _read_xml_workbook(data, sheet)
    elif len(data) > _TEXT_FILE_LIMIT:
        raise _build_too_large_error(file_name or "?", _TEXT_FILE_LIMIT)
    else:
        raw = _read_text(data, encoding, delimiter)

    if not raw.rows:
        raise UnreadableFileError(N_("“{file}” holds no line: check that it is the right file."), file=file_name or "?")
    if not raw.encoding:
        _fix_workbook_accents(raw)

    layout = find_header_layout(raw.rows, has_header=has_header)
    check_row_count(len(raw.rows) - layout.first_index, MAX_LIST_ROWS)
    return _build_table(raw, layout)


def _fix_workbook_accents(raw: _RawTable) -> None:
    """Repair the accents of a CSV file that a spreadsheet opened in the wrong encoding, then saved as a workbook."""
    if may_have_broken_accents("".join(chain.from_iterable(row.cells for row in raw.rows))):
        rows = [Row(row.line, tuple(map(fix_broken_accents, row.cells))) for row in raw.rows]
        if rows != raw.rows:
            raw.rows = rows
            raw.warnings = [_(_ACCENTS_FIXED), *raw.warnings]


def _read_zip_workbook(data: bytes, sheet: str | None) -> _RawTable:
    kind = detect_zip_workbook_format(data)
    warnings: list[str] = []
    rows, sheet_read, sheets, unread = read_workbook(data, sheet, warnings)
    return _RawTable(format=kind, rows=rows, sheet=sheet_read, sheets=sheets, unread_sheets=unread, warnings=warnings)


def _read_ole_workbook(data: bytes, sheet: str | None) -> _RawTable:
    if _OLE_ENCRYPTED in data:
        raise build_locked_workbook_error()
    if _OLE_WORD in data:
        raise build_text_document_error()

    # Some programs leave the last sector incomplete, which the reader rejects: pad it.
    data += bytes(-len(data) % _OLE_SECTOR_SIZE)
    if not is_safe_ole_file(data):
        raise build_damaged_workbook_error()

    warnings: list[str] = []
    rows, sheet_read, sheets, unread = read_workbook(data, sheet, warnings)
    return _RawTable(format="xls", rows=rows, sheet=sheet_read, sheets=sheets, unread_sheets=unread, warnings=warnings)


def _read_xml_workbook(data: bytes, sheet: str | None) -> _RawTable:
    if NAMESPACE.encode() not in data[:20_000].replace(b"\0", b""):
        raise UnreadableFileError(N_("This XML file is not a workbook: export your list as CSV, XLSX or ODS."))
    rows, sheet_read, sheets = read_spreadsheetml(data, sheet)
    return _RawTable(format="spreadsheetml", rows=rows, sheet=sheet_read, sheets=sheets)


def format_unread_sheets(names: Sequence[str]) -> str:
    """Return the translated warning that names the sheets left aside."""
    return _("Sheets not read: {sheets}.", sheets=", ".join(names))


def open_raw_rows(data: bytes, file_name: str, encoding: str | None = None) -> Callable[[], Iterable[Row]]:
    """Return a reusable function that gives all the rows of a bank's table, including those above the headers.

    Text files are split lazily. Raises like ``read_table``.
    """
    if data.startswith((*ZIP_SIGNATURES, _OLE)) or _is_xml(data) or _HTML.match(data[:2_000].decode("latin-1")):
        rows = read_table(data, file_name=file_name, encoding=encoding, has_header=False).rows
        return lambda: rows

    _check_may_be_table(data, file_name)
    decoded, _encoding = decode_text(data, encoding, USUAL_ENCODINGS)
    text = fix_broken_accents(decoded)
    _check_no_control_chars(text)
    iter_rows, _delimiter = stream_delimited(text)
    return iter_rows


def stream_table(data: bytes, *, takes_cards: bool = False, **options: Any) -> Iterator[Any]:
    """Yield the value of a file's ``ListFileKind`` with its metadata, then its rows or vCards in blocks.

    Runs in the sandbox, which returns only plain values.
    """
    records: list[Any]
    pack: Callable[[list[Any]], object] = list
    if takes_cards and _is_vcard(data):
        from secretariat.formats.vcards import read_vcards

        yield ListFileKind.CARDS.value, {}
        records = [asdict(card) for card in read_vcards(data, options.get("encoding"))]
    else:
        try:
            table = read_table(data, **options)
        except StatementNotListError as error:
            yield ListFileKind.STATEMENT.value, error.values  # the type of an error does not leave the sandbox
            return
        yield ListFileKind.TABLE.value, asdict(replace(table, rows=()))
        records = list(table.rows)
        pack = pack_rows

    for start in range(0, len(records), _BLOCK_SIZE):
        yield pack(records[start : start + _BLOCK_SIZE])


def compute_header_signature(headers: Sequence[str]) -> str:
    """Return a stable hash of an ordered list of headers, ignoring accents, case and punctuation."""
    import hashlib

    folded = "\x1f".join(" ".join(split_header_words(header)) for header in headers)
    return hashlib.sha256(folded.encode()).hexdigest()[:32]


def read_import_file(source: Path, progress: Progress | None = None) -> bytes:
    """Return the bytes of a file to import.

    Raises ``UnreadableFileError`` if it is missing or too large, and ``InfrastructureError`` if it cannot be read. The
    user can cancel through ``progress``.
    """
    try:
        if source.stat().st_size > FILE_LIMIT and not is_database(source):
            raise _build_too_large_error(source.name)
        content = read_user_file(source, FILE_LIMIT, progress)
    except FileNotFoundError:
        raise UnreadableFileError(
            N_("There is no file “{file}”: check its name and its folder."), file=str(source)
        ) from None
    except IsADirectoryError:
        raise UnreadableFileError(N_("“{file}” is a folder: choose the file inside it."), file=source.name) from None
    except OSError as error:
        raise InfrastructureError(
            N_("“{file}” cannot be read: check that you may open it, close it in the other programs, then try again."),
            file=source.name,
        ) from error

    if len(content) > FILE_LIMIT:
        raise _build_too_large_error(source.name)
    return content


def _build_too_large_error(file_name: str, limit: int = FILE_LIMIT) -> UnreadableFileError:
    return UnreadableFileError(
        N_("“{file}” is larger than {limit} MB. Split the list into several files, then import them."),
        file=file_name,
        limit=limit // 1_000_000,
    )


def _check_may_be_table(data: bytes, file_name: str) -> None:
    """Raise ``UnreadableFileError`` for an empty file, or one that its first bytes show to be of another kind."""
    name = file_name or "?"
    if not re.search(rb"[^\0 \t\r\n]", data):
        raise UnreadableFileError(N_("“{file}” is empty: check that it is the right file."), file=name)
    if data.startswith(b"%PDF"):
        raise UnreadableFileError(
            N_("“{file}” is a PDF: ask for the list as a spreadsheet (CSV, XLSX or ODS)."), file=name
        )

    is_bitmap = data.startswith(b"BM") and b"\0" in data[:18]
    if is_bitmap or data.startswith(_PICTURES) or (data.startswith(b"RIFF") and data[8:12] == b"WEBP"):
        raise UnreadableFileError(
            N_("“{file}” is a picture: ask for the list as a spreadsheet (CSV, XLSX or ODS)."), file=name
        )
    if data.startswith(_ARCHIVES):
        raise UnreadableFileError(N_("This archive is not a workbook: unpack it, then import the table that it holds."))
    if data.startswith(b"{\\rtf"):
        raise build_text_document_error()
    if data.startswith(b"SQLite format 3\0"):
        raise UnreadableFileError(N_("“{file}” is a database, not a table. Open it with File › Open."), file=name)

    start = data[:400].lstrip(b"\xef\xbb\xbf \r\n\t").upper()
    if start.startswith(b"BEGIN:VCALENDAR"):
        raise UnreadableFileError(N_("“{file}” is a calendar, not a list: choose the list."), file=name)
    if detect_statement_format(data):
        raise StatementNotListError(file=name)
    if start.startswith((b"{", b"[")) and b'":' in start.replace(b" ", b""):
        raise UnreadableFileError(
            N_("“{file}” is in JSON format, which cannot be imported. Export the list as CSV, XLSX or ODS."), file=name
        )
    if _is_vcard(data):
        raise UnreadableFileError(
            N_("“{file}” holds contact cards, not a table: import it as contacts (vCard)."), file=name
        )


def _is_vcard(data: bytes) -> bool:
    return _get_text_start(data).upper().startswith(b"BEGIN:VCARD")


def _is_xml(data: bytes) -> bool:
    has_xml_start = _get_text_start(data).startswith((b"<?xml", b"<Workbook", b"<ss:Workbook"))
    return has_xml_start and b"<html" not in data[:2_000].lower()


def _get_text_start(data: bytes) -> bytes:
    """Return a file's first bytes without a byte order mark, leading blanks or the null bytes of UTF-16."""
    return data[:200].replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n")


def _read_text(data: bytes, encoding: str | None, delimiter: str | None) -> _RawTable:
    """Read a web page or delimited text."""
    decoded, used_encoding = decode_text(data, encoding)
    text = fix_broken_accents(decoded)
    warnings = []
    if text != decoded:
        warnings.append(_(_ACCENTS_FIXED))

    if _HTML.match(text):
        rows = read_html_table(text)
        if not rows:
            raise UnreadableFileError(
                N_("This file is a web page without a table: save your list as CSV, XLSX or ODS.")
            )
        return _RawTable(format="html", rows=rows, encoding=used_encoding, warnings=warnings)

    _check_no_control_chars(text)
    rows, used_delimiter = read_delimited(text, delimiter)
    if _is_truncated(text, rows):
        line = rows.pop().line
        warnings.append(
            _("Line {line}, the last one, is incomplete and was skipped. Check that the file is complete.", line=line)
        )
    return _RawTable(format="csv", rows=rows, encoding=used_encoding, delimiter=used_delimiter, warnings=warnings)


def _is_truncated(text: str, rows: Sequence[Row]) -> bool:
    """Return whether the last line has no line break and fewer cells than the lines above."""
    widths = {len(row.cells) for row in rows[-20:-1]}
    return len(rows) > 2 and not text.endswith(("\n", "\r")) and len(widths) == 1 and len(rows[-1].cells) < min(widths)


def _check_no_control_chars(text: str) -> None:
    narrow = text.encode("latin-1", "ignore")  # bytes are searched three times as fast
    if positions := [text.index(control) for control in _CONTROLS if ord(control) in narrow]:
        raise UnreadableFileError(
            N_("Line {line} holds unreadable characters: the file is damaged. Save or export it again."),
            line=text.count("\n", 0, min(positions)) + 1,
        )


def _build_table(raw: _RawTable, layout: HeaderLayout) -> ParsedTable:
    rows = raw.rows
    body = rows[layout.first_index :]
    header_cells = _read_header_cells(rows, layout)
    headers = tuple(" ".join(cell.split()) for cell in header_cells)
    width = _compute_width(headers, body)
    if width > _MAX_COLUMNS:
        raise UnreadableFileError(
            N_("This list has too many columns ({count}). Delete the unused columns, then save it."), count=width
        )

    warnings: list[str] = []
    if layout.header_index is None:
        headers = tuple(_("Column {number}", number=number) for number in range(1, width + 1))
        warnings.append(_("This file has no column headers. Check what each column contains."))
    else:
        if not layout.is_certain:
            warnings.append(
                _(
                    "Line {line} was taken for the headers: if it is a member, say that the file has no headers.",
                    line=rows[layout.header_index].line,
                )
            )
        warnings += _list_overflow_warnings(body, len(headers))
        headers = (headers + ("",) * (width - len(headers)))[:width]

        if layout.is_certain and (repeated_lines := [row.line for row in body if row.cells == header_cells]):
            rows_above_body = {row.cells for row in rows[: layout.first_index]}
            body = [row for row in body if row.cells not in rows_above_body]
            warnings.append(
                _("The column headers are repeated in line {line}. Such lines are skipped.", line=repeated_lines[0])
            )

    if not body:
        warnings.append(_("This file has headers but no row below them."))
    warnings += raw.warnings
    if raw.unread_sheets:
        warnings.append(format_unread_sheets(raw.unread_sheets))

    preamble_count = _count_preamble_rows(layout)
    return ParsedTable(
        headers=headers,
        has_header=layout.header_index is not None,
        rows=[row if len(row.cells) == width else _fit_row(row, width) for row in body],
        encoding=raw.encoding,
        delimiter=raw.delimiter,
        format=raw.format,
        sheet=raw.sheet,
        sheets=raw.sheets,
        unread_sheets=tuple(raw.unread_sheets),
        preamble_count=preamble_count,
        warnings=tuple(warnings),
        title=" ".join(filter(None, rows[0].cells)) if preamble_count else "",
    )


def _read_header_cells(rows: Sequence[Row], layout: HeaderLayout) -> tuple[str, ...]:
    """Return the headers as written, each prefixed with its group; empty for a table without headers."""
    cells = () if layout.header_index is None else rows[layout.header_index].cells
    if layout.group_index is None:
        return cells
    return _merge_header_rows(rows[layout.group_index].cells, cells)


def _count_preamble_rows(layout: HeaderLayout) -> int:
    """Count the rows above the table, such as its title."""
    if layout.group_index is not None:
        return layout.group_index
    if layout.header_index is not None:
        return layout.header_index
    return layout.first_index


def _list_overflow_warnings(body: Sequence[Row], header_count: int) -> list[str]:
    """List a warning if some rows have filled cells beyond the headers."""
    longer = [row.line for row in body if len(row.cells) > header_count and any(row.cells[header_count:])]
    if not longer:
        return []
    return [
        ngettext(
            "{count} row has more cells than the headers (line {line}): check its separators.",
            "{count} rows have more cells than the headers (first: line {line}): check their separators.",
            len(longer),
            line=longer[0],
        )
    ]


def _merge_header_rows(groups: Sequence[str], headers: Sequence[str]) -> tuple[str, ...]:
    """Prefix headers with their group: « Contact » over « Nom » gives « Contact : Nom »."""
    merged = []
    group = ""
    for above, below in zip_longest(groups, headers, fillvalue=""):
        if above or not below:  # a group goes on to the right until an empty column
            group = above
        if group and below and group != below:
            merged.append(f"{group} : {below}")
        else:
            merged.append(below or group)
    return tuple(merged)


def _compute_width(headers: Sequence[str], body: Sequence[Row]) -> int:
    width = len(headers)
    while width and not headers[width - 1]:
        width -= 1
    for row in body:
        if len(row.cells) > width and any(row.cells[width:]):
            width = max(position for position, cell in enumerate(row.cells, start=1) if cell)
    return width


def _fit_row(row: Row, width: int) -> Row:
    return Row(row.line, row.cells[:width] if len(row.cells) > width else row.cells + ("",) * (width - len(row.cells)))
