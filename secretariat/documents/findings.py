"""A confidential page of findings: each with the facts that it rests on."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from secretariat.documents.blocks import Block, gap, paragraph
from secretariat.documents.fonts import Face
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.page import new_paper
from secretariat.documents.stacked import heading_strips, write_stacked
from secretariat.documents.structure import CHAPTER
from secretariat.documents.styles import INK_SOFT, MARGIN, TEXT_WIDTH
from secretariat.documents.target import Target


def write_findings(
    target: Target, head: Letterhead, title: str, *, caution: str, basis: str, chapters: Sequence[Any]
) -> int:
    """Chapters have a ``title``, a ``rule`` and ``points``: a ``text``, its ``facts``, and whether it
    ``is_over_limit``, which is then bold. The ``caution`` also stands at the foot of each page. Returns the pages."""
    blocks = [Block(tuple(heading_strips(title, (caution, basis), wide=TEXT_WIDTH)))]
    for chapter in chapters:
        heading = paragraph(chapter.title, size=11.0, face=Face.BOLD, keeps_with_next=True, mark=CHAPTER)
        rule = paragraph(chapter.rule, size=8.5, pitch=4.2, fill=INK_SOFT, keeps_with_next=True)
        strips = [gap(3.0), *heading, *rule]
        for point in chapter.points:
            face = Face.SEMIBOLD if point.is_over_limit else Face.REGULAR
            strips += [gap(1.6), *paragraph(point.text, size=9.5, face=face, keeps_with_next=bool(point.facts))]
            for fact in point.facts:
                strips += paragraph(fact, x=MARGIN + 5, wide=TEXT_WIDTH - 5, size=8.5, pitch=4.0, fill=INK_SOFT)
        blocks.append(Block(tuple(strips)))
    with new_paper(target, title=title, author=head.name) as paper:
        return write_stacked(paper, head, title, blocks, mark=caution)
