"""Papers read aloud: everything is said once, in order, as what it is."""

from __future__ import annotations

import io
from collections.abc import Callable
from dataclasses import replace
from xml.etree import ElementTree

import pypdf
import pytest

from secretariat.documents.attendance_sheet import write_attendance_sheet
from secretariat.documents.convocation import write_convocations
from secretariat.documents.labels import AddressLabel, write_labels
from secretariat.documents.membership_card import CardIssuer, write_cards
from secretariat.documents.officers import Column, OfficersList, OfficersPart, write_officers
from secretariat.documents.signatures import Signatory
from secretariat.documents.voting_papers import VotingPaper, write_voting_papers
from tests.documents.hearing import hear
from tests.documents.papers import HEAD, card, convocation, fonts, picture, recipient
from tests.documents.test_other_papers import _listing, _minutes, _sheet


def _letters(count: int, **changes) -> bytes:  # type: ignore[no-untyped-def]
    file = io.BytesIO()
    write_convocations(file, convocation(**changes), [recipient(n) for n in range(1, count + 1)], invariant=True)
    return file.getvalue()


def test_a_convocation_is_heard_as_it_is_meant() -> None:
    """PAPERS-04: headings, the agenda as a list, and no running head or foot between them."""
    signed = Signatory(role="La présidente", name="Hélène Fournier", image=picture())
    said = [(each.kind, each.text.strip()) for each in hear(_letters(1, signatories=(signed,)))]
    assert said[5:17] == [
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
    assert [text for kind, text in said if kind in ("H2", "Figure")] == [
        "Ordre du jour",
        "Signature d’Hélène Fournier",
        "Comment participer",
        "Candidatures",
        "Ma réponse",
        "Pouvoir",
        "Code QR de cette page",
    ]


def test_words_on_two_lines_are_not_joined() -> None:
    """PAPERS-04: a line that ends between two words ends with a space."""
    text = " ".join(["mot"] * 200)
    changed = recipient(opening=(text,))
    file = io.BytesIO()
    write_convocations(file, convocation(), [changed])
    assert text in [each.text.strip() for each in hear(file.getvalue())]


def test_each_of_many_letters_is_heard_whole() -> None:
    """PAPERS-04: the letters that are stamped say the same as the first one."""
    hear(_letters(60))


def _voting() -> bytes:
    file = io.BytesIO()
    paper = VotingPaper(heading="AG", title="Élection", choices=("Claire", "Thomas"), notes=("Deux noms.",))
    write_voting_papers(file, [paper] * 5, title="Bulletins", author="Arvenne", invariant=True)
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
    write_attendance_sheet(file, _sheet(40), invariant=True)
    return file.getvalue()


def _days() -> bytes:
    file = io.BytesIO()
    write_attendance_sheet(file, replace(_sheet(3), signing=("Jeudi\nmatin", "Jeudi\nsoir", "Vendredi")))
    return file.getvalue()


def _officers() -> bytes:
    file = io.BytesIO()
    columns = (Column(title="Nom"), Column(title="Fonction"))
    part = OfficersPart(title="Entrent", rows=[("Claire Aubert", "")] * 60)
    write_officers(
        file,
        OfficersList(letterhead=HEAD, title="Dirigeants", facts=("Au 1er juin",), columns=columns, parts=(part,)),
    )
    return file.getvalue()


@pytest.mark.parametrize(
    "make",
    [_voting, _cards, lambda: _cards(250), _labels, _attendance, _days, _officers, _listing, _minutes],
)
def test_every_paper_can_be_read_aloud(make: Callable[[], bytes]) -> None:
    """PAPERS-04: nothing is left out, told twice, or told as what it is not."""
    assert hear(make())


def test_minutes_are_heard_with_their_lists_and_tables() -> None:
    """PAPERS-04: what is typed with marks is told as what it is."""
    said = [(each.around[-1], each.kind, each.text.strip()) for each in hear(_minutes())]
    start = said.index(("Sect", "H2", "Débats"))
    assert said[start + 2 : start + 11] == [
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


def test_a_table_inside_a_list_is_told_beside_it() -> None:
    """PAPERS-04: the items after it are a list again."""
    body = "1. un\n\n   | a | b |\n   |---|---|\n   | c | d |\n\n   suite\n2. deux\n\n- - direct\n\n#### Bas\n\nfin"
    assert [each.text.strip() for each in hear(_minutes(body)) if each.text.strip() in ("suite", "deux", "direct")] == [
        "suite",
        "deux",
        "direct",
    ]


def test_minutes_can_be_kept_for_good() -> None:
    """PAPERS-04: PDF/A says what it is, what its colours mean, and needs no font from elsewhere."""
    data = _minutes()
    root = pypdf.PdfReader(io.BytesIO(data)).trailer["/Root"]
    told = ElementTree.fromstring(root["/Metadata"].get_data().split(b"?>", 1)[1].rsplit(b"<?", 1)[0])
    kept = "{http://www.aiim.org/pdfa/ns/id/}"
    assert [told.findtext(f".//{kept}{name}") for name in ("part", "conformance")] == ["3", "A"]
    (intent,) = root["/OutputIntents"]
    assert intent["/DestOutputProfile"].get_data()[36:40] == b"acsp"
    assert all(is_embedded for _name, is_embedded in fonts(data))
