"""« Votre année avec nous »: one page for each member, never two (design 39b)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache

from secretariat.base.progress import Progress
from secretariat.documents.emblem import draw_demonstration_tag, draw_emblem
from secretariat.documents.flow import break_lines, fit_lines
from secretariat.documents.fonts import Face, width
from secretariat.documents.ink import Part
from secretariat.documents.letter import each_of_series, write_series
from secretariat.documents.letterhead import Letterhead, draw_footer
from secretariat.documents.page import Paper
from secretariat.documents.pen import END, MIDDLE, Pen, Style, box, inked, stroke
from secretariat.documents.structure import CHAPTER, PARAGRAPH, TITLE, Mark
from secretariat.documents.styles import (
    BORDER,
    HAIRLINE,
    INK_FAINT,
    INK_SOFT,
    MARGIN,
    MM,
    PANEL,
    RIGHT,
    TEXT_WIDTH,
    WHITE,
)
from secretariat.documents.target import Target

MOST_KINDS, MOST_NAMES, MOST_COSTS = 6, 4, 4
"""What the page has room for, beside one more line for all the others."""

_ROW, _MONTH, _FIRST_MONTH, _DISC, _LEAST_BOX = 7.4, 10.0, 63.0, 5.2, 26.0
_HEADING, _PLAIN, _SOFT = Style(11.5, Face.BOLD), Style(9.5), Style(9.5, fill=INK_SOFT)
_STRONG, _SUM = Style(9.5, Face.SEMIBOLD), Style(9.5, Face.SEMIBOLD, anchor=END)
_AMOUNT, _SOFT_AMOUNT = Style(9.5, anchor=END), Style(9.5, fill=INK_SOFT, anchor=END)
_SMALL, _SMALL_END = Style(8.5, fill=INK_SOFT), Style(8.5, fill=INK_SOFT, anchor=END)
_CAPTION, _IN_DISC = Style(7.5, fill=INK_FAINT, anchor=END), Style(8.5, Face.SEMIBOLD, WHITE, MIDDLE)
_TITLE, _MONTH_NAME = Style(18.0, Face.BOLD), Style(7.5, fill=INK_FAINT, anchor=MIDDLE)


@dataclass(frozen=True, slots=True, kw_only=True)
class YearWords:
    """What all the pages of a year say alike; ``months`` are twelve short names, ``cost_columns`` two titles."""

    letterhead: Letterhead
    title: str
    year: str
    months: tuple[str, ...]
    people_title: str
    costs_title: str
    cost_columns: tuple[str, str]
    correction: str
    signer: str


@dataclass(frozen=True, slots=True, kw_only=True)
class YearPage:
    """One member's page, in words; a part that holds nothing is left out.

    ``figures`` are a value and its label. ``matrix`` has a name and twelve counts a row; ``events``, a day, a name and
    a count a row, stand in its place. ``people`` are names with their counts. ``costs`` are a name, what was paid and
    what a guest pays, the last row being the total. ``coming`` are a day and a name, ``call`` says whom to call.
    """

    reference: str
    title: str
    sentence: str
    figures: tuple[tuple[str, str], ...] = ()
    events_title: str = ""
    matrix: tuple[tuple[str, tuple[int, ...]], ...] = ()
    events: tuple[tuple[str, str, int], ...] = ()
    people: tuple[tuple[str, int], ...] = ()
    costs: tuple[tuple[str, str, str], ...] = ()
    costs_remark: str = ""
    coming_title: str = ""
    coming_remark: str = ""
    coming: tuple[tuple[str, str], ...] = ()
    call: str = ""


def write_years(target: Target, words: YearWords, pages: Sequence[YearPage], progress: Progress | None = None) -> int:
    """All pages in one PDF; how many. Raises ``NothingToPrint``, ``CannotWrite`` and ``Cancelled``."""
    kept: list[YearPages] = []

    def begin(paper: Paper) -> Callable[[YearPage], int]:
        kept[:] = kept or [YearPages(paper, words)]
        return kept[0].write

    return len(
        write_series(
            target,
            pages,
            begin,
            title=words.title,
            author=words.letterhead.name,
            on_recto=False,
            progress=progress,
            invariant=False,
            pages_of=None,
        )
    )


def each_year(words: YearWords, pages: Sequence[YearPage]) -> list[bytes]:
    """Each page as a PDF of its own, to go with an e-mail."""
    return each_of_series(
        pages, lambda paper: YearPages(paper, words).write, title=words.title, author=words.letterhead.name
    )


def box_widths(labels: tuple[str, ...]) -> tuple[float, ...]:
    """In mm, 4 apart: all alike, but that the last one, which may name a body, takes what its label needs."""
    room, others = TEXT_WIDTH - 4.0 * (len(labels) - 1), len(labels) - 1
    needed = width(labels[-1], _SMALL.face, _SMALL.size) / MM + 6.0
    last = room / len(labels)
    if needed > last:
        last = min(needed + 2.0, room - _LEAST_BOX * others)
    return (*((room - last) / others for _other in range(others)), last)


class YearPages:
    """Writes the pages of one year on a paper."""

    def __init__(self, paper: Paper, words: YearWords) -> None:
        self._paper, self._words, self._accent = paper, words, words.letterhead.accent
        self._text, self._box, self._stroke = Pen(paper).text, cache(box), cache(stroke)
        self._frame, self._grid, self._disc = cache(self._framed), cache(self._ruled), cache(self._counted)
        self._widths = cache(box_widths)
        self._figure = Style(20.0, Face.BOLD, self._accent)
        self._seen: list[str] = []
        self._read: list[tuple[Mark, str]] = []

    def write(self, page: YearPage, number: int = 1, count: int = 1) -> int:
        """One page, which may be the page ``number`` of a letter of ``count``; returns 1."""
        text, words = self._text, self._words
        self._seen, self._read = [], [(TITLE, text(MARGIN, 47.0, page.title, _TITLE))]
        self._say(text(RIGHT, 26.2, page.reference, _SMALL_END, 62.0))
        lines, size = break_lines(page.sentence, 10.5, TEXT_WIDTH), 10.5
        if len(lines) > 2:
            lines, size, _scale = fit_lines(page.sentence, Face.REGULAR, 10.25, 8.0, TEXT_WIDTH, 2)
        style = Style(size, fill=INK_SOFT)
        self._say(*[text(MARGIN, 55.3 + 5.3 * rank, line[0][1].rstrip(), style) for rank, line in enumerate(lines)])
        y = self._figures(page.figures) if page.figures else 60.0
        if page.matrix or page.events:
            self._read.append((CHAPTER, text(MARGIN, y + 12.0, page.events_title, _HEADING)))
            y = self._matrix(page, y + 20.8) if page.matrix else self._events(page, y + 15.5)
            y = max(self._people(page, y + 13.0), self._costs(page, y + 13.0))
        if page.coming:
            y = self._coming(page, y + 10.5)
        if page.call:
            y += 12.0
            self._say(text(MARGIN, y, page.call, Style(11.5, Face.SEMIBOLD)))
        room = TEXT_WIDTH - 3.0 - min(62.0, width(words.signer, Face.SEMIBOLD, 9.5) / MM)
        self._say(text(MARGIN, y + 9.8, words.correction, _SOFT, room), text(RIGHT, y + 9.8, words.signer, _SUM, 62.0))
        ink = self._paper.ink()
        ink.use(self._frame(number, count))
        inked(ink, self._seen, self._read, is_brief=self._paper.is_brief)
        self._paper.page(ink)
        return 1

    def _say(self, *operators: str) -> None:
        self._read.append((PARAGRAPH, " ".join(operators)))

    def _framed(self, number: int, count: int) -> Part:
        """The head and the foot."""
        ink, head, text = self._paper.ink(), self._words.letterhead, self._text
        left = (
            MARGIN
            + 4.0
            + draw_emblem(
                self._paper, ink, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=15.0, side=13.0
            )
        )
        ink.tag(PARAGRAPH)
        said = (
            text(left, 20.4, head.name, Style(14.0, Face.BOLD), 160.0 - left),
            text(left, 26.2, head.tagline, _SMALL, 125.0 - left),
            text(RIGHT, 20.4, self._words.year, Style(14.0, Face.BOLD, head.accent, END), 28.0),
        )
        ink.raw(f"q {' '.join(said)} Q", is_read=True)
        if head.is_demonstration:
            draw_demonstration_tag(ink, x=RIGHT, y=30.0, size=7.0, align="right")
        draw_footer(ink, head, number, count)
        return self._paper.part(ink)

    def _figures(self, figures: Sequence[tuple[str, str]]) -> float:
        x, text = MARGIN, self._text
        for (value, label), wide in zip(figures, self._widths(tuple(each[1] for each in figures)), strict=True):
            self._seen.append(self._box(x, 68.0, wide, 18.0, PANEL, 2.0))
            self._say(text(x + 4.0, 77.4, value, self._figure, wide - 6), text(x + 4.0, 82.6, label, _SMALL, wide - 6))
            x += wide + 4.0
        return 86.0

    def _ruled(self, top: float, rows: int, has_months: bool) -> str:
        months = enumerate(self._words.months if has_months else ())
        return "\n".join(
            (
                *(box(MARGIN, top + rank * _ROW, TEXT_WIDTH, 0.18, HAIRLINE) for rank in range(rows + 1)),
                *(self._text(_FIRST_MONTH + rank * _MONTH, top - 1.9, name, _MONTH_NAME, 9.5) for rank, name in months),
            )
        )

    def _counted(self, month: int, y: float, count: int) -> str:
        x = _FIRST_MONTH + month * _MONTH
        disc = stroke(x - _DISC / 2, y - 1.15, _DISC, _DISC, self._accent)
        return f"{disc} {self._text(x, y - 0.1, str(count), _IN_DISC, _DISC - 0.8)}"

    def _matrix(self, page: YearPage, top: float) -> float:
        text, disc = self._text, self._disc
        self._seen.append(self._grid(top, len(page.matrix), True))
        for rank, (name, counts) in enumerate(page.matrix):
            y = top + rank * _ROW + 4.9
            self._seen += [disc(month, y, count) for month, count in enumerate(counts) if count]
            self._say(self._name(y, name), text(RIGHT, y, str(sum(counts)), _SUM))
        return top + len(page.matrix) * _ROW

    def _name(self, y: float, name: str) -> str:
        """The name of a row; a long one on two small lines."""
        if width(name, Face.REGULAR, 8.5) <= 38.0 * MM:
            return self._text(MARGIN, y, name, _PLAIN, 38.0)
        first, *others = [line[0][1] for line in break_lines(name, 7.5, 38.0)]
        small = Style(7.5)
        if not others:
            return self._text(MARGIN, y, name, small, 39.0)
        rest = others[0].rstrip() + "…" * (len(others) > 1)
        return f"{self._text(MARGIN, y - 1.6, first, small, 39.0)} {self._text(MARGIN, y + 1.3, rest, small, 39.0)}"

    def _events(self, page: YearPage, top: float) -> float:
        text = self._text
        self._seen.append(self._grid(top, len(page.events), False))
        for rank, (day, name, count) in enumerate(page.events):
            y = top + rank * _ROW + 4.9
            self._say(
                text(MARGIN, y, day, _STRONG, 44.0),
                text(66.0, y, name, _PLAIN, 116.0),
                text(RIGHT, y, str(count), _SUM),
            )
        return top + len(page.events) * _ROW

    def _people(self, page: YearPage, y: float) -> float:
        if not page.people:
            return y - 13.0
        text, most = self._text, max(count for _name, count in page.people)
        self._read.append((CHAPTER, text(MARGIN, y, self._words.people_title, _HEADING)))
        y += 1.2
        for name, count in page.people:
            y += 6.6
            wide = max(3.0, round(34.0 * count / most))
            self._seen.append(self._stroke(54.0, y - 1.2, wide, 3.0, self._accent))
            self._say(text(MARGIN, y, name, _PLAIN, 32.0), text(56.0 + wide, y, str(count), _STRONG))
        return y

    def _costs(self, page: YearPage, y: float) -> float:
        text, words, x = self._text, self._words, 102.0 if page.people else MARGIN
        self._read.append((CHAPTER, text(x, y, words.costs_title, _HEADING)))
        if page.costs:
            y += 5.9
            paid, guest = words.cost_columns
            self._say(text(166.0, y, paid, _CAPTION), text(RIGHT, y, guest, _CAPTION))
            for name, paid, guest in page.costs[:-1]:
                y += 5.5
                self._say(
                    text(x, y, name, _PLAIN, 146.0 - x),
                    text(166.0, y, paid, _AMOUNT, 19.0),
                    text(RIGHT, y, guest, _SOFT_AMOUNT, 22.0),
                )
            y += 7.0
            name, paid, guest = page.costs[-1]
            self._seen.append(self._box(x, y - 4.5, RIGHT - x, 0.2, BORDER))
            self._say(
                text(x, y, name, _STRONG), text(166.0, y, paid, _SUM, 30.0), text(RIGHT, y, guest, _SOFT_AMOUNT, 22.0)
            )
        if page.costs_remark:
            y += 5.4 if page.costs else 7.8
            self._say(text(x, y, page.costs_remark, _SMALL if page.costs else _SOFT, RIGHT - x))
        return y

    def _coming(self, page: YearPage, top: float) -> float:
        text, high = self._text, 14.6 + 5.8 * len(page.coming)
        self._seen += [
            self._box(MARGIN, top, TEXT_WIDTH, high, PANEL, 1.5),
            self._box(MARGIN, top, 1.2, high, self._accent),
        ]
        self._read.append((CHAPTER, text(26.0, top + 7.4, page.coming_title, _HEADING, 58.0)))
        if page.coming_remark:
            self._say(text(185.0, top + 7.4, page.coming_remark, _SMALL_END, 98.0))
        for rank, (day, name) in enumerate(page.coming):
            y = top + 14.7 + 5.8 * rank
            self._say(text(26.0, y, day, _STRONG, 49.0), text(77.0, y, name, _PLAIN, 108.0))
        return top + high
