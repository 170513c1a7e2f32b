"""Draw the header and footer of letters, and the address block for window envelopes."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.canvas import FOOTER_ARTIFACT, HEADER_ARTIFACT, PdfCanvas
from secretariat.pdf.colours import LINE_CONTRAST, darken
from secretariat.pdf.fonts import Face, measure_ascent, measure_descent, measure_text
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.styles import (
    ACCENT,
    FOLD_MARKS_Y,
    FOOTER_HEIGHT,
    HAIRLINE,
    MARGIN,
    MARK,
    MM,
    RIGHT,
    UNPRINTABLE_MARGIN,
)
from secretariat.pdf.text_wrapping import break_lines, fit_line, fit_lines
from secretariat.pdf.writer import PdfWriter

ADDRESS_X = 110.0
ADDRESS_WIDTH = 80.0
ADDRESS_INK_TOP = 55.0
ADDRESS_INK_BOTTOM = 79.0
_ADDRESS_FIRST_BASELINE = 58.0
_MAX_WRAPPED_LINES = 6  # the postal standard
_SENDER_WIDTH = 65.0
_SAFETY_MARGIN = 0.08


class Letterhead(Struct, frozen=True, kw_only=True):
    """Hold the association's details as printed on its documents.

    ``address_lines`` go under the name; up to two ``footer_lines`` (legal form, RNA, SIRET; address) go in each footer.
    ``logo`` is a PNG or JPEG; without one the initials are drawn. ``accent`` is the association's colour, which
    may be pale: ``pdf.colours`` adapts it to each use.
    """

    name: str
    tagline: str = ""
    address_lines: tuple[str, ...] = ()
    footer_lines: tuple[str, ...] = ()
    logo: bytes | None = None
    accent: str = ACCENT
    is_demonstration: bool = False

    @property
    def rule_colour(self) -> str:
        """Return the colour of the rule under the header; empty, for no rule, until the association has a colour."""
        return "" if self.accent == ACCENT else darken(self.accent, LINE_CONTRAST)


def draw_letterhead(pdf: PdfWriter, canvas: PdfCanvas, head: Letterhead) -> float:
    """Draw the sender's block at the top left, and return the baseline for the reference lines (mm).

    Below y = 35 mm everything stays left of x = 85 mm, to keep the address zone free.
    """
    used = draw_emblem(pdf, canvas, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=15.0, side=13.0)
    left = MARGIN + used + 4.0

    max_width = RIGHT - left - (40.0 if head.is_demonstration else 0.0)
    name = fit_lines(head.name, Face.BOLD, 14.0, 9.0, max_width, 1 if head.tagline else 2)
    canvas.tag(PARAGRAPH)
    for rank, line in enumerate(name.lines):
        canvas.draw_spans(left, 20.4 + rank * 5.4, line, size=name.size)

    if head.tagline:
        tagline = fit_line(head.tagline, Face.REGULAR, (8.5, 8.0, 7.5), RIGHT - left)
        canvas.tag(PARAGRAPH)
        canvas.draw_spans(left, 26.2, tagline.lines[0], size=tagline.size, scale=tagline.scale)
    if head.is_demonstration:
        draw_demonstration_tag(canvas, x=RIGHT, y=15.6, size=8.5, align="right")

    draw_head_rule(canvas, head, 30.4)

    baseline = 36.0
    for text in head.address_lines:
        baseline = _draw_sender_lines(canvas, text, baseline)
    return max(58.0, baseline + 4.4)


def draw_head_rule(canvas: PdfCanvas, head: Letterhead, y: float) -> None:
    """Underline the header of a first page in the association's own colour, if it has one."""
    if head.rule_colour:
        canvas.draw_rule(MARGIN, y, canvas.width - MARGIN, y, stroke=head.rule_colour, weight=1.4)


def draw_reference_lines(canvas: PdfCanvas, lines: Sequence[str], baseline: float) -> None:
    """Draw a letter's references (member number, votes) under the sender's block."""
    for text in lines:
        baseline = _draw_sender_lines(canvas, text, baseline)


def _draw_sender_lines(canvas: PdfCanvas, text: str, baseline: float) -> float:
    canvas.tag(PARAGRAPH)
    for line in break_lines(text, 8.5, _SENDER_WIDTH):
        canvas.draw_spans(MARGIN, baseline, line, size=8.5)
        baseline += 4.4
    return baseline


def draw_address(canvas: PdfCanvas, lines: Sequence[str]) -> None:
    """Draw the recipient's address within x 110–190 and y 55–79 mm.

    Baselines start at y 58, 4 mm apart (3.5 mm for seven lines), or closer if tall glyphs require it. Lines are 10 pt
    (9 pt for seven lines), then 9 pt, then wrapped if there is room, else condensed. The name is semi-bold.
    """
    lines = [line for line in lines if line.strip()]
    if not lines:
        return
    wrapped = _wrap_address(lines)
    lines = [text for _face, text in wrapped]

    is_crowded = len(lines) > _MAX_WRAPPED_LINES
    size = 9.0 if is_crowded else 10.0
    above = measure_ascent(lines[0], Face.SEMIBOLD, size) / MM
    below = measure_descent(lines[-1], Face.REGULAR, size) / MM
    highest = ADDRESS_INK_TOP + above + _SAFETY_MARGIN
    first = highest if is_crowded else max(_ADDRESS_FIRST_BASELINE, highest)
    last = ADDRESS_INK_BOTTOM - below - _SAFETY_MARGIN
    pitch = min(3.5 if is_crowded else 4.0, (last - first) / max(1, len(lines) - 1))

    for rank, (face, text) in enumerate(wrapped):
        canvas.tag(PARAGRAPH)
        # The last glyph's side bearing keeps it inside the zone even when the advance fills the width.
        fitted = fit_line(text, face, (size, 9.0), ADDRESS_WIDTH)
        canvas.draw_spans(ADDRESS_X, first + rank * pitch, fitted.lines[0], size=fitted.size, scale=fitted.scale)


def _wrap_address(lines: Sequence[str]) -> list[tuple[Face, str]]:
    """Split the lines that are too wide for the window, as long as it has room for more lines."""
    spare_count = _MAX_WRAPPED_LINES - len(lines)
    wrapped = []
    for rank, text in enumerate(lines):
        face = Face.REGULAR if rank else Face.SEMIBOLD
        parts = [text]
        if measure_text(text, face, 9.0) / MM > ADDRESS_WIDTH:
            broken = _split_at_spaces(text, face)
            if len(broken) - 1 <= spare_count:
                parts = broken
                spare_count -= len(parts) - 1
        wrapped += [(face, part) for part in parts]
    return wrapped


def _split_at_spaces(text: str, face: Face) -> list[str]:
    """Fill lines of the window's width with whole words: a hyphenated name stays on one line."""
    first, *words = text.split()
    lines = [first]
    for word in words:
        longer = f"{lines[-1]} {word}"
        if measure_text(longer, face, 10.0) / MM <= ADDRESS_WIDTH:
            lines[-1] = longer
        else:
            lines.append(word)
    return lines


def draw_fold_marks(canvas: PdfCanvas) -> None:
    """Draw the marks for folding a letter in three on the page's left edge."""
    for y in FOLD_MARKS_Y:
        canvas.draw_rule(UNPRINTABLE_MARGIN, y, UNPRINTABLE_MARGIN + 4.7, y, stroke=MARK, weight=0.5)


def draw_footer(canvas: PdfCanvas, head: Letterhead, page: int, page_count: int, mark: str = "") -> None:
    """Draw a page footer: the sender, « Page 1 sur 2 », any demo notice, and ``mark`` (such as a seal)."""
    with canvas.artifact(FOOTER_ARTIFACT):
        if mark:
            fitted = fit_line(mark, Face.REGULAR, (6.5, 6.0, 5.5), canvas.width - 2 * MARGIN)
            baseline = canvas.height - FOOTER_HEIGHT + 10.2
            canvas.draw_spans(MARGIN, baseline, fitted.lines[0], size=fitted.size, scale=fitted.scale)

        right = canvas.width - MARGIN
        rule_y = canvas.height - FOOTER_HEIGHT
        canvas.draw_rule(MARGIN, rule_y, right, rule_y, stroke=HAIRLINE, weight=0.5)

        # The first line leaves room for the page number, and the second for the demonstration notice.
        demonstration = _("Demonstration: not a real document") if head.is_demonstration else ""
        reserved_widths = (28.0, measure_text(demonstration, Face.SEMIBOLD, 6.5) / MM + 4.0 if demonstration else 0.0)
        for rank, text in enumerate((head.footer_lines or (head.name,))[:2]):
            fitted = fit_line(text, Face.REGULAR, (7.5, 7.0, 6.5, 6.0), right - MARGIN - reserved_widths[rank])
            canvas.draw_spans(MARGIN, rule_y + 3.8 + rank * 3.3, fitted.lines[0], size=fitted.size, scale=fitted.scale)

        page_number = _("Page {page} of {count}", page=page, count=page_count)
        canvas.draw_text(right, rule_y + 3.8, page_number, size=7.5, align="right")
        if demonstration:
            canvas.draw_text(right, rule_y + 7.1, demonstration, face=Face.SEMIBOLD, size=6.5, align="right")


def draw_running_head(canvas: PdfCanvas, head: Letterhead, title: str) -> None:
    """Draw the header of a continuation page: the sender and the title above a thin rule."""
    with canvas.artifact(HEADER_ARTIFACT):
        right = canvas.width - MARGIN

        # A title may end with its date, so it takes room from the name, which the footer repeats.
        width = right - MARGIN - 6
        title_width = min(measure_text(title, Face.REGULAR, 8.5) / MM + 1, width * 0.7)
        name = fit_line(head.name, Face.SEMIBOLD, (8.5, 8.0, 7.5), width - title_width)
        canvas.draw_spans(MARGIN, 16.5, name.lines[0], size=name.size, scale=name.scale)
        subject = fit_line(title, Face.REGULAR, (8.5, 8.0, 7.5), title_width)
        canvas.draw_spans(right, 16.5, subject.lines[0], size=subject.size, scale=subject.scale, align="right")
        canvas.draw_rule(MARGIN, 19.5, right, 19.5, stroke=HAIRLINE, weight=0.5)
        if head.is_demonstration:
            draw_demonstration_tag(canvas, x=right, y=7.5, size=7.0, align="right")
