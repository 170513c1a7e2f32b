"""A short paper on the letterhead: a title, a few facts, small tables one below the other, a few words to end."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.progress import Progress
from secretariat.documents.blocks import Block, gap, paragraph
from secretariat.documents.letter_blocks import part_block
from secretariat.documents.letter_parts import Table
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.styles import INK_SOFT, MARGIN
from secretariat.documents.target import Target


@dataclass(frozen=True, slots=True, kw_only=True)
class Tabled:
    """What to print: ``facts`` under the title, ``closing`` below the tables."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    tables: tuple[Table, ...]
    closing: tuple[str, ...] = ()


def write_tabled(target: Target, document: Tabled, *, progress: Progress | None = None, invariant: bool = False) -> int:
    """Write the paper and return its number of pages; raises ``CannotWrite`` and ``Cancelled``."""
    head = document.letterhead
    with new_paper(target, title=document.title, author=head.name, invariant=invariant) as paper:
        wide = paper.ink().width - 2 * MARGIN
        ending = [strip for text in document.closing for strip in paragraph(text, wide=wide, size=9.0, fill=INK_SOFT)]
        blocks = (
            Block(tuple(heading_strips(document.title, document.facts, wide=wide))),
            *(part_block(table, "", is_first=False, is_last=False) for table in document.tables),
            Block((gap(3.0), *ending)),
        )
        return write_stacked(paper, head, document.title, blocks, progress=progress)
