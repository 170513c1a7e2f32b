"""Render invoices and credit notes as letters; the template may change, the issued data never does."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any

from secretariat.core.i18n import N_, _, document_language, pgettext
from secretariat.core.locale_formatting import format_date, format_money
from secretariat.features.association.rows import PaperLook
from secretariat.features.dues.documents.letter_blocks import build_payment_instructions
from secretariat.features.dues.text.letter_template_types import PAYMENT_INSTRUCTIONS
from secretariat.features.invoices.rows import InvoicedDebt
from secretariat.features.invoices.templates import INVOICE_LINES, PARTIES
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.formats.facturx_xml_writer import FacturXInvoice, FacturXParty, build_facturx_xml
from secretariat.pdf.letter_content import (
    Letter,
    LetterParagraphs,
    LetterPart,
    LetterTable,
    PaymentInstructions,
    build_bold_line,
)
from secretariat.pdf.letterhead import Letterhead

CREDIT_NOTES_KEY = "credit_notes"


@dataclass(frozen=True, kw_only=True)
class InvoiceLetters(LetterCorrespondence):
    """Render one invoice or credit note per party id; the amount to pay follows the current state of the debt.

    ``credit_notes`` holds by party id the letters of those that go with its invoice.
    """

    is_signed = False

    invoices: Mapping[int, InvoiceRow]
    debts: Mapping[int, InvoicedDebt]
    letterheads: Mapping[PaperLook, Letterhead]
    message_ids: Mapping[str, int] = field(default_factory=dict)  # of those that were sent, by invoice number
    credit_notes: Mapping[int, Sequence[InvoiceLetters]] = field(default_factory=dict)

    def is_member(self, addressee: Addressee) -> bool:
        return bool(addressee.number)

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the invoice's number, amounts, deadline and credit note details."""
        invoice = self.invoices[addressee.party_id]
        debt = self.debts[addressee.party_id]

        is_covered = debt.paid < invoice.remainder <= debt.handed_in
        # A template that the user edited earlier calls the invoice settled as soon as nothing is owed.
        paid = debt.paid if is_covered else debt.handed_in
        credited_invoice = ""
        if invoice.credited_issue_on:
            credited_invoice = _(
                "{number} of {date}",
                number=invoice.cancels or invoice.lowers,
                date=format_date(invoice.credited_issue_on),
            )

        return {
            "invoice": invoice.number,
            "invoice_total": self._format_money(invoice.total),
            "received": self._format_money(paid) if paid else "",
            "owed": self._format_money(invoice.remainder - paid) if invoice.remainder > paid else "",
            "pay_by": format_date(invoice.due_on) if invoice.due_on > invoice.issued_on else "",
            "for_dues": debt.is_due,
            "still_owed": self._format_money(debt.unpaid) if debt.unpaid > 0 else "",
            "cheques_held": is_covered,
            "in_euros": self.stationery.association.currency == "EUR",
            "cancelled_invoice": credited_invoice,
            "lowered_invoice": credited_invoice,
            "credit_reason": invoice.reason.rstrip(". "),
        }

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build the invoice letter, with its date and look as issued, and sent to the current address.

        The parties and amounts are appended if the template omits them.
        """
        invoice = self.invoices[addressee.party_id]
        letter = super().build_letter(addressee, by_email=by_email)

        required_parts = (self._build_parties_block(invoice), self._build_amounts_table(invoice))
        city = self.stationery.association.city
        parts = letter.parts
        if invoice.cancelled_by:  # a cancelled invoice must not ask for payment
            notice = _("Cancelled by the credit note {number}", number=invoice.cancelled_by)
            parts = (LetterParagraphs(paragraphs=(build_bold_line(notice),), is_boxed=True),)
        return replace(
            letter,
            parts=(*parts, *(part for part in required_parts if part not in parts)),
            place_and_date=_("{city}, {date}", city=city, date=format_date(invoice.issued_on)),
            letterhead=self.letterheads[invoice.look],
        )

    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return the selected PDFs: the invoice, then the credit notes of those that it replaces."""
        files = super().build_enclosures(addressee, keys)
        if CREDIT_NOTES_KEY in keys:
            for note in self.credit_notes.get(addressee.party_id, ()):
                files += note.build_enclosures(note.addressees[0], {note.letter_key})
        return files

    def build_factur_x(self, addressee: Addressee) -> bytes:
        """Return the Factur-X XML of the invoice; empty if it has no VAT, is cancelled, or would fail BR-FR-12.

        The amount received reflects current payments and partial credit notes, as on the printed page.
        """
        invoice = self.invoices[addressee.party_id]
        debt = self.debts[addressee.party_id]
        if not (invoice.taxation.is_vat and invoice.traders) or invoice.cancelled_by:
            return b""

        seller, buyer = (FacturXParty(**values) for values in invoice.traders)
        if not buyer.electronic_address:
            return b""

        bill = FacturXInvoice(
            number=invoice.number,
            issued_on=invoice.issued_on,
            due_on=invoice.due_on,
            seller=seller,
            buyer=buyer,
            period=(debt.starts_on, debt.ends_on),
            lines=invoice.lines,
            rate=invoice.taxation.rate,
            tax=invoice.tax,
            order_reference=invoice.order_reference,
        )

        if invoice.credited_issue_on is not None:
            credited = (invoice.cancels or invoice.lowers, invoice.credited_issue_on)
            return build_facturx_xml(replace(bill, credits=credited))

        paid = debt.paid + invoice.total - invoice.remainder
        return build_facturx_xml(
            replace(bill, paid=paid, held=debt.held, paid_on=debt.last_paid_on, iban=self.stationery.association.iban)
        )

    @document_language()
    def prerender_attachments(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Render the PDFs in advance; those that embed Factur-X data are rendered separately."""
        factur_x_ids: set[int] = set()
        if self.letter_key in keys:
            factur_x_ids = {addressee.party_id for addressee in addressees if self.build_factur_x(addressee)}
        if others := [addressee for addressee in addressees if addressee.party_id not in factur_x_ids]:
            super().prerender_attachments(others, keys)

        for addressee in addressees:
            if addressee.party_id in factur_x_ids:
                file = io.BytesIO()
                self._write(file, (addressee,))
                self._prerendered[addressee.party_id] = file.getvalue()

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the parties block, the amounts table or, if money is owed, the payment instructions."""
        invoice = self.invoices[addressee.party_id]
        debt = self.debts[addressee.party_id]
        if placeholder == PAYMENT_INSTRUCTIONS and invoice.remainder > debt.handed_in:
            # A bank cuts a long label, which would then name only some of the places.
            reference = invoice.number if len(invoice.receivable_ids) > 1 else f"{invoice.number} {debt.reference}"
            return build_payment_instructions(
                self.stationery.association, invoice.remainder - debt.handed_in, reference
            )
        if placeholder == PARTIES:
            return self._build_parties_block(invoice)
        if placeholder == INVOICE_LINES:
            return self._build_amounts_table(invoice)
        return None

    def _build_parties_block(self, invoice: InvoiceRow) -> PaymentInstructions:
        title = N_("Credit note {number} of {date}") if invoice.is_credit_note else N_("Invoice {number} of {date}")
        heading = _(title, number=invoice.number, date=format_date(invoice.issued_on))

        lines = list(invoice.parties)
        if invoice.order_reference:
            lines.append((_("Your reference"), invoice.order_reference))
        for number, note in invoice.replaces:
            text = _("{number}, cancelled by the credit note {note}", number=number, note=note)
            lines.append((pgettext("invoice", "Replaces"), text))
        for credit in invoice.lowered_by:
            lines.append((_("Credit note to deduct"), f"{credit.number}, {self._format_money(credit.total)}"))
        if not invoice.is_credit_note:
            lines.append((_("Due date"), format_date(invoice.due_on)))
        return PaymentInstructions(title=heading, lines=tuple(lines))

    def _build_amounts_table(self, invoice: InvoiceRow) -> LetterTable:
        sign = -1 if invoice.is_credit_note else 1
        is_taxed = bool(invoice.taxation.rate)

        # Where columns are close, as in an e-mail, a bare quantity reads as the thousands of the amount.
        rows = [
            (text, "1\N{NO-BREAK SPACE}\N{MULTIPLICATION SIGN}", self._format_money(sign * amount))
            for text, amount in invoice.lines
        ]
        if is_taxed:
            rows.append((_("Total before tax"), "", self._format_money(sign * invoice.net)))
        rows.append((_(invoice.taxation.label), "", self._format_money(sign * invoice.tax) if is_taxed else ""))
        return LetterTable(
            titles=(_("Service"), _("Quantity"), _("Amount")),
            rows=tuple(rows),
            total=(_("Total with tax") if is_taxed else _("Total"), "", self._format_money(sign * invoice.total)),
            figures=frozenset({1, 2}),
        )

    def _format_money(self, amount: Decimal) -> str:
        return format_money(amount, self.stationery.association.currency)
