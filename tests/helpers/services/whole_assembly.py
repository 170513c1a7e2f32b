"""Read the text of printed minutes."""

from __future__ import annotations

import re
import subprocess
from collections import Counter
from pathlib import Path

import pypdfium2


def extract_pdf_text(pdf: bytes, folder: Path) -> str:
    """Extract text without repeated headers and footers, using pdftotext or, if it is missing, PDFium."""
    file = folder / "minutes.pdf"
    file.write_bytes(pdf)
    try:
        done = subprocess.run(["pdftotext", "-layout", str(file), "-"], capture_output=True, check=True)
        pages = done.stdout.decode().split("\f")
    except FileNotFoundError:
        document = pypdfium2.PdfDocument(pdf)
        pages = [page.get_textpage().get_text_bounded() for page in document]

    # A header or a footer is a line near the edge that, digits aside, comes back on at least half the pages.
    page_lines = [[" ".join(line.split()) for line in page.splitlines() if line.strip()] for page in pages]
    edge_counts: Counter[str] = Counter()
    for lines in page_lines:
        edge_counts.update(_remove_digits(line) for line in {*lines[:3], *lines[-4:]})

    body = []
    for lines in page_lines:
        body += [line for line in lines if edge_counts[_remove_digits(line)] < len(pages) // 2]
    return " ".join(body)


def _remove_digits(line: str) -> str:
    return re.sub(r"\d", "", line)
