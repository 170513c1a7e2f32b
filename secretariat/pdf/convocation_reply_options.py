"""Draw the top of a convocation's reply page: the ways to take part and the call for candidates."""

from __future__ import annotations

from enum import Enum
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.rich_text import Runs
from secretariat.core.structs import Struct
from secretariat.pdf.accessibility_tags import CHAPTER, PARAGRAPH, PART
from secretariat.pdf.block_layout import Block, Strip, gap, paginate, paragraph, sum_strip_heights
from secretariat.pdf.canvas import PdfCanvas, SharedDrawing, to_link_url
from secretariat.pdf.colours import ICON_CONTRAST, darken
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.icons import draw_door_icon, draw_pen_icon, draw_video_icon
from secretariat.pdf.letterhead import Letterhead, draw_running_head
from secretariat.pdf.logo import draw_demonstration_tag
from secretariat.pdf.styles import BORDER, MARGIN, MM, RIGHT, TEXT_WIDTH
from secretariat.pdf.text_wrapping import TextLine, break_lines, fit_line
from secretariat.pdf.writer import PdfWriter

CARD_GAP = 5.35
_NEXT_TOP = 26.0
_BOTTOM = 275.0
_ACCESS_CODE = "{access_code}"
_LINK_SIZE = 9.5
_LINK_PITCH = 4.8


class _ParticipationSpacing(NamedTuple):
    """Hold vertical measures in mm, and the text size in points."""

    title: float
    cards: float
    min_card_height: float
    name: float
    first_line: float
    card_pitch: float
    link: float
    gap: float
    heading: float
    size: float
    pitch: float


_USUAL = _ParticipationSpacing(
    title=24.0,
    cards=30.0,
    min_card_height=31.0,
    name=8.2,
    first_line=16.2,
    card_pitch=4.75,
    link=6.0,
    gap=5.6,
    heading=6.4,
    size=9.6,
    pitch=4.8,
)
_TIGHT = _ParticipationSpacing(
    title=20.5,
    cards=23.5,
    min_card_height=0.0,
    name=6.2,
    first_line=11.8,
    card_pitch=3.9,
    link=4.6,
    gap=0.4,
    heading=5.0,
    size=8.6,
    pitch=3.9,
)


class ReplyChoice(Enum):
    """List the ways to take part; each has an icon and a tick box on the reply."""

    ROOM = "room"
    REMOTE = "remote"
    PROXY = "proxy"


_SYMBOLS = {ReplyChoice.ROOM: draw_door_icon, ReplyChoice.REMOTE: draw_video_icon, ReplyChoice.PROXY: draw_pen_icon}


class ParticipationOption(Struct, frozen=True, kw_only=True):
    """Describe one way to take part. A line with ``{access_code}`` shows the member's code, or is omitted."""

    mode: ReplyChoice
    title: str
    lines: tuple[str, ...]


class ReplyPageContent(Struct, frozen=True, kw_only=True):
    """Hold the reply page's texts that are common to all recipients.

    Attributes:
        meeting_label: Short name, such as « AG ordinaire du 17 juin 2027 ».
        meeting_line: Full name with date, time and place.
        video_link: URL for attending remotely.
        return_before: Deadline, such as « le 15 juin 2027 à 12 h ».
        allows_proxies: If False, the page has only the reply coupon.
        asks_organisation: If True, the proxy form has a line for the holder's organisation.
        scope: Extent of the proxy (« pour me représenter à cette assemblée, … »).
        return_text: Where to send the page, and the rules on proxies.
    """

    meeting_label: str
    meeting_line: str
    ways: tuple[ParticipationOption, ...]
    video_link: str = ""
    return_before: str = ""
    candidacy_title: str = ""
    candidacy_text: tuple[str, ...] = ()
    advance_title: str = ""
    advance_text: tuple[str, ...] = ()
    allows_proxies: bool = True
    asks_organisation: bool = True
    scope: Runs = ()
    return_text: Runs = ()


class _CardLine(NamedTuple):
    """Hold a line of a card: either a ``template`` for the member's access code, or a ``measured`` common line."""

    template: str = ""
    measured: TextLine = ()
    starts_paragraph: bool = True


class _AccessCodeLine(NamedTuple):
    """Hold a line to draw for each member, whose ``template`` takes her access code."""

    x: float
    baseline: float
    template: str


_DrawStep = SharedDrawing | _AccessCodeLine


class ParticipationPages:
    """Draw the participation instructions for each member, sharing all common content.

    Tighter spacing is used if it makes them end above ``max_bottom`` mm, which saves a page per letter.
    """

    def __init__(
        self, pdf: PdfWriter, head: Letterhead, participation: ReplyPageContent, title: str, max_bottom: float
    ) -> None:
        self._pdf = pdf
        self._head = head
        self._content = participation
        self._title = title
        self._steps_of: dict[bool, tuple[_DrawStep, ...]] = {}
        self._link = break_lines(participation.video_link, _LINK_SIZE, TEXT_WIDTH) if participation.video_link else ()

        # If even the tight spacing does not fit, return to the usual one.
        for spacing in (_USUAL, _TIGHT, _USUAL):
            self._lay_out(spacing, max_bottom)
            if self.fits:
                break
        self._following = [self._build_candidacy_page(rank) for rank in range(1, self.page_count)]

    def _lay_out(self, spacing: _ParticipationSpacing, max_bottom: float) -> None:
        self._spacing = spacing
        self._cards_bottom = spacing.cards + self._card_height
        if self._link:
            self._cards_bottom += len(self._link) * _LINK_PITCH + spacing.link - 3.4

        self._candidacy = self._paginate_candidacy()
        self.page_count = len(self._candidacy)
        bottom = self._cards_bottom + sum_strip_heights(self._candidacy[0])
        self.fits = self.page_count == 1 and bottom <= max_bottom

    def draw_first(self, canvas: PdfCanvas, access_code: str) -> None:
        """Draw the participation cards and as much of the call for candidates as fits on the page."""
        for step in self._get_steps(bool(access_code)):
            if isinstance(step, SharedDrawing):
                canvas.draw_shared(step)
                continue

            text = step.template.replace(_ACCESS_CODE, access_code)
            fitted = fit_line(text, Face.REGULAR, (8.5, 8.0, 7.0), self._text_width)
            canvas.tag(PARAGRAPH)
            canvas.draw_spans(step.x, step.baseline, fitted.lines[0], size=fitted.size, scale=fitted.scale)

    def _begin_link(self, canvas: PdfCanvas) -> None:
        target = to_link_url(self._content.video_link)
        if target:
            wide = max(sum(measure_text(text, face, _LINK_SIZE) for face, text in line) for line in self._link) / MM
            canvas.add_link(MARGIN, self._link_baseline(0) - 3.4, wide, len(self._link) * _LINK_PITCH, target)
        elif self._link:
            canvas.tag(PARAGRAPH)

    def _link_baseline(self, rank: int) -> float:
        return self._spacing.cards + self._card_height + self._spacing.link + rank * _LINK_PITCH

    def draw_following(self, canvas: PdfCanvas, rank: int) -> None:
        """Draw continuation page ``rank`` (from 1) of a long call for candidates."""
        canvas.draw_shared(self._following[rank - 1])

    @property
    def _card_width(self) -> float:
        count = max(3, len(self._content.ways))
        return (TEXT_WIDTH - (count - 1) * CARD_GAP) / count

    @property
    def _text_width(self) -> float:
        return self._card_width - 7.0

    def _lay_out_card_lines(self, has_code: bool) -> list[list[_CardLine]]:
        """Return each card's lines; those about the access code only for a member who has one."""
        cards = []
        for option in self._content.ways:
            lines = []
            for text in option.lines:
                if _ACCESS_CODE not in text:
                    measured = enumerate(break_lines(text, 8.5, self._text_width))
                    lines += [_CardLine(measured=line, starts_paragraph=rank == 0) for rank, line in measured]
                elif has_code:
                    lines.append(_CardLine(template=text))
            cards.append(lines)
        return cards

    @property
    def _card_height(self) -> float:
        most = max((len(lines) for lines in self._lay_out_card_lines(True)), default=0)
        return max(self._spacing.min_card_height, self._spacing.first_line + 0.55 + most * self._spacing.card_pitch)

    def _paginate_candidacy(self) -> list[list[Strip]]:
        """Return the strips on advance voting and candidacies, page by page. The first page may have none."""
        content = self._content
        spacing = self._spacing
        strips = list[Strip]()
        for title, texts in (
            (content.advance_title, content.advance_text),
            (content.candidacy_title, content.candidacy_text),
        ):
            if not texts:
                continue
            strips.append(gap(min(2.4, spacing.gap * 2) if strips else spacing.gap))
            strips += paragraph(
                title,
                size=spacing.size + 1.4,
                pitch=spacing.heading,
                face=Face.BOLD,
                keeps_with_next=True,
                mark=CHAPTER,
            )

            paragraphs = [" ".join(texts)] if spacing is _TIGHT else texts
            for rank, text in enumerate(paragraphs):
                if rank:
                    strips.append(gap(1.4))
                strips += paragraph(text, size=spacing.size, pitch=spacing.pitch)

        if not strips:
            return [[]]
        block = Block(tuple(strips))
        pages = paginate((block,), first_top=self._cards_bottom, next_top=_NEXT_TOP, bottom=_BOTTOM)
        return [[strip for run in page for strip in block.strips[run.start : run.end]] for page in pages]

    def _get_steps(self, has_code: bool) -> tuple[_DrawStep, ...]:
        steps = self._steps_of.get(has_code)
        if steps is None:
            steps = self._steps_of[has_code] = self._build_steps(has_code)
        return steps

    def _build_steps(self, has_code: bool) -> tuple[_DrawStep, ...]:
        """Return the upper section in reading order: shared drawings, with the personal code lines between them."""
        canvas = self._pdf.new_canvas()
        self._draw_heading(canvas)

        spacing = self._spacing
        steps: list[_DrawStep] = []
        cards = zip(self._content.ways, self._lay_out_card_lines(has_code), strict=True)
        for rank, (option, lines) in enumerate(cards):
            left = MARGIN + rank * (self._card_width + CARD_GAP)
            self._draw_card_frame(canvas, option, left)
            for row, line in enumerate(lines):
                baseline = spacing.cards + spacing.first_line + row * spacing.card_pitch
                if line.template:
                    steps.append(self._pdf.share(canvas))
                    steps.append(_AccessCodeLine(left + 4.0, baseline, line.template))
                    canvas = self._pdf.new_canvas()
                else:
                    if line.starts_paragraph:
                        canvas.tag(PARAGRAPH)
                    canvas.draw_spans(left + 4.0, baseline, line.measured, size=8.5)

        self._begin_link(canvas)
        for rank, link_line in enumerate(self._link):
            canvas.draw_spans(MARGIN, self._link_baseline(rank), link_line, size=_LINK_SIZE)
        _draw_strips(canvas, self._candidacy[0], self._cards_bottom)
        return (*steps, self._pdf.share(canvas))

    def _draw_heading(self, canvas: PdfCanvas) -> None:
        baseline = self._spacing.title
        if self._head.is_demonstration:
            draw_demonstration_tag(canvas, x=RIGHT, y=11.0, size=8.5, align="right")
        canvas.tag(CHAPTER)
        canvas.draw_text(MARGIN, baseline, _("How to take part"), face=Face.BOLD, size=14.0)

        label = fit_line(self._content.meeting_label, Face.REGULAR, (9.5, 9.0, 8.0), 105.0)
        canvas.tag(PARAGRAPH)
        canvas.draw_spans(RIGHT, baseline, label.lines[0], size=label.size, scale=label.scale, align="right")

    def _draw_card_frame(self, canvas: PdfCanvas, option: ParticipationOption, left: float) -> None:
        """Draw a card's border, icon and title."""
        spacing = self._spacing
        baseline = spacing.cards + spacing.name
        canvas.draw_rect(left, spacing.cards, self._card_width, self._card_height, radius=2.0, stroke=BORDER)
        _SYMBOLS[option.mode](canvas, left + 4.4, baseline - 4.0, darken(self._head.accent, ICON_CONTRAST))

        title = fit_line(option.title, Face.BOLD, (11.0, 10.0, 9.0), self._card_width - 15)
        canvas.tag(PART)
        canvas.draw_spans(left + 12.0, baseline, title.lines[0], size=title.size, scale=title.scale)

    def _build_candidacy_page(self, rank: int) -> SharedDrawing:
        canvas = self._pdf.new_canvas()
        draw_running_head(canvas, self._head, self._title)
        _draw_strips(canvas, self._candidacy[rank], _NEXT_TOP)
        return self._pdf.share(canvas)


def _draw_strips(canvas: PdfCanvas, strips: list[Strip], top: float) -> None:
    for strip in strips:
        strip.draw(canvas, top)
        top += strip.height
