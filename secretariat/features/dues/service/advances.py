"""Let members' advances pay their open dues on the first day that both existed.

See docs/design/money.md#sharing-payments.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_first_few_names, format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.advances import AdvanceHistory, load_advance_history, load_advance_holder_ids
from secretariat.features.dues.queries.held_surpluses import load_held_surpluses
from secretariat.features.dues.rules.advances import DailyMoves, plan_automatic_moves, sum_daily_moves
from secretariat.features.dues.rules.held_surpluses import plan_surplus_covers
from secretariat.features.dues.text.payment_phrases import format_held_surpluses
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment, Reallocation, ReceivableAdjustment, Split
from secretariat.features.ledger.mutations import add_transaction, delete_transaction
from secretariat.features.ledger.queries.allocations import load_allocations, load_held_amounts
from secretariat.features.ledger.queries.conditions import is_held
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.reallocations import move_amounts, reallocate
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party


def redo_allocations(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Redo in date order, outside the locked period, the automatic allocations of some members.

    Only the days that differ are written. A commit step calls this for every action that needs it.
    """
    if not party_ids:
        return
    open_on = load_first_unlocked_date(unit.session)
    history = load_advance_history(unit.session, party_ids, open_on, load_today(unit))
    if _use_held_surpluses(unit, history, open_on):
        history = load_advance_history(unit.session, party_ids, open_on, load_today(unit))

    stored = sum_daily_moves(history.automatic)
    planned = plan_automatic_moves(history.dues, history.payments, history.fixed, open_on)

    for key in sorted(stored.keys() | planned.keys()):
        if stored.get(key) != planned.get(key):
            day, payment_id = key
            _replace_moves(unit, day, payment_id, planned.get(key, {}))

    if used := _sum_newly_used(stored, planned, unit.list_changed_ids(Payment)):
        names = select(Party.name).where(Party.id.in_(select(Due.party_id).where(Due.id.in_(used))))
        notice = _(
            "An advance of {amount} goes to the dues of {names}.",
            amount=format_money(sum(used.values(), ZERO), load_currency(unit.session)),
            names=format_first_few_names(unit.session.scalars(names.order_by(Party.sort_key)).all()),
        )
        unit.notices.append(notice)


def cover_with_held_surpluses(unit: WriteUnit, due_ids: Collection[int]) -> None:
    """Let the surplus of held cheques return to dues that were just raised, before an advance is spent on them."""
    party_ids = load_advance_holder_ids(unit.session, due_ids, ())
    if party_ids:
        open_on = load_first_unlocked_date(unit.session)
        _use_held_surpluses(unit, load_advance_history(unit.session, party_ids, open_on, load_today(unit)), open_on)


def release_held_excess(unit: WriteUnit) -> None:
    """Turn into a surplus what held cheques have beyond the dues that an action lowered, latest cheque first."""
    lines = unit.load_existing(ReceivableAdjustment, unit.list_changed_ids(ReceivableAdjustment))
    lowered_ids = {line.receivable_id for line in lines if line.amount < 0}
    if not lowered_ids:
        return

    is_for_due = Split.receivable_id.in_(select(Due.id))
    for due_id, held in load_held_amounts(unit.session, is_for_due).items():
        if due_id not in lowered_ids:
            continue

        amount, paid = load_amount_and_paid(unit.session, due_id)
        excess = paid + held - amount
        for cheque in reversed(load_allocations(unit.session, Split.receivable_id == due_id, is_held())):
            if (part := min(cheque.amount, excess)) > 0:
                reallocate(unit, cheque, {due_id: cheque.amount - part}, load_today(unit))
                excess -= part


def take_back_lent_surpluses(unit: WriteUnit, cheques: Collection[Payment]) -> None:
    """Take back what cheques about to be deposited lent to other dues, which their advance will pay in date order."""
    held_ids = {cheque.id for cheque in cheques if cheque.booked_on is None}
    party_ids = load_advance_holder_ids(unit.session, (), held_ids)
    if not party_ids:
        return

    today = load_today(unit)
    history = load_advance_history(unit.session, party_ids, load_first_unlocked_date(unit.session), today)
    for due in history.dues.values():
        for cover in due.covers:
            if cover.is_lent and cover.payment_id in held_ids:
                moves = [SplitDraft(-cover.amount, due.id), SplitDraft(cover.amount)]
                move_amounts(unit, cover.payment_id, moves, today)


def warn_of_held_surpluses(unit: WriteUnit) -> None:
    """Tell the user of the surplus that an action leaves on held cheques. No advance shows it before their deposit."""
    changed_ids = set(unit.list_changed_ids(Split))
    surpluses = [surplus for id_, surplus in load_held_surpluses(unit.session).items() if id_ in changed_ids]
    if not surpluses:
        return

    notice = format_held_surpluses(surpluses, load_currency(unit.session).code)
    if notice not in unit.notices:  # advances are also used before a question about them
        unit.notices.append(notice)


def _use_held_surpluses(unit: WriteUnit, history: AdvanceHistory, open_on: date) -> bool:
    """Let the surplus of held cheques cover open dues, and return whether a cheque changed."""
    today = load_today(unit)
    changes = plan_surplus_covers(
        history.dues, history.payments, history.fixed, automatic=history.automatic, open_on=open_on, today=today
    )

    covered = ZERO
    for cheque_id, parts in changes.items():
        from_surplus = SplitDraft(-sum(parts.values(), ZERO))
        to_dues = [SplitDraft(amount, due_id) for due_id, amount in parts.items()]
        move_amounts(unit, cheque_id, [from_surplus, *to_dues], today)
        covered += sum((amount for amount in parts.values() if amount > 0), ZERO)

    if covered:
        amount_text = format_money(covered, load_currency(unit.session))
        unit.notices.append(_("The cheques kept for later cover another {amount} of dues.", amount=amount_text))
    return bool(changes)


def _replace_moves(unit: WriteUnit, day: date, payment_id: int, parts: Mapping[int, Decimal]) -> None:
    former = select(Reallocation).filter_by(payment_id=payment_id, booked_on=day, is_automatic=True)
    for reallocation in unit.session.scalars(former).all():
        delete_transaction(unit, reallocation)

    if parts:
        splits = [SplitDraft(amount, due_id) for due_id, amount in parts.items()]
        reallocation = Reallocation(payment_id=payment_id, paid_on=day, amount=ZERO, is_automatic=True)
        add_transaction(unit, reallocation, [SplitDraft(-sum(parts.values(), ZERO)), *splits])


def _sum_newly_used(stored: DailyMoves, planned: DailyMoves, edited_ids: Collection[int]) -> dict[int, Decimal]:
    """Sum by due id what the planned moves pay beyond the stored ones.

    An excess that one of the payments ``edited_ids`` no longer gives back has vanished, and pays nothing.
    """
    gains = defaultdict[int, Decimal](Decimal)
    for moves, sign in ((stored, -1), (planned, 1)):
        for (_day, payment_id), parts in moves.items():
            for due_id, amount in parts.items():
                if amount > 0 or payment_id not in edited_ids:
                    gains[due_id] += sign * amount
    return {due_id: gain for due_id, gain in gains.items() if gain > 0}
