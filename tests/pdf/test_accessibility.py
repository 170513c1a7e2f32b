"""Test the tags that let a screen reader read a PDF: each text once, in order, with its role."""

from __future__ import annotations

import io
from collections.abc import Callable
from dataclasses import replace
from typing import Any
from xml.etree import ElementTree

import pypdf
import pytest

from secretariat.features.committees.documents import OfficersList, OfficersSection, PdfColumn, write_officers
from secretariat.features.meetings.pdf.convocation import write_convocations
from secretariat.features.meetings.pdf.printed_ballots import PrintedBallot, write_ballots_pdf
from secretariat.features.members.address_label_pdf import AddressLabel, write_labels
from secretariat.features.members.card_content import CardIssuer
from secretariat.features.members.membership_card_pdf import write_cards
from secretariat.pdf.attendance_sheet import write_attendance_sheet
from secretariat.pdf.signature_blocks import DocumentSignatory
from tests.helpers.pdf.other_documents import build_listing_pdf, build_sample_attendance_sheet, build_sample_minutes_pdf
from tests.helpers.pdf.pdf_samples import HEAD, card, convocation, fonts, picture, recipient
from tests.helpers.pdf.tagged_pdf import read_tagged_elements

pytestmark = pytest.mark.quick


def _letters(count: int, **changes: Any) -> bytes:
    file = io.BytesIO()
    write_convocations(file, convocation(**changes), [recipient(n) for n in range(1, count + 1)], invariant=True)
    return file.getvalue()


def test_convocation_is_tagged_in_reading_order() -> None:
    """Test the headings and the agenda's list, with no running header or footer between them."""
    signatory = DocumentSignatory(role="La présidente", name="Hélène Fournier", image=picture())
    elements = [
        (element.kind, element.text.strip()) for element in read_tagged_elements(_letters(1, signatories=(signatory,)))
    ]

    assert elements[5:17] == [
        ("P", "Clairvent, le 1er juin 2027"),
        ("H1", "Convocation à l’assemblée générale ordinaire"),
        ("P", "Sur première convocation"),
        ("P", "N° d’adhérent 0001"),
        ("P", "ABEILLE DATA"),
        ("P", "Madame Claire AUBERT"),
        ("P", "5 RUE DES TISSERANDS"),
        ("P", "63170 CLAIRVENT CEDEX"),
        ("P", "Madame, cher adhérent,"),
        ("P", "Vous êtes convoquée le jeudi 17 juin 2027 à 18 h 30."),
        ("H2", "Ordre du jour"),
        ("Lbl", "1."),
    ]

    assert [text for kind, text in elements if kind in ("H2", "Figure")] == [
        "Ordre du jour",
        "Signature d’Hélène Fournier",
        "Comment participer",
        "Candidatures",
        "Ma réponse",
        "Pouvoir",
        "Code QR de cette page",
    ]


def test_words_on_two_lines_are_not_joined() -> None:
    text = " ".join(["mot"] * 200)
    changed = recipient(opening=(text,))
    file = io.BytesIO()
    write_convocations(file, convocation(), [changed])
    assert text in [element.text.strip() for element in read_tagged_elements(file.getvalue())]


def test_each_of_many_letters_has_a_valid_tag_structure() -> None:
    """Rely on ``read_tagged_elements``, which checks the structure as it reads."""
    read_tagged_elements(_letters(60))


def _ballots() -> bytes:
    file = io.BytesIO()
    ballot = PrintedBallot(heading="AG", title="Élection", choices=("Claire", "Thomas"), notes=("Deux noms.",))
    write_ballots_pdf(file, [ballot] * 5, title="Bulletins", author="Arvenne", invariant=True)
    return file.getvalue()


def _cards(count: int = 12) -> bytes:
    file = io.BytesIO()
    write_cards(file, CardIssuer(name="Arvenne", logo=picture()), [card(n) for n in range(count)], invariant=True)
    return file.getvalue()


def _labels() -> bytes:
    file = io.BytesIO()
    write_labels(file, [AddressLabel(lines=("ABEILLE DATA", "63000 CLAIRVENT"))] * 30, author="A", invariant=True)
    return file.getvalue()


def _attendance() -> bytes:
    file = io.BytesIO()
    write_attendance_sheet(file, build_sample_attendance_sheet(40), invariant=True)
    return file.getvalue()


def _attendance_over_several_days() -> bytes:
    file = io.BytesIO()
    write_attendance_sheet(
        file, replace(build_sample_attendance_sheet(3), signing=("Jeudi\nmatin", "Jeudi\nsoir", "Vendredi"))
    )
    return file.getvalue()


def _officers() -> bytes:
    file = io.BytesIO()
    columns = (PdfColumn(title="Nom"), PdfColumn(title="Fonction"))
    part = OfficersSection(title="Entrent", rows=[("Claire Aubert", "")] * 60)
    write_officers(
        file,
        OfficersList(letterhead=HEAD, title="Dirigeants", facts=("Au 1er juin",), columns=columns, parts=(part,)),
    )
    return file.getvalue()


@pytest.mark.parametrize(
    "make",
    [
        _ballots,
        _cards,
        pytest.param(lambda: _cards(250), id="many cards"),
        _labels,
        _attendance,
        _attendance_over_several_days,
        _officers,
        build_listing_pdf,
        build_sample_minutes_pdf,
    ],
)
def test_every_kind_of_document_has_a_valid_tag_structure(make: Callable[[], bytes]) -> None:
    assert read_tagged_elements(make())


def test_lists_and_tables_of_minutes_are_tagged() -> None:
    elements = [
        (element.around[-1], element.kind, element.text.strip())
        for element in read_tagged_elements(build_sample_minutes_pdf())
    ]
    start = elements.index(("Sect", "H2", "Débats"))
    assert elements[start + 2 : start + 11] == [
        ("LI", "Lbl", "1."),
        ("LBody", "P", "premier point"),
        ("LI", "Lbl", "2."),
        ("LBody", "P", "deuxième point"),
        ("LI", "Lbl", "•"),
        ("LBody", "P", "sous-point"),
        ("TR", "TH", "Résolution"),
        ("TR", "TH", "Pour"),
        ("TR", "TH", "Contre"),
    ]


def test_text_after_a_table_inside_a_list_is_tagged_in_order() -> None:
    body = "1. un\n\n   | a | b |\n   |---|---|\n   | c | d |\n\n   suite\n2. deux\n\n- - direct\n\n#### Bas\n\nfin"
    tagged_texts = [element.text.strip() for element in read_tagged_elements(build_sample_minutes_pdf(body))]
    assert [text for text in tagged_texts if text in ("suite", "deux", "direct")] == ["suite", "deux", "direct"]


def test_minutes_declare_pdfa_3a_with_a_colour_profile_and_embedded_fonts() -> None:
    data = build_sample_minutes_pdf()
    root = pypdf.PdfReader(io.BytesIO(data)).trailer["/Root"]
    xmp = ElementTree.fromstring(root["/Metadata"].get_data().split(b"?>", 1)[1].rsplit(b"<?", 1)[0])
    namespace = "{http://www.aiim.org/pdfa/ns/id/}"
    assert [xmp.findtext(f".//{namespace}{name}") for name in ("part", "conformance")] == ["3", "A"]

    (intent,) = root["/OutputIntents"]
    assert intent["/DestOutputProfile"].get_data()[36:40] == b"acsp"
    assert all(is_embedded for _name, is_embedded in fonts(data))
