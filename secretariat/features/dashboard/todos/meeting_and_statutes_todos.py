"""Build the dashboard items for meeting deadlines, late decisions and the statutes questionnaire."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import DecisionsRoute, MeetingRoute, StatutesRoute
from secretariat.features.dashboard.todos import DashboardContext, TodoItem, Urgency
from secretariat.features.dashboard.todos.upcoming_dates import join_details
from secretariat.features.meetings.planning.rows import MeetingPlan
from secretariat.features.meetings.planning.rules import DeadlineStatus, MeetingDeadline, PlanningStep
from secretariat.features.meetings.planning.text import format_deadline_rule, format_deadline_status
from secretariat.features.meetings.statutes.rules.questions import QUESTIONS
from secretariat.features.meetings.statutes.text import format_unanswered_count

_AHEAD_DAYS = 7
_SOON_DAYS = 2


def iter_preparation_todos(context: DashboardContext) -> Iterable[TodoItem]:
    """Yield to-do items for meeting deadlines that are missed or within a week, and for late decisions.

    Sending the convocations has its own item.
    """
    for plan in context.plans:
        for deadline in plan.deadlines:
            if deadline.step in _ICON_AND_TITLE_BY_STEP and not deadline.is_advisory and _is_due(deadline):
                yield _build_deadline_todo(plan, deadline)
    if context.late_decisions:
        first = context.late_decisions[0]
        yield TodoItem(
            key="decisions",
            urgency=Urgency.URGENT,
            icon="clock",
            tone="bad",
            title=ngettext("{count} decision is late", "{count} decisions are late", len(context.late_decisions)),
            detail=join_details(first.text.split("\n")[0], first.responsible),
            when=_("since {day}", day=locale_formatting.format_short_day_month(first.due_on, context.today))
            if first.due_on
            else "",
            is_late=True,
            verb=_("Follow up"),
            route=DecisionsRoute(only_late=True),
        )


def _is_due(deadline: MeetingDeadline) -> bool:
    if deadline.status is DeadlineStatus.COMING:
        return deadline.days_left <= _AHEAD_DAYS
    return deadline.status in (DeadlineStatus.LATE, DeadlineStatus.TODAY)


_ICON_AND_TITLE_BY_STEP = {
    PlanningStep.DOCUMENTS: ("file", lambda title: _("Complete the documents: {title}", title=title)),
    PlanningStep.CANDIDACIES: ("usercheck", lambda title: _("Close the candidacies: {title}", title=title)),
    PlanningStep.PROXIES: ("sign", lambda title: _("Collect the proxies: {title}", title=title)),
}


def _build_deadline_todo(plan: MeetingPlan, deadline: MeetingDeadline) -> TodoItem:
    icon, title = _ICON_AND_TITLE_BY_STEP[deadline.step]
    is_late = deadline.status is DeadlineStatus.LATE
    is_soon = is_late or deadline.days_left <= _SOON_DAYS
    counts = {PlanningStep.CANDIDACIES: plan.candidate_count, PlanningStep.PROXIES: plan.proxy_count}
    count = counts.get(deadline.step)
    received = ngettext("{count} received", "{count} received", count) if count is not None else ""
    return TodoItem(
        key=f"{deadline.step.value}:{plan.meeting_id}",
        urgency=Urgency.URGENT if is_late else Urgency.TODAY if is_soon else Urgency.WEEK,
        icon=icon,
        tone="bad" if is_late else "warn",
        title=title(plan.title),
        detail=join_details(received, format_deadline_rule(deadline, plan.held_on)),
        when=format_deadline_status(deadline),
        is_late=is_late,
        verb=_("Open"),
        route=MeetingRoute(plan.meeting_id),
    )


def iter_statutes_todos(context: DashboardContext) -> Iterable[TodoItem]:
    """Yield a to-do item while questions about the statutes are unanswered."""
    if context.open_questions:
        is_begun = context.open_questions < len(QUESTIONS)
        yield TodoItem(
            key="statutes",
            urgency=Urgency.WEEK,
            icon="vote",
            tone="info",
            title=_("Say what your statutes provide"),
            detail=format_unanswered_count(context.open_questions) + " " + _("Until then, the law applies."),
            verb=_("Resume") if is_begun else _("Answer"),
            route=StatutesRoute(),
        )
