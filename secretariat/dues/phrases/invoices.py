"""What is said before an invoice is issued, by the window and by the command."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.base.i18n import _
from secretariat.dues.rows import DueRow
from secretariat.dues.rows.invoices import InvoiceBook
from secretariat.dues.rules.invoices import Taxation

_NAMED = 3


def unaddressed_text(dues: Iterable[DueRow], book: InvoiceBook, taxation: Taxation) -> str:
    """Whose electronic invoice no platform could deliver; nothing where none is made."""
    names = [due.name for due in dues if due.party_id in book.unaddressed]
    if not (taxation.is_vat and names):
        return ""
    return _(
        "The SIRET is missing (for a person, the e-mail): {names}. Without it the invoice can be printed or e-mailed, "
        "but no platform can deliver it.",
        names=", ".join(names[:_NAMED]) + "…" * (len(names) > _NAMED),
    )
