"""Test that files from other programs are parsed only in the sandbox process."""

from __future__ import annotations

import io
import re
import zipfile
from pathlib import Path
from typing import Any

import pytest

import secretariat.features.annual_report.ui.cover_line
import secretariat.features.association.export_archive
import secretariat.features.association.export_service
import secretariat.features.association.ui.shared.image_field
import secretariat.features.closing.documents.accountant_archive
import secretariat.features.mail.message_spool
import secretariat.formats.bounce_parser
import secretariat.formats.csv_reader
import secretariat.formats.eml_reader
import secretariat.formats.facturx_xml_writer
import secretariat.formats.html_table_reader
import secretariat.formats.markup_table_reader
import secretariat.formats.ods_writer
import secretariat.formats.pasted_rich_text
import secretariat.formats.statements.camt
import secretariat.formats.table_reader
import secretariat.formats.text_extraction
import secretariat.formats.vcards
import secretariat.formats.workbook_reader
import secretariat.formats.worksheet_annotations_reader
import secretariat.pdf.docx_elements
import secretariat.pdf.enclosures
import secretariat.pdf.fonts
import secretariat.pdf.image_sanitizing
import secretariat.pdf.page_rasterizer
import secretariat.pdf.picture_page
import secretariat.pdf.writer
import secretariat.shell.selftest
import secretariat.ui.theme
import secretariat.ui.widgets.rich_text_pictures
from secretariat.formats.csv_reader import read_delimited
from secretariat.formats.sandboxed_readers import open_list_file
from secretariat.formats.table_reader import read_table
from secretariat.formats.table_types import Row, UnreadableFileError
from secretariat.formats.vcards import VCardAddress, VCardContactPoint, read_vcards
from secretariat.formats.workbook_reader import read_workbook
from secretariat.pdf.enclosures import rewrite_pdf_in_sandbox
from secretariat.pdf.image_sanitizing import redraw_image_in_sandbox
from tests.helpers.discovery import (
    find_importers,
    find_modules,
    name_pattern,
)
from tests.helpers.formats.workbook_samples import xlsx

pytestmark = pytest.mark.quick

STRAY_CELL = b'<row r="1048576"><c s="1" r="XFD1048576" t="inlineStr"><is><t>x</t></is></c></row></sheetData>'


def test_table_read_in_the_sandbox_equals_the_one_read_directly() -> None:
    data = "Nom;Ville;Ville\nÉcume;Niort\n;\nBis;Saintes;x;y\n".encode()
    parsed = open_list_file(data, file_name="liste.csv")
    assert parsed.table == read_table(data)
    assert parsed.table is not None
    assert isinstance(parsed.table.rows[0], Row)


def test_vcards_are_read_in_the_sandbox_only_where_they_are_accepted() -> None:
    card = b"BEGIN:VCARD\nVERSION:3.0\nFN:Claire\nTEL;TYPE=CELL:06\nADR:;;1 rue;Niort;;79000;\nEND:VCARD\n"
    (parsed_card,) = open_list_file(card, takes_cards=True).cards
    assert parsed_card.full_name == "Claire"
    assert parsed_card.telephones == (VCardContactPoint(value="06", kinds=("CELL",)),)
    assert parsed_card.addresses == (VCardAddress(street="1 rue", city="Niort", postcode="79000"),)

    with pytest.raises(UnreadableFileError, match="contact"):
        open_list_file(card, file_name="a.vcf")


def test_workbook_that_kills_its_reader_is_reported_as_damaged(tmp_path: Path) -> None:
    """Test a stray cell at the far end of a sheet."""

    def write_list(book: Any) -> None:
        book.add_worksheet("Liste").write_column(0, 0, ["Nom", "Écume"])

    buffer = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(xlsx(write_list))) as source, zipfile.ZipFile(buffer, "w") as target:
        for name in source.namelist():
            target.writestr(name, source.read(name).replace(b"</sheetData>", STRAY_CELL))
    stray = tmp_path / "liste.xlsx"
    stray.write_bytes(buffer.getvalue())

    # The reader either crashes or, since its version 0.11, raises an error.
    with pytest.raises(UnreadableFileError, match=r"abîmé|endommagé"):
        open_list_file(stray)


# The calls and libraries that parse the bytes of a file.
PARSER_PATTERN = re.compile(
    rf"{name_pattern(read_table, read_vcards)}\("
    r"|csv\.reader|calamine|zipfile|tarfile|defusedxml|ElementTree|lxml|Image\.open"
    r"|ImageReader\(|PdfDocument\(|PdfReader|loadFromData|addApplicationFont|QImageReader|TTFont\(|pickle|marshal\."
    r"|message_from_|BytesParser|HTMLParser"
)
SANDBOXED_MODULES = {
    secretariat.formats.eml_reader,
    secretariat.pdf.page_rasterizer,
    secretariat.pdf.image_sanitizing,
    secretariat.formats.csv_reader,
    secretariat.formats.worksheet_annotations_reader,
    secretariat.formats.statements.camt,
    secretariat.formats.html_table_reader,
    secretariat.formats.markup_table_reader,
    secretariat.formats.table_reader,
    secretariat.formats.vcards,
    secretariat.formats.workbook_reader,
    secretariat.formats.bounce_parser,
    secretariat.formats.text_extraction,
}
# The modules that match the pattern outside the sandbox, and why each is safe.
EXEMPT_MODULES = {
    secretariat.features.association.export_archive: "writes an archive, and reads none",
    secretariat.features.association.export_service: "writes an archive, and reads none",
    secretariat.features.annual_report.ui.cover_line: "pictures drawn anew when they were chosen",
    secretariat.formats.pasted_rich_text: "the clipboard's text, not a file, read by a parser in pure Python",
    secretariat.ui.widgets.rich_text_pictures: "pictures drawn anew when they were chosen",
    secretariat.pdf.docx_elements: "pictures drawn anew when they were chosen",
    secretariat.features.mail.message_spool: "values written here a moment ago, in a file without a name",
    secretariat.features.closing.documents.accountant_archive: "writes an archive, and reads none",
    secretariat.pdf.fonts: "the program's own fonts",
    secretariat.pdf.enclosures: "counts and joins, without reading them, pages written here or by the sandbox",
    secretariat.pdf.picture_page: "pictures drawn anew by the sandbox",
    secretariat.pdf.writer: "pictures drawn anew when they were chosen",
    secretariat.formats.ods_writer: "writes a workbook from the library's own template",
    secretariat.formats.facturx_xml_writer: "writes XML, and reads none",
    secretariat.shell.selftest: "PDFs written here",
    secretariat.ui.theme: "the program's own fonts",
    secretariat.features.association.ui.shared.image_field: "pictures drawn anew when they were chosen",
}


def test_external_files_are_parsed_only_in_sandboxed_modules() -> None:
    """Test that any new module which parses a file is run through ``core/sandbox.py``."""
    assert find_modules(PARSER_PATTERN) == SANDBOXED_MODULES | EXEMPT_MODULES.keys()
    callers = find_importers(
        read_table, read_vcards, read_workbook, read_delimited, redraw_image_in_sandbox, rewrite_pdf_in_sandbox
    )
    assert callers
    assert callers <= SANDBOXED_MODULES
