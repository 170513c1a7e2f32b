"""Piles of payments, and the slips that bring cheques to the bank: numbered without a gap, never erased (COT-13)."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from itertools import chain
from typing import Any

from sqlalchemy import Subquery, select

from secretariat.association.reads import association_sheet
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _
from secretariat.documents.target import Target
from secretariat.dues import reads
from secretariat.dues.commands import BankCheque, CorrectPayment
from secretariat.dues.reads import slips
from secretariat.dues.reads.ledger import is_kept
from secretariat.dues.reads.owings import owings, parties_of
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Due, Payment, Slip
from secretariat.dues.rows import PaymentRow
from secretariat.dues.rows.piles import Owing, PileSheet, SlipRow, Waiting
from secretariat.dues.rules import ZERO, Ending
from secretariat.dues.service.doubles import payer_of
from secretariat.dues.service.payments import NothingLeft, PaymentActions, end_payment, move, refuse_gone
from secretariat.store.store import Store
from secretariat.store.undo import UndoLog
from secretariat.store.units import WriteUnit

_COUNTER = "dues.undo_slip"


class SlipStays(Refusal):
    """The slip was undone already, or the bank has credited it."""


class SlipActions(PaymentActions):
    """Piles and slips. ``matches`` gives what lines of the bank were found to be: ``slip_id``, ``payment_id``,
    ``refund_id``."""

    def __init__(self, store: Store, matches: Callable[[], Subquery]) -> None:
        super().__init__(store)
        self._matches = matches

    def register_counters(self, log: UndoLog) -> None:
        """A slip that is undone keeps its number."""
        super().register_counters(log)
        log.register(_COUNTER, self._counter_slip)

    def payments(self, since: date | None = None, ids: Collection[int] | None = None) -> tuple[PaymentRow, ...]:
        """The payments received since a day (or these), the latest first, cancelled ones included."""
        with self._store.read() as unit:
            waiting = unit.session.scalars(select(Payment.id).where(slips.waits(self._matches(), self._today(unit))))
            return reads.payments_rows(unit.session, since, ids, set(waiting))

    def owings(self, without: int | None = None) -> dict[int, Owing]:
        """What is known of members before their payments are typed, by party; ``without`` one that is corrected."""
        with self._store.read() as unit:
            return owings(unit.session, self._today(unit), without=without)

    def owings_after(self, payment_ids: Collection[int], due_ids: Collection[int]) -> dict[int, Owing]:
        """The same of those whom a change of these payments and dues concerns."""
        with self._store.read() as unit:
            return owings(unit.session, self._today(unit), parties_of(unit.session, payment_ids, due_ids))

    def pile(self, payment_ids: Collection[int] = ()) -> PileSheet:
        """Those of these payments that are neither cancelled nor at the bank, and what stands beside them."""
        with self._store.read() as unit:
            return slips.pile_sheet(unit.session, self._matches(), self._today(unit), payment_ids)

    def waiting_cheques(self) -> Waiting:
        """The cheques that could go to the bank today."""
        with self._store.read() as unit:
            return slips.waiting_cheques(unit.session, self._matches(), self._today(unit))

    def slips(self) -> tuple[SlipRow, ...]:
        """Every slip, the latest first, those that were undone included."""
        with self._store.read() as unit:
            return slips.slip_rows(unit.session, self._matches())

    def write_slip(self, slip_id: int, target: Target, logo: bytes | None = None) -> int:
        """Write the two copies of a slip as a PDF; the number of pages. Raises ``SlipStays``, ``CannotWrite``."""
        from secretariat.documents.slip import write_slip
        from secretariat.dues.printing.slips import slip_paper

        with self._store.read() as unit:
            _refuse_undone(unit.get(Slip, slip_id))
            (slip,) = slips.slip_rows(unit.session, self._matches(), Slip.id == slip_id)
            lines = slips.pile_lines(unit.session, self._today(unit), Payment.slip_id == slip_id)
            paper = slip_paper(association_sheet(unit.session), logo, slip, lines)
        return write_slip(target, paper)

    def correct_payment(self, command: CorrectPayment) -> int:
        """Put right what was mistyped: the payment keeps its number and its place; its id.

        Raises as :meth:`record_payment`, and ``NotAtHand`` once it is at the bank.
        """
        with self._store.write(N_("Payment corrected")) as unit:
            payment = self._at_hand(unit, command.id, command.version)
            reads.refuse_refunded(unit.session, [payment.id])
            for each in _allocations(unit, payment):
                unit.delete(each)
                if each.due_id is not None:
                    unit.touch(unit.get(Due, each.due_id))
            self._record(unit, command.payment, payment)
            unit.touch(payment)
            unit.label(N_("Payment of {name} corrected"), name=payer_of(unit, payment))
            return payment.id

    def withdraw_payment(self, payment_id: int) -> None:
        """Take away what was typed by mistake: it keeps its number, and counts for no day. Raises ``NotAtHand``."""
        with self._store.write(N_("Payment cancelled")) as unit:
            payment = self._at_hand(unit, payment_id)
            unit.label(N_("Payment of {name} taken away"), name=payer_of(unit, payment))
            end_payment(unit, payment, _("Entered by mistake"), self._today(unit))

    def make_slip(self, payment_ids: Collection[int]) -> SlipRow:
        """Put cheques on the next slip, dated today, all or none; those that were kept are received from now on.

        Raises ``NothingLeft`` without any, or for what does not wait for a slip today, and ``NotAtHand``.
        """
        with self._store.write(N_("Slip made")) as unit:
            if not payment_ids:
                raise NothingLeft(N_("No cheque waits for a slip."))
            today = self._today(unit)
            cheques = self._banked(unit, payment_ids, today)
            slip = unit.add(
                Slip(
                    number=slips.slip_number(today, unit.take_number(slips.slip_series(today))),
                    deposited_on=today,
                    account=association_sheet(unit.session).iban,
                    cheque_count=len(cheques),
                    total=sum((each.amount for each in cheques), ZERO),
                )
            )
            for each in cheques:
                each.slip_id = slip.id
            total = money(slip.total, currency_of(unit.session))
            unit.label(N_("Slip {number} of {total} made"), number=slip.number, total=total)
            unit.countered_by(_COUNTER, id=slip.id)
            return slips.slip_rows(unit.session, self._matches(), Slip.id == slip.id)[0]

    def undo_slip(self, slip_id: int) -> None:
        """Let the cheques of a slip wait again, as before it was made; it keeps its number. Raises ``SlipStays``."""
        with self._store.write(N_("Slip undone")) as unit:
            unit.label(N_("Slip {number} undone"), number=unit.get(Slip, slip_id).number)
            self._counter_slip(unit, {"id": slip_id})

    def bank_cheque(self, command: BankCheque) -> None:
        """Note that a cheque went to the bank without a slip of ours; one that was kept is received from that day on.

        Raises ``Invalid`` for another day than it may go, and as :meth:`make_slip`.
        """
        with self._store.write(N_("Cheque brought to the bank")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            unit.label(N_("Cheque {number} brought to the bank"), number=payment.cheque_number or payment.number)
            first = payment.deposit_from
            if first is not None and not first <= command.banked_on <= self._today(unit):
                refusal = Refusal(
                    N_("This cheque goes to the bank from {date} on: type a day from then until today."),
                    date=short_date(first),
                )
                raise Invalid({"banked_on": refusal})
            self._banked(unit, (payment.id,), command.banked_on)[0].deposit_from = None

    def bank_cheques(self, payment_ids: Collection[int]) -> None:
        """The same of several, today. Raises as :meth:`make_slip`."""
        with self._store.write(N_("Cheques noted as at the bank already")) as unit:
            for each in self._banked(unit, payment_ids, self._today(unit)):
                each.deposit_from = None

    def _at_hand(self, unit: WriteUnit, payment_id: int, version: int | None = None) -> Payment:
        """A payment that stands and is not at the bank; on a server, once other seats have done with it."""
        query = select(Payment).where(Payment.id == payment_id).with_for_update()
        unit.session.execute(query.execution_options(populate_existing=True)).all()
        payment = unit.load(Payment, payment_id, version)
        is_matched = unit.session.scalar(select(~slips.is_at_hand(self._matches())).where(Payment.id == payment_id))
        refuse_gone(unit, payment, is_matched=bool(is_matched))
        return payment

    def _banked(self, unit: WriteUnit, payment_ids: Collection[int], on: date) -> list[Payment]:
        """Cheques that go to the bank on a day. What the dues of a kept one no longer owe then is kept as credit."""
        cheques = [self._at_hand(unit, each) for each in sorted(set(payment_ids))]
        for cheque in cheques:
            if cheque.deposit_from is None:
                raise NothingLeft(N_("The payment {number} is no cheque that waits."), number=cheque.number)
            if cheque.deposit_from > on:
                raise NothingLeft(
                    N_("The cheque of {name} is kept until {date}."),
                    name=payer_of(unit, cheque),
                    date=short_date(cheque.deposit_from),
                )
        query = select(Allocation).where(Allocation.payment_id.in_(payment_ids), is_kept()).order_by(Allocation.id)
        held = unit.session.scalars(query).all()
        due_ids = [each.due_id for each in held if each.due_id is not None]
        unit.session.execute(select(Due.id).where(Due.id.in_(due_ids)).with_for_update())
        left = {each.id: each.balance for each in chain(*reads.open_charges(unit.session, (), due_ids).values())}
        for each in held:
            each.begins_on = on
            if each.due_id is not None:
                unit.touch(unit.get(Due, each.due_id))
                room = left.get(each.due_id, ZERO)
                left[each.due_id] = max(room - each.amount, ZERO)
                if room < each.amount:
                    move(unit, each, {each.due_id: room} if room else {}, on)
        return cheques

    def _counter_slip(self, unit: WriteUnit, values: Mapping[str, Any]) -> None:
        unit.session.execute(select(Slip.id).where(Slip.id == values["id"]).with_for_update())
        slip = unit.get(Slip, values["id"])
        unit.session.refresh(slip)
        _refuse_undone(slip)
        if slips.slip_rows(unit.session, self._matches(), Slip.id == slip.id)[0].is_matched:
            raise SlipStays(N_("The bank has credited the slip {number}: it is no longer undone."), number=slip.number)
        back = select(Payment).where(Payment.slip_id == slip.id, Payment.ending == Ending.BOUNCED)
        if (unpaid := unit.session.scalar(back.limit(1))) is not None:
            raise SlipStays(
                N_("The cheque of {name} came back unpaid: the slip {number} went to the bank, and stays."),
                name=payer_of(unit, unpaid),
                number=slip.number,
            )
        slip.cancelled_on = self._today(unit)
        for cheque in unit.session.scalars(select(Payment).where(Payment.slip_id == slip.id)).all():
            cheque.slip_id = None
            if cheque.cancelled_on is None and cheque.deposit_from != cheque.paid_on:
                _keep_again(unit, cheque)


def _keep_again(unit: WriteUnit, cheque: Payment) -> None:
    """A cheque that was kept until its slip was never received."""
    reads.refuse_refunded(unit.session, [cheque.id])
    for each in _allocations(unit, cheque):
        if each.ends_on is None:
            each.begins_on = None
        elif each.begins_on is not None:
            each.ends_on = each.begins_on
        if each.due_id is not None:
            unit.touch(unit.get(Due, each.due_id))


def _allocations(unit: WriteUnit, payment: Payment) -> Sequence[Allocation]:
    return unit.session.scalars(select(Allocation).where(Allocation.payment_id == payment.id)).all()


def _refuse_undone(slip: Slip) -> None:
    if slip.cancelled_on is not None:
        raise SlipStays(N_("The slip {number} was undone."), number=slip.number)
