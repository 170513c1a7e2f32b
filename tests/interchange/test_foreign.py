"""Lists of other programs come in through one door, from a process apart."""

from __future__ import annotations

import io
import re
import zipfile
from pathlib import Path
from typing import Any

import pytest

import secretariat.base.spool
import secretariat.books.printing
import secretariat.documents.fonts
import secretariat.documents.merging
import secretariat.documents.page
import secretariat.documents.pictures
import secretariat.documents.rendering
import secretariat.interchange.announcements
import secretariat.interchange.delimited
import secretariat.interchange.emails
import secretariat.interchange.facturx
import secretariat.interchange.paper_texts
import secretariat.interchange.reports
import secretariat.interchange.sheet_marks
import secretariat.interchange.spreadsheetml
import secretariat.interchange.statements.camt
import secretariat.interchange.tables
import secretariat.interchange.vcards
import secretariat.interchange.votes
import secretariat.interchange.workbooks
import secretariat.mailing.service.taking
import secretariat.selftest
import secretariat.subsidies.printing.packing
import secretariat.ui.home.help
import secretariat.ui.settings.signatories
import secretariat.ui.theme
from secretariat.documents.merging import rewritten
from secretariat.documents.pictures import drawn
from secretariat.interchange.delimited import read_delimited
from secretariat.interchange.foreign import open_file
from secretariat.interchange.shapes import Row, UnreadableFile
from secretariat.interchange.tables import read_table
from secretariat.interchange.vcards import Address, Reached, read_vcards
from secretariat.interchange.workbooks import read_workbook
from tests.helpers.discovery import (
    find_importers,
    find_modules,
    name_pattern,
)
from tests.interchange.shapes import xlsx

STRAY = b'<row r="1048576"><c s="1" r="XFD1048576" t="inlineStr"><is><t>x</t></is></c></row></sheetData>'


def test_a_table_comes_in_as_it_was_read() -> None:
    data = "Nom;Ville;Ville\nÉcume;Niort\n;\nBis;Saintes;x;y\n".encode()
    found = open_file(data, file_name="liste.csv")
    assert found.table == read_table(data)
    assert found.table is not None
    assert isinstance(found.table.rows[0], Row)


def test_contact_cards_come_in_whole() -> None:
    card = b"BEGIN:VCARD\nVERSION:3.0\nFN:Claire\nTEL;TYPE=CELL:06\nADR:;;1 rue;Niort;;79000;\nEND:VCARD\n"
    (found,) = open_file(card, takes_cards=True).cards
    assert (found.full_name, found.telephones) == ("Claire", (Reached(value="06", kinds=("CELL",)),))
    assert found.addresses == (Address(street="1 rue", city="Niort", postcode="79000"),)
    with pytest.raises(UnreadableFile, match="contact"):
        open_file(card, file_name="a.vcf")


def test_a_workbook_that_kills_its_reader_is_told_damaged(tmp_path: Path) -> None:
    """IMPORT-05: a stray cell at the far end of a sheet ended the program."""

    def filled(book: Any) -> None:
        book.add_worksheet("Liste").write_column(0, 0, ["Nom", "Écume"])

    made = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(xlsx(filled))) as source, zipfile.ZipFile(made, "w") as target:
        for name in source.namelist():
            target.writestr(name, source.read(name).replace(b"</sheetData>", STRAY))
    stray = tmp_path / "liste.xlsx"
    stray.write_bytes(made.getvalue())
    # The reader dies of it, or says so itself since its version 0.11.
    with pytest.raises(UnreadableFile, match=r"abîmé|endommagé"):
        open_file(stray)


# What takes the bytes of a file apart; and the modules that do, with where their bytes come from.
READING = re.compile(
    rf"{name_pattern(read_table, read_vcards)}\("
    r"|csv\.reader|calamine|zipfile|tarfile|defusedxml|ElementTree|lxml|Image\.open"
    r"|ImageReader\(|PdfDocument\(|PdfReader|loadFromData|addApplicationFont|QImageReader|TTFont\(|pickle|marshal\."
    r"|message_from_|BytesParser|HTMLParser"
)
APART = {
    secretariat.interchange.emails,
    secretariat.documents.rendering,
    secretariat.documents.pictures,
    secretariat.interchange.delimited,
    secretariat.interchange.sheet_marks,
    secretariat.interchange.statements.camt,
    secretariat.interchange.spreadsheetml,
    secretariat.interchange.tables,
    secretariat.interchange.vcards,
    secretariat.interchange.workbooks,
    secretariat.interchange.announcements,
    secretariat.interchange.reports,
    secretariat.interchange.votes,
    secretariat.interchange.paper_texts,
}
OWN = {
    secretariat.base.spool: "values written here a moment ago, in a file without a name",
    secretariat.books.printing: "writes an archive, and reads none",
    secretariat.documents.fonts: "the program's own fonts",
    secretariat.documents.merging: "counts and binds, unread, pages written here or anew by the process apart",
    secretariat.documents.page: "pictures drawn anew when they were chosen",
    secretariat.interchange.facturx: "writes XML, and reads none",
    secretariat.mailing.service.taking: "messages written here a moment ago, in a file without a name",
    secretariat.selftest: "PDFs written here",
    secretariat.subsidies.printing.packing: "writes an archive, and reads none",
    secretariat.ui.theme: "the program's own fonts",
    secretariat.ui.home.help: "names libraries",
    secretariat.ui.settings.signatories: "pictures drawn anew when they were chosen",
}


def test_files_from_outside_are_read_apart_and_nowhere_else() -> None:
    """IMPORT-05: its kind. Another module that takes a file apart belongs behind ``base/apart.py``."""
    assert find_modules(READING) == APART | OWN.keys()
    callers = find_importers(read_table, read_vcards, read_workbook, read_delimited, drawn, rewritten)
    assert callers
    assert callers <= APART
