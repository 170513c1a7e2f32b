"""Format the warnings that the window and the command line show before issuing invoices."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import _
from secretariat.features.dues.rows import DueRow
from secretariat.features.dues.rows.invoices import InvoiceBook
from secretariat.features.dues.rules.invoice_tax import Taxation

_MAX_NAMES = 3


def format_undeliverable_invoice_warning(dues: Iterable[DueRow], book: InvoiceBook, taxation: Taxation) -> str:
    """Format a warning naming the members who lack the SIRET or e-mail for an electronic invoice.

    Empty if there are none or if no VAT is charged.
    """
    names = [due.name for due in dues if due.party_id in book.unaddressed]
    if not (taxation.is_vat and names):
        return ""
    return _(
        "The SIRET is missing (for a person, the e-mail): {names}. Without it the invoice can be printed or e-mailed, "
        "but no platform can deliver it.",
        names=", ".join(names[:_MAX_NAMES]) + "…" * (len(names) > _MAX_NAMES),
    )
