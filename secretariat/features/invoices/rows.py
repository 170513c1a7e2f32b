"""Define the rows that list invoices and credit notes."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from secretariat.features.association.rules import Territory
from secretariat.features.dues.rows import DueRow
from secretariat.features.finance.rows.invoices import InvoiceRow


@dataclass(frozen=True, slots=True, kw_only=True)
class InvoiceBook:
    """All invoices and credit notes, in the order of their issue.

    The Factur-X of the ``unaddressed`` parties would lack its buyer's electronic address (BR-FR-12): organisations
    with neither SIRET nor VAT number, persons without e-mail either.
    """

    rows: tuple[InvoiceRow, ...]
    territory: Territory
    currency: str
    unaddressed: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedInvoice:
    """Hold an invoice or a credit note with the present state of its due."""

    id: int
    invoice: InvoiceRow
    due: DueRow
    currency: str

    @property
    def signed_total(self) -> Decimal:
        """Return the total with tax, negative for a credit note."""
        return -self.invoice.total if self.invoice.cancels else self.invoice.total
