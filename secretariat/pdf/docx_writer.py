"""Write Word documents that look like the PDFs: letterhead, title, Markdown text and signatures."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from secretariat.core.atomic_write import write_atomically
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory


@dataclass(frozen=True, slots=True, kw_only=True)
class WordDocument:
    """Hold the content of a Word document.

    Attributes:
        lines: Lines of details under the title.
        body: Markdown text. A paragraph ``![caption](name)`` shows ``images[name]``, a PNG or JPEG.
        appendix: Markdown text that follows the signatures.
        mark: Line in each footer.
    """

    letterhead: Letterhead
    title: str
    lines: tuple[str, ...] = ()
    body: str = ""
    images: Mapping[str, bytes] = field(default_factory=dict)
    signatories: tuple[DocumentSignatory, ...] = ()
    appendix: str = ""
    mark: str = ""


def write_docx(target: Target, document: WordDocument) -> None:
    """Write a DOCX file to a path, atomically, or to a binary file. Raises ``InfrastructureError`` on a disk error."""
    from secretariat.pdf.docx_layout import DocxLayout  # python-docx takes 0.2 s to import

    layout = DocxLayout(document.letterhead, document.title, document.mark)
    layout.add_title(document.title, document.lines)
    layout.add_markdown(document.body, document.images)
    layout.add_signatures(document.signatories)
    layout.add_markdown(document.appendix, document.images)
    if isinstance(target, (str, os.PathLike)):
        with write_atomically(Path(target)) as partial:
            layout.file.save(str(partial))
    else:
        layout.file.save(target)
