"""Draw sample pictures."""

from __future__ import annotations

import io

from PIL import Image


def image(kind: str = "PNG", size: tuple[int, int] = (60, 30)) -> bytes:
    """Return a picture of random noise, in the file format ``kind``."""
    file = io.BytesIO()
    Image.effect_noise(size, 50).save(file, kind)
    return file.getvalue()
