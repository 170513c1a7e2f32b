"""Write multi-page documents from blocks, with a letterhead, running heads and numbered footers."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import nullcontext

from secretariat.core.locale_formatting import join_details
from secretariat.core.progress import Progress
from secretariat.pdf.accessibility_tags import PARAGRAPH, TITLE
from secretariat.pdf.block_layout import Block, BlockSlice, Strip, gap, paginate, paragraph
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead, draw_footer, draw_head_rule, draw_running_head
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.styles import FOOTER_HEIGHT, MARGIN
from secretariat.pdf.text_wrapping import fit_line, fit_lines
from secretariat.pdf.writer import PdfWriter

FIRST_TOP = 36.0
NEXT_TOP = 24.0
_HEAD_SIDE = 11.0


def write_block_pages(
    pdf: PdfWriter,
    head: Letterhead,
    title: str,
    blocks: Sequence[Block],
    *,
    progress: Progress | None = None,
    last_mark: str = "",
) -> int:
    """Write the blocks with ``last_mark`` in the last footer, and return the page count."""
    pages = paginate_document(pdf, blocks)
    for number, runs in enumerate(pages, start=1):
        canvas = pdf.new_canvas()
        if number == 1:
            _draw_head(pdf, canvas, head)
        else:
            draw_running_head(canvas, head, title)

        for run in runs:
            draw_block_slice(canvas, blocks[run.block], run)

        footer_mark = last_mark if number == len(pages) else ""
        draw_footer(canvas, head, page=number, page_count=len(pages), mark=footer_mark)
        pdf.add_page(canvas, may_be_back=number > 1)
        if progress is not None:
            progress.update(number, len(pages))
    return len(pages)


def draw_block_slice(canvas: PdfCanvas, block: Block, run: BlockSlice) -> None:
    top = run.top
    if block.header is not None:
        # A repeated table header is an artifact, so that screen readers read it only once.
        with canvas.artifact(ARTIFACT) if run.start else nullcontext():
            block.header.draw(canvas, top)
        top += block.header.height

    for strip in block.strips[run.start : run.end]:
        strip.draw(canvas, top)
        top += strip.height


def paginate_document(
    pdf: PdfWriter, blocks: Sequence[Block], *, first_top: float = FIRST_TOP
) -> list[list[BlockSlice]]:
    """Return the block slices of each page, using the standard margins, without drawing anything."""
    return paginate(
        blocks, first_top=first_top, next_top=NEXT_TOP, bottom=pdf.new_canvas().height - FOOTER_HEIGHT - 4.0
    )


def build_heading_strips(title: str, lines: Sequence[str] = (), *, wide: float) -> list[Strip]:
    """Lay out a document's title and the lines of details under it."""
    strips = paragraph(title, wide=wide, size=14.0, pitch=6.6, face=Face.BOLD, keeps_with_next=True, mark=TITLE)
    for line in lines:
        strips += paragraph(line, wide=wide, size=9.5, pitch=4.9, keeps_with_next=True)
    return [*strips, gap(3.0)]


def _draw_head(pdf: PdfWriter, canvas: PdfCanvas, head: Letterhead) -> None:
    """Draw a compact letterhead, since these documents need no address window."""
    used = draw_emblem(
        pdf, canvas, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=13.0, side=_HEAD_SIDE
    )

    left = MARGIN + used + 3.5
    right = canvas.width - MARGIN
    max_width = right - left - (42.0 if head.is_demonstration else 0.0)
    name = fit_lines(head.name, Face.BOLD, 12.0, 8.0, max_width, 1)
    canvas.tag(PARAGRAPH)
    canvas.draw_spans(left, 17.8, name.lines[0], size=name.size)

    about = join_details(head.tagline, *head.address_lines[:2])
    if about:
        fitted = fit_line(about, Face.REGULAR, (8.5, 8.0, 7.0), right - left)
        canvas.tag(PARAGRAPH)
        canvas.draw_spans(left, 22.8, fitted.lines[0], size=fitted.size, scale=fitted.scale)
    if head.is_demonstration:
        draw_demonstration_tag(canvas, x=right, y=13.6, size=8.5, align="right")
    draw_head_rule(canvas, head, 27.0)
