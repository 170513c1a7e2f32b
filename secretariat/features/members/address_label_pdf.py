"""Write address labels on pre-cut sheets."""

from __future__ import annotations

from collections.abc import Iterable, Sized
from dataclasses import dataclass

from secretariat.core.i18n import _, document_language
from secretariat.core.progress import Progress
from secretariat.features.members.membership_card_pdf import draw_outlines
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.fonts import Face
from secretariat.pdf.label_sheet_geometry import LabelSheet, check_label_placement, get_label_sheet, locate_cell
from secretariat.pdf.logo import draw_demonstration_tag
from secretariat.pdf.styles import MM, PAGE_HEIGHT, PAGE_WIDTH, UNPRINTABLE_MARGIN
from secretariat.pdf.text_wrapping import fit_line
from secretariat.pdf.writer import NothingToPrintError, create_pdf

_INNER_MARGIN = 3.0
# Some glyphs overhang their position a little.
_PAGE_MARGIN = UNPRINTABLE_MARGIN + 0.3
_SIZE = 9.0
_PITCH = 4.1


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressLabel:
    """Hold the normalised lines of one address. The first is printed semi-bold."""

    lines: tuple[str, ...]


@document_language()
def write_labels(
    target: Target,
    labels: Iterable[AddressLabel],
    *,
    author: str,
    sheet: str = "L7160",
    start_cell: int = 1,
    offset_mm: tuple[float, float] = (0.0, 0.0),
    outlines: bool = False,
    is_demonstration: bool = False,
    progress: Progress | None = None,
    invariant: bool = False,
) -> int:
    """Write a PDF with one address label per cell from ``start_cell``, and return its page count.

    Lines are 9 pt, shrunk or condensed to fit but never truncated. Raises the same errors as ``write_cards``.
    """
    label_sheet = get_label_sheet(sheet)
    check_label_placement(label_sheet, start_cell, offset_mm)
    total = len(labels) if isinstance(labels, Sized) else 0
    with create_pdf(target, title=_("Address labels"), author=author, invariant=invariant) as pdf:
        canvas = pdf.new_canvas()
        current = 1
        count = 0
        if outlines:
            draw_outlines(canvas, label_sheet, offset_mm)
        for count, label in enumerate(labels, start=1):
            page, x, y = locate_cell(label_sheet, count, start_cell)
            if page != current:
                pdf.add_page(canvas)
                canvas = pdf.new_canvas()
                current = page
                if outlines:
                    draw_outlines(canvas, label_sheet, offset_mm)
            _draw_label(canvas, label_sheet, label, x, y, offset_mm, is_demonstration)
            if progress is not None:
                progress.update(count, total)
        if not count:
            raise NothingToPrintError
        pdf.add_page(canvas)
        return pdf.page_count


def _draw_label(
    canvas: PdfCanvas,
    sheet: LabelSheet,
    label: AddressLabel,
    x: float,
    y: float,
    offset_mm: tuple[float, float],
    is_demonstration: bool,
) -> None:
    lines = [line for line in label.lines if line.strip()]
    if not lines:
        return

    # On edge-to-edge sheets, the outer labels extend beyond what a printer can reach.
    inner = min(_INNER_MARGIN, sheet.height / 8)
    left = max(x + inner, _PAGE_MARGIN) + offset_mm[0]
    right = min(x + sheet.width - inner, PAGE_WIDTH - _PAGE_MARGIN) + offset_mm[0]
    top = max(y + inner, _PAGE_MARGIN) + offset_mm[1]
    bottom = min(y + sheet.height - inner, PAGE_HEIGHT - _PAGE_MARGIN) + offset_mm[1]

    pitch = min(_PITCH, (bottom - top) / len(lines))
    size = min(_SIZE, pitch * MM * 0.85)
    first = (top + bottom - pitch * len(lines)) / 2 + pitch / 2 + size * 0.12
    for rank, text in enumerate(lines):
        face = Face.REGULAR if rank else Face.SEMIBOLD
        fitted = fit_line(text, face, (size, size * 0.89), right - left)
        canvas.tag(PARAGRAPH)
        canvas.draw_spans(left, first + rank * pitch, fitted.lines[0], size=fitted.size, scale=fitted.scale)
    if is_demonstration:
        draw_demonstration_tag(canvas, x=right, y=max(y + 0.8, _PAGE_MARGIN) + offset_mm[1], size=3.4, align="right")
