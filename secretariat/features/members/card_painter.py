"""Draw a member's card: the shared design, then her photograph, her details and the check-in QR code.

Lengths are in millimetres, from the top left corner of the page or the card. Font sizes are in points.
"""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.features.association.rows import CardDesign
from secretariat.features.members.card_content import CardIssuer, MembershipCard
from secretariat.features.members.card_designs import PANEL_MARGIN, PANEL_RADIUS, CardLayout, draw_fitted
from secretariat.features.members.card_sheets import CARD_PADDING, QR_SIDE
from secretariat.pdf.accessibility_tags import PARAGRAPH, StructureMark, picture_mark
from secretariat.pdf.canvas import PdfCanvas, SharedDrawing
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.image_sanitizing import PORTRAIT_SIZE
from secretariat.pdf.label_sheet_geometry import LabelSheet
from secretariat.pdf.logo import draw_demonstration_tag
from secretariat.pdf.qr import QUIET_MODULES, qr_code
from secretariat.pdf.styles import MM, PAGE_HEIGHT, WHITE
from secretariat.pdf.text_wrapping import FittedText, fit_line, fit_lines, text_fits
from secretariat.pdf.writer import PdfWriter

_PHOTO_GAP = 2.5
_PHOTO_HEIGHT = 22.5
_PHOTO_RATIO = PORTRAIT_SIZE[0] / PORTRAIT_SIZE[1]
_DETAIL_PITCH = 3.0
_SMALL_SIZES = (7.0, 6.0, 5.0)
_NAME_LEADING = 0.42  # mm for each point of the font size
_PANEL_PADDING = CARD_PADDING - PANEL_MARGIN
_DEMONSTRATION_TAG_WIDTH = 16.0


class CardPainter:
    """Draw cards for one sheet format, sharing the design among all cards of a year."""

    def __init__(self, pdf: PdfWriter, issuer: CardIssuer, sheet: LabelSheet) -> None:
        self._pdf = pdf
        self._issuer = issuer
        self._layout = CardLayout(pdf, issuer, sheet)
        self._right = self._layout.right
        self._bottom = self._layout.bottom
        self._is_compact = self._layout.is_compact
        self._has_panel = issuer.style.design is CardDesign.PICTURE
        self._fronts: dict[str, SharedDrawing] = {}  # by year label
        self._code_marks: dict[tuple[float, float], StructureMark] = {}  # by position on the page
        self._number_label = _("Member no.") + " "

    def draw_card(self, canvas: PdfCanvas, card: MembershipCard, x: float, y: float) -> None:
        """Draw a card whose top left corner is at (x, y)."""
        if card.year_label not in self._fronts:
            self._fronts[card.year_label] = self._layout.build_front(card.year_label)
        canvas.draw_shared(self._fronts[card.year_label], dx=x, dy=y, is_under=True)

        # The texts keep out of the blank zone that a scanner needs around the code.
        code = qr_code(card.token) if self._issuer.style.has_code else None
        code_room = QR_SIDE + QR_SIDE / code.size * QUIET_MODULES if code else 0.0
        width_beside_code = self._right - code_room - CARD_PADDING
        top_of_code = self._bottom - code_room

        if self._is_compact:
            if self._has_panel:
                self._draw_panel(canvas, x, y, 13.6, self._right - CARD_PADDING)
            indent = self._draw_photo(canvas, card, x, y, 13.5, self._bottom - 4.0)
            self._draw_compact(canvas, card, x + CARD_PADDING + indent, y, width_beside_code - indent)
            self._draw_validity(canvas, card, x + CARD_PADDING, y, width_beside_code)
        elif self._has_panel:
            self._draw_on_panel(canvas, card, x, y, width_beside_code)
        else:
            indent = self._draw_photo(canvas, card, x, y, 19.0, self._bottom - 4.0)
            self._draw_full(canvas, card, x + CARD_PADDING + indent, y, indent, width_beside_code - indent, top_of_code)
            self._draw_validity(canvas, card, x + CARD_PADDING, y, width_beside_code)

        if self._issuer.is_demonstration:
            self._draw_demonstration_tag(canvas, x, y, width_beside_code)
        if code:
            left = x + self._right - QR_SIDE
            top = y + self._bottom - QR_SIDE
            canvas.tag(self._get_code_mark(left, top))
            canvas.add_operators(code.operators(left, top, QR_SIDE, PAGE_HEIGHT), is_read=True)

    def _get_code_mark(self, left: float, top: float) -> StructureMark:
        """Return the accessibility tag of a QR code, which the cards at the same place on every page share."""
        if (left, top) not in self._code_marks:
            alt_text = _("QR code of this card")
            self._code_marks[left, top] = picture_mark(alt_text, left, PAGE_HEIGHT - top - QR_SIDE, QR_SIDE)
        return self._code_marks[left, top]

    def _draw_photo(
        self, canvas: PdfCanvas, card: MembershipCard, x: float, y: float, top: float, bottom: float
    ) -> float:
        """Draw the photograph, if there is one, and return the width that it takes from the texts."""
        if card.photo is None:
            return 0.0

        height = min(_PHOTO_HEIGHT, bottom - top)
        width = height * _PHOTO_RATIO
        name = self._pdf.add_image(card.photo).name
        canvas.draw_image(name, x + CARD_PADDING, y + top, width, height, alternative=_("Photo"))
        return width + _PHOTO_GAP

    def _draw_full(
        self,
        canvas: PdfCanvas,
        card: MembershipCard,
        x: float,
        y: float,
        indent: float,
        width_beside_code: float,
        top_of_code: float,
    ) -> None:
        """Draw the texts of a card of the usual height. ``indent`` is the width that the photograph takes."""
        full_width = self._right - CARD_PADDING - indent
        canvas.tag(PARAGRAPH)
        if text_fits(card.name, Face.BOLD, 11.5, full_width):
            canvas.draw_text(x, y + 22.6, card.name + " ", face=Face.BOLD, size=11.5)
            baseline = 27.0
        else:
            name = fit_lines(card.name, Face.BOLD, 8.0 if card.details else 9.5, 6.0, full_width, 2)
            top, gap = (20.6, 3.2) if card.details else (22.2, 4.6)
            baseline = self._draw_name(canvas, name, x, y + top) - y + gap

        label_y = y + self._bottom - 9.6
        lines = _list_detail_lines(card)
        pitch = _fit_pitch(len(lines), label_y - 2.8 - y - baseline)
        sizes = _select_sizes(pitch) if card.details else (9.0, 8.0, 7.0, 6.0)
        for text in lines:
            available = full_width if baseline + 1.0 < top_of_code else width_beside_code
            draw_fitted(canvas, x, y + baseline, fit_line(text, Face.REGULAR, sizes, available))
            baseline += pitch

        # The number and the group stand side by side, each under its label.
        value_y = label_y + 4.0
        number = fit_line(card.number, Face.SEMIBOLD, (9.0, 8.0, 7.0), width_beside_code - 8)
        canvas.draw_text(x, label_y, self._number_label, size=5.8)
        draw_fitted(canvas, x, value_y, number)

        if card.group:
            number_width = measure_text(card.number, Face.SEMIBOLD, number.size) / MM * number.scale
            group_x = max(15.0 if indent else 19.0, number_width + 4)
            available = width_beside_code - group_x
            draw_fitted(canvas, x + group_x, label_y, fit_line(card.group_label, Face.REGULAR, (5.8,), available))
            draw_fitted(
                canvas, x + group_x, value_y, fit_line(card.group, Face.SEMIBOLD, (8.0, *_SMALL_SIZES), available)
            )

    def _draw_compact(self, canvas: PdfCanvas, card: MembershipCard, x: float, y: float, available: float) -> None:
        """Draw the texts of a low card, with the number and the group on one line."""
        size, top, gap = (8.0, 15.5, 3.0) if card.details else (9.0, 17.6, 3.6)
        canvas.tag(PARAGRAPH)
        baseline = self._draw_name(canvas, fit_lines(card.name, Face.BOLD, size, 6.0, available, 2), x, y + top) + gap

        number_y = y + self._bottom - 3.6
        lines = _list_detail_lines(card)
        pitch = _fit_pitch(len(lines), number_y - 2.4 - baseline)
        for text in lines:
            draw_fitted(canvas, x, baseline, fit_line(text, Face.REGULAR, _select_sizes(pitch), available))
            baseline += pitch
        draw_fitted(canvas, x, number_y, fit_line(_format_number(card), Face.SEMIBOLD, _SMALL_SIZES, available))

    def _draw_on_panel(self, canvas: PdfCanvas, card: MembershipCard, x: float, y: float, width: float) -> None:
        """Draw the photograph and the texts on a white panel that hides as little of the picture as it can."""
        photo_width = _PHOTO_HEIGHT * _PHOTO_RATIO
        indent = photo_width + _PHOTO_GAP if card.photo else 0.0
        available = width - indent
        size = 11.5 if text_fits(card.name, Face.BOLD, 11.5, available) else 9.5
        name = fit_lines(card.name, Face.BOLD, size, 6.0, available, 2)
        lines = _list_detail_lines(card)

        number_y = self._bottom - 4.0
        name_height = len(name.lines) * name.size * _NAME_LEADING
        top = number_y - 3.4 - len(lines) * _DETAIL_PITCH - name_height
        if self._issuer.style.has_code:
            top = min(top, self._bottom - QR_SIDE)
        self._draw_panel(canvas, x, y, top, self._right - CARD_PADDING)
        if card.photo:
            photo_top = self._bottom - _PHOTO_HEIGHT
            self._draw_panel(canvas, x, y, photo_top, photo_width)
            self._draw_photo(canvas, card, x, y, photo_top, self._bottom)

        left = x + CARD_PADDING + indent
        canvas.tag(PARAGRAPH)
        baseline = self._draw_name(canvas, name, left, y + top + name.size * 0.3) + 3.8
        for text in lines:
            draw_fitted(canvas, left, baseline, fit_line(text, Face.REGULAR, _SMALL_SIZES, available))
            baseline += _DETAIL_PITCH
        number = fit_line(self._number_label + _format_number(card), Face.SEMIBOLD, _SMALL_SIZES, available)
        draw_fitted(canvas, left, y + number_y, number)
        self._draw_validity(canvas, card, left, y, available)

    def _draw_panel(self, canvas: PdfCanvas, x: float, y: float, top: float, width: float) -> None:
        """Draw a white panel around what is printed from the left margin, between ``top`` and the bottom margin."""
        height = self._bottom - top + 2 * _PANEL_PADDING
        canvas.draw_rect(
            x + PANEL_MARGIN,
            y + top - _PANEL_PADDING,
            width + 2 * _PANEL_PADDING,
            height,
            radius=PANEL_RADIUS,
            fill=WHITE,
        )

    @staticmethod
    def _draw_name(canvas: PdfCanvas, name: FittedText, x: float, y: float) -> float:
        """Draw the member's name on one or two lines, and return the last baseline."""
        for rank, line in enumerate(name.lines):
            if rank > 0:
                y += name.size * _NAME_LEADING
            canvas.draw_spans(x, y, line, size=name.size)
        canvas.tag(PARAGRAPH)
        return y

    def _draw_validity(self, canvas: PdfCanvas, card: MembershipCard, x: float, y: float, available: float) -> None:
        sizes = (6.0, 5.5, 5.0) if self._is_compact else (6.5, 6.0, 5.5)
        draw_fitted(canvas, x, y + self._bottom - 0.6, fit_line(card.valid_until_text, Face.REGULAR, sizes, available))

    def _draw_demonstration_tag(self, canvas: PdfCanvas, x: float, y: float, width_beside_code: float) -> None:
        right = CARD_PADDING + width_beside_code
        top = self._bottom - 2.6
        if self._has_panel and not self._is_compact:  # the panel has no room left
            right = self._right + _PANEL_PADDING - 0.6
            top = 13.6
            left = x + right - _DEMONSTRATION_TAG_WIDTH + 0.6
            canvas.draw_rect(left, y + top - 0.6, _DEMONSTRATION_TAG_WIDTH, 3.6, radius=0.9, fill=WHITE)
        draw_demonstration_tag(canvas, x=x + right, y=y + top, size=4.0, align="right")


def _list_detail_lines(card: MembershipCard) -> list[str]:
    return [text for text in (card.holder, *card.details) if text]


def _format_number(card: MembershipCard) -> str:
    return f"{card.number} · {card.group}" if card.group else card.number


def _fit_pitch(line_count: int, room: float) -> float:
    """Return the distance between lines whose first and last baselines are at most ``room`` apart."""
    return min(_DETAIL_PITCH, room / (line_count - 1)) if line_count > 1 else _DETAIL_PITCH


def _select_sizes(pitch: float) -> tuple[float, ...]:
    """Return the font sizes of details that do not touch at a pitch."""
    return _SMALL_SIZES if pitch > 2.6 else _SMALL_SIZES[-1:]
