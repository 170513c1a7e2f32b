"""Build a press release as a PDF and as an e-mail."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import add_non_breaking_spaces
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.mail.correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.template_engine import Placeholder
from secretariat.features.press.release_pdf import PressReleaseContent, write_release
from secretariat.features.press.rows import ReleaseRow
from secretariat.features.press.text import format_embargo
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart

RELEASE_PDF_KEY = "release"
"""Enclosure key of the release's PDF."""


def _split_paragraphs(text: str) -> tuple[str, ...]:
    return tuple(filter(None, map(str.strip, add_non_breaking_spaces(text).splitlines())))


def build_release_document(release: ReleaseRow, association: AssociationDetail) -> PressReleaseContent:
    """Build the printable content of a press release, headed by its embargo while that lasts."""
    embargo_at = release.embargo_at if release.is_embargoed else None
    quote = add_non_breaking_spaces(" ".join(release.quote.split())).strip('«»"“” \u00a0')
    notes = ((_("About the association"), release.about), (_("Press contact"), release.contact))
    return PressReleaseContent(
        dateline=_("{city}, {date}", city=association.city, date=format_date(release.dated_on)),
        embargo=_("Under embargo until {moment}", moment=format_embargo(embargo_at)) if embargo_at else "",
        title=add_non_breaking_spaces(release.title),
        lead=_split_paragraphs(release.lead),
        paragraphs=_split_paragraphs(release.text),
        quoted=release.quoted,
        quote=quote and _("“{text}”", text=quote),
        notes=tuple(note for note in notes if note[1]),
    )


def _strip_bold_tags(text: str) -> str:
    """Remove bold tags, since text typed by users is not markup."""
    return text.replace("<b>", "").replace("</b>", "")


@dataclass(frozen=True, kw_only=True)
class PressReleaseLetters(LetterCorrespondence):
    """Build e-mails with the whole release in the body, where journalists read it, plus its PDF."""

    release: ReleaseRow

    @cached_property
    def _document(self) -> PressReleaseContent:
        return build_release_document(self.release, self.stationery.association)

    @cached_property
    def _file(self) -> MailAttachment:
        page = io.BytesIO()
        write_release(page, self.head, self._document)
        return MailAttachment(name=f"{safe_file_name(self.mailing_title)}.pdf", content=page.getvalue())

    def is_member(self, addressee: Addressee) -> bool:
        return False

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the release's title and embargo notice as merge values."""
        embargo_at = self.release.embargo_at if self.release.is_embargoed else None
        return {"release": self.release.title, "embargo": format_embargo(embargo_at) if embargo_at else ""}

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Return the whole press release as paragraphs, with embargo, title and lead in bold."""
        document = self._document
        bold = (
            f"<b>{_strip_bold_tags(paragraph)}</b>"
            for paragraph in (document.embargo, document.title, *document.lead)
            if paragraph
        )
        quote = [f"{document.quote} — {document.quoted}"] if document.quote else []
        notes = (f"<b>{title}</b>\n{_strip_bold_tags(text)}" for title, text in document.notes)
        return LetterParagraphs(paragraphs=(*bold, *map(_strip_bold_tags, (*document.paragraphs, *quote)), *notes))

    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build the message, adding the opt-out notice whatever the template contains (NET-71)."""
        base_letter = super().build_letter(addressee, by_email=by_email)
        opt_out_notice = LetterParagraphs(
            paragraphs=(_("To get no more of our releases, just say so in answer to this message."),)
        )
        return replace(base_letter, parts=(*base_letter.parts, opt_out_notice), signatories=())

    @property
    def signers(self) -> tuple[()]:
        """Return no signers: a release names a press contact instead."""
        return ()

    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        return (*super().build_enclosures(addressee, keys), *((self._file,) if RELEASE_PDF_KEY in keys else ()))
