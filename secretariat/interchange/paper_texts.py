"""The words of a paper that left and comes back (a PDF, a saved e-mail, a time stamp), or of a kept document."""

from __future__ import annotations

import html
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from secretariat.base.apart import Apart, Perished, ask
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.interchange.shapes import UnreadableFile
from secretariat.interchange.time_stamps import read_stamp

_DOCUMENT_S = 30
_MOST_LETTERS = 1_000_000  # of one document: a book
_MOST_UNPACKED = 200_000_000
_MOST_PACKED = 10_000  # files within one
_CELL = re.compile(rb"</(?:a:p|si|c|comment|(?:dc|cp|meta):[\w-]+)>")  # ends the words of a slide, a cell, a property
_MESSAGE = re.compile(rb"[\w-]+:")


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
    elif (digest := read_stamp(data)) is not None:
        yield "stamp", digest
    else:
        yield from _message(data)


def open_documents(contents: Iterable[bytes], progress: Progress | None = None) -> Iterator[list[str]]:
    """The text of each page of each document, read apart: PDF, Word, OpenDocument, workbooks (by sheet), plain text.

    A page that is a picture is empty; a file that cannot be read, whatever the reason, has none. Raises ``Cancelled``.
    """
    process = None
    try:
        for content in contents:
            process = process or Apart()
            try:
                pages = list(process.ask(f"{__name__}:document", content, seconds=_DOCUMENT_S, progress=progress))
            except (Perished, Refusal):
                process.close()
                process, pages = None, []
            yield pages
    finally:
        if process is not None:
            process.close()


def all_words(content: bytes) -> str:
    """Whatever can be read in a file and in those that it packs or encloses, in no order; read apart."""
    said: list[str] = []
    with suppress(Perished, Refusal):
        said.extend(ask(f"{__name__}:unpacked", content, seconds=_DOCUMENT_S))
    return "\n".join(said)


def unpacked(data: bytes) -> Iterator[str]:
    """In the process apart: the names and texts of all that a file holds. One that is damaged hides no other."""
    waiting, room = [("", data)], _MOST_UNPACKED
    for _count in range(_MOST_PACKED):
        if not waiting:
            return
        name, content = waiting.pop()
        texts = [name]
        with suppress(Exception):
            texts.extend(_marked_up(_CELL.sub(b"\n", content)) if name.endswith(".xml") else _document(content))
        with suppress(Exception):
            for each in _packed(content, room):
                waiting.append(each)
                room -= len(each[1])
        yield from (text.encode("utf-8", "replace").decode() for text in texts)


def _packed(data: bytes, room: int) -> Iterator[tuple[str, bytes]]:
    """The parts of an archive, as the files of an office are too, or of a saved e-mail."""
    import io
    import zipfile
    from email import message_from_bytes, policy

    if data.startswith(b"PK"):
        archive = zipfile.ZipFile(io.BytesIO(data))
        for each in archive.infolist():
            room -= each.file_size
            is_locked = each.flag_bits & 1
            yield each.filename, b"" if room < 0 or is_locked else archive.read(each)
    elif _MESSAGE.match(data):
        for part in message_from_bytes(data, policy=policy.default).walk():
            content = part.get_payload(decode=True)
            yield "\n".join(part.values()), content if isinstance(content, bytes) else b""


def document(data: bytes) -> Iterator[str]:
    """In the process apart: each page, a paragraph on each line."""
    left = _MOST_LETTERS
    for page in _document(data):
        lines = (" ".join(re.sub(r"[\x00-\x08\ud800-\udfff\ufffe]", "", line).split()) for line in page.splitlines())
        yield (text := "\n".join(filter(None, lines))[:left])
        if (left := left - len(text)) <= 0:
            return


def _document(data: bytes) -> Iterator[str]:
    import io
    import zipfile

    from secretariat.interchange.encodings import decode

    if data[:1024].lstrip().startswith(b"%PDF-"):
        # A line of a PDF ends where the page does; a sentence goes on.
        yield from (re.sub(r"(?<![.!?:\r])\r?\n(?=[a-zà-ÿ])", " ", text) for _kind, text in _pages(data))
    elif data.startswith(b"PK"):
        archive = zipfile.ZipFile(io.BytesIO(data))
        names = archive.namelist()
        if sum(each.file_size for each in archive.infolist()) > _MOST_UNPACKED:
            return
        if "word/document.xml" in names:
            yield from _marked_up(archive.read("word/document.xml"))
        elif "content.xml" in names and b"spreadsheet" not in archive.read("mimetype"):
            yield from _marked_up(archive.read("content.xml"))
        else:
            yield from _sheets(data)
    elif data.startswith(b"\xd0\xcf\x11\xe0"):
        yield from _sheets(data)
    elif data.startswith((b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"II*\0", b"MM\0*")):
        yield ""
    elif not re.match(rb"(?:[\w-]+: .*\r?\n(?:[ \t].*\r?\n)*){3}", data) and "\0" not in (text := decode(data)[0]):
        # Not a saved e-mail: its text is a note already, and the rest is no language.
        yield text


def _marked_up(xml: bytes) -> list[str]:
    """The pages of a Word or OpenDocument text, as its program last laid them out."""
    text = re.sub(r"<w:(instrText|delText)\b[^<>]*>[^<]*", "", xml.decode("utf-8", "replace"))
    turns = r"<w:lastRenderedPageBreak/>" if "lastRenderedPageBreak" in text else r'<w:br w:type="page"/>'
    text = re.sub(rf"{turns}|<text:soft-page-break/>", "\f", text)
    text = re.sub(r"</(?:w:p|text:p|text:h)>|<(?:w:br|text:line-break)\b[^<>]*>", "\n", text)
    text = re.sub(r"<(?:w:tab|text:tab|text:s)\b[^<>]*>", " ", text)
    return html.unescape(re.sub(r"<[^<>]*>", "", text)).split("\f")


def _sheets(data: bytes) -> Iterator[str]:
    from secretariat.interchange.workbooks import read_workbook, zip_format

    if data.startswith(b"PK"):
        zip_format(data)  # refuses what would unpack to too much
    for name in read_workbook(data)[2]:
        yield "\n".join(" ; ".join(filter(None, row.cells)) for row in read_workbook(data, name)[0])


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
