"""The dates of subsidies: from 60 days ahead; a financial account is red from 30, any other date in its last week."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.base.i18n import _
from secretariat.directory.agenda import Desk, Facts, TodayLine, Urgency
from secretariat.directory.places import Subsidies
from secretariat.subsidies import phrases
from secretariat.subsidies.rules import NEAR_DAYS, SENT, StepKind

_LAST_DAYS = 7


def subsidy_lines(facts: Facts) -> Iterable[TodayLine]:
    """What the funder is to do stands here only once it is late."""
    for due in facts.subsidies:
        row, is_ours = due.subsidy, due.kind in (*SENT, StepKind.CONVENTION)
        if not is_ours and due.days_left >= 0:
            continue
        is_red = is_ours and due.days_left <= (NEAR_DAYS if due.kind is StepKind.REPORT else _LAST_DAYS)
        yield TodayLine(
            key=f"subsidy:{row.id}:{due.kind}:{due.due_on}",
            desk=Desk.TREASURER,
            icon="folder",
            urgency=Urgency.URGENT if is_ours and due.days_left <= _LAST_DAYS else Urgency.WEEK,
            tone="bad" if is_red else "warn",
            title=phrases.to_do(due),
            detail=phrases.second_line(row),
            when=phrases.until_text(due.due_on, facts.today),
            is_late=is_red,
            verb=_("Open"),
            place=Subsidies(row.id),
        )
