"""Find the changes still to be declared to the prefecture, and their deadline (AG-38)."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.routes import CommitteesRoute, MeetingRoute, MeetingStep
from secretariat.features.association.rules import Territory
from secretariat.features.committees.rows import DeclarationRow
from secretariat.features.committees.rules.mandate_terms_and_deadlines import compute_declaration_deadline
from secretariat.features.dashboard.todos import DashboardContext, PendingDeclaration, TodoItem, Urgency
from secretariat.features.meetings.rules import LOCKED_MINUTES

_URGENT = timedelta(days=14)
_MAX_OVERDUE = timedelta(days=92)  # after this, assume the change was declared outside the program


def find_pending_declaration(
    declarations: Iterable[DeclarationRow], amended_on: Iterable[date], territory: Territory, today: date
) -> PendingDeclaration | None:
    """Return the oldest undeclared change of officers or statutes, or None.

    A declaration also covers all earlier changes.
    """
    rows, amended = tuple(declarations), set(amended_on)
    declared_until = max((row.changed_on for row in rows if row.declared_on is not None), default=date.min)
    officer_change_dates = {row.changed_on for row in rows}
    for day in sorted(officer_change_dates | amended):
        deadline = compute_declaration_deadline(day, territory)
        if declared_until < day <= today <= deadline.rolled + _MAX_OVERDUE:
            return PendingDeclaration(
                changed_on=day,
                due_on=deadline.target,
                is_late=deadline.rolled < today,
                has_officers=day in officer_change_dates,
                has_statutes=day in amended,
            )
    return None


def iter_prefecture_todos(context: DashboardContext) -> Iterable[TodoItem]:
    """Yield the to-do item for a pending declaration; it opens the meeting's minutes, or else the committees."""
    if (due := context.to_declare) is None:
        return
    same_day_meetings = (row for row in context.meetings if row.held_on == due.changed_on)
    meeting = next((row for row in same_day_meetings if due.has_statutes or row.minutes_state in LOCKED_MINUTES), None)
    change_text = _("New statutes") if not due.has_officers else _("Change of officers")
    change_text = _("New statutes and change of officers") if due.has_officers and due.has_statutes else change_text
    day = locale_formatting.format_short_day_month(due.due_on, context.today)
    yield TodoItem(
        key="prefecture",
        urgency=Urgency.URGENT if due.due_on - context.today <= _URGENT else Urgency.WEEK,
        icon="bank",
        tone="bad" if due.is_late else "warn",
        title=_("Declare to the prefecture"),
        detail=_("{what} of {date}", what=change_text, date=locale_formatting.format_date(due.changed_on)),
        when=_("since {day}", day=day) if due.is_late else _("by {date}", date=day),
        is_late=due.is_late,
        verb=_("Prepare"),
        route=CommitteesRoute() if meeting is None else MeetingRoute(meeting.id, MeetingStep.MINUTES),
    )
