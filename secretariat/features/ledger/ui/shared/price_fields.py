"""Let the user type prices before tax. Their values include it (docs/design/money.md#prices-before-tax)."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import EUR, Currency
from secretariat.features.association.rules import Territory
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.ui.widgets.basic_controls import label, row, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.value_edits import MoneyEdit

_WIDTH_WITH_TAX = 250


class PriceEdit(MoneyEdit):
    """A price with tax. Under a taxation, it is typed before tax and both amounts are shown."""

    def __init__(self, amount: Decimal | None = None, *, currency: Currency = EUR) -> None:
        self._taxation: Taxation | None = None
        self._stored: Decimal | None = None  # the price that the program set, unlike one that was typed
        super().__init__(amount, currency=currency)
        self.with_tax = label("", "small")
        self._plain_widths: tuple[int, int] | None = None
        self.with_tax.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setLayout(row(None, self.with_tax, margins=(0, 0, 8, 0)))
        self.textChanged.connect(self._show_price_with_tax)

    def set_taxation(self, taxation: Taxation | None) -> None:
        """Choose the tax. A stored price keeps its value, and one that was just typed keeps its text."""
        if taxation is self._taxation:
            return

        is_stored = self._stored is not None and self.value() == self._stored
        self._taxation = taxation
        if is_stored:
            self.set_value(self._stored)
        self._show_price_with_tax()

        self._plain_widths = self._plain_widths or (self.minimumWidth(), self.maximumWidth())
        minimum, maximum = (max(width, _WIDTH_WITH_TAX if taxation else 0) for width in self._plain_widths)
        self.setMaximumWidth(maximum)
        self.setMinimumWidth(minimum)

    def set_value(self, value: Decimal | None) -> None:
        self._stored = value
        super().set_value(value)
        if self._taxation is not None:
            self._show_price_with_tax()  # two prices may have the same text

    def set_currency(self, currency: Currency) -> None:
        if currency != self._currency:
            super().set_currency(currency)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        stored = self._stored
        super().focusOutEvent(event)
        self._stored = stored

    def _parse(self, text: str) -> Decimal:
        typed = super()._parse(text)
        if self._taxation is None:
            return typed

        # Some prices with tax are not those of any price before it, and must not move.
        if self._stored is not None and typed == self._taxation.remove_tax(self._stored, self._currency):
            return self._stored
        return self._taxation.add_tax(typed, self._currency)

    def _format(self, value: Decimal) -> str:
        return super()._format(self._taxation.remove_tax(value, self._currency) if self._taxation else value)

    def _show_price_with_tax(self) -> None:
        text = ""
        if self._taxation is not None:
            text = _("before tax")
            if price := self.value():
                text = _("before tax · {amount} including tax", amount=format_money(price, self._currency))

        self.with_tax.setText(text)
        self.setAccessibleDescription(text)
        self.setTextMargins(0, 0, self.with_tax.sizeHint().width(), 0)


class PriceTaxField(ComboField):
    """The choice between prices that include any tax, whose value is None, and prices before a tax."""

    taxation_changed = Signal(object)

    def __init__(self, currency: Currency = EUR) -> None:
        super().__init__()
        with_accessible_name(self, _("VAT"), min_width=230)
        self.set_currency(currency)
        self.currentIndexChanged.connect(self._emit_taxation)

    def set_currency(self, currency: Currency) -> None:
        """Offer the taxes of the territory that uses a currency."""
        territory = Territory.CALEDONIE if currency.code == "XPF" else Territory.METROPOLE
        taxes = [taxation for taxation in Taxation if taxation.rate and taxation.territory is territory]
        if self.value() not in taxes:
            self.set_value(None)

        options = [(taxation, _("Prices before tax, plus {tax}", tax=_(taxation.label))) for taxation in taxes]
        self.set_options([(None, _("Prices with tax included, or without any tax")), *options])

    def govern(self, *setters: Callable[[Taxation | None], None]) -> None:
        """Give the chosen tax to some price fields, now and whenever it changes."""
        for set_taxation in setters:
            self.taxation_changed.connect(set_taxation)
            set_taxation(self.value())

    def _emit_taxation(self) -> None:
        self.taxation_changed.emit(self.value())
