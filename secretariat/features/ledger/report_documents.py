"""Write the financial report as a PDF or a workbook."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.features.ledger.report_tables import (
    ReportTable,
    build_printed_tables,
    describe_basis,
    format_report_dates,
    format_report_title,
)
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

_AMOUNT_WIDTH = 29.0
_DENSITIES = ((9.5, 4.4, 1.2), (8.5, 3.8, 0.8), (8.0, 3.4, 0.45), (7.0, 3.0, 0.25))
"""The ``(font size, line pitch, padding)`` to try in turn, until the report fits on one page."""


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
            blocks = [heading, *_iter_blocks(tables, report.currency, *density)]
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


def _iter_blocks(
    tables: Sequence[ReportTable], currency: str, size: float, pitch: float, padding: float
) -> Iterator[Block]:
    for table in tables:
        columns = (
            PdfColumn(title=table.title, width=TEXT_WIDTH - _AMOUNT_WIDTH * len(table.headers)),
            *(PdfColumn(title=header, width=_AMOUNT_WIDTH, align=Align.RIGHT) for header in table.headers),
        )
        layout = PdfTableLayout(columns, size=size, pitch=pitch, padding=padding)
        strips = []
        for line in table.lines:
            texts = [line.label, *("" if c.amount is None else format_money(c.amount, currency) for c in line.cells)]
            strips += layout.build_row([(((Face.BOLD, text),),) for text in texts] if line.is_total else texts)
        header = add_background(layout.build_header(columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
        yield Block(tuple(strips), header=header)
        if table is not tables[-1]:
            yield Block((gap(pitch + padding),))


def write_financial_report_workbook(target: Path, report: FinancialReport) -> None:
    """Write the report on one worksheet, with amounts as numbers."""
    tables = build_printed_tables(report)
    width = 1 + max(len(table.headers) for table in tables)
    rows: list[list[Value]] = []
    for table in tables:
        rows += [[], [table.title, *table.headers]]
        for line in table.lines:
            amounts = (cell.amount for cell in line.cells)
            rows.append([line.label, *(int(a) if a is not None and report.currency == "XPF" else a for a in amounts)])
    rows += [[], [format_report_dates(report)], [describe_basis(report)], [_("Currency"), report.currency]]
    if report.comment:
        rows += [[], [_("Treasurer’s comment")]]
        rows.extend([text] for text in report.comment.splitlines())
    padded = [[*row, *[None] * (width - len(row))] for row in rows[1:]]
    headers = [str(cell or "") for cell in padded[0]]
    write_workbook(target, [WorksheetData(format_report_title(report), headers, padded[1:])])
