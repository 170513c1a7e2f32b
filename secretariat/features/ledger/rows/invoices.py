"""Define the rows of invoices and credit notes used by screens and documents."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.features.association.rows import PaperLook
from secretariat.features.ledger.rules.invoice_tax import Taxation


@dataclass(frozen=True, slots=True, kw_only=True)
class InvoiceRow:
    """Hold an invoice as it was issued, or the credit note that ``cancels`` one; ``lines`` are without tax."""

    id: int
    number: str
    receivable_ids: tuple[int, ...]
    party_id: int
    name: str
    parties: tuple[tuple[str, str], ...]
    lines: tuple[tuple[str, Decimal], ...]
    issued_on: date
    due_on: date
    taxation: Taxation
    net: Decimal
    tax: Decimal
    order_reference: str
    reason: str
    cancels: str
    cancelled_issue_on: date | None  # issue date of the invoice that this credit note cancels
    cancelled_by: str
    look: PaperLook
    traders: tuple[Mapping[str, Any], ...] = field(default=(), hash=False)  # seller and buyer, where VAT is charged
    received: tuple[Decimal, date | None] | None = None  # (paid at issue, last payment date); None after an erasure
    held: Decimal = Decimal(0)  # what cheques kept for later covered at issue
    replaces: tuple[tuple[str, str], ...] = ()  # the numbers of each cancelled invoice and of its credit note

    @property
    def total(self) -> Decimal:
        return self.net + self.tax

    @property
    def is_active(self) -> bool:
        """Return whether this is an invoice that no credit note has cancelled."""
        return not (self.cancels or self.cancelled_by)
