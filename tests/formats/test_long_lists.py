"""A long list is read part by part, and comes in as if it had been read in one piece."""

from __future__ import annotations

from pathlib import Path

import pytest
import xlsxwriter

from secretariat.formats import large_csv_reader, sandboxed_readers
from secretariat.formats.sandboxed_readers import open_list_file, open_table
from secretariat.formats.table_reader import read_table

LINES = [f"{rank};Société {rank};{'Niort' if rank % 3 else ''};\n" for rank in range(1, 400)]
QUOTED = [f'{rank};"Société ""{rank}""\nà l’étage; au fond";Niort;\n' for rank in range(1, 200)]


@pytest.mark.parametrize(
    ("text", "encoding", "is_in_parts"),
    [
        ("".join(["Numéro;Nom;Ville;\n", *LINES]), "utf-8-sig", True),
        ("".join(["Numéro;Nom;Ville;\n", *QUOTED, "\n", *LINES]), "utf-8", True),
        ("".join(["Liste au 1er mai\n", "\n", "Numéro;Nom;Ville;\n", *LINES]).replace("\n", "\r\n"), "cp1252", True),
        ("".join(["Numéro;Nom;Ville;\n", *LINES, "400;Longue;Niort;;de trop\n"]), "utf-8", False),
        ("".join(["Numéro;Nom;Ville;\n", *LINES, "400;Cou"]), "utf-8", True),
        ("".join(["Numéro;Nom;Ville;\n", *LINES]).replace("\n", "\r\r\n"), "utf-8", True),
        ("".join(["Numéro;Nom;Ville;\n", *LINES, "Numéro;Nom;Ville;\n", *LINES]), "utf-8", True),
        ("".join(["Numéro;Nom;Ville;\n", *LINES, '400;"Ouverte;Niort\n401;Suite;\n']), "utf-8", None),
    ],
)
def test_a_long_list_is_the_same_read_in_parts(
    text: str, encoding: str, is_in_parts: bool | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sandboxed_readers, "LARGE_FILE_BYTES", 1)
    monkeypatch.setattr(large_csv_reader, "_SPOOL_THRESHOLD", 1)
    monkeypatch.setattr(large_csv_reader, "_CHUNK_BYTES", 3_000)
    monkeypatch.setattr("secretariat.core.lock_preserving_file_reads._CHUNK_SIZE", 1_000)
    file = tmp_path / "liste.csv"
    file.write_bytes(text.encode(encoding))
    if is_in_parts is None:
        with pytest.raises(sandboxed_readers.UnreadableFileError, match=r"Line 400|Ligne 40"):
            open_list_file(file)
        return
    parsed = open_list_file(file)
    whole = read_table(file)
    assert parsed.table is not None
    assert isinstance(parsed.table.rows, large_csv_reader.SpooledRows) is is_in_parts
    assert list(parsed.table.rows) == whole.rows
    assert [parsed.table.rows[at] for at in (-1, 0, 250, 3)] == [whole.rows[at] for at in (-1, 0, 250, 3)]
    assert parsed.table.rows[120:260:7] == whole.rows[120:260:7]
    assert {**vars_of(parsed.table), "rows": ()} == {**vars_of(whole), "rows": ()}
    assert parsed.digest == open_list_file(file.read_bytes()).digest


def vars_of(table: object) -> dict[str, object]:
    """Return the table's dataclass fields by name."""
    return {name: getattr(table, name) for name in table.__dataclass_fields__}  # type: ignore[attr-defined]


def test_a_wide_workbook_waits_on_the_disk_too(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(large_csv_reader, "_MAX_IN_MEMORY", 100)
    monkeypatch.setattr(large_csv_reader, "_BLOCK", 70)
    file = tmp_path / "liste.xlsx"
    with xlsxwriter.Workbook(str(file)) as book:
        worksheet = book.add_worksheet()
        for at, line in enumerate(["Numéro;Nom;Ville;\n", *LINES]):
            worksheet.write_row(at, 0, line.split(";")[:3])
    table = open_table(file)
    assert table.is_spooled
    assert list(table.rows) == read_table(file).rows
