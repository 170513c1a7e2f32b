"""Test a letter, both printed for a window envelope and rendered as an e-mail."""

from __future__ import annotations

import html
import io
import re
from dataclasses import replace
from decimal import Decimal

import pypdf
import pytest
import zxingcpp

from secretariat.pdf.bulk_letter_writer import write_letters
from secretariat.pdf.letter_content import (
    Letter,
    LetterLink,
    LetterList,
    LetterListItem,
    LetterParagraphs,
    LetterTable,
    PaymentInstructions,
    ReplyCoupon,
)
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from secretariat.pdf.qr import SepaTransfer
from secretariat.pdf.signature_blocks import DocumentSignatory
from tests.helpers.pdf.pdf_samples import HEAD, find_printed_bounds, flat, render_grey_page, texts
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.rich_text import parse_line

pytestmark = pytest.mark.quick

TRANSFER = SepaTransfer("Arvenne Numérique", "FR7699999000010001234567809", Decimal("300.50"), "COT-2027-0093")
LONG = "Un mot de plus. " * 9
LINK = "https://visio.example/salon?cle=2q9d&nom=O'Brien"


def build_letter(name: str = "Horizon & Fils", amount: str = "300,00\u00a0€") -> Letter:
    """Build a letter with every kind of part."""
    return Letter(
        subject=f"Il reste {amount}",
        subtitle="Deuxième relance",
        place_and_date="Clairvent, le 1er juin 2027",
        address_lines=(name.upper(), "63000 CLAIRVENT"),
        reference_lines=("N° d’adhérent 0184",),
        signatories=(DocumentSignatory(role="La trésorière", name="Odile Roy"),),
        sender_lines=("Arvenne Numérique", "bonjour@arvenne.example"),
        parts=(
            LetterParagraphs(
                paragraphs=("Monsieur, cher adhérent,", parse_line(f"Il reste **{amount}** à {name}. {LONG}"))
            ),
            LetterList(
                title="Ordre du jour", points=(LetterListItem(title="Rapport"), LetterListItem(title="Comptes"))
            ),
            LetterTable(
                titles=("Cotisation", "Reste dû"),
                rows=(("2026", amount), ("2027", "—")),
                total=("Total", amount),
                figures=frozenset({1}),
            ),
            LetterParagraphs(paragraphs=(parse_line("**Votent** ceux qui sont à jour."),), is_boxed=True),
            PaymentInstructions(
                title="Pour régler", lines=(("IBAN", "FR76 9999"), ("Montant", amount)), transfer=TRANSFER
            ),
            LetterLink(label="Par visioconférence\u00a0:", address=LINK),
            LetterParagraphs(paragraphs=("Nous vous prions d’agréer nos salutations.",)),
            ReplyCoupon(title="Effectif", labels=("Nombre de salariés", "Date"), return_text="À retourner au siège."),
        ),
    )


def print_letters(*letters: Letter) -> bytes:
    file = io.BytesIO()
    write_letters(file, HEAD, letters, lambda item: item, title="Relances", invariant=True)
    return file.getvalue()


def assert_in_order(text: str, words: tuple[str, ...]) -> None:
    start = 0
    for word in words:
        position = text.find(word, start)
        assert position >= 0, word
        start = position


EXPECTED_TEXTS = (
    "Monsieur, cher",
    "Il reste",
    "Ordre du jour",
    "Rapport",
    "Reste dû",
    "Total",
    "Votent",
    "Pour régler",
    "FR76 9999",
    "visioconférence",
    "https://visio.example/salon",
    "salutations",
    "Effectif",
    "au siège",
)


def test_letter_prints_and_tags_all_its_parts_in_order() -> None:
    data = print_letters(build_letter())
    assert_in_order(flat(" ".join(texts(data))), ("HORIZON & FILS", *EXPECTED_TEXTS))
    elements = read_tagged_elements(data)
    assert_in_order(" ".join(element.text for element in elements), EXPECTED_TEXTS)
    assert [flat(element.text) for element in elements if element.kind == "H1"] == ["Il reste 300,00 €"]


def test_only_the_address_shows_through_the_envelope_window() -> None:
    # In millimetres: search a wide zone around the window, and find ink only in the address area.
    box = find_printed_bounds(render_grey_page(print_letters(build_letter())), 90, 35, 205, 95)
    assert box is not None
    left, top, right, bottom = box
    assert 109.9 <= left < right <= 190.1
    assert 54.95 <= top < bottom <= 79.05


def test_transfer_qr_code_is_readable() -> None:
    data = print_letters(build_letter())
    codes = [
        code.text for page in range(len(texts(data))) for code in zxingcpp.read_barcodes(render_grey_page(data, page))
    ]
    assert codes == ["BCD\n002\n1\nSCT\n\nArvenne Numérique\nFR7699999000010001234567809\nEUR300.5\n\n\nCOT-2027-0093"]


def test_link_is_clickable() -> None:
    pages = pypdf.PdfReader(io.BytesIO(print_letters(build_letter()))).pages
    links = [annotation.get_object() for page in pages for annotation in page.get("/Annots", [])]
    assert [html.unescape(link["/A"]["/URI"]) for link in links] == [LINK]


def test_reply_coupon_is_at_the_foot_of_the_last_page() -> None:
    short = replace(build_letter(), parts=(build_letter().parts[0], build_letter().parts[-1]))
    page = render_grey_page(print_letters(short))

    # In millimetres: the page is blank between the text and the coupon, which reaches the bottom margin.
    assert find_printed_bounds(page, 19, 160, 191, 210) is None
    box = find_printed_bounds(page, 19, 210, 191, 276)
    assert box is not None
    _left, _top, _right, bottom = box
    assert bottom > 268


@pytest.mark.parametrize("count", [3, 45])
def test_each_of_many_letters_has_its_own_name_and_amount(count: int) -> None:
    amounts = [f"{number},00\u00a0€" for number in range(100, 100 + count)]
    pages = [
        flat(text) for text in texts(print_letters(*(build_letter(f"Atelier {amount}", amount) for amount in amounts)))
    ]
    full_text = " ".join(pages)
    for amount in amounts:
        assert full_text.count(f"Il reste {flat(amount)} à Atelier {flat(amount)}.") == 1
        assert full_text.count(f"Montant {flat(amount)}") == 1


def test_plain_text_email_is_wrapped_and_keeps_its_link_on_one_line() -> None:
    text = render_letter_text(build_letter())
    assert_in_order(text, (*EXPECTED_TEXTS[:-2], "Odile Roy", *EXPECTED_TEXTS[-2:], "-- \nArvenne"))
    lines = text.splitlines()
    assert LINK in lines
    assert max(map(len, lines)) <= 78
    assert "Un mot de plus. Un mot" in re.sub(" \n", " ", text)
    assert "<b>" not in text


def test_typed_web_address_cannot_add_an_html_attribute() -> None:
    page = render_letter_html(build_letter('Horizon https://horizon.example/"onmouseover="alert(1)'))
    assert 'href="https://horizon.example/"' in page
    assert not re.search(r"<a [^>]*onmouseover", page)


def test_html_email_is_escaped_and_loads_no_remote_content() -> None:
    page = render_letter_html(build_letter("Horizon <script>alert(1)</script> & Fils"))
    assert "<script" not in page
    assert "&lt;script&gt;" in page
    assert not re.search(r"<(?:img|link|style|iframe)|url\(|\bsrc=|background|[^-]color:", page)
    links = [html.unescape(href) for href in re.findall(r'href="([^"]*)"', page)]
    assert links == [LINK, "mailto:bonjour@arvenne.example"]
    assert_in_order(
        html.unescape(re.sub("<[^>]+>", " ", page)), ("Il reste", "Monsieur", "Total", "Odile Roy", "Effectif")
    )
