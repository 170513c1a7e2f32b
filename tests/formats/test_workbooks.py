"""Test that the cells of a workbook are read as text, and that damaged workbooks are refused."""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path
from typing import Any

import pytest

from secretariat.formats import workbook_reader
from secretariat.formats.html_table_reader import read_html_table
from secretariat.formats.table_reader import UnreadableFileError, read_table
from secretariat.formats.text_extraction import stream_nested_texts
from secretariat.formats.workbook_values import format_workbook_value
from tests.helpers.formats.workbook_samples import HTML, SPREADSHEETML, XLS, archive, xlsx

pytestmark = pytest.mark.quick


def _write_members(book: Any) -> None:
    book.add_worksheet("Vide")
    worksheet = book.add_worksheet("Adhérents")
    worksheet.merge_range(0, 0, 0, 4, "Liste fictive des adhérents")
    for column, header in enumerate(("Raison sociale", "CP", "SIRET", "Entrée le", "À jour", "Part")):
        worksheet.write(3, column, header)
    day = book.add_format({"num_format": "dd/mm/yyyy"})
    worksheet.write_row(4, 0, ["Inventex\u00a0", "01000", 12345678200077])
    worksheet.write_datetime(4, 3, datetime(2024, 3, 1), day)
    worksheet.write_boolean(4, 4, True)
    worksheet.write_number(4, 5, 0.1 + 0.2)
    worksheet.write_row(6, 0, ["Machin", 17000, "", "", False, -12])


def test_numbers_dates_and_booleans_of_xlsx_become_text() -> None:
    table = read_table(xlsx(_write_members), file_name="liste.csv")
    assert (table.format, table.sheet, table.preamble_count) == ("xlsx", "Adhérents", 1)
    assert table.sheets == ("Vide", "Adhérents")
    assert table.headers == ("Raison sociale", "CP", "SIRET", "Entrée le", "À jour", "Part")
    assert [(row.line, row.cells) for row in table.rows] == [
        (5, ("Inventex", "01000", "12345678200077", "2024-03-01", "Oui", "0,3")),
        (7, ("Machin", "17000", "", "", "Non", "-12")),
    ]


def test_a_sheet_is_chosen_by_name_and_an_unknown_one_refused() -> None:
    def write_two_years(book: Any) -> None:
        for name in ("2025", "2026"):
            book.add_worksheet(name).write_column(0, 0, ["Nom", f"Membre {name}"])

    assert read_table(xlsx(write_two_years)).rows[0].cells == ("Membre 2026",), "of a sheet for each year, the latest"
    assert read_table(xlsx(write_two_years), sheet="2025").rows[0].cells == ("Membre 2025",)
    with pytest.raises(UnreadableFileError, match="2025, 2026"):
        read_table(xlsx(write_two_years), sheet="2027")


def test_warning_names_the_visible_filled_sheets_that_were_not_read() -> None:
    def write_several_sheets(book: Any) -> None:
        for name in ("Entreprises", "Écoles", "Feuil3", "Caché"):
            worksheet = book.add_worksheet(name)
            if name != "Feuil3":
                worksheet.write_column(0, 0, ["Nom", f"Membre {name}"])
        worksheet.hide()

    (warning,) = read_table(xlsx(write_several_sheets)).warnings
    assert warning.endswith(": Écoles.")
    assert not read_table(xlsx(write_several_sheets), sheet="Entreprises").warnings


def test_hidden_sheet_is_not_chosen_by_default() -> None:
    def write_with_hidden_sheet(book: Any) -> None:
        shown = book.add_worksheet("Liste")
        secret = book.add_worksheet("Calculs")
        shown.write_column(0, 0, ["Nom", "Machin"])
        secret.write_column(0, 0, ["Nom", "Rien"])
        secret.set_first_sheet()
        shown.activate()
        secret.hide()

    assert read_table(xlsx(write_with_hidden_sheet)).sheet == "Liste"


def test_the_old_xls_is_read() -> None:
    table = read_table(XLS)
    assert (table.format, table.sheet, table.preamble_count) == ("xls", "Adhérents", 1)
    assert [(row.line, row.cells) for row in table.rows] == [
        (4, ("Chaudronnerie Inventée", "01000", "12", "2024-03-01", "Oui")),
        (5, ("Papeterie Imaginée", "16000", "7,5", "2019-12-31", "Non")),
    ]


@pytest.mark.parametrize("codec", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_xml_that_assoconnect_calls_xls_is_read(codec: str) -> None:
    text = SPREADSHEETML.replace("UTF-8", "UTF-16") if codec == "utf-16" else SPREADSHEETML
    table = read_table(text.encode(codec), file_name="export.xls")
    assert (table.format, table.sheet, table.sheets) == ("spreadsheetml", "Adhérents", ("Vide", "Adhérents"))
    assert table.headers == ("Nom", "CP", "", "Entrée le", "Montant")
    assert [(row.line, row.cells) for row in table.rows] == [
        (5, ("Inventex & fils", "01000", "", "2024-03-01", "12,5")),
        (6, ("Machin", "17000", "", "", "Oui")),
    ]


def test_xml_with_entities_is_refused() -> None:
    bomb = '<!DOCTYPE x [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;">]>'
    with pytest.raises(UnreadableFileError, match="XML"):
        read_table(SPREADSHEETML.replace("<Workbook", f"{bomb}<Workbook", 1).encode())


def test_cut_off_xml_is_refused() -> None:
    with pytest.raises(UnreadableFileError, match="endommagé"):
        read_table(SPREADSHEETML[:-200].encode())


def test_xml_with_an_impossible_index_is_refused() -> None:
    with pytest.raises(UnreadableFileError, match="endommagé"):
        read_table(SPREADSHEETML.replace('ss:Index="5"', 'ss:Index="999999999"').encode())


def test_an_html_page_named_xls_gives_its_largest_table() -> None:
    table = read_table(HTML.encode(), file_name="export.xls")
    assert (table.format, table.headers) == ("html", ("Nom", "CP", "Ville"))
    assert [row.cells for row in table.rows] == [
        ("Inventex & fils", "01000", "Bourg\nen Bresse"),
        ("Machin", "", "Saintes"),
    ]


def test_a_line_break_in_the_source_of_an_html_cell_is_a_space() -> None:
    (row,) = read_html_table("<table><tr><td>12 rue\r\n  des Lilas<br>\nNiort</td></tr></table>")
    assert row.cells == ("12 rue des Lilas\nNiort",)


def test_each_paragraph_of_an_html_cell_is_a_line() -> None:
    (row,) = read_html_table("<table><tr><td><p>Bâtiment A</p>\n<div>12 rue des Lilas</div>Niort</td></tr></table>")
    assert row.cells == ("Bâtiment A\n12 rue des Lilas\nNiort",)


def test_an_html_table_goes_on_after_a_nested_table() -> None:
    nested = "<table><tr><td>menu</td></tr></table>"
    rows = read_html_table(f"<table><tr><td>Roy{nested}</td><td>Niort</td></tr><tr><td>Odin<td>Saintes</table>")
    assert [(row.line, row.cells) for row in rows] == [(1, ("Roy", "Niort")), (2, ("Odin", "Saintes"))]


@pytest.mark.parametrize("span", ["²", "", "-2", pytest.param("9" * 5_000, id="5000 digits")])
def test_an_html_cell_with_an_invalid_span_takes_one_column(span: str) -> None:
    (row,) = read_html_table(f'<table><tr><td colspan="{span}">Roy</td><td>Niort</td></tr></table>')
    assert row.cells == ("Roy", "Niort")


def test_a_cut_off_workbook_is_refused() -> None:
    data = xlsx(_write_members)
    with pytest.raises(UnreadableFileError, match="endommagé"):
        read_table(data[: len(data) // 2])


@pytest.mark.parametrize("size", [30, 600, 1_537, 3_834, 4_608])
def test_old_xls_truncated_anywhere_is_refused(size: int) -> None:
    with pytest.raises(UnreadableFileError):
        read_table(XLS[:size])


@pytest.mark.parametrize(
    "position",
    [30, 32, 44, 48, 76],
    ids=["sector size", "mini sector size", "FAT sector count", "first directory sector", "first FAT sector"],
)
def test_an_old_xls_with_a_wrong_header_is_refused(position: int) -> None:
    with pytest.raises(UnreadableFileError):
        read_table(XLS[:position] + bytes([XLS[position] ^ 0x41]) + XLS[position + 1 :])


def test_old_xls_with_a_loop_in_its_sector_chain_is_refused() -> None:
    # Bytes 76 to 79 give the first sector of the allocation table; sectors of 512 bytes follow the header.
    fat = (int.from_bytes(XLS[76:80], "little") + 1) * 512
    with pytest.raises(UnreadableFileError, match="endommagé"):
        read_table(XLS[:fat] + b"\0" * 64 + XLS[fat + 64 :])


@pytest.mark.parametrize(
    ("record", "offset"), [(b"\x00\x02\x0e\x00", 11), (b"\xfc\x00", 11)], ids=["sheet dimensions", "shared strings"]
)
def test_an_old_xls_that_announces_too_much_is_refused_before_memory_is_reserved(record: bytes, offset: int) -> None:
    position = XLS.index(record) + offset
    with pytest.raises(UnreadableFileError, match="endommagé"):
        read_table(XLS[:position] + b"\x7f" + XLS[position + 1 :])


def test_a_workbook_without_a_filled_cell_is_refused() -> None:
    with pytest.raises(UnreadableFileError, match="aucune ligne"):
        read_table(xlsx(lambda book: book.add_worksheet()))


def test_other_archives_and_text_documents_are_refused() -> None:
    with pytest.raises(UnreadableFileError, match="archive"):
        read_table(archive(photo_jpg=b"x"))
    with pytest.raises(UnreadableFileError, match="document texte"):
        read_table(archive(word__document_xml="<w/>"))
    with pytest.raises(UnreadableFileError, match="document texte"):
        read_table(archive(mimetype="application/vnd.oasis.opendocument.text", content_xml="<x/>"))


def test_a_locked_ods_is_refused() -> None:
    parts = {
        "mimetype": "application/vnd.oasis.opendocument.spreadsheet",
        "content_xml": b"\x00\x01",
        "META-INF__manifest_xml": "<manifest:encryption-data/>",
    }
    with pytest.raises(UnreadableFileError, match="mot de passe"):
        read_table(archive(**parts))


def test_a_workbook_that_unpacks_to_too_much_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(workbook_reader, "UNPACKED_LIMIT", 1_000)
    with pytest.raises(UnreadableFileError, match="trop volumineux"):
        read_table(xlsx(_write_members))


def test_cell_at_the_far_end_of_a_sheet_is_refused_as_too_large() -> None:
    def reach_far_end(book: Any) -> None:
        worksheet = book.add_worksheet()
        worksheet.write(0, 0, "Nom")
        worksheet.write(1_048_575, 16_383, "loin")

    with pytest.raises(UnreadableFileError, match="trop grande"):
        read_table(xlsx(reach_far_end))


@pytest.mark.parametrize("left", [0, 1, 3])
def test_merged_cells_and_formulas_are_in_their_column_wherever_the_table_begins(left: int) -> None:
    def members(book: Any) -> None:
        worksheet = book.add_worksheet("Liste")
        worksheet.write_row(2, left, ("Nom", "Ville", "Entreprise", "E-mail"))
        worksheet.write_row(3, left, ("Durand", "Niort", "", "durand@amis.example"))
        worksheet.write_row(4, left, ("Petit", "Pau", "", "petit@amis.example"))
        worksheet.merge_range(3, left + 2, 4, left + 2, "Amis")
        worksheet.write_formula(4, left + 1, '=UPPER("Pau")', None, "")

    assert [row.cells for row in read_table(xlsx(members)).rows] == [
        ("Durand", "Niort", "Amis", "durand@amis.example"),
        ("Petit", "", "Amis", "petit@amis.example"),
    ]


@pytest.mark.parametrize(
    ("first", "last"),
    [((4, 8), (5, 8)), ((3, 7), (4, 9)), ((3, 0), (4, 0)), ((5, 1), (9, 1))],
    ids=["column on the right", "block on the right", "on the left", "below"],
)
def test_empty_cells_merged_around_the_table_do_not_matter(first: tuple[int, int], last: tuple[int, int]) -> None:
    def framed(book: Any) -> None:
        worksheet = book.add_worksheet("Liste")
        for line, cells in enumerate((("Nom", "Ville"), ("Amis", "Niort"), ("Club", "Pau")), start=2):
            worksheet.write_row(line, 1, cells)
        worksheet.merge_range(*first, *last, "", book.add_format({"border": 1}))

    assert [row.cells for row in read_table(xlsx(framed)).rows] == [("Amis", "Niort"), ("Club", "Pau")]


def test_formatted_but_empty_cells_at_the_far_end_do_not_matter() -> None:
    def reach_far_end(book: Any) -> None:
        worksheet = book.add_worksheet()
        worksheet.write_column(0, 0, ["Nom", "Machin"])
        worksheet.write_blank(1_048_575, 16_383, None, book.add_format({"bold": True}))

    assert read_table(xlsx(reach_far_end)).rows[0].cells == ("Machin",)


MANIFEST = """<?xml version="1.0"?>
<manifest:manifest xmlns:manifest="urn:oasis:names:tc:opendocument:xmlns:manifest:1.0">
<manifest:file-entry manifest:full-path="/" manifest:media-type="application/vnd.oasis.opendocument.spreadsheet"/>
</manifest:manifest>"""


def _ods(rows: str, styles: str = "") -> bytes:
    return archive(
        mimetype="application/vnd.oasis.opendocument.spreadsheet",
        content_xml=f"""<?xml version="1.0"?><office:document-content office:version="1.2"
            xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
            xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0"
            xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0">
            <office:automatic-styles>{styles}</office:automatic-styles><office:body><office:spreadsheet>
            <table:table table:name="Liste">{rows}</table:table></office:spreadsheet></office:body>
            </office:document-content>""",
        **{"META-INF__manifest_xml": MANIFEST},
    )


ODS_ROW = (
    '<table:table-row{rows}><table:table-cell office:value-type="string"{columns}><text:p>{text}</text:p>'
    "</table:table-cell></table:table-row>"
)
EMPTY_END = (
    '<table:table-row table:number-rows-repeated="1048570"><table:table-cell table:number-columns-repeated="16384"/>'
    "</table:table-row>"
)


def test_the_empty_end_of_an_ods_sheet_does_not_matter() -> None:
    rows = ODS_ROW.format(rows="", columns="", text="Nom") + ODS_ROW.format(rows="", columns="", text="Machin")
    assert read_table(_ods(rows + EMPTY_END)).rows[0].cells == ("Machin",)


def test_ods_filled_down_to_its_last_row_is_refused_with_the_limit() -> None:
    rows = ODS_ROW.format(rows=' table:number-rows-repeated="1048570"', columns="", text="Cognac")
    with pytest.raises(UnreadableFileError, match=r"100\s000 lignes"):
        read_table(_ods(rows))


def test_errors_and_percentages_of_ods_are_read_as_its_csv_shows_them() -> None:
    rows = (
        '<table:table-row table:number-rows-repeated="2"><table:table-cell table:number-columns-repeated="2"'
        ' office:value-type="percentage" office:value="0.1"><text:p>10 %</text:p></table:table-cell>'
        '<table:table-cell office:value-type="string" office:string-value="" calcext:value-type="error">'
        "<text:p>#REF!</text:p></table:table-cell></table:table-row>"
    )
    table = read_table(_ods(rows), has_header=False)
    assert [row.cells for row in table.rows] == [("10%", "10%", "#REF!")] * 2


def test_errors_of_xls_are_read_as_its_csv_shows_them() -> None:
    # Written with xlwt. The last cell is a formula whose stored result is an error.
    table = read_table(Path(__file__).parent / "data" / "errors.xls", sheet="Liste")
    assert [row.cells[2] for row in table.rows] == ["40", "#REF!", "#DIV/0!"]


def test_xlsx_gives_the_cells_of_its_csv() -> None:
    def write_list(book: Any) -> None:
        sheet = book.add_worksheet()
        sheet.write_row(0, 0, ["Nom", "Remise", "Payé"])
        sheet.write_column(1, 0, ["LefÃ¨vre", "Roy"])
        sheet.write_number(1, 1, 0.125, book.add_format({"num_format": "0.0 %"}))
        sheet.write_number(2, 1, 1, book.add_format({"num_format": 9}))
        sheet.write_formula(1, 2, "=#REF!+1", None, "#REF!")
        sheet.write_number(2, 2, 60, book.add_format({"num_format": '0" %"'}))

    csv = read_table("Nom;Remise;Payé\nLefÃ¨vre;12,5%;#REF!\nRoy;100%;60\n".encode())
    workbook = read_table(xlsx(write_list))
    assert (workbook.rows, workbook.warnings) == (csv.rows, csv.warnings)


def test_an_ods_that_repeats_a_cell_without_end_is_refused() -> None:
    columns = ' table:number-columns-repeated="16384"'
    repeated = ODS_ROW.format(rows=' table:number-rows-repeated="1048576"', columns=columns, text="x")
    reach_far_end = (
        f"{EMPTY_END}<table:table-row><table:table-cell{columns}/>"
        "<table:table-cell><text:p>x</text:p></table:table-cell></table:table-row>"
    )
    for rows in (repeated, reach_far_end):
        with pytest.raises(UnreadableFileError, match=r"trop grande|dépasse 100\s000 lignes"):
            read_table(_ods(rows))


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (3.0, "3"),
        (-0.0, "0"),
        (1234.5, "1234,5"),
        (1e-7, "0,0000001"),
        (1e22, "10000000000000000000000"),
        (datetime(2026, 1, 2), "2026-01-02"),
        (datetime(2026, 1, 2, 9, 5), "2026-01-02 09:05"),
        (date(2026, 1, 2), "2026-01-02"),
        (True, "Oui"),
        ("  a\r\nb ", "a\nb"),
        (None, ""),
    ],
)
def test_cell_value_is_formatted_as_a_person_would_type_it(value: object, text: str) -> None:
    assert format_workbook_value(value) == text


def test_xls_gives_its_percentages_and_leaves_out_its_hidden_and_struck_rows() -> None:
    # Written with xlwt. Line 4 is hidden, line 5 is struck out, and 60 is shown with a quoted percent sign.
    table = read_table(Path(__file__).parent / "data" / "formats.xls", sheet="Liste")

    assert [row.cells for row in table.rows] == [("Roy", "12,5%", "60"), ("Blanc", "10%", "40")]
    hidden, struck = table.warnings
    assert hidden.startswith("1 ligne")
    assert struck.endswith(" 5.")


def test_partly_struck_row_of_xls_is_refused() -> None:
    with pytest.raises(UnreadableFileError, match="en partie barrées"):
        read_table(Path(__file__).parent / "data" / "partly_struck.xls", sheet="Liste")


def _write_struck_xlsx(struck_count: int) -> bytes:
    """Write a list whose third line has its first cells struck out, or else only one word."""

    def write_list(book: Any) -> None:
        sheet = book.add_worksheet()
        struck = book.add_format({"font_strikeout": True})
        for line, cells in enumerate((("Nom", "Ville"), ("Roy", "Pau"), ("Noir", "Niort"))):
            sheet.write_row(line, 1, cells)
        sheet.write_row(2, 1, ("Noir", "Niort")[:struck_count], struck)
        if not struck_count:
            sheet.write_rich_string(2, 1, struck, "Noir", " Blanc")

    return xlsx(write_list)


def _write_struck_ods(struck_count: int) -> bytes:
    """Write the same list as ODS. The first column is struck out by default, and its other cells say otherwise."""

    def write_cell(text: str, style: str = ' table:style-name="Default"') -> str:
        return f'<table:table-cell office:value-type="string"{style}><text:p>{text}</text:p></table:table-cell>'

    name = write_cell("Noir", "") if struck_count else write_cell('<text:span text:style-name="T1">Noir</text:span> B')
    town = write_cell("Niort", ' table:style-name="ce2"' if struck_count == 2 else "")
    rows = (write_cell("Nom") + write_cell("Ville"), write_cell("Roy") + write_cell("Pau"), name + town)
    strike = '<style:text-properties style:text-line-through-style="solid"/></style:style>'
    return _ods(
        '<table:table-column table:style-name="co1" table:default-cell-style-name="ce1"/>'
        + "".join(f"<table:table-row>{row}</table:table-row>" for row in rows),
        f'<style:style style:name="ce1">{strike}<style:style style:name="T1">{strike}'
        '<style:style style:name="ce2" style:parent-style-name="ce1"/>',
    )


@pytest.mark.parametrize("write", [_write_struck_xlsx, _write_struck_ods])
def test_struck_out_row_is_left_out_and_named(write: Any) -> None:
    table = read_table(write(2))
    assert [row.cells for row in table.rows] == [("Roy", "Pau")]
    assert table.warnings[0].endswith(" 3.")


@pytest.mark.parametrize("write", [_write_struck_xlsx, _write_struck_ods])
@pytest.mark.parametrize("struck_count", [0, 1], ids=["word", "cell"])
def test_partly_struck_row_is_refused_but_searched_by_an_erasure(write: Any, struck_count: int) -> None:
    with pytest.raises(UnreadableFileError, match="en partie barrées"):
        read_table(write(struck_count))
    assert "Noir" in str(list(stream_nested_texts(write(struck_count))))


def test_the_text_searched_by_an_erasure_includes_hidden_rows() -> None:
    def write_list(book: Any) -> None:
        sheet = book.add_worksheet()
        sheet.write_column(0, 0, ["Nom", "Roy", "Noir"])
        sheet.set_row(2, options={"hidden": True})

    for data in (xlsx(write_list), (Path(__file__).parent / "data" / "formats.xls").read_bytes()):
        assert "Noir" in str(list(stream_nested_texts(data)))
