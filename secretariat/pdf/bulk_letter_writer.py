"""Write letters for window envelopes, thousands in seconds: common content is measured and drawn once."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import groupby
from typing import NamedTuple, TypeVar

from secretariat.core.progress import Progress
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, BlockSlice, paginate
from secretariat.pdf.canvas import PdfCanvas, SharedDrawing
from secretariat.pdf.colours import LINE_CONTRAST, darken
from secretariat.pdf.document_series import build_series_pdfs, write_series
from secretariat.pdf.letter_block_builders import (
    build_coupon_block,
    build_part_block,
    build_signature_block,
    build_title_block,
)
from secretariat.pdf.letter_content import Letter, ReplyCoupon
from secretariat.pdf.letterhead import (
    ADDRESS_X,
    Letterhead,
    draw_address,
    draw_fold_marks,
    draw_footer,
    draw_letterhead,
    draw_reference_lines,
    draw_running_head,
)
from secretariat.pdf.styles import MARGIN, PANEL, TEXT_WIDTH
from secretariat.pdf.writer import PdfWriter

_DATE_BASELINE = 103.0
_FIRST_TOP = 106.0
_NEXT_TOP = 26.0
_BOTTOM = 275.0
_GAP_SCALES = (1.0, 0.7, 0.45, 0.15)
_MAX_CACHED_BLOCKS = 500
T = TypeVar("T")


def write_letters(
    target: Target,
    head: Letterhead,
    readers: Iterable[T],
    letter_of: Callable[[T], Letter],
    *,
    title: str,
    progress: Progress | None = None,
    invariant: bool = False,
    pages_of: Callable[[T, int, int], None] | None = None,
    factur_x: bytes = b"",
) -> tuple[int, ...]:
    """Write each recipient's letter into one PDF and return their page counts. See ``write_series``."""
    make_writer = partial(_make_letter_writer, head, letter_of)
    return write_series(
        target,
        readers,
        make_writer,
        title=title,
        author=head.name,
        progress=progress,
        invariant=invariant,
        pages_of=pages_of,
        factur_x=factur_x,
    )


def build_letter_pdfs(
    head: Letterhead,
    readers: Iterable[T],
    letter_of: Callable[[T], Letter],
    *,
    title: str,
) -> list[bytes]:
    """Return each recipient's letter as a separate PDF, to attach to an e-mail or to archive."""
    make_writer = partial(_make_letter_writer, head, lambda letter: letter)
    # The files of a series all hold its pictures, so each letterhead has a series of its own.
    return [
        file
        for _letterhead, letters in groupby(map(letter_of, readers), key=lambda letter: letter.letterhead)
        for file in build_series_pdfs(letters, make_writer, title=title, author=head.name)
    ]


def _make_letter_writer(head: Letterhead, letter_of: Callable[[T], Letter], pdf: PdfWriter) -> Callable[[T], int]:
    get_page_writer = cache(partial(LetterPageWriter, pdf))

    def write(reader: T) -> int:
        letter = letter_of(reader)
        return get_page_writer(letter.letterhead or head).write(letter)

    return write


class _LetterLayout(NamedTuple):
    """Hold a letter's pages, and the scale of the gaps with which they were laid out."""

    gap_scale: float
    pages: list[list[BlockSlice]]


class _CachedBlock:
    """Hold a measured block of a letter. Once reused, the block is drawn only once for all letters."""

    def __init__(self, block: Block) -> None:
        self.shape = tuple((strip.height, strip.is_gap, strip.keeps_with_next) for strip in block.strips)
        self.is_common = False
        self.drawn: dict[tuple[float, int, int], SharedDrawing] = {}
        self._by_gap_scale = {1.0: block}

    def with_gap_scale(self, gap_scale: float) -> Block:
        """Return the block with the height of its gaps multiplied by ``gap_scale``."""
        scaled = self._by_gap_scale.get(gap_scale)
        if scaled is None:
            block = self._by_gap_scale[1.0]
            strips = [
                strip._replace(height=strip.height * gap_scale) if strip.is_gap else strip for strip in block.strips
            ]
            scaled = self._by_gap_scale[gap_scale] = replace(block, strips=tuple(strips))
        return scaled


class LetterPageWriter:
    """Write an association's letters into a PDF."""

    def __init__(self, pdf: PdfWriter, head: Letterhead) -> None:
        self._pdf = pdf
        self._head = head
        self._cached_blocks: dict[tuple[Callable[..., Block], tuple[Hashable, ...]], _CachedBlock] = {}
        self._shared_drawings: dict[tuple[Callable[..., None], tuple[Hashable, ...]], SharedDrawing] = {}
        self._layouts: dict[Hashable, _LetterLayout] = {}

        canvas = pdf.new_canvas()
        self._reference_baseline = draw_letterhead(pdf, canvas, head)
        draw_fold_marks(canvas)
        self._top = pdf.share(canvas)

    def write(self, letter: Letter, following: int = 0) -> int:
        """Write one letter and return its page count. The footer's total includes ``following`` extra pages."""
        pieces = self._build_blocks(letter)
        has_coupon = any(isinstance(part, ReplyCoupon) for part in letter.parts)
        gap_scale, pages = self._paginate(pieces, has_coupon=has_coupon)
        count = len(pages) + following

        for number, runs in enumerate(pages, start=1):
            canvas = self._pdf.new_canvas()
            if number == 1:
                # Drawing shared content before personal content needs two streams instead of four.
                canvas.draw_shared(self._top)
                canvas.draw_shared(self._get_shared_drawing(_draw_date, letter.place_and_date))
                title_run, *remaining_runs = runs  # the title is drawn before the references and the address
                self._draw(canvas, pieces[0], title_run, gap_scale)
                draw_reference_lines(canvas, letter.reference_lines, self._reference_baseline)
                draw_address(canvas, letter.address_lines)
            else:
                canvas.draw_shared(self._get_shared_drawing(draw_running_head, letter.subject))
                remaining_runs = runs

            for run in remaining_runs:
                self._draw(canvas, pieces[run.block], run, gap_scale)
            canvas.draw_shared(self.footer(number, count))

            # Cutting out a coupon would remove whatever is printed behind it.
            is_coupon_page = has_coupon and number == len(pages)
            self._pdf.add_page(canvas, may_be_back=number > 1 and not is_coupon_page)
        return len(pages)

    def footer(self, page: int, count: int) -> SharedDrawing:
        """Return the shared footer drawing for page ``page`` of ``count``."""
        return self._get_shared_drawing(draw_footer, page, count)

    def _build_blocks(self, letter: Letter) -> list[_CachedBlock]:
        """Return the blocks of the title, the body, the signatures and the reply coupons."""
        accent = darken(self._head.accent, LINE_CONTRAST)
        body = [part for part in letter.parts if not isinstance(part, ReplyCoupon)]
        blocks = [self._get_cached_block(build_title_block, letter.subject, letter.subtitle)]
        for rank, part in enumerate(body):
            is_first = rank == 0
            is_last = rank == len(body) - 1
            blocks.append(
                self._get_cached_block(build_part_block, part, accent, is_first, is_last, self._pdf, letter.pictures)
            )
        blocks.append(self._get_cached_block(build_signature_block, letter.signatories, self._pdf))
        blocks.extend(
            self._get_cached_block(build_coupon_block, part) for part in letter.parts if isinstance(part, ReplyCoupon)
        )
        return blocks

    def _get_cached_block(self, make: Callable[..., Block], *arguments: Hashable) -> _CachedBlock:
        cached = self._cached_blocks.get((make, arguments))
        if cached is not None:
            cached.is_common = True
            return cached
        if len(self._cached_blocks) >= _MAX_CACHED_BLOCKS:
            self._cached_blocks = {key: piece for key, piece in self._cached_blocks.items() if piece.is_common}
        cached = self._cached_blocks[make, arguments] = _CachedBlock(make(*arguments))
        return cached

    def _paginate(self, pieces: Sequence[_CachedBlock], *, has_coupon: bool) -> _LetterLayout:
        """Return the layout of a letter, which all letters whose blocks have the same shapes share."""
        key = tuple([piece.shape for piece in pieces])
        layout = self._layouts.get(key)
        if layout is not None:
            return layout

        layout = _find_shortest_layout(pieces)
        if has_coupon:
            # Put the tear-off coupon at the bottom of the last page.
            last_page = layout.pages[-1]
            run = last_page[-1]
            strips = pieces[-1].with_gap_scale(layout.gap_scale).strips[run.start : run.end]
            last_page[-1] = run._replace(top=_BOTTOM - sum(strip.height for strip in strips))
        self._layouts[key] = layout
        return layout

    def _draw(self, canvas: PdfCanvas, piece: _CachedBlock, run: BlockSlice, gap_scale: float) -> None:
        block = piece.with_gap_scale(gap_scale)
        if not piece.is_common:
            _draw_run(canvas, block, run, run.top)
            return

        key = (gap_scale, run.start, run.end)
        part = piece.drawn.get(key)
        if part is None:
            shared = self._pdf.new_canvas()
            _draw_run(shared, block, run, 0.0)
            part = piece.drawn[key] = self._pdf.share(shared)
        canvas.draw_shared(part, dy=run.top)

    def _get_shared_drawing(self, draw: Callable[..., None], *arguments: Hashable) -> SharedDrawing:
        """Return the drawing that ``draw`` makes with these arguments, creating it once."""
        drawing = self._shared_drawings.get((draw, arguments))
        if drawing is None:
            canvas = self._pdf.new_canvas()
            draw(canvas, self._head, *arguments)
            drawing = self._shared_drawings[draw, arguments] = self._pdf.share(canvas)
        return drawing


def _find_shortest_layout(pieces: Sequence[_CachedBlock]) -> _LetterLayout:
    """Paginate, tightening the gaps only if that saves a page, such as one with only the signature."""
    layouts = []
    for gap_scale in _GAP_SCALES:
        blocks = [piece.with_gap_scale(gap_scale) for piece in pieces]
        pages = paginate(blocks, first_top=_FIRST_TOP, next_top=_NEXT_TOP, bottom=_BOTTOM)
        layouts.append(_LetterLayout(gap_scale, pages))
        if len(pages) == 1:
            break
    return min(layouts, key=lambda layout: len(layout.pages))


def _draw_date(canvas: PdfCanvas, _head: Letterhead, text: str) -> None:
    canvas.tag(PARAGRAPH)
    canvas.draw_text(ADDRESS_X, _DATE_BASELINE, text)


def _draw_run(canvas: PdfCanvas, block: Block, run: BlockSlice, top: float) -> None:
    strips = block.strips[run.start : run.end]
    if block.accent:
        above = strips[0].height if strips[0].is_gap else 0.0
        high = sum(strip.height for strip in strips) - above
        canvas.draw_rect(MARGIN, top + above, TEXT_WIDTH, high, radius=1.0, fill=PANEL)
        canvas.draw_rect(MARGIN, top + above, 1.2, high, fill=block.accent)
    for strip in strips:
        strip.draw(canvas, top)
        top += strip.height
