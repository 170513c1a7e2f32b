"""The papers and letters of a text: to sign, to put up, to prove a signature."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _
from secretariat.base.paths import safe_file_name
from secretariat.documents.pledges import SigningSheet, Wall, write_signing_sheets
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File
from secretariat.pledges.phrases import count_words, edition_words, public_signer, signer_words, unnamed_words
from secretariat.pledges.rows import PledgeRow, PledgeSheet, SignatoryLine
from secretariat.pledges.rules import PledgeKind

SHEET = "sheet"
"""The key of the text to sign, in the name of the reader."""


def _subtitle(pledge: PledgeRow) -> str:
    return " · ".join(filter(None, (edition_words(pledge.edition), pledge.edition.adopted_by)))


def signing_sheet(pledge: PledgeRow, line: SignatoryLine | None) -> SigningSheet:
    """The text with the name of a signatory printed; without any, for whoever wants to sign."""
    edition, is_person = pledge.edition, line is not None and line.is_person
    is_manifesto = pledge.kind is PledgeKind.MANIFESTO
    name = line.name if line else _("The signatory named below")
    if line is not None and line.representative and not is_person:
        person = ", ".join(filter(None, (line.representative, line.function)))
        name = _("{name}, represented by {person},", name=name, person=person)
    said = (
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
    return SigningSheet(
        title=pledge.title,
        subtitle=_subtitle(pledge),
        text=edition.text,
        choices=tuple(choices),
        undertaking=said.format(name=name, number=edition.number, date=date_text(edition.dated_on)),
        blanks=(*blanks, _("Place and date")),
    )


def wall(sheet: PledgeSheet) -> Wall:
    """Those who gave their leave, each once with the day of the signature; the others are only counted (NET-43)."""
    names = [(each.name, short_date(each.signatures[0].signed_on), public_signer(each)) for each in sheet.published]
    return Wall(
        title=sheet.pledge.title,
        subtitle=_subtitle(sheet.pledge),
        names=names,
        count=count_words(sheet),
        note=unnamed_words(sheet),
    )


@dataclass(frozen=True, kw_only=True)
class PledgeLetters(WrittenLetters):
    """Letters about a text, to some lines of its ``sheet``."""

    sheet: PledgeSheet

    @cached_property
    def _lines(self) -> Mapping[int, SignatoryLine]:
        return {each.id: each for each in self.sheet.lines}

    def is_member(self, addressee: Addressee) -> bool:
        return self._lines[addressee.party_id].is_member

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        pledge, line = self.sheet.pledge, self._lines[addressee.party_id]
        signed = line.signature
        return {
            "pledge": pledge.title,
            "pledge_version": str(pledge.edition.number),
            "pledge_date": date_text(pledge.edition.dated_on),
            "is_manifesto": pledge.kind is PledgeKind.MANIFESTO,
            "signed_on": date_text(signed.signed_on) if signed else "",
            "signed_version": str(signed.number) if signed else "",
            "signed_by": signer_words(line) if signed and signed.signer else "",
        }

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        files = super().enclosed(addressee, keys)
        if SHEET not in keys:
            return files
        pledge, page = self.sheet.pledge, io.BytesIO()
        write_signing_sheets(page, self.head, [signing_sheet(pledge, self._lines[addressee.party_id])])
        return (
            *files,
            File(name=f"{safe_file_name(f'{pledge.title} - {addressee.name}')}.pdf", content=page.getvalue()),
        )
