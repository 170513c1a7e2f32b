"""Write the report on the links between voters as a PDF."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import document_language
from secretariat.features.related_members.rows import FindingsChapter
from secretariat.pdf.accessibility_tags import CHAPTER
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.styles import MARGIN, TEXT_WIDTH
from secretariat.pdf.writer import create_pdf


@document_language()
def write_findings(
    target: Target, head: Letterhead, title: str, *, caution: str, basis: str, chapters: Sequence[FindingsChapter]
) -> int:
    """Write a report of findings as a PDF and return its page count.

    ``caution`` is printed under the title and in each footer. A finding that is over its limit is in bold.
    """
    blocks = [Block(tuple(build_heading_strips(title, (caution, basis), wide=TEXT_WIDTH)))]
    for chapter in chapters:
        heading = paragraph(chapter.title, size=11.0, face=Face.BOLD, keeps_with_next=True, mark=CHAPTER)
        rule = paragraph(chapter.rule, size=8.5, pitch=4.2, keeps_with_next=True)
        strips = [gap(3.0), *heading, *rule]
        for point in chapter.points:
            face = Face.SEMIBOLD if point.is_over_limit else Face.REGULAR
            strips += [gap(1.6), *paragraph(point.text, size=9.5, face=face, keeps_with_next=bool(point.facts))]
            for fact in point.facts:
                strips += paragraph(fact, x=MARGIN + 5, wide=TEXT_WIDTH - 5, size=8.5, pitch=4.0)
        blocks.append(Block(tuple(strips)))

    with create_pdf(target, title=title, author=head.name) as pdf:
        return write_block_pages(pdf, head, title, blocks, mark=caution)
