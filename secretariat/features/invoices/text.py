"""Warn about what an invoice lacks to be paid or delivered."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import N_, _
from secretariat.features.invoices.rows import InvoiceBook, InvoicedDebt
from secretariat.features.ledger.rules.invoice_tax import Taxation

IBAN_MISSING = N_("The association’s IBAN is missing. Without it, invoices offer only payment by cheque.")
_MAX_NAMES = 3


def format_undeliverable_invoice_warning(debts: Iterable[InvoicedDebt], book: InvoiceBook, taxation: Taxation) -> str:
    """Format a warning naming the members who lack the SIRET or e-mail for an electronic invoice.

    Empty if there are none or if no VAT is charged.
    """
    names = list(dict.fromkeys(debt.name for debt in debts if debt.party_id in book.unaddressed))
    if not (taxation.is_vat and names):
        return ""
    listed = ", ".join(names[:_MAX_NAMES])
    if len(names) > _MAX_NAMES:
        listed += "…"
    return _(
        "The SIRET is missing (for a person, the e-mail): {names}. Without it the invoice can be printed or e-mailed, "
        "but no platform can deliver it.",
        names=listed,
    )
