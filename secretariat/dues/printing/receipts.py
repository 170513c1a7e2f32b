"""Receipts of payments, and certificates that a member's dues are paid."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from secretariat.base.formats import money
from secretariat.documents.letter_parts import Part
from secretariat.dues.phrases import dues_named, paid_text, payments_named, period_text
from secretariat.dues.phrases.wordings import PAYMENTS
from secretariat.dues.printing import payments_table
from secretariat.dues.rows import DueRow, Payer
from secretariat.dues.rules import ZERO
from secretariat.mailing.phrases.wordings import Place
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee


@dataclass(frozen=True, kw_only=True)
class ReceiptLetters(WrittenLetters):
    """One receipt for each member, with the numbers of his payments: printed again, it has the same ones."""

    payers: Mapping[int, Payer]

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        if place == PAYMENTS:
            return payments_table(self.payers[addressee.party_id].payments, self._currency)
        return None

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        payer = self.payers[addressee.party_id]
        return {
            "payments": payments_named(payer.payments, self._currency),
            "dues": dues_named(payer.dues, payer.reader),
            "credit": self._money(sum((each.credit for each in payer.payments), ZERO)),
            "owed": self._money(sum((due.balance for due in payer.dues), ZERO)),
        }

    @property
    def _currency(self) -> str:
        return self.stationery.association.currency

    def _money(self, amount: Decimal) -> str:
        """The amount, or nothing for none."""
        return money(amount, self._currency) if amount else ""


@dataclass(frozen=True, kw_only=True)
class CertificateLetters(ReceiptLetters):
    """What says to third parties that a member's dues of a year are paid."""

    year: int

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        due = self._due(addressee)
        return {
            "year": due.label,
            "period": period_text(due),
            "called": self._money(due.called),
            "paid": paid_text(
                [each for each in self.payers[addressee.party_id].payments if due.reference in each.allocated_to]
            ),
        }

    def _due(self, addressee: Addressee) -> DueRow:
        return next(due for due in self.payers[addressee.party_id].dues if due.year == self.year)
