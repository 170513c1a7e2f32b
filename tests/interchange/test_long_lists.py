"""A long list is read part by part, and comes in as if it had been read in one piece."""

from __future__ import annotations

from pathlib import Path

import pytest
import xlsxwriter

from secretariat.interchange import foreign, long_lists
from secretariat.interchange.foreign import open_file, open_table
from secretariat.interchange.tables import read_table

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
    monkeypatch.setattr(foreign, "LONG", 1)
    monkeypatch.setattr(long_lists, "_SHELVED", 1)
    monkeypatch.setattr(long_lists, "_PART", 3_000)
    monkeypatch.setattr("secretariat.base.databases._PIECE", 1_000)
    file = tmp_path / "liste.csv"
    file.write_bytes(text.encode(encoding))
    if is_in_parts is None:
        with pytest.raises(foreign.UnreadableFile, match=r"Line 400|Ligne 40"):
            open_file(file)
        return
    found, whole = open_file(file), read_table(file)
    assert found.table is not None
    assert isinstance(found.table.rows, long_lists.Shelf) is is_in_parts
    assert list(found.table.rows) == whole.rows
    assert [found.table.rows[at] for at in (-1, 0, 250, 3)] == [whole.rows[at] for at in (-1, 0, 250, 3)]
    assert found.table.rows[120:260:7] == whole.rows[120:260:7]
    assert {**vars_of(found.table), "rows": ()} == {**vars_of(whole), "rows": ()}
    assert found.digest == open_file(file.read_bytes()).digest


def vars_of(table: object) -> dict[str, object]:
    """The fields of a table."""
    return {name: getattr(table, name) for name in table.__dataclass_fields__}  # type: ignore[attr-defined]


def test_a_wide_workbook_waits_on_the_disk_too(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(long_lists, "_HELD", 100)
    monkeypatch.setattr(long_lists, "_BLOCK", 70)
    file = tmp_path / "liste.xlsx"
    with xlsxwriter.Workbook(str(file)) as book:
        sheet = book.add_worksheet()
        for at, line in enumerate(["Numéro;Nom;Ville;\n", *LINES]):
            sheet.write_row(at, 0, line.split(";")[:3])
    table = open_table(file)
    assert table.is_long
    assert list(table.rows) == read_table(file).rows
