"""The words of a paper that left and comes back: a PDF, a saved e-mail with the PDFs in it, or a time stamp."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from secretariat.base.apart import Perished, ask
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.interchange.shapes import UnreadableFile
from secretariat.interchange.time_stamps import read_stamp


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperText:
    """``pages`` are the texts of its pages and of its messages, ``stamped`` the digests that time stamps are about."""

    pages: tuple[str, ...]
    stamped: tuple[str, ...]


def open_paper(source: Path | bytes, progress: Progress | None = None) -> PaperText:
    """Read it in a process apart. Raises ``UnreadableFile``, ``EnvironmentFault`` and ``Cancelled``."""
    from secretariat.interchange.tables import read_bytes

    data = read_bytes(source, progress) if isinstance(source, Path) else source
    try:
        told = list(ask(f"{__name__}:parts", data, progress=progress))
    except Perished:
        raise UnreadableFile(
            N_("“{file}” cannot be read: choose a PDF or a saved e-mail (.eml), or type its fingerprint."),
            file=source.name if isinstance(source, Path) else "PDF",
        ) from None
    return PaperText(
        pages=tuple(text for kind, text in told if kind == "page"),
        stamped=tuple(text for kind, text in told if kind == "stamp"),
    )


def parts(data: bytes) -> Iterator[tuple[str, str]]:
    """In the process apart: each page, each text of a message, or what a time stamp is about."""
    if data[:1024].lstrip().startswith(b"%PDF-"):
        yield from _pages(data)
    elif (stamp := read_stamp(data)) is not None:
        yield "stamp", stamp.digest
    else:
        yield from _message(data)


def _pages(data: bytes) -> Iterator[tuple[str, str]]:
    import pypdfium2

    with pypdfium2.PdfDocument(data) as document:
        for page in document:
            yield "page", page.get_textpage().get_text_range()


def _message(data: bytes) -> Iterator[tuple[str, str]]:
    from email import message_from_bytes, policy

    for part in message_from_bytes(data, policy=policy.default).walk():
        content = part.get_payload(decode=True)
        if not isinstance(content, bytes):
            continue
        if content[:1024].lstrip().startswith(b"%PDF-"):
            yield from _pages(content)
        elif part.get_content_maintype() == "text":
            text = content.decode(part.get_content_charset() or "utf-8", "replace")
            is_page = part.get_content_subtype() == "html"
            yield "page", html.unescape(re.sub(r"<[^<>]*>", " ", text)) if is_page else text
