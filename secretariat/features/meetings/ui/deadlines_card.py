"""Show the deadlines before a meeting in a card."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_weekday, join_details
from secretariat.core.tones import OptionalTone
from secretariat.features.meetings.planning.rows import MeetingPlan
from secretariat.features.meetings.planning.rules.deadlines import DeadlineStatus, MeetingDeadline, PlanningStep
from secretariat.features.meetings.planning.text import (
    explain_deadline,
    format_deadline_name,
    format_deadline_rule,
    format_deadline_status,
    format_late_warning,
)
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel, SectionTitle

SOON_DAYS = 3  # a deadline this close is shown as a warning

_DEADLINE_STYLES = {
    DeadlineStatus.DONE: ("checkcircle", "ok"),
    DeadlineStatus.LATE: ("alert", "bad"),
    DeadlineStatus.TODAY: ("alert", "warn"),
    DeadlineStatus.COMING: ("clock", "text2"),
    DeadlineStatus.CLOSED: ("checkcircle", "text2"),
}


class MeetingDeadlinesCard(CardPanel):
    """List the deadlines before a meeting, one per row, with a link to export them to a calendar."""

    calendar_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=6, parent=parent)
        self.add(
            SectionTitle(
                _("Deadlines"),
                link=_("Add to my calendar"),
                on_link=self.calendar_requested.emit,
                icon="calendar",
                role="sub",
            )
        )

        self._holder = QWidget()
        self._grid = QGridLayout(self._holder)
        set_layout_spacing(self._grid, spacing=6)
        self._grid.setHorizontalSpacing(12)
        self._grid.setColumnStretch(1, 1)
        self.add(self._holder)

    def show_plan(self, plan: MeetingPlan | None) -> None:
        """Show the deadlines of a meeting plan, or hide the card if ``plan`` is None."""
        clear_layout(self._grid)
        self.setVisible(plan is not None)
        if plan is None:
            return

        for index, deadline in enumerate(plan.deadlines):
            icon, tone = _get_deadline_style(deadline)
            top = Qt.AlignmentFlag.AlignTop
            self._grid.addWidget(ThemedIcon(icon, tone, 16), index, 0, top)
            self._grid.addWidget(_build_description_cell(deadline, plan), index, 1, top)
            self._grid.addWidget(_build_date_cell(deadline), index, 2, top)


def _get_deadline_style(deadline: MeetingDeadline) -> tuple[str, str]:
    """Return the icon of a deadline and its colour token."""
    icon, tone = _DEADLINE_STYLES[deadline.status]
    if deadline.is_advisory and deadline.status is DeadlineStatus.DONE:
        safety_days = 1 if deadline.is_cautious else 0
        is_short = deadline.step is PlanningStep.SENDING and deadline.notice_given + safety_days < deadline.days
        return ("alert", "warn") if is_short else (icon, "text2")
    if deadline.is_advisory and deadline.status is DeadlineStatus.LATE:
        return "clock", "text2"

    if deadline.status is DeadlineStatus.COMING and deadline.days_left <= SOON_DAYS:
        return "clock", "warn"
    if deadline.status is DeadlineStatus.DONE and deadline.breaks_rule:
        return "alert", "warn"
    return icon, tone


def _get_text_tone(deadline: MeetingDeadline) -> OptionalTone:
    return "bad" if deadline.status is DeadlineStatus.LATE and not deadline.is_advisory else ""


def _build_description_cell(deadline: MeetingDeadline, plan: MeetingPlan) -> QWidget:
    tone = _get_text_tone(deadline)
    texts = column(label(format_deadline_name(deadline), "medium", tone=tone, wrap=True), spacing=0)
    count = _format_count(deadline, plan)
    explanation = join_details(format_deadline_rule(deadline, plan.held_on), count)
    warning = format_late_warning(deadline)
    if explanation:
        texts.addWidget(label(explanation, "small", wrap=True))
    if warning:
        texts.addWidget(label(warning, "small", tone=tone, wrap=True))

    holder = wrap_layout(texts)
    holder.setToolTip("\n".join(explain_deadline(deadline, plan.held_on)))
    return holder


def _format_count(deadline: MeetingDeadline, plan: MeetingPlan) -> str:
    if deadline.step is PlanningStep.CANDIDACIES and plan.candidate_count:
        return ngettext("{count} candidate", "{count} candidates", plan.candidate_count)
    if deadline.step is PlanningStep.PROXIES and plan.proxy_count:
        return ngettext("{count} proxy", "{count} proxies", plan.proxy_count)
    return ""


def _build_date_cell(deadline: MeetingDeadline) -> QWidget:
    short_weekday = format_weekday(deadline.on)[:3] + "."
    day = label(_("{weekday} {date}", weekday=short_weekday, date=format_date(deadline.on)), "medium")
    status_label = label(format_deadline_status(deadline), "small", tone=_get_text_tone(deadline))
    for widget in (day, status_label):
        widget.setAlignment(Qt.AlignmentFlag.AlignRight)
    return wrap_layout(row(column(day, status_label, spacing=0)))
