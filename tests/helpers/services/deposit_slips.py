"""Build cheque payments for the tests of deposit slips."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.services.payers import TODAY


def cheque(party_id: int | None, amount: str, number: str, **more: Any) -> RecordPayment:
    usual = {"paid_on": TODAY, "method": PaymentMethod.CHEQUE, "bank": "Banque du Val"}
    return RecordPayment(party_id=party_id, amount=Decimal(amount), cheque_number=number, **usual | more)
