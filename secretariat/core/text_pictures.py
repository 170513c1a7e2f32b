"""Name and size the pictures of formatted texts. See docs/design/mail.md#pictures."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Iterable
from functools import lru_cache
from hashlib import sha256

from secretariat.core.i18n import N_, TextChoices

PICTURE_PREFIX = "picture:"
PICTURE_NAME = re.compile(rf"{PICTURE_PREFIX}[0-9a-f]{{64}}")
"""The name of a picture in a text. It holds the SHA-256 of the content, so what seals a text seals its pictures."""
_PICTURE = re.compile(rf'^!\[(.*)\]\({PICTURE_NAME.pattern} "\w+"\)$', re.MULTILINE)
_MAX_HEIGHT = 1.1  # as a share of the text's width, so that an upright picture fits on a page


class PictureWidth(TextChoices):
    """The width of a picture in its text."""

    SMALL = "small", N_("Small")
    MEDIUM = "medium", N_("Medium width")
    FULL = "full", N_("Full width")


_SHARES = {PictureWidth.SMALL: 0.33, PictureWidth.MEDIUM: 0.6, PictureWidth.FULL: 1.0}


def fit_picture(width: PictureWidth, pixels: tuple[int, int], text_width: float) -> tuple[float, float]:
    """Return the width and the height of a picture, in the unit of ``text_width``."""
    ratio = pixels[0] / pixels[1]
    fitted_width = _SHARES[width] * text_width * min(1.0, _MAX_HEIGHT * ratio)
    return fitted_width, fitted_width / ratio


def list_picture_names(markdown: str) -> list[str]:
    """List the names of a text's pictures, each once."""
    return list(dict.fromkeys(PICTURE_NAME.findall(markdown)))


def strip_pictures(markdown: str) -> str:
    """Replace each picture of a text with its description."""
    return _PICTURE.sub(r"\1", markdown)


@lru_cache(maxsize=16)
def compute_content_id(picture: bytes) -> str:
    """Return the ``Content-ID`` of a picture in an e-mail, without its angle brackets."""
    return f"{sha256(picture).hexdigest()[:16]}@secretariat"


def embed_pictures(page: str, pictures: Iterable[bytes]) -> str:
    """Return the HTML of an e-mail with its pictures written into it, so that it can be pasted elsewhere."""
    for picture in pictures:
        address = f"data:image/{get_picture_extension(picture)};base64,{b64encode(picture).decode()}"
        page = page.replace(f'"cid:{compute_content_id(picture)}"', f'"{address}"')
    return page


def get_picture_extension(content: bytes) -> str:
    """Return ``png`` or ``jpeg``, the two formats in which pictures are stored."""
    return "png" if content.startswith(b"\x89PNG") else "jpeg"
