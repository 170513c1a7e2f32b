"""Test pictures with 16 bits of grey, as scanners write them."""

import io
from collections.abc import Callable

import pytest
from PIL import Image

from secretariat.pdf.image_sanitizing import clean_picture, crop_portrait


@pytest.mark.parametrize("transform", [clean_picture, crop_portrait])
def test_dark_grey_stays_dark(transform: Callable[[bytes], bytes]) -> None:
    file = io.BytesIO()
    Image.new("I;16", (40, 40), 64 * 256).save(file, "PNG")

    with Image.open(io.BytesIO(transform(file.getvalue()))) as picture:
        assert picture.convert("L").getpixel((20, 20)) == 64
