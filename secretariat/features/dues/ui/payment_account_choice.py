"""Choose the account that receives a payment."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.features.dues.rows.payment_entry import PaymentDestinations
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.ui.widgets.combo_field import ComboField


class PaymentAccountComboBox(ComboField):
    """Choose the account that receives a payment; it is worth showing only if it has several options."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(_("Account"))

    def offer(self, destinations: PaymentDestinations, method: PaymentMethod) -> None:
        """Offer the accounts of a means of payment; none for a cheque, whose bank is chosen with its slip."""
        has_own_account = method in (PaymentMethod.CHEQUE, PaymentMethod.VOUCHER)
        self.set_options([] if has_own_account else destinations.list_accounts(method))
        if self.currentIndex() < 0:
            self.set_value(None)
