"""Write the financial report as a PDF or a workbook."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.features.ledger.report_tables import ReportLine, ReportTable, build_printed_tables
from secretariat.features.ledger.report_text import describe_basis, format_report_dates, format_report_title
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.formats.table_writer import Value, WorksheetData, write_workbook
from secretariat.pdf.accessibility_tags import CHAPTER
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, paginate_document, write_block_pages
from secretariat.pdf.styles import MARGIN, PANEL, TEXT_WIDTH
from secretariat.pdf.table_layout import Align, PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.writer import create_pdf


class _Density(NamedTuple):
    font_size: float
    line_pitch: float
    padding: float


_AMOUNT_WIDTH = 29.0
_DENSITIES = (_Density(9.5, 4.4, 1.2), _Density(8.5, 3.8, 0.8), _Density(8.0, 3.4, 0.45), _Density(7.0, 3.0, 0.25))
"""The densities to try in turn, until the report fits on one page."""


def write_financial_report_pdf(
    target: Target, report: FinancialReport, letterhead: Letterhead, *, invariant: bool = False
) -> int:
    """Write the report and return the page count. The tables fit on one page up to some fifty categories."""
    title = format_report_title(report)
    tables = build_printed_tables(report)
    notes = (format_report_dates(report), describe_basis(report))

    with create_pdf(target, title=title, author=letterhead.name, invariant=invariant) as pdf:
        heading = Block(tuple(build_heading_strips(title, notes, wide=TEXT_WIDTH)))
        for density in _DENSITIES:
            blocks = [heading, *_iter_blocks(tables, report.currency, density)]
            if len(paginate_document(pdf, blocks)) == 1:
                break
        return write_block_pages(pdf, letterhead, title, [*blocks, *_iter_comment_blocks(report.comment)])


def _iter_comment_blocks(comment: str) -> Iterator[Block]:
    if not comment:
        return
    title = paragraph(_("Treasurer’s comment"), size=10.5, face=Face.SEMIBOLD, keeps_with_next=True, mark=CHAPTER)
    yield Block((gap(6.0), *title))
    for text in filter(str.strip, comment.splitlines()):
        yield Block((gap(1.5, keeps_with_next=True), *paragraph(text, size=9.5, pitch=4.6)))


def _iter_blocks(tables: Sequence[ReportTable], currency: str, density: _Density) -> Iterator[Block]:
    for table in tables:
        columns = (
            PdfColumn(title=table.title, width=TEXT_WIDTH - _AMOUNT_WIDTH * len(table.headers)),
            *(PdfColumn(title=header, width=_AMOUNT_WIDTH, align=Align.RIGHT) for header in table.headers),
        )
        layout = PdfTableLayout(columns, size=density.font_size, pitch=density.line_pitch, padding=density.padding)

        strips = []
        for line in table.lines:
            texts = _format_line(line, currency)
            if line.is_total:
                strips += layout.build_row([(((Face.BOLD, text),),) for text in texts])
            else:
                strips += layout.build_row(texts)

        header = add_background(layout.build_header(columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
        yield Block(tuple(strips), header=header)
        if table is not tables[-1]:
            yield Block((gap(density.line_pitch + density.padding),))


def _format_line(line: ReportLine, currency: str) -> list[str]:
    amounts = ["" if cell.amount is None else format_money(cell.amount, currency) for cell in line.cells]
    return [line.label, *amounts]


def write_financial_report_workbook(target: Path, report: FinancialReport) -> None:
    """Write the report on one worksheet, with amounts as numbers."""
    tables = build_printed_tables(report)
    rows: list[list[Value]] = []
    for table in tables:
        rows.append([table.title, *table.headers])
        for line in table.lines:
            rows.append([line.label, *(_convert_amount(cell.amount, report.currency) for cell in line.cells)])
        rows.append([])

    rows += [[format_report_dates(report)], [describe_basis(report)], [_("Currency"), report.currency]]
    if report.comment:
        rows += [[], [_("Treasurer’s comment")]]
        rows.extend([text] for text in report.comment.splitlines())

    # The heading of the first table serves as the worksheet's header.
    width = 1 + max(len(table.headers) for table in tables)
    first_row, *other_rows = [row + [None] * (width - len(row)) for row in rows]
    headers = [str(cell or "") for cell in first_row]
    write_workbook(target, [WorksheetData(format_report_title(report), headers, other_rows)])


def _convert_amount(amount: Decimal | None, currency: str) -> Value:
    """Return an amount as a worksheet's value; francs have no decimals."""
    return int(amount) if amount is not None and currency == "XPF" else amount
