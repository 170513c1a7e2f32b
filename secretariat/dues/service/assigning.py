"""A payment that was put under the wrong member, or under nobody: it keeps its number, its slip and its bank line."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.association.reads import first_open_day
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_
from secretariat.dues import reads
from secretariat.dues.commands import AssignPayment
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Due, Payment
from secretariat.dues.rules import ZERO, Allotment, allocate
from secretariat.dues.service.payments import PaymentActions, PaymentCancelled, allocate_to
from secretariat.members.records import Party
from secretariat.store.units import WriteUnit

_PUT = N_("Payment {number} put under {name}")
_WITH_CREDIT = N_("Payment {number} put under {name}, with {credit} as credit")
_LOCKED = N_("{number} now pays the dues of {name}; being locked, it keeps the name of its payer")


class AssigningActions(PaymentActions):
    """Whose a payment is."""

    def assign_payment(self, command: AssignPayment) -> None:
        """Let a payment be that of a member, as if it had always been: for its oldest dues, the rest as its credit.

        What it also paid for other members stays theirs. One of a locked day keeps its payer, and goes to those dues
        on the first open day. Raises ``PaymentCancelled``, ``PartRefunded``, and ``Invalid`` where that would leave
        credit to the wrong member.
        """
        with self._store.write(N_("Payment corrected")) as unit:
            session, payment = unit.session, unit.load(Payment, command.id, command.version)
            party, open_on = unit.get(Party, command.party_id), first_open_day(session)
            if payment.cancelled_on is not None:
                raise PaymentCancelled(N_("The payment {number} was cancelled already."), number=payment.number)
            reads.refuse_refunded(session, [payment.id])
            session.execute(select(Due.id).where(Due.party_id == party.id).with_for_update())
            others = _for_others(unit, payment, party.id)
            on, own = _take_away(unit, payment, open_on), payment.amount - sum(others.values(), ZERO)
            shared = allocate(own, reads.open_charges(session, [party.id]).get(party.id, ()))
            said = _WITH_CREDIT if shared.rest else _PUT
            if payment.paid_on >= open_on:
                payment.party_id = party.id
            elif not shared.rest or payment.party_id == party.id:
                said = _LOCKED
            else:
                owed = money(own - shared.rest, currency_of(session))
                message = N_("{name} owes {owed} only, and this payment is of a locked period: first unlock it.")
                raise Invalid({"party_id": Refusal(message, name=party.name, owed=owed)})
            unit.label(said, number=payment.number, name=party.name, credit=money(shared.rest, currency_of(session)))
            allocate_to(unit, payment.id, Allotment(parts={**others, **shared.parts}, rest=shared.rest), on)
            unit.touch(payment)


def _for_others(unit: WriteUnit, payment: Payment, party_id: int) -> dict[int, Decimal]:
    """What a payment pays, by due, for others than its payer and that party; nothing where it pays for them alone."""
    query = select(Allocation.due_id, Due.party_id, Allocation.amount).outerjoin(Due)
    found = unit.session.execute(query.where(Allocation.payment_id == payment.id, Allocation.ends_on.is_(None)))
    others: dict[int, Decimal] = {}
    for due_id, whose, amount in found:
        if due_id is not None and whose not in (payment.party_id, party_id):
            others[due_id] = others.get(due_id, ZERO) + amount
    return others if sum(others.values()) < payment.amount else {}


def _take_away(unit: WriteUnit, payment: Payment, open_on: date) -> date | None:
    """Let a payment be nowhere from its first day that is open on; that day, or none for a cheque that is kept."""
    found = unit.session.scalars(select(Allocation).where(Allocation.payment_id == payment.id))
    held = [each for each in found if each.ends_on is None or (each.begins_on or each.ends_on) < each.ends_on]
    days = [each.begins_on for each in held if each.begins_on is not None]
    on = max(min(days), open_on) if days else None
    for each in held:
        last = max(on or each.begins_on, each.begins_on) if each.begins_on else payment.paid_on
        each.ends_on = min(each.ends_on or last, last)
        if each.due_id is not None:
            unit.touch(unit.get(Due, each.due_id))
    return on
