"""Write a short letterhead PDF with a title, a few facts, small tables and closing text."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.progress import Progress
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.letter_block_builders import build_part_block
from secretariat.pdf.letter_content import LetterTable
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.styles import INK_SOFT, MARGIN
from secretariat.pdf.writer import create_pdf


@dataclass(frozen=True, slots=True, kw_only=True)
class TableDocument:
    """Hold the content of a document of tables: ``facts`` go under the title, ``closing`` below the tables."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    tables: tuple[LetterTable, ...]
    closing: tuple[str, ...] = ()


def write_table_document(
    target: Target, document: TableDocument, *, progress: Progress | None = None, invariant: bool = False
) -> int:
    """Write a document of tables as a PDF and return the page count.

    Raises ``PdfWriteError`` if the file cannot be written. Can be cancelled through ``progress``.
    """
    letterhead = document.letterhead
    with create_pdf(target, title=document.title, author=letterhead.name, invariant=invariant) as pdf:
        text_width = pdf.new_canvas().width - 2 * MARGIN
        ending = [
            strip for text in document.closing for strip in paragraph(text, wide=text_width, size=9.0, fill=INK_SOFT)
        ]
        blocks = (
            Block(tuple(build_heading_strips(document.title, document.facts, wide=text_width))),
            *(build_part_block(table, "", is_first=False, is_last=False) for table in document.tables),
            Block((gap(3.0), *ending)),
        )
        return write_block_pages(pdf, letterhead, document.title, blocks, progress=progress)
