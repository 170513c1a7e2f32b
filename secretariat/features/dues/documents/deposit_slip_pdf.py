"""Write the cheque deposit slip for the bank, and the association's copy (COT-13)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import INK_SOFT, MARGIN, PANEL, TEXT_WIDTH
from secretariat.pdf.table_layout import PdfColumn, PdfTableLayout, add_background, fit_column_widths
from secretariat.pdf.writer import create_pdf


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositSlipCopy:
    """Hold one copy's addressee and table, with one formatted text per cell."""

    name: str
    columns: tuple[PdfColumn, ...]
    rows: Sequence[Sequence[str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositSlipContent:
    """Hold a deposit slip: ``facts`` above the cheques; ``total``, ``in_words`` and ``advice`` below them."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    copies: tuple[DepositSlipCopy, ...]
    total: str
    in_words: str
    advice: str
    signatory: DocumentSignatory


def write_deposit_slip(target: Target, deposit_slip: DepositSlipContent, *, invariant: bool = False) -> int:
    """Write a deposit slip's copies, each on a new page, and return the page count. Raises ``PdfWriteError``."""
    head, pages = deposit_slip.letterhead, 0
    with create_pdf(target, title=deposit_slip.title, author=head.name, invariant=invariant) as pdf:
        for copy in deposit_slip.copies:
            top = build_heading_strips(deposit_slip.title, (copy.name,), wide=TEXT_WIDTH)
            for fact in deposit_slip.facts:
                top += paragraph(fact, size=10.5, pitch=5.8, keeps_with_next=True)
            columns = fit_column_widths(copy.columns, copy.rows, wide=TEXT_WIDTH)
            shape = PdfTableLayout(columns, wide=TEXT_WIDTH)
            rows = [strip for cells in copy.rows for strip in shape.build_row(cells)]
            rows[-1] = rows[-1]._replace(keeps_with_next=True)  # keep the total with the last cheque
            ending = (
                gap(4.0),
                *paragraph(deposit_slip.total, size=12.0, pitch=6.2, face=Face.BOLD, keeps_with_next=True),
                *paragraph(deposit_slip.in_words, size=10.5, keeps_with_next=True),
                gap(2.0),
                *paragraph(deposit_slip.advice, size=8.5, fill=INK_SOFT, keeps_with_next=True),
                *build_signature_strips(pdf, (deposit_slip.signatory,), signing_height=16.0),
            )
            header = add_background(shape.build_header(columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
            blocks = (Block((*top, gap(4.0))), Block(tuple(rows), header=header), Block(ending))
            pages += write_block_pages(pdf, head, f"{deposit_slip.title} · {copy.name}", blocks)
        return pages
