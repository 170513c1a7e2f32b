"""How to take part in a meeting: the cards at the head of the page that comes back, and the call for candidates."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

from secretariat.base.i18n import _
from secretariat.documents.blocks import Block, Strip, gap, height_of, paginate, paragraph
from secretariat.documents.emblem import draw_demonstration_tag
from secretariat.documents.flow import Line, break_lines, fit_line
from secretariat.documents.fonts import Face, width
from secretariat.documents.ink import Ink, Part, web_address
from secretariat.documents.letterhead import Letterhead, draw_running_head
from secretariat.documents.page import Paper
from secretariat.documents.structure import CHAPTER, PARAGRAPH, PART
from secretariat.documents.styles import BORDER, INK_SOFT, MARGIN, MM, RIGHT, TEXT_WIDTH
from secretariat.documents.symbols import draw_door, draw_pen, draw_video

CARD_GAP = 5.35
_NEXT_TOP = 26.0
_BOTTOM = 275.0
_ACCESS_CODE = "{access_code}"
_LINK_SIZE = 9.5
_LINK_PITCH = 4.8


class _Air(NamedTuple):
    """Heights in millimetres, and the size of the text in points."""

    title: float
    cards: float
    least: float
    name: float
    first_line: float
    card_pitch: float
    link: float
    gap: float
    heading: float
    size: float
    pitch: float


_USUAL = _Air(24.0, 30.0, 31.0, 8.2, 16.2, 4.75, 6.0, 5.6, 6.4, 9.6, 4.8)
_TIGHT = _Air(20.5, 23.5, 0.0, 6.2, 11.8, 3.9, 4.6, 0.4, 5.0, 8.6, 3.9)


class Way(Enum):
    """How a member can take part; each has its picture and its box in the answer."""

    ROOM = "room"
    REMOTE = "remote"
    PROXY = "proxy"


@dataclass(frozen=True, slots=True, kw_only=True)
class WayToTakePart:
    """One way to take part. A line with ``{access_code}`` shows each member's own code, and is left out without one."""

    way: Way
    title: str
    lines: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Participation:
    """What the returned page says to all.

    ``meeting_label`` « AG ordinaire du 17 juin 2027 », ``meeting_line`` « Assemblée générale ordinaire du jeudi
    17 juin 2027 à 18 h 30, Clairvent », ``video_link`` the address that opens the meeting from elsewhere,
    ``return_before`` « le 15 juin 2027 à 12 h », ``scope`` « pour me représenter à cette assemblée, … »,
    ``return_text`` where to send it and the rules on pouvoirs. Without
    ``allows_proxies`` the page has the coupon only.
    """

    meeting_label: str
    meeting_line: str
    ways: tuple[WayToTakePart, ...]
    video_link: str = ""
    return_before: str = ""
    candidacy_title: str = ""
    candidacy_text: tuple[str, ...] = ()
    advance_title: str = ""
    advance_text: tuple[str, ...] = ()
    allows_proxies: bool = True
    scope: str = ""
    return_text: str = ""


class _Step(NamedTuple):
    """Either a shared part, or a line to draw for each member."""

    part: Part | None = None
    x: float = 0.0
    baseline: float = 0.0
    text: str = ""


class ParticipationPages:
    """Draws how to take part for each member; all that is common is drawn once.

    It is set closer where that makes it end above ``room`` millimetres, and so saves each letter a sheet.
    """

    def __init__(self, paper: Paper, head: Letterhead, participation: Participation, title: str, room: float) -> None:
        self._paper = paper
        self._head = head
        self._what = participation
        self._title = title
        self._steps_of: dict[bool, tuple[_Step, ...]] = {}
        self._link = break_lines(participation.video_link, _LINK_SIZE, TEXT_WIDTH) if participation.video_link else ()
        for self._air in (_USUAL, _TIGHT, _USUAL):
            self._cards_bottom = self._air.cards + self._card_height
            if self._link:
                self._cards_bottom += len(self._link) * _LINK_PITCH + self._air.link - 3.4
            self._candidacy = self._candidacy_pages()
            self.page_count = len(self._candidacy)
            self.fits = self.page_count == 1 and self._cards_bottom + height_of(self._candidacy[0]) <= room
            if self.fits:
                break
        self._following = [self._candidacy_part(rank) for rank in range(1, self.page_count)]

    def draw_first(self, ink: Ink, access_code: str) -> None:
        """Draw the cards and as much of the call for candidates as the page takes."""
        for part, x, y, text in self._steps(bool(access_code)):
            if part:
                ink.use(part)
                continue
            fitted = fit_line(text.replace(_ACCESS_CODE, access_code), Face.REGULAR, (8.5, 8.0, 7.0), self._text_width)
            ink.tag(PARAGRAPH)
            ink.line(x, y, fitted.lines[0], size=fitted.size, scale=fitted.scale)

    def _begin_link(self, ink: Ink) -> None:
        target = web_address(self._what.video_link)
        if target:
            wide = max(sum(width(text, face, _LINK_SIZE) for face, text in line) for line in self._link) / MM
            ink.link(MARGIN, self._link_baseline(0) - 3.4, wide, len(self._link) * _LINK_PITCH, target)
        elif self._link:
            ink.tag(PARAGRAPH)

    def _link_baseline(self, rank: int) -> float:
        return self._air.cards + self._card_height + self._air.link + rank * _LINK_PITCH

    def draw_following(self, ink: Ink, rank: int) -> None:
        """Draw the page of that rank, from 1, of a long call for candidates."""
        ink.use(self._following[rank - 1])

    @property
    def _card_width(self) -> float:
        count = max(3, len(self._what.ways))
        return (TEXT_WIDTH - (count - 1) * CARD_GAP) / count

    @property
    def _text_width(self) -> float:
        return self._card_width - 7.0

    def _card_lines(self, has_code: bool) -> list[list[tuple[str, Line, bool]]]:
        """The lines of each way: ``(text with the place of the code, nothing)`` or ``("", measured line)``.

        The third value says whether a text begins.
        """
        cards = []
        for way in self._what.ways:
            lines: list[tuple[str, Line, bool]] = []
            for text in way.lines:
                if _ACCESS_CODE in text:
                    if has_code:
                        lines.append((text, (), True))
                    continue
                measured = enumerate(break_lines(text, 8.5, self._text_width))
                lines += [("", line, not rank) for rank, line in measured]
            cards.append(lines)
        return cards

    @property
    def _card_height(self) -> float:
        most = max((len(lines) for lines in self._card_lines(True)), default=0)
        return max(self._air.least, self._air.first_line + 0.55 + most * self._air.card_pitch)

    def _candidacy_pages(self) -> list[list[Strip]]:
        """The strips on voting in advance and on candidacies, by page of information; the first may have none."""
        what, air, strips = self._what, self._air, list[Strip]()
        for title, texts in ((what.advance_title, what.advance_text), (what.candidacy_title, what.candidacy_text)):
            if texts:
                strips.append(gap(min(2.4, air.gap * 2) if strips else air.gap))
                strips += paragraph(
                    title, size=air.size + 1.4, pitch=air.heading, face=Face.BOLD, keeps_with_next=True, mark=CHAPTER
                )
            for rank, text in enumerate([" ".join(texts)] if air is _TIGHT and texts else texts):
                if rank:
                    strips.append(gap(1.4))
                strips += paragraph(text, size=air.size, pitch=air.pitch)
        if not strips:
            return [[]]
        block = Block(tuple(strips))
        pages = paginate((block,), first_top=self._cards_bottom, next_top=_NEXT_TOP, bottom=_BOTTOM)
        return [[strip for run in page for strip in block.strips[run.start : run.end]] for page in pages]

    def _steps(self, has_code: bool) -> tuple[_Step, ...]:
        found = self._steps_of.get(has_code)
        if found is None:
            found = self._steps_of[has_code] = self._draw(has_code)
        return found

    def _draw(self, has_code: bool) -> tuple[_Step, ...]:
        """The upper part in reading order: shared parts, and between them the lines of each member's own code."""
        ink, what, air = self._paper.ink(), self._what, self._air
        if self._head.is_demonstration:
            draw_demonstration_tag(ink, x=RIGHT, y=11.0, size=8.5, align="right")
        ink.tag(CHAPTER)
        ink.text(MARGIN, air.title, _("How to take part"), face=Face.BOLD, size=14.0)
        label = fit_line(what.meeting_label, Face.REGULAR, (9.5, 9.0, 8.0), 105.0)
        ink.tag(PARAGRAPH)
        ink.line(RIGHT, air.title, label.lines[0], size=label.size, scale=label.scale, fill=INK_SOFT, align="right")
        steps: list[_Step] = []
        for rank, (way, lines) in enumerate(zip(what.ways, self._card_lines(has_code), strict=True)):
            left = MARGIN + rank * (self._card_width + CARD_GAP)
            ink.box(left, air.cards, self._card_width, self._card_height, radius=2.0, stroke=BORDER)
            _SYMBOLS[way.way](ink, left + 4.4, air.cards + air.name - 4.0, self._head.accent)
            title = fit_line(way.title, Face.BOLD, (11.0, 10.0, 9.0), self._card_width - 15)
            ink.tag(PART)
            ink.line(left + 12.0, air.cards + air.name, title.lines[0], size=title.size, scale=title.scale)
            for row, (text, line, begins) in enumerate(lines):
                baseline = air.cards + air.first_line + row * air.card_pitch
                if text:
                    steps.append(_Step(part=self._paper.part(ink)))
                    steps.append(_Step(x=left + 4.0, baseline=baseline, text=text))
                    ink = self._paper.ink()
                else:
                    if begins:
                        ink.tag(PARAGRAPH)
                    ink.line(left + 4.0, baseline, line, size=8.5)
        self._begin_link(ink)
        for rank, line in enumerate(self._link):
            ink.line(MARGIN, self._link_baseline(rank), line, size=_LINK_SIZE, fill=self._head.accent)
        top = self._cards_bottom
        for strip in self._candidacy[0]:
            strip.draw(ink, top)
            top += strip.height
        return (*steps, _Step(part=self._paper.part(ink)))

    def _candidacy_part(self, rank: int) -> Part:
        ink = self._paper.ink()
        draw_running_head(ink, self._head, self._title)
        top = _NEXT_TOP
        for strip in self._candidacy[rank]:
            strip.draw(ink, top)
            top += strip.height
        return self._paper.part(ink)


_SYMBOLS = {Way.ROOM: draw_door, Way.REMOTE: draw_video, Way.PROXY: draw_pen}
