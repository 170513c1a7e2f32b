"""Re-encode user-supplied logos, signatures and photos in the sandbox, so that only trusted bytes are decoded later."""

from __future__ import annotations

import io
from collections.abc import Iterator

from secretariat.core.sandbox import transform_in_sandbox

MAX_IMAGE_PIXELS = 50_000_000
"""Size of a large phone photo. The limit is needed because a damaged file may claim any size."""
_PHOTO_SIDE = 1400  # pixels; enough to print across a page


def clean_picture(content: bytes) -> bytes:
    """Return a re-encoded, upright copy of a PNG or JPEG. Raises ``WorkerDiedError`` for an invalid image."""
    return transform_in_sandbox("secretariat.pdf.image_sanitizing:redraw_image_in_sandbox", content)


def redraw_image_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Decode a PNG or JPEG fully and yield it re-encoded by Pillow. Runs in the sandbox, called by name."""
    from PIL import Image, ImageOps

    with Image.open(io.BytesIO(content), formats=("PNG", "JPEG")) as picture:
        if picture.width * picture.height > MAX_IMAGE_PIXELS:
            raise ValueError("too large")
        picture.load()
        kind, buffer = picture.format, io.BytesIO()
        ImageOps.exif_transpose(picture).save(buffer, kind, quality=95)
    yield buffer.getvalue()


def reduce_photo(content: bytes) -> bytes:
    """Return a small upright JPEG of a PNG or JPEG, without its metadata. Raises ``WorkerDiedError`` if invalid."""
    return transform_in_sandbox("secretariat.pdf.image_sanitizing:reduce_photo_in_sandbox", content)


def reduce_photo_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Yield a photo scaled down and laid on white. Runs in the sandbox, called by name."""
    from PIL import Image, ImageOps

    with Image.open(io.BytesIO(content), formats=("PNG", "JPEG")) as picture:
        picture.draft("RGB", (_PHOTO_SIDE, _PHOTO_SIDE))
        if picture.width * picture.height > MAX_IMAGE_PIXELS:
            raise ValueError("too large")
        upright = ImageOps.exif_transpose(picture).convert("RGBA")
    upright.thumbnail((_PHOTO_SIDE, _PHOTO_SIDE))
    photo, buffer = Image.new("RGB", upright.size, "white"), io.BytesIO()
    photo.paste(upright, mask=upright)
    photo.save(buffer, "JPEG", quality=82)
    yield buffer.getvalue()
