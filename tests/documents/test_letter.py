"""Any letter: its parts on paper for a window envelope, and the same as an e-mail that every program shows."""

from __future__ import annotations

import html
import io
import re
from dataclasses import replace

import pypdf
import pytest
import zxingcpp

from secretariat.documents.letter import write_letters
from secretariat.documents.letter_mail import plain_text, web_page
from secretariat.documents.letter_parts import AgendaItem, Coupon, Letter, Link, Points, Settling, Table, Words
from secretariat.documents.signatures import Signatory
from tests.documents.hearing import hear
from tests.documents.papers import HEAD, flat, image, ink_box, texts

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
        signatories=(Signatory(role="La trésorière", name="Odile Roy"),),
        sender_lines=("Arvenne Numérique", "bonjour@arvenne.example"),
        parts=(
            Words(paragraphs=("Monsieur, cher adhérent,", f"Il reste <b>{amount}</b> à {name}. {LONG}")),
            Points(title="Ordre du jour", points=(AgendaItem(title="Rapport"), AgendaItem(title="Comptes"))),
            Table(
                titles=("Cotisation", "Reste dû"),
                rows=(("2026", amount), ("2027", "—")),
                total=("Total", amount),
                figures=frozenset({1}),
            ),
            Words(paragraphs=("<b>Votent</b> ceux qui sont à jour.",), is_boxed=True),
            Settling(title="Pour régler", lines=(("IBAN", "FR76 9999"), ("Montant", amount)), code=CODE),
            Link(words="Par visioconférence\u00a0:", address=ADDRESS),
            Words(paragraphs=("Nous vous prions d’agréer nos salutations.",)),
            Coupon(title="Effectif", labels=("Nombre de salariés", "Date"), return_text="À retourner au siège."),
        ),
    )


def printed(*letters: Letter) -> bytes:
    file = io.BytesIO()
    write_letters(file, HEAD, letters, lambda each: each, title="Relances", invariant=True)
    return file.getvalue()


def in_order(text: str, words: tuple[str, ...]) -> None:
    at = 0
    for word in words:
        found = text.find(word, at)
        assert found >= 0, word
        at = found


SAID = (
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
    in_order(flat(" ".join(texts(data))), ("HORIZON & FILS", *SAID))
    heard = hear(data)
    in_order(" ".join(each.text for each in heard), SAID)
    assert [flat(each.text) for each in heard if each.kind == "H1"] == ["Il reste 300,00 €"]


def test_its_address_shows_through_the_window_alone() -> None:
    box = ink_box(image(printed(letter())), 90, 35, 205, 95)
    assert box is not None
    assert (box[0], box[1]) >= (109.9, 54.95)
    assert (box[2], box[3]) <= (190.1, 79.05)


def test_the_code_of_the_transfer_is_read_and_the_link_opens() -> None:
    data = printed(letter())
    codes = [code.text for page in range(len(texts(data))) for code in zxingcpp.read_barcodes(image(data, page))]
    assert codes == [CODE]
    clicks = [note.get_object() for page in pypdf.PdfReader(io.BytesIO(data)).pages for note in page.get("/Annots", [])]
    assert [html.unescape(click["/A"]["/URI"]) for click in clicks] == [ADDRESS]


def test_what_is_cut_off_stands_at_the_foot_of_the_last_page() -> None:
    short = replace(letter(), parts=(letter().parts[0], letter().parts[-1]))
    page = image(printed(short))
    assert ink_box(page, 19, 160, 191, 210) is None
    box = ink_box(page, 19, 210, 191, 276)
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
    text = plain_text(letter())
    in_order(text, (*SAID[:-2], "Odile Roy", *SAID[-2:], "-- \nArvenne"))
    lines = text.splitlines()
    assert ADDRESS in lines
    assert max(map(len, lines)) <= 78
    assert "Un mot de plus. Un mot" in re.sub(" \n", " ", text)
    assert "<b>" not in text


def test_an_address_that_somebody_typed_opens_itself_and_nothing_else() -> None:
    page = web_page(letter('Horizon https://horizon.example/"onmouseover="alert(1)'))
    assert 'href="https://horizon.example/"' in page
    assert not re.search(r"<a [^>]*onmouseover", page)


def test_the_page_of_the_e_mail_is_escaped_and_asks_the_network_for_nothing() -> None:
    page = web_page(letter("Horizon <script>alert(1)</script> & Fils"))
    assert "<script" not in page
    assert "&lt;script&gt;" in page
    assert not re.search(r"<(?:img|link|style|iframe)|url\(|\bsrc=|background|[^-]color:", page)
    links = [html.unescape(each) for each in re.findall(r'href="([^"]*)"', page)]
    assert links == [ADDRESS, "mailto:bonjour@arvenne.example"]
    in_order(html.unescape(re.sub("<[^>]+>", " ", page)), ("Il reste", "Monsieur", "Total", "Odile Roy", "Effectif"))
