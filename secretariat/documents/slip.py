"""The slip that goes to the bank with cheques, and its copy that stays (COT-13)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.documents.blocks import Block, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.signatures import Signatory, signature_strips
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.styles import INK_SOFT, MARGIN, PANEL, TEXT_WIDTH
from secretariat.documents.tables import Column, TableShape, roomy, shaded
from secretariat.documents.target import Target


@dataclass(frozen=True, slots=True, kw_only=True)
class SlipCopy:
    """Whom a copy is for, and its table: cells are formatted texts, one per column."""

    name: str
    columns: tuple[Column, ...]
    rows: Sequence[Sequence[str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class SlipPaper:
    """What to print: ``facts`` above the cheques; below them the ``total``, the same ``in_words``, and ``advice``."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    copies: tuple[SlipCopy, ...]
    total: str
    in_words: str
    advice: str
    signatory: Signatory


def write_slip(target: Target, slip: SlipPaper, *, invariant: bool = False) -> int:
    """Write each copy from a new page on, and return the number of pages; raises ``CannotWrite``."""
    head, pages = slip.letterhead, 0
    with new_paper(target, title=slip.title, author=head.name, invariant=invariant) as paper:
        for copy in slip.copies:
            top = heading_strips(slip.title, (copy.name,), wide=TEXT_WIDTH)
            for fact in slip.facts:
                top += paragraph(fact, size=10.5, pitch=5.8, keeps_with_next=True)
            columns = roomy(copy.columns, copy.rows, wide=TEXT_WIDTH)
            shape = TableShape(columns, wide=TEXT_WIDTH)
            rows = [strip for cells in copy.rows for strip in shape.row(cells)]
            rows[-1] = rows[-1]._replace(keeps_with_next=True)  # the total never stands on a page without a cheque
            ending = (
                gap(4.0),
                *paragraph(slip.total, size=12.0, pitch=6.2, face=Face.BOLD, keeps_with_next=True),
                *paragraph(slip.in_words, size=10.5, keeps_with_next=True),
                gap(2.0),
                *paragraph(slip.advice, size=8.5, fill=INK_SOFT, keeps_with_next=True),
                *signature_strips(paper, (slip.signatory,), room=16.0),
            )
            header = shaded(shape.header(columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
            blocks = (Block((*top, gap(4.0))), Block(tuple(rows), header=header), Block(ending))
            pages += write_stacked(paper, head, f"{slip.title} · {copy.name}", blocks)
        return pages
