"""Define the rows that list invoices and credit notes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.rules.members import PartyKind


class InvoiceBook(Struct, frozen=True, kw_only=True):
    """Hold all invoices and credit notes, in the order of their issue.

    No platform can deliver an invoice to the ``unaddressed`` parties, which are organisations with neither SIRET nor
    VAT number. Among the debtors for whom the book was loaded, those ``without_factur_x`` have no SIREN and no e-mail
    reaches them, so their invoices embed no data.
    """

    rows: tuple[InvoiceRow, ...]
    currency: str
    seller: AssociationDetail
    initial_dues_taxation: Taxation | None
    season_taxations: Mapping[int, Taxation]  # by starting year, for the prices that were typed before tax
    unaddressed: frozenset[int] = frozenset()
    without_factur_x: frozenset[int] = frozenset()
    due_ids: frozenset[int] = frozenset()  # the invoiced receivables that are dues

    def propose_taxation(self, debts: Sequence[InvoicedDebt]) -> Taxation | None:
        """Return the tax that was added to the debts' prices, or else the last one alike; None if they differ."""
        last = self.find_last_taxation(is_for_dues=debts[0].is_due)
        taxations = {debt.taxation or last for debt in debts}
        return taxations.pop() if len(taxations) == 1 else None

    def find_last_taxation(self, *, is_for_dues: bool) -> Taxation | None:
        """Return the tax of the last invoice for dues, or for anything else: the two are often taxed differently."""
        alike = (row for row in reversed(self.rows) if (row.receivable_ids[0] in self.due_ids) == is_for_dues)
        return next((row.taxation for row in alike), self.initial_dues_taxation if is_for_dues else None)


class DebtorDetails(Struct, frozen=True, kw_only=True):
    """Hold what an invoice needs to know of a debtor who is not a member."""

    kind: PartyKind = PartyKind.ORGANISATION
    street: str = ""
    postcode: str = ""
    city: str = ""
    country: str = ""
    siret: str = ""
    email: str = ""


class InvoicedDebt(Struct, frozen=True, kw_only=True):
    """Hold the present state of a receivable that has an invoice, or is to get one.

    ``party_id`` is the debtor's record, which may have been found by name; None if there is none.
    """

    id: int
    is_due: bool
    event_id: int | None  # set for a place only
    reference: str
    description: str
    party_id: int | None
    name: str
    starts_on: date
    ends_on: date
    due_on: date
    amount: Decimal
    paid: Decimal
    balance: Decimal
    held: Decimal  # the part of the balance that cheques kept for later cover
    last_paid_on: date | None
    is_invoiceable: bool  # something is asked, and it is not a grant
    taxation: Taxation | None = None  # the tax that was added to a price typed before tax
    non_member: DebtorDetails | None = None  # loaded by ``InvoicesService.debts`` only

    @property
    def handed_in(self) -> Decimal:
        return self.paid + self.held

    @property
    def unpaid(self) -> Decimal:
        return self.balance - self.held


class ListedInvoice(Struct, frozen=True, kw_only=True):
    """Hold an invoice or a credit note with the present state of its debts, added up."""

    id: int
    invoice: InvoiceRow
    debt: InvoicedDebt
    currency: str
    is_for_member: bool

    @property
    def signed_total(self) -> Decimal:
        """Return the total with tax, negative for a credit note."""
        return -self.invoice.total if self.invoice.is_credit_note else self.invoice.total
