"""Read the text of printed convocations."""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path

import pypdfium2


def text_of(file: Path | BytesIO) -> str:
    """Extract the text of all pages on one line, with ordinary spaces."""
    with pypdfium2.PdfDocument(file) as document:
        pages = [document[rank].get_textpage().get_text_bounded() for rank in range(len(document))]
    return re.sub(r"[\s\u00a0\u202f]+", " ", " ".join(pages))
