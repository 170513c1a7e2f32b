"""Draw portraits of invented people, in flat colours, to stand for the members' photographs."""

from __future__ import annotations

from random import Random

from PIL import Image, ImageDraw

# Pillow does not smooth edges, so a portrait is drawn at twice its size and reduced.
_CANVAS_SIZE = (560, 720)
_BACKGROUNDS = ("#dbe9f4", "#e2efdc", "#fbeccf", "#f6e0dc", "#e7e2f3", "#d8eeea")
_CLOTHES = ("#2f6690", "#3a7d5c", "#c8553d", "#e0a030", "#6b5b95", "#33475b", "#2a9d8f")
_SKINS_AND_SHADOWS = (
    ("#f7d7bd", "#e6b99a"),
    ("#f1c6a4", "#dca883"),
    ("#e3ae83", "#c99066"),
    ("#b57b52", "#9a623d"),
)
_HAIRS = ("#2e2523", "#4d3426", "#75492b", "#a9682f")
_GREY_HAIRS = ("#9b9ba1", "#b9b8b6")
_GREY_HAIR_AGE = 62
_GLASSES_AGE = 40
_EYES = "#33292a"
_LIPS = "#8f3f3a"
_EYE_CENTRES = (228, 332)


def draw_portrait(name: str, age: int, *, has_long_hair: bool) -> Image.Image:
    """Draw a smiling head and shoulders. The name seeds the choice of colours and hairstyle."""
    random = Random(name)
    image = Image.new("RGB", _CANVAS_SIZE, random.choice(_BACKGROUNDS))
    draw = ImageDraw.Draw(image)
    skin, shadow = random.choice(_SKINS_AND_SHADOWS)
    hair = random.choice(_GREY_HAIRS if age >= _GREY_HAIR_AGE else _HAIRS)

    # Each shape covers those before it: the back of the hair, the body, the head, then the fringe.
    if has_long_hair:
        draw.rounded_rectangle((112, 110, 448, random.choice((500, 560, 640))), 160, hair)
    else:
        draw.ellipse((132, 116, 428, 410), hair)
    draw.ellipse((40, 530, 520, 960), random.choice(_CLOTHES))
    draw.rounded_rectangle((226, 420, 334, 590), 52, shadow)  # neck
    draw.rounded_rectangle((128, 306, 432, 372), 30, shadow)  # ears
    draw.ellipse((150, 160, 410, 494), skin)

    parting = random.choice((225, 250, 310, 335))
    draw.pieslice((142, 124, 418, 330), 195, 345, hair)
    draw.ellipse((146, 160, parting + 20, 256), hair)
    draw.ellipse((parting - 20, 160, 414, 256), hair)

    _draw_face(draw, hair, shadow)
    if age >= _GLASSES_AGE and random.random() < 0.4:
        _draw_glasses(draw, random.choice(_CLOTHES))
    return image.reduce(2)


def _draw_face(draw: ImageDraw.ImageDraw, hair: str, shadow: str) -> None:
    for x in _EYE_CENTRES:
        draw.arc((x - 30, 278, x + 30, 322), 220, 320, hair, 8)
        draw.ellipse((x - 11, 314, x + 11, 340), _EYES)
    draw.arc((260, 350, 300, 386), 20, 160, shadow, 7)  # nose
    draw.arc((228, 366, 332, 440), 25, 155, _LIPS, 9)


def _draw_glasses(draw: ImageDraw.ImageDraw, colour: str) -> None:
    for x in _EYE_CENTRES:
        draw.rounded_rectangle((x - 42, 296, x + 42, 360), 26, outline=colour, width=7)
    draw.line((268, 322, 292, 322), colour, 7)
