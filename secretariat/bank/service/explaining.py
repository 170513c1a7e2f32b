"""Turns what lines are said to be into payments and matches, after checking that it still holds."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute

from secretariat.association.reads import first_open_day
from secretariat.bank.commands import MatchLine
from secretariat.bank.reads.known import movements, uncalled, was_received
from secretariat.bank.records import BankAccount, BankLine, BankMatch
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.known import Movement
from secretariat.bank.rules.proposals import Share
from secretariat.bank.rules.texts import CHEQUES, payer_in
from secretariat.bank.service.payments import follow_bank, slip_follows_bank
from secretariat.base.errors import Invalid, NotFound, Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.text import fold, squeeze
from secretariat.dues.commands import RecordPayment
from secretariat.dues.reads import open_charges
from secretariat.dues.reads.calls import Plan
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Campaign, Due, Payment, Refund, Slip
from secretariat.dues.rules import Ending, PaymentMethod, TooMuch, allocate
from secretariat.members.records import Party
from secretariat.store.units import WriteUnit

RaiseDues = Callable[[WriteUnit, Campaign, Plan, date], list[int]]
RecordPayments = Callable[[WriteUnit, Sequence[RecordPayment], date], list[int]]
EndPayment = Callable[[WriteUnit, Payment, str, date, date | None, Ending | None], None]
GiveBack = Callable[[WriteUnit, int, Decimal, date, PaymentMethod], Refund]

_BLOCK = 5_000


class MatchedMeanwhile(Refusal):
    """The line, or what it was to be, has its match already: another seat was quicker."""


class Explaining:
    """The lines of one action. Raises ``MatchedMeanwhile``, ``NotFound`` and ``Invalid``."""

    ENDING = (MatchKind.BOUNCE, MatchKind.REFUND)

    def __init__(
        self, unit: WriteUnit, commands: Sequence[MatchLine], today: date, call: RaiseDues, end: EndPayment
    ) -> None:
        self._unit, self._commands, self._today, self._end = unit, commands, today, end
        self._currency, self._open_on = currency_of(unit.session), first_open_day(unit.session)
        self.lines: dict[int, Movement] = {}
        self._foreign: set[int] = set()
        self._named: set[object] = set()
        for among in _blocks(BankLine.id, (each.line_id for each in commands)):
            done = select(BankLine.booked_on, BankMatch.matched_by).join(BankMatch).where(among)
            if (found := unit.session.execute(done.limit(1)).first()) is not None:
                message = N_("The line of {day} was explained meanwhile, by {name}: look at the list again.")
                raise MatchedMeanwhile(message, day=short_date(found[0]), name=found[1])
            for *line, currency in unit.session.execute(movements(BankAccount.currency).where(among)):
                self.lines[line[0]] = Movement(*line)
                self._foreign.update(() if currency in ("", self._currency.code) else line[:1])
        if len(self.lines) != len(commands):
            raise NotFound(N_("This line is no longer there, or was named twice: look at the list again."))
        newcomers = {share.party_id: share.amount for each in commands for share in each.shares if share.is_called}
        for campaign, plan in uncalled(unit.session, today) if newcomers else ():
            priced = (due for (party_id, price), due in plan.by_price.items() if newcomers.get(party_id) == price)
            if theirs := (*(due for due in plan.dues if due.party_id in newcomers), *priced):
                first = min(map(self._day, self.lines.values()))  # nothing of theirs is paid in advance
                call(unit, campaign, replace(plan, dues=theirs), min(max(first, campaign.called_on), today))
        parties = {share.party_id for each in commands for share in each.shares if share.party_id}
        for among in _blocks(Due.party_id, parties):  # another seat may be paying them: wait, then see what is left
            unit.session.execute(select(Due.id).where(among).order_by(Due.id).with_for_update())
        self._charges = open_charges(unit.session, parties if len(parties) < _BLOCK else None)

    def matches(self, record: RecordPayments, give_back: GiveBack) -> list[dict[str, Any]]:
        """Record and end payments; the rows of the matches that say so."""
        rows: list[dict[str, Any]] = []
        new: list[tuple[dict[str, Any], RecordPayment]] = []
        for command in self._commands:
            line, first = self.lines[command.line_id], len(rows)
            self._check(line, command.shares)
            paying = [each for each in command.shares if each.kind is MatchKind.PAYMENT and each.payment_id is None]
            if paying:
                payment = self._payment(line, paying)
                rows.append(self._row(line, 0, Share(MatchKind.PAYMENT, payment.amount), is_recorded=True))
                new.append((rows[-1], payment))
            for share in command.shares:
                if share.kind is MatchKind.CREDIT:
                    refunded = share._replace(payment_id=None, refund_id=self._refund(line, share, give_back))
                    rows.append(self._row(line, len(rows) - first, refunded, is_recorded=share.refund_id is None))
                elif share not in paying:
                    rows.append(self._row(line, len(rows) - first, share, is_recorded=self._apply(line, share)))
                    rows[-1]["typed_on"] = self._redate(line, share)
        ids = record(self._unit, [payment for _row, payment in new], self._today) if new else []
        for (row, payment), id_ in zip(new, ids, strict=True):
            row["payment_id"] = id_
            for due_id in (payment.allocation or ()) if payment.party_id is None else ():
                self._unit.touch(self._unit.get(Due, due_id))  # no payment bears the name of its member
        return rows

    def _row(self, line: Movement, rank: int, share: Share, *, is_recorded: bool) -> dict[str, Any]:
        return BankMatch.told_by(share) | {
            "line_id": line.id,
            "rank": rank,
            "is_recorded": is_recorded,
            "matched_by": self._unit.actor,
            "matched_on": self._today,
            "typed_on": None,
            "counts_on": self._open_on if line.booked_on < self._open_on else None,
        }

    def _day(self, line: Movement) -> date:
        """The day of what a line records: its own, or the first one that is open."""
        return min(max(line.booked_on, self._open_on), self._today)

    def _refund(self, line: Movement, share: Share, give_back: GiveBack) -> int:
        """The id of the refund that was typed, or of the one that is recorded now."""
        if share.refund_id is not None:
            refund, same = self._unit.get(Refund, share.refund_id), BankMatch.refund_id == share.refund_id
            self._refuse_other(share, self._unit.get(Payment, refund.payment_id).number, -refund.amount, same, None)
            return refund.id
        method = PaymentMethod.CARD if line.is_online else PaymentMethod.TRANSFER
        try:
            return give_back(self._unit, share.payment_id or 0, -share.amount, self._day(line), method).id
        except Invalid as refusal:
            raise Invalid({"shares": refusal.errors["amount"]}) from refusal

    def _redate(self, line: Movement, share: Share) -> date | None:
        unit, day = self._unit, min(line.booked_on, self._today)
        if share.slip_id is not None:
            return slip_follows_bank(unit, unit.get(Slip, share.slip_id), day, self._open_on)
        if share.payment_id is None:
            return None
        return follow_bank(unit, unit.get(Payment, share.payment_id), share.kind, day, self._open_on)

    def _check(self, line: Movement, shares: Sequence[Share]) -> None:
        if rest := line.amount - sum(share.amount for share in shares):
            raise _wrong(N_("{rest} are left to share: the amounts must add up to the line."), rest=self._shown(rest))
        if line.id in self._foreign and any(each.kind not in (MatchKind.CLASSED, MatchKind.IGNORED) for each in shares):
            raise _wrong(N_("This account is kept in another currency than the dues: class the line."))

    def _payment(self, line: Movement, shares: Sequence[Share]) -> RecordPayment:
        """One payment for all members of a line; only a member who is alone keeps what is left as credit."""
        parties = {share.party_id or 0 for share in shares}
        parts: defaultdict[int, Decimal] = defaultdict(Decimal)
        for share in sorted(shares, key=lambda each: each.due_id is None):
            party_id = share.party_id or 0
            charges = self._charges.get(party_id, ())
            try:
                shared = allocate(share.amount, charges, {share.due_id: share.amount} if share.due_id else None)
            except TooMuch as refusal:
                raise Invalid({"shares": refusal}) from refusal
            if shared.rest:
                name = self._unit.get(Party, party_id).name
                if len(parties) > 1:
                    owed = self._shown(share.amount - shared.rest)
                    raise _wrong(N_("{name} owes {owed} only: lower its share."), name=name, owed=owed)
            self._charges[party_id] = tuple(
                replace(each, paid=each.paid + shared.parts.get(each.id, 0)) for each in charges
            )
            for due_id, part in shared.parts.items():
                parts[due_id] += part
        is_one, is_cheque = len(parties) == 1, CHEQUES.search(fold(line.text))
        method = PaymentMethod.CARD if line.is_online else PaymentMethod.CHEQUE if is_cheque else PaymentMethod.TRANSFER
        return RecordPayment(
            party_id=shares[0].party_id if is_one else None,
            payer="" if is_one else payer_in(line) or "?",
            paid_on=self._day(line),
            amount=sum((share.amount for share in shares), Decimal(0)),
            method=method,
            reference=squeeze(line.reference or line.text),
            allocation=parts,
            keep_credit=True,
        )

    def _apply(self, line: Movement, share: Share) -> bool:
        """Check a share against the slip or the payment that it names; whether it ends that payment."""
        if share.slip_id is not None:
            slip = self._unit.get(Slip, share.slip_id)
            self._refuse_other(share, slip.number, slip.total, BankMatch.slip_id == slip.id, slip.cancelled_on)
        if share.payment_id is None:
            return False
        payment, is_ending = self._unit.get(Payment, share.payment_id), share.kind in self.ENDING
        same = (BankMatch.payment_id == payment.id) & BankMatch.kind.in_(self.ENDING if is_ending else (share.kind,))
        read = self._unit.session.scalar
        is_received = read(select(was_received()).select_from(Payment).where(Payment.id == payment.id))
        amount = payment.amount
        if is_ending:
            amount = (read(select(func.sum(Refund.amount)).where(Refund.payment_id == payment.id)) or 0) - amount
        self._refuse_other(share, payment.number, amount, same, None if is_received else payment.cancelled_on)
        if not is_received:
            raise _wrong(N_("The cheque {number} is kept: first note that it went to the bank."), number=payment.number)
        if not is_ending:
            if payment.slip_id is not None:
                raise _wrong(N_("The payment {number} is on a slip: match the slip."), number=payment.number)
            return False
        if max(line.booked_on, self._open_on) < payment.paid_on:
            raise _wrong(N_("The payment {number} was received after this line."), number=payment.number)
        if payment.cancelled_on is not None:
            return False
        reason = _("Returned unpaid by the bank") if share.kind is MatchKind.BOUNCE else _("Refunded")
        ending = Ending.BOUNCED if share.kind is MatchKind.BOUNCE else Ending.REFUNDED
        self._end(self._unit, payment, reason, self._today, self._day(line), ending)
        return True

    def _refuse_other(self, share: Share, number: str, amount: Decimal, same: Any, cancelled_on: date | None) -> None:
        key = (number, share.kind in self.ENDING, share.refund_id)
        if key in self._named or self._unit.session.scalar(select(BankMatch.id).where(same).limit(1)):
            raise MatchedMeanwhile(N_("{number} has its line already: look at the list again."), number=number)
        self._named.add(key)
        if cancelled_on is not None:
            raise _wrong(N_("{number} was cancelled meanwhile: look at the list again."), number=number)
        if share.amount != amount:
            raise _wrong(N_("{number} is of another amount: {amount}."), number=number, amount=self._shown(abs(amount)))

    def _shown(self, amount: Decimal) -> str:
        return money(amount, self._currency)


def _wrong(message: str, **values: object) -> Invalid:
    return Invalid({"shares": Refusal(message, **values)})


def _blocks(column: InstrumentedAttribute[int], ids: Iterable[int]) -> Iterator[Any]:
    """Conditions that find these ids, no more of them in one than a database takes."""
    wanted = sorted(ids)
    return (column.in_(wanted[at : at + _BLOCK]) for at in range(0, len(wanted), _BLOCK))
