"""Draw logos and heavy pictures for tests, and read the colours of a printed page."""

from __future__ import annotations

import io
import random

import pypdfium2
from PIL import Image, ImageDraw

from secretariat.pdf.colours import format_colour

BURGUNDY = "#7B1E3A"
GREEN = "#2E7D32"


def encode_picture(picture: Image.Image, kind: str = "PNG") -> bytes:
    file = io.BytesIO()
    picture.save(file, kind)
    return file.getvalue()


def draw_logo(colour: str, side: int = 300) -> bytes:
    """Return a PNG of a disc on a transparent background."""
    picture = Image.new("RGBA", (side, side))
    ImageDraw.Draw(picture).ellipse((0, 0, side - 1, side - 1), fill=colour)
    return encode_picture(picture)


def draw_noise(mode: str, size: tuple[int, int], seed: int = 0) -> Image.Image:
    """Return a picture that no format can compress."""
    return Image.frombytes(mode, size, random.Random(seed).randbytes(size[0] * size[1] * len(mode)))


def list_printed_colours(pdf: bytes) -> set[str]:
    """Return the colours of the pixels of a first page."""
    with pypdfium2.PdfDocument(pdf) as document:
        page = document[0].render(scale=2).to_pil().convert("RGB")
    return {format_colour(colour) for _count, colour in page.getcolors(page.width * page.height)}
