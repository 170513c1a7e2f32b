"""Provide sample convocations and cards, and functions to inspect PDFs."""

from __future__ import annotations

import io
from collections.abc import Iterator
from typing import Any

import pypdf
import pypdfium2
from PIL import Image

from secretariat.features.meetings.pdf.convocation_content import Convocation, ConvocationRecipient, LetterListItem
from secretariat.features.members.card_content import MembershipCard
from secretariat.pdf.convocation_reply_options import ParticipationOption, ReplyChoice, ReplyPageContent
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory
from tests.helpers.rich_text import parse_line

DOTS_PER_MM = 8.0
HEAD = Letterhead(
    name="Arvenne Numérique",
    tagline="Le cluster des entreprises du numérique",
    address_lines=("8, place des Ateliers", "63000 Clairvent", "04 73 00 00 00"),
    footer_lines=("Arvenne Numérique · association loi 1901", "8, place des Ateliers, 63000 Clairvent"),
)
PARTICIPATION = ReplyPageContent(
    meeting_label="AG ordinaire du 17 juin 2027",
    meeting_line="Assemblée générale ordinaire du jeudi 17 juin 2027",
    ways=(
        ParticipationOption(mode=ReplyChoice.ROOM, title="En salle", lines=("Amphi Cassin",)),
        ParticipationOption(
            mode=ReplyChoice.REMOTE, title="À distance", lines=("visio.example", "Code : {access_code}")
        ),
        ParticipationOption(mode=ReplyChoice.PROXY, title="Représenté", lines=("Remplissez le pouvoir",)),
    ),
    return_before="le 15 juin 2027",
    candidacy_title="Candidatures",
    candidacy_text=("Quatre sièges sont à pourvoir.",),
    scope=parse_line("pour me représenter à cette assemblée.").runs,
    return_text=parse_line("Retour par courrier au siège.").runs,
)


def convocation(**changes: Any) -> Convocation:
    values: dict[str, Any] = {
        "letterhead": HEAD,
        "title": "Convocation à l’assemblée générale ordinaire",
        "subtitle": "Sur première convocation",
        "place_and_date": "Clairvent, le 1er juin 2027",
        "agenda": tuple(LetterListItem(title=f"Point numéro {n}") for n in range(1, 8)),
        "notices": (parse_line("**Quorum.** Un quart des membres."), parse_line("**Pouvoir.** Formulaire page 2.")),
        "signatories": (DocumentSignatory(role="La présidente", name="Hélène Fournier"),),
        "participation": PARTICIPATION,
    }
    return Convocation(**(values | changes))


def recipient(number: int = 3, **changes: Any) -> ConvocationRecipient:
    values: dict[str, Any] = {
        "address_lines": ("ABEILLE DATA", "Madame Claire AUBERT", "5 RUE DES TISSERANDS", "63170 CLAIRVENT CEDEX"),
        "reference_lines": (f"N° d’adhérent {number:04d}",),
        "salutation": "Madame, cher adhérent,",
        "opening": (parse_line("Vous êtes convoquée le **jeudi 17 juin 2027 à 18\u00a0h\u00a030**."),),
        "closing": ("Nous vous prions d’agréer nos salutations distinguées.",),
        "giver": parse_line(
            f"Je soussignée **Claire AUBERT**, représentant **ABEILLE DATA {number}**, donne pouvoir à :"
        ).runs,
        "number_text": f"N° {number:04d}",
        "votes_text": "1 voix",
        "proxy_token": f"POUV1|AGO-2027-01|{number:04d}|P2WYDJD6GVKD62CH",
        "access_code": "4F7K 2Q9D",
    }
    return ConvocationRecipient(**(values | changes))


def card(number: int = 3, **changes: Any) -> MembershipCard:
    values: dict[str, Any] = {
        "name": "Abeille Data",
        "holder": "Claire Aubert",
        "number": f"{number:04d}",
        "group_label": "Collège",
        "group": "Entreprises",
        "year_label": "2027",
        "valid_until_text": "Valable jusqu’au 31 décembre 2027",
        "token": f"ASSO1|{number:04d}|20271231|P2WYDJD6GVKD62CH",
    }
    return MembershipCard(**(values | changes))


def picture() -> bytes:
    """Return a small PNG with transparency."""
    image = Image.new("RGBA", (60, 30), (39, 70, 166, 128))
    file = io.BytesIO()
    image.save(file, "PNG")
    return file.getvalue()


def texts(data: bytes) -> list[str]:
    """Return the text of each page in reading order."""
    document = pypdfium2.PdfDocument(data)
    page_texts = [page.get_textpage().get_text_bounded().replace("\r\n", "\n") for page in document]
    document.close()
    return page_texts


def flat(text: str) -> str:
    """Collapse all whitespace, including line breaks, into single spaces."""
    return " ".join(text.split())


def render_grey_page(data: bytes, page: int = 0) -> Image.Image:
    """Render a page in greyscale at ``DOTS_PER_MM``."""
    document = pypdfium2.PdfDocument(data)
    rendered = document[page].render(scale=DOTS_PER_MM * 25.4 / 72).to_pil().convert("L")
    document.close()
    return rendered


def find_printed_bounds(
    picture: Image.Image, left: float, top: float, right: float, bottom: float
) -> tuple[float, ...] | None:
    """Return the bounding box (mm) of the content inside a zone (mm), or None if the zone is blank."""
    zone = picture.crop(tuple(round(value * DOTS_PER_MM) for value in (left, top, right, bottom)))
    box = zone.point(lambda grey: 255 if grey < 200 else 0).getbbox()
    if box is None:
        return None
    return tuple(value / DOTS_PER_MM + start for value, start in zip(box, (left, top, left, top), strict=True))


def fonts(data: bytes) -> Iterator[tuple[str, bool]]:
    """Yield ``(base name, is embedded)`` for every font in the PDF."""
    reader = pypdf.PdfReader(io.BytesIO(data))
    for number in (*reader.xref[0], *reader.xref_objStm):
        pdf_object = reader.get_object(number)
        if isinstance(pdf_object, dict) and pdf_object.get("/Type") == "/Font":
            descriptor = pdf_object.get("/FontDescriptor")
            yield str(pdf_object["/BaseFont"]), bool(descriptor and "/FontFile2" in descriptor.get_object())
