"""Render the letters, e-mails and attachments that the composer previews; this runs outside the GUI thread."""

from __future__ import annotations

import io
from collections.abc import Collection, Sequence
from dataclasses import replace

from secretariat.core.errors import UserError
from secretariat.core.structs import Struct
from secretariat.features.mail.common_message import find_bcc_addressee
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.email_weight import EmailWeight
from secretariat.features.mail.mail_merge import build_email
from secretariat.features.mail.rows import Addressee, Enclosure, MailAttachment
from secretariat.pdf.enclosures import count_pdf_pages, sanitize_pdf
from secretariat.pdf.letter_content import (
    Letter,
)


class MailPreviewRequest(Struct, frozen=True, kw_only=True):
    """Specify the message to preview: its addressee, channels and enclosure keys.

    ``group`` lists all those who share the e-mail or the envelope, the addressee included. With ``prefers_bcc``,
    the e-mail is the common one unless the group needs its own.
    """

    text: Correspondence
    addressee: Addressee
    group: Sequence[Addressee]
    by_email: bool
    keys: Collection[str]
    prefers_bcc: bool = False
    by_microsoft: bool = False
    fits_whole_page: bool = False  # however small the page becomes


class RenderedMailPreview(Struct, frozen=True, kw_only=True):
    """Hold the text of an e-mail, the PDF of a letter, or the error that prevented rendering."""

    request: MailPreviewRequest
    group: Sequence[Addressee] = ()  # for whom the e-mail was built
    letter: Letter | None = None
    pages: bytes = b""
    fault: str = ""


class AttachmentPreview(Struct, frozen=True, kw_only=True):
    """Hold an e-mail attachment for display; ``page_count`` is 0 if it is not a readable PDF."""

    label: str
    owner: str  # the person whose paper it is, or empty
    is_personal: bool
    file: MailAttachment
    pages: bytes
    page_count: int


def render_mail_preview(request: MailPreviewRequest) -> RenderedMailPreview:
    """Render one recipient's e-mail or letter; a ``UserError`` is returned in ``fault``."""
    try:
        if request.by_email:
            bcc_addressee = find_bcc_addressee(request.text, request.group) if request.prefers_bcc else None
            group = [bcc_addressee] if bcc_addressee else request.group
            return RenderedMailPreview(request=request, group=group, letter=request.text.build_email_letter(group))
        return RenderedMailPreview(request=request, pages=render_letter_pdf(request))
    except UserError as error:
        return RenderedMailPreview(request=request, fault=str(error))


def render_letter_pdf(request: MailPreviewRequest) -> bytes:
    """Render one recipient's paper letter and its enclosures as a PDF."""
    target = io.BytesIO()
    request.text.write_pages(target, request.group, request.keys)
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


def weigh_preview(preview: RenderedMailPreview) -> tuple[tuple[AttachmentPreview, ...], EmailWeight]:
    """Build the attachments of a previewed e-mail, and weigh it with them."""
    assert preview.letter is not None
    attachments = build_attachment_previews(replace(preview.request, group=preview.group))
    email = replace(build_email(preview.letter), files=tuple(attachment.file for attachment in attachments))
    return attachments, EmailWeight.from_message(email)


def build_attachment_previews(request: MailPreviewRequest) -> tuple[AttachmentPreview, ...]:
    """Build the previews of the files attached to one recipient's e-mail, in order."""
    previews = []
    for enclosure in list_enclosures(request.text):
        if enclosure.key in request.keys:
            previews += _build_enclosure_previews(request, enclosure)
    return tuple(previews)


def _build_enclosure_previews(request: MailPreviewRequest, enclosure: Enclosure) -> list[AttachmentPreview]:
    """Build the previews of one enclosure; a file that is the same for several members comes once."""
    is_letter = enclosure.key == request.text.letter_key
    group = request.text.join_addressees(request.group) if is_letter else request.group
    files_by_content = {}
    for addressee in group:
        owner = addressee.name if enclosure.is_personal and addressee.family else ""
        for file in request.text.build_attachments(addressee, (enclosure.key,)):
            files_by_content[file.content] = file, owner

    previews = []
    for file, owner in files_by_content.values():
        if not file.is_pdf:
            pages = b""
        elif enclosure.is_personal:
            pages = file.content
        else:
            pages = sanitize_pdf(file.content)
        previews.append(
            AttachmentPreview(
                label=enclosure.label,
                owner=owner,
                is_personal=enclosure.is_personal and not group[0].is_in_bcc,
                file=file,
                pages=pages,
                page_count=count_pdf_pages(pages) if pages else 0,
            )
        )
    return previews


def list_enclosures(text: Correspondence) -> tuple[Enclosure, ...]:
    """List the correspondence's own enclosures, then the files added in the composer."""
    added = (
        Enclosure(
            key=file.name, label=file.name.rpartition(".")[0] or file.name, is_personal=False, is_printed=file.is_pdf
        )
        for file in text.attached_files
    )
    return (*text.enclosures, *added)
