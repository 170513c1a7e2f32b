"""Test that each cell of a real member list is imported into the field that it belongs to."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import asdict, is_dataclass
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.features.member_import.column_mapping import list_skipped_columns
from secretariat.features.member_import.understanding.deciding_columns import DecidingColumns
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.row_parser import MemberRowParser
from secretariat.features.members.fields.importable_fields import FIELDS
from secretariat.formats.table_reader import read_table
from tests.helpers.real_files import REAL_FILES, needs_real_files

pytestmark = pytest.mark.quick

TODAY = date(2026, 11, 24)
NOTE_FIELDS = ("notes", "extra")
# The fields of a member that may hold the value of an expected column, besides the field of that name.
EQUIVALENT_FIELDS = {
    "organisation": ("name",),
    "full_name": ("first_name", "last_name", "name"),
    "last_name": ("name",),
    "function": ("function", "profession"),
    "phone": ("phone", "mobile"),
    "mobile": ("phone", "mobile"),
    "vat": ("vat_number",),
    "siren": ("siret",),
}
# The field names that the second set of lists uses, translated into those of the first.
SYNONYMS = {
    "x": "kept",
    "-": "technical",
    "first": "first_name",
    "last": "last_name",
    "full": "full_name",
    "org": "organisation",
    "func": "function",
    "form": "legal_form",
    "born": "born_on",
    "joined": "joined_on",
    "founded": "founded_on",
}
# The mapped fields that stand for an expected one, and those that are never wrong.
MAPPED_AS = {"listed_name": "full_name", "ordered_on": "joined_on", "siren": "siren", "left_on": "state"}
HARMLESS_FIELDS = ("", "kind", "order_status", "accepts_newsletter", *NOTE_FIELDS)


def _iter_draft_values(draft: MemberImportDraft) -> Iterator[tuple[str, Any]]:
    """Yield (field name, value) for every value of a draft, contacts and addresses included."""
    titles = {field.label: field.key for field in FIELDS}
    for title, value in draft.values.get("extra", {}).items():
        yield titles.get(title, "extra"), value  # a person's function, the firm she works for

    for key, value in draft.values.items():
        parts = value if isinstance(value, tuple) else (value,)
        for part in parts:
            if is_dataclass(part) and not isinstance(part, type):
                yield from asdict(part).items()
            else:
                yield key, part
    yield "name", draft.name


def _simplify(value: Any) -> str:
    text = " ".join(map(str, value.values())) if isinstance(value, dict) else str(value)
    return re.sub(r"[^a-z0-9@]", "", normalize(text))


def _is_cell_imported(cell: str, key: str, value: Any) -> bool:
    if value in (None, ""):
        return False
    if isinstance(value, date):
        numbers = list(map(int, re.findall(r"\d+", cell)))
        return {value.year, value.month, value.day} == set(numbers[:3]) if len(numbers) > 1 else value.year in numbers

    typed = _simplify(cell)
    stored = _simplify(value)
    if key in ("phone", "mobile"):
        return re.sub(r"\D", "", cell)[-9:] == stored[-9:] or stored[-9:] in re.sub(r"\D", "", cell)
    if key in ("state", "country", "civility", "kind", "departement"):
        return True  # converted to one of the program's own values
    return typed in stored or stored in typed


def _expand_field_names(wanted: list[str]) -> set[str]:
    names = set(wanted)
    for name in wanted:
        names.update(EQUIVALENT_FIELDS.get(name, ()))
    return names


def _judge_cell(draft: MemberImportDraft, cell: str, wanted: list[str]) -> str:
    """Return whether a cell is in the ``right`` field, ``kept`` in the notes, ``warned`` about or ``lost``."""
    names = _expand_field_names(wanted)
    filled = list(_iter_draft_values(draft))
    if any(key in names and _is_cell_imported(cell, key, value) for key, value in filled):
        return "right"
    if any(key in NOTE_FIELDS and _is_cell_imported(cell, key, value) for key, value in filled):
        return "kept"
    if any(_simplify(cell) in _simplify(text) for text in draft.warnings):
        return "warned"
    return "lost"


def _load_expected(folder: Path) -> dict[str, list[tuple[str, list[str]]]]:
    """Return the header and the acceptable fields of each column, by file name."""
    expected = json.loads((folder / "expected.json").read_text(encoding="utf-8"))
    if "files" not in expected:
        return {name: file["columns"] for name, file in expected.items()}
    return {
        name: [(header, [SYNONYMS.get(word, word) for word in words.split("|")]) for header, words in file["columns"]]
        for name, file in expected["files"].items()
    }


def _is_wrong_field(key: str, wanted: list[str]) -> bool:
    field = key.rpartition(".")[2]
    names = _expand_field_names(wanted)
    return field not in HARMLESS_FIELDS and field not in names and MAPPED_AS.get(field) not in names


def _iter_cell_outcomes(path: Path, columns: list[tuple[str, list[str]]]) -> Iterator[tuple[str, str, str]]:
    """Yield (header, cell, outcome) for every filled cell of a list."""
    table = read_table(path)
    mapping = detect_column_mapping(table)
    deciding = DecidingColumns(table, mapping.keys, {}, TODAY, path.name)
    reported = set(list_skipped_columns(table, mapping))
    parser = MemberRowParser(table, mapping, today=TODAY, territory=Territory.METROPOLE)

    for draft, row in zip(parser.iter_drafts(), table.rows, strict=True):
        is_rejected = bool(draft.reasons)  # a row that only waits for an answer is not rejected
        deciding.apply(draft, row.cells)
        asked = {question.value for question in deciding.list_unknown_values()}
        for cell, (header, wanted), title, key in zip(row.cells, columns, table.headers, mapping.keys, strict=False):
            if not cell or wanted == ["technical"] or cell in ("0/0/00", "0001-01-01") or not draft.name:
                continue

            outcome = "kept" if is_rejected else _judge_cell(draft, cell, wanted)
            if cell in asked:
                outcome = "asked"
            if outcome == "lost" and title in reported:
                outcome = "left out"
            if "kept" in wanted and outcome != "lost":
                outcome = "right"
            if _is_wrong_field(key, wanted):
                outcome = "wrong"
            yield header, cell, outcome


@pytest.mark.release
@needs_real_files("real member lists with their expected columns")
@pytest.mark.parametrize("folder", ["members", "more-members"])
def test_the_cells_of_real_lists_arrive_in_their_fields(folder: str) -> None:
    """Test that 95 % of the cells are right on average, and that none is in a wrong field or silently lost."""
    shares = []
    lost = []
    for name, expected in _load_expected(REAL_FILES / folder).items():
        cells = list(_iter_cell_outcomes(REAL_FILES / folder / name, expected))
        if not cells:
            continue  # a list of a quarter's streets: nobody in it has a name
        counts = Counter(outcome for _header, _cell, outcome in cells)
        shares.append(100 * counts["right"] / len(cells))
        lost += [(name, header, cell) for header, cell, outcome in cells if outcome in ("lost", "wrong")]
        imperfect = {(header, cell, outcome) for header, cell, outcome in cells if outcome != "right"}
        print(f"{name:26}{shares[-1]:6.1f} %  {dict(counts)}", *imperfect)

    print(f"{'mean':26}{sum(shares) / len(shares):6.1f} %")
    assert not lost
    assert sum(shares) / len(shares) >= 95
