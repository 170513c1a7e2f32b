"""Re-encode user-supplied pictures in the sandbox, so that only trusted bytes are decoded later."""

from __future__ import annotations

import io
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache
from typing import TYPE_CHECKING

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.sandbox import transform_in_sandbox

if TYPE_CHECKING:
    from PIL.Image import Image as Picture

MAX_IMAGE_PIXELS = 50_000_000
"""Size of a large phone photo. The limit is needed because a damaged file may claim any size."""
_PHOTO_SIDE = 1400  # pixels, before cropping
PORTRAIT_SIZE = (280, 360)
"""Pixels of a portrait: the proportions of an identity photo, at 400 dpi on a membership card."""
_PORTRAIT_CENTRE = (0.5, 0.3)  # a face is usually above the middle


@contextmanager
def open_picture(content: bytes, draft_side: int = 0) -> Iterator[Picture]:
    """Open a PNG or JPEG, a JPEG at reduced size if ``draft_side`` is given. Raises ``UserError`` if too large."""
    from PIL import Image

    Image.MAX_IMAGE_PIXELS = None  # Pillow's own refusal would be reported as a damaged picture
    with Image.open(io.BytesIO(content), formats=("PNG", "JPEG")) as picture:
        if draft_side:
            picture.draft("RGB", (draft_side, draft_side))
        if picture.width * picture.height > MAX_IMAGE_PIXELS:
            message = N_("This picture is too large: it has more than {count} million pixels. Reduce it first.")
            raise UserError(message, count=MAX_IMAGE_PIXELS // 1_000_000)
        yield picture


@lru_cache(maxsize=16)
def measure_picture(content: bytes) -> tuple[int, int]:
    """Return the width and the height in pixels of a stored picture."""
    with open_picture(content) as picture:
        return picture.size


def clean_picture(content: bytes) -> bytes:
    """Return a re-encoded, upright copy of a PNG or JPEG. Raises ``WorkerDiedError`` for an invalid image."""
    return transform_in_sandbox("secretariat.pdf.image_sanitizing:redraw_image_in_sandbox", content)


def redraw_image_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Decode a PNG or JPEG fully and yield it re-encoded by Pillow. Runs in the sandbox, called by name."""
    from PIL import ImageOps

    with open_picture(content) as picture:
        picture.load()
        kind = picture.format
        buffer = io.BytesIO()
        reduce_depth(ImageOps.exif_transpose(picture)).save(buffer, kind, quality=95)
    yield buffer.getvalue()


def reduce_depth(picture: Picture) -> Picture:
    """Scale 16-bit greys down to 8 bits. Pillow's own conversions clip them, which gives a white picture."""
    if not picture.mode.startswith("I"):
        return picture
    reduced = picture.point(lambda level: level / 256).convert("L")
    if "transparency" in picture.info:
        reduced.info["transparency"] = picture.info["transparency"] // 256
    return reduced


def crop_portrait(content: bytes) -> bytes:
    """Return an upright JPEG of ``PORTRAIT_SIZE``, without metadata. Raises ``WorkerDiedError`` if invalid."""
    # A folder holds hundreds of portraits, and starting a process takes longer than cropping one.
    return transform_in_sandbox(f"{__name__}:crop_portrait_in_sandbox", content, keep_alive=True)


def crop_portrait_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Yield a photo cropped and laid on white. Runs in the sandbox, called by name."""
    from PIL import Image, ImageOps

    with open_picture(content, _PHOTO_SIDE) as picture:
        upright = reduce_depth(ImageOps.exif_transpose(picture)).convert("RGBA")

    upright.thumbnail((_PHOTO_SIDE, _PHOTO_SIDE))
    upright = ImageOps.fit(upright, PORTRAIT_SIZE, centering=_PORTRAIT_CENTRE)

    photo = Image.new("RGB", upright.size, "white")
    buffer = io.BytesIO()
    photo.paste(upright, mask=upright)
    photo.save(buffer, "JPEG", quality=82)
    yield buffer.getvalue()
