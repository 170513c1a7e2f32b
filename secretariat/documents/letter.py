"""Letters for window envelopes, thousands in a few seconds: what many of them say is measured and drawn once."""

from __future__ import annotations

import io
from collections.abc import Callable, Hashable, Iterable, Sequence, Sized
from dataclasses import replace
from functools import partial
from typing import TypeVar

from secretariat.base.progress import Progress
from secretariat.documents.blocks import Block, Run, paginate
from secretariat.documents.ink import Ink, Part
from secretariat.documents.letter_blocks import coupon_block, image_block, part_block, signature_block, title_block
from secretariat.documents.letter_parts import Coupon, Image, Letter
from secretariat.documents.letterhead import (
    ADDRESS_X,
    Letterhead,
    draw_address,
    draw_fold_marks,
    draw_footer,
    draw_letterhead,
    draw_reference_lines,
    draw_running_head,
)
from secretariat.documents.metadata import held_invoice
from secretariat.documents.page import TOLD_IN_FULL, NothingToPrint, Paper, new_paper
from secretariat.documents.structure import PARAGRAPH
from secretariat.documents.styles import MARGIN, PANEL, TEXT_WIDTH
from secretariat.documents.target import Target

_DATE_BASELINE = 103.0
_FIRST_TOP = 106.0
_NEXT_TOP = 26.0
_BOTTOM = 275.0
_AIR = (1.0, 0.7, 0.45, 0.15)
_MOST_KEPT = 500

T = TypeVar("T")

NextPage = Callable[[int, int], object]
"""Writes one more page behind a letter, given its number and the number of all pages."""
Following = Callable[[Paper], Callable[[T], Sequence[NextPage]]]
"""Given the paper: what follows the letter of each reader."""


def write_letters(
    target: Target,
    head: Letterhead,
    readers: Iterable[T],
    letter_of: Callable[[T], Letter],
    *,
    title: str,
    on_recto: bool = False,
    progress: Progress | None = None,
    invariant: bool = False,
    pages_of: Callable[[T, int, int], None] | None = None,
    factur_x: bytes = b"",
    following: Following[T] | None = None,
) -> tuple[int, ...]:
    """Write the letter of each reader into one PDF of that title, as :func:`write_series` does."""
    begin = partial(_writer, head, letter_of, following)
    return write_series(
        target,
        readers,
        begin,
        title=title,
        author=head.name,
        on_recto=on_recto,
        progress=progress,
        invariant=invariant,
        pages_of=pages_of,
        factur_x=factur_x,
    )


def each_letter(
    head: Letterhead,
    readers: Iterable[T],
    letter_of: Callable[[T], Letter],
    *,
    title: str,
    following: Following[T] | None = None,
) -> list[bytes]:
    """The letter of each reader as a PDF of its own, to go with an e-mail or to be kept."""
    return each_of_series(readers, partial(_writer, head, letter_of, following), title=title, author=head.name)


def _writer(
    head: Letterhead, letter_of: Callable[[T], Letter], following: Following[T] | None, paper: Paper
) -> Callable[[T], int]:
    pages, behind = LetterPages(paper, head), following(paper) if following else None

    def write(reader: T) -> int:
        more = behind(reader) if behind else ()
        own = pages.write(letter_of(reader), len(more))
        for number, page in enumerate(more, start=own + 1):
            page(number, own + len(more))
        return own + len(more)

    return write


def each_of_series(
    readers: Iterable[T], begin: Callable[[Paper], Callable[[T], int]], *, title: str, author: str
) -> list[bytes]:
    """What :func:`write_series` writes, in one PDF for each reader: for some hundreds together."""
    paper = Paper(io.BytesIO(), title=title, author=author, is_cut=True)
    write = begin(paper)
    for reader in readers:
        write(reader)
        paper.end_section()
    return paper.files()


def write_series(
    target: Target,
    readers: Iterable[T],
    begin: Callable[[Paper], Callable[[T], int]],
    *,
    title: str,
    author: str,
    on_recto: bool,
    progress: Progress | None,
    invariant: bool,
    pages_of: Callable[[T, int, int], None] | None,
    factur_x: bytes = b"",
) -> tuple[int, ...]:
    """Write what ``begin`` gives for each reader into one PDF; returns how many pages each has, in their order.

    ``on_recto`` adds a blank page (not counted) after a letter of an odd number of pages, so that each starts on
    a recto. ``pages_of(reader, first page from 1, page count)`` is told where each letter lies. Raises
    ``NothingToPrint``, ``CannotWrite``, and ``Cancelled`` from ``progress``: then nothing is written.
    """
    total = len(readers) if isinstance(readers, Sized) else 0
    counts: list[int] = []
    with new_paper(target, title=title, author=author, invariant=invariant, held=held_invoice(factur_x)) as paper:
        write = begin(paper)
        for reader in readers:
            if len(counts) == TOLD_IN_FULL:
                paper.is_brief = True
                write = begin(paper)
            if on_recto and paper.page_count % 2:
                paper.page(paper.ink())
            first = paper.page_count + 1
            counts.append(write(reader))
            paper.end_section()
            if pages_of is not None:
                pages_of(reader, first, counts[-1])
            if progress is not None:
                progress.update(len(counts), total)
        if not counts:
            raise NothingToPrint
    return tuple(counts)


class _Piece:
    """A part of letters with its measures; once it comes back it is drawn for all of them."""

    def __init__(self, block: Block) -> None:
        self.shape = tuple((strip.height, strip.is_gap, strip.keeps_with_next) for strip in block.strips)
        self.is_common = False
        self.drawn: dict[tuple[float, int, int], Part] = {}
        self._aired = {1.0: block}

    def aired(self, air: float) -> Block:
        """The block with its gaps narrowed to a share of their height."""
        found = self._aired.get(air)
        if found is None:
            block = self._aired[1.0]
            strips = [strip._replace(height=strip.height * air) if strip.is_gap else strip for strip in block.strips]
            found = self._aired[air] = replace(block, strips=tuple(strips))
        return found


class LetterPages:
    """Writes the letters of one association on a paper, with a ``mark`` at the foot of each page."""

    def __init__(self, paper: Paper, head: Letterhead, mark: str = "") -> None:
        self._paper, self._head, self._mark = paper, head, mark
        self._pieces: dict[tuple[Callable[..., Block], tuple[Hashable, ...]], _Piece] = {}
        self._parts: dict[tuple[Callable[..., None], tuple[Hashable, ...]], Part] = {}
        self._layouts: dict[Hashable, tuple[float, list[list[Run]]]] = {}
        ink = paper.ink()
        self._reference_baseline = draw_letterhead(paper, ink, head)
        draw_fold_marks(ink)
        self._top = paper.part(ink)

    def write(self, letter: Letter, following: int = 0) -> int:
        """Write one letter, which so many pages of another kind are to follow; returns its number of pages."""
        pieces = self._pieces_of(letter)
        air, pages = self._layout(pieces, has_coupon=any(isinstance(part, Coupon) for part in letter.parts))
        count = len(pages) + following
        for number, runs in enumerate(pages, start=1):
            ink = self._paper.ink()
            if number == 1:
                # What all letters share first, then what is this reader's own: two streams instead of four.
                ink.use(self._top)
                ink.use(self._shared(_draw_date, letter.place_and_date))
                self._draw(ink, pieces[0], runs[0], air)
                draw_reference_lines(ink, letter.reference_lines, self._reference_baseline)
                draw_address(ink, letter.address_lines)
            else:
                ink.use(self._shared(draw_running_head, letter.subject))
            for run in runs[number == 1 :]:
                self._draw(ink, pieces[run.block], run, air)
            ink.use(self.footer(number, count))
            self._paper.page(ink)
        return len(pages)

    def footer(self, page: int, count: int) -> Part:
        """The foot of a page."""
        return self._shared(draw_footer, page, count, self._mark)

    def _pieces_of(self, letter: Letter) -> list[_Piece]:
        """The title, the parts, the signatures, and below them what is cut off and returned."""
        accent, body = self._head.accent, [part for part in letter.parts if not isinstance(part, Coupon)]
        return [
            self._piece(title_block, letter.subject, letter.subtitle),
            *(
                self._piece(image_block, part, self._paper)
                if isinstance(part, Image)
                else self._piece(part_block, part, accent, not rank, rank == len(body) - 1)
                for rank, part in enumerate(body)
            ),
            self._piece(signature_block, letter.signatories, self._paper),
            *(self._piece(coupon_block, part) for part in letter.parts if isinstance(part, Coupon)),
        ]

    def _piece(self, make: Callable[..., Block], *told: Hashable) -> _Piece:
        found = self._pieces.get((make, told))
        if found is not None:
            found.is_common = True
            return found
        if len(self._pieces) >= _MOST_KEPT:
            self._pieces = {known: piece for known, piece in self._pieces.items() if piece.is_common}
        found = self._pieces[make, told] = _Piece(make(*told))
        return found

    def _layout(self, pieces: Sequence[_Piece], *, has_coupon: bool) -> tuple[float, list[list[Run]]]:
        """The pages of a letter, with less air between its parts where that saves a page for the signature alone."""
        key = tuple([piece.shape for piece in pieces])
        found = self._layouts.get(key)
        if found is None:
            tries = []
            for air in _AIR:
                blocks = [piece.aired(air) for piece in pieces]
                tries.append((air, paginate(blocks, first_top=_FIRST_TOP, next_top=_NEXT_TOP, bottom=_BOTTOM)))
                if len(tries[-1][1]) == 1:
                    break
            found = min(tries, key=lambda each: len(each[1]))
            if has_coupon:
                # What is cut off stands at the foot of the last page.
                run = found[1][-1][-1]
                strips = pieces[-1].aired(found[0]).strips[run.start : run.end]
                found[1][-1][-1] = run._replace(top=_BOTTOM - sum(strip.height for strip in strips))
            self._layouts[key] = found
        return found

    def _draw(self, ink: Ink, piece: _Piece, run: Run, air: float) -> None:
        block = piece.aired(air)
        if not piece.is_common:
            _draw_run(ink, block, run, run.top)
            return
        key = (air, run.start, run.end)
        part = piece.drawn.get(key)
        if part is None:
            shared = self._paper.ink()
            _draw_run(shared, block, run, 0.0)
            part = piece.drawn[key] = self._paper.part(shared)
        ink.use(part, dy=run.top)

    def _shared(self, draw: Callable[..., None], *told: Hashable) -> Part:
        """A drawing that pages share."""
        found = self._parts.get((draw, told))
        if found is None:
            ink = self._paper.ink()
            draw(ink, self._head, *told)
            found = self._parts[draw, told] = self._paper.part(ink)
        return found


def _draw_date(ink: Ink, _head: Letterhead, text: str) -> None:
    ink.tag(PARAGRAPH)
    ink.text(ADDRESS_X, _DATE_BASELINE, text)


def _draw_run(ink: Ink, block: Block, run: Run, top: float) -> None:
    strips = block.strips[run.start : run.end]
    if block.accent:
        above = strips[0].height if strips[0].is_gap else 0.0
        high = sum(strip.height for strip in strips) - above
        ink.box(MARGIN, top + above, TEXT_WIDTH, high, radius=1.0, fill=PANEL)
        ink.box(MARGIN, top + above, 1.2, high, fill=block.accent)
    for strip in strips:
        strip.draw(ink, top)
        top += strip.height
