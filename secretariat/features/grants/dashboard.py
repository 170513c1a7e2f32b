"""Give the home page the grant deadlines within 60 days.

A financial report turns red 30 days before its deadline, any other step in its last week.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.grants import FEATURE
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.queries.grants import load_grant_deadlines
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.rows import GrantDeadline
from secretariat.features.grants.rules import DOSSIER_STEPS, NEAR_DAYS, GrantStepKind
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem, Urgency

_URGENT_DAYS = 7


def iter_grant_todos(deadlines: Iterable[GrantDeadline], today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for each grant deadline. The funder's steps appear only once late."""
    for deadline in deadlines:
        row = deadline.grant
        is_association_step = deadline.kind in (*DOSSIER_STEPS, GrantStepKind.CONVENTION)
        if not is_association_step and deadline.days_left >= 0:
            continue

        red_days = NEAR_DAYS if deadline.kind is GrantStepKind.REPORT else _URGENT_DAYS
        is_red = is_association_step and deadline.days_left <= red_days
        yield TodoItem(
            key=f"subsidy:{row.id}:{deadline.kind}:{deadline.due_on}",
            icon="folder",
            urgency=Urgency.URGENT if is_association_step and deadline.days_left <= _URGENT_DAYS else Urgency.WEEK,
            tone="bad" if is_red else "warn",
            title=grants_text.format_deadline_task(deadline),
            detail=grants_text.format_grant_subtitle(row),
            when=grants_text.format_grant_deadline(deadline.due_on, today),
            is_late=is_red,
            verb=_("Open"),
            route=GrantsRoute(row.id),
        )


@TODO_ITEMS.implement(FEATURE, order=25)
def _load_grant_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    with app.store.read() as unit:  # the service would also import the annual report
        return iter_grant_todos(load_grant_deadlines(unit.session, now.date()), now.date())
