"""Test that exported tables are safe in French Excel, written whole or not at all, and read back without loss."""

from __future__ import annotations

import errno
import os
import tempfile
from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path

import pytest
from hypothesis import HealthCheck, assume, example, given, settings
from hypothesis import strategies as st

from secretariat.core.errors import InfrastructureError, OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.formats.csv_reader import unescape_formula_cell
from secretariat.formats.table_reader import read_table
from secretariat.formats.table_writer import Value, escape_csv_cell, write_table
from secretariat.formats.text_decoding import fix_broken_accents

pytestmark = pytest.mark.quick

HEADERS = ("Raison sociale", "CP", "Effectif", "Cotisation", "Entrée le", "À jour", "Téléphone")
ROWS: list[list[Value]] = [
    ['=HYPERLINK("x")', "01000", 12, Decimal("-1234.50"), date(2026, 1, 9), True, "+33 5 45 00 00 00"],
    ["Machin; « fils »\nAnnexe", "98800", 0, Decimal("0"), date(1850, 1, 1), False, "@x"],
    ["'-abc", "-5,00", 10**16, None, None, None, "-2+3"],
]
TEXTS = [
    ['=HYPERLINK("x")', "01000", "+33 5 45 00 00 00"],
    ["Machin; « fils »\nAnnexe", "98800", "@x"],
    ["'-abc", "-5,00", "-2+3"],
]


def test_csv_is_written_in_the_format_of_french_excel(tmp_path: Path) -> None:
    target = tmp_path / "liste.csv"
    write_table(target, HEADERS, ROWS, title="Adhérents")
    data = target.read_bytes()
    assert data.startswith("\ufeffRaison sociale;CP;".encode())
    lines = data.decode("utf-8-sig").split("\r\n")
    assert lines[1] == '"\'=HYPERLINK(""x"")";01000;12;-1234,50;09/01/2026;Oui;+33 5 45 00 00 00'
    assert lines[2].endswith(";98800;0;0;01/01/1850;Non;'@x")
    assert lines[3] == "''-abc;-5,00;10000000000000000;;;;'-2+3"
    assert lines[4] == ""


@pytest.mark.parametrize("extension", [".csv", ".xlsx", ".ods"])
def test_each_format_reads_back(tmp_path: Path, extension: str) -> None:
    target = tmp_path / f"liste{extension}"
    write_table(target, HEADERS, iter(ROWS), title="Adhérents 2026/27")
    table = read_table(target)

    assert table.headers == HEADERS
    assert [[row.cells[0], row.cells[1], row.cells[6]] for row in table.rows] == TEXTS
    assert [row.cells[2] for row in table.rows] == ["12", "0", "10000000000000000"]
    assert [_parse_amount(row.cells[3]) for row in table.rows] == [Decimal("-1234.50"), Decimal(0), None]
    assert [_parse_day(row.cells[4]) for row in table.rows] == [date(2026, 1, 9), date(1850, 1, 1), None]
    assert [row.cells[5] for row in table.rows] == ["Oui", "Non", ""]


@pytest.mark.parametrize("extension", [".xlsx", ".ods"])
def test_a_sheet_is_named_after_the_title_without_its_slash(tmp_path: Path, extension: str) -> None:
    target = tmp_path / f"liste{extension}"
    write_table(target, HEADERS, ROWS, title="Adhérents 2026/27")
    assert read_table(target).sheet == "Adhérents 2026 27"


def test_a_text_that_looks_like_a_number_stays_text_in_xlsx(tmp_path: Path) -> None:
    import python_calamine

    target = tmp_path / "liste.xlsx"
    write_table(
        target, ["CP", "SIRET", "Montant", "Le"], [["01000", "00012345600017", Decimal("1.5"), date(2026, 1, 9)]]
    )
    worksheet = python_calamine.CalamineWorkbook.from_path(str(target)).get_sheet_by_index(0)
    assert worksheet.to_python()[1] == ["01000", "00012345600017", 1.5, date(2026, 1, 9)]


@pytest.mark.parametrize("extension", [".xlsx", ".ods"])
def test_a_title_of_two_lines_names_a_sheet(tmp_path: Path, extension: str) -> None:
    target = tmp_path / f"liste{extension}"
    write_table(target, HEADERS, ROWS, title="Gala\n2027")
    assert read_table(target).sheet == "Gala 2027"


def test_ods_keeps_texts_as_texts_and_formats_dates_and_amounts(tmp_path: Path) -> None:
    from odfdo import Document

    texts = ["01000", "=1+1", "true", "09/01/2026"]
    target = tmp_path / "liste.ods"
    write_table(target, list("ABCDEF"), [[*texts, date(2026, 1, 9), Decimal("1.5")]])

    document = Document(target)
    *text_cells, day, amount = document.body.tables[0].get_row(1).cells
    assert [(cell.type, cell.formula, cell.value) for cell in text_cells] == [("string", None, text) for text in texts]
    for cell, tag in ((day, "number:date-style"), (amount, "number:number-style")):
        name = document.get_style("table-cell", cell.style).get_attribute("style:data-style-name")
        assert document.content.get_element(f'//{tag}[@style:name="{name}"]') is not None


def test_ods_keeps_the_spaces_and_the_lines_of_a_text(tmp_path: Path) -> None:
    from python_calamine import CalamineWorkbook

    texts = ["a  b   c", "un \n\n deux", "<a> & b"]
    target = tmp_path / "liste.ods"
    write_table(target, list("ABC"), [texts])
    assert CalamineWorkbook.from_path(target).get_sheet_by_index(0).to_python()[1] == texts


def test_a_date_with_an_hour_is_kept(tmp_path: Path) -> None:
    for extension in (".xlsx", ".ods"):
        target = tmp_path / f"liste{extension}"
        write_table(target, ["Nom", "Date"], [["AG", datetime(2026, 1, 9, 18, 30)]])
        assert read_table(target).rows[0].cells == ("AG", "2026-01-09 18:30")


WORDS = st.text(st.characters(blacklist_categories=("Cs", "Cc", "Cn"), max_codepoint=0x2FFF), max_size=12)
CELL_TEXTS = st.one_of(
    WORDS,
    st.lists(WORDS, min_size=1, max_size=3).map("\n".join),
    st.builds(
        str.__add__, st.sampled_from(["=", "+", "-", "@", "'", "'=", "''-", '"', ";", "_x000D_", "0", "<b>&"]), WORDS
    ),
    st.from_regex(r"[+-]?\d{1,5}( \d\d){0,4}", fullmatch=True),
).map(
    lambda text: (
        "\n".join(line.strip() for line in text.split("\n")).strip(" \t\n\u200b\u200e\u200f\u2060\ufeff").strip()
    )
)
CELLS = st.one_of(
    CELL_TEXTS,
    st.none(),
    st.booleans(),
    st.integers(-(10**18), 10**18),
    st.decimals(allow_nan=False, allow_infinity=False, places=2, min_value=-(10**12), max_value=10**12),
    st.dates(),
)


@st.composite
def tables(draw: st.DrawFn) -> tuple[list[str], list[list[Value]]]:
    headers = draw(
        st.lists(st.sampled_from(["Nom", "CP", "Ville", "Courriel", "Adresse", "Note"]), min_size=1, max_size=5)
    )
    row = st.lists(CELLS, min_size=len(headers), max_size=len(headers)).filter(
        lambda cells: bool(_format_value(cells[0]))
    )
    return headers, draw(st.lists(row, min_size=1, max_size=6))


@pytest.mark.release
@pytest.mark.parametrize("extension", [".csv", ".xlsx", ".ods"])
@settings(
    max_examples=60, deadline=None, suppress_health_check=[HealthCheck.too_slow, HealthCheck.function_scoped_fixture]
)
@given(content=tables())
@example(content=(["Nom"], [["NULL"], ["'NULL"], ["'01000"], ["''01000"]]))
def test_what_is_written_is_read_back_without_loss(
    extension: str, content: tuple[list[str], list[list[Value]]]
) -> None:
    headers, rows = content
    # Text that looks like mojibake is repaired on purpose when a table is read.
    texts = [_format_value(cell) for row in rows for cell in row]
    assume(list(map(fix_broken_accents, texts)) == texts)

    with tempfile.TemporaryDirectory() as folder:
        target = Path(folder) / f"liste{extension}"
        write_table(target, headers, rows)
        table = read_table(target, delimiter=";" if extension == ".csv" else None, has_header=True)

    assert list(table.headers) == headers
    assert len(table.rows) == len(rows)
    for written, read in zip(rows, table.rows, strict=True):
        for value, text in zip(written, read.cells, strict=True):
            if isinstance(value, Decimal):
                assert _parse_amount(text) == value
            elif isinstance(value, date):
                assert _parse_day(text) == value
            else:
                assert text == _format_value(value)


@given(CELL_TEXTS)
def test_unescaping_reverses_the_formula_escape(text: str) -> None:
    assert unescape_formula_cell(escape_csv_cell(text)) == text


@given(CELL_TEXTS)
def test_an_escaped_cell_never_starts_with_an_equals_or_at_sign(text: str) -> None:
    assert escape_csv_cell(text)[:1] not in tuple("=@")


@pytest.mark.parametrize("text", ["=1+1", "@SUM(A1)", "+33-1", "-2+3", "-cmd|' /C calc'!A0", "+A1"])
def test_formulas_are_escaped(text: str) -> None:
    assert escape_csv_cell(text) == f"'{text}"


@pytest.mark.parametrize(
    "text", ["-12,50", "+33 5 45 00 00 00", "+33545000000", "-1 234,50", "Jean-Paul", "05-45", "l'an"]
)
def test_numbers_and_telephones_are_left_alone(text: str) -> None:
    assert escape_csv_cell(text) == text


def test_an_unknown_extension_is_refused(tmp_path: Path) -> None:
    with pytest.raises(UserError, match=r"\.xlsx"):
        write_table(tmp_path / "liste.doc", ["Nom"], [["A"]])
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("extension", [".csv", ".xlsx", ".ods"])
def test_cancelled_export_leaves_the_existing_file(tmp_path: Path, extension: str) -> None:
    target = tmp_path / f"liste{extension}"
    target.write_bytes(b"avant")
    progress = Progress()

    def rows() -> Iterator[list[Value]]:
        for number in range(2_000):
            if number == 1_000:
                progress.cancel()
            yield [str(number)]

    with pytest.raises(OperationCancelledError):
        write_table(target, ["Nom"], rows(), progress=progress)
    assert [path.read_bytes() for path in tmp_path.iterdir()] == [b"avant"]


def _fail_with_full_disk(*_arguments: object) -> None:
    raise OSError(errno.ENOSPC, "No space left on device")


def test_missing_folder_is_named_in_the_error(tmp_path: Path) -> None:
    with pytest.raises(InfrastructureError, match=r"rien.» n’existe pas"):
        write_table(tmp_path / "rien" / "liste.csv", ["Nom"], [["A"]])


def test_full_disk_at_the_final_rename_is_reported_and_leaves_no_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "replace", _fail_with_full_disk)
    with pytest.raises(InfrastructureError, match="disque est plein"):
        write_table(tmp_path / "liste.xlsx", ["Nom"], [["A"]])
    assert list(tmp_path.iterdir()) == []


def test_full_disk_while_a_workbook_is_built_is_reported_and_leaves_no_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("zipfile.ZipFile.write", _fail_with_full_disk)
    with pytest.raises(InfrastructureError, match="disque est plein"):
        write_table(tmp_path / "liste.xlsx", ["Nom"], [["A"]] * 30_000)
    assert list(tmp_path.iterdir()) == []


def test_characters_that_no_workbook_holds_are_not_written(tmp_path: Path) -> None:
    for extension in (".csv", ".xlsx", ".ods"):
        target = tmp_path / f"liste{extension}"
        write_table(target, ["Nom", "CP"], [["A\x00B\x0b\ud800C", "16000"]])
        assert read_table(target).rows[0].cells == ("ABC", "16000")


def test_a_list_longer_than_a_sheet_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    from secretariat.formats import worksheet_limits

    monkeypatch.setattr(worksheet_limits, "ROW_LIMIT", 3)
    for extension in (".xlsx", ".ods"):
        with pytest.raises(UserError, match="CSV"):
            write_table(tmp_path / f"liste{extension}", ["Nom"], [["A"]] * 4)
    assert list(tmp_path.iterdir()) == []


def _format_value(value: Value) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "Oui" if value else "Non"
    return str(value)


def _parse_amount(text: str) -> Decimal | None:
    return Decimal(text.replace(",", ".")) if text else None


def _parse_day(text: str) -> date | None:
    if "/" in text:
        day, month, year = text.split("/")
        return date(int(year), int(month), int(day))
    return date.fromisoformat(text) if text else None
