"""Never twice: what is refused, or asked about, before money is recorded."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from sqlalchemy import ColumnElement, func, select

from secretariat.base.errors import Refusal, SamePayment
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_
from secretariat.base.money import Currency
from secretariat.base.text import bare, is_same_name
from secretariat.dues.commands import RecordPayment
from secretariat.dues.reads.ledger import is_kept
from secretariat.dues.reads.payments import kept_parts
from secretariat.dues.records import Allocation, Payment
from secretariat.dues.rules import Allotment, Charge, PaymentMethod, after, allocate
from secretariat.members.records import Party
from secretariat.store.units import WriteUnit

_NEAR = timedelta(days=10)  # between a transfer at the bank and the day it is typed; instalments are further apart


class SameCheque(Refusal):
    """A cheque of this bank and this number is recorded already; ``number`` among the values is its payment's."""


def refuse_same(unit: WriteUnit, command: RecordPayment, currency: Currency, but: int = 0) -> None:
    """Raise :class:`SameCheque` or :class:`SamePayment`, for any payment that stands ``but`` the one of this id."""
    standing = select(Payment).where(Payment.cancelled_on.is_(None), Payment.id != but).order_by(Payment.id)
    when: ColumnElement[bool] = Payment.paid_on == command.paid_on
    if command.method is PaymentMethod.TRANSFER and not but:
        near = Payment.paid_on.between(command.paid_on - _NEAR, command.paid_on + _NEAR)
        when |= near & (Payment.method == command.method) & (Payment.reference != "")  # a line always gives one
    same = when & (Payment.amount == command.amount)
    by_same = Payment.party_id == command.party_id if command.party_id else _by_stranger(unit, command.payer)
    if command.cheque_number:
        # Two cheques of one day are two payments; one cheque is one, whatever the day and the amount that were typed.
        is_numbered = Payment.cheque_number != ""
        numbered = is_numbered & (func.ltrim(Payment.cheque_number, "0") == command.cheque_number.lstrip("0"))
        for each in unit.session.scalars(standing.where(numbered)).all() if command.bank else ():
            if bare(each.bank) == bare(command.bank):
                raise SameCheque(
                    N_("This cheque is typed already: {name}, {date}."),
                    name=payer_of(unit, each),
                    date=short_date(each.paid_on),
                    number=each.number,
                )
        # It may have been put under a namesake, or typed without its number.
        found_by = (numbered & (by_same | (Payment.amount == command.amount))) | (~is_numbered & by_same & same)
    else:
        found_by = by_same & same
    if not command.is_another and (found := unit.session.scalars(standing.where(found_by)).first()) is not None:
        raise SamePayment(
            N_("{amount} from {name} are recorded already, received on {date}: payment {number}."),
            amount=money(found.amount, currency),
            name=payer_of(unit, found),
            date=short_date(found.paid_on),
            number=found.number,
        )


def _by_stranger(unit: WriteUnit, name: str) -> ColumnElement[bool]:
    typed = unit.session.scalars(select(Payment.payer).distinct())
    return Payment.payer.in_([name, *(each for each in typed if is_same_name(name, each))])


def beside_kept(
    unit: WriteUnit, command: RecordPayment, charges: Sequence[Charge], shared: Allotment, currency: Currency
) -> Allotment:
    """How a payment is shared where cheques are kept for the same dues: it goes to what they leave.

    Raises :class:`SamePayment` when it would pay what one of them is kept for.
    """
    theirs = Allocation.due_id.in_([charge.id for charge in charges])
    if not (kept := kept_parts(unit.session, theirs)):
        return shared
    free = {charge.id: charge for charge in after(charges, kept)}
    beside = shared if command.allocation is not None else allocate(command.amount, free.values())
    if beside.rest == shared.rest and all(part <= free[due_id].balance for due_id, part in beside.parts.items()):
        return beside
    if command.is_another:
        return shared
    query = select(Payment).join(Allocation, Allocation.payment_id == Payment.id).where(theirs, is_kept())
    cheque = unit.session.scalars(query.order_by(Payment.id)).all()[0]
    raise SamePayment(
        N_("A cheque of {amount} from {name} is kept for these dues until {date}: payment {number}."),
        amount=money(cheque.amount, currency),
        name=payer_of(unit, cheque),
        date=short_date(cheque.deposit_from or cheque.paid_on),
        number=cheque.number,
    )


def payer_of(unit: WriteUnit, payment: Payment) -> str:
    """The name of who made a payment."""
    return payment.payer if payment.party_id is None else unit.get(Party, payment.party_id).name
