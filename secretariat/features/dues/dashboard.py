"""Register the to-do items that dues give to the home page."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money, join_details
from secretariat.features.dues import FEATURE
from secretariat.features.dues.campaign_todos import iter_newcomer_call_todos
from secretariat.features.dues.cheque_todos import iter_cheque_todos
from secretariat.features.dues.debt_todos import iter_debt_todos, iter_other_debt_todos
from secretariat.features.dues.queries.debts_by_member import load_debts_detail
from secretariat.features.dues.queries.deposits import find_unmatched_deposit_date, load_undeposited_cheques
from secretariat.features.dues.queries.shared_payments import load_stranded_advances
from secretariat.features.dues.routes import StrandedAdvanceRoute
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    TodoItem,
    Urgency,
)

if TYPE_CHECKING:
    from secretariat.application import Application


@TODO_ITEMS.implement(FEATURE, order=20)
def _load_debt_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    debts = app.store.query(load_debts_detail, now.date(), only_late=True)
    return (*iter_debt_todos(debts), *iter_other_debt_todos(debts, has_list=app.member_kind.has_organisations))


@TODO_ITEMS.implement(FEATURE, order=22)
def _load_newcomer_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_newcomer_call_todos(app, now.date())


@TODO_ITEMS.implement(FEATURE, order=23)
def _load_cheque_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    with app.store.read() as unit:
        waiting = load_undeposited_cheques(unit.session, now.date())
        deposit_on = find_unmatched_deposit_date(unit.session, waiting.since)
    return iter_cheque_todos(waiting, deposit_on, now.date())


@TODO_ITEMS.implement(FEATURE, order=22)
def _load_advance_todos(app: Application, _now: datetime) -> Iterable[TodoItem]:
    return [
        TodoItem(
            key=f"advance:{advance.payment_id}",
            urgency=Urgency.TODAY,
            icon="euro",
            tone="warn",
            title=_(
                "{amount} of credit can pay the dues of {names}",
                amount=format_money(advance.amount, advance.currency),
                names=format_list(advance.debtors),
            ),
            detail=join_details(advance.number, advance.name),
            verb=_("Correct"),
            route=StrandedAdvanceRoute(advance.payment_id),
        )
        for advance in app.store.query(load_stranded_advances)
    ]
