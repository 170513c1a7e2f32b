"""Write ruled tables in landscape, such as a timetable or a list with boxes to tick by hand."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, paginate_document, write_block_pages
from secretariat.pdf.styles import MARGIN, MM, PANEL
from secretariat.pdf.table_layout import PdfColumn, PdfTableLayout, add_background, fit_column_widths
from secretariat.pdf.writer import PdfWriter, create_pdf

_LARGEST_SIZE = 22
_PADDINGS = (16.0, 12.0, 9.0, 7.0, 5.0, 4.0, 3.0, 2.0)  # in mm, above and below a row
_INSET_PER_POINT = 0.22  # in mm on each side of a text that fills a page, for each point of its size


class GridCell(NamedTuple):
    """A cell's text, under a heading in bold. Either may be empty."""

    text: str = ""
    heading: str = ""


class GridSheet(Struct, frozen=True, kw_only=True):
    """A table that starts its own sheet of paper.

    Attributes:
        notes: Lines under the title; empty ones are left out.
        spare_row_count: Blank rows at the end, as far as they need no further page.
        size: That of the text, in points.
        fills_page: Enlarge the text and the rows as far as one page holds them.
        footnote: A text under the table.
    """

    title: str
    notes: Sequence[str]
    columns: Sequence[PdfColumn]
    rows: Sequence[Sequence[GridCell]]
    spare_row_count: int = 0
    size: float = 8.5
    fills_page: bool = False
    footnote: str = ""


def write_grid_sheets(
    target: Target, letterhead: Letterhead, title: str, sheets: Sequence[GridSheet], *, progress: Progress | None = None
) -> int:
    """Write the sheets into one PDF and return its page count. Raises ``PdfWriteError``."""
    with create_pdf(target, title=title, author=letterhead.name, is_landscape=True) as pdf:
        page_count = 0
        for done, sheet in enumerate(sheets, start=1):
            blocks = _fill_page(pdf, sheet) if sheet.fills_page else _build_blocks(pdf, sheet, sheet.size)
            page_count += write_block_pages(pdf, letterhead, sheet.title, blocks)
            if progress is not None:
                progress.update(done, len(sheets))
        return page_count


def _fill_page(pdf: PdfWriter, sheet: GridSheet) -> tuple[Block, ...]:
    """Lay out a sheet in the largest type that breaks no word or row and needs one page, or else in its own size."""
    room = (pdf.new_canvas().width - 2 * MARGIN) / len(sheet.columns)
    texts = [column.title for column in sheet.columns] + [text for row in sheet.rows for cell in row for text in cell]
    words = {word for text in texts for word in text.replace("\n", " ").split(" ")}
    widest = max(measure_text(word, Face.SEMIBOLD, 1.0) for word in words) / MM + 2 * _INSET_PER_POINT

    def fits(blocks: Sequence[Block]) -> bool:
        # A very tall row is cut into several strips, which the grid would rule off from each other.
        return len(blocks[1].strips) == len(sheet.rows) and len(paginate_document(pdf, blocks)) == 1

    sizes = range(min(_LARGEST_SIZE, int((room - 0.2) / widest)), int(sheet.size), -1)
    size = next((size for size in sizes if fits(_build_blocks(pdf, sheet, size, _PADDINGS[-1]))), sheet.size)
    padded = (_build_blocks(pdf, sheet, size, padding) for padding in _PADDINGS)
    return next(filter(fits, padded), None) or _build_blocks(pdf, sheet, size, _PADDINGS[-1])


def _build_blocks(pdf: PdfWriter, sheet: GridSheet, size: float, padding: float = 1.2) -> tuple[Block, ...]:
    page = pdf.new_canvas()
    wide = page.width - 2 * MARGIN
    texts = [[f"{cell.heading}\n{cell.text}" for cell in row] for row in sheet.rows]
    inset = size * _INSET_PER_POINT if sheet.fills_page else 1.2
    columns = fit_column_widths(sheet.columns, texts, wide=wide, size=size, inset=inset)
    shape = PdfTableLayout(
        columns, wide=wide, size=size, pitch=size * 0.48, tallest=page.height - 100, padding=padding, inset=inset
    )

    heading = Block(tuple(build_heading_strips(sheet.title, list(filter(None, sheet.notes)), wide=wide)))
    header = shape.add_grid(add_background(shape.build_header(columns), left=MARGIN, wide=wide, fill=PANEL))
    rows = []
    for row in sheet.rows:
        cells = [shape.break_cell(index, cell.heading, cell.text) for index, cell in enumerate(row)]
        rows += [shape.add_grid(strip) for strip in shape.build_row(cells)]

    below = [Block((gap(3.0), *paragraph(sheet.footnote, wide=wide, size=9.5, pitch=4.9)))] if sheet.footnote else []
    blocks = (heading, Block(tuple(rows), header=header), *below)
    page_count = len(paginate_document(pdf, blocks))
    (spare_row,) = shape.build_row([" "] * len(columns))
    for _spare in range(sheet.spare_row_count):
        rows.append(shape.add_grid(spare_row))
        longer = (heading, Block(tuple(rows), header=header), *below)
        if len(paginate_document(pdf, longer)) == page_count:
            blocks = longer
    return blocks
