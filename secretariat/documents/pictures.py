"""Logos and signatures that people choose, drawn anew: what the window and the papers read was written here."""

from __future__ import annotations

import io
from collections.abc import Iterator

from secretariat.base.apart import remade

MOST_PIXELS = 50_000_000
"""What a telephone takes; a damaged picture may say anything."""


def clean_picture(content: bytes) -> bytes:
    """The same PNG or JPEG, upright. Raises :class:`~.apart.Perished` for what is none, or not whole."""
    return remade("secretariat.documents.pictures:drawn", content)


def drawn(content: bytes) -> Iterator[bytes]:
    """In the process apart: every pixel is read, and written by the library that the program knows."""
    from PIL import Image, ImageOps

    with Image.open(io.BytesIO(content), formats=("PNG", "JPEG")) as picture:
        if picture.width * picture.height > MOST_PIXELS:
            raise ValueError("too large")
        picture.load()
        kind, made = picture.format, io.BytesIO()
        ImageOps.exif_transpose(picture).save(made, kind, quality=95)
    yield made.getvalue()
