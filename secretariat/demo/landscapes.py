"""Draw landscapes in flat colours, to stand for the photographs of the demonstrations' reports."""

from __future__ import annotations

import io
import math
from random import Random

from PIL import Image, ImageDraw

# Pillow does not smooth edges, so a landscape is drawn at twice its size and reduced.
_WIDTH = 2400
_HEIGHT = 1600
_HILLS = ("#b9d3c2", "#8fbb94", "#63a06b", "#3f8150")
_TOWN_ROWS = ("#c3d2ea", "#97afd6", "#6485bd", "#35538f")


def draw_landscape(seed: int, *, is_town: bool) -> bytes:
    """Return a JPEG of hills with poplars, or of a town's buildings. The seed chooses their shapes."""
    random = Random(seed)
    image = Image.new("RGB", (_WIDTH, _HEIGHT), "#e3eef7")
    draw = ImageDraw.Draw(image)
    draw.circle((random.randint(500, 1900), 380), 170, "#f7d67c")

    for rank, colour in enumerate(_TOWN_ROWS if is_town else _HILLS):
        (_draw_buildings if is_town else _draw_hill)(draw, random, 700 + 230 * rank, colour)

    file = io.BytesIO()
    image.reduce(2).save(file, "JPEG", quality=85)
    return file.getvalue()


def _draw_hill(draw: ImageDraw.ImageDraw, random: Random, level: int, colour: str) -> None:
    phase = random.uniform(0, math.tau)
    ridge = [(x, level + 70 * math.sin(phase + x / 420)) for x in range(0, _WIDTH + 1, 20)]
    draw.polygon([*ridge, (_WIDTH, _HEIGHT), (0, _HEIGHT)], colour)
    size = level / 26
    for x, y in random.sample(ridge, 7):
        draw.ellipse((x - size, y - 6.5 * size, x + size, y - size / 2), colour)
        draw.line((x, y - size, x, y + size), colour, 10)


def _draw_buildings(draw: ImageDraw.ImageDraw, random: Random, level: int, colour: str) -> None:
    left = 0
    while left < _WIDTH:
        right = left + 60 * random.randint(2, 4) + 30
        top = level + random.randint(-220, 120)
        draw.rectangle((left, top, right, _HEIGHT), colour)
        for x in range(left + 30, right - 30, 60):
            for y in random.sample(range(top + 40, top + 460, 70), 3):
                draw.rectangle((x, y, x + 28, y + 36), "#f4f1e1")
        left = right
