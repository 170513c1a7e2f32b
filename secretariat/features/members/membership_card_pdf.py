"""Write membership cards on sheets, with their backs, or one card alone.

Lengths are in millimetres, from the top left corner of the page. Font sizes are in points.
"""

from __future__ import annotations

import io
from collections import defaultdict
from collections.abc import Iterable, Sized
from dataclasses import replace

from secretariat.core.i18n import _, document_language
from secretariat.core.progress import Progress
from secretariat.features.association.rows import CardDesign
from secretariat.features.members.card_content import CardIssuer, CardSides, MembershipCard
from secretariat.features.members.card_designs import CardLayout
from secretariat.features.members.card_painter import CardPainter
from secretariat.features.members.card_sheets import CORNER_RADIUS, LINE_WEIGHT, fill_card_sheets
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.canvas import HEADER_ARTIFACT, PdfCanvas
from secretariat.pdf.label_sheet_geometry import LabelSheet, check_label_placement, get_label_sheet, locate_cell
from secretariat.pdf.styles import HAIRLINE, MARK, PAGE_WIDTH
from secretariat.pdf.writer import NothingToPrintError, PdfWriter, create_pdf

DEFAULT_CARD_SHEET = "C32011"
_SINGLE_CARD_TOP = 30.0
_HINT_SIZE = 9.0
_HINT_GAP = 9.0  # from the bottom of a single card to the baseline of the hint
_SHEET_LABEL_X = 30.0  # between two cut marks
_SHEET_LABEL_BASELINE = 9.6


@document_language()
def write_cards(
    target: Target,
    issuer: CardIssuer,
    cards: Iterable[MembershipCard],
    *,
    sheet: str = DEFAULT_CARD_SHEET,
    start_cell: int = 1,
    offset_mm: tuple[float, float] = (0.0, 0.0),
    outlines: bool = False,
    sides: CardSides = CardSides.BOTH,
    progress: Progress | None = None,
    invariant: bool = False,
) -> int:
    """Write a PDF with one membership card per cell, row by row, and return its page count.

    Raises ``UserError`` for an unknown sheet, a bad start cell or offset, or no cards, and ``PdfWriteError``.

    Args:
        start_cell: First cell to use, from 1.
        offset_mm: Printer correction (right, down), within ±5 mm.
        outlines: Draw the cell borders, for a test on plain paper.
        sides: Ignored for cards without a back.
    """
    label_sheet = get_label_sheet(sheet)
    check_label_placement(label_sheet, start_cell, offset_mm)

    with create_pdf(target, title=_("Membership cards"), author=issuer.name, invariant=invariant) as pdf:
        backs = None
        if issuer.style.back_text:
            cards = cards if isinstance(cards, Sized) else list(cards)
            backs = _CardBacks(pdf, issuer, label_sheet, sides, offset_mm, outlines=outlines)
            backs.place(len(cards), start_cell)
            if sides is CardSides.BACKS:
                return backs.add_all_backs()
            if sides is CardSides.BOTH:
                pdf.ask_for_two_sides()

        return fill_card_sheets(
            pdf,
            label_sheet,
            cards,
            lambda: CardPainter(pdf, issuer, label_sheet).draw_card,
            start_cell=start_cell,
            offset_mm=offset_mm,
            outlines=outlines,
            progress=progress,
            add_sheet=backs.add_sheet if backs else None,
        )


class _CardBacks:
    """The backs of a batch of cards, on sheets that are turned like the page of a book. Sheets count from 1."""

    def __init__(
        self,
        pdf: PdfWriter,
        issuer: CardIssuer,
        sheet: LabelSheet,
        sides: CardSides,
        offset_mm: tuple[float, float],
        *,
        outlines: bool,
    ) -> None:
        self._pdf = pdf
        self._sheet = sheet
        self._sides = sides
        self._offset_mm = offset_mm
        self._outlines = outlines
        self._back = CardLayout(pdf, issuer, sheet).build_back()
        self._corners: defaultdict[int, list[tuple[float, float]]] = defaultdict(list)  # by sheet

    def place(self, card_count: int, start_cell: int) -> None:
        """Mirror the cells of the fronts. The correction is not mirrored: a printer shifts both sides the same way."""
        offset_x, offset_y = self._offset_mm
        for number in range(1, card_count + 1):
            page, x, y = locate_cell(self._sheet, number, start_cell)
            self._corners[page].append((PAGE_WIDTH - x - self._sheet.width + offset_x, y + offset_y))

    def add_sheet(self, front: PdfCanvas, number: int) -> None:
        """Add the front of a sheet, followed by its back for a two-sided printer."""
        _label_sheet(front, _("Top of sheet {number}, front", number=number))
        self._pdf.add_page(front)
        if self._sides is CardSides.BOTH:
            self._pdf.add_page(self._draw_backs(number), may_be_back=True)

    def add_all_backs(self) -> int:
        """Add the backs alone, in the order of the fronts, and return the page count."""
        if not self._corners:
            raise NothingToPrintError
        for number in self._corners:
            self._pdf.add_page(self._draw_backs(number))
            self._pdf.end_section()
        return self._pdf.page_count

    def _draw_backs(self, number: int) -> PdfCanvas:
        canvas = self._pdf.new_canvas()
        for x, y in self._corners[number]:
            canvas.draw_shared(self._back, dx=x, dy=y, is_under=True)
            if self._outlines:
                _draw_outline(canvas, self._sheet, x, y, HAIRLINE)
        _label_sheet(canvas, _("Top of sheet {number}, back", number=number))
        return canvas


def _label_sheet(canvas: PdfCanvas, text: str) -> None:
    """Write in the top margin what helps to put a sheet back in the printer."""
    with canvas.artifact(HEADER_ARTIFACT):
        canvas.draw_text(_SHEET_LABEL_X, _SHEET_LABEL_BASELINE, text, size=6.5)


def _draw_outline(
    canvas: PdfCanvas, sheet: LabelSheet, x: float, y: float, stroke: str, radius: float = CORNER_RADIUS
) -> None:
    canvas.draw_rect(x, y, sheet.width, sheet.height, radius=radius, stroke=stroke, weight=LINE_WEIGHT)


def _remove_gutters(sheet: LabelSheet) -> LabelSheet:
    """Return the format of a card that is cut by hand, around which no colour must run."""
    return replace(sheet, dx=sheet.width, dy=sheet.height)


def write_card(target: Target, issuer: CardIssuer, card: MembershipCard) -> None:
    """Write a PDF with a single card, to print at home or show on a phone. Its back is beside it, to be folded.

    Raises ``PdfWriteError``.
    """
    sheet = _remove_gutters(get_label_sheet(DEFAULT_CARD_SHEET))
    has_back = bool(issuer.style.back_text)
    x = PAGE_WIDTH / 2 - (sheet.width if has_back else sheet.width / 2)
    y = _SINGLE_CARD_TOP
    radius = CORNER_RADIUS if issuer.style.design is CardDesign.PLAIN else 0.0

    with create_pdf(target, title=_("Membership card"), author=issuer.name) as pdf:
        canvas = pdf.new_canvas()
        _draw_outline(canvas, sheet, x, y, MARK, radius)
        CardPainter(pdf, issuer, sheet).draw_card(canvas, card, x, y)
        hint = _("Cut out this card, or show it on your phone at the entrance.")
        if has_back:
            _draw_outline(canvas, sheet, x + sheet.width, y, MARK, radius)
            canvas.draw_shared(CardLayout(pdf, issuer, sheet).build_back(), dx=x + sheet.width, dy=y)
            hint = _("Cut out this card and fold it in two, or show it on your phone at the entrance.")

        canvas.tag(PARAGRAPH)
        canvas.draw_text(PAGE_WIDTH / 2, y + sheet.height + _HINT_GAP, hint, size=_HINT_SIZE, align="center")
        pdf.add_page(canvas)


@document_language()
def build_design_samples(issuer: CardIssuer, card: MembershipCard, sheet: LabelSheet) -> bytes:
    """Return a PDF page with a card in each ``CardDesign`` and then its back, one under the other from the corner."""
    sheet = _remove_gutters(sheet)
    file = io.BytesIO()
    with create_pdf(file, title=_("Membership card"), author=issuer.name) as pdf:
        canvas = pdf.new_canvas()
        for rank, design in enumerate(CardDesign):
            sample_issuer = replace(issuer, style=replace(issuer.style, design=design))
            CardPainter(pdf, sample_issuer, sheet).draw_card(canvas, card, 0.0, rank * sheet.height)
        canvas.draw_shared(CardLayout(pdf, issuer, sheet).build_back(), dy=len(CardDesign) * sheet.height)
        pdf.add_page(canvas)
    return file.getvalue()
