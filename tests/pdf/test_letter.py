"""Any letter: its parts on paper for a window envelope, and the same as an e-mail that every program shows."""

from __future__ import annotations

import html
import io
import re
from dataclasses import replace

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
from secretariat.pdf.signature_blocks import DocumentSignatory
from tests.helpers.pdf.pdf_samples import HEAD, find_printed_bounds, flat, render_grey_page, texts
from tests.helpers.pdf.tagged_pdf import read_tagged_elements

pytestmark = pytest.mark.quick

CODE = "BCD\n002\n1\nSCT\nAAAAFRPPXXX\nArvenne Numérique\nFR7699999000010001234567809\nEUR300.00\n\n\nCOT-2027-0093\n"
LONG = "Un mot de plus. " * 9
ADDRESS = "https://visio.example/salon?cle=2q9d&nom=O'Brien"


def letter(name: str = "Horizon & Fils", amount: str = "300,00\u00a0€") -> Letter:
    """One with every part that there is."""
    return Letter(
        subject=f"Il reste {amount}",
        subtitle="Deuxième relance",
        place_and_date="Clairvent, le 1er juin 2027",
        address_lines=(name.upper(), "63000 CLAIRVENT"),
        reference_lines=("N° d’adhérent 0184",),
        signatories=(DocumentSignatory(role="La trésorière", name="Odile Roy"),),
        sender_lines=("Arvenne Numérique", "bonjour@arvenne.example"),
        parts=(
            LetterParagraphs(paragraphs=("Monsieur, cher adhérent,", f"Il reste <b>{amount}</b> à {name}. {LONG}")),
            LetterList(
                title="Ordre du jour", points=(LetterListItem(title="Rapport"), LetterListItem(title="Comptes"))
            ),
            LetterTable(
                titles=("Cotisation", "Reste dû"),
                rows=(("2026", amount), ("2027", "—")),
                total=("Total", amount),
                figures=frozenset({1}),
            ),
            LetterParagraphs(paragraphs=("<b>Votent</b> ceux qui sont à jour.",), is_boxed=True),
            PaymentInstructions(title="Pour régler", lines=(("IBAN", "FR76 9999"), ("Montant", amount)), code=CODE),
            LetterLink(label="Par visioconférence\u00a0:", address=ADDRESS),
            LetterParagraphs(paragraphs=("Nous vous prions d’agréer nos salutations.",)),
            ReplyCoupon(title="Effectif", labels=("Nombre de salariés", "Date"), return_text="À retourner au siège."),
        ),
    )


def printed(*letters: Letter) -> bytes:
    file = io.BytesIO()
    write_letters(file, HEAD, letters, lambda item: item, title="Relances", invariant=True)
    return file.getvalue()


def in_order(text: str, words: tuple[str, ...]) -> None:
    at = 0
    for word in words:
        position = text.find(word, at)
        assert position >= 0, word
        at = position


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


def test_a_letter_says_all_its_parts_in_order_aloud_too() -> None:
    data = printed(letter())
    in_order(flat(" ".join(texts(data))), ("HORIZON & FILS", *EXPECTED_TEXTS))
    heard = read_tagged_elements(data)
    in_order(" ".join(element.text for element in heard), EXPECTED_TEXTS)
    assert [flat(element.text) for element in heard if element.kind == "H1"] == ["Il reste 300,00 €"]


def test_its_address_shows_through_the_window_alone() -> None:
    box = find_printed_bounds(render_grey_page(printed(letter())), 90, 35, 205, 95)
    assert box is not None
    assert (box[0], box[1]) >= (109.9, 54.95)
    assert (box[2], box[3]) <= (190.1, 79.05)


def test_the_code_of_the_transfer_is_read_and_the_link_opens() -> None:
    data = printed(letter())
    codes = [
        code.text for page in range(len(texts(data))) for code in zxingcpp.read_barcodes(render_grey_page(data, page))
    ]
    assert codes == [CODE]
    clicks = [note.get_object() for page in pypdf.PdfReader(io.BytesIO(data)).pages for note in page.get("/Annots", [])]
    assert [html.unescape(click["/A"]["/URI"]) for click in clicks] == [ADDRESS]


def test_what_is_cut_off_stands_at_the_foot_of_the_last_page() -> None:
    short = replace(letter(), parts=(letter().parts[0], letter().parts[-1]))
    page = render_grey_page(printed(short))
    assert find_printed_bounds(page, 19, 160, 191, 210) is None
    box = find_printed_bounds(page, 19, 210, 191, 276)
    assert box is not None
    assert box[3] > 268


@pytest.mark.parametrize("count", [3, 45])
def test_each_of_many_letters_says_its_own(count: int) -> None:
    amounts = [f"{number},00\u00a0€" for number in range(100, 100 + count)]
    pages = [flat(text) for text in texts(printed(*(letter(f"Atelier {n}", n) for n in amounts)))]
    whole = " ".join(pages)
    for amount in amounts:
        assert whole.count(f"Il reste {flat(amount)} à Atelier {flat(amount)}.") == 1
        assert whole.count(f"Montant {flat(amount)}") == 1


def test_the_text_of_the_e_mail_flows_and_its_link_is_whole() -> None:
    text = render_letter_text(letter())
    in_order(text, (*EXPECTED_TEXTS[:-2], "Odile Roy", *EXPECTED_TEXTS[-2:], "-- \nArvenne"))
    lines = text.splitlines()
    assert ADDRESS in lines
    assert max(map(len, lines)) <= 78
    assert "Un mot de plus. Un mot" in re.sub(" \n", " ", text)
    assert "<b>" not in text


def test_an_address_that_somebody_typed_opens_itself_and_nothing_else() -> None:
    page = render_letter_html(letter('Horizon https://horizon.example/"onmouseover="alert(1)'))
    assert 'href="https://horizon.example/"' in page
    assert not re.search(r"<a [^>]*onmouseover", page)


def test_the_page_of_the_e_mail_is_escaped_and_asks_the_network_for_nothing() -> None:
    page = render_letter_html(letter("Horizon <script>alert(1)</script> & Fils"))
    assert "<script" not in page
    assert "&lt;script&gt;" in page
    assert not re.search(r"<(?:img|link|style|iframe)|url\(|\bsrc=|background|[^-]color:", page)
    links = [html.unescape(href) for href in re.findall(r'href="([^"]*)"', page)]
    assert links == [ADDRESS, "mailto:bonjour@arvenne.example"]
    in_order(html.unescape(re.sub("<[^>]+>", " ", page)), ("Il reste", "Monsieur", "Total", "Odile Roy", "Effectif"))
