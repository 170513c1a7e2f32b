"""Find the parts of a rendered page that are not blank paper."""

from __future__ import annotations

import re
from collections.abc import Iterator

from PIL import Image, ImageChops

from secretariat.pdf.page_rasterizer import RenderedPdfPage

# At 300 dpi, a third of a line of text. Thinner bands save little, and multiply the areas.
_BAND_HEIGHT = 16
# Inked columns, with gaps no wider than a space between two words.
_INKED_RUN = re.compile(rb"\x01+(?:\x00{1,32}\x01+)*")


def iter_inked_areas(page: RenderedPdfPage) -> Iterator[tuple[int, int, int, int]]:
    """Yield rectangles (left, top, width, height), in pixels, that cover every pixel that is not white.

    Each overlaps the next band by one pixel, so that a printer's rounding leaves no white line across a picture.
    """
    ink = ImageChops.invert(Image.frombytes("RGB", (page.width, page.height), page.pixels, "raw", "RGBX"))
    for band_top in range(0, page.height, _BAND_HEIGHT):
        band = ink.crop((0, band_top, page.width, min(band_top + _BAND_HEIGHT + 1, page.height)))
        for run in _INKED_RUN.finditer(bytes(band.getprojection()[0])):
            left, right = run.span()
            box = band.crop((left, 0, right, band.height)).getbbox()
            assert box is not None
            _left, top, _right, bottom = box
            yield left, band_top + top, right - left, bottom - top
