"""Stack blocks of text over as many pages as needed, breaking only between lines."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple

from secretariat.core.rich_text import Runs
from secretariat.core.structs import Struct
from secretariat.pdf.accessibility_tags import PARAGRAPH, StructureMark
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.fonts import Face
from secretariat.pdf.styles import BODY_PITCH, BODY_SIZE, MARGIN, TEXT_WIDTH
from secretariat.pdf.text_wrapping import TextLine, break_lines, break_runs


class PlacedText(NamedTuple):
    """Position a line in a strip: ``x`` on the page and ``baseline`` below the strip's top, in mm.

    ``mark`` starts a structure element; without one, the line continues the previous element. With ``link``, a
    percent-encoded address, the line can be clicked.
    """

    x: float
    baseline: float
    line: TextLine
    size: float
    mark: StructureMark | None = None
    link: str = ""


class PlacedPicture(NamedTuple):
    """Position a picture in a strip by its top left corner (mm), with its alternative text."""

    name: str
    x: float
    y: float
    wide: float
    high: float
    alternative: str = ""


class PlacedBox(NamedTuple):
    """Position a rectangle in a strip (mm). Thin filled rectangles serve as rules."""

    x: float
    y: float
    wide: float
    high: float
    fill: str = ""
    stroke: str = ""


class Strip(NamedTuple):
    """Hold an unbreakable horizontal slice of a block. A gap is dropped at the top of a page.

    ``draws`` is called with the canvas and the top position before the texts are drawn.
    """

    height: float
    texts: tuple[PlacedText, ...] = ()
    pictures: tuple[PlacedPicture, ...] = ()
    keeps_with_next: bool = False
    is_gap: bool = False
    boxes: tuple[PlacedBox, ...] = ()
    draws: Callable[[PdfCanvas, float], None] | None = None

    def draw(self, canvas: PdfCanvas, top: float) -> None:
        """Draw the strip with its upper edge ``top`` mm from the top of the page."""
        for box in self.boxes:
            canvas.draw_rect(box.x, top + box.y, box.wide, box.high, fill=box.fill, stroke=box.stroke)
        if self.draws is not None:
            self.draws(canvas, top)

        for text in self.texts:
            if text.mark is not None:
                canvas.tag(text.mark)
            if text.link:
                canvas.draw_link(text.x, top + text.baseline, text.line, text.link, size=text.size)
            else:
                canvas.draw_spans(text.x, top + text.baseline, text.line, size=text.size)

        for picture in self.pictures:
            name, x, y, wide, high, alternative = picture
            canvas.draw_image(name, x, top + y, wide, high, alternative=alternative)


class Block(Struct, frozen=True):
    """Hold a sequence of strips. ``accent`` adds a panel with a bar of that colour; ``header`` repeats on each page."""

    strips: tuple[Strip, ...]
    accent: str = ""
    header: Strip | None = None


class BlockSlice(NamedTuple):
    """Locate part of a block on a page: its header, if any, then ``strips[start:end]``, from ``top`` (mm)."""

    block: int
    start: int
    end: int
    top: float


def gap(height: float, *, keeps_with_next: bool = False) -> Strip:
    """Return a vertical space of ``height`` mm, which is dropped at the top of a page."""
    return Strip(height, is_gap=True, keeps_with_next=keeps_with_next)


def paragraph(
    text: str | Runs,
    *,
    x: float = MARGIN,
    wide: float = TEXT_WIDTH,
    size: float = BODY_SIZE,
    pitch: float = BODY_PITCH,
    face: Face = Face.REGULAR,
    keeps_with_next: bool = False,
    mark: StructureMark = PARAGRAPH,
) -> list[Strip]:
    """Wrap text into one strip per line, keeping the first two and the last two lines together.

    ``face`` is that of a plain text. ``size`` is in points; ``x``, ``wide`` and ``pitch`` (line height) are in mm.
    """
    lines = break_lines(text, size, wide, face) if isinstance(text, str) else break_runs(text, size, wide)
    # The baseline leaves equal space above capitals and below descenders.
    baseline = pitch / 2 + size * 0.12

    last = len(lines) - 1
    strips = []
    for rank, line in enumerate(lines):
        is_kept = keeps_with_next if rank == last else rank in (0, last - 1)
        placed = PlacedText(x, baseline, line, size, None if rank else mark)
        strips.append(Strip(pitch, (placed,), keeps_with_next=is_kept))
    return strips


def keep_last_lines_with_next(blocks: Sequence[Block], count: int = 4) -> list[Block]:
    """Keep the last lines with what follows, across blocks, e.g. so that nobody signs an otherwise empty page."""
    kept: list[Block] = []
    remaining = count
    for block in reversed(blocks):
        strips = list(block.strips)
        for index in reversed(range(len(strips))):
            if remaining and not strips[index].is_gap:
                strips[index] = strips[index]._replace(keeps_with_next=True)
                remaining = 0 if strips[index].pictures else remaining - 1  # a picture fills enough of the page
        kept.insert(0, replace(block, strips=tuple(strips)))
    return kept


def paginate(blocks: Sequence[Block], *, first_top: float, next_top: float, bottom: float) -> list[list[BlockSlice]]:
    """Distribute the strips over pages and return each page's slices. Gaps at the top of a page are dropped."""
    pages: list[list[BlockSlice]] = [[]]
    top = first_top
    for block_index, block in enumerate(blocks):
        strip_index = 0
        strips = block.strips
        while strip_index < len(strips):
            strip = strips[strip_index]
            page = pages[-1]
            if strip.is_gap and not page and len(pages) > 1:
                strip_index += 1
                continue

            needed = _measure_kept_together(blocks, block_index, strip_index)
            previous = page[-1] if page else None
            continues = previous is not None and previous.block == block_index and previous.end == strip_index
            header = block.header.height if block.header and not continues else 0.0
            if needed + header > bottom - next_top:  # too tall to stay together even on a new page
                needed = strip.height
            if top + header + needed > bottom + 1e-6 and page:
                pages.append([])
                top = next_top
                continue

            if previous is not None and continues:
                page[-1] = previous._replace(end=strip_index + 1)
            else:
                page.append(BlockSlice(block_index, strip_index, strip_index + 1, top))
                top += header
            top += strip.height
            strip_index += 1
    return pages


def _measure_kept_together(blocks: Sequence[Block], block_index: int, strip_index: int) -> float:
    """Return the height of a strip plus the following strips and gaps that must stay on its page."""
    total = 0.0
    is_kept = False
    while block_index < len(blocks):
        strips = blocks[block_index].strips
        while strip_index < len(strips):
            total += strips[strip_index].height
            if strips[strip_index].keeps_with_next:
                is_kept = True
            elif not (is_kept and strips[strip_index].is_gap):
                return total
            strip_index += 1
        block_index += 1
        strip_index = 0
        if block_index < len(blocks) and (header := blocks[block_index].header):
            total += header.height
    return total


def sum_strip_heights(strips: Sequence[Strip]) -> float:
    return sum(strip.height for strip in strips)
