"""Voting papers and ballots, several to an A4 sheet, with lines to cut along (AG-26, AG-27)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.progress import Progress
from secretariat.documents.flow import break_lines, fit_lines
from secretariat.documents.fonts import Face
from secretariat.documents.ink import Ink
from secretariat.documents.page import NothingToPrint, new_paper
from secretariat.documents.structure import FIRST_CHOICE, NEXT_CHOICE, PARAGRAPH, TITLE
from secretariat.documents.styles import INK, INK_SOFT, MARK, PAGE_HEIGHT, PAGE_WIDTH
from secretariat.documents.target import Target

_GRIDS = ((2, 4), (2, 2), (1, 2), (1, 1))  # columns and rows of papers on a page
_INNER = 8.0
_HEAD = 26.0
_CHOICE = 8.0
_LEAST_CHOICE = 4.4
_BOX = 4.2
_NOTE = 4.0
_TEXT_SIZE = 9.0
_LINE = 4.0
_ANSWER = 15.0
_BESIDE = 2  # so many answers stand beside their choice; more, below it


@dataclass(frozen=True, slots=True, kw_only=True)
class VotingPaper:
    """One paper: ``choices`` have a box each, ``notes`` say how many may be ticked and what makes it null.

    With ``answers`` each choice has a box for every one of them. Choices that ``has_texts`` take the lines they need;
    ``lead`` stands above them. Papers with any of these are four to a page at most.
    """

    heading: str
    title: str
    choices: tuple[str, ...]
    notice: str = ""
    notes: tuple[str, ...] = ()
    lead: str = ""
    answers: tuple[str, ...] = ()
    has_texts: bool = False

    @property
    def is_plain(self) -> bool:
        return not (self.lead or self.answers or self.has_texts)


def write_voting_papers(
    target: Target,
    papers: Sequence[VotingPaper],
    *,
    title: str,
    author: str,
    progress: Progress | None = None,
    invariant: bool = False,
) -> int:
    """Write every paper, all of one size, and return the number of pages; nothing names the voter."""
    if not papers:
        raise NothingToPrint
    columns, rows = max((_grid(paper) for paper in set(papers)), key=lambda grid: _GRIDS.index(grid))
    wide, high = PAGE_WIDTH / columns, PAGE_HEIGHT / rows
    with new_paper(target, title=title, author=author, invariant=invariant) as paper:
        a_page = columns * rows
        for start in range(0, len(papers), a_page):
            ink = paper.ink()
            _cut_lines(ink, columns, rows)
            for rank, each in enumerate(papers[start : start + a_page]):
                row, column = divmod(rank, columns)
                _draw(ink, each, column * wide, row * high, wide, high)
            paper.page(ink)
            if progress is not None:
                progress.update(min(start + a_page, len(papers)), len(papers))
        return paper.page_count


def _grid(paper: VotingPaper) -> tuple[int, int]:
    """The most papers a page on which all choices have room."""
    for columns, rows in _GRIDS if paper.is_plain else _GRIDS[1:]:
        needed = -(-len(paper.choices) // _choice_columns(columns)) * _CHOICE
        if not paper.is_plain:
            needed = _height(paper, PAGE_WIDTH / columns - 2 * _INNER, 1.0)
        if _HEAD + needed + len(paper.notes) * _NOTE + 2 * _INNER <= PAGE_HEIGHT / rows:
            return columns, rows
    return _GRIDS[-1]


def _choice_columns(columns: int) -> int:
    return 2 if columns == 1 else 1


def _cut_lines(ink: Ink, columns: int, rows: int) -> None:
    for column in range(1, columns):
        x = column * PAGE_WIDTH / columns
        ink.rule(x, 0.0, x, PAGE_HEIGHT, stroke=MARK, dash="[3 3] 0")
    for row in range(1, rows):
        y = row * PAGE_HEIGHT / rows
        ink.rule(0.0, y, PAGE_WIDTH, y, stroke=MARK, dash="[3 3] 0")


def _draw(ink: Ink, paper: VotingPaper, x: float, y: float, wide: float, high: float) -> None:
    left, room = x + _INNER, wide - 2 * _INNER
    top = y + _INNER
    heading = fit_lines(paper.heading, Face.REGULAR, 8.0, 6.0, room, 1)
    ink.tag(PARAGRAPH)
    ink.line(left, top + 3.0, heading.lines[0], size=heading.size, fill=INK_SOFT)
    title = fit_lines(paper.title, Face.BOLD, 11.5, 7.5, room, 3)
    pitch = min(5.0, 15.0 / len(title.lines))
    ink.tag(TITLE)
    for rank, line in enumerate(title.lines):
        ink.line(left, top + 9.0 + rank * pitch, line, size=title.size)
    if paper.notice:
        notice = fit_lines(paper.notice, Face.MEDIUM, 8.5, 6.0, room, 1)
        ink.tag(PARAGRAPH)
        ink.line(left, top + _HEAD - 2.5, notice.lines[0], size=notice.size)
    notes_top = y + high - _INNER - len(paper.notes) * _NOTE
    if paper.is_plain:
        _draw_names(ink, paper, left, top + _HEAD, room, notes_top)
    else:
        _draw_texts(ink, paper, left, top + _HEAD, room, notes_top)
    for rank, note in enumerate(paper.notes):
        text = fit_lines(note, Face.REGULAR, 7.5, 5.0, room, 1)
        ink.tag(PARAGRAPH)
        ink.line(left, notes_top + rank * _NOTE + 2.8, text.lines[0], size=text.size, fill=INK_SOFT)


def _draw_names(ink: Ink, paper: VotingPaper, left: float, top: float, room: float, bottom: float) -> None:
    across = _choice_columns(round(PAGE_WIDTH / (room + 2 * _INNER)))
    lines = max(1, -(-len(paper.choices) // across))
    step = max(_LEAST_CHOICE, min(_CHOICE, (bottom - top) / lines))
    column_wide = room / across
    for rank, choice in enumerate(paper.choices):
        column, row = divmod(rank, lines)
        box_left, box_top = left + column * column_wide, top + row * step
        side = min(_BOX, step - 0.6)
        ink.box(box_left, box_top, side, side, stroke=INK, weight=0.8)
        text = fit_lines(choice, Face.REGULAR, min(10.0, step * 1.6), 6.0, column_wide - side - 5.0, 1)
        ink.tag(NEXT_CHOICE if rank else FIRST_CHOICE)
        ink.line(box_left + side + 2.5, box_top + side / 2 + 1.2, text.lines[0], size=text.size)


def _text_room(paper: VotingPaper, room: float) -> float:
    """The width that the boxes leave to the text of a choice."""
    if not paper.answers:
        return room - _BOX - 2.5
    return room - len(paper.answers) * _ANSWER if len(paper.answers) <= _BESIDE else room


def _height(paper: VotingPaper, room: float, scale: float) -> float:
    """Millimetres that the lead and the choices take at a share of their usual size."""
    size, below = _TEXT_SIZE * scale, len(paper.answers) > _BESIDE
    lead = len(break_lines(paper.lead, size, room, Face.REGULAR)) + 1 if paper.lead else 0
    lines = sum(len(break_lines(each, size, _text_room(paper, room), Face.REGULAR)) for each in paper.choices)
    return (lead + lines + len(paper.choices) * (2.5 if below else 1)) * _LINE * scale


def _draw_texts(ink: Ink, paper: VotingPaper, left: float, top: float, room: float, bottom: float) -> None:
    """Choices in full; what a whole page does not hold is written smaller."""
    scale = 1.0
    while _height(paper, room, scale) > bottom - top:
        scale *= 0.95
    size, pitch, side = _TEXT_SIZE * scale, _LINE * scale, _BOX * scale

    def write(text: str, x: float, y: float, wide: float) -> float:
        for line in break_lines(text, size, wide, Face.REGULAR):
            ink.line(x, y + 0.8 * pitch, line, size=size)
            y += pitch
        return y

    if paper.lead:
        ink.tag(PARAGRAPH)
        top = write(paper.lead, left, top, room) + pitch
    wide, is_below = _text_room(paper, room), len(paper.answers) > _BESIDE
    each_wide = room / len(paper.answers) if is_below else _ANSWER
    for rank, choice in enumerate(paper.choices):
        if not paper.answers:
            ink.box(left, top, side, side, stroke=INK, weight=0.8)
        ink.tag(NEXT_CHOICE if rank else FIRST_CHOICE)
        end = write(choice, left if paper.answers else left + room - wide, top, wide)
        y = end + pitch / 4 if is_below else top
        for at, answer in enumerate(paper.answers):
            x = left + room - (len(paper.answers) - at) * each_wide
            ink.box(x, y, side, side, stroke=INK, weight=0.8)
            word = fit_lines(answer, Face.REGULAR, size * (0.75 if is_below else 1), 4.0, each_wide - side - 3.0, 1)
            ink.line(x + side + 1.0, y + 0.75 * side, word.lines[0], size=word.size)
        top = end + pitch * (2.5 if is_below else 1)
