"""Invoices and credit notes as letters: the words around them may change, what they state never does."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any

from secretariat.base.formats import date_text, money
from secretariat.base.i18n import N_, _
from secretariat.documents.letter_parts import Letter, Part, Settling, Table, Words
from secretariat.dues.phrases.wordings import INVOICED, PARTIES, SETTLING
from secretariat.dues.printing import settling
from secretariat.dues.rows import DueRow
from secretariat.dues.rows.invoices import InvoiceRow
from secretariat.interchange.facturx import Bill, Trader, bill_xml
from secretariat.mailing.phrases.wordings import Place
from secretariat.mailing.printing import LETTER, WrittenLetters
from secretariat.mailing.rows import Addressee


@dataclass(frozen=True, kw_only=True)
class InvoiceLetters(WrittenLetters):
    """One invoice or one credit note for each member, by party; what is asked for follows its due of today."""

    invoices: Mapping[int, InvoiceRow]
    dues: Mapping[int, DueRow]

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        invoice = self.invoices[addressee.party_id]
        day, paid = invoice.cancelled_issue_on, self.dues[addressee.party_id].paid
        return {
            "invoice": invoice.number,
            "invoice_total": self._money(invoice.total),
            "received": self._money(paid) if paid else "",
            "owed": self._money(invoice.total - paid) if invoice.total > paid else "",
            "pay_by": date_text(invoice.due_on) if invoice.due_on > invoice.issued_on else "",
            "in_euros": self.stationery.association.currency == "EUR",
            "cancelled_invoice": _("{number} of {date}", number=invoice.cancels, date=date_text(day)) if day else "",
            "credit_reason": invoice.reason.rstrip(". "),
        }

    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Dated as it was issued, in an envelope for the address of today; no text leaves out what it states."""
        invoice, made = self.invoices[addressee.party_id], super().letter(addressee, by_email=by_email)
        stated = (self._parties(invoice), self._amounts(invoice))
        city = self.stationery.association.city
        parts = made.parts
        if invoice.cancelled_by:  # it asks for nothing any more
            said = _("Cancelled by the credit note {number}", number=invoice.cancelled_by)
            parts = (Words(paragraphs=(f"<b>{said}</b>",), is_boxed=True),)
        return replace(
            made,
            parts=(*parts, *(part for part in stated if part not in parts)),
            place_and_date=_("{city}, {date}", city=city, date=date_text(invoice.issued_on)),
            signatories=(),
        )

    @property
    def signers(self) -> tuple[()]:
        return ()

    def factur_x(self, addressee: Addressee) -> bytes:
        """Where VAT is charged, and as long as it stands: what was received follows the payments, as on the page."""
        invoice, due = self.invoices[addressee.party_id], self.dues[addressee.party_id]
        if not (invoice.taxation.is_vat and invoice.traders) or invoice.cancelled_by:
            return b""
        (seller, buyer), day = (Trader(**each) for each in invoice.traders), invoice.cancelled_issue_on
        bill = Bill(
            number=invoice.number,
            issued_on=invoice.issued_on,
            due_on=invoice.due_on,
            seller=seller,
            buyer=buyer,
            period=(due.starts_on, due.ends_on),
            lines=invoice.lines,
            rate=invoice.taxation.rate,
            tax=invoice.tax,
            order_reference=invoice.order_reference,
        )
        if day is not None:
            return bill_xml(replace(bill, cancels=(invoice.cancels, day)))
        return bill_xml(replace(bill, paid=due.paid, paid_on=due.last_paid_on, iban=self.stationery.association.iban))

    def make_ahead(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """What holds its own data shares nothing with the others."""
        alone = {each.party_id for each in addressees if LETTER in keys and self.factur_x(each)}
        if others := [each for each in addressees if each.party_id not in alone]:
            super().make_ahead(others, keys)
        for each in (each for each in addressees if each.party_id in alone):
            self._write(file := io.BytesIO(), (each,))
            self._ahead[each.party_id] = file.getvalue()

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        invoice = self.invoices[addressee.party_id]
        due = self.dues[addressee.party_id]
        if place == SETTLING and invoice.total > due.paid:
            return settling(self.stationery.association, invoice.total - due.paid, f"{invoice.number} {due.reference}")
        return self._parties(invoice) if place == PARTIES else self._amounts(invoice) if place == INVOICED else None

    def _parties(self, invoice: InvoiceRow) -> Settling:
        title = N_("Credit note {number} of {date}") if invoice.cancels else N_("Invoice {number} of {date}")
        order = ((_("Your reference"), invoice.order_reference),) if invoice.order_reference else ()
        said = _(title, number=invoice.number, date=date_text(invoice.issued_on))
        term = () if invoice.cancels else ((_("Due date"), date_text(invoice.due_on)),)
        return Settling(title=said, lines=(*invoice.parties, *order, *term))

    def _amounts(self, invoice: InvoiceRow) -> Table:
        sign, is_taxed = -1 if invoice.cancels else 1, bool(invoice.taxation.rate)
        rows = [(text, "1", self._money(sign * amount)) for text, amount in invoice.lines]
        if is_taxed:
            rows.append((_("Total without tax"), "", self._money(sign * invoice.net)))
        rows.append((_(invoice.taxation.label), "", self._money(sign * invoice.tax) if is_taxed else ""))
        return Table(
            titles=(_("Service"), _("Quantity"), _("Amount")),
            rows=tuple(rows),
            total=(_("Total with tax") if is_taxed else _("Total"), "", self._money(sign * invoice.total)),
            figures=frozenset({1, 2}),
        )

    def _money(self, amount: Decimal) -> str:
        return money(amount, self.stationery.association.currency)
