"""One due at a time: adjusted, cancelled, followed, and where its member stands."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import select

from secretariat.association.actions import Actions
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_
from secretariat.base.money import Currency, check_amount
from secretariat.dues import reads
from secretariat.dues.commands import AddLines, AdjustDue, AgreeInstalments, CancelDue, FollowDue, NoteExchange
from secretariat.dues.reads.collecting import debts_sheet, owing, payments_for
from secretariat.dues.reads.debtors import AtBank
from secretariat.dues.reads.ledger import LATEST, Ledger
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Due, DueLine, Instalment
from secretariat.dues.rows import DueRow, PaymentRow
from secretariat.dues.rows.debts import DebtsSheet
from secretariat.dues.rules import LineKind, StandingResult, vat_on
from secretariat.dues.service.invoices import refuse_invoiced
from secretariat.dues.service.payments import cover_rise, keep_as_credit
from secretariat.notes.records import Note
from secretariat.store.store import Store
from secretariat.store.units import WriteUnit


class DuePaid(Refusal):
    """Money was received for the due."""


class DueActions(Actions):
    """What is done to the due of one member."""

    def __init__(self, store: Store, *, at_bank: AtBank | None = None, **others: Any) -> None:
        super().__init__(store, **others)
        self._at_bank = at_bank

    def dues_of(self, party_id: int, on: date | None = None) -> tuple[DueRow, ...]:
        """The dues of one member, the latest first."""
        with self._store.read() as unit:
            return reads.dues_of(unit.session, party_id, on or self._today(unit))

    def find_due(self, reference: str) -> DueRow | None:
        """The due of a reference, if there is one."""
        with self._store.read() as unit:
            return next(iter(reads.dues_where(unit.session, self._today(unit), Due.reference == reference)), None)

    def debts(self, on: date | None = None) -> tuple[DueRow, ...]:
        """Who owes what, of every year together, the oldest first."""
        with self._store.read() as unit:
            return reads.debts(unit.session, on or self._today(unit))

    def owing(self) -> tuple[int, str]:
        """How many members owe today, and what the latest year is called."""
        with self._store.read() as unit:
            return owing(unit.session, self._today(unit))

    def debts_sheet(self, on: date | None = None) -> DebtsSheet:
        """The same member by member, with the letter that each gets today, or why none."""
        with self._store.read() as unit:
            return debts_sheet(unit.session, on or self._today(unit), self._at_bank)

    def payments_for(self, party_id: int) -> tuple[PaymentRow, ...]:
        """What a member paid, and what others paid for it, the latest first."""
        with self._store.read() as unit:
            return payments_for(unit.session, party_id)

    def standing(self, party_id: int, on: date | None = None) -> StandingResult:
        """Where one member stands on a day, and why."""
        with self._store.read() as unit:
            day = on or self._today(unit)
            return reads.standings(unit.session, day, [party_id])[party_id]

    def adjust_due(self, command: AdjustDue) -> None:
        """Change what a member owes from today on, with the reason.

        Raises ``Invalid``, and ``DuePaid`` below what was received, unless the rest is to be kept as credit.
        """
        with self._store.write(N_("Due adjusted")) as unit:
            due = unit.load(Due, command.id, command.version)
            currency = currency_of(unit.session)
            try:
                amount = check_amount(command.amount, currency)
            except Refusal as refusal:
                raise Invalid({"amount": refusal}) from refusal
            called, paid = called_and_paid(unit, due)
            if amount == called:
                last = select(DueLine).where(DueLine.due_id == due.id).order_by(DueLine.id.desc()).limit(1)
                noted = unit.session.scalar(last) or due
                if not noted.reason:
                    raise Invalid({"amount": Refusal(N_("This is what is owed already: type another amount."))})
                noted.reason = command.reason
                return
            if command.keep_credit:
                keep_as_credit(unit, due, paid - amount, self._today(unit))
            else:
                _refuse_below(due, amount, paid, currency)
            unit.label(
                N_("Due {reference} changed to {amount}"), reference=due.reference, amount=money(amount, currency)
            )
            kind = LineKind.COMPLEMENT if amount > called else LineKind.REDUCTION
            _add_line(unit, due, kind, amount - called, command.reason, self._today(unit))
            cover_rise(unit, due, amount - called, self._today(unit))

    def add_lines(self, command: AddLines) -> None:
        """Add an entry fee, a complement or the tax to a due from today on, or take a reduction off it.

        Raises ``Invalid`` (fractions of a franc), and ``DuePaid`` below what was received.
        """
        with self._store.write(N_("Due adjusted")) as unit:
            due = unit.load(Due, command.id, command.version)
            currency, today = currency_of(unit.session), self._today(unit)
            try:
                amounts = {kind: check_amount(amount, currency) for kind, amount in command.amounts.items()}
            except Refusal as refusal:
                raise Invalid({"amounts": refusal}) from refusal
            before, _paid = called_and_paid(unit, due)
            for kind, amount in amounts.items():
                _add_line(unit, due, kind, -amount if kind is LineKind.REDUCTION else amount, command.reason, today)
            called, paid = called_and_paid(unit, due)
            if command.vat_rate is not None:
                tax = vat_on(called, command.vat_rate, currency)
                _add_line(unit, due, LineKind.VAT, tax, command.reason, today)
                called += tax
            _refuse_below(due, called, paid, currency)
            cover_rise(unit, due, called - before, today)
            unit.label(
                N_("Due {reference} changed to {amount}"), reference=due.reference, amount=money(called, currency)
            )

    def agree_instalments(self, command: AgreeInstalments) -> None:
        """Let what is left of a due be paid in parts, from today on. Raises ``Invalid`` when they are not all of it."""
        with self._store.write(N_("Instalments agreed")) as unit:
            due = unit.load(Due, command.id, command.version)
            unit.label(N_("Instalments of {reference} agreed"), reference=due.reference)
            currency, today = currency_of(unit.session), self._today(unit)
            called, paid = called_and_paid(unit, due)
            if command.parts and sum(part.amount for part in command.parts) != called - paid:
                refusal = Refusal(
                    N_("{amount} are left to pay: the instalments add up to that."),
                    amount=money(called - paid, currency),
                )
                raise Invalid({"parts": refusal})
            agreed = select(Instalment).where(Instalment.due_id == due.id, Instalment.ended_on.is_(None))
            for each in unit.session.scalars(agreed).all():
                each.ended_on = today
            for part in command.parts:
                unit.add(Instalment(due_id=due.id, due_on=part.due_on, amount=part.amount, agreed_on=today))
            unit.touch(due)

    def cancel_due(self, command: CancelDue) -> None:
        """Cancel a due; it keeps its reference. Raises ``DuePaid`` when money was received for it."""
        with self._store.write(N_("Due cancelled")) as unit:
            due = unit.load(Due, command.id, command.version)
            _called, paid = called_and_paid(unit, due)
            if paid > 0:
                raise DuePaid(
                    N_("Money was received for {reference}. To give up the rest, choose “Change the amount due”."),
                    reference=due.reference,
                )
            unit.label(N_("Due {reference} cancelled"), reference=due.reference)
            _cancel(unit, due, self._today(unit), command.reason)

    def follow_due(self, command: FollowDue) -> None:
        """Note a dispute, a promise or a planned debit on a due."""
        with self._store.write(N_("Follow-up noted")) as unit:
            due = unit.load(Due, command.id, command.version)
            unit.label(N_("Follow-up of {reference} noted"), reference=due.reference)
            due.is_disputed = command.is_disputed
            due.promised_on, due.debited_on = command.promised_on, command.debited_on

    def note_exchange(self, command: NoteExchange) -> None:
        """Note on its record what a member who owes said. Raises ``DuePaid``, and ``Invalid`` for a past promise."""
        with self._store.write(N_("Exchange noted")) as unit:
            today, promised_on = self._today(unit), command.promised_on
            if promised_on is not None and promised_on < today:
                raise Invalid({"promised_on": Refusal(N_("This day has passed: type the one that was promised."))})
            if not (owed := reads.debts(unit.session, today, Due.party_id == command.party_id)):
                raise DuePaid(N_("This member owes nothing any more."))
            unit.label(N_("Exchange with {name} noted"), name=owed[0].name)
            unit.save(Note, None, command, at=unit.now, author=unit.actor)
            for due in ([each for each in owed if each.overdue] or owed) if promised_on else ():
                unit.load(Due, due.id).promised_on = promised_on


def cancel_dues(unit: WriteUnit, party_id: int, on: date, reason: str) -> None:
    """Let go of all that a member still owes; what was received stays paid."""
    for due in unit.session.query(Due).filter_by(party_id=party_id, cancelled_on=None).all():
        called, paid = called_and_paid(unit, due)
        if 0 < paid < called:
            _add_line(unit, due, LineKind.REDUCTION, paid - called, reason, on)
        elif paid < called:
            _cancel(unit, due, on, reason)


def _cancel(unit: WriteUnit, due: Due, on: date, reason: str) -> None:
    refuse_invoiced(unit, due)
    due.cancelled_on, due.reason = on, reason


def called_and_paid(unit: WriteUnit, due: Due) -> tuple[Decimal, Decimal]:
    """What a due amounts to, and what was received for it."""
    ledger = Ledger(LATEST, Due.id == due.id)
    amount, paid = unit.session.execute(ledger.dues(ledger.amount, ledger.paid)).one()
    return amount, paid


def _refuse_below(due: Due, amount: Decimal, paid: Decimal, currency: Currency) -> None:
    if amount < paid:
        raise DuePaid(
            N_("{paid} was received for {reference}: the dues cannot be lower, unless the rest is kept as credit."),
            paid=money(paid, currency),
            reference=due.reference,
        )


def _add_line(unit: WriteUnit, due: Due, kind: LineKind, amount: Decimal, reason: str, on: date) -> None:
    """Raise or lower a due from a day on: what was owed before stays as it was."""
    refuse_invoiced(unit, due)
    unit.add(DueLine(due_id=due.id, kind=kind, amount=amount, reason=reason, noted_on=on))
    unit.touch(due)
