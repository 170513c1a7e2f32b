"""Parse the exports of online voting tools into a table or totals, without interpreting the columns."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from typing import Any

from secretariat.core.i18n import N_, _
from secretariat.formats.csv_reader import stream_delimited
from secretariat.formats.encoding_detection import decode_text
from secretariat.formats.header_detection import MAX_PREAMBLE_ROWS, split_header_words
from secretariat.formats.table_reader import open_raw_rows, read_table
from secretariat.formats.table_types import Row, UnreadableFileError

_HEADERS = {
    "LimeSurvey": r"id( de la reponse)?\|(date de soumission|submitdate|date submitted)\|.*|response id\|date subm.*",
    "Google Forms": r"(horodateur|timestamp)\|.*",
    "Microsoft Forms": r"id\|(start time|heure de debut)\|.*",
    "Zoom": r"\|(user name|nom d utilisateur)\|.*",
    "AG-Vote": r"resolution\|n\|votant\|vote\|.*|n\|resolution\|ouverture\|.*",
    "Nextcloud Forms": r"[^|]*\|(user display name|nom affiche[^|]*|nom d affichage[^|]*)\|(timestamp|horodatage)\|.*",
    "Nextcloud Polls": r"text option\|.*",
    "Loomio": r"id\|poll id\|voter id\|voter name\|.*",
    "Framaforms": r"(serial|sequentiel|serie)\|sid\|.*",
    "Tally": r"submission id\|respondent id\|.*",
    "Decidim": r"[^|]*\|[^|]*\|[^|]*\bip\b[^|]*\|(user status|statut [^|]*utilisateur)\|.*",
    "Polyas": r"id\|first name\|last name\|email\|voted.*",
}
"""Pattern of each tool's normalised header row, with cells joined by bars."""
_RECORD = re.compile(r'"?(\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*Z?)"? "?([^\s"]+)"?')
_QUESTION_NUMBER = re.compile(r"^\d+\. ")
_LOOMIO_OPTIONS = "reason_format"
_ROWS_PER_BLOCK = 2_000


def stream_vote_file(data: bytes, *, file_name: str) -> Iterator[dict[str, Any] | list[list[object]]]:
    """Yield the fields of a ``VoteFile``, then its rows in blocks. Runs in the sandbox."""
    start = data[:200].lstrip(b"\xef\xbb\xbf \r\n\t")
    is_json = re.match(rb'\{\s*"|\[\s*\[', start)
    fields = _parse_election_json(data, file_name) if is_json else _parse_table(data, file_name)

    rows = fields.pop("rows", [])
    yield fields
    for index in range(0, len(rows), _ROWS_PER_BLOCK):
        yield [[line, list(cells)] for line, cells in rows[index : index + _ROWS_PER_BLOCK]]


def _parse_table(data: bytes, name: str) -> dict[str, Any]:
    """Parse a tool's table, recognised by its shape or its headers, or else any table."""
    rows = _read_rows(data, name)

    records = [_RECORD.fullmatch(" ".join(row.cells).strip()) for row in rows]
    if rows and all(records):
        body = [Row(row.line, match.groups()) for row, match in zip(rows, records, strict=True) if match]
        return _build_table_fields("Belenios", (_("Time"), _("Login")), body)

    if fields := _parse_known_headers(rows):
        return fields

    first_cells = rows[0].cells if rows else ()
    if len(rows) > 1 and len(first_cells) > 2 and not first_cells[0] and not first_cells[-1]:
        return _parse_framadate(rows)

    # Under a title, headers that leave their first cell empty.
    start = _find_headers(rows)
    if start is not None and start > 0 and not rows[start].cells[0]:
        return _build_table_fields("", rows[start].cells, rows[start + 1 :])

    table = read_table(data, file_name=name)
    warnings = table.warnings if table.has_header else ()
    return _build_table_fields("", table.headers if table.has_header else (), table.rows) | {"warnings": list(warnings)}


def _read_rows(data: bytes, name: str) -> list[Row]:
    rows = list(open_raw_rows(data, name)())
    if rows and len(rows[0].cells) == 1 and rows[0].cells[0].startswith(","):
        # The rows were too uneven to detect the comma.
        text, _encoding = decode_text(data)
        iter_rows, _delimiter = stream_delimited(text, ",")
        return list(iter_rows())
    return rows


def _parse_known_headers(rows: Sequence[Row]) -> dict[str, Any] | None:
    """Parse the table under the first row that is a known tool's header row; None if there is none."""
    for index, row in enumerate(rows[:MAX_PREAMBLE_ROWS]):
        folded = "|".join(" ".join(split_header_words(cell)) for cell in row.cells)
        tool = next((tool for tool, pattern in _HEADERS.items() if re.fullmatch(pattern, folded)), None)
        if tool is None:
            continue

        body = [data_row for data_row in rows[index + 1 :] if data_row.cells != row.cells]
        start = _find_headers(body)
        if not any(row.cells[1:]) and start is not None:
            # The line that names the tool is only a title.
            return _build_table_fields(tool, body[start].cells, body[start + 1 :])
        return _build_table_fields(tool, _normalize_headers(tool, row.cells, rows[:index]), body)
    return None


def _find_headers(rows: Sequence[Row]) -> int | None:
    """Find the first row that has more than a title in its first cell."""
    return next((index for index, row in enumerate(rows[:MAX_PREAMBLE_ROWS]) if any(row.cells[1:])), None)


def _normalize_headers(tool: str, headers: Sequence[str], above: Sequence[Row]) -> Sequence[str]:
    """Rewrite headers as « question [answer] » where each answer has its own column."""
    if tool == "Loomio" and _LOOMIO_OPTIONS in headers and len(above) > 2:
        _section, poll_headers, poll_values, *_rest = above
        title = dict(zip(poll_headers.cells, poll_values.cells, strict=False)).get("title", "")
        first = headers.index(_LOOMIO_OPTIONS) + 1
        return [*headers[:first], *(f"{title} [{answer}]" for answer in headers[first:] if answer)]

    if tool == "Framaforms" and above:
        groups = [(index, text) for index, text in enumerate(above[-1].cells) if index and text]
        titles = []
        for index, text in enumerate(headers):
            group = next((group_title for since, group_title in groups[::-1] if since <= index), "")
            titles.append(f"{group} [{text}]" if group else text)
        return titles

    if tool == "Decidim":  # it numbers all its questions, including those that are not resolutions
        return [_QUESTION_NUMBER.sub("", header) for header in headers]
    return headers


def _parse_framadate(rows: Sequence[Row]) -> dict[str, Any]:
    """Parse a Framadate export, rejoining unquoted titles that a comma split before a small letter."""
    width = max(len(row.cells) if row.cells[-1] else len(row.cells) - 1 for row in rows[1:])
    titles = list(rows[0].cells[1:-1])
    joined: list[str] = []
    for title in titles:
        if joined and title[:1].islower():
            joined[-1] += f", {title}"
        else:
            joined.append(title)

    is_cut = len(titles) >= width
    is_mended = is_cut and len(joined) == width - 1
    headers = [_("Name"), *(joined if is_mended else titles)]
    return _build_table_fields("Framadate", headers[:width], rows[1:]) | {"is_shifted": is_cut and not is_mended}


def _build_table_fields(tool: str, headers: Sequence[str], rows: Sequence[Row]) -> dict[str, Any]:
    """Return the fields of a table whose lines are all cut or padded to the last filled column."""
    width = 0
    for cells in (headers, *(row.cells for row in rows)):
        width = max([width, *(position for position, cell in enumerate(cells, start=1) if cell)])

    def fit(cells: Sequence[str]) -> tuple[str, ...]:
        return tuple(cells[:width]) + ("",) * (width - len(cells))

    clean_headers = [" ".join(header.split()) for header in fit(headers)]
    return {"tool": tool, "headers": clean_headers, "rows": [Row(row.line, fit(row.cells)) for row in rows]}


def _parse_election_json(data: bytes, name: str) -> dict[str, Any]:
    """Parse the result file or the question file of Belenios or Helios."""
    try:
        parsed = json.loads(data)
        if isinstance(parsed, dict) and "questions" in parsed:
            tool = "Helios" if "cast_url" in parsed or "short_name" in parsed else "Belenios"
            return {"tool": tool, "questions": [_parse_question(question) for question in parsed["questions"]]}

        results = parsed["result"] if isinstance(parsed, dict) else parsed
        # A question whose ballots rank or grade the answers has no totals; the others can still be read.
        counted = [[] if _holds_ballots(result) else list(map(_parse_count, result)) for result in results]
        if not any(counted):
            raise ValueError("no result")
    except (ValueError, TypeError, KeyError, AttributeError, RecursionError):
        raise UnreadableFileError(
            N_("“{file}” holds neither the result of a vote nor its questions: choose another file."), file=name
        ) from None
    return {"tool": "Belenios" if isinstance(parsed, dict) else "Helios", "results": counted}


def _holds_ballots(result: list[Any]) -> bool:
    return all(isinstance(entry, list) for entry in result)


def _parse_question(question: dict[str, Any]) -> list[Any]:
    """Return ``[question, answers, whether a blank vote is allowed]``, as the sandbox sends it."""
    definition = question.get("value", question)
    return [
        str(definition["question"]),
        list(map(str, definition["answers"])),
        bool(definition.get("blank")),
    ]


def _parse_count(value: object) -> int:
    if not re.fullmatch(r"[0-9]{1,7}", str(value)):
        raise ValueError("no count")
    return int(str(value))
