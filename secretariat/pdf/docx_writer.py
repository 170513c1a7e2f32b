"""Write Word documents that look like the PDFs: letterhead, title, Markdown text and signatures."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from secretariat.core.structs import Struct
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory


class WordColumns(Struct, frozen=True, kw_only=True):
    """Hold short Markdown texts aligned in columns without rules, such as names. ``widths`` are in mm."""

    rows: tuple[tuple[str, ...], ...]
    widths: tuple[float, ...]


class WordDocument(Struct, frozen=True, kw_only=True):
    """Hold the content of a Word document.

    Attributes:
        lines: Lines of details under the title.
        body: Markdown text, or several texts and columns. A picture shows ``images[name]``, a PNG or JPEG.
        appendix: What follows the signatures.
        mark: Line in each footer.
    """

    letterhead: Letterhead
    title: str
    lines: tuple[str, ...] = ()
    body: str | tuple[str | WordColumns, ...] = ""
    images: Mapping[str, bytes] = msgspec.field(default_factory=dict)
    signatories: tuple[DocumentSignatory, ...] = ()
    appendix: str | tuple[str | WordColumns, ...] = ""
    mark: str = ""


def write_docx(target: Target, document: WordDocument) -> None:
    """Write a DOCX file to a path, atomically, or to a binary file. Raises ``InfrastructureError`` on a disk error."""
    from secretariat.pdf.docx_layout import DocxLayout  # python-docx is slow to import

    layout = DocxLayout(document.letterhead, document.title, document.mark)

    def add_content(content: str | tuple[str | WordColumns, ...]) -> None:
        parts = (content,) if isinstance(content, str) else content
        for part in parts:
            if isinstance(part, str):
                layout.add_markdown(part, document.images)
            else:
                layout.add_columns(part.rows, part.widths)

    layout.add_title(document.title, document.lines)
    add_content(document.body)
    layout.add_signatures(document.signatories)
    add_content(document.appendix)
    layout.save(target)
