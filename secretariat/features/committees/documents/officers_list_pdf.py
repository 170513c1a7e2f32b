"""Write the list of incoming, outgoing and continuing officers that the prefecture requires after a change."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.core.progress import Progress
from secretariat.pdf.accessibility_tags import CHAPTER
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, Strip, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import INK_SOFT, MARGIN, PANEL
from secretariat.pdf.table_layout import PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.writer import create_pdf

__all__ = ["PdfColumn", "OfficersList", "OfficersSection", "write_officers"]


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficersSection:
    """Hold one titled section, with one formatted text per cell. ``empty`` is printed if there is no row."""

    title: str
    rows: Sequence[Sequence[str]]
    empty: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficersList:
    """Hold the list's content: ``facts`` go under the title, ``closing`` before the signatures."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    columns: tuple[PdfColumn, ...]
    parts: tuple[OfficersSection, ...]
    closing: tuple[str, ...] = ()
    signatories: tuple[DocumentSignatory, ...] = ()


def write_officers(
    target: Target, document: OfficersList, *, progress: Progress | None = None, invariant: bool = False
) -> int:
    """Write the list of officers as a PDF and return its page count.

    Raises ``PdfWriteError``; can be cancelled through ``progress``.
    """
    head = document.letterhead
    with create_pdf(target, title=document.title, author=head.name, invariant=invariant, is_landscape=True) as pdf:
        page = pdf.new_canvas()
        wide = page.width - 2 * MARGIN
        shape = PdfTableLayout(document.columns, wide=wide, tallest=page.height - 80)
        header = add_background(shape.build_header(document.columns), left=MARGIN, wide=wide, fill=PANEL)
        blocks = [Block(tuple(build_heading_strips(document.title, document.facts, wide=wide)))]
        for part in document.parts:
            title = paragraph(part.title, wide=wide, size=10.5, face=Face.SEMIBOLD, keeps_with_next=True, mark=CHAPTER)
            blocks.append(Block((gap(3.0), *title, gap(1.0))))
            if part.rows:
                rows = tuple(strip for cells in part.rows for strip in shape.build_row(cells))
                blocks.append(Block(rows, header=header))
            else:
                blocks.append(Block(tuple(paragraph(part.empty, wide=wide, size=9.5, fill=INK_SOFT))))
        ending: list[Strip] = [gap(4.0)]
        for text in document.closing:
            ending += paragraph(text, wide=wide, size=9.5, keeps_with_next=True)
        ending += build_signature_strips(pdf, document.signatories, signing_height=18.0)
        blocks.append(Block(tuple(ending)))
        return write_block_pages(pdf, head, document.title, blocks, progress=progress)
