"""Read the colours of a stored logo."""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from functools import lru_cache

from secretariat.core.errors import UserError
from secretariat.pdf.colours import format_colour
from secretariat.pdf.image_reduction import LOGO_LIMITS, reduce_stored_image
from secretariat.pdf.image_sanitizing import open_picture

_SAMPLE_SIDE = 64
_OPAQUE_FROM = 200
_MIN_CHROMA = 40  # between the strongest and the weakest channel; below, a colour looks grey
_MIN_DISTANCE = 90  # between two colours that are worth proposing separately
_MIN_SHARE = 0.02
_MAX_COLOURS = 3
_PALE_FROM = 205

_Channels = tuple[int, int, int]


@lru_cache(maxsize=4)
def _sample_opaque_pixels(logo: bytes) -> tuple[_Channels, ...]:
    """Return the opaque pixels of a square sample of a logo; none if it cannot be read."""
    from PIL import Image

    try:
        with open_picture(reduce_stored_image(logo, LOGO_LIMITS)) as picture:
            sample = picture.convert("RGBA").resize((_SAMPLE_SIDE, _SAMPLE_SIDE), Image.Resampling.NEAREST)
    except (OSError, UserError):
        return ()
    pixels = zip(*(channel.tobytes() for channel in sample.split()), strict=True)
    return tuple((red, green, blue) for red, green, blue, alpha in pixels if alpha >= _OPAQUE_FROM)


def list_logo_colours(logo: bytes) -> tuple[str, ...]:
    """Return up to three colours of a logo, the most used first. Black, white and greys are left out."""
    pixels = _sample_opaque_pixels(logo)
    shades: defaultdict[tuple[int, ...], Counter[_Channels]] = defaultdict(Counter)
    for pixel in pixels:
        if max(pixel) - min(pixel) >= _MIN_CHROMA:
            shades[tuple(level // 64 for level in pixel)][pixel] += 1

    colours: list[_Channels] = []
    for shade in sorted(shades.values(), key=Counter.total, reverse=True):
        ((colour, _count),) = shade.most_common(1)
        is_distinct = all(math.dist(colour, other) >= _MIN_DISTANCE for other in colours)
        if is_distinct and shade.total() >= len(pixels) * _MIN_SHARE:
            colours.append(colour)
    return tuple(map(format_colour, colours[:_MAX_COLOURS]))


def is_pale_logo(logo: bytes) -> bool:
    """Return whether a logo was made for a dark background: it is transparent, and would not show on white paper."""
    pixels = _sample_opaque_pixels(logo)
    visible_count = sum(0.299 * red + 0.587 * green + 0.114 * blue < _PALE_FROM for red, green, blue in pixels)
    return len(pixels) < _SAMPLE_SIDE**2 and visible_count < len(pixels) * _MIN_SHARE
