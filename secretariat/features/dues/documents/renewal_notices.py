"""Render the invitation to renew that is the same for everybody, with the season's price list."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, ClassVar

from secretariat.core.i18n import _
from secretariat.features.dues.documents.enrolment_sheets import BLANK_ORGANISATION, BLANK_PERSON, list_prices
from secretariat.features.dues.documents.letter_blocks import build_payment_instructions
from secretariat.features.dues.documents.renewal_base import RenewalCorrespondence
from secretariat.features.dues.rows.enrolment_sheets import SheetOffer
from secretariat.features.dues.text.letter_template_types import PRICE_LIST
from secretariat.features.dues.text.price_list_phrases import (
    list_price_notes,
)
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.pdf.letter_content import LetterParagraphs, LetterPart, build_bold_line


@dataclass(frozen=True, kw_only=True)
class RenewalNotices(RenewalCorrespondence):
    """The invitations that give the prices instead of each reader's amount, and so can be one message in Bcc."""

    sheet_key: ClassVar[str] = "notice_sheet"

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the price list, or payment instructions without an amount."""
        offer = self._get_offer(addressee)
        if placeholder == PRICE_LIST:
            return _build_price_list(offer, is_organisation=self.readers[addressee.party_id].is_organisation)
        reference = _("Dues {year} and the member’s name", year=offer.season.label)
        return build_payment_instructions(offer.association, None, reference, years={offer.season.year})

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        offer = self._get_offer(addressee)
        return {
            "year": offer.season.label,
            "price_notes": " ".join(list_price_notes(offer)),
            "enrolment_link": offer.association.get_enrolment_url(offer.season.year),
            "has_sheet": self.has_sheet,
        }

    def _get_offer(self, addressee: Addressee) -> SheetOffer:
        return self.offers[self.renewals[addressee.party_id].year]


def _build_price_list(offer: SheetOffer, *, is_organisation: bool) -> LetterParagraphs:
    """Build one line for each price. A table would not survive being pasted into a webmail as text."""
    paragraphs = []
    for title, prices in list_prices(offer, BLANK_ORGANISATION if is_organisation else BLANK_PERSON).items():
        lines = []
        for line in prices:
            name = f"{line.label} ({line.detail})" if line.detail else line.label
            text = _("{name}: {value}", name=name, value=line.price) if line.price else name
            lines.append(text)
        paragraphs.append(build_bold_line(title, "\n".join(("", *lines))))
    return LetterParagraphs(paragraphs=tuple(paragraphs))
