"""Give the home page the terms to renew."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import TYPE_CHECKING

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_short_day_month, join_details
from secretariat.core.routes import CommitteesRoute
from secretariat.features.committees import FEATURE
from secretariat.features.committees.queries.mandates import find_next_assembly_date, load_mandate_rows
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.terms import select_last_known
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem, Urgency

if TYPE_CHECKING:
    from secretariat.application import Application


@TODO_ITEMS.implement(FEATURE, order=54)
def _iter_renewal_todos(app: Application, now: datetime) -> Iterator[TodoItem]:
    today = now.date()
    mandates = select_last_known(app.store.query(load_mandate_rows, today), today)
    overdue = [mandate for mandate in mandates if mandate.awaits_renewal and (mandate.planned_end_on or today) < today]
    if not overdue:
        return

    since = min(mandate.planned_end_on or today for mandate in overdue)
    count = len({mandate.person_id for mandate in overdue})
    is_board = any(mandate.committee_kind is CommitteeKind.BOARD for mandate in overdue)
    has_board = any(mandate.committee_kind is CommitteeKind.BOARD for mandate in mandates)

    assembly_on = app.store.query(find_next_assembly_date, today)
    if has_board and not is_board:
        assembly = ""  # The board may elect its bureau without an assembly.
    elif assembly_on is None:
        assembly = _("no general assembly is planned")
    else:
        assembly = _("general assembly on {date}", date=format_date(assembly_on))

    yield TodoItem(
        key="overdue terms",
        urgency=Urgency.UPCOMING,
        icon="people",
        tone="info" if assembly_on else "warn",
        title=_("Renew the board") if is_board else _("Renew the executive committee"),
        detail=join_details(ngettext("{count} term has run out", "{count} terms have run out", count), assembly),
        when=_("since {day}", day=format_short_day_month(since, today)),
        is_late=assembly_on is None,
        verb=_("See"),
        route=CommitteesRoute(),
    )
