"""Refund credit to its payer as a dated event that leaves the original payment unchanged."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import add_switch_hint, load_currency
from secretariat.features.dues.commands import RefundCredit
from secretariat.features.dues.service.payment_checks import PaymentNotEditableError
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.models import (
    Payment,
    Refund,
)
from secretariat.features.ledger.mutations import delete_transaction
from secretariat.features.ledger.reversals import refund_on_typed_date


class RefundActions(BaseService):
    """Record and delete refunds of overpayments."""

    def refund_credit(self, command: RefundCredit) -> int:
        """Record a full or partial refund of a payment's credit and return the refund id.

        Raises ``ValidationError`` for more than the credit, a fraction of a franc, or a date in the future or before
        the credit existed.
        """
        with self._store.write(N_("Credit refunded")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            (refund,) = refund_on_typed_date(unit, {payment.id: command.amount}, command.refunded_on, command.method)
            unit.label(
                N_("{amount} refunded to {name}"),
                amount=format_money(command.amount, load_currency(unit.session)),
                name=get_payer_name(unit, payment),
            )
            return refund.id

    def withdraw_refund(self, refund_id: int) -> None:
        """Delete a refund entered by mistake and restore the credit retroactively.

        Raises ``PaymentNotEditableError`` if the refund is matched with a bank line, or its payment was reversed since.
        """
        with self._store.write(N_("Refund removed")) as unit:
            refund = unit.get(Refund, refund_id)
            if refund.is_cleared:
                error = PaymentNotEditableError(N_("This refund is matched with a bank line. Unmatch it in “Bank”."))
                raise add_switch_hint(unit.session, "bank", error)

            payment = unit.get(Payment, refund.payment_id)
            if payment.cancelled_on is not None:
                raise PaymentNotEditableError(
                    N_("The rest of payment {number} has since been reversed. Undo that first."), number=payment.number
                )

            unit.touch(payment)
            delete_transaction(unit, refund)
