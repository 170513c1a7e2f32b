"""Define the rows of invoices and credit notes used by screens and documents."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from secretariat.core.i18n import _
from secretariat.features.association.rows import PaperLook
from secretariat.features.ledger.rules.invoice_tax import Taxation


class InvoiceShare(NamedTuple):
    """A receivable's part of an invoice or a credit note, with the text of its first line."""

    receivable_id: int
    text: str
    net: Decimal
    tax: Decimal

    @property
    def total(self) -> Decimal:
        return self.net + self.tax


class PartialCredit(NamedTuple):
    """A partial credit note, as its invoice names it."""

    number: str
    net: Decimal
    total: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class InvoiceRow:
    """Hold an invoice as it was issued, or the credit note that ``cancels`` or ``lowers`` one.

    ``lines`` are without tax. An invoice's ``shares`` are what its partial credit notes leave, so a place that was
    credited in full has none.
    """

    id: int
    number: str
    shares: tuple[InvoiceShare, ...]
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
    lowers: str
    credited_issue_on: date | None  # issue date of the invoice that this credit note cancels or lowers
    cancelled_by: str
    lowered_by: tuple[PartialCredit, ...]
    look: PaperLook
    traders: tuple[Mapping[str, Any], ...] = field(default=(), hash=False)  # seller and buyer, where VAT is charged
    received: tuple[Decimal, date | None] | None = None  # (paid at issue, last payment date); None after an erasure
    held: Decimal = Decimal(0)  # what cheques kept for later covered at issue
    replaces: tuple[tuple[str, str], ...] = ()  # the numbers of each cancelled invoice and of its credit note

    @property
    def total(self) -> Decimal:
        return self.net + self.tax

    @property
    def remainder(self) -> Decimal:
        """Return the total less the partial credit notes."""
        return self.total - sum(note.total for note in self.lowered_by)

    @property
    def receivable_ids(self) -> tuple[int, ...]:
        return tuple(share.receivable_id for share in self.shares)

    @property
    def is_credit_note(self) -> bool:
        return bool(self.cancels or self.lowers)

    @property
    def credited_invoice(self) -> str:
        """Return for lists the number of the invoice that this credit note cancels, in whole or in part."""
        return _("{number} (in part)", number=self.lowers) if self.lowers else self.cancels

    @property
    def is_active(self) -> bool:
        """Return whether this is an invoice that no credit note has cancelled."""
        return not (self.is_credit_note or self.cancelled_by)
