"""Refund credit to its payer as a dated event that leaves the original payment unchanged."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import exists, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import check_amount
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import add_switch_hint
from secretariat.features.dues.commands import RefundCredit
from secretariat.features.dues.models import Allocation, Payment, Refund
from secretariat.features.dues.queries.balance_sql import is_allocation_active
from secretariat.features.dues.queries.deposit_slips_and_batches import select_bank_matches
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.rules import ZERO, PaymentMethod
from secretariat.features.dues.service.deposit_slips_and_batches import DepositSlipActions
from secretariat.features.dues.service.payments import PaymentNotEditableError, get_payer_name


class RefundActions(DepositSlipActions):
    """Record and delete refunds of overpayments."""

    def refund_credit(self, command: RefundCredit) -> int:
        """Record a full or partial refund of a payment's credit and return the refund id.

        Raises ``ValidationError`` for more than the credit, a fraction of a franc, or a date in the future or before
        the credit existed.
        """
        with self._store.write(N_("Credit refunded")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            refund = create_credit_refund(unit, payment.id, command.amount, command.refunded_on, command.method)
            if not refund.refunded_on == command.refunded_on <= self._today(unit):
                first = refund.refunded_on if refund.refunded_on > command.refunded_on else payment.paid_on
                message = N_("This credit is of {date}: type a day from then until today.")
                raise ValidationError({"refunded_on": UserError(message, date=format_short_date(first))})
            unit.label(
                N_("{amount} refunded to {name}"),
                amount=format_money(refund.amount, load_currency(unit.session)),
                name=get_payer_name(unit, payment),
            )
            return refund.id

    def withdraw_refund(self, refund_id: int) -> None:
        """Delete a refund entered by mistake and restore the credit retroactively.

        Raises ``PaymentNotEditableError`` if the refund is matched with a bank line.
        """
        with self._store.write(N_("Refund taken away")) as unit:
            if unit.session.scalar(select(exists().where(select_bank_matches().c.refund_id == refund_id))):
                error = PaymentNotEditableError(
                    N_("This refund is a line of the bank: have that line decided again in “Bank”.")
                )
                raise add_switch_hint(unit.session, "bank", error)
            delete_credit_refund(unit, refund_id)


def create_credit_refund(unit: WriteUnit, payment_id: int, amount: Decimal, on: date, method: PaymentMethod) -> Refund:
    """Refund an amount from a payment's credit, oldest credit first.

    A refund dated before the credit existed is moved to the credit's date. Raises ``ValidationError`` on ``amount``.
    """
    unit.session.execute(select(Payment.id).where(Payment.id == payment_id).with_for_update())
    payment, currency = unit.get(Payment, payment_id), load_currency(unit.session)
    query = select(Allocation).where(
        Allocation.payment_id == payment_id, Allocation.due_id.is_(None), is_allocation_active()
    )
    allocations = list(unit.session.scalars(query.order_by(Allocation.begins_on, Allocation.id)))
    try:
        check_amount(amount, currency)
    except UserError as error:
        raise ValidationError({"amount": error}) from error
    if amount > (credit := sum((allocation.amount for allocation in allocations), ZERO)):
        message = N_("The payment {number} holds {credit} as credit: no more can be refunded.")
        raise ValidationError(
            {"amount": UserError(message, number=payment.number, credit=format_money(credit, currency))}
        )
    while credit - allocations[-1].amount >= amount:
        credit -= allocations.pop().amount
    on = max(on, allocations[-1].begins_on or on)
    for allocation in allocations:
        allocation.ends_on = on
    if credit > amount:
        unit.add(Allocation(payment_id=payment_id, due_id=None, amount=credit - amount, begins_on=on))
    unit.touch(payment)
    return unit.add(Refund(payment_id=payment_id, refunded_on=on, amount=amount, method=method))


def delete_credit_refund(unit: WriteUnit, refund_id: int) -> None:
    """Delete a refund and restore its amount as credit from the refund date on.

    Raises ``PaymentNotEditableError`` if the payment has been cancelled since.
    """
    refund = unit.get(Refund, refund_id)
    if (payment := unit.get(Payment, refund.payment_id)).cancelled_on is not None:
        raise PaymentNotEditableError(
            N_("The rest of the payment {number} went back since: first undo that."), number=payment.number
        )
    unit.add(Allocation(payment_id=refund.payment_id, due_id=None, amount=refund.amount, begins_on=refund.refunded_on))
    unit.touch(payment)
    unit.delete(refund)
