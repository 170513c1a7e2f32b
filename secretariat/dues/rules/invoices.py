"""What an invoice says of tax (COT-5), and how what a member owes parts into net amounts and tax (TV-COT-03)."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from secretariat.association.rules import Territory
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, Labelled
from secretariat.base.money import Currency, round_half_up
from secretariat.dues.rules import ZERO, vat_on

INVOICE, CREDIT_NOTE = "invoice", "credit_note"
"""The names of their texts, and the kinds of their mailings."""


class Taxation(Labelled):
    """How the association and its accountant say that dues are taxed; the label is the mention on the invoice."""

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
        """In hundredths; 0 where no tax is charged."""
        return Decimal(self.partition("-")[2]) if self.startswith(("vat-", "tgc-")) else ZERO

    @property
    def is_vat(self) -> bool:
        """VAT is charged: the invoice holds its data as Factur-X."""
        return self.startswith("vat-")

    @property
    def reform(self) -> str:
        """The message that says whether such dues are concerned by electronic invoicing, and from when (EINV-2)."""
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
"""What a professional who pays late owes once for each invoice, in euros (C. com. D.441-5)."""


def late_penalty(owed: Decimal, rate: Decimal, days: int, currency: Currency) -> Decimal:
    """The interest on what is owed with tax, at a yearly ``rate`` in hundredths, for days of delay (TV-COT-04)."""
    return round_half_up(owed * rate * max(days, 0) / 36_500, currency)


class OtherTax(Refusal):
    """Tax was added to a due whose invoice would name none."""


def net_amounts(
    amounts: Sequence[Decimal], added_tax: Decimal, taxation: Taxation, currency: Currency
) -> tuple[Decimal, ...]:
    """The lines of a due without tax; with it they come to what the member owes, to the cent.

    Unless this very tax was added to the due, what is owed holds it; the first line bears what the roundings leave.
    Raises :class:`OtherTax`.
    """
    if added_tax and not taxation.rate:
        raise OtherTax(N_("Tax was added to this due: choose its rate."))
    if added_tax and vat_on(sum(amounts, ZERO), taxation.rate, currency) == added_tax:
        return tuple(amounts)
    gross = (sum(amounts, added_tax), *amounts[1:])
    whole, *others = (round_half_up(each * 100 / (100 + taxation.rate), currency) for each in gross)
    return (whole - sum(others, ZERO), *others)
