"""Define the tax regimes of invoices (COT-5) and split dues into net amounts and tax (TV-COT-03)."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.money import Currency, round_half_up
from secretariat.features.association.rules import Territory
from secretariat.features.dues.rules import ZERO, compute_vat

INVOICE, CREDIT_NOTE = "invoice", "credit_note"
"""Template names, also used as mailing kinds."""


class Taxation(TextChoices):
    """Tax regime of dues, chosen by the association and its accountant; the label is printed on the invoice."""

    OUTSIDE = "outside", N_("Outside the scope of VAT")
    EXEMPT_SERVICES = "261-7", N_("Exempt from VAT, art. 261-7-1° of the CGI")
    EXEMPT_DEFENCE = "261-4", N_("Exempt from VAT, art. 261-4-9° of the CGI")
    FRANCHISE = "293b", N_("VAT not applicable, art. 293 B of the CGI")
    VAT = "vat-20", N_("VAT at 20 %")
    VAT_OVERSEAS = "vat-8.5", N_("VAT at 8.5 %")
    NO_TGC = "no-tgc", N_("TGC not applicable")
    TGC_SERVICES = "tgc-6", N_("TGC at 6 %")
    TGC = "tgc-11", N_("TGC at 11 %")

    @property
    def rate(self) -> Decimal:
        """Return the tax rate as a percentage; 0 if no tax is charged."""
        return Decimal(self.partition("-")[2]) if self.startswith(("vat-", "tgc-")) else ZERO

    @property
    def is_vat(self) -> bool:
        """Return whether VAT is charged, in which case the invoice embeds Factur-X data."""
        return self.startswith("vat-")

    @property
    def e_invoicing_notice(self) -> str:
        """Return the untranslated message on whether and when electronic invoicing applies (EINV-2)."""
        if self.territory is Territory.CALEDONIE:
            return N_("Electronic invoicing does not concern an association of New Caledonia.")
        if self.is_vat or self is Taxation.FRANCHISE:
            return N_(
                "Electronic invoicing concerns the association: through an approved platform, it must be able to "
                "receive invoices from 1 September 2026, and send its own from 1 September 2027, which this "
                "program does not do."
            )
        return N_("Electronic invoicing does not concern dues that are outside VAT or exempt: this invoice is enough.")

    @property
    def territory(self) -> Territory:
        return Territory.CALEDONIE if "tgc" in self else Territory.METROPOLE


RECOVERY_FEE = Decimal(40)
"""Flat fee in euros that a business owes per invoice paid late (C. com. D.441-5)."""


def compute_late_penalty(owed: Decimal, rate: Decimal, days: int, currency: Currency) -> Decimal:
    """Compute late-payment interest on an amount with tax, at a yearly percentage ``rate`` (TV-COT-04)."""
    return round_half_up(owed * rate * max(days, 0) / 36_500, currency)


class TaxMismatchError(UserError):
    """Raised when tax was added to a due but the chosen tax regime has no rate."""


def compute_net_amounts(
    amounts: Sequence[Decimal], added_tax: Decimal, taxation: Taxation, currency: Currency
) -> tuple[Decimal, ...]:
    """Compute the invoice lines of a due without tax, so that with tax they equal the amount owed.

    Unless exactly this tax was added to the due, the amount owed is treated as tax-inclusive; the first line absorbs
    rounding differences. Raises ``TaxMismatchError``.
    """
    if added_tax and not taxation.rate:
        raise TaxMismatchError(N_("Tax was added to this due: choose its rate."))
    if added_tax and compute_vat(sum(amounts, ZERO), taxation.rate, currency) == added_tax:
        return tuple(amounts)
    gross = (sum(amounts, added_tax), *amounts[1:])
    total, *others = (round_half_up(amount * 100 / (100 + taxation.rate), currency) for amount in gross)
    return (total - sum(others, ZERO), *others)
