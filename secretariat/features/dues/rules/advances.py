"""Work out, day by day, when money moves between dues and their payers' advances.

See docs/design/money.md#sharing-payments.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO

DailyMoves = dict[tuple[date, int], dict[int, Decimal]]
"""By (day, payment id), what goes from the payment's advance to each due; negative for what comes back."""


class MoneyMove(NamedTuple):
    """Hold what a payment adds on a day to a due or, without ``due_id``, to its advance."""

    on: date
    payment_id: int
    due_id: int | None
    amount: Decimal


class HeldCover(NamedTuple):
    """Hold what a cheque covers from the day it is handed in to that of its deposit.

    ``is_lent`` marks the surplus of a cheque that is still held, on a due that it was not handed in for.
    """

    payment_id: int
    handed_on: date
    deposited_on: date
    amount: Decimal
    is_lent: bool = False


class DueTimeline(Struct, kw_only=True):
    """Hold what a due asks over time.

    It can be paid from ``exists_on``, which may be before it is called. ``year`` is its season's starting year, and
    ``changes`` holds (day, signed amount) pairs.
    """

    id: int
    year: int
    amount: Decimal
    exists_on: date
    called_on: date
    cancelled_on: date | None
    changes: list[tuple[date, Decimal]] = msgspec.field(default_factory=list)
    covers: list[HeldCover] = msgspec.field(default_factory=list)
    shared_since: dict[int | None, date] = msgspec.field(
        default_factory=dict
    )  # by party id, for those who came to it later

    def compute_amount(self, on: date) -> Decimal:
        """Return the amount on a day. The lines of the day of its call count from the start."""
        if self.cancelled_on is not None and self.cancelled_on <= on:
            return ZERO
        changes = (change for day, change in self.changes if day <= on or day == self.called_on)
        return max(sum(changes, self.amount), ZERO)

    def compute_held(self, on: date, *, with_lent: bool = True) -> Decimal:
        covers = (cover for cover in self.covers if with_lent or not cover.is_lent)
        return sum((cover.amount for cover in covers if cover.handed_on <= on < cover.deposited_on), ZERO)

    def compute_balance(self, on: date, moves: Iterable[MoneyMove]) -> Decimal:
        """Return what some moves left to pay at the end of a day."""
        paid = sum((move.amount for move in moves if move.due_id == self.id and move.on <= on), ZERO)
        return self.compute_amount(on) - paid

    def compute_lowest_amount(self, first_on: date, last_on: date) -> Decimal:
        """Return the lowest amount from ``first_on`` to the day before ``last_on``."""
        days = [day for day in self.list_days() if first_on < day < last_on]
        return min(self.compute_amount(day) for day in (first_on, *days))

    def compute_highest_amount(self, first_on: date) -> Decimal:
        """Return the highest amount from a day on."""
        return max(self.compute_amount(max(day, first_on)) for day in self.list_days())

    def list_days(self) -> list[date]:
        """List the days on which the due's amount changes."""
        return [self.exists_on, self.cancelled_on or self.exists_on, *(day for day, _change in self.changes)]


class AdvanceSource(Struct, kw_only=True):
    """Hold a payment with the dues of its member, and its reservation as in ``Transaction``.

    Seasons are given by their starting year.
    """

    id: int
    party_id: int | None
    paid_on: date
    reserved_on: date | None
    reserved_year: int | None
    due_ids: set[int]
    season_year: int | None = None  # the season that a user named
    ordered_year: int | None = None  # the season of its online order, which its advance pays first
    has_typed_shares: bool = False
    held_surplus: Decimal = ZERO  # the part of a held cheque that covers nothing
    # For the dues of others, the most that it was given to pay. Only money that another due frees goes beyond.
    limits: dict[int, Decimal] = msgspec.field(default_factory=dict)
    # What it was given to pay on each due; zero on those that only the cheques handed in with it pay.
    shares: list[MoneyMove] = msgspec.field(default_factory=list)

    @property
    def rank(self) -> tuple[date, int]:
        return self.paid_on, self.id

    def sum_shares(self, on: date) -> dict[int, Decimal]:
        """Return by due id what the payment had been given to pay by a day."""
        totals = defaultdict[int, Decimal](Decimal)
        for share in self.shares:
            if share.due_id is not None and share.on <= on:
                totals[share.due_id] += share.amount
        return {due_id: total for due_id, total in totals.items() if total >= 0}

    def is_reserved(self, on: date) -> bool:
        return self.reserved_on is not None and self.reserved_on <= on

    def may_pay(self, due: DueTimeline, on: date) -> bool:
        if on < max(due.exists_on, due.shared_since.get(self.party_id, date.min)):
            return False
        return not self.is_reserved(on) or (self.reserved_year is not None and self.reserved_year <= due.year)


class Position(NamedTuple):
    """Hold what was received and is held for each due, by id, and the advance that a member's household has left."""

    paid: dict[int, Decimal]
    held: dict[int, Decimal]
    advance: Decimal


def plan_automatic_moves(
    dues: Mapping[int, DueTimeline], payments: Mapping[int, AdvanceSource], fixed: Iterable[MoneyMove], open_on: date
) -> DailyMoves:
    """Return the moves by which, from ``open_on``, no due is overpaid and no advance waits beside an open due.

    ``fixed`` holds all other moves: payments, refunds, reversals and what users chose.
    """
    return sum_daily_moves(_replay_until(dues, payments, fixed, open_on, date.max).moves)


def compute_position_before(
    payment: AdvanceSource,
    dues: Mapping[int, DueTimeline],
    payments: Mapping[int, AdvanceSource],
    fixed: Iterable[MoneyMove],
    open_on: date,
) -> Position:
    """Work out what a payment's form should have shown, counting only the payments made and entered before it."""
    # The replacement of a locked payment has a new id, and the first open day.
    known = [other for other in payments.values() if other.id < payment.id or other.paid_on <= open_on]
    earlier_ids = {other.id for other in known if other.rank < payment.rank}

    earlier = [move for move in fixed if move.payment_id in earlier_ids]
    earlier_dues = {}
    for due in dues.values():
        covers = [cover for cover in due.covers if cover.payment_id in earlier_ids]
        earlier_dues[due.id] = replace(due, covers=covers)

    return _replay_until(earlier_dues, payments, earlier, open_on, payment.paid_on).compute_position(payment)


def _replay_until(
    dues: Mapping[int, DueTimeline],
    payments: Mapping[int, AdvanceSource],
    fixed: Iterable[MoneyMove],
    open_on: date,
    last_on: date,
) -> "_Replay":
    moves_by_day = defaultdict[date, list[MoneyMove]](list)
    for move in fixed:
        moves_by_day[max(move.on, open_on)].append(move)

    due_ids_by_day = defaultdict[date, set[int]](set)
    for due in dues.values():
        for day in (*due.list_days(), *due.shared_since.values()):
            due_ids_by_day[max(day, open_on)].add(due.id)

    replay = _Replay(dues, payments)
    for day in sorted({*moves_by_day, *due_ids_by_day}):
        if day <= last_on:
            replay.play_day(day, moves_by_day[day], due_ids_by_day[day])
    return replay


def sum_daily_moves(moves: Iterable[MoneyMove]) -> DailyMoves:
    """Add up the moves to and from dues, leaving out those that offset each other."""
    totals = defaultdict[tuple[date, int, int], Decimal](Decimal)
    for move in moves:
        if move.due_id is not None:
            totals[move.on, move.payment_id, move.due_id] += move.amount

    daily: DailyMoves = {}
    for (day, payment_id, due_id), amount in totals.items():
        if amount:
            daily.setdefault((day, payment_id), {})[due_id] = amount
    return daily


class _Replay:
    """Follow where the money of each payment is, and collect the automatic ``moves``."""

    def __init__(self, dues: Mapping[int, DueTimeline], payments: Mapping[int, AdvanceSource]) -> None:
        self.moves: list[MoneyMove] = []
        self._dues = dues
        self._payments = payments
        self._day = date.min
        self._advances = defaultdict[int, Decimal](Decimal)
        self._paid = {due_id: defaultdict[int, Decimal](Decimal) for due_id in dues}  # by due, then by payment

    def play_day(self, day: date, fixed: Sequence[MoneyMove], changed_due_ids: Iterable[int]) -> None:
        self._day = day
        due_ids = set(changed_due_ids)
        for move in fixed:
            if move.due_id is None:
                self._advances[move.payment_id] += move.amount
            else:
                self._paid[move.due_id][move.payment_id] += move.amount
                due_ids.add(move.due_id)

        for due_id in sorted(due_ids):
            self._release_excess(self._dues[due_id])

        payments = [self._payments[payment_id] for payment_id, advance in self._advances.items() if advance]
        payments.sort(key=lambda payment: payment.rank)
        for payment in payments:
            self._take_back_shortfall(payment)
        for payment in payments:
            self._pass_on_freed_money(payment)
        for payment in payments:
            self._pay_open_dues(payment)

    def compute_position(self, payment: AdvanceSource) -> Position:
        advance = ZERO
        for other in self._payments.values():
            if other.due_ids & payment.due_ids and not other.is_reserved(payment.paid_on):
                advance += self._advances[other.id]

        paid = {due_id: sum(parts.values(), ZERO) for due_id, parts in self._paid.items()}
        held = {due.id: due.compute_held(payment.paid_on) for due in self._dues.values()}
        return Position(paid, held, advance)

    def _release_excess(self, due: DueTimeline) -> None:
        """Turn into advances what a due has beyond its amount, latest payment first."""
        paid = self._paid[due.id]
        for payment_id, amount in paid.items():
            # A reversal names the dues that its payment paid when it was entered, which may since be corrected.
            self._move_to_due(payment_id, due.id, max(-amount, ZERO))

        payments = [self._payments[payment_id] for payment_id in paid]
        payments.sort(key=lambda payment: (payment.is_reserved(self._day), payment.paid_on, payment.id))
        for payment in reversed(payments):
            excess = max(-self._compute_balance(due), ZERO)
            self._move_to_due(payment.id, due.id, -min(excess, paid[payment.id]))

    def _take_back_shortfall(self, payment: AdvanceSource) -> None:
        """Reopen the dues that a payment pays, its own season last, if more has left its advance than was there."""
        latest_first = reversed(self._list_dues(payment))
        for due in sorted(latest_first, key=lambda due: due.year == payment.season_year):
            shortfall = max(-self._advances[payment.id], ZERO)
            self._move_to_due(payment.id, due.id, -min(shortfall, self._paid[due.id][payment.id]))

    def _pass_on_freed_money(self, payment: AdvanceSource) -> None:
        """Give what some dues no longer take of a payment to the others that it paid. Credit kept on its day stays."""
        shares = {} if payment.has_typed_shares else payment.sum_shares(self._day)
        freed = sum((share - self._paid[due_id].get(payment.id, ZERO) for due_id, share in shares.items()), ZERO)
        for due in self._list_dues(payment):
            part = min(freed, self._advances[payment.id], self._compute_uncovered(due))
            if part > 0 and due.id in shares and payment.may_pay(due, self._day):
                self._move_to_due(payment.id, due.id, part)
                freed -= part

    def _pay_open_dues(self, payment: AdvanceSource) -> None:
        for due in sorted(self._list_dues(payment), key=lambda due: due.year != payment.ordered_year):
            part = min(self._advances[payment.id], self._compute_uncovered(due))
            if due.id in payment.limits:
                part = min(part, payment.limits[due.id] - self._paid[due.id][payment.id])
            if part > 0 and payment.may_pay(due, self._day):
                self._move_to_due(payment.id, due.id, part)

    def _list_dues(self, payment: AdvanceSource) -> list[DueTimeline]:
        dues = (self._dues[due_id] for due_id in (*payment.due_ids, *payment.limits))
        return sorted(dues, key=lambda due: (due.year, due.called_on, due.id))

    def _compute_balance(self, due: DueTimeline) -> Decimal:
        return due.compute_amount(self._day) - sum(self._paid[due.id].values(), ZERO)

    def _compute_uncovered(self, due: DueTimeline) -> Decimal:
        return self._compute_balance(due) - due.compute_held(self._day, with_lent=False)

    def _move_to_due(self, payment_id: int, due_id: int, amount: Decimal) -> None:
        """Move an amount from a payment's advance to a due, or back if it is negative."""
        if amount:
            self._advances[payment_id] -= amount
            self._paid[due_id][payment_id] += amount
            self.moves.append(MoneyMove(self._day, payment_id, due_id, amount))
