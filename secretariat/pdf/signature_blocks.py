"""Lay out a document's signatories: role, name, and a signature picture or space to sign."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.block_layout import PlacedPicture, PlacedText, Strip, gap
from secretariat.pdf.fonts import Face
from secretariat.pdf.image_reduction import SIGNATURE_LIMITS, reduce_stored_image
from secretariat.pdf.letterhead import ADDRESS_WIDTH, ADDRESS_X
from secretariat.pdf.styles import MARGIN, TEXT_WIDTH
from secretariat.pdf.text_wrapping import break_lines
from secretariat.pdf.writer import PdfWriter

_PICTURE_HEIGHT = 16.0
_PICTURE_WIDTH = 40.0
_PER_ROW = 3


class DocumentSignatory(Struct, frozen=True, kw_only=True):
    """Hold a signatory's role, name and optional signature picture (PNG or JPEG).

    With ``must_sign``, a place to sign by hand is marked if there is no picture.
    """

    role: str
    name: str
    image: bytes | None = None
    must_sign: bool = False


def build_signature_strips(
    pdf: PdfWriter, people: Sequence[DocumentSignatory], *, signing_height: float = 0.0
) -> list[Strip]:
    """Lay out signatories three per row, leaving ``signing_height`` mm for those without a picture."""
    if not people:
        return []
    if len(people) == 1:  # aligned with the address of a letter
        left = ADDRESS_X
        wide = ADDRESS_WIDTH
    else:
        left = MARGIN
        wide = TEXT_WIDTH / min(_PER_ROW, len(people))

    strips: list[Strip] = []
    for start in range(0, len(people), _PER_ROW):
        cells = [
            _lay_out_signatory(pdf, person, left + column * wide, wide, signing_height)
            for column, person in enumerate(people[start : start + _PER_ROW])
        ]
        texts = tuple(text for cell in cells for text in cell.texts)
        pictures = tuple(picture for cell in cells for picture in cell.pictures)
        strips += [gap(4.0), Strip(max(cell.height for cell in cells) + 1.0, texts, pictures)]
    return strips


def _lay_out_signatory(
    pdf: PdfWriter, person: DocumentSignatory, x: float, wide: float, signing_height: float
) -> Strip:
    texts = []
    baseline = 4.0
    for text, face in ((person.role, Face.REGULAR), (person.name, Face.SEMIBOLD)):
        if not text:
            continue
        for rank, line in enumerate(break_lines(text, 10.0, wide - 4, face)):
            texts.append(PlacedText(x, baseline, line, 10.0, None if rank else PARAGRAPH))
            baseline += 5.0

    pictures = []
    height = signing_height
    if person.image:
        name, wide_px, high_px = pdf.add_image(reduce_stored_image(person.image, SIGNATURE_LIMITS))
        height = min(_PICTURE_HEIGHT, _PICTURE_WIDTH * high_px / wide_px)
        alt_text = _("Signature of {name}", name=person.name or person.role)
        pictures.append(PlacedPicture(name, x, baseline - 2.5, height * wide_px / high_px, height, alt_text))
    elif person.must_sign:
        (line,) = break_lines(_("Signature:"), 10.0, wide - 4, Face.REGULAR)
        texts.append(PlacedText(x, baseline, line, 10.0, PARAGRAPH))
        height = max(height, _PICTURE_HEIGHT)
    return Strip(baseline - 2.5 + height, tuple(texts), tuple(pictures))
