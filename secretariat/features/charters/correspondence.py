"""Render the letters about a charter: requests to sign and certificates of signature."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import document_language
from secretariat.core.locale_formatting import format_date
from secretariat.features.charters.documents import (
    build_signing_form,
    write_signing_forms,
)
from secretariat.features.charters.rows import CharterDetail, SignatoryLine
from secretariat.features.charters.rules import CharterKind
from secretariat.features.charters.text import (
    format_signer,
)
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import (
    Addressee,
    MailAttachment,
)

SIGNING_FORM_KEY = "sheet"
"""Enclosure key of the signing form made out to the recipient."""


@dataclass(frozen=True, kw_only=True)
class CharterLetters(LetterCorrespondence):
    """Hold the letters about a charter, addressed to some lines of its ``detail``."""

    detail: CharterDetail

    @cached_property
    def _lines(self) -> Mapping[int, SignatoryLine]:
        return {line.id: line for line in self.detail.lines}

    def is_member(self, addressee: Addressee) -> bool:
        return self._lines[addressee.party_id].is_member

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the charter, its edition and the addressee's signature."""
        charter = self.detail.charter
        line = self._lines[addressee.party_id]
        signed = line.signature
        return {
            "pledge": charter.title,
            "pledge_version": str(charter.edition.number),
            "pledge_date": format_date(charter.edition.dated_on),
            "is_manifesto": charter.kind is CharterKind.MANIFESTO,
            "signed_on": format_date(signed.signed_on) if signed else "",
            "signed_version": str(signed.number) if signed else "",
            "signed_by": format_signer(line) if signed and signed.signer else "",
        }

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Build the selected attachments, with the addressee's own PDF signing form if selected."""
        files = super().build_enclosures(addressee, keys)
        if SIGNING_FORM_KEY not in keys:
            return files

        charter = self.detail.charter
        page = io.BytesIO()
        write_signing_forms(page, self.head, [build_signing_form(charter, self._lines[addressee.party_id])])
        name = safe_file_name(f"{charter.title} - {addressee.name}")
        return *files, MailAttachment(name=f"{name}.pdf", content=page.getvalue())
