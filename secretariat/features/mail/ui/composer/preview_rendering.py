"""Render a recipient's e-mail, attachments or letter pages for the preview, off the UI thread."""

from __future__ import annotations

import io
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from mimetypes import guess_type
from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.lock_preserving_file_reads import read_user_file
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE, check_attachment_size
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import Addressee, Enclosure, MailAttachment
from secretariat.pdf.letter_content import Letter
from secretariat.pdf.merge_and_sanitize import count_pdf_pages, sanitize_pdf


@dataclass(frozen=True, slots=True, kw_only=True)
class MailPreviewRequest:
    """Specify the message to preview: its addressee, channels and enclosure keys."""

    text: Correspondence
    addressee: Addressee
    by_email: bool
    on_paper: bool
    keys: Collection[str]
    fits_whole_page: bool = False  # however small the page becomes


@dataclass(frozen=True, slots=True, kw_only=True)
class RenderedMailPreview:
    """Hold the text of an e-mail, the PDF of a letter, or the error that prevented rendering."""

    request: MailPreviewRequest
    letter: Letter | None = None
    pages: bytes = b""
    fault: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentPreview:
    """Hold an e-mail attachment for display; ``page_count`` is 0 if it is not a readable PDF."""

    label: str
    is_personal: bool
    name: str
    pages: bytes
    page_count: int


def render_mail_preview(request: MailPreviewRequest) -> RenderedMailPreview:
    """Render one recipient's e-mail or letter; a ``UserError`` is returned in ``fault``."""
    try:
        if request.by_email:
            return RenderedMailPreview(
                request=request, letter=request.text.build_letter(request.addressee, by_email=True)
            )
        return RenderedMailPreview(request=request, pages=render_letter_pdf(request))
    except UserError as error:
        return RenderedMailPreview(request=request, fault=str(error))


def render_letter_pdf(request: MailPreviewRequest) -> bytes:
    """Render one recipient's paper letter and its enclosures as a PDF."""
    target = io.BytesIO()
    request.text.write_pages(target, (request.addressee,), request.keys)
    return target.getvalue()


def count_letter_pages(text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> int:
    """Count the pages of the addressees' letters, including enclosures."""
    target = io.BytesIO()
    text.write_pages(target, addressees, keys)
    return count_pdf_pages(target.getvalue())


def find_longer_letters(
    text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]
) -> tuple[str, ...]:
    """Return the names of the addressees whose letters have more pages than the shortest one."""
    counts = [count_letter_pages(text, (addressee,), keys) for addressee in addressees]
    return tuple(addressee.name for addressee, count in zip(addressees, counts, strict=True) if count > min(counts))


def build_attachment_previews(request: MailPreviewRequest) -> tuple[AttachmentPreview, ...]:
    """Build the previews of the files attached to one recipient's e-mail, in order."""
    previews = []
    for enclosure in list_enclosures(request.text):
        if enclosure.key in request.keys:
            for file in request.text.build_attachments(request.addressee, (enclosure.key,)):
                pages = (
                    b"" if not _is_pdf(file) else file.content if enclosure.is_personal else sanitize_pdf(file.content)
                )
                previews.append(
                    AttachmentPreview(
                        label=enclosure.label,
                        is_personal=enclosure.is_personal,
                        name=file.name,
                        pages=pages,
                        page_count=count_pdf_pages(pages) if pages else 0,
                    )
                )
    return tuple(previews)


def list_enclosures(text: Correspondence) -> tuple[Enclosure, ...]:
    """List the correspondence's own enclosures, then the files added in the composer."""
    added = (
        Enclosure(
            key=file.name, label=file.name.rpartition(".")[0] or file.name, is_personal=False, is_printed=_is_pdf(file)
        )
        for file in text.attached_files
    )
    return (*text.enclosures, *added)


def read_mail_attachment(path: Path) -> MailAttachment:
    """Read a file to attach. Raises ``UserError`` if it is unreadable, too large or a damaged PDF."""
    try:
        content = read_user_file(path, MAX_ATTACHMENT_SIZE)
    except OSError as error:
        raise UserError(N_("“{name}” cannot be read: {reason}"), name=path.name, reason=error.strerror) from error
    check_attachment_size(content, path.name)
    file = MailAttachment(
        name=path.name, content=content, media_type=guess_type(path.name)[0] or "application/octet-stream"
    )
    if _is_pdf(file) and not sanitize_pdf(content):
        raise UserError(N_("“{name}” cannot be opened: it is damaged, or no PDF. Choose another copy."), name=path.name)
    return file


def _is_pdf(file: MailAttachment) -> bool:
    return file.media_type == "application/pdf"
