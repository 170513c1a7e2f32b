"""Define the tags and marks that give screen readers a document's elements in order (PDF/UA).

While a page is drawn, marks record where elements start. ``structure_tree`` turns them into PDF objects.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.pdf.styles import MM

P = "P"
H1 = "H1"
H2 = "H2"
H3 = "H3"
BULLETS = "L/A<</O/List/ListNumbering/Disc>>"
PLAIN_LIST = "L/A<</O/List/ListNumbering/None>>"
LIST = "L"
ITEM = "LI"
LABEL = "Lbl"
BODY = "LBody"
TABLE = "Table"
ROW = "TR"
HEADING = "TH"
CELL = "TD"
UP = ""
"""In a mark's ``begins``, closes the element that was just opened."""
KEEP_ALL = -1
"""As a mark's ``keep``, leaves all elements open."""


class FigureTag(NamedTuple):
    """Tag a picture with its alternative text; ``box`` is (left, bottom, right, top) in points."""

    alternative: str
    box: tuple[float, float, float, float]


class LinkTag(NamedTuple):
    """Tag text as a link to ``address``; ``box`` is the clickable area."""

    address: str
    box: tuple[float, float, float, float]


class _Mark(NamedTuple):
    keep: int
    begins: tuple[str | FigureTag | LinkTag, ...]


class StructureMark(_Mark):
    """Open nested elements inside the first ``keep`` of those already open, or inside all for ``KEEP_ALL``.

    Marks compare by identity, so that pages are fast to compare.
    """

    __slots__ = ()
    __hash__ = object.__hash__
    __eq__ = object.__eq__

    def translate(self, dx: float, dy: float) -> StructureMark:
        """Return the mark with its boxes moved by (dx, dy) points."""
        if all(isinstance(element, str) for element in self.begins):
            return self
        begins = []
        for element in self.begins:
            if not isinstance(element, str):
                left, bottom, right, top = element.box
                element = element._replace(box=(left + dx, bottom + dy, right + dx, top + dy))
            begins.append(element)
        return StructureMark(self.keep, tuple(begins))


class RowMarks(NamedTuple):
    """Hold the marks of a table row's first cell, which opens the row, and of its following cells."""

    first: StructureMark
    following: StructureMark

    def for_column(self, index: int) -> StructureMark:
        return self.following if index else self.first


PARAGRAPH = StructureMark(0, (P,))
# Labelled list items: the first, the following ones, the body beside the label, and a paragraph below it.
FIRST_ITEM = StructureMark(0, (LIST, ITEM, LABEL))
NEXT_ITEM = StructureMark(1, (ITEM, LABEL))
ITEM_BODY = StructureMark(2, (BODY,))
ITEM_PARAGRAPH = StructureMark(3, (P,))
# Items without labels.
FIRST_CHOICE = StructureMark(0, (PLAIN_LIST, ITEM, BODY))
NEXT_CHOICE = StructureMark(1, (ITEM, BODY))
# The header row, which opens the table, and the data rows.
HEADINGS = RowMarks(StructureMark(0, (TABLE, ROW, HEADING)), StructureMark(2, (HEADING,)))
CELLS = RowMarks(StructureMark(1, (ROW, CELL)), StructureMark(2, (CELL,)))
TITLE = StructureMark(0, (H1,))
CHAPTER = StructureMark(0, (H2,))
PART = StructureMark(0, (H3,))

CONTINUE_PARAGRAPH = StructureMark(0, ())
"""Continues the previous paragraph, or starts one."""


def picture_mark(alternative: str, left: float, bottom: float, wide: float, high: float | None = None) -> StructureMark:
    """Return the mark for a picture and its alternative text.

    Lengths are in mm from the page's bottom left corner; without ``high`` the picture is square.
    """
    box = (left * MM, bottom * MM, (left + wide) * MM, (bottom + (high or wide)) * MM)
    return StructureMark(0, (FigureTag(alternative, box),))


class StructureMarks(tuple[StructureMark | None, ...]):
    """Hold marks in reading order, with None for each marked-content sequence. Compared by identity."""

    __slots__ = ()
    __hash__ = object.__hash__
    __eq__ = object.__eq__


def flatten_marks(marks: Sequence[StructureMark | StructureMarks | None]) -> list[StructureMark | None]:
    """Return a page's marks with those of its shared drawings inlined."""
    flattened: list[StructureMark | None] = []
    for mark in marks:
        if isinstance(mark, StructureMarks):
            flattened.extend(mark)
        else:
            flattened.append(mark)
    return flattened
