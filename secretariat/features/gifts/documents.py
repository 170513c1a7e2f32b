"""Render tax receipts with the mentions of cerfa 11580 (persons) and 16216 (companies), after the template's thanks."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import Any

from secretariat.core.amount_in_words import spell_amount
from secretariat.core.i18n import _, document_language, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_money, format_short_date
from secretariat.core.money import EUR
from secretariat.core.tones import OptionalTone
from secretariat.features.association.rows import PaperLook
from secretariat.features.dues.text.payment_phrases import format_means
from secretariat.features.gifts.rows import TaxReceiptRow
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.merge_fields import format_place_and_date
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart, PaymentInstructions, build_bold_line
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory

_MAX_LISTED_DATES = 4


@dataclass(frozen=True, kw_only=True)
class TaxReceiptLetters(LetterCorrespondence):
    """Render one tax receipt per addressee id. The template may change; the issued mentions never do."""

    is_signed = False

    receipts: Mapping[int, TaxReceiptRow]
    issued_signatories: Mapping[int, tuple[DocumentSignatory, ...]]  # by receipt id
    letterheads: Mapping[PaperLook, Letterhead]

    def is_member(self, addressee: Addressee) -> bool:
        return False

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        receipt = self.receipts[addressee.party_id]
        return {"tax_receipt": receipt.number, "gift_total": format_money(receipt.amount, EUR)}

    def format_status(self, addressees: Collection[Addressee]) -> tuple[str, OptionalTone]:
        if all(row.cancelled_on or has_every_image(self.issued_signatories[row.id]) for row in self.receipts.values()):
            return "", ""
        return _("To be printed and signed by hand"), "warn"

    def format_subtitle(self, addressee: Addressee) -> str:
        if self.receipts[addressee.party_id].donor.is_company:
            return _("Receipt for gifts by a company, article 238 bis of the tax code (cerfa 16216)")
        return _("Receipt for gifts by an individual, article 200 of the tax code (cerfa 11580)")

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build the letter, dated and signed as issued. An e-mail has only the thanks, since the PDF is the receipt."""
        receipt = self.receipts[addressee.party_id]
        letter = super().build_letter(addressee, by_email=by_email)
        issuer = receipt.issuer

        parts = letter.parts
        if receipt.cancelled_on is not None:
            notice = _("Cancelled on {date}. This receipt gives no right to a tax reduction.")
            text = build_bold_line(notice.format(date=format_date(receipt.cancelled_on)))
            parts = (LetterParagraphs(paragraphs=(text,), is_boxed=True),)

        return replace(
            letter,
            parts=parts if by_email else (*parts, *_build_mentions(receipt)),
            place_and_date=format_place_and_date(issuer.city, receipt.issued_on),
            reference_lines=(),
            letterhead=self.letterheads[receipt.look],
            signatories=() if receipt.cancelled_on else self.issued_signatories[receipt.id],
        )


def has_every_image(signatories: Collection[DocumentSignatory]) -> bool:
    """Return whether nobody is left to sign a receipt by hand."""
    return all(signatory.image for signatory in signatories)


def format_gift_dates(receipt: TaxReceiptRow) -> str:
    """Format the dates of a receipt's gifts, or their range if there are many."""
    days = [format_short_date(day) for day in sorted({gift.given_on for gift in receipt.gifts})]
    if len(days) <= _MAX_LISTED_DATES:
        return format_list(days)
    return _("{count} payments from {first} to {last}", count=len(receipt.gifts), first=days[0], last=days[-1])


def _format_nature(receipt: TaxReceiptRow) -> str:
    """Format the form and nature of the gifts, with the amount of each nature if there are two."""
    if receipt.donor.is_company:
        in_money = _("Gift of money")
        in_expenses = _("Gift in kind: expenses whose refund the company expressly waives")
    else:
        in_money = _("Declaration of a manual gift, in money")
        in_expenses = _(
            "Declaration of a manual gift. Expenses incurred by volunteers, who expressly waive their refund"
        )

    waived = sum((gift.amount for gift in receipt.gifts if gift.is_waived), ZERO)
    if not waived:
        return in_money
    if waived == receipt.amount:
        return in_expenses
    if not receipt.donor.is_company:
        in_expenses = _("Expenses incurred by volunteers, who expressly waive their refund")
    parts = ((in_money, receipt.amount - waived), (in_expenses, waived))
    return " ".join(_("{nature}: {amount}.", nature=nature, amount=format_money(part, EUR)) for nature, part in parts)


def _build_mentions(receipt: TaxReceiptRow) -> tuple[LetterPart, ...]:
    issuer = receipt.issuer
    donor = receipt.donor
    methods = dict.fromkeys(format_means(gift.method, gift.means_name) for gift in receipt.gifts if not gift.is_waived)
    siren = f"SIREN {donor.siren}" if donor.siren else ""
    identity = (donor.name, donor.legal_form, siren, donor.address)
    lines = (
        (_("Beneficiary"), f"{issuer.name}, {issuer.address} ({issuer.identifier})"),
        (_("Purpose"), issuer.purpose),
        (_("Type of organisation"), issuer.quality),
        (_("Donor"), ", ".join(filter(None, identity))),
        (_("Amount"), f"{format_money(receipt.amount, EUR)} ({spell_amount(receipt.amount, EUR)})"),
        (_("Date of payment") if methods else _("Date of the gift"), format_gift_dates(receipt)),
        (_("Form and nature"), _format_nature(receipt)),
        (pgettext("gift", "Paid by"), ", ".join(methods)),
    )

    filled_lines = tuple((label, text) for label, text in lines if text)
    mentions = PaymentInstructions(title=_("Receipt no. {number}", number=receipt.number), lines=filled_lines)
    if receipt.cancelled_on:
        return (mentions,)

    statement = _(
        "The beneficiary acknowledges receipt of this sum, and certifies on its honour that the gifts that it receives "
        "give the right to the tax reduction of article {article} of the tax code.",
        article="238 bis" if donor.is_company else "200",
    )
    return mentions, LetterParagraphs(paragraphs=(statement,))
