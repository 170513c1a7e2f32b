"""Define the tax regimes of invoices (COT-5)."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.i18n import N_, TextChoices, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency, round_half_up
from secretariat.features.association.rules import Territory
from secretariat.features.ledger.rules.kinds import ZERO


class Taxation(TextChoices):
    """List the tax regimes, which the association and its accountant choose; the label is printed on the invoice."""

    OUTSIDE = "outside", N_("Outside the scope of VAT")
    EXEMPT_SERVICES = "261-7", N_("Exempt from VAT, art. 261-7-1° of the CGI")
    EXEMPT_DEFENCE = "261-4", N_("Exempt from VAT, art. 261-4-9° of the CGI")
    EXEMPT_TRAINING = "261-4-4", N_("Exempt from VAT, art. 261-4-4° a of the CGI")
    FRANCHISE = "293b", N_("VAT not applicable, art. 293 B of the CGI")
    VAT = "vat-20", N_("VAT at 20 %")
    VAT_INTERMEDIATE = "vat-10", N_("VAT at 10 %")
    VAT_REDUCED = "vat-5.5", N_("VAT at 5.5 %")
    VAT_OVERSEAS = "vat-8.5", N_("VAT at 8.5 %")
    NO_TGC = "no-tgc", N_("TGC not applicable")
    TGC_SERVICES = "tgc-6", N_("TGC at 6 %")
    TGC = "tgc-11", N_("TGC at 11 %")

    @property
    def rate(self) -> Decimal:
        """Return the tax rate as a percentage; 0 if no tax is charged."""
        return _VAT_RATES.get(self) or _TGC_RATES.get(self) or ZERO

    def add_tax(self, net: Decimal, currency: Currency) -> Decimal:
        """Return an amount with its tax. ``remove_tax`` gives the same ``net`` back."""
        return net + round_half_up(net * self.rate / 100, currency)

    def remove_tax(self, amount: Decimal, currency: Currency) -> Decimal:
        """Return an amount without the tax that it includes."""
        return round_half_up(amount * 100 / (100 + self.rate), currency)

    @property
    def is_vat(self) -> bool:
        """Return whether VAT is charged, in which case the invoice embeds Factur-X data."""
        return self in _VAT_RATES

    @property
    def e_invoicing_notice(self) -> str:
        """Return the untranslated message on whether and when electronic invoicing applies (EINV-2)."""
        if self.territory is Territory.CALEDONIE:
            return N_("Electronic invoicing does not concern an association of New Caledonia.")
        if self.is_vat or self is Taxation.FRANCHISE:
            return N_(
                "Invoices to companies dated 1 September 2027 or later must go through an approved platform, to which "
                "this program does not send them. Ask your accountant which one to use."
            )
        return N_("Electronic invoicing does not concern what is outside VAT or exempt: this invoice is enough.")

    @property
    def territory(self) -> Territory:
        return Territory.CALEDONIE if self in _TGC_RATES or self is Taxation.NO_TGC else Territory.METROPOLE


_VAT_RATES = {
    Taxation.VAT: Decimal(20),
    Taxation.VAT_INTERMEDIATE: Decimal(10),
    Taxation.VAT_REDUCED: Decimal("5.5"),
    Taxation.VAT_OVERSEAS: Decimal("8.5"),
}
_TGC_RATES = {Taxation.TGC_SERVICES: Decimal(6), Taxation.TGC: Decimal(11)}


def format_price(price: Decimal, taxation: Taxation | None, currency: Currency) -> str:
    """Format a price for a screen: with both its amounts if it was typed before tax."""
    if taxation is None or not price:
        return format_money(price, currency)
    net = format_money(taxation.remove_tax(price, currency), currency)
    return _("{net} before tax ({amount} including tax)", net=net, amount=format_money(price, currency))
