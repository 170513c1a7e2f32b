"""A first page: a few parts, each a small table or some sentences under its title."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.progress import Progress
from secretariat.documents.blocks import Block, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import Paper, new_paper
from secretariat.documents.signatures import Signatory, signature_strips
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.structure import CHAPTER
from secretariat.documents.styles import INK_SOFT, MARGIN, PANEL, TEXT_WIDTH
from secretariat.documents.tables import Column, TableShape, shaded
from secretariat.documents.target import Target


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """Cells are formatted texts, one per column; ``leads`` stand above, ``texts`` below; ``prose`` is set larger."""

    title: str
    leads: tuple[str, ...] = ()
    columns: tuple[Column, ...] = ()
    rows: Sequence[Sequence[str]] = ()
    texts: tuple[str, ...] = ()
    prose: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Summary:
    """What to print; ``notes`` stand under the title, ``closing`` sentences above those who sign."""

    letterhead: Letterhead
    title: str
    notes: tuple[str, ...]
    parts: tuple[Part, ...]
    closing: tuple[str, ...] = ()
    signatories: tuple[Signatory, ...] = ()


def write_summary(target: Target, summary: Summary) -> int:
    """Write it, without the parts that hold nothing, and return its number of pages; raises ``CannotWrite``."""
    return write_summaries(target, (summary,))


def write_summaries(target: Target, summaries: Sequence[Summary], progress: Progress | None = None) -> int:
    """The same of several in one file, each from a page of its own; also raises ``Cancelled``."""
    with new_paper(target, title=summaries[0].title, author=summaries[0].letterhead.name) as paper:
        for done, summary in enumerate(summaries, start=1):
            write_stacked(paper, summary.letterhead, summary.title, _blocks(paper, summary))
            paper.end_section()
            if progress is not None:
                progress.update(done, len(summaries))
        return paper.page_count


def _blocks(paper: Paper, summary: Summary) -> list[Block]:
    blocks = [Block(tuple(heading_strips(summary.title, summary.notes, wide=TEXT_WIDTH)))]
    for part in (part for part in summary.parts if part.rows or part.texts or part.leads or part.prose):
        title = paragraph(part.title, size=10.5, face=Face.SEMIBOLD, keeps_with_next=True, mark=CHAPTER)
        blocks.append(Block((gap(3.0), *title, gap(1.0))))
        for text in part.leads:
            lead = paragraph(text, size=8.5, pitch=4.0, fill=INK_SOFT, keeps_with_next=bool(part.rows))
            blocks.append(Block((*lead, gap(1.0))))
        blocks += (Block((*paragraph(text), gap(2.0))) for text in part.prose)
        if part.rows:
            shape = TableShape(part.columns)
            header = shaded(shape.header(part.columns), left=MARGIN, wide=TEXT_WIDTH, fill=PANEL)
            blocks.append(Block(tuple(strip for cells in part.rows for strip in shape.row(cells)), header=header))
            blocks += [Block((gap(1.5),))] * bool(part.texts)
        blocks += (Block((*paragraph(text, size=8.5, pitch=4.0, fill=INK_SOFT), gap(1.0))) for text in part.texts)
    ending = [
        strip
        for text in summary.closing
        for strip in (gap(4.0, keeps_with_next=True), *paragraph(text, keeps_with_next=True))
    ]
    ending += signature_strips(paper, summary.signatories, room=22.0)
    return [*blocks, Block(tuple(ending))] if ending else blocks
