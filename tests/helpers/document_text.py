"""Read the text of any file that the program writes, to compare two files."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from zipfile import ZipFile

from secretariat.core.i18n import set_language
from tests.helpers.pdf.pdf_samples import texts


def read_document_lines(file: Path) -> list[str]:
    return extract_lines(file.read_bytes())


def extract_lines(content: bytes) -> list[str]:
    """List the lines of a PDF, a text, or each part of an archive or office document; none for a picture."""
    if content.startswith(b"%PDF"):
        return "\n".join(texts(content)).splitlines()
    if content.startswith(b"<?xml"):
        return re.findall(r">([^<]+)<", content.decode())
    if content.startswith((b"\x89PNG", b"\xff\xd8")):
        return []
    if not content.startswith(b"PK"):
        return content.decode(errors="replace").splitlines()

    lines = []
    with ZipFile(io.BytesIO(content)) as archive:
        for name in archive.namelist():
            if not name.startswith("docProps/"):  # holds the time of writing
                lines += [name, *extract_lines(archive.read(name))]
    return lines


@contextmanager
def english_screens() -> Iterator[None]:
    set_language("en")
    try:
        yield
    finally:
        set_language("fr")
