"""Lists of other programs come in through one door, from a process apart."""

from __future__ import annotations

import io
import re
import zipfile
from pathlib import Path
from typing import Any

import pytest

import secretariat
from secretariat.interchange.foreign import open_file
from secretariat.interchange.shapes import Row, UnreadableFile
from secretariat.interchange.tables import read_table
from secretariat.interchange.vcards import Address, Reached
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
    r"read_table\(|read_vcards\(|csv\.reader|calamine|zipfile|tarfile|defusedxml|ElementTree|lxml|Image\.open"
    r"|ImageReader\(|PdfDocument\(|PdfReader|loadFromData|addApplicationFont|QImageReader|TTFont\(|pickle|marshal\."
    r"|message_from_|BytesParser|HTMLParser"
)
APART = {
    "interchange/emails.py",
    "documents/rendering.py",
    "documents/pictures.py",
    "interchange/delimited.py",
    "interchange/sheet_marks.py",
    "interchange/statements/camt.py",
    "interchange/spreadsheetml.py",
    "interchange/tables.py",
    "interchange/vcards.py",
    "interchange/workbooks.py",
    "interchange/announcements.py",
    "interchange/reports.py",
    "interchange/votes.py",
    "interchange/paper_texts.py",
}
OWN = {
    "base/spool.py": "values written here a moment ago, in a file without a name",
    "books/printing/__init__.py": "writes an archive, and reads none",
    "documents/fonts.py": "the program's own fonts",
    "documents/merging.py": "counts and binds, unread, pages written here or anew by the process apart",
    "documents/page.py": "pictures drawn anew when they were chosen",
    "interchange/facturx.py": "writes XML, and reads none",
    "mailing/service/taking.py": "messages written here a moment ago, in a file without a name",
    "selftest.py": "PDFs written here",
    "subsidies/printing/packing.py": "writes an archive, and reads none",
    "ui/theme.py": "the program's own fonts",
    "ui/home/help.py": "names libraries",
    "ui/settings/signatories.py": "pictures drawn anew when they were chosen",
}


def test_files_from_outside_are_read_apart_and_nowhere_else() -> None:
    """IMPORT-05: its kind. Another module that takes a file apart belongs behind ``base/apart.py``."""
    root = Path(secretariat.__file__).parent
    found = {
        file.relative_to(root).as_posix()
        for file in root.rglob("*.py")
        if READING.search(file.read_text(encoding="utf-8"))
    }
    assert found == APART | OWN.keys()
    calls = re.compile(r"import .*\b(read_table|read_vcards|read_workbook|read_delimited|drawn|rewritten)\b")
    callers = {
        file.relative_to(root).as_posix() for file in root.rglob("*.py") if calls.search(file.read_text("utf-8"))
    }
    assert callers <= APART
