"""Render the e-mails that carry a press release."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, document_language
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.features.press.documents import (
    PressReleaseContent,
    build_release_document,
    format_running_embargo,
    write_release,
)
from secretariat.features.press.rows import ReleaseRow
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart

RELEASE_PDF_KEY = "release"
"""Enclosure key of the release's PDF."""


def _strip_bold_tags(text: str) -> str:
    """Remove bold tags, since text typed by users is not markup."""
    return text.replace("<b>", "").replace("</b>", "")


@dataclass(frozen=True, kw_only=True)
class PressReleaseLetters(LetterCorrespondence):
    """Build e-mails with the whole release in the body, where journalists read it, plus its PDF."""

    is_signed = False

    release: ReleaseRow

    @cached_property
    def _document(self) -> PressReleaseContent:
        return build_release_document(self.release, self.stationery.association)

    @cached_property
    def _file(self) -> MailAttachment:
        pdf = io.BytesIO()
        write_release(pdf, self.head, self._document)
        return MailAttachment(name=f"{safe_file_name(self.mailing_title)}.pdf", content=pdf.getvalue())

    def is_member(self, addressee: Addressee) -> bool:
        return False

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the release's title and embargo notice as merge values."""
        return {"release": self.release.title, "embargo": format_running_embargo(self.release)}

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Return the whole press release as paragraphs, with embargo, title and lead in bold."""
        document = self._document
        opening = (document.embargo, document.title, *document.lead)
        paragraphs = [f"<b>{_strip_bold_tags(text)}</b>" for text in opening if text]

        paragraphs += [_strip_bold_tags(text) for text in document.paragraphs]
        if document.quote:
            paragraphs.append(_strip_bold_tags(f"{document.quote} — {document.quoted}"))
        paragraphs += [f"<b>{title}</b>\n{_strip_bold_tags(text)}" for title, text in document.notes]
        return LetterParagraphs(paragraphs=tuple(paragraphs))

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build the message, adding the opt-out notice whatever the template contains (NET-71)."""
        base_letter = super().build_letter(addressee, by_email=by_email)
        opt_out_notice = LetterParagraphs(
            paragraphs=(_("To stop receiving our press releases, simply reply to this message."),)
        )
        return replace(base_letter, parts=(*base_letter.parts, opt_out_notice))

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Build the enclosures with these keys, the release's PDF last."""
        enclosures = list(super().build_enclosures(addressee, keys))
        if RELEASE_PDF_KEY in keys:
            enclosures.append(self._file)
        return tuple(enclosures)
