"""Load and measure the PDF fonts: Inter, then DejaVu Sans, then the system's for Chinese, Japanese and Korean."""

from __future__ import annotations

import os
import struct
from collections.abc import Callable, Container, Sequence
from enum import Enum
from functools import cache, lru_cache
from itertools import groupby
from pathlib import Path
from threading import Lock
from typing import TYPE_CHECKING, cast
from unicodedata import category, east_asian_width

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.resources import resource_path

if TYPE_CHECKING:
    from reportlab.pdfbase.ttfonts import TTFont

# Unicode categories of emoji, their modifiers and controls, which can be omitted without losing meaning.
_OMITTABLE_CATEGORIES = frozenset({"So", "Sk", "Cc", "Cf", "Cn", "Co", "Mn"})
# Replaces a letter that no font has, because PDF/A forbids showing the .notdef glyph.
_BOX = "□"
# These fonts are too large to ship. Only TrueType outlines can be embedded.
_SYSTEM_FONTS = (
    *(
        Path(os.environ.get("WINDIR", "C:/Windows"), "Fonts", name)
        for name in ("msyh.ttc", "simsun.ttc", "msgothic.ttc", "malgun.ttf")
    ),
    Path("/System/Library/Fonts/Supplemental/Arial Unicode.ttf"),
    Path("/usr/share/fonts/truetype/droid/DroidSansFallbackFull.ttf"),
    Path("/usr/share/fonts/truetype/wqy/wqy-microhei.ttc"),
)
_lock = Lock()
subsetting_lock = Lock()


class Face(Enum):
    """List the weights and styles of the typeface; each value is a registered font name."""

    REGULAR = "Inter-Regular"
    MEDIUM = "Inter-Medium"
    SEMIBOLD = "Inter-SemiBold"
    BOLD = "Inter-Bold"
    ITALIC = "Inter-Italic"
    SEMIBOLD_ITALIC = "Inter-SemiBoldItalic"

    # Hash by identity, which avoids a Python call in each of the many lookups.
    __hash__ = object.__hash__

    @property
    def fallback(self) -> str:
        """Return the registered name of the font used for the characters that this face lacks."""
        return "DejaVuSans" if self in (Face.REGULAR, Face.MEDIUM, Face.ITALIC) else "DejaVuSans-Bold"


@cache
def load_pdf_font(name: str) -> TTFont:
    """Return a font, registering it on first use: a ``Face`` value, its fallback, or the path of a system font."""
    from reportlab.pdfbase import pdfmetrics
    from reportlab.pdfbase.ttfonts import TTFont

    with _lock:
        if name not in pdfmetrics.getRegisteredFontNames():
            family = "inter" if name.startswith("Inter") else "dejavu"
            file = Path(name) if Path(name) in _SYSTEM_FONTS else resource_path("fonts", family, f"{name}.ttf")
            new_font = TTFont(name, str(file))
            new_font.face.makeSubset = _cache_subsets(new_font.face.makeSubset)
            pdfmetrics.registerFont(new_font)
        return pdfmetrics.getFont(name)


def _cache_subsets(make: Callable[[Sequence[int]], bytes]) -> Callable[[Sequence[int]], bytes]:
    """Cache a font's subsets, because a letter is laid out again at each keystroke in its template."""
    cached = lru_cache(maxsize=4)(make)
    return lambda codes: cached(tuple(codes))


def find_font_name(character: str, face: Face) -> str:
    """Return the name of the registered font that draws a character."""
    code = ord(character)
    if code in load_pdf_font(face.value).face.charToGlyph:
        return face.value
    # Other scripts join or reorder their letters, and would be misspelt if drawn one by one.
    is_east_asian = east_asian_width(character) in "WFH" and category(character) not in _OMITTABLE_CATEGORIES
    if is_east_asian and code not in load_pdf_font(face.fallback).face.charToGlyph:
        for file in _SYSTEM_FONTS:
            if code in _load_system_characters(file):
                return str(file)
    # A letter that every font lacks is drawn by the fallback as a box, so that the loss is visible.
    return face.fallback


@cache
def _load_system_characters(file: Path) -> Container[int]:
    """Return the codes that a system font draws; none if it is missing, damaged or may not be embedded."""
    if file.is_file():
        with suppress_and_log("a system font cannot be used", Exception):
            return cast("Container[int]", load_pdf_font(str(file)).face.charToGlyph)
    return ()


def is_character_omitted(character: str, face: Face) -> bool:
    """Return whether a character is skipped: an emoji, symbol or control that no font has."""
    name = find_font_name(character, face)
    return category(character) in _OMITTABLE_CATEGORIES and ord(character) not in load_pdf_font(name).face.charToGlyph


def _replace_missing_glyph(character: str, name: str) -> str:
    return character if ord(character) in load_pdf_font(name).face.charToGlyph else _BOX


def find_unprintable_passages(text: str, face: Face) -> list[str]:
    """Return the runs of consecutive words in which a character is replaced by a box."""

    def has_box(word: str) -> bool:
        drawn = "".join(run for _name, run in split_font_runs(word, face))
        return drawn.count(_BOX) > word.count(_BOX)

    runs = (" ".join(words) for is_unprintable, words in groupby(text.split(), has_box) if is_unprintable)
    return [run.strip(",.") for run in runs]


def split_font_runs(text: str, face: Face) -> list[tuple[str, str]]:
    """Split text where the font changes, into (registered font name, text) pairs."""
    font_runs: list[tuple[str, str]] = []
    last_name = ""
    for character in text:
        if is_character_omitted(character, face):
            continue
        name = find_font_name(character, face)
        glyph = _replace_missing_glyph(character, name)
        if name == last_name:
            _name, run = font_runs.pop()
            font_runs.append((name, run + glyph))
        else:
            font_runs.append((name, glyph))
        last_name = name
    return font_runs


class _WidthCache(dict[str, float]):
    """Cache each character's advance width at 1 pt."""

    def __init__(self, face: Face) -> None:
        self._face = face

    def __missing__(self, character: str) -> float:
        name = find_font_name(character, self._face)
        measured: float = load_pdf_font(name).face.getCharWidth(ord(_replace_missing_glyph(character, name))) / 1000
        advance = self[character] = 0.0 if is_character_omitted(character, self._face) else measured
        return advance


_widths = {face: _WidthCache(face) for face in Face}


def measure_text(text: str, face: Face, size: float) -> float:
    """Return the advance width of a text in points."""
    return sum(map(_widths[face].__getitem__, text)) * size


class _ExtentCache(dict[str, int]):
    """Cache each character's non-negative extent above or below the baseline, in thousandths of the size."""

    def __init__(self, face: Face, *, is_below: bool) -> None:
        self._face = face
        self._is_below = is_below

    def __missing__(self, character: str) -> int:
        name = find_font_name(character, self._face)
        low, high = (0, 0) if is_character_omitted(character, self._face) else _read_glyph_extent(name, character)
        extent = self[character] = max(0, -low if self._is_below else high)
        return extent


_above = {face: _ExtentCache(face, is_below=False) for face in Face}
_below = {face: _ExtentCache(face, is_below=True) for face in Face}


def measure_ascent(text: str, face: Face, size: float) -> float:
    """Return how far a text's glyphs extend above the baseline, in points."""
    return max(map(_above[face].__getitem__, text), default=0) * size / 1000


def measure_descent(text: str, face: Face, size: float) -> float:
    """Return how far a text's glyphs extend below the baseline, in points."""
    return max(map(_below[face].__getitem__, text), default=0) * size / 1000


def _read_glyph_extent(name: str, character: str) -> tuple[int, int]:
    """Return a glyph's (lowest, highest) point in thousandths of the size, from the ``glyf`` table."""
    face = load_pdf_font(name).face
    glyph = face.charToGlyph[ord(_replace_missing_glyph(character, name))]
    start = face.glyphPos[glyph]
    end = face.glyphPos[glyph + 1]
    if start == end:
        return 0, 0

    offset = face.get_table_pos("glyf")[0] + start
    _x_min, y_min, _x_max, y_max = struct.unpack(">4h", face._ttf_data[offset + 2 : offset + 10])
    scale = 1000 / cast(int, face.unitsPerEm)
    return int(y_min * scale), int(y_max * scale) + 1
