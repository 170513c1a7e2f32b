"""Reduce logos, signatures and other pictures to the size at which they are printed, keeping their transparency."""

from __future__ import annotations

import io
import zlib
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.sandbox import WorkerDiedError, transform_in_sandbox
from secretariat.pdf.image_sanitizing import open_picture, reduce_depth

if TYPE_CHECKING:
    from PIL.Image import Image as Picture

_JPEG_QUALITIES = (90, 75)
_PALETTE_SIZE = 64
_SHRINKING_STEP = 0.85
_PAPER_SIDE = 2400  # pixels; an A4 sheet at 200 dpi
_PAPER_QUALITY = 75
_LIGHT_PHOTO_BYTES = 500_000
_JPEG_SIGNATURE = b"\xff\xd8\xff"


class ImageLimits(NamedTuple):
    """The largest size of a picture in pixels, and the bytes that it may add to a PDF."""

    width: int
    height: int
    weight: int


# An e-mail may hold three PDFs with the logo, and three signatures. Once encoded, they stay under 200 kB.
LOGO_LIMITS = ImageLimits(800, 400, 32_000)
SIGNATURE_LIMITS = ImageLimits(640, 256, 14_000)
CARD_PICTURE_LIMITS = ImageLimits(1100, 1100, 110_000)
EMAIL_LOGO_LIMITS = ImageLimits(360, 112, 12_000)
# Twice the width of an e-mail, for sharp screens. Eight such pictures fit in the 2 MB that Microsoft accepts.
TEXT_PICTURE_LIMITS = ImageLimits(1200, 1600, 220_000)


def reduce_image(content: bytes, limits: ImageLimits) -> bytes:
    """Return an upright copy of a PNG or JPEG within limits. Raises ``WorkerDiedError`` for an invalid image."""
    return transform_in_sandbox(f"{__name__}:reduce_image_in_sandbox", content, **limits._asdict())


@lru_cache(maxsize=16)
def reduce_stored_image(content: bytes, limits: ImageLimits) -> bytes:
    """Return a stored picture within limits: earlier versions kept every pixel. An unreadable one is left as it is."""
    with suppress(OSError, UserError, WorkerDiedError):
        with open_picture(content) as picture:
            if picture.width <= limits.width and picture.height <= limits.height:
                weight = len(content) if picture.format == "JPEG" else _measure_lossless_weight(picture)
                if weight <= limits.weight:
                    return content
        return reduce_image(content, limits)
    return content


def reduce_image_in_sandbox(content: bytes, *, width: int, height: int, weight: int) -> Iterator[bytes]:
    """Yield the best copy of a picture that is within ``ImageLimits``. Runs in the sandbox, called by name."""
    from PIL import ImageOps

    with open_picture(content, max(width, height)) as original:
        is_jpeg = original.format == "JPEG"
        is_grey = original.mode == "L"
        picture = reduce_depth(ImageOps.exif_transpose(original)).convert("RGBA")
    picture.info.clear()
    if picture.getchannel("A").getextrema() == (255, 255):
        picture = picture.convert("L" if is_grey else "RGB")

    picture.thumbnail((width, height))
    while True:
        for encoded, encoded_weight in _iter_encodings(picture, is_jpeg=is_jpeg):
            if encoded_weight <= weight:
                yield encoded
                return
        picture.thumbnail((max(1, picture.width * _SHRINKING_STEP), max(1, picture.height * _SHRINKING_STEP)))


def reduce_paper_photo(content: bytes) -> bytes:
    """Return a lighter copy of a heavy JPEG that is being attached; any other file, or a damaged one, as it is."""
    if len(content) <= _LIGHT_PHOTO_BYTES or not content.startswith(_JPEG_SIGNATURE):
        return content
    with suppress(UserError, WorkerDiedError):
        reduced = transform_in_sandbox(f"{__name__}:reduce_paper_photo_in_sandbox", content, keep_alive=True)
        return min(content, reduced, key=len)
    return content


def reduce_paper_photo_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Yield an upright JPEG of 2 400 pixels, or the original if it is no larger. Runs in the sandbox, by name."""
    from PIL import ImageOps

    with open_picture(content, _PAPER_SIDE + 1) as original:
        if max(original.size) <= _PAPER_SIDE:
            yield content
            return
        picture = ImageOps.exif_transpose(original).convert("L" if original.mode == "L" else "RGB")
    picture.thumbnail((_PAPER_SIDE, _PAPER_SIDE))
    yield _encode(picture, "JPEG", quality=_PAPER_QUALITY, optimize=True)


def _iter_encodings(picture: Picture, *, is_jpeg: bool) -> Iterator[tuple[bytes, int]]:
    """Yield a picture's files with their weights in a PDF, the most faithful first."""
    if not is_jpeg:
        yield _encode(picture, "PNG"), _measure_lossless_weight(picture)

    if picture.mode == "RGBA":
        simplified = picture.convert("RGB").quantize(_PALETTE_SIZE).convert("RGB")
        simplified.putalpha(picture.getchannel("A").point(lambda level: round(level / 17) * 17))
        yield _encode(simplified, "PNG"), _measure_lossless_weight(simplified)
        return

    for quality in _JPEG_QUALITIES:
        encoded = _encode(picture, "JPEG", quality=quality)
        yield encoded, len(encoded)


def _encode(picture: Picture, kind: str, **options: int) -> bytes:
    buffer = io.BytesIO()
    picture.save(buffer, kind, **options)
    return buffer.getvalue()


def _measure_lossless_weight(picture: Picture) -> int:
    """Return the bytes that a PNG takes in a PDF, which compresses its colours and its transparency apart."""
    with_alpha = picture.convert("RGBA")
    return sum(len(zlib.compress(layer.tobytes())) for layer in (with_alpha.convert("RGB"), with_alpha.getchannel("A")))
