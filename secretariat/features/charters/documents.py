"""Build the documents of a charter: signing forms, public list, requests and certificates."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.charters.form_and_poster_pdf import CharterSigningForm, SignatoryPoster, write_signing_forms
from secretariat.features.charters.rows import CharterDetail, CharterRow, SignatoryLine
from secretariat.features.charters.rules import CharterKind
from secretariat.features.charters.text import (
    format_edition,
    format_public_signer,
    format_signatory_count,
    format_signer,
    format_unnamed_count,
)
from secretariat.features.mail.correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment

SIGNING_FORM_KEY = "sheet"
"""Enclosure key of the signing form made out to the recipient."""


def _format_subtitle(charter: CharterRow) -> str:
    return " · ".join(filter(None, (format_edition(charter.edition), charter.edition.adopted_by)))


def build_signing_form(charter: CharterRow, line: SignatoryLine | None) -> CharterSigningForm:
    """Build the charter's signing form in a signatory's name, or a blank one if ``line`` is None."""
    edition, is_person = charter.edition, line is not None and line.is_person
    is_manifesto = charter.kind is CharterKind.MANIFESTO
    name = line.name if line else _("The signatory named below")
    if line is not None and line.representative and not is_person:
        person = ", ".join(filter(None, (line.representative, line.function)))
        name = _("{name}, represented by {person},", name=name, person=person)
    undertaking = (
        _("{name} supports this manifesto, version {number} of {date}.")
        if is_manifesto
        else _("{name} undertakes to keep this charter, version {number} of {date}.")
    )
    choices = [] if is_person else [_("I agree that the name of my organisation is published.")]
    choices.append(_("I agree that my own name and capacity are published."))
    if is_manifesto and (is_person or line is None):
        choices.append(_("I sign in my own name, and expressly agree that the association keeps this support on file."))
    blanks = [] if line else [_("Organisation or person"), _("E-mail")]
    if not is_person:
        blanks.append(
            _("Name and capacity, if another person signs")
            if line and line.representative
            else _("Name and capacity of who signs")
        )
    return CharterSigningForm(
        title=charter.title,
        subtitle=_format_subtitle(charter),
        text=edition.text,
        choices=tuple(choices),
        undertaking=undertaking.format(name=name, number=edition.number, date=format_date(edition.dated_on)),
        blanks=(*blanks, _("Place and date")),
    )


def build_signatory_poster(detail: CharterDetail) -> SignatoryPoster:
    """Build the public list of consenting signatories; the others are only counted (NET-43)."""
    names = [
        (line.name, format_short_date(line.signatures[0].signed_on), format_public_signer(line))
        for line in detail.published
    ]
    return SignatoryPoster(
        title=detail.charter.title,
        subtitle=_format_subtitle(detail.charter),
        names=names,
        count=format_signatory_count(detail),
        note=format_unnamed_count(detail),
    )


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
        charter, line = self.detail.charter, self._lines[addressee.party_id]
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

    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Build the selected attachments, with the addressee's own PDF signing form if selected."""
        files = super().build_enclosures(addressee, keys)
        if SIGNING_FORM_KEY not in keys:
            return files
        charter, page = self.detail.charter, io.BytesIO()
        write_signing_forms(page, self.head, [build_signing_form(charter, self._lines[addressee.party_id])])
        return (
            *files,
            MailAttachment(
                name=f"{safe_file_name(f'{charter.title} - {addressee.name}')}.pdf", content=page.getvalue()
            ),
        )
