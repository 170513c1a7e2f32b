"""Define what the characters of a paragraph remember of the template: their passage, boldness and source."""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from typing import NamedTuple

from PySide6.QtGui import (
    QTextCharFormat,
    QTextFormat,
)

from secretariat.core.tones import OptionalTone

OBJECT_CHAR = "\ufffc"

TILE = int(QTextFormat.ObjectTypes.UserObject.value) + 1

_PROPERTY = int(QTextFormat.Property.UserProperty.value)


# The properties of a character.
PASSAGE_PATH = _PROPERTY + 1

IS_STRONG = _PROPERTY + 2

TILE_SOURCE = _PROPERTY + 3

EMPTY_PASSAGE_INDEX = _PROPERTY + 4
"""For an invisible tile, the index of the empty conditional passage that it stands for; else ``NO_PASSAGE``."""

TILE_LABEL = _PROPERTY + 5

TILE_TONE = _PROPERTY + 6

NO_PASSAGE = -1

ROOT_PATH = "0"


class PassageStep(NamedTuple):
    """Locate one case of a conditional passage among the nodes of its parent."""

    node_index: int
    case_index: int


def parse_passage_path(path: str) -> list[PassageStep]:
    """Return the steps from the paragraph down to a passage. Paths are text so that a Qt format can hold them."""
    _root, *steps = path.split("/")
    return [PassageStep(*map(int, step.split("."))) for step in steps]


def format_passage_path(steps: Sequence[PassageStep]) -> str:
    """Return the path that ``parse_passage_path`` reads back as these steps."""
    return reduce(extend_passage_path, steps, ROOT_PATH)


def extend_passage_path(path: str, step: PassageStep) -> str:
    return f"{path}/{step.node_index}.{step.case_index}"


def get_passage_path(char_format: QTextCharFormat) -> str:
    return str(char_format.property(PASSAGE_PATH) or ROOT_PATH)


def is_strong_format(char_format: QTextFormat) -> bool:
    return bool(char_format.property(IS_STRONG))


def get_tile_source(char_format: QTextCharFormat) -> str:
    """Return the template source of a tile; empty for ordinary text."""
    return str(char_format.property(TILE_SOURCE) or "")


def build_tile_format(
    plain: QTextCharFormat, raw: str, name: str, tone: OptionalTone, node_index: int = NO_PASSAGE
) -> QTextCharFormat:
    """Build the character format of a merge field's tile.

    ``raw`` is its template source; ``node_index`` locates the conditional passage, currently empty, that it stands for.
    """
    char_format = QTextCharFormat(plain)
    char_format.setObjectType(TILE)
    char_format.setVerticalAlignment(QTextCharFormat.VerticalAlignment.AlignBottom)
    for key, value in ((TILE_SOURCE, raw), (TILE_LABEL, name), (TILE_TONE, tone), (EMPTY_PASSAGE_INDEX, node_index)):
        char_format.setProperty(key, value)
    return char_format
