"""Warn about what an invoice lacks to be delivered."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_shortened_names
from secretariat.features.invoices.rows import InvoiceBook, InvoicedDebt
from secretariat.features.ledger.rules.invoice_tax import Taxation

_MAX_NAMES = 3


def format_undeliverable_invoice_warning(debts: Iterable[InvoicedDebt], book: InvoiceBook, taxation: Taxation) -> str:
    """Format a warning naming the debtors who lack the SIRET or e-mail for an electronic invoice.

    Empty if there are none or if no VAT is charged.
    """
    if not taxation.is_vat:
        return ""

    names = {debt.party_id: debt.name for debt in debts}
    plain_names = [name for party_id, name in names.items() if party_id in book.without_factur_x]
    unaddressed_ids = book.unaddressed - book.without_factur_x
    unaddressed_names = [name for party_id, name in names.items() if party_id in unaddressed_ids]

    warnings = []
    if plain_names:
        warnings.append(format_plain_invoice_warning(plain_names))
    if unaddressed_names:
        warning = _(
            "The SIRET is missing: {names}. Without it the invoice can be printed or e-mailed, but no platform can "
            "deliver it.",
            names=format_shortened_names(unaddressed_names, _MAX_NAMES),
        )
        warnings.append(warning)
    return " ".join(warnings)


def format_plain_invoice_warning(names: Sequence[str]) -> str:
    return _(
        "The invoice will be a plain PDF for: {names}. For an electronic invoice (Factur-X), first enter a SIRET or "
        "an e-mail address.",
        names=format_shortened_names(names, _MAX_NAMES),
    )
