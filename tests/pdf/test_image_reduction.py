"""Test that logos and signatures are reduced, whether they are new or were stored whole."""

import base64
import io

import pytest
from PIL import Image

from secretariat.pdf.bulk_letter_writer import build_letter_pdfs
from secretariat.pdf.image_reduction import LOGO_LIMITS, reduce_image, reduce_stored_image
from secretariat.pdf.letter_content import Letter
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory
from tests.helpers.pdf.logos import BURGUNDY, draw_logo, draw_noise, encode_picture

pytestmark = pytest.mark.release


def weigh_in_email(logo: bytes | None, signatures: list[bytes | None]) -> int:
    signatories = tuple(DocumentSignatory(role="Présidente", name="Anne Roy", image=image) for image in signatures)
    letter = Letter(subject="Rappel", parts=(), signatories=signatories)
    (pdf,) = build_letter_pdfs(Letterhead(name="Club", logo=logo), [letter], lambda item: item, title="Rappel")
    return len(base64.encodebytes(pdf))


@pytest.mark.parametrize(("mode", "kind"), [("RGB", "JPEG"), ("RGBA", "PNG")])
def test_stored_pictures_add_under_200_kb_to_an_email_with_three_papers(mode: str, kind: str) -> None:
    logo, *signatures = (encode_picture(draw_noise(mode, (900, 500), seed), kind) for seed in range(4))

    signed_letter = weigh_in_email(logo, signatures) - weigh_in_email(None, [None] * 3)
    unsigned_paper = weigh_in_email(logo, []) - weigh_in_email(None, [])
    assert signed_letter + 2 * unsigned_paper < 200_000


def test_a_reduced_logo_keeps_its_transparency_and_its_colour() -> None:
    reduced = Image.open(io.BytesIO(reduce_image(draw_logo(BURGUNDY, 2000), LOGO_LIMITS)))

    assert reduced.size == (400, 400)
    assert reduced.getpixel((0, 0))[3] == 0
    assert reduced.getpixel((200, 200)) == (0x7B, 0x1E, 0x3A, 255)


def test_a_reduced_picture_is_not_reduced_again() -> None:
    reduced = reduce_image(encode_picture(draw_noise("RGBA", (300, 200))), LOGO_LIMITS)
    assert reduce_stored_image(reduced, LOGO_LIMITS) == reduced
