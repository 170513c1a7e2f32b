"""Provide shared test setup: whole assembly."""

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
    lines = [[" ".join(line.split()) for line in page.splitlines() if line.strip()] for page in pages]
    often = Counter(re.sub(r"\d", "", line) for page in lines for line in {*page[:3], *page[-4:]})
    kept = (line for page in lines for line in page if often[re.sub(r"\d", "", line)] < len(pages) // 2)
    return " ".join(kept)
