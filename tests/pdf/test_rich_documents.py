"""Test that formatted text keeps its lists, tables, links and pictures in a PDF and in a Word document."""

from __future__ import annotations

import io
from pathlib import Path
from typing import Any

import docx
import pypdf
import pytest
from PIL import Image

from secretariat.core.errors import InfrastructureError
from secretariat.pdf.block_layout import Block, paginate
from secretariat.pdf.docx_writer import WordDocument, write_docx
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.markdown_layout import lay_out_markdown
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.writer import create_pdf
from tests.helpers.pdf.tagged_pdf import read_tagged_elements

pytestmark = pytest.mark.quick

TEXT = """## Budget

Voir la notification : [la *notification*](https://ville.example/a), 5\\*3.

1. Devis
   - piano

2. Signer

1. Relancer

| Qui | Montant |
|---|---:|
| [Ville](mailto:a@ville.example) | 100 |

![Le concert](photo)"""


def build_photo(mode: str = "RGB") -> bytes:
    file = io.BytesIO()
    Image.new(mode, (40, 30)).save(file, "JPEG")
    return file.getvalue()


def test_a_pdf_prints_addresses_and_tags_its_links_and_nested_lists() -> None:
    file = io.BytesIO()
    with create_pdf(file, title="Essai", author="Club") as pdf:
        title = Block(tuple(build_heading_strips("Essai", wide=170.0)))
        blocks = [title, *lay_out_markdown(TEXT, pdf, {"photo": build_photo()})]
        write_block_pages(pdf, Letterhead(name="Club"), "Essai", blocks)

    read_tagged_elements(file.getvalue())  # checks the structure
    page: Any = pypdf.PdfReader(file).pages[0]
    text = " ".join(page.extract_text().split())
    assert "la notification (https://ville.example/a), 5*3. 1. Devis • piano 2. Signer 1. Relancer" in text
    assert "Ville (a@ville.example) 100" in text
    assert "Le concert" not in text  # a description is for those who cannot see the picture

    links = [annotation.get_object() for annotation in page["/Annots"]]
    assert [link["/A"]["/URI"] for link in links] == ["https://ville.example/a", "mailto:a@ville.example"]
    assert links[0]["/Rect"][0] > 140  # not the same words earlier in the line
    assert len(page.images) == 1


def test_a_word_document_uses_real_styles_lists_links_and_page_numbers() -> None:
    file = io.BytesIO()
    head = Letterhead(name="Club\x0b", logo=build_photo("CMYK"))
    write_docx(file, WordDocument(letterhead=head, title="Essai\x00", body=TEXT, images={"photo": build_photo()}))

    document: Any = docx.Document(file)
    paragraphs = [paragraph for paragraph in document.paragraphs if paragraph.text]
    assert [(paragraph.style.name, paragraph.text) for paragraph in paragraphs] == [
        ("Title", "Essai"),
        ("Heading 2", "Budget"),
        ("Body Text", "Voir la notification : la notification (https://ville.example/a), 5*3."),
        ("List Number", "Devis"),
        ("List Bullet", "piano"),
        ("List Number", "Signer"),
        ("List Number", "Relancer"),
    ]

    first, nested, second, restarted = (paragraph._p.pPr.numPr for paragraph in paragraphs[3:7])
    assert nested.ilvl.val == 1
    assert first.numId.val == second.numId.val
    assert restarted.numId.val != first.numId.val

    assert paragraphs[2].hyperlinks[0].url == "https://ville.example/a"
    assert [cell.text for cell in document.tables[0].rows[1].cells] == ["Ville (a@ville.example)", "100"]
    assert len(document.inline_shapes) == 1

    section = document.sections[0]
    assert (round(section.page_width.mm), round(section.page_height.mm)) == (210, 297)
    assert "NUMPAGES" in section.footer._element.xml
    assert document.styles.element.xpath(".//w:lang/@w:val") == ["fr-FR"]


def test_a_word_document_that_cannot_be_saved_gives_a_message(tmp_path: Path) -> None:
    with pytest.raises(InfrastructureError):
        write_docx(tmp_path / "absent" / "a.docx", WordDocument(letterhead=Letterhead(name="Club"), title="Essai"))


def test_a_line_in_bold_is_never_the_last_of_its_page() -> None:
    blocks = lay_out_markdown("Avant.\n\n**Élection du bureau**\n\nSont élus.")
    all_but_the_last_line = sum(strip.height for strip in blocks[0].strips) - 1

    first_page, _second_page = paginate(blocks, first_top=0, next_top=0, bottom=all_but_the_last_line)

    assert sum(bool(strip.texts) for strip in blocks[0].strips[: first_page[0].end]) == 1
