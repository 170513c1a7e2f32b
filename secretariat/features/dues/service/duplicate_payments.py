"""Detect duplicate payments before they are recorded."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from sqlalchemy import ColumnElement, func, select

from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import Currency
from secretariat.core.text_normalization import is_same_name, name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.models import Allocation, Payment
from secretariat.features.dues.queries.balance_sql import is_allocation_held
from secretariat.features.dues.queries.payments_and_credits import load_held_amounts
from secretariat.features.dues.rules import Charge, PaymentMethod, PaymentSplit, apply_allocations, split_payment
from secretariat.features.members.models import Party

_TRANSFER_WINDOW = timedelta(days=10)  # delay in entering a transfer; instalments are further apart


class DuplicateChequeError(UserError):
    """Raised when a cheque with the same bank and number exists; the value ``number`` identifies its payment."""


def check_not_duplicate_payment(
    unit: WriteUnit, command: RecordPayment, currency: Currency, excluded_id: int = 0
) -> None:
    """Raise ``UserError`` if a payment duplicates an uncancelled one other than ``excluded_id``.

    The same cheque always raises ``DuplicateChequeError``; a similar payment is accepted if ``command.is_another`` is
    set.
    """
    active = select(Payment).where(Payment.cancelled_on.is_(None), Payment.id != excluded_id).order_by(Payment.id)
    when: ColumnElement[bool] = Payment.paid_on == command.paid_on
    if command.method is PaymentMethod.TRANSFER and not excluded_id:
        near = Payment.paid_on.between(command.paid_on - _TRANSFER_WINDOW, command.paid_on + _TRANSFER_WINDOW)
        # bank lines always have a reference
        when |= near & (Payment.method == command.method) & (Payment.reference != "")
    same = when & (Payment.amount == command.amount)
    same_payer = Payment.party_id == command.party_id if command.party_id else _match_payer_name(unit, command.payer)
    if command.cheque_number:
        # The number identifies a cheque, whatever date and amount were entered.
        is_numbered = Payment.cheque_number != ""
        numbered = is_numbered & (func.ltrim(Payment.cheque_number, "0") == command.cheque_number.lstrip("0"))
        for payment in unit.session.scalars(active.where(numbered)).all() if command.bank else ():
            if name_key(payment.bank) == name_key(command.bank):
                raise DuplicateChequeError(
                    N_("This cheque is typed already: {name}, {date}."),
                    name=get_payer_name(unit, payment),
                    date=format_short_date(payment.paid_on),
                    number=payment.number,
                )
        # The cheque may have been recorded under a namesake, or without its number.
        condition = (numbered & (same_payer | (Payment.amount == command.amount))) | (~is_numbered & same_payer & same)
    else:
        condition = same_payer & same
    if not command.is_another and (duplicate := unit.session.scalars(active.where(condition)).first()) is not None:
        raise DuplicatePaymentError(
            N_("{amount} from {name} are recorded already, received on {date}: payment {number}."),
            amount=format_money(duplicate.amount, currency),
            name=get_payer_name(unit, duplicate),
            date=format_short_date(duplicate.paid_on),
            number=duplicate.number,
        )


def _match_payer_name(unit: WriteUnit, name: str) -> ColumnElement[bool]:
    payer_names = unit.session.scalars(select(Payment.payer).distinct())
    return Payment.payer.in_([name, *(other for other in payer_names if is_same_name(name, other))])


def split_around_held_cheques(
    unit: WriteUnit, command: RecordPayment, charges: Sequence[Charge], split: PaymentSplit, currency: Currency
) -> PaymentSplit:
    """Adjust a payment's split so that it pays only amounts not covered by held cheques.

    If that is impossible, raises ``UserError`` for a probable duplicate, unless ``command.is_another`` is set.
    """
    for_charges = Allocation.due_id.in_([charge.id for charge in charges])
    if not (held_amounts := load_held_amounts(unit.session, for_charges)):
        return split
    uncovered = {charge.id: charge for charge in apply_allocations(charges, held_amounts)}
    adjusted = split if command.allocation is not None else split_payment(command.amount, uncovered.values())
    if adjusted.rest == split.rest and all(
        part <= uncovered[due_id].balance for due_id, part in adjusted.parts.items()
    ):
        return adjusted
    if command.is_another:
        return split
    query = (
        select(Payment).join(Allocation, Allocation.payment_id == Payment.id).where(for_charges, is_allocation_held())
    )
    cheque = unit.session.scalars(query.order_by(Payment.id)).all()[0]
    raise DuplicatePaymentError(
        N_("A cheque of {amount} from {name} is kept for these dues until {date}: payment {number}."),
        amount=format_money(cheque.amount, currency),
        name=get_payer_name(unit, cheque),
        date=format_short_date(cheque.deposit_from or cheque.paid_on),
        number=cheque.number,
    )


def get_payer_name(unit: WriteUnit, payment: Payment) -> str:
    """Return the name of the party or outside payer who made a payment."""
    return payment.payer if payment.party_id is None else unit.get(Party, payment.party_id).name
