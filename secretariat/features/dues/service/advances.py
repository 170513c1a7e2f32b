"""Let members' advances pay their open dues on the first day that both existed (decision 035)."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.queries.advances import load_advance_history
from secretariat.features.dues.queries.held_surpluses import load_held_surpluses
from secretariat.features.dues.rules.advances import DailyMoves, plan_automatic_moves, sum_daily_moves
from secretariat.features.dues.text.payment_phrases import format_held_surpluses
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Reallocation, Split
from secretariat.features.ledger.mutations import add_transaction, delete_transaction
from secretariat.features.ledger.rules.kinds import ZERO


def redo_allocations(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Redo in date order, outside the locked period, the automatic allocations of some members.

    Only the days that differ are written. A commit hook calls this for every action that needs it.
    """
    if not party_ids:
        return
    open_on = load_first_unlocked_date(unit.session)
    history = load_advance_history(unit.session, party_ids, open_on, load_today(unit))
    stored = sum_daily_moves(history.automatic)
    planned = plan_automatic_moves(history.dues, history.payments, history.fixed, open_on)

    for key in sorted(stored.keys() | planned.keys()):
        if stored.get(key) != planned.get(key):
            day, payment_id = key
            _replace_moves(unit, day, payment_id, planned.get(key, {}))

    if used := _sum_newly_used(stored, planned):
        amount = format_money(used, load_currency(unit.session))
        unit.notices.append(_("An advance of {amount} went to unpaid dues.", amount=amount))


def warn_of_held_surpluses(unit: WriteUnit) -> None:
    """Tell the user of the surplus that an action leaves on held cheques. No advance shows it before their deposit."""
    changed_ids = set(unit.list_changed_ids(Split))
    surpluses = [surplus for id_, surplus in load_held_surpluses(unit.session).items() if id_ in changed_ids]
    if surpluses:
        unit.notices.append(format_held_surpluses(surpluses, load_currency(unit.session).code))


def _replace_moves(unit: WriteUnit, day: date, payment_id: int, parts: Mapping[int, Decimal]) -> None:
    former = select(Reallocation).filter_by(payment_id=payment_id, booked_on=day, is_automatic=True)
    for reallocation in unit.session.scalars(former).all():
        delete_transaction(unit, reallocation)

    if parts:
        splits = [SplitDraft(amount, due_id) for due_id, amount in parts.items()]
        reallocation = Reallocation(payment_id=payment_id, paid_on=day, amount=ZERO, is_automatic=True)
        add_transaction(unit, reallocation, [SplitDraft(-sum(parts.values(), ZERO)), *splits])


def _sum_newly_used(stored: DailyMoves, planned: DailyMoves) -> Decimal:
    gains = defaultdict[int, Decimal](Decimal)
    for moves, sign in ((stored, -1), (planned, 1)):
        for parts in moves.values():
            for due_id, amount in parts.items():
                gains[due_id] += sign * amount
    return sum((gain for gain in gains.values() if gain > 0), ZERO)
