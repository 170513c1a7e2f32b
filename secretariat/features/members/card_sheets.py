"""Fill pre-cut sheets with cards or badges, and draw their cut marks and outlines.

Lengths are in millimetres, from the top left corner of the page. Line weights are in points.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sized
from itertools import pairwise
from typing import TypeVar

from secretariat.core.progress import Progress
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.label_sheet_geometry import LabelSheet, locate_cell
from secretariat.pdf.styles import HAIRLINE, MARK, PAGE_HEIGHT, PAGE_WIDTH
from secretariat.pdf.writer import MAX_FULLY_TAGGED, NothingToPrintError, PdfWriter

T = TypeVar("T")

CARD_PADDING = 5.0
QR_SIDE = 16.0
CORNER_RADIUS = 3.18
LINE_WEIGHT = 0.4
_MARK_LENGTH = 6.0
_MIN_MARK_LENGTH = 1.5
_MARK_GAP = 3.0  # between the cards and a mark in the page margin
_MIN_MARKED_GUTTER = 4.0


def fill_card_sheets(
    pdf: PdfWriter,
    label_sheet: LabelSheet,
    cards: Iterable[T],
    make_painter: Callable[[], Callable[[PdfCanvas, T, float, float], None]],
    *,
    start_cell: int,
    offset_mm: tuple[float, float],
    outlines: bool,
    progress: Progress | None,
    add_sheet: Callable[[PdfCanvas, int], None] | None = None,
) -> int:
    """Draw each card in its cell, add cut marks, and return the page count.

    Raises ``NothingToPrintError`` without cards.

    Args:
        make_painter: Returns a function that draws a card from its top left corner (mm). Called again when the PDF
            switches to brief tagging.
        add_sheet: Adds a finished sheet to the PDF instead, given its number from 1, for cards that have a back.
    """
    total = len(cards) if isinstance(cards, Sized) else 0  # ``Progress`` takes 0 for an unknown total
    offset_x, offset_y = offset_mm
    draw = make_painter()

    # The marks are the same on every page, so they are stored once.
    marks_canvas = pdf.new_canvas()
    draw_cut_marks(marks_canvas, label_sheet, offset_mm)
    if outlines:
        draw_outlines(marks_canvas, label_sheet, offset_mm)
    marks = pdf.share(marks_canvas)

    def finish_sheet(canvas: PdfCanvas, number: int) -> None:
        canvas.draw_shared(marks, is_under=True)
        if add_sheet is None:
            pdf.add_page(canvas)
        else:
            add_sheet(canvas, number)

    canvas = pdf.new_canvas()
    current_page = 1
    count = 0
    for count, card in enumerate(cards, start=1):
        page, x, y = locate_cell(label_sheet, count, start_cell)
        if page != current_page:
            finish_sheet(canvas, current_page)
            pdf.end_section()
            if page == MAX_FULLY_TAGGED:  # a file this long is meant for printing, and brief tagging is faster
                pdf.is_brief = True
                draw = make_painter()
            canvas = pdf.new_canvas()
            current_page = page

        draw(canvas, card, x + offset_x, y + offset_y)
        if progress is not None:
            progress.update(count, total)

    if not count:
        raise NothingToPrintError
    finish_sheet(canvas, current_page)
    return pdf.page_count


def draw_outlines(canvas: PdfCanvas, sheet: LabelSheet, offset_mm: tuple[float, float]) -> None:
    """Draw the border of every cell of a label sheet."""
    offset_x, offset_y = offset_mm
    radius = CORNER_RADIUS if sheet.is_cards else 0
    for cell in range(1, sheet.cell_count + 1):
        _page, x, y = locate_cell(sheet, cell)
        canvas.draw_rect(
            x + offset_x, y + offset_y, sheet.width, sheet.height, radius=radius, stroke=HAIRLINE, weight=LINE_WEIGHT
        )


def draw_cut_marks(canvas: PdfCanvas, sheet: LabelSheet, offset_mm: tuple[float, float]) -> None:
    """Draw short marks along the cutting lines, outside the cells."""
    offset_x, offset_y = offset_mm
    lefts = [sheet.x0 + offset_x + column * sheet.dx for column in range(sheet.columns)]
    tops = [sheet.y0 + offset_y + row * sheet.dy for row in range(sheet.rows)]
    cut_xs = sorted({edge for left in lefts for edge in (left, left + sheet.width)})
    cut_ys = sorted({round(edge, 4) for top in tops for edge in (top, top + sheet.height)})

    # Horizontal marks go in the side margins, and in the gutters that are wide enough.
    spans = _find_margin_marks(0.0, lefts[0]) + _find_margin_marks(lefts[-1] + sheet.width, PAGE_WIDTH)
    for left, next_left in pairwise(lefts):
        gutter = next_left - left - sheet.width
        if gutter >= _MIN_MARKED_GUTTER:
            middle = next_left - gutter / 2
            half = min(_MARK_LENGTH, gutter - 2) / 2
            spans.append((middle - half, middle + half))
    for start, end in spans:
        for y in cut_ys:
            canvas.draw_rule(start, y, end, y, stroke=MARK, weight=LINE_WEIGHT)

    # Vertical marks go in the top and bottom margins.
    for start, end in _find_margin_marks(0.0, tops[0]) + _find_margin_marks(tops[-1] + sheet.height, PAGE_HEIGHT):
        for x in cut_xs:
            canvas.draw_rule(x, start, x, end, stroke=MARK, weight=LINE_WEIGHT)


def _find_margin_marks(start: float, end: float) -> list[tuple[float, float]]:
    """Return the (start, end) of the cut mark that fits in a page margin; an empty list for a narrow margin."""
    length = min(_MARK_LENGTH, end - start - _MARK_GAP - 2)
    if length < _MIN_MARK_LENGTH:
        return []

    is_before_cards = start <= 0
    if is_before_cards:
        return [(end - _MARK_GAP - length, end - _MARK_GAP)]
    return [(start + _MARK_GAP, start + _MARK_GAP + length)]
