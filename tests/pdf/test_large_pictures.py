"""Test that a picture with too many pixels is called too large, not unreadable."""

import io

import pytest
from PIL import Image

from secretariat.core.errors import UserError
from secretariat.pdf.image_sanitizing import clean_picture, crop_portrait


@pytest.mark.parametrize("transform", [clean_picture, crop_portrait])
def test_picture_with_too_many_pixels_is_refused_with_the_limit(transform):
    picture = io.BytesIO()
    Image.new("1", (7_200, 7_100)).save(picture, "PNG")

    with pytest.raises(UserError, match="50 millions"):
        transform(picture.getvalue())
