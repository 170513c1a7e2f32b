"""Lay out PDF tables: column widths, header, and rows whose text is wrapped, never truncated."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from enum import Enum

from secretariat.core.structs import Struct
from secretariat.pdf.accessibility_tags import CELLS, HEADINGS, RowMarks
from secretariat.pdf.block_layout import PlacedBox, PlacedText, Strip
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import BORDER, HAIRLINE, MARGIN, MM
from secretariat.pdf.text_wrapping import TextLine, break_lines

_PAD = 1.2
_RULE = 0.15


class Align(Enum):
    """Horizontal alignment of the text of a column."""

    LEFT = "left"
    RIGHT = "right"
    CENTER = "center"


class PdfColumn(Struct, frozen=True, kw_only=True):
    """Describe a column of a PDF table; ``width`` is a weight relative to the other columns."""

    title: str
    width: float = 1.0
    align: Align = Align.LEFT


def fit_column_widths(
    columns: Sequence[PdfColumn], rows: Sequence[Sequence[str]], *, wide: float, size: float = 8.5, inset: float = _PAD
) -> tuple[PdfColumn, ...]:
    """Return the columns with widths in mm, adjusted so that words are not broken.

    Columns with spare space give it to those that lack some. ``wide`` is the table width in mm, ``size`` the font size
    in points, and ``inset`` the space in mm on each side of a text.
    """

    def measure_widest(texts: set[str], face: Face = Face.REGULAR) -> float:
        return max((measure_text(text, face, size) for text in texts), default=0.0) / MM + 2 * inset + 0.1

    total_weight = sum(column.width for column in columns)
    widths = [wide * column.width / total_weight for column in columns]

    needed = []  # so that no word is broken
    used = []  # so that no cell is wrapped
    for index, column in enumerate(columns):
        cells = {row[index] for row in rows}
        words = {word for cell in cells for word in cell.replace("\n", " ").split(" ")}
        title = measure_widest(set(column.title.split()), Face.SEMIBOLD)
        needed.append(max(title, measure_widest(words)))
        used.append(max(title, measure_widest(cells)))
    lacking = [max(0.0, need - width) for need, width in zip(needed, widths, strict=True)]

    # Take unused space first, then space from texts that can wrap.
    for minimums in (used, needed):
        spare = [max(0.0, width - least) for width, least in zip(widths, minimums, strict=True)]
        moved = min(sum(spare), sum(lacking))
        if moved > 0:
            share = moved / sum(spare)
            gain = moved / sum(lacking)
            widths = [
                width - free * share + lack * gain for width, free, lack in zip(widths, spare, lacking, strict=True)
            ]
            lacking = [lack * (1 - gain) for lack in lacking]
    return tuple(replace(column, width=width) for column, width in zip(columns, widths, strict=True))


class PdfTableLayout:
    """Position the columns of a table on the page and lay out its rows."""

    def __init__(
        self,
        columns: Sequence[PdfColumn],
        *,
        left: float = MARGIN,
        wide: float = 170.0,
        size: float = 8.5,
        pitch: float = 4.2,
        tallest: float = 200.0,
        padding: float = _PAD,
        inset: float = _PAD,
    ) -> None:
        total_weight = sum(column.width for column in columns)
        self._left = left
        self._wide = wide
        self._size = size
        self._pitch = pitch
        self._padding = padding  # above and below a row
        self._inset = inset  # on each side of a text
        self._line_limit = max(1, int((tallest - 2 * _PAD) / pitch))

        self._aligns = [column.align for column in columns]
        self._widths = [wide * column.width / total_weight for column in columns]
        self._lefts = [left + sum(self._widths[:index]) for index in range(len(columns))]

    def build_header(self, columns: Sequence[PdfColumn]) -> Strip:
        """Build the strip of column titles, with a rule below."""
        lines = [
            break_lines(column.title, self._size, column_width - 2 * self._inset, Face.SEMIBOLD)
            for column, column_width in zip(columns, self._widths, strict=True)
        ]
        line_count = max((len(cell) for cell in lines), default=1)
        return self._build_strip(lines, 0, line_count, rule=BORDER, marks=HEADINGS)

    def build_row(self, cells: Sequence[str | tuple[TextLine, ...]]) -> list[Strip]:
        """Lay out one table row as a single strip, or as several if it is taller than a page."""
        lines = [
            break_lines(cell, self._size, column_width - 2 * self._inset) if isinstance(cell, str) else cell
            for cell, column_width in zip(cells, self._widths, strict=True)
        ]
        line_count = max((len(cell) for cell in lines), default=1)
        strips = []
        for start in range(0, max(line_count, 1), self._line_limit):
            end = min(line_count, start + self._line_limit)
            rule = HAIRLINE if end == line_count else ""
            strips.append(self._build_strip(lines, start, end, rule=rule, marks=CELLS))
        return strips

    def break_cell(self, index: int, heading: str, text: str) -> tuple[TextLine, ...]:
        """Wrap for a column a heading in bold and a text under it, either of which may be empty."""
        width = self._widths[index] - 2 * self._inset
        heading_lines = break_lines(heading, self._size, width, Face.SEMIBOLD) if heading else ()
        return (*heading_lines, *(break_lines(text, self._size, width) if text else ()))

    def add_grid(self, strip: Strip) -> Strip:
        """Return a copy of a row with rules around every cell."""
        edges = (*self._lefts, self._left + self._wide - _RULE)
        rules = [PlacedBox(left, 0.0, _RULE, strip.height, fill=BORDER) for left in edges]
        rules += [PlacedBox(self._left, top - _RULE, self._wide, _RULE, fill=BORDER) for top in (0.0, strip.height)]
        return strip._replace(boxes=(*strip.boxes, *rules))

    def _build_strip(
        self,
        lines: Sequence[tuple[TextLine, ...]],
        start: int,
        end: int,
        *,
        rule: str,
        marks: RowMarks,
    ) -> Strip:
        """Build the strip for text lines ``start`` to ``end`` of a row.

        For PDF tagging, the first cell opens a table row, and every cell is tagged, even an empty one.
        """
        height = (end - start) * self._pitch + 2 * self._padding
        texts = []
        for index, cell in enumerate(lines):
            mark = marks.for_column(index)
            for row, line in enumerate(cell[start:end] or ((),)):
                baseline = self._padding + row * self._pitch + self._pitch / 2 + self._size * 0.12
                texts.append(
                    PlacedText(self._compute_text_x(index, line), baseline, line, self._size, None if row else mark)
                )

        boxes = (PlacedBox(self._left, height - _RULE, self._wide, _RULE, fill=rule),) if rule else ()
        return Strip(height, tuple(texts), boxes=boxes)

    def _compute_text_x(self, index: int, line: TextLine) -> float:
        if self._aligns[index] is Align.LEFT:
            return self._lefts[index] + self._inset

        # The space that ends a wrapped line must not shift it.
        used = sum(measure_text(text.rstrip(" "), face, self._size) for face, text in line[-1:]) / MM
        used += sum(measure_text(text, face, self._size) for face, text in line[:-1]) / MM
        free = self._widths[index] - used
        return self._lefts[index] + (free - self._inset if self._aligns[index] is Align.RIGHT else free / 2)


def add_background(strip: Strip, *, left: float, wide: float, fill: str) -> Strip:
    """Return a copy of the strip with a coloured background."""
    return strip._replace(boxes=(PlacedBox(left, 0.0, wide, strip.height, fill=fill), *strip.boxes))
