"""A first page: a few parts, each a small table or some sentences under its title."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.documents.blocks import Block, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.structure import CHAPTER
from secretariat.documents.styles import INK_SOFT, MARGIN, PANEL, TEXT_WIDTH
from secretariat.documents.tables import Column, TableShape, shaded
from secretariat.documents.target import Target


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """Cells are formatted texts, one per column; ``texts`` stand below them."""

    title: str
    columns: tuple[Column, ...] = ()
    rows: Sequence[Sequence[str]] = ()
    texts: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Summary:
    """What to print; ``notes`` stand under the title."""

    letterhead: Letterhead
    title: str
    notes: tuple[str, ...]
    parts: tuple[Part, ...]


def write_summary(target: Target, summary: Summary) -> int:
    """Write it, without the parts that hold nothing, and return its number of pages; raises ``CannotWrite``."""
    blocks = [Block(tuple(heading_strips(summary.title, summary.notes, wide=TEXT_WIDTH)))]
    for part in (part for part in summary.parts if part.rows or part.texts):
        title = paragraph(part.title, size=10.5, face=Face.SEMIBOLD, keeps_with_next=True, mark=CHAPTER)
        blocks.append(Block((gap(3.0), *title, gap(1.0))))
        if part.rows:
            shape = TableShape(part.columns)
            header = shaded(shape.header(part.columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
            blocks.append(Block(tuple(strip for cells in part.rows for strip in shape.row(cells)), header=header))
        blocks += (Block((*paragraph(text, size=8.5, pitch=4.0, fill=INK_SOFT), gap(1.0))) for text in part.texts)
    with new_paper(target, title=summary.title, author=summary.letterhead.name) as paper:
        return write_stacked(paper, summary.letterhead, summary.title, blocks)
