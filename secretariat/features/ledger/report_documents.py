"""Write the financial report, or tables like its own, as a PDF or a workbook."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.features.ledger.report_tables import CellStyle, ReportCell, ReportTable, build_printed_tables
from secretariat.features.ledger.report_text import describe_basis, format_report_dates, format_report_title
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.formats.table_writer import Value, WorksheetData, write_workbook
from secretariat.pdf.accessibility_tags import CHAPTER
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, paginate_document, write_block_pages
from secretariat.pdf.styles import MARGIN, MM, PANEL, TEXT_WIDTH
from secretariat.pdf.table_layout import Align, PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.writer import create_pdf


class _Density(NamedTuple):
    font_size: float
    line_pitch: float
    padding: float


_AMOUNT_WIDTH = 29.0
_CELL_INSETS = 2.5
_MAX_AMOUNTS_WIDTH = 128.0  # leaves room for the labels beside five columns
_DENSITIES = (_Density(9.5, 4.4, 1.2), _Density(8.5, 3.8, 0.8), _Density(8.0, 3.4, 0.45), _Density(7.0, 3.0, 0.25))
"""The densities to try in turn, until the income, the expenses and the result fit on one page."""
_RESULT_TABLE_COUNT = 3
_MAX_KEPT_LINES = 16  # a longer table may continue on the next page


def write_financial_report_pdf(
    target: Target, report: FinancialReport, letterhead: Letterhead, *, invariant: bool = False
) -> int:
    """Write the report and return the page count. The result fits on the first page up to some fifty categories."""
    title = format_report_title(report)
    tables = build_printed_tables(report)
    notes = (format_report_dates(report), describe_basis(report))

    with create_pdf(target, title=title, author=letterhead.name, invariant=invariant) as pdf:
        heading = Block(tuple(build_heading_strips(title, notes, wide=TEXT_WIDTH)))
        comment = list(_iter_comment_blocks(report.comment))
        densities = _list_densities(tables, report.currency)

        # A slightly smaller type is better than a second page for the last lines.
        attempts = [(density, tables, comment) for density in densities[:2]]
        attempts += [(density, tables[:_RESULT_TABLE_COUNT], []) for density in densities]
        for density, first_tables, ending in attempts:
            first_page = [heading, *_iter_blocks(first_tables, report.currency, density), *ending]
            if len(paginate_document(pdf, first_page)) == 1:
                break
        blocks = [heading, *_iter_blocks(tables, report.currency, density), *comment]
        return write_block_pages(pdf, letterhead, title, blocks)


def write_tables_pdf(
    target: Target, title: str, notes: Sequence[str], tables: Sequence[ReportTable], currency: str, head: Letterhead
) -> int:
    """Write other tables in the style of the financial report, and return the page count."""
    density = _list_densities(tables, currency)[0]
    with create_pdf(target, title=title, author=head.name) as pdf:
        heading = Block(tuple(build_heading_strips(title, notes, wide=TEXT_WIDTH)))
        return write_block_pages(pdf, head, title, [heading, *_iter_blocks(tables, currency, density)])


def _compute_amount_width(table: ReportTable) -> float:
    return min(_AMOUNT_WIDTH, _MAX_AMOUNTS_WIDTH / len(table.headers))


def _list_densities(tables: Sequence[ReportTable], currency: str) -> Sequence[_Density]:
    """List the densities at which no amount is broken over two lines, or else the smallest."""

    def fits(table: ReportTable, size: float) -> bool:
        width = _compute_amount_width(table) - _CELL_INSETS
        texts = (cell.format(currency) for line in table.lines for cell in line.cells)
        return all(measure_text(text, Face.BOLD, size) / MM <= width for text in texts)

    return [one for one in _DENSITIES if all(fits(table, one.font_size) for table in tables)] or _DENSITIES[-1:]


def _iter_comment_blocks(comment: str) -> Iterator[Block]:
    if not comment:
        return
    title = paragraph(_("Treasurer’s comment"), size=10.5, face=Face.SEMIBOLD, keeps_with_next=True, mark=CHAPTER)
    yield Block((gap(6.0), *title))
    for text in filter(str.strip, comment.splitlines()):
        yield Block((gap(1.5, keeps_with_next=True), *paragraph(text, size=9.5, pitch=4.6)))


def _iter_blocks(tables: Sequence[ReportTable], currency: str, density: _Density) -> Iterator[Block]:
    for table in tables:
        width = _compute_amount_width(table)
        columns = (
            PdfColumn(title=table.title, width=TEXT_WIDTH - width * len(table.headers)),
            *(PdfColumn(title=header, width=width, align=Align.RIGHT) for header in table.headers),
        )
        layout = PdfTableLayout(columns, size=density.font_size, pitch=density.line_pitch, padding=density.padding)

        strips = []
        for line in table.lines:
            texts = [line.label, *(cell.format(currency) for cell in line.cells)]
            if line.is_total:
                strips += layout.build_row([(((Face.BOLD, text),),) for text in texts])
            else:
                strips += layout.build_row(texts)
        if len(table.lines) <= _MAX_KEPT_LINES:
            strips[:-1] = [strip._replace(keeps_with_next=True) for strip in strips[:-1]]

        header = add_background(layout.build_header(columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
        yield Block(tuple(strips), header=header)
        if table.note:
            yield Block((gap(1.0), *paragraph(table.note, size=density.font_size - 1, pitch=density.line_pitch)))
        if table is not tables[-1]:
            yield Block((gap(density.line_pitch + density.padding),))


def write_financial_report_workbook(target: Path, report: FinancialReport) -> None:
    """Write the report on one worksheet, with amounts as numbers."""
    notes = [format_report_dates(report), describe_basis(report)]
    if report.comment:
        notes += ["", _("Treasurer’s comment"), *report.comment.splitlines()]
    write_tables_workbook(target, format_report_title(report), notes, build_printed_tables(report), report.currency)


def write_tables_workbook(
    target: Path, title: str, notes: Sequence[str], tables: Sequence[ReportTable], currency: str
) -> None:
    """Write tables one under the other on a worksheet, with amounts as numbers, and then the notes."""
    rows: list[list[Value]] = []
    for table in tables:
        rows.append([table.title, *table.headers])
        for line in table.lines:
            rows.append([line.label, *(_convert_cell(cell, currency) for cell in line.cells)])
        rows.append([])
    rows.append([_("Currency"), currency])
    rows.extend([text] for text in notes)

    # The heading of the first table serves as the worksheet's header.
    width = 1 + max(len(table.headers) for table in tables)
    first_row, *other_rows = [row + [None] * (width - len(row)) for row in rows]
    write_workbook(target, [WorksheetData(title, [str(cell or "") for cell in first_row], other_rows)])


def _convert_cell(cell: ReportCell, currency: str) -> Value:
    """Return a cell as a worksheet's value; francs and counts have no decimals."""
    is_whole = currency == "XPF" or cell.style is CellStyle.COUNT
    return int(cell.amount) if cell.amount is not None and is_whole else cell.amount
