"""Unpack the associations of each released format, and compare what they hold before and after an upgrade.

``tests/data/README.md`` says how they were made.
"""

from __future__ import annotations

import hashlib
import json
import lzma
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import sqlalchemy as sa

FOLDER = Path(__file__).parents[1] / "data" / "formats"
TYPED_PREFIX = "Saisi à la main, "

Texts = dict[str, set[str]]
"""The texts of a database, by ``table.column``."""

# A text that is left only in one of these tables is lost to the user.
_HIDDEN_TABLES = {"journal_entry", "journal_change", "attachment", "attachment_text"}
_SEALED_COLUMNS = {"seal.content", "signed_paper.content", "signed_document.content"}
# Nobody types into these. Before adding one, check that the user cannot miss it.
_COMPUTED_COLUMNS = {
    "books_file.figures",  # a hash
    "conversion_note.subject",  # of a notice that is shown once, after an upgrade
    "counter.series",
    "party.folded_name",
    "registration.folded_name",
    "statute_text.pages",  # extracted from the attached PDF
}
# A stored value, the letters of ballot boxes, a date, a time, or a reference to a generated passage of minutes.
_CODE = re.compile(r"[a-z0-9_]*|AB|\d{4}-\d\d-\d\d[\d :.+T]*|\d\d:\d\d:[\d.]+|\{\{.*\}\}")
_CONVERTED_LINES = {
    ("signatory.title", "La coprésidente"),  # her mandate gives the same title
    ("resolution.result_text", "Résolution adoptée."),  # written by the program, from the outcome
}
_DIGEST = re.compile(r"[0-9a-f]{64}")


def unpack_stored_file(name: str, folder: Path) -> Path:
    file = folder / f"{name}.secretariat"
    file.write_bytes(lzma.decompress((FOLDER / f"{file.name}.xz").read_bytes()))
    return file


def load_figures(name: str) -> dict[str, dict[str, Any]]:
    """Load what released versions said of a stored association, by their revision and then by command."""
    return dict(json.loads(lzma.decompress((FOLDER / f"{name}.json.xz").read_bytes())))


def read_texts(connection: sa.Connection) -> Texts:
    """Read every line of text outside the history, those within JSON included."""
    texts = defaultdict(set)
    for table in set(sa.inspect(connection).get_table_names()) - _HIDDEN_TABLES:
        for row in connection.exec_driver_sql(f'SELECT * FROM "{table}"').mappings():
            for column, value in row.items():
                texts[f"{table}.{column}"].update(_iter_lines(value))
    return dict(texts)


def _iter_lines(value: object) -> Iterator[str]:
    if isinstance(value, str) and value.startswith(("{", "[")):
        with suppress(ValueError):
            value = json.loads(value)

    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from _iter_lines(item)
    elif isinstance(value, str):
        yield from (" ".join(line.split()).removeprefix("> ").removeprefix("- ") for line in value.splitlines())


def find_lost_texts(before: Texts, after: Texts) -> dict[str, list[str]]:
    """Return the typed lines that are nowhere after an upgrade, by the column that held them.

    A line may have become part of a longer one. Its copy in a seal does not count, unless it comes from a seal.
    """
    # Templates are now Markdown, in which a typed sign has a backslash before it.
    unescaped = {re.sub(r"\\([\W_])", r"\1", line) for line in after.get("customised_template.body", ())}
    after = {**after, "unescaped templates": unescaped}

    former_lines = set().union(*before.values())
    all_lines = set().union(*after.values())
    unsealed_lines = set().union(*(lines for column, lines in after.items() if column not in _SEALED_COLUMNS))

    lost = defaultdict(list)
    for column in sorted(before.keys() - _COMPUTED_COLUMNS):
        lines = all_lines if column in _SEALED_COLUMNS else unsealed_lines
        for line in sorted(before[column] - lines):
            if _CODE.fullmatch(line) or (column, line) in _CONVERTED_LINES:
                continue
            # Minutes print each teller with a civility.
            parts = line.split(", ") if column == "sitting.tellers" else [line]
            if not all(_is_quoted(part, lines, former_lines) for part in parts):
                lost[column].append(line)
    return dict(lost)


def _is_quoted(line: str, lines: set[str], former_lines: set[str]) -> bool:
    """Return whether a line is within one of ``lines``, and not merely as the start of another typed text."""
    text = "\n".join(longer for longer in lines if line in longer)
    for other in former_lines:
        if other.startswith(line) and other != line and other.startswith(TYPED_PREFIX):
            text = text.replace(other, "\n")
    return line in text


def read_attached_files(connection: sa.Connection, texts: Texts) -> dict[str, str]:
    """Return the names of the stored files to which one of ``texts`` refers, by the digest of their actual content."""
    references = {digest for lines in texts.values() for line in lines for digest in _DIGEST.findall(line)}
    rows = connection.exec_driver_sql("SELECT digest, file_name, content FROM attachment")
    return {hashlib.sha256(row.content).hexdigest(): row.file_name for row in rows if row.digest in references}
