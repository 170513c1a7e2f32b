"""Draw a convocation's reply page: the reply coupon and the proxy form below a cut line (AG-6, AG-16)."""

from __future__ import annotations

from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.rich_text import Runs
from secretariat.pdf.accessibility_tags import CHAPTER, FIRST_CHOICE, NEXT_CHOICE, PARAGRAPH, picture_mark
from secretariat.pdf.canvas import PdfCanvas, SharedDrawing
from secretariat.pdf.convocation_reply_options import CARD_GAP, ParticipationPages, ReplyChoice, ReplyPageContent
from secretariat.pdf.fonts import Face
from secretariat.pdf.icons import draw_scissors
from secretariat.pdf.letterhead import Letterhead, draw_running_head
from secretariat.pdf.qr import qr_code
from secretariat.pdf.styles import (
    BORDER,
    INK,
    MARGIN,
    PAGE_HEIGHT,
    PAGE_WIDTH,
    PANEL,
    RIGHT,
    TEXT_WIDTH,
)
from secretariat.pdf.text_wrapping import TextLine, break_runs, fit_line
from secretariat.pdf.writer import PdfWriter

CUT_Y = 94.0
QR_SIDE = 16.0
_CODE_TOP = 256.0
_GIVER_TOP = 147.4
_GIVER_PITCH = 5.45
_SIGNATURE_BOTTOM = 250.0
_MAX_ANSWERS = 3


class _FittedRuns(NamedTuple):
    """Hold wrapped lines, with their size in points and their height in mm."""

    lines: tuple[TextLine, ...]
    size: float
    pitch: float


def _fit_proxy_text(runs: Runs, max_height: float) -> _FittedRuns:
    """Wrap a text of the proxy form, shrinking it down to 6 pt until it fits ``max_height`` mm."""
    size = 10.0
    pitch = _GIVER_PITCH
    lines = break_runs(runs, size, TEXT_WIDTH)
    while len(lines) * pitch > max_height and size > 6:
        size -= 0.5
        pitch -= 0.27
        lines = break_runs(runs, size, TEXT_WIDTH)
    return _FittedRuns(lines, size, pitch)


class ProxyPages:
    """Draw the page that each member sends back, sharing all common content."""

    def __init__(self, pdf: PdfWriter, head: Letterhead, participation: ReplyPageContent, title: str) -> None:
        self._pdf = pdf
        self._content = participation
        self._lower_sections: dict[tuple[float, bool], SharedDrawing] = {}
        self._participation = ParticipationPages(pdf, head, participation, title, CUT_Y - 4.0)
        self._coupon_shares_page = self._participation.fits
        self.page_count = self._participation.page_count + (0 if self._coupon_shares_page else 1)

        canvas = pdf.new_canvas()
        draw_running_head(canvas, head, title)
        self._running_head = pdf.share(canvas)

        self._code_mark = picture_mark(_("QR code of this page"), MARGIN, PAGE_HEIGHT - _CODE_TOP - QR_SIDE, QR_SIDE)
        self._proxy_header = self._build_proxy_header()

        canvas = pdf.new_canvas()
        canvas.draw_rect(160.0, 0.0, 30.0, 15.0, radius=1.0, fill=PANEL)
        self._number_panel = pdf.share(canvas)

    def write(
        self,
        giver: Runs,
        *,
        number_text: str,
        votes_text: str,
        token: str,
        access_code: str,
        footers: list[SharedDrawing],
    ) -> None:
        """Write one member's reply page or pages; ``footers`` holds one drawing per page."""
        canvas = self._pdf.new_canvas()
        self._participation.draw_first(canvas, access_code)

        if not self._coupon_shares_page:
            canvas.draw_shared(footers[0])
            self._pdf.add_page(canvas, may_be_back=True)
            for rank in range(1, self._participation.page_count):
                canvas = self._pdf.new_canvas()
                self._participation.draw_following(canvas, rank)
                canvas.draw_shared(footers[rank])
                self._pdf.add_page(canvas, may_be_back=True)

            canvas = self._pdf.new_canvas()
            canvas.draw_shared(self._running_head)

        self._draw_coupon(canvas, giver, number_text, votes_text, token)
        canvas.draw_shared(footers[-1])
        self._pdf.add_page(canvas)

    def _draw_coupon(self, canvas: PdfCanvas, giver: Runs, number_text: str, votes_text: str, token: str) -> None:
        canvas.draw_shared(self._proxy_header)
        if not self._content.allows_proxies:
            self._draw_number_box(canvas, number_text, votes_text, top=128.0)
            self._draw_code(canvas, token)
            canvas.draw_shared(self._get_lower_section(0.0, bool(token)))
            return

        self._draw_number_box(canvas, number_text, votes_text, top=126.0)
        self._draw_code(canvas, token)

        lines, size, pitch = _fit_proxy_text(giver, max_height=27.3)
        canvas.tag(PARAGRAPH)
        for rank, line in enumerate(lines):
            canvas.draw_spans(MARGIN, _GIVER_TOP + 3.6 + rank * pitch, line, size=size)

        # A giver's text of more than two lines pushes the rest of the form down.
        shift = max(0.0, (len(lines) * pitch) - 2 * _GIVER_PITCH)
        canvas.draw_shared(self._get_lower_section(round(shift, 2), bool(token)))

    def _draw_code(self, canvas: PdfCanvas, token: str) -> None:
        """Draw the QR code at the bottom. In reading order it follows the member number that it encodes."""
        if token:
            canvas.tag(self._code_mark)
            canvas.add_operators(qr_code(token).operators(MARGIN, _CODE_TOP, QR_SIDE, PAGE_HEIGHT), is_read=True)

    def _draw_number_box(self, canvas: PdfCanvas, number_text: str, votes_text: str, *, top: float) -> None:
        if not (number_text or votes_text):
            return
        canvas.draw_shared(self._number_panel, dy=top)
        for text, face, baseline, size in (
            (number_text, Face.SEMIBOLD, 6.0, 10.0),
            (votes_text, Face.REGULAR, 11.4, 9.0),
        ):
            canvas.tag(PARAGRAPH)
            fitted = fit_line(text, face, (size, size - 1, size - 2), 27.0)
            canvas.draw_spans(
                175.0, top + baseline, fitted.lines[0], size=fitted.size, scale=fitted.scale, align="center"
            )

    def _build_proxy_header(self) -> SharedDrawing:
        """Return the shared drawing of the cut line, the answer boxes and the proxy form's title."""
        canvas = self._pdf.new_canvas()
        content = self._content
        draw_cut_line(canvas, CUT_Y, content.return_before)

        canvas.tag(CHAPTER)
        canvas.draw_text(MARGIN, 108.0, _("My answer"), face=Face.BOLD, size=11.0)
        wide = (TEXT_WIDTH + CARD_GAP) / _MAX_ANSWERS
        for rank, answer in enumerate(_list_answers(content)):
            draw_tick_box(canvas, MARGIN + rank * wide, 113.0)
            canvas.tag(NEXT_CHOICE if rank else FIRST_CHOICE)
            canvas.draw_text(MARGIN + rank * wide + 6.5, 116.4, answer, size=9.7)

        if not content.allows_proxies:
            canvas.tag(PARAGRAPH)
            canvas.draw_text(MARGIN, 125.6, content.meeting_line, size=9.7)
        else:
            canvas.tag(CHAPTER)
            canvas.draw_text(MARGIN, 133.9, _("Proxy form"), face=Face.BOLD, size=18.0)
            line = fit_line(content.meeting_line, Face.REGULAR, (9.7, 9.0, 8.0), 136.0)
            canvas.tag(PARAGRAPH)
            canvas.draw_spans(MARGIN, 140.2, line.lines[0], size=line.size, scale=line.scale)
        return self._pdf.share(canvas)

    def _get_lower_section(self, shift: float, has_code: bool) -> SharedDrawing:
        """Return the shared drawing below the giver: holder, scope, date, signature boxes and return address."""
        drawing = self._lower_sections.get((shift, has_code))
        if drawing is None:
            canvas = self._pdf.new_canvas()
            if self._content.allows_proxies:
                self._draw_mandate(canvas, shift)
            else:
                self._draw_signature_only(canvas)
            self._draw_return_text(canvas, left=41.0 if has_code else MARGIN)
            drawing = self._lower_sections[shift, has_code] = self._pdf.share(canvas)
        return drawing

    def _draw_return_text(self, canvas: PdfCanvas, *, left: float) -> None:
        size = 8.2
        pitch = 4.4
        lines = break_runs(self._content.return_text, size, RIGHT - left)
        while len(lines) * pitch > 20 and size > 5:
            size -= 0.4
            pitch -= 0.25
            lines = break_runs(self._content.return_text, size, RIGHT - left)

        first_baseline = 264.0 - (len(lines) - 1) * pitch / 2 + 1.0
        canvas.tag(PARAGRAPH)
        for rank, line in enumerate(lines):
            canvas.draw_spans(left, first_baseline + rank * pitch, line, size=size)

    def _draw_mandate(self, canvas: PdfCanvas, shift: float) -> None:
        """Draw the blanks for the holder, the scope of the proxy, the place and date, and the boxes to sign in."""
        y = 174.0 + shift
        blanks = [(MARGIN, 100.0 if self._content.asks_organisation else RIGHT, _("Surname and first name"))]
        if self._content.asks_organisation:
            blanks.append((108.0, RIGHT, _("Organisation represented")))
        for left, right, caption in blanks:
            canvas.draw_rule(left, y, right, y, stroke=INK, weight=0.7)
            canvas.tag(PARAGRAPH)
            canvas.draw_text(left, y + 4.4, caption, size=8.0)

        top = 183.4 + shift
        lines, size, pitch = _fit_proxy_text(self._content.scope, max_height=16.4)
        canvas.tag(PARAGRAPH)
        for rank, line in enumerate(lines):
            canvas.draw_spans(MARGIN, top + 3.6 + rank * pitch, line, size=size)

        y = 206.2 + shift + max(0.0, len(lines) * pitch - 2 * _GIVER_PITCH)
        _draw_place_and_date(canvas, y)

        top = y + 7.6
        for left, caption in ((MARGIN, _("Write by hand “Valid as proxy”")), (108.0, _("Signature"))):
            canvas.draw_rect(left, top, 82.0, _SIGNATURE_BOTTOM - top, radius=2.0, stroke=BORDER)
            canvas.tag(PARAGRAPH)
            canvas.draw_text(left + 3.0, top + 4.9, caption, size=8.0)

    def _draw_signature_only(self, canvas: PdfCanvas) -> None:
        _draw_place_and_date(canvas, 138.0)
        canvas.draw_rect(108.0, 146.0, 82.0, 36.0, radius=2.0, stroke=BORDER)
        canvas.tag(PARAGRAPH)
        canvas.draw_text(111.0, 150.9, _("Signature"), size=8.0)


def _list_answers(content: ReplyPageContent) -> list[str]:
    """Return the labels of the tick boxes: the ways to take part, then absence if there is room."""
    answers = {
        ReplyChoice.ROOM: _("I will attend in the room"),
        ReplyChoice.REMOTE: _("I will take part remotely"),
        ReplyChoice.PROXY: _("I give a proxy"),
    }
    modes = [option.mode for option in content.ways if option.mode is not ReplyChoice.PROXY or content.allows_proxies]
    if content.allows_proxies and ReplyChoice.PROXY not in modes:
        modes.append(ReplyChoice.PROXY)

    labels = [answers[mode] for mode in dict.fromkeys(modes)]
    if len(labels) < _MAX_ANSWERS:
        labels.append(_("I will be absent"))
    return labels


def _draw_place_and_date(canvas: PdfCanvas, y: float) -> None:
    canvas.tag(PARAGRAPH)
    canvas.draw_text(MARGIN, y, _("Done at"), size=10.0)
    canvas.draw_rule(32.0, y + 0.3, 84.0, y + 0.3, stroke=INK, weight=0.7)
    canvas.tag(PARAGRAPH)
    canvas.draw_text(90.0, y, _("on (date)"), size=10.0)
    canvas.draw_rule(95.0, y + 0.3, 135.0, y + 0.3, stroke=INK, weight=0.7)


def draw_cut_line(canvas: PdfCanvas, y: float, return_before: str = "") -> None:
    """Draw a dashed line with scissors across the page, and a « cut out and return » caption."""
    canvas.draw_rule(10.0, y, 15.6, y, stroke=INK, weight=0.7, dash="[3 1.5] 0")
    canvas.draw_rule(23.4, y, PAGE_WIDTH - 10, y, stroke=INK, weight=0.7, dash="[3 1.5] 0")
    draw_scissors(canvas, 16.2, y, INK)
    caption = _("cut out and return by {when}", when=return_before) if return_before else _("cut out and return")
    canvas.tag(PARAGRAPH)
    canvas.draw_text(PAGE_WIDTH / 2, y + 5.0, caption, size=7.6, align="center")


def draw_tick_box(canvas: PdfCanvas, x: float, y: float, side: float = 4.1) -> None:
    """Draw an empty tick box as a shape, because Inter has no such glyph."""
    canvas.draw_rect(x, y, side, side, radius=0.6, stroke=INK, weight=0.9)
