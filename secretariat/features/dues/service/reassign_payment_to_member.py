"""Reassign a payment recorded under the wrong member or none; its number, deposit slip and bank line stay."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues import queries
from secretariat.features.dues.commands import AssignPayment
from secretariat.features.dues.models import Allocation, Due, Payment
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.rules import ZERO, PaymentSplit, split_payment
from secretariat.features.dues.service.payments import PaymentActions, PaymentCancelledError, add_allocations
from secretariat.features.members.models import Party

_ASSIGNED = N_("Payment {number} put under {name}")
_WITH_CREDIT = N_("Payment {number} put under {name}, with {credit} as credit")
_LOCKED = N_("{number} now pays the dues of {name}; being locked, it keeps the name of its payer")


class PaymentAssignmentActions(PaymentActions):
    """Reassign payments to members."""

    def assign_payment(self, command: AssignPayment) -> None:
        """Assign a payment to a member retroactively: to its oldest dues, with the rest as credit.

        Amounts allocated to third members are unchanged. A payment in a locked period keeps its payer and is
        reallocated from the first open date. Raises ``PaymentCancelledError``, ``PartlyRefundedError``, or
        ``ValidationError`` if credit would stay with the wrong member.
        """
        with self._store.write(N_("Payment corrected")) as unit:
            session, payment = unit.session, unit.load(Payment, command.id, command.version)
            party, open_on = unit.get(Party, command.party_id), load_first_unlocked_date(session)
            if payment.cancelled_on is not None:
                raise PaymentCancelledError(N_("The payment {number} was cancelled already."), number=payment.number)
            queries.check_not_refunded(session, [payment.id])
            session.execute(select(Due.id).where(Due.party_id == party.id).with_for_update())
            others = _load_third_party_amounts(unit, payment, party.id)
            on, available = _end_allocations(unit, payment, open_on), payment.amount - sum(others.values(), ZERO)
            split = split_payment(available, queries.load_open_charges(session, [party.id]).get(party.id, ()))
            label = _WITH_CREDIT if split.rest else _ASSIGNED
            if payment.paid_on >= open_on:
                payment.party_id = party.id
            elif not split.rest or payment.party_id == party.id:
                label = _LOCKED
            else:
                owed = format_money(available - split.rest, load_currency(session))
                message = N_("{name} owes {owed} only, and this payment is of a locked period: first unlock it.")
                raise ValidationError({"party_id": UserError(message, name=party.name, owed=owed)})
            unit.label(
                label, number=payment.number, name=party.name, credit=format_money(split.rest, load_currency(session))
            )
            add_allocations(unit, payment.id, PaymentSplit(parts={**others, **split.parts}, rest=split.rest), on)
            unit.touch(payment)


def _load_third_party_amounts(unit: WriteUnit, payment: Payment, party_id: int) -> dict[int, Decimal]:
    """Return by due id the amounts allocated to parties other than the payer and ``party_id``.

    Empty if they make up the whole payment.
    """
    query = select(Allocation.due_id, Due.party_id, Allocation.amount).outerjoin(Due)
    rows = unit.session.execute(query.where(Allocation.payment_id == payment.id, Allocation.ends_on.is_(None)))
    others: dict[int, Decimal] = {}
    for due_id, debtor_id, amount in rows:
        if due_id is not None and debtor_id not in (payment.party_id, party_id):
            others[due_id] = others.get(due_id, ZERO) + amount
    return others if sum(others.values()) < payment.amount else {}


def _end_allocations(unit: WriteUnit, payment: Payment, open_on: date) -> date | None:
    """End a payment's allocations on its first unlocked date; return that date, or None for a held cheque."""
    allocations = unit.session.scalars(select(Allocation).where(Allocation.payment_id == payment.id))
    effective = [
        allocation
        for allocation in allocations
        if allocation.ends_on is None or (allocation.begins_on or allocation.ends_on) < allocation.ends_on
    ]
    days = [allocation.begins_on for allocation in effective if allocation.begins_on is not None]
    on = max(min(days), open_on) if days else None
    for allocation in effective:
        last = max(on or allocation.begins_on, allocation.begins_on) if allocation.begins_on else payment.paid_on
        allocation.ends_on = min(allocation.ends_on or last, last)
        if allocation.due_id is not None:
            unit.touch(unit.get(Due, allocation.due_id))
    return on
