"""Render the receipts of payments."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.documents.letter_blocks import (
    build_payments_table,
)
from secretariat.features.dues.rows.payments import Payer
from secretariat.features.dues.text.dues_phrases import format_dues_phrase, format_family_dues_phrase
from secretariat.features.dues.text.letter_template_types import (
    PAYMENTS,
)
from secretariat.features.dues.text.payment_phrases import format_payments_total
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.pdf.letter_content import LetterPart


@dataclass(frozen=True, kw_only=True)
class ReceiptLetters(LetterCorrespondence):
    """Render one receipt per payer, numbered after the payments so that a reprint has the same numbers."""

    payers: Mapping[int, Payer]

    def is_member(self, addressee: Addressee) -> bool:
        return bool(addressee.number)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the table of the addressee's payments; return None for other placeholders."""
        if placeholder == PAYMENTS:
            return build_payments_table(self.payers[addressee.party_id].payments, self._currency)
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the total paid, what it paid, the gift, the credit and the balance owed."""
        payer = self.payers[addressee.party_id]
        credit = sum((payment.credit for payment in payer.payments), ZERO)
        return {
            "payments": format_payments_total(payer.payments, self._currency),
            "dues": _format_paid_debts(payer),
            "credit": self._format_money(credit) if self.is_member(addressee) else "",  # others have no next dues
            "gift": self._format_money(sum((payment.gift for payment in payer.payments), ZERO)),
            "owed": self._format_money(sum((due.unpaid for due in payer.dues), ZERO)),
        }

    @property
    def _currency(self) -> str:
        return self.stationery.association.currency

    def _format_money(self, amount: Decimal) -> str:
        """Format an amount; empty for zero."""
        return format_money(amount, self._currency) if amount else ""


def _format_paid_debts(payer: Payer) -> str:
    family = payer.reader.family
    if family and len(family.children) > 1 and payer.dues and all(debt.is_due for debt in payer.dues):
        return format_family_dues_phrase(payer.dues)
    return format_dues_phrase(payer.dues, payer.reader)
