"""Draw what the cards of a season share: the design's background, the header, the free line and the back.

Lengths are in millimetres, from the top left corner of the card. Font sizes and line weights are in points.
"""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.features.association.rows import CardDesign
from secretariat.features.members.card_content import CardIssuer
from secretariat.features.members.card_sheets import CARD_PADDING
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.canvas import PdfCanvas, SharedDrawing
from secretariat.pdf.colours import LINE_CONTRAST, choose_fill_colours, darken
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.label_sheet_geometry import LabelSheet
from secretariat.pdf.logo import draw_emblem
from secretariat.pdf.styles import HAIRLINE, INK, MM, WHITE
from secretariat.pdf.text_wrapping import FittedText, break_lines, fit_line, fit_lines, text_fits
from secretariat.pdf.writer import PdfWriter

PANEL_MARGIN = 2.6  # between a white panel and the edge of a card that has a picture
PANEL_RADIUS = 1.8
_MAX_BLEED = 1.5
_MIN_FULL_BOTTOM = 44.3  # with less room, cards get the compact layout
_CHIP_PADDING = 1.2
_LINE_SIZES = (6.5, 6.0, 5.5)
_BACK_SIZES = (9.0, 8.5, 8.0, 7.5, 7.0, 6.5, 6.0, 5.5, 5.0)
_BACK_LEADING = 0.46  # mm for each point of the font size


def draw_fitted(
    canvas: PdfCanvas, x: float, y: float, text: FittedText, *, fill: str = INK, align: str = "left"
) -> None:
    """Draw a line from ``fit_line``. A card's texts are tagged as one paragraph, so each gets a trailing space."""
    ((face, content),) = text.lines[0]
    canvas.draw_spans(x, y, ((face, content + " "),), size=text.size, scale=text.scale, fill=fill, align=align)


class CardLayout:
    """The shared drawings of cards of one size. ``right`` and ``bottom`` bound the room left for a member's texts."""

    def __init__(self, pdf: PdfWriter, issuer: CardIssuer, sheet: LabelSheet) -> None:
        self._pdf = pdf
        self._issuer = issuer
        self._sheet = sheet
        self._design = issuer.style.design
        self._fill, self._ink = choose_fill_colours(issuer.accent)

        # Colour runs into the gutters, so that a sheet that is fed a little askew shows no white edge.
        self._bleed_x = min(_MAX_BLEED, (sheet.dx - sheet.width) / 2)
        self._bleed_y = min(_MAX_BLEED, (sheet.dy - sheet.height) / 2)

        self.right = sheet.width - CARD_PADDING
        self.bottom = sheet.height - CARD_PADDING
        if issuer.style.line:
            self.bottom -= 3.9 if self._design is CardDesign.PICTURE else 2.6
        self.is_compact = self.bottom < _MIN_FULL_BOTTOM
        self._emblem_side = 6.0 if self.is_compact else 8.0

    def build_front(self, year_label: str) -> SharedDrawing:
        """Draw the background, the association on the left, the year on the right, and the free line."""
        canvas = self._pdf.new_canvas()
        if self._design is CardDesign.BAND:
            self._draw_band_design(canvas, year_label)
        elif self._design is CardDesign.PICTURE:
            self._draw_picture_design(canvas, year_label)
        else:
            self._draw_plain_design(canvas, year_label)
        return self._pdf.share(canvas)

    def _draw_plain_design(self, canvas: PdfCanvas, year_label: str) -> None:
        self._draw_header(canvas, year_label, CARD_PADDING, INK)
        if not self.is_compact:
            self._draw_rule(canvas, CARD_PADDING + 0.25, self.right - 0.25, 16.3)
        self._draw_line(canvas, self._sheet.height - 3.4, INK, "left")

    def _draw_band_design(self, canvas: PdfCanvas, year_label: str) -> None:
        top = 3.0 if self.is_compact else 4.0
        left = -self._bleed_x
        width = self._sheet.width + 2 * self._bleed_x
        canvas.draw_rect(
            left, -self._bleed_y, width, self._emblem_side + 2 * top - 0.5 + self._bleed_y, fill=self._fill
        )

        # On a sheet without gutters, this strip also hides a shift of the next card's band.
        strip = 5.3 if self._issuer.style.line else 1.8
        canvas.draw_rect(left, self._sheet.height - strip, width, strip + self._bleed_y, fill=self._fill)
        self._draw_header(canvas, year_label, top, self._ink)
        self._draw_line(canvas, self._sheet.height - 2.2, self._ink, "center")

    def _draw_picture_design(self, canvas: PdfCanvas, year_label: str) -> None:
        """Draw the picture, and over it the header on plain shapes: no colour of text is readable on every picture."""
        self._draw_picture(canvas)
        side = self._emblem_side - 1.0
        top = PANEL_MARGIN + _CHIP_PADDING
        height = side + 2 * _CHIP_PADDING
        edge = self._sheet.width - PANEL_MARGIN
        year_left = self.right - self._measure_year(year_label) - (edge - self.right)

        # The white shape is as wide as what it holds, which is known only once that is drawn.
        left = PANEL_MARGIN + _CHIP_PADDING
        name_left = left + self._draw_emblem(self._pdf.new_canvas(), left, top, side) + 1.6
        name = self._fit_name(year_left - 3.4 - name_left, 8.0)
        name_width = max(sum(measure_text(text, face, name.size) for face, text in line) for line in name.lines) / MM
        chip_width = name_left + name_width + 2.0 - PANEL_MARGIN
        canvas.draw_rect(PANEL_MARGIN, PANEL_MARGIN, chip_width, height, radius=PANEL_RADIUS, fill=WHITE)
        self._draw_emblem(canvas, left, top, side)
        self._draw_centred_name(canvas, name_left, top + side / 2, name, INK)

        canvas.draw_rect(year_left, PANEL_MARGIN, edge - year_left, height, radius=PANEL_RADIUS, fill=self._fill)
        self._draw_year(canvas, year_label, top - 0.6 if self.is_compact else top, self._ink)

        if self._issuer.style.line:  # each member's panel ends on this one
            panel_top = self.bottom - PANEL_RADIUS
            panel_height = self._sheet.height - PANEL_MARGIN - panel_top
            canvas.draw_rect(
                PANEL_MARGIN, panel_top, edge - PANEL_MARGIN, panel_height, radius=PANEL_RADIUS, fill=WHITE
            )
        self._draw_line(canvas, self._sheet.height - 4.2, INK, "left")

    def _draw_picture(self, canvas: PdfCanvas) -> None:
        """Cover the card with the middle of the picture, without stretching it; with grey if there is none yet."""
        left = -self._bleed_x
        top = -self._bleed_y
        width = self._sheet.width + 2 * self._bleed_x
        height = self._sheet.height + 2 * self._bleed_y
        if self._issuer.style.picture is None:
            canvas.draw_rect(left, top, width, height, fill=HAIRLINE)
        else:
            picture = self._pdf.add_image(self._issuer.style.picture)
            canvas.draw_cropped_image(picture.name, picture.width / picture.height, left, top, width, height)

    def _draw_header(self, canvas: PdfCanvas, year_label: str, top: float, ink: str) -> None:
        """Draw the emblem, the name and tagline or, if the name is long, the name alone on two lines, and the year."""
        issuer = self._issuer
        is_band = self._design is CardDesign.BAND
        left = CARD_PADDING + self._draw_emblem(canvas, CARD_PADDING, top, self._emblem_side) + 2.0
        available = self.right - self._measure_year(year_label) - 2.5 - left

        name = self._fit_name(available, 9.5 if is_band else 8.5)
        if issuer.tagline and len(name.lines) == 1 and not self.is_compact:
            canvas.tag(PARAGRAPH)
            draw_fitted(canvas, left, top + 3.4, name, fill=ink)
            tagline = fit_line(issuer.tagline, Face.REGULAR, (5.8, 5.4, 5.0), available)
            draw_fitted(canvas, left, top + 7.0, tagline, fill=ink)
        else:
            self._draw_centred_name(canvas, left, top + self._emblem_side / 2, name, ink)
        self._draw_year(canvas, year_label, top, ink)

    def _draw_emblem(self, canvas: PdfCanvas, x: float, y: float, side: float) -> float:
        issuer = self._issuer
        return draw_emblem(
            self._pdf,
            canvas,
            name=issuer.name,
            logo=issuer.logo,
            accent=issuer.accent,
            x=x,
            y=y,
            side=side,
            is_on_accent=self._design is CardDesign.BAND,
        )

    def _fit_name(self, available: float, size: float) -> FittedText:
        name = self._issuer.name
        if text_fits(name, Face.SEMIBOLD, 7.0, available):
            return fit_line(name, Face.SEMIBOLD, (size, 8.0, 7.5, 7.0), available)
        return fit_lines(name, Face.SEMIBOLD, 7.0, 4.0, available, 2)

    @staticmethod
    def _draw_centred_name(canvas: PdfCanvas, x: float, middle: float, name: FittedText, ink: str) -> None:
        pitch = name.size * 0.43
        first = middle + name.size * 0.128 - pitch * (len(name.lines) - 1) / 2
        canvas.tag(PARAGRAPH)
        for rank, line in enumerate(name.lines):
            canvas.draw_spans(x, first + rank * pitch, line, size=name.size, fill=ink)

    def _get_year_sizes(self) -> tuple[float, float]:
        """Return the font sizes of the year and of the label under it."""
        return (9.0, 5.0) if self.is_compact else (11.5, 5.8)

    def _measure_year(self, year_label: str) -> float:
        year_size, label_size = self._get_year_sizes()
        label_width = measure_text(_("Membership card"), Face.REGULAR, label_size)
        return max(measure_text(year_label, Face.BOLD, year_size), label_width) / MM

    def _draw_year(self, canvas: PdfCanvas, year_label: str, top: float, ink: str) -> None:
        year_size, label_size = self._get_year_sizes()
        canvas.tag(PARAGRAPH)
        canvas.draw_text(self.right, top + 3.4, year_label, face=Face.BOLD, size=year_size, fill=ink, align="right")
        label_y = top + (5.8 if self.is_compact else 7.0)
        canvas.tag(PARAGRAPH)
        canvas.draw_text(self.right, label_y, _("Membership card"), size=label_size, fill=ink, align="right")

    def _draw_rule(self, canvas: PdfCanvas, left: float, right: float, y: float) -> None:
        stroke = darken(self._issuer.accent, LINE_CONTRAST)
        canvas.draw_rule(left, y, right, y, stroke=stroke, weight=1.4, dash="1 J [] 0")

    def _draw_line(self, canvas: PdfCanvas, baseline: float, ink: str, align: str) -> None:
        if line := self._issuer.style.line:
            fitted = fit_line(line, Face.SEMIBOLD, _LINE_SIZES, self.right - CARD_PADDING)
            x = self._sheet.width / 2 if align == "center" else CARD_PADDING
            canvas.tag(PARAGRAPH)
            draw_fitted(canvas, x, baseline, fitted, fill=ink, align=align)

    def build_back(self) -> SharedDrawing:
        """Draw the association's name and the text of the back. Nothing nears an edge: two sides never quite meet."""
        canvas = self._pdf.new_canvas()
        middle = self._sheet.width / 2
        width = self.right - CARD_PADDING
        canvas.tag(PARAGRAPH)
        name = fit_line(self._issuer.name, Face.BOLD, (9.5, 8.5, 7.5, 6.5), width)
        draw_fitted(canvas, middle, CARD_PADDING + 3.0, name, align="center")
        self._draw_rule(canvas, middle - 7.0, middle + 7.0, CARD_PADDING + 5.6)

        top = CARD_PADDING + 7.5
        height = self._sheet.height - CARD_PADDING - top
        text = _fit_back_text(self._issuer.style.back_text, width, height)
        pitch = text.size * _BACK_LEADING
        first = top + (height - pitch * len(text.lines)) / 2 + pitch * 0.7
        canvas.tag(PARAGRAPH)
        for rank, line in enumerate(text.lines):
            if line:
                canvas.draw_spans(middle, first + rank * pitch, line, size=text.size, align="center")
        return self._pdf.share(canvas)


def _fit_back_text(text: str, width: float, height: float) -> FittedText:
    """Fit a text in a box at the largest size that keeps its lines; failing that, run them together and shrink it."""
    for size in _BACK_SIZES:
        lines = break_lines(text, size, width)
        if len(lines) * size * _BACK_LEADING <= height:
            return FittedText(lines=lines, size=size)
    smallest = _BACK_SIZES[-1]
    line_count = int(height / (smallest * _BACK_LEADING))
    return fit_lines(" ".join(text.split()), Face.REGULAR, smallest, smallest, width, line_count)
