"""Extract text from PDFs, saved e-mails and office documents in the sandbox process."""

from __future__ import annotations

import html
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.core.sandbox import SandboxProcess, WorkerDiedError, run_in_sandbox
from secretariat.formats.table_types import ZIP_SIGNATURES, UnreadableFileError

_TIMEOUT_S = 30
_MAX_CHARACTERS = 1_000_000  # per document: about one book
_MAX_UNPACKED_BYTES = 200_000_000
_MAX_NESTED_FILES = 10_000
# closes a slide paragraph, cell or property
_CELL = re.compile(rb"</(?:a:p|si|c|comment|(?:dc|cp|meta):[\w-]+)>")
_OFFICE_PARTS = frozenset({"[Content_Types].xml", "word/document.xml", "content.xml"})
# A thumbnail only shows the first page.
_PICTURE_PART = re.compile(
    r"(?!.*thumbnail).*(?:\.(?:png|jpe?g|gif|tiff?|bmp|[ew]mf|webp|svm)|ObjectReplacements/.+)", re.I
)
# in an old workbook, in RTF or in a web page
_INLINE_PICTURE = re.compile(rb"\x89PNG\r\n|\xff\xd8\xff[\xe0\xe1]..(?:JFIF|Exif)|\{\\pict\b|data:image/", re.S)
_MESSAGE = re.compile(rb"[\w-]+:")
_THREE_MAIL_HEADERS = re.compile(rb"(?:[\w-]+: .*\r?\n(?:[ \t].*\r?\n)*){3}")


class FileText(NamedTuple):
    """Hold a file's text. It is not complete if the file has a picture, a PDF form, or a locked or damaged part."""

    text: str
    is_complete: bool


def extract_pdf_or_email_pages(source: Path | bytes, progress: Progress | None = None) -> tuple[str, ...]:
    """Extract the text of each page of a PDF, or of each part of a saved e-mail, in the sandbox.

    Raises ``UnreadableFileError``, or another error if reading fails or the user cancels.
    """
    from secretariat.formats.table_reader import read_import_file

    data = read_import_file(source, progress) if isinstance(source, Path) else source
    try:
        return tuple(run_in_sandbox(f"{__name__}:stream_pdf_or_email_pages", data, progress=progress))
    except WorkerDiedError:
        raise UnreadableFileError(
            N_("“{file}” cannot be read: choose a PDF or a saved e-mail (.eml), or type its fingerprint."),
            file=source.name if isinstance(source, Path) else "PDF",
        ) from None


def stream_pdf_or_email_pages(data: bytes) -> Iterator[str]:
    """Yield the text of each page of a PDF, or of each part of an e-mail. Runs in the sandbox process."""
    if _is_pdf(data):
        yield from _iter_pdf_pages(data)
    else:
        yield from _iter_email_texts(data)


def extract_document_pages(contents: Iterable[bytes], progress: Progress | None = None) -> Iterator[list[str]]:
    """Yield the page texts of each PDF, Word, OpenDocument, workbook or text file, using the sandbox.

    A worksheet counts as a page and an image gives an empty page. An unreadable file gives an empty list. The user can
    cancel through ``progress``.
    """
    process = None
    try:
        for content in contents:
            process = process or SandboxProcess()
            try:
                pages = list(
                    process.run(f"{__name__}:stream_document_pages", content, seconds=_TIMEOUT_S, progress=progress)
                )
            except (WorkerDiedError, UserError):
                # The next file gets a new process.
                process.close()
                process = None
                pages = []
            yield pages
    finally:
        if process is not None:
            process.close()


def extract_all_text(content: bytes) -> FileText:
    """Return all the text of a file and its nested files, in no particular order, using the sandbox."""
    parts: list[tuple[str, bool]] = []
    try:
        parts.extend(run_in_sandbox(f"{__name__}:stream_nested_texts", content, seconds=_TIMEOUT_S, keep_alive=True))
    except (WorkerDiedError, UserError):
        parts.append(("", False))
    return FileText("\n".join(text for text, _is_read in parts), all(is_read for _text, is_read in parts))


def stream_nested_texts(data: bytes) -> Iterator[FileText]:
    """Yield the name and text of a file and of each nested file. Runs in the sandbox process."""
    waiting: list[tuple[str, bytes | None, bool]] = [("", data, False)]
    bytes_left = _MAX_UNPACKED_BYTES
    for _count in range(_MAX_NESTED_FILES):
        if not waiting:
            return

        name, content, is_office_part = waiting.pop()
        if not content:
            yield FileText(_replace_surrogates(name), content is not None)
            continue

        text, is_read = _read_own_text(name, content)
        nested: list[tuple[str, bytes | None]] = []
        is_unpacked = True
        try:
            nested.extend(_iter_nested_files(content, bytes_left))
        except Exception:
            is_unpacked = False

        is_office = any(part_name in _OFFICE_PARTS for part_name, _part in nested)
        waiting += [(part_name, part, is_office) for part_name, part in nested]
        bytes_left -= sum(len(part or b"") for _name, part in nested)
        # An archive is judged by its files. An office file is judged by its text and pictures, not by its fonts.
        is_archive = bool(nested) and not is_office and not _is_pdf(content)
        is_complete = is_unpacked and (is_read or is_archive or is_office_part)
        has_picture = is_office and any(_PICTURE_PART.fullmatch(part_name) for part_name, _part in nested)
        yield FileText(_replace_surrogates(f"{name}\n{text}"), is_complete and not has_picture)
    yield FileText("", not waiting)


def _replace_surrogates(text: str) -> str:
    return text.encode("utf-8", "replace").decode()


def _is_pdf(data: bytes) -> bool:
    return data[:1024].lstrip().startswith(b"%PDF-")


def _read_own_text(name: str, content: bytes) -> FileText:
    """Read as much as possible of a file, without its nested files."""
    pages: list[str] = []
    try:
        raw_pages = _extract_xml_pages(_CELL.sub(b"\n", content)) if name.endswith(".xml") else _iter_raw_pages(content)
        pages.extend(raw_pages)
        if _is_pdf(content):
            is_read = all(map(str.strip, pages)) and not _has_pdf_form_or_picture(content)
        else:
            has_picture = not content.startswith(ZIP_SIGNATURES) and _INLINE_PICTURE.search(content)
            is_read = any(map(str.strip, pages)) and not has_picture
    except Exception:
        is_read = False
    return FileText("\n".join(pages), is_read)


def _has_pdf_form_or_picture(data: bytes) -> bool:
    """Return whether a PDF has fields or pictures, whose content is not in the text of its pages."""
    import pypdfium2

    with pypdfium2.PdfDocument(data) as document:
        if document.get_formtype():
            return True
        # The pictures of this program's papers are logos and signatures, or come from texts that erasure lists.
        if document.get_metadata_value("Creator") == "Secrétariat":
            return False
        return any(True for page in document for _picture in page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE]))


def _iter_nested_files(data: bytes, bytes_left: int) -> Iterator[tuple[str, bytes | None]]:
    """Yield (name, content) for the parts of an archive, office file, PDF or e-mail; None if locked or too large."""
    import io
    import zipfile
    from email import message_from_bytes, policy

    if data.startswith(ZIP_SIGNATURES):
        archive = zipfile.ZipFile(io.BytesIO(data))
        for entry in archive.infolist():
            bytes_left -= entry.file_size
            is_locked = entry.flag_bits & 1
            yield entry.filename, None if bytes_left < 0 or is_locked else archive.read(entry)
    elif _is_pdf(data):
        import pypdfium2

        with pypdfium2.PdfDocument(data) as document:
            for index in range(document.count_attachments()):
                embedded = document.get_attachment(index)
                yield embedded.get_name(), bytes(embedded.get_data())
    elif _MESSAGE.match(data):
        for part in message_from_bytes(data, policy=policy.default).walk():
            content = part.get_payload(decode=True)
            yield "\n".join(part.values()), content if isinstance(content, bytes) else b""


def stream_document_pages(data: bytes) -> Iterator[str]:
    """Yield the text of each page, one paragraph per line. Runs in the sandbox process."""
    left = _MAX_CHARACTERS
    for page in _iter_raw_pages(data):
        lines = (" ".join(re.sub(r"[\x00-\x08\ud800-\udfff\ufffe]", "", line).split()) for line in page.splitlines())
        text = "\n".join(filter(None, lines))[:left]
        yield text
        left -= len(text)
        if left <= 0:
            return


def _iter_raw_pages(data: bytes) -> Iterator[str]:
    import io
    import zipfile

    from secretariat.formats.text_decoding import decode_text

    if _is_pdf(data):
        # Join the lines that the PDF layout broke in mid-sentence.
        yield from (re.sub(r"(?<![.!?:\r])\r?\n(?=[a-zà-ÿ])", " ", text) for text in _iter_pdf_pages(data))
    elif data.startswith(ZIP_SIGNATURES):
        archive = zipfile.ZipFile(io.BytesIO(data))
        names = archive.namelist()
        if sum(entry.file_size for entry in archive.infolist()) > _MAX_UNPACKED_BYTES:
            return
        if "word/document.xml" in names:
            yield from _extract_xml_pages(archive.read("word/document.xml"))
        elif "content.xml" in names and b"spreadsheet" not in archive.read("mimetype"):
            yield from _extract_xml_pages(archive.read("content.xml"))
        else:
            yield from _iter_worksheet_texts(data)
    elif data.startswith(b"\xd0\xcf\x11\xe0"):
        yield from _iter_worksheet_texts(data)
    elif data.startswith((b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"II*\0", b"MM\0*")):
        yield ""
    elif not _THREE_MAIL_HEADERS.match(data):
        # Saved e-mails are skipped: their text is already stored as a note, and the rest is not prose.
        text, _encoding = decode_text(data)
        if "\0" not in text:
            yield text


def _extract_xml_pages(xml: bytes) -> list[str]:
    """Return the page texts of a Word or OpenDocument file, as last laid out by its editor."""
    text = re.sub(r"<w:(instrText|delText)\b[^<>]*>[^<]*", "", xml.decode("utf-8", "replace"))
    page_break = r"<w:lastRenderedPageBreak/>" if "lastRenderedPageBreak" in text else r'<w:br w:type="page"/>'
    text = re.sub(rf"{page_break}|<text:soft-page-break/>", "\f", text)
    text = re.sub(r"</(?:w:p|text:p|text:h)>|<(?:w:br|text:line-break)\b[^<>]*>", "\n", text)
    text = re.sub(r"<(?:w:tab|text:tab|text:s)\b[^<>]*>", " ", text)
    return html.unescape(re.sub(r"<[^<>]*>", "", text)).split("\f")


def _iter_worksheet_texts(data: bytes) -> Iterator[str]:
    from secretariat.formats.workbook_reader import detect_zip_workbook_format, read_workbook

    if data.startswith(ZIP_SIGNATURES):
        detect_zip_workbook_format(data)  # rejects ZIP bombs
    for name in read_workbook(data, with_hidden_rows=True).names:
        rows = read_workbook(data, name, with_hidden_rows=True).rows
        yield "\n".join(" ; ".join(filter(None, row.cells)) for row in rows)


def _iter_pdf_pages(data: bytes) -> Iterator[str]:
    import pypdfium2

    with pypdfium2.PdfDocument(data) as document:
        for page in document:
            yield page.get_textpage().get_text_range()


def _iter_email_texts(data: bytes) -> Iterator[str]:
    from email import message_from_bytes, policy

    for part in message_from_bytes(data, policy=policy.default).walk():
        content = part.get_payload(decode=True)
        if not isinstance(content, bytes):
            continue
        if _is_pdf(content):
            yield from _iter_pdf_pages(content)
        elif part.get_content_maintype() == "text":
            text = content.decode(part.get_content_charset() or "utf-8", "replace")
            is_html = part.get_content_subtype() == "html"
            yield html.unescape(re.sub(r"<[^<>]*>", " ", text)) if is_html else text
