"""Write ruled tables in landscape, such as a timetable or a list with boxes to tick by hand."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, paginate_document, write_block_pages
from secretariat.pdf.styles import MARGIN, PANEL
from secretariat.pdf.table_layout import PdfColumn, PdfTableLayout, add_background, fit_column_widths
from secretariat.pdf.writer import PdfWriter, create_pdf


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
    """

    title: str
    notes: Sequence[str]
    columns: Sequence[PdfColumn]
    rows: Sequence[Sequence[GridCell]]
    spare_row_count: int = 0
    size: float = 8.5


def write_grid_sheets(
    target: Target, letterhead: Letterhead, title: str, sheets: Sequence[GridSheet], *, progress: Progress | None = None
) -> int:
    """Write the sheets into one PDF and return its page count. Raises ``PdfWriteError``."""
    with create_pdf(target, title=title, author=letterhead.name, is_landscape=True) as pdf:
        page_count = 0
        for done, sheet in enumerate(sheets, start=1):
            page_count += write_block_pages(pdf, letterhead, sheet.title, _build_blocks(pdf, sheet))
            if progress is not None:
                progress.update(done, len(sheets))
        return page_count


def _build_blocks(pdf: PdfWriter, sheet: GridSheet) -> tuple[Block, Block]:
    page = pdf.new_canvas()
    wide = page.width - 2 * MARGIN
    texts = [[f"{cell.heading}\n{cell.text}" for cell in row] for row in sheet.rows]
    columns = fit_column_widths(sheet.columns, texts, wide=wide, size=sheet.size)
    shape = PdfTableLayout(columns, wide=wide, size=sheet.size, pitch=sheet.size * 0.48, tallest=page.height - 100)

    heading = Block(tuple(build_heading_strips(sheet.title, list(filter(None, sheet.notes)), wide=wide)))
    header = shape.add_grid(add_background(shape.build_header(columns), left=MARGIN, wide=wide, fill=PANEL))
    rows = []
    for row in sheet.rows:
        cells = [shape.break_cell(index, cell.heading, cell.text) for index, cell in enumerate(row)]
        rows += [shape.add_grid(strip) for strip in shape.build_row(cells)]

    blocks = (heading, Block(tuple(rows), header=header))
    page_count = len(paginate_document(pdf, blocks))
    (spare_row,) = shape.build_row([" "] * len(columns))
    for _spare in range(sheet.spare_row_count):
        rows.append(shape.add_grid(spare_row))
        longer = (heading, Block(tuple(rows), header=header))
        if len(paginate_document(pdf, longer)) == page_count:
            blocks = longer
    return blocks
