"""What online voting tools write, made into one table or into totals; what a column means is not judged here."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from itertools import zip_longest
from typing import Any

from secretariat.base.i18n import N_, _
from secretariat.interchange.delimited import cut_rows
from secretariat.interchange.encodings import decode
from secretariat.interchange.layout import HUNT_DEPTH, folded_words
from secretariat.interchange.shapes import Row, UnreadableFile
from secretariat.interchange.tables import raw_rows, read_table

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
"""The line of headers of each tool, folded, its cells between bars."""
_RECORD = re.compile(r'"?(\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*Z?)"? "?([^\s"]+)"?')
_OWN_NUMBER = re.compile(r"^\d+\. ")
_LOOMIO_OPTIONS = "reason_format"
_BLOCK = 2_000


def parts(data: bytes, *, file_name: str) -> Iterator[Any]:
    """Plain values for :mod:`~.foreign`: the fields of a ``VoteFile``, then its rows in blocks."""
    start = data[:200].lstrip(b"\xef\xbb\xbf \r\n\t")
    about = _election(data, file_name) if re.match(rb'\{\s*"|\[\s*\[', start) else _table(data, file_name)
    rows = about.pop("rows", [])
    yield about
    for at in range(0, len(rows), _BLOCK):
        yield [[line, list(cells)] for line, cells in rows[at : at + _BLOCK]]


def _table(data: bytes, name: str) -> dict[str, Any]:
    rows = list(raw_rows(data, name)())
    if rows and len(rows[0].cells) == 1 and rows[0].cells[0].startswith(","):  # lines too uneven to tell it
        rows = list(cut_rows(decode(data)[0], ",")[0]())
    records = [_RECORD.fullmatch(" ".join(row.cells).strip()) for row in rows]
    if rows and all(records):
        body = [Row(row.line, found.groups()) for row, found in zip(rows, records, strict=True) if found]
        return _fitted("Belenios", (_("Time"), _("Login")), body)
    for at, row in enumerate(rows[:HUNT_DEPTH]):
        folded = "|".join(" ".join(folded_words(cell)) for cell in row.cells)
        for tool, pattern in _HEADERS.items():
            if re.fullmatch(pattern, folded):
                body = [each for each in rows[at + 1 :] if each.cells != row.cells]
                return _fitted(tool, _headers_of(tool, row.cells, rows[:at]), body)
    if len(rows) > 1 and len(rows[0].cells) > 2 and not rows[0].cells[0] and not rows[0].cells[-1]:
        return _framadate(rows)
    table = read_table(data, file_name=name)
    warnings = table.warnings if table.has_header else ()
    return _fitted("", table.headers if table.has_header else (), table.rows) | {"warnings": list(warnings)}


def _headers_of(tool: str, headers: Sequence[str], above: Sequence[Row]) -> Sequence[str]:
    """Where each answer has a column of its own, its header becomes « question [answer] »."""
    if tool == "Loomio" and _LOOMIO_OPTIONS in headers and len(above) > 2:
        title = dict(zip(above[1].cells, above[2].cells, strict=False)).get("title", "")
        first = headers.index(_LOOMIO_OPTIONS) + 1
        return [*headers[:first], *(f"{title} [{each}]" for each in headers[first:] if each)]
    if tool == "Framaforms" and above:
        groups = [(at, text) for at, text in enumerate(above[-1].cells) if at and text]
        return [
            f"{group} [{text}]" if (group := next((each for since, each in groups[::-1] if since <= at), "")) else text
            for at, text in enumerate(headers)
        ]
    if tool == "Decidim":  # it numbers its questions itself, those that are no resolutions too
        return [_OWN_NUMBER.sub("", each) for each in headers]
    return headers


def _framadate(rows: Sequence[Row]) -> dict[str, Any]:
    """Its titles are not quoted: a comma cuts one in two, of which the second begins with a small letter."""
    width = max(len(row.cells) - (not row.cells[-1]) for row in rows[1:])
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
    return _fitted("Framadate", headers[:width], rows[1:]) | {"is_shifted": is_cut and not is_mended}


def _fitted(tool: str, headers: Sequence[str], rows: Sequence[Row]) -> dict[str, Any]:
    filled = (at for cells in (headers, *(row.cells for row in rows)) for at, cell in enumerate(cells, 1) if cell)
    places = range(max(filled, default=0))

    def fit(cells: Sequence[str]) -> tuple[str, ...]:
        return tuple(cell or "" for _at, cell in zip_longest(places, cells[: len(places)]))

    named = [" ".join(each.split()) for each in fit(headers)]
    return {"tool": tool, "headers": named, "rows": [Row(row.line, fit(row.cells)) for row in rows]}


def _election(data: bytes, name: str) -> dict[str, Any]:
    """The result of Belenios or Helios, or the file that tells its questions."""
    try:
        found = json.loads(data)
        if isinstance(found, dict) and "questions" in found:
            tool = "Helios" if "cast_url" in found or "short_name" in found else "Belenios"
            return {"tool": tool, "questions": [_asked(each) for each in found["questions"]]}
        results = found["result"] if isinstance(found, dict) else found
        counted = [
            [[_count(grade) for grade in each] if isinstance(each, list) else _count(each) for each in result]
            for result in results
        ]
        if not counted or any(len(set(map(type, result))) > 1 for result in counted):
            raise ValueError("no result")
    except (ValueError, TypeError, KeyError, AttributeError, RecursionError):
        raise UnreadableFile(
            N_("“{file}” holds neither the result of a vote nor its questions: choose another file."), file=name
        ) from None
    return {"tool": "Belenios" if isinstance(found, dict) else "Helios", "results": counted}


def _asked(question: dict[str, Any]) -> list[Any]:
    own = question.get("value", question)
    grades = (question.get("extra") or {}).get("grades", ())
    return [str(own["question"]), list(map(str, own["answers"])), bool(own.get("blank")), list(map(str, grades))]


def _count(value: object) -> int:
    if not re.fullmatch(r"[0-9]{1,7}", str(value)):
        raise ValueError("no count")
    return int(str(value))
