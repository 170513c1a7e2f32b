"""Work out which dues the surplus of held cheques covers until their deposit.

See docs/design/money.md#sharing-payments.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from secretariat.features.dues.rules.advances import (
    AdvanceSource,
    DueTimeline,
    HeldCover,
    MoneyMove,
    plan_automatic_moves,
)
from secretariat.features.ledger.rules.kinds import ZERO


def plan_surplus_covers(
    dues: Mapping[int, DueTimeline],
    payments: Mapping[int, AdvanceSource],
    fixed: Sequence[MoneyMove],
    *,
    automatic: Sequence[MoneyMove],
    open_on: date,
    today: date,
) -> dict[int, dict[int, Decimal]]:
    """Return, by cheque id then due id, what the surpluses must cover besides what they do; negative for less.

    What they lent is first taken back. They return to the dues that their cheques were handed in for, ahead of any
    advance that the stored ``automatic`` moves have not used there. Then they cover what money received leaves unpaid.
    """
    surpluses = {payment.id: payment.held_surplus for payment in payments.values()}
    changes = defaultdict[int, dict[int, Decimal]](dict)
    own_dues = {}
    for due in dues.values():
        lent = [cover for cover in due.covers if cover.is_lent]
        own_dues[due.id] = replace(due, covers=[cover for cover in due.covers if not cover.is_lent])
        for cover in lent:
            surpluses[cover.payment_id] += cover.amount
            changes[cover.payment_id][due.id] = -cover.amount

    cheques = [payment for payment in payments.values() if surpluses[payment.id] > 0]
    if not cheques:
        return {}

    def cover_due(cheque: AdvanceSource, due: DueTimeline, unpaid: Decimal) -> Decimal:
        part = min(surpluses[cheque.id], unpaid)
        if part <= 0 or not cheque.may_pay(due, today):
            return ZERO
        surpluses[cheque.id] -= part
        changes[cheque.id][due.id] = changes[cheque.id].get(due.id, ZERO) + part
        return part

    cheques.sort(key=lambda cheque: cheque.rank)
    moves = [*fixed, *automatic]
    for cheque in cheques:
        for due in _list_intended_dues(cheque, own_dues, payments.values(), moves):
            reopened = due.compute_balance(today, moves) - due.compute_held(today)
            if part := cover_due(cheque, due, reopened):
                due.covers.append(HeldCover(cheque.id, cheque.paid_on, date.max, part))

    unpaid = _compute_unpaid(own_dues, payments, fixed, open_on=open_on, today=today)
    for cheque in cheques:
        for due in _list_coverable_dues(cheque, own_dues, payments.values(), fixed):
            unpaid[due.id] -= cover_due(cheque, due, unpaid[due.id])

    return {cheque_id: parts for cheque_id, parts in changes.items() if any(parts.values())}


def _compute_unpaid(
    dues: Mapping[int, DueTimeline],
    payments: Mapping[int, AdvanceSource],
    fixed: Sequence[MoneyMove],
    *,
    open_on: date,
    today: date,
) -> dict[int, Decimal]:
    """Return by due id what payments, advances and held cheques leave to pay."""
    unpaid = {due.id: due.compute_amount(today) - due.compute_held(today) for due in dues.values()}
    for move in fixed:
        if move.due_id is not None:
            unpaid[move.due_id] -= move.amount

    for parts in plan_automatic_moves(dues, payments, fixed, open_on).values():
        for due_id, amount in parts.items():
            unpaid[due_id] -= amount
    return unpaid


def _list_intended_dues(
    cheque: AdvanceSource,
    dues: Mapping[int, DueTimeline],
    payments: Iterable[AdvanceSource],
    moves: Sequence[MoneyMove],
) -> list[DueTimeline]:
    """List the dues that a cheque was handed in for: open on its day, and paid by it or of the season that it names."""
    paid_ids = _find_jointly_paid_ids(cheque, dues, payments, moves)

    intended = []
    for due in dues.values():
        is_named = due.id in cheque.due_ids and due.year == cheque.season_year
        was_open = due.exists_on <= cheque.paid_on and due.compute_balance(cheque.paid_on, moves) > 0
        if was_open and (is_named or due.id in paid_ids):
            intended.append(due)
    return sorted(intended, key=lambda due: (due.year, due.called_on, due.id))


def _list_coverable_dues(
    cheque: AdvanceSource,
    dues: Mapping[int, DueTimeline],
    payments: Iterable[AdvanceSource],
    fixed: Iterable[MoneyMove],
) -> list[DueTimeline]:
    """List the dues that a cheque and those handed in with it pay, whoever owes them, then its member's other dues."""
    paid_ids = _find_jointly_paid_ids(cheque, dues, payments, fixed)
    coverable = [due for due in dues.values() if due.id in paid_ids or due.id in cheque.due_ids]
    return sorted(coverable, key=lambda due: (due.id not in paid_ids, due.year, due.called_on, due.id))


def _find_jointly_paid_ids(
    cheque: AdvanceSource,
    dues: Mapping[int, DueTimeline],
    payments: Iterable[AdvanceSource],
    moves: Iterable[MoneyMove],
) -> set[int]:
    """Return the ids of the dues that a cheque and those handed in with it pay or cover."""
    joint_ids = {other.id for other in payments if (other.paid_on, other.due_ids) == (cheque.paid_on, cheque.due_ids)}
    paid_ids = {move.due_id for move in moves if move.due_id is not None and move.payment_id in joint_ids}
    paid_ids |= {due.id for due in dues.values() for cover in due.covers if cover.payment_id in joint_ids}
    return paid_ids & cheque.due_ids if cheque.has_typed_shares else paid_ids
