"""Make pictures for formatted texts."""

from __future__ import annotations

import io
from hashlib import sha256
from random import Random

from PIL import Image


def make_picture(size: tuple[int, int] = (300, 200), colour: str = "teal", kind: str = "PNG") -> bytes:
    buffer = io.BytesIO()
    Image.new("RGB", size, colour).save(buffer, kind)
    return buffer.getvalue()


def make_photo(size: tuple[int, int] = (3000, 2000), seed: int = 0) -> bytes:
    """Return a JPEG with as much detail as a telephone's photo, and the camera's name in its metadata."""
    grain = Image.frombytes("RGB", (300, 200), Random(seed).randbytes(300 * 200 * 3))
    metadata = Image.Exif()
    metadata[0x010F] = "Appareil"
    buffer = io.BytesIO()
    grain.resize(size).save(buffer, "JPEG", quality=95, exif=metadata)
    return buffer.getvalue()


def name_picture(content: bytes) -> str:
    return f"picture:{sha256(content).hexdigest()}"
