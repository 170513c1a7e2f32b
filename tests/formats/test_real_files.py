"""Test the readers on real files, when they are available, against counts made without this program."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.features.bank.reading.sandboxed_statement_reader import stream_statement
from secretariat.formats.table_reader import ParsedTable, UnreadableFileError, read_table
from secretariat.formats.vcards import read_vcards, write_vcards
from tests.helpers.real_files import REAL_FILES, needs_real_files

pytestmark = needs_real_files("the real tables, bank statements and vCards named in this module")


def _column(table: ParsedTable, header: str) -> list[str]:
    position = table.headers.index(header)
    return [row.cells[position] for row in table.rows]


@pytest.mark.parametrize(
    ("name", "encoding", "delimiter", "row_count", "column_count"),
    [
        ("hitobito_list.csv", "utf-8", ",", 4, 24),
        ("etalab_sample_etablissements_OK.csv", "cp1252", ",", 3, 57),
        ("hitobito_iso88591.csv", "cp1252", ",", 1, 3),
        ("moneyguru_utf16_encoded.csv", "utf-16-le", ";", 2, 3),
        ("enobase_qonto.csv", "cp1252", ",", 6, 15),
        ("gloas_helloasso_export-paiements.example.csv", "utf-8", ",", 4, 7),
        ("etalab_jours_feries_metropole.csv", "utf-8", ",", 286, 4),
        ("111111111FEC20221231.TXT", "cp1252", "|", 934, 18),
    ],
)
def test_real_lists_give_their_rows(
    name: str, encoding: str, delimiter: str, row_count: int, column_count: int
) -> None:
    table = read_table(REAL_FILES / name)
    assert (table.encoding, table.delimiter) == (encoding, delimiter)
    assert table.has_header
    assert (len(table.rows), len(table.headers)) == (row_count, column_count)


def test_leading_zeros_of_sirene_survive() -> None:
    assert _column(read_table(REAL_FILES / "etalab_sample_etablissements_OK.csv"), "siret")[0] == "00588003400011"


def test_accents_of_real_files_are_right() -> None:
    assert read_table(REAL_FILES / "hitobito_iso88591.csv").rows[0].cells == ("Ésaïe", "Gärber", "25.08.1992")
    assert _column(read_table(REAL_FILES / "moneyguru_utf16_encoded.csv"), "Description") == ["fôø", "bàr"]


def test_debits_and_credits_of_a_real_fec_add_up() -> None:
    table = read_table(REAL_FILES / "111111111FEC20221231.TXT")
    for header in ("Debit", "Credit"):
        assert sum(Decimal(cell.replace(",", ".") or "0") for cell in _column(table, header)) == Decimal("225682.23")


def test_degree_signs_of_a_real_fec_are_decoded_in_the_chosen_encoding() -> None:
    table = read_table(REAL_FILES / "111111111FEC20221231.TXT", encoding="cp850")
    assert any("°" in cell for row in table.rows for cell in row.cells)


def test_assoconnect_is_read() -> None:
    table = read_table(REAL_FILES / "assoconnect_encoded.xlsx")
    assert table.sheets == ("Sheet_0", "Feuil1")
    assert table.rows[0].cells[1:4] == ("1", "1,618", "Hello")


def test_credit_agricole_keeps_the_lines_of_its_operations() -> None:
    table = read_table(REAL_FILES / "jbleduigou_credit_agricole_parser_test_content.csv")
    assert table.headers[:4] == ("Date", "Libellé", "Débit Euros", "Crédit Euros")
    debits = [row.cells[2] for row in table.rows if row.cells[2]]
    assert debits == ["3,18", "not-a-number", "118,80", "39,00"]


@pytest.mark.parametrize(
    ("name", "accounts"),
    [
        ("enobase_qonto.csv", [(5, "3594.01", None)]),  # 3394,01 with the payment that is pending
        ("gloas_helloasso_export-paiements.example.csv", [(3, "99.97", None)]),
        ("jbleduigou_credit_agricole_parser_test_content.csv", [(5, "1489.15", "13.37")]),
        ("moneyguru_utf16_encoded.csv", [(2, "-32.00", None)]),
        ("oca_test_cfonb.txt", [(4, "-9673.57", "-9654.52"), (3, "-1923.59", "-43652.23")]),
        ("oca_test_cfonb_empty_line.txt", [(4, "-9673.57", "-9654.52"), (3, "-1923.59", "-43652.23")]),
        ("oca_test_ofx_iban.ofx", [(4, "-360.00", "2156.56"), (0, "0.00", "-562.00")]),
        ("genkgo_camt053.v2.multi.statement.xml", [(2, "1.85", "20.00")]),
    ],
)
def test_real_statements_have_the_sums_and_balances_that_were_counted(
    name: str, accounts: list[tuple[int, str, str | None]]
) -> None:
    parsed = next(stream_statement((REAL_FILES / name).read_bytes(), file_name=name, answers={}, remembered={}))
    totals = [(section["count"], section["total"], section["closing"]) for section in parsed["sections"]]
    assert totals == [(count, _hundredths(total), _hundredths(closing)) for count, total, closing in accounts]


def _hundredths(amount: str | None) -> int | None:
    return None if amount is None else int(Decimal(amount) * 100)


@pytest.mark.parametrize(("name", "count"), [("ez-vcard_John_Doe_ANDROID.vcf", 6), ("ez-vcard_outlook-2003.vcf", 1)])
def test_real_cards_are_read_and_written_back(name: str, count: int, tmp_path: Path) -> None:
    cards = read_vcards((REAL_FILES / name).read_bytes())
    assert len(cards) == count
    write_vcards(tmp_path / "copie.vcf", cards)
    assert read_vcards((tmp_path / "copie.vcf").read_bytes()) == cards


def test_other_real_files_are_refused_as_tables() -> None:
    for name in ("akretion_factur-x-en16931.xml", "ez-vcard_outlook-2003.vcf", "pain.008.001.02.xsd"):
        with pytest.raises(UnreadableFileError):
            read_table(REAL_FILES / name)
