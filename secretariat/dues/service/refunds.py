"""Credit that goes back to who paid it: an event of its day, which leaves the payment as it was received."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import exists, select

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_
from secretariat.base.money import check_amount
from secretariat.dues.commands import RefundCredit
from secretariat.dues.reads.ledger import counts
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Payment, Refund
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.dues.service.doubles import payer_of
from secretariat.dues.service.payments import NotAtHand
from secretariat.dues.service.slips import SlipActions
from secretariat.store.units import WriteUnit


class RefundActions(SlipActions):
    """Refunds of what was paid too much."""

    def refund_credit(self, command: RefundCredit) -> int:
        """Note that all or a part of what a payment holds as credit was paid back; the id of the refund.

        Raises ``Invalid``: more than the credit, a fraction of a franc, a day to come or before there was a credit.
        """
        with self._store.write(N_("Credit refunded")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            refund = give_back(unit, payment.id, command.amount, command.refunded_on, command.method)
            if not refund.refunded_on == command.refunded_on <= self._today(unit):
                first = refund.refunded_on if refund.refunded_on > command.refunded_on else payment.paid_on
                message = N_("This credit is of {date}: type a day from then until today.")
                raise Invalid({"refunded_on": Refusal(message, date=short_date(first))})
            unit.label(
                N_("{amount} refunded to {name}"),
                amount=money(refund.amount, currency_of(unit.session)),
                name=payer_of(unit, payment),
            )
            return refund.id

    def withdraw_refund(self, refund_id: int) -> None:
        """Take away a refund that was never made: the credit is there again, as on every day before.

        Raises ``NotAtHand`` once a line of the bank shows it.
        """
        with self._store.write(N_("Refund taken away")) as unit:
            if unit.session.scalar(select(exists().where(self._matches().c.refund_id == refund_id))):
                raise NotAtHand(N_("This refund is a line of the bank: have that line decided again in “Bank”."))
            take_back(unit, refund_id)


def give_back(unit: WriteUnit, payment_id: int, amount: Decimal, on: date, method: PaymentMethod) -> Refund:
    """Take an amount off the credit of a payment, the oldest first.

    Money that went out before it was noted as credit counts from that later day. Raises ``Invalid`` under ``amount``.
    """
    unit.session.execute(select(Payment.id).where(Payment.id == payment_id).with_for_update())
    payment, currency = unit.get(Payment, payment_id), currency_of(unit.session)
    query = select(Allocation).where(Allocation.payment_id == payment_id, Allocation.due_id.is_(None), counts())
    held = list(unit.session.scalars(query.order_by(Allocation.begins_on, Allocation.id)))
    try:
        check_amount(amount, currency)
    except Refusal as refusal:
        raise Invalid({"amount": refusal}) from refusal
    if amount > (credit := sum((each.amount for each in held), ZERO)):
        message = N_("The payment {number} holds {credit} as credit: no more can be refunded.")
        raise Invalid({"amount": Refusal(message, number=payment.number, credit=money(credit, currency))})
    while credit - held[-1].amount >= amount:
        credit -= held.pop().amount
    on = max(on, held[-1].begins_on or on)
    for each in held:
        each.ends_on = on
    if credit > amount:
        unit.add(Allocation(payment_id=payment_id, due_id=None, amount=credit - amount, begins_on=on))
    unit.touch(payment)
    return unit.add(Refund(payment_id=payment_id, refunded_on=on, amount=amount, method=method))


def take_back(unit: WriteUnit, refund_id: int) -> None:
    """Let what was refunded be credit again, from the day of the refund on. Raises ``NotFound``, ``NotAtHand``."""
    refund = unit.get(Refund, refund_id)
    if (payment := unit.get(Payment, refund.payment_id)).cancelled_on is not None:
        raise NotAtHand(N_("The rest of the payment {number} went back since: first undo that."), number=payment.number)
    unit.add(Allocation(payment_id=refund.payment_id, due_id=None, amount=refund.amount, begins_on=refund.refunded_on))
    unit.touch(payment)
    unit.delete(refund)
