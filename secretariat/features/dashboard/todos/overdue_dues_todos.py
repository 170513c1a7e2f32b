"""Build the dashboard items for overdue dues, from the same data as « À encaisser »."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_day_month
from secretariat.core.routes import LateDuesRoute, Route, SendFormalNoticeRoute, SendRemindersRoute
from secretariat.features.dashboard.todos import DashboardContext, TodoItem, TodoOwner, Urgency
from secretariat.features.dashboard.todos.upcoming_dates import join_details
from secretariat.features.dues.rows.debt_collection import DebtRow, DebtsDetail
from secretariat.features.dues.rules import ZERO


def iter_debt_todos(context: DashboardContext) -> Iterable[TodoItem]:
    """Yield to-do items for today's reminders and formal notices, or else one that counts late members."""
    if (debts := context.debts) is None:
        return
    to_remind, to_warn = (debts.list_debtors_to_remind(is_notice=is_notice) for is_notice in (False, True))
    if to_remind:
        title = ngettext("{count} late member to remind", "{count} late members to remind", len(to_remind))
        yield _build_letters_todo("late", title, to_remind, debts, pgettext("dues", "Remind"), SendRemindersRoute())
    if to_warn:
        title = ngettext("{count} formal notice to send", "{count} formal notices to send", len(to_warn))
        yield _build_letters_todo("notice", title, to_warn, debts, _("Write"), SendFormalNoticeRoute())
    if not (to_remind or to_warn) and (late := [row for row in debts.rows if row.late]):
        coming = (
            _("Next reminder from {day}", day=format_short_day_month(debts.next_on, debts.on)) if debts.next_on else ""
        )
        yield TodoItem(
            key="late",
            urgency=Urgency.WEEK,
            owner=TodoOwner.TREASURER,
            icon="clock",
            tone="neutral",
            title=ngettext(
                "{count} late member, no reminder today", "{count} late members, no reminder today", len(late)
            ),
            detail=join_details(_format_overdue_total(late, debts), coming),
            verb=_("See"),
            route=LateDuesRoute(),
        )


def _build_letters_todo(
    key: str, title: str, rows: Sequence[DebtRow], debts: DebtsDetail, verb: str, route: Route
) -> TodoItem:
    years = sorted({due.label for row in rows for due in row.dues if due.overdue})
    return TodoItem(
        key=key,
        urgency=Urgency.URGENT,
        owner=TodoOwner.TREASURER,
        icon="alert",
        tone="bad",
        title=title,
        detail=join_details(_format_overdue_total(rows, debts), ", ".join(years)),
        is_late=True,
        verb=verb,
        route=route,
        when=_("since {day}", day=format_short_day_month(min(row.since for row in rows), debts.on)),
    )


def _format_overdue_total(rows: Iterable[DebtRow], debts: DebtsDetail) -> str:
    return _("{amount} late", amount=format_money(sum((row.late for row in rows), ZERO), debts.currency))
