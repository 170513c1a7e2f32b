"""Render payment receipts and certificates of paid dues."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.documents import build_payments_table
from secretariat.features.dues.rows import DueRow, Payer
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.text import (
    format_due_period,
    format_dues_phrase,
    format_payment_dates,
    format_payments_total,
)
from secretariat.features.dues.text.letter_template_types import PAYMENTS
from secretariat.features.mail.correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_engine import Placeholder
from secretariat.pdf.letter_content import LetterPart


@dataclass(frozen=True, kw_only=True)
class ReceiptLetters(LetterCorrespondence):
    """Render one receipt per member, numbered after the payments so that a reprint has the same numbers."""

    payers: Mapping[int, Payer]

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the table of the addressee's payments; return None for other placeholders."""
        if placeholder == PAYMENTS:
            return build_payments_table(self.payers[addressee.party_id].payments, self._currency)
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the total paid, the dues, the credit and the balance owed."""
        payer = self.payers[addressee.party_id]
        return {
            "payments": format_payments_total(payer.payments, self._currency),
            "dues": format_dues_phrase(payer.dues, payer.reader),
            "credit": self._format_money(sum((payment.credit for payment in payer.payments), ZERO)),
            "owed": self._format_money(sum((due.balance for due in payer.dues), ZERO)),
        }

    @property
    def _currency(self) -> str:
        return self.stationery.association.currency

    def _format_money(self, amount: Decimal) -> str:
        """Format an amount; empty for zero."""
        return format_money(amount, self._currency) if amount else ""


@dataclass(frozen=True, kw_only=True)
class DuesCertificateLetters(ReceiptLetters):
    """Render certificates stating to third parties that a member has paid one year's dues."""

    year: int

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the due's year, period, amount and payment dates."""
        due = self._get_due(addressee)
        return {
            "year": due.label,
            "period": format_due_period(due),
            "called": self._format_money(due.called),
            "paid": format_payment_dates(
                [
                    payment
                    for payment in self.payers[addressee.party_id].payments
                    if due.reference in payment.allocated_to
                ]
            ),
        }

    def _get_due(self, addressee: Addressee) -> DueRow:
        return next(due for due in self.payers[addressee.party_id].dues if due.year == self.year)
