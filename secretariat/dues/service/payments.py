"""Money received: recorded, allocated to dues, cancelled with a reason."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain
from typing import Any

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import first_open_day
from secretariat.base.dates import add_months
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.money import Currency, check_amount
from secretariat.base.progress import Progress
from secretariat.dues import reads
from secretariat.dues.commands import CancelPayment, RecordPayment, SharePayment
from secretariat.dues.reads.ledger import counts
from secretariat.dues.reads.payments import credits_of
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Due, Payment, Refund, Slip
from secretariat.dues.rows import PaymentDraft
from secretariat.dues.rules import ZERO, Allotment, Charge, Ending, PaymentMethod, TooMuch, after, allocate
from secretariat.dues.service.doubles import beside_kept, payer_of, refuse_same
from secretariat.members.records import Party
from secretariat.store.undo import NothingToUndo, UndoLog
from secretariat.store.units import WriteUnit

PAID = frozenset(kind.__tablename__ for kind in (Payment, Allocation, Due))  # the tables that a payment changes
_BLOCK = 5_000
_KEPT_YEARS = 10  # accounts are kept that long: what is dated before is a slip
_COUNTER = "dues.cancel_payments"


class Overpaid(Refusal):
    """More was received than the member owes."""


class OwedOtherwise(Refusal):
    """What the member owes changed while the payment was typed."""


class NothingLeft(Refusal):
    """The payment holds nothing that could be moved."""


class PaymentCancelled(Refusal):
    """The payment was cancelled already."""


class NotAtHand(Refusal):
    """The payment is at the bank, or was cancelled: it is no longer a line of a pile."""


class PaymentActions(Actions):
    """Payments and their allocation to dues."""

    payers = reading(reads.payer_rows)

    def payment_draft(self, party_id: int) -> PaymentDraft:
        """What the entry of a member's payment starts from. Raises ``NotFound``."""
        with self._store.read() as unit:
            return reads.payment_draft(unit.session, party_id, self._today(unit))

    def register_counters(self, log: UndoLog) -> None:
        """Undoing a payment cancels it: it is numbered, so it is never erased."""
        log.register(_COUNTER, self._counter_payments)

    def record_payment(self, command: RecordPayment) -> int:
        """Record money received and share it among the member's dues; the payment's id.

        A cheque waits for its slip. Raises ``Invalid`` (wrong day, fraction of a franc), ``TooMuch``, ``Overpaid``,
        ``SameCheque``, ``SamePayment``, ``OwedOtherwise``.
        """
        with self._store.write(N_("Payment recorded")) as unit:
            return self._record(unit, command)

    def _record(self, unit: WriteUnit, command: RecordPayment, corrected: Payment | None = None) -> int:
        """Write a new payment, or over one that is ``corrected`` and has no allocations any more."""
        currency = currency_of(unit.session)
        party_id = command.party_id
        name = command.payer if party_id is None else unit.get(Party, party_id).name
        unit.label(N_("Payment of {amount} recorded for {name}"), amount=money(command.amount, currency), name=name)
        day = self._today(unit)
        _check(command, currency, day)
        others = command.allocation or {}
        # On a server another seat may be paying the same dues: wait for it, then look at what is left.
        theirs = (Due.party_id == party_id) | Due.id.in_(others)
        unit.session.execute(select(Due.id).where(theirs).with_for_update())
        same = select(Payment.id).where(Payment.operation == command.operation)
        if corrected is None and command.operation and (known := unit.session.scalar(same)):
            return known
        # Taking a number waits for the seat that is typing the same cheque under another name.
        payment = corrected or Payment(
            number=f"PAI-{day.year}-{unit.take_number(f'PAI-{day.year}'):04d}", operation=command.operation
        )
        refuse_same(unit, command, currency, but=corrected.id if corrected else 0)
        by_party = reads.open_charges(unit.session, [party_id], others)
        owed = sum((charge.balance for charge in by_party.get(party_id or 0, ())), ZERO)
        if not command.is_another and command.owed not in (None, owed):
            raise owed_otherwise(name, owed, currency)
        charges = tuple(chain(*by_party.values()))
        shared = beside_kept(unit, command, charges, _share(command, charges, name, currency), currency)
        first = max(command.deposit_from or command.paid_on, command.paid_on)
        waits = first if command.method is PaymentMethod.CHEQUE else None
        own = {"operation": payment.operation, "deposit_from": waits}
        for column, value in (Payment.told_by(command) | own).items():
            setattr(payment, column, value)
        allocate_to(unit, unit.add(payment).id, shared, None if first > command.paid_on else command.paid_on)
        if corrected is None:
            unit.countered_by(_COUNTER, first_id=payment.id, last_id=payment.id)
        return payment.id

    def record_payments(self, commands: Sequence[RecordPayment], progress: Progress | None = None) -> int:
        """Record many payments in one step; how many. Raises as :meth:`record_payment`, leaving nothing."""
        with self._store.write(N_("{count} payments recorded"), count=len(commands)) as unit:
            ids = insert_payments(unit, commands, self._today(unit), progress)
            if ids:
                unit.countered_by(_COUNTER, first_id=ids[0], last_id=ids[-1])
            return len(ids)

    def use_credit(self, party_id: int) -> Decimal:
        """Let what a member paid in advance go to its open dues; the amount used (0 when there is nothing to do)."""
        with self._store.write(N_("Credit used")) as unit:
            unit.label(N_("Credit of {name} used"), name=unit.get(Party, party_id).name)
            unit.session.execute(select(Due.id).where(Due.party_id == party_id).with_for_update())
            charges = reads.open_charges(unit.session, [party_id]).get(party_id, ())
            used = ZERO
            for credit in credits_of(unit.session, [party_id]).get(party_id, ()):
                parts = allocate(credit.amount, charges).parts
                charges = after(charges, parts)
                used += sum(parts.values(), ZERO)
                if parts:
                    move(unit, credit, parts, self._today(unit))
            return used

    def share_payment(self, command: SharePayment) -> None:
        """Let what a payment holds as credit go to dues from today on, of whomever they are. Raises ``Invalid``."""
        with self._store.write(N_("Credit used")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            unit.label(N_("Payment {number} given to dues"), number=payment.number)
            unit.session.execute(select(Due.id).where(Due.id.in_(command.allocation)).with_for_update())
            charges = chain(*reads.open_charges(unit.session, (), command.allocation).values())
            held = unit.session.scalars(
                select(Allocation).where(
                    Allocation.payment_id == payment.id, Allocation.due_id.is_(None), Allocation.ends_on.is_(None)
                )
            ).all()
            if not held:
                raise NothingLeft(N_("Nothing is left of the payment {number}."), number=payment.number)
            try:
                shared = allocate(sum((each.amount for each in held), ZERO), charges, command.allocation)
            except TooMuch as refusal:
                raise Invalid({"allocation": refusal}) from refusal
            for other in held[1:]:  # credit that came at several times goes on as one
                other.ends_on = max(self._today(unit), other.begins_on or date.min)
            move(unit, held[0], shared.parts, self._today(unit), shared.rest)
            unit.touch(payment)

    def cancel_payment(self, command: CancelPayment) -> None:
        """Cancel a payment; it keeps its number, and its dues are owed again from the day on which it came back.

        Raises ``PaymentCancelled``, ``PartRefunded``, and ``Invalid`` for a day before the payment or still to come.
        """
        with self._store.write(N_("Payment cancelled")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            if payment.cancelled_on is not None:
                raise PaymentCancelled(N_("The payment {number} was cancelled already."), number=payment.number)
            unit.label(N_("Payment {number} cancelled"), number=payment.number)
            today = self._today(unit)
            first = min(max(payment.paid_on, first_open_day(unit.session)), today)
            ended_on = command.ended_on or (today if command.ending else first)
            if not payment.paid_on <= ended_on <= today:
                refusal = Refusal(
                    N_("The payment was received on {date}: type a day from then until today."),
                    date=short_date(payment.paid_on),
                )
                raise Invalid({"ended_on": refusal})
            end_payment(unit, payment, command.reason, today, ended_on, command.ending)

    def _counter_payments(self, unit: WriteUnit, values: Mapping[str, Any]) -> None:
        rows = unit.session.scalars(
            select(Payment)
            .where(Payment.id.between(values["first_id"], values["last_id"]), Payment.cancelled_on.is_(None))
            .order_by(Payment.id)
        ).all()
        if not rows:
            raise NothingToUndo(N_("This payment was cancelled already."))
        for payment in rows:
            refuse_gone(unit, payment)
            end_payment(unit, payment, _("Entered by mistake"), self._today(unit))


def end_payment(
    unit: WriteUnit,
    payment: Payment,
    reason: str,
    today: date,
    ended_on: date | None = None,
    ending: Ending | None = None,
) -> None:
    """Give back what a payment paid since a day; one that was never made counts for no day at all.

    What was refunded of it stays so. The rest does not go back before that, nor a cheque before the day of its slip.
    Raises ``PartRefunded`` for a mistake, or where nothing is left.
    """
    refunds = unit.session.scalars(select(Refund).where(Refund.payment_id == payment.id)).all()
    if ending is None or sum(each.amount for each in refunds) == payment.amount:
        reads.refuse_refunded(unit.session, [payment.id])
    ended_on = ended_on and max([ended_on, *(each.refunded_on for each in refunds)])
    payment.cancelled_on, payment.cancel_reason, payment.ending = today, reason, ending
    if ended_on is not None and payment.slip_id is not None:
        ended_on = max(ended_on, unit.get(Slip, payment.slip_id).deposited_on)
    for each in unit.session.scalars(select(Allocation).where(Allocation.payment_id == payment.id)).all():
        if ended_on is None or each.begins_on is None:
            each.ends_on = each.begins_on or payment.paid_on
        elif each.ends_on is None or each.ends_on > ended_on:
            each.ends_on = max(ended_on, each.begins_on)
        if each.due_id is not None:
            unit.touch(unit.get(Due, each.due_id))


def refuse_gone(unit: WriteUnit, payment: Payment, *, is_matched: bool = False) -> None:
    """Raise :class:`NotAtHand` for a payment that was cancelled, is on a slip, or ``is_matched`` with a bank line."""
    if payment.cancelled_on is not None:
        raise NotAtHand(N_("The payment {number} was cancelled already."), number=payment.number)
    if payment.slip_id is not None:
        raise NotAtHand(
            N_("The cheque of {name} is on the slip {number}: first undo that."),
            name=payer_of(unit, payment),
            number=unit.get(Slip, payment.slip_id).number,
        )
    if is_matched:
        raise NotAtHand(N_("The payment of {name} is on a statement of the bank."), name=payer_of(unit, payment))


def allocate_to(unit: WriteUnit, payment_id: int, shared: Allotment, on: date | None) -> None:
    """Let money go to dues from a day on, or from one to come; what is left is kept as credit."""
    for due_id, part in shared.shares:
        unit.add(Allocation(payment_id=payment_id, due_id=due_id, amount=part, begins_on=on))
        if due_id is not None:
            unit.touch(unit.get(Due, due_id))


def move(
    unit: WriteUnit, held: Allocation, parts: Mapping[int, Decimal], on: date, rest: Decimal | None = None
) -> None:
    """Let money go elsewhere from a day on; until then it stays where it was. What waits for its cheque waits on."""
    is_kept = held.begins_on is None
    held.ends_on = max(on, held.begins_on or on)
    shared = Allotment(parts=parts, rest=held.amount - sum(parts.values(), ZERO) if rest is None else rest)
    allocate_to(unit, held.payment_id, shared, None if is_kept else held.ends_on)


def spend(unit: WriteUnit, credits: Sequence[Allocation], due_id: int, most: Decimal, on: date) -> None:
    """Let credit go to a due, the oldest first, up to an amount."""
    for credit in credits:
        if (part := min(credit.amount, most)) > 0:
            move(unit, credit, {due_id: part}, on)
            most -= part


def cover_rise(unit: WriteUnit, due: Due, rise: Decimal, on: date) -> None:
    """Nobody is asked for more while the association holds its credit: as at a call, that pays first."""
    spend(unit, credits_of(unit.session, [due.party_id]).get(due.party_id, ()), due.id, rise, on)


def keep_as_credit(unit: WriteUnit, due: Due, excess: Decimal, on: date) -> None:
    """Let what a due received too much be credit of who paid it, from a day on: what came last, first."""
    received = select(Allocation).where(Allocation.due_id == due.id, counts()).order_by(Allocation.id.desc())
    for held in unit.session.scalars(received).all():
        if (part := min(held.amount, excess)) > 0:
            move(unit, held, {due.id: held.amount - part}, on)
            excess -= part


def insert_payments(
    unit: WriteUnit, commands: Sequence[RecordPayment], day: date, progress: Progress | None = None
) -> list[int]:
    """Payments that are recorded together on a day; their ids. Raises as :meth:`~PaymentActions.record_payment`."""
    currency = currency_of(unit.session)
    party_ids = {command.party_id for command in commands}
    due_ids = {due_id for command in commands for due_id in command.allocation or ()}
    wanted = party_ids if len(party_ids) + len(due_ids) < _BLOCK else None
    charges = dict(reads.open_charges(unit.session, wanted, due_ids))
    owing = {charge.id: party_id for party_id, found in charges.items() for charge in found}
    series = f"PAI-{day.year}"
    first = unit.take_number(series)
    unit.lend_numbers(series, first, first + len(commands) - 1)
    ids = unit.allot_ids(Payment, len(commands))
    payments: list[dict[str, Any]] = []
    parts: list[dict[str, Any]] = []
    for index, (id_, command) in enumerate(zip(ids, commands, strict=True)):
        if progress is not None and index % 1_000 == 0:
            progress.update(index, len(commands))
        _check(command, currency, day)
        whose = {command.party_id or 0, *(owing.get(due_id, 0) for due_id in command.allocation or ())}
        open_dues = [charge for party_id in whose for charge in charges.get(party_id, ())]
        shared = _share(command, open_dues, command.reference or str(command.party_id), currency)
        charges |= {party_id: after(charges.get(party_id, ()), shared.parts) for party_id in whose}
        number = f"{series}-{first + index:04d}"
        payments.append({"id": id_, "number": number, **Payment.told_by(command)})
        parts.extend(
            {"payment_id": id_, "due_id": due_id, "amount": part, "begins_on": command.paid_on}
            for due_id, part in shared.shares
        )
    unit.insert_rows(Payment, payments)
    unit.insert_rows(Allocation, parts)
    return ids


def owed_otherwise(name: str, owed: Decimal, currency: Currency | str) -> OwedOtherwise:
    """The refusal of a payment that was begun before something else was recorded for the member."""
    return OwedOtherwise(
        N_("{name} owes {owed} now: something was recorded meanwhile. Check the amount, then record."),
        name=name,
        owed=money(owed, currency),
    )


def _check(command: RecordPayment, currency: Currency, day: date) -> None:
    errors: dict[str, Refusal] = {}
    try:
        check_amount(command.amount, currency)
    except Refusal as refusal:
        errors["amount"] = refusal
    if command.paid_on > day:
        errors["paid_on"] = Refusal(N_("This day is still to come: record the payment on the day it is received."))
    elif command.paid_on < add_months(day, -12 * _KEPT_YEARS):
        errors["paid_on"] = Refusal(N_("This day is more than ten years ago: check the year."))
    if errors:
        raise Invalid(errors)


def _share(command: RecordPayment, charges: Sequence[Charge], name: str, currency: Currency) -> Allotment:
    try:
        shared = allocate(command.amount, charges, command.allocation)
    except TooMuch as refusal:
        raise Invalid({"allocation": refusal}) from refusal
    if shared.rest > 0 and not command.keep_credit and command.party_id is not None:
        raise Overpaid(
            N_("{name} owes {owed}: {rest} would be left over. Lower the amount, or keep the rest as credit."),
            name=name,
            owed=money(sum((charge.balance for charge in charges), ZERO), currency),
            rest=money(shared.rest, currency),
        )
    return shared
