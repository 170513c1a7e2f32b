"""Lines are explained: what is dues is recorded, what was typed before is found again, the rest is classed."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import select

from secretariat.association.actions import Actions
from secretariat.association.reads import first_open_day
from secretariat.association.records import Association
from secretariat.bank.commands import MatchLine
from secretariat.bank.reads import matching
from secretariat.bank.reads.known import Tickets
from secretariat.bank.records import BankLine, BankMatch
from secretariat.bank.rows import BankSheet, MatchRow
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.proposals import Proposal
from secretariat.bank.service.explaining import EndPayment, Explaining, GiveBack, RaiseDues, RecordPayments
from secretariat.bank.service.payments import as_typed, revive, slip_as_typed, void
from secretariat.base.errors import Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Payment, Slip
from secretariat.store.store import Store
from secretariat.store.undo import NothingToUndo, UndoLog
from secretariat.store.units import WriteUnit

_COUNTER = "bank.unmatch"


class NotMatched(Refusal):
    """The line waits: there is nothing to take back."""


class CameBack(Refusal):
    """Another line says that the payment of this one came back."""


class MatchActions(Actions):
    """What the lines of the bank are. ``call``, ``record`` and the other verbs are how dues do these things."""

    def __init__(
        self,
        store: Store,
        *,
        call: RaiseDues,
        record: RecordPayments,
        end: EndPayment,
        tickets: Tickets,
        give_back: GiveBack,
        withdraw: Callable[[WriteUnit, int], None],
    ) -> None:
        super().__init__(store)
        self._call, self._record, self._end, self._tickets = call, record, end, tickets
        self._give_back, self._withdraw = give_back, withdraw

    def register_counters(self, log: UndoLog) -> None:
        """Undoing lets lines wait again; the payments that they recorded have numbers, and are cancelled."""
        log.register(_COUNTER, self._counter_matches)

    def sheet(self) -> BankSheet:
        """All that the page shows."""
        with self._store.read() as unit:
            return matching.bank_sheet(unit.session, self._today(unit), self._tickets)

    def waiting(self) -> tuple[MatchRow, ...]:
        """The lines to decide, the oldest first, each with what it may be."""
        with self._store.read() as unit:
            return matching.waiting(unit.session, self._today(unit), self._tickets)

    def proposals_for(self, line_id: int, party_id: int) -> tuple[Proposal, ...]:
        """What a line may be once the user has said whose it is."""
        with self._store.read() as unit:
            return matching.proposals_for(unit.session, self._today(unit), line_id, party_id)

    def explained(self, year: int | None = None) -> tuple[MatchRow, ...]:
        """The lines that were matched, classed or ignored, of a year if it is given."""
        which = () if year is None else (BankLine.booked_on.between(date(year, 1, 1), date(year, 12, 31)),)
        with self._store.read() as unit:
            return matching.explained(unit.session, *which)

    def match(self, commands: Sequence[MatchLine]) -> Decimal:
        """Explain lines in one step, all or none; their sum.

        Raises ``MatchedMeanwhile``, and ``Invalid`` for shares that do not add up to their line or fit what they name.
        """
        with self._store.write(N_("{count} lines of the bank accepted"), count=len(commands)) as unit:
            _wait_for_others(unit)
            work = Explaining(unit, commands, self._today(unit), self._call, self._end)
            if len(commands) == 1:
                line = work.lines[commands[0].line_id]
                shown = money(line.amount, currency_of(unit.session))
                unit.label(N_("Bank line of {day} explained: {amount}"), day=short_date(line.booked_on), amount=shown)
            rows = work.matches(self._record, self._give_back)
            ids = unit.insert_rows(BankMatch, rows)
            if any(row["is_recorded"] and row["kind"] is MatchKind.PAYMENT for row in rows):
                unit.countered_by(_COUNTER, first_id=ids[0], last_id=ids[-1])
            return sum((line.amount for line in work.lines.values()), Decimal(0))

    def unmatch(self, line_id: int) -> None:
        """Let a line wait again: a payment that it recorded is cancelled, one that it ended is good again.

        Raises ``NotMatched`` and ``CameBack``.
        """
        with self._store.write(N_("Bank line to be decided again")) as unit:
            _wait_for_others(unit)
            self._take_back(unit, _matches_of(unit, line_id))

    def forget(self, line_id: int) -> None:
        """No longer propose what a line was for the same payer or text. Raises ``NotMatched``."""
        with self._store.write(N_("Payer or text no longer remembered")) as unit:
            for match in _matches_of(unit, line_id):
                match.is_remembered = False

    def _counter_matches(self, unit: WriteUnit, values: Mapping[str, Any]) -> None:
        _wait_for_others(unit)
        query = select(BankMatch).where(BankMatch.id.between(values["first_id"], values["last_id"]))
        if not (matches := unit.session.scalars(query).all()):
            raise NothingToUndo(N_("These lines wait again already."))
        self._take_back(unit, matches)

    def _take_back(self, unit: WriteUnit, matches: Sequence[BankMatch]) -> None:
        refund_ids = [match.refund_id for match in matches if match.refund_id and match.is_recorded]
        take_back(unit, matches, self._today(unit))
        unit.session.flush()
        for refund_id in refund_ids:
            self._withdraw(unit, refund_id)


def take_back(unit: WriteUnit, matches: Sequence[BankMatch], today: date) -> None:
    """Undo all that these matches did to payments, and forget them."""
    back = select(BankMatch.id, BankMatch.payment_id, BankLine.booked_on).join(BankLine)
    endings = unit.session.execute(back.where(BankMatch.kind.in_(Explaining.ENDING))).all()
    own = {match.id for match in matches}
    came_back = {payment_id: day for id_, payment_id, day in endings if id_ not in own}
    open_on, recorded = first_open_day(unit.session), []
    for match in matches:
        if match.slip_id is not None and match.typed_on is not None:
            slip_as_typed(unit, unit.get(Slip, match.slip_id), match.typed_on)
        if match.payment_id is None:
            continue
        if match.is_recorded and match.kind is MatchKind.PAYMENT:
            if match.payment_id in came_back:
                message = N_("The line of {day} says that this payment came back: undo that one first.")
                raise CameBack(message, day=short_date(came_back[match.payment_id]))
            recorded.append(match.payment_id)
        elif match.is_recorded:
            revive(unit, unit.get(Payment, match.payment_id), -match.amount)
        elif match.typed_on and match.typed_on >= open_on:
            as_typed(unit, unit.get(Payment, match.payment_id), match.kind, match.typed_on)
    void(unit, recorded, today)
    for match in matches:
        unit.session.delete(match)


def _wait_for_others(unit: WriteUnit) -> None:
    """Who matches or imports at the same moment waits here, then sees what was done."""
    unit.session.execute(select(Association.id).with_for_update())


def _matches_of(unit: WriteUnit, line_id: int) -> Sequence[BankMatch]:
    if not (found := unit.session.scalars(select(BankMatch).where(BankMatch.line_id == line_id)).all()):
        raise NotMatched(N_("This line is still to be decided."))
    return found
