"""Plan and create a single copy, a series or a whole season in one dialog (« Refaire… », decision 054)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.features.recurrence.commands import RepeatOccasions
from secretariat.features.recurrence.rules.date_conflicts import RecurrenceContext
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.rules.monthly_pattern_detection import ScheduledOccasion
from secretariat.features.recurrence.ui import repeat_dialog_labels as recurrence_text
from secretariat.features.recurrence.ui.dates_table import PlannedDatesTable
from secretariat.features.recurrence.ui.repeat_dialog_state import RecurrencePlan
from secretariat.features.recurrence.ui.rule_editor_date_alternatives import OccurrenceRemarkStrip, RecurrenceRuleBar
from secretariat.features.recurrence.ui.season_calendar import SeasonCalendarView
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SHORT_WINDOW_HEIGHT, ModalDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    Pill,
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.keystroke_buffer import KeystrokeBuffer
from secretariat.ui.widgets.layout_containers import wrap_in_card

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.recurrence.service import RepeatResult
    from secretariat.ui.background_jobs import Job

_SIZE = QSize(1224, 720)
_WIDE = 1120


class RepeatDialog(ModalDialog):
    """Repeat the events or meetings of ``keys`` or, without keys, the season of ``day``.

    ``created`` carries the first occasion created.
    """

    created = Signal(object)

    def __init__(self, parent: QWidget, context: UiContext, keys: Sequence[str], day: date) -> None:
        super().__init__(parent, _("Do again"), size=_SIZE)
        self._context, self._day = context, day
        self._draft_name = " ".join(("repeat", *sorted(keys)))
        self.plan: RecurrencePlan | None = None
        self._job: Job | None = None
        self._type_ahead = KeystrokeBuffer(self)  # buffers keys until the dates are loaded
        self._conflict_count = 0
        self._shows_calendar = False
        self.rule, self.table, self.strip, self.year = (
            RecurrenceRuleBar(context.today),
            PlannedDatesTable(),
            OccurrenceRemarkStrip(),
            SeasonCalendarView(),
        )
        self._build()
        self._connect()
        self._type_ahead.begin()

        def read(app: Application) -> tuple[RecurrenceContext, tuple[ScheduledOccasion, ...]]:
            plan_context, models = app.recurrence.load_context(keys, day)
            # preload the holiday names, which is slow
            plan_context.calendar.get_holiday_name(min(plan_context.calendar.holidays(day.year)))
            return plan_context, models

        self._live = LiveQuery(self, context)
        self._live.set_query(read, self._on_loaded, on_refused=self._on_load_failed)

    def _build(self) -> None:
        self._hint_sign, self.hint = ThemedIcon("info", "text2", 14), label("", "small")
        self._hint_row = wrap_layout(row(self._hint_sign, (self.hint, 1), spacing=6))
        self.season = label("", "strong")
        self.earlier = icon_button(
            "left", _("Season before"), on=lambda: self._shift_season(-1), compact=True, repeatable=True
        )
        self.later = icon_button(
            "right", _("Next season"), on=lambda: self._shift_season(1), compact=True, repeatable=True
        )
        self._list = wrap_in_card(self.table)
        self._months = wrap_layout(column(row(self.season, None, self.earlier, self.later, spacing=2), (self.year, 1)))
        self._left = column(self.rule, self._hint_row, (self._list, 1), self.strip, spacing=6)
        self._right = row(margins=(20, 14, 22, 10))
        self._calendar_pane = wrap_layout(row(divider_line(vertical=True), (self._right, 1), spacing=0))
        self._right.addWidget(self._months)
        set_layout_spacing(self.body, spacing=0)
        self.body.addLayout(
            column(divider_line(), row((self._left, 3), (self._calendar_pane, 2), spacing=0), spacing=0)
        )
        self._draft_pill = Pill(_("Draft kept"), "neutral", "none", small=True)
        self.discard_button = button(_("Forget it"), "quiet", compact=True, on=self._discard_draft)
        self.discard_button.setToolTip(_("Close and forget what was typed"))
        for index, widget in enumerate((self._draft_pill, self.discard_button), 1):
            self.head.insertWidget(index, widget, 0, Qt.AlignmentFlag.AlignVCenter)
            widget.hide()
        self.summary = label("", "small")
        self.footer.insertWidget(0, self.summary)
        self.add_button(_("Close"), on=self.reject).setToolTip(_("Close; what was typed is kept"))
        self.record = self.add_button(recurrence_text.format_create_label(1), "primary", icon="check", on=self.submit)
        self.record.setEnabled(False)
        self.footer.addWidget(KeyCap("Ctrl+Return"))
        # keep it out of the tab path from the themes to the main button
        self.setTabOrder(self.record, self.discard_button)

    def _connect(self) -> None:
        self.rule.rebuilt.connect(self._reset_view)
        self.rule.changed.connect(self._on_rule_changed)
        self.rule.calendar.clicked.connect(self._toggle_calendar)
        self.table.edited.connect(self._on_edited)
        self.table.current_changed.connect(self._show_current)
        self.table.ended.connect(self._on_end_reached)
        self.strip.day_chosen.connect(self.table.move_to)
        self.year.day_chosen.connect(self._on_date_clicked)

    # Display

    def _on_loaded(self, loaded: tuple[RecurrenceContext, tuple[ScheduledOccasion, ...]]) -> None:
        if self.plan is not None:
            self.plan.set_context(loaded[0])
            self.table.show_lines()
            self._refresh()
            return
        self.plan = RecurrencePlan(*loaded, self._day)
        if draft := self._context.drafts.get(self._draft_name):
            self.plan.restore_draft(draft)
        self.rule.hour.set_value(self.plan.hour)
        self._reset_view()
        self.table.focus_editor()
        self._type_ahead.replay()

    def _reset_view(self) -> None:
        assert self.plan is not None
        self._conflict_count = 0
        self.table.set_plan(self.plan)
        self._refresh()
        # after a click, move on to typing; with arrow keys, stay on the modes
        if self.rule.modes.underMouse():
            self.table.focus_editor()

    def _on_rule_changed(self) -> None:
        self.table.show_lines()
        self._on_edited()

    def _on_edited(self) -> None:
        assert self.plan is not None
        if draft := self.plan.draft():
            self._context.drafts.save(self._draft_name, draft)
        self._refresh()

    def _refresh(self) -> None:
        plan = self.plan
        assert plan is not None
        title, subtitle = recurrence_text.format_plan_heading(plan)
        self.title.setText(title)
        self.setAccessibleName(title)
        self.set_subtitle(subtitle)
        self.rule.show_plan(plan)
        sign, tone, hint = recurrence_text.format_plan_hint(plan)
        if self._conflict_count:
            sign, tone, hint = (
                "alert",
                "warn",
                ngettext(
                    "{count} date was taken by somebody else meanwhile: look at it again.",
                    "{count} dates were taken by somebody else meanwhile: look at them again.",
                    self._conflict_count,
                ),
            )
        self._hint_sign.set_picture(sign, tone or "text2")
        self.hint.setText(hint)
        set_prop(self.hint, tone=tone)
        self.season.setText(_("Season {season}", season=plan.season.name))
        self.earlier.setEnabled(plan.season > plan.first_season)
        self.summary.setText(recurrence_text.format_copy_summary(plan))
        self.record.setText(
            recurrence_text.format_create_label(
                len(plan.ticked), sum(occurrence.draft_to_complete is not None for occurrence in plan.ticked)
            )
        )
        self.record.setEnabled(bool(plan.ticked) and not self._context.opened.store.is_read_only)
        for widget in (self._draft_pill, self.discard_button):
            widget.setVisible(self._context.drafts.get(self._draft_name) is not None)
        self._show_current()
        self._lay_out()

    def _show_current(self, _line: object = None) -> None:
        plan, current = self.plan, self.table.current_row()
        if plan is None:
            return
        if plan.lines:
            self.strip.show_line(current, plan.context.calendar)
        else:
            self.strip.show_message(
                _("No event last season")
                if plan.mode is RepeatMode.SEASON
                else recurrence_text.format_plan_hint(plan)[2]
            )
        has_day = current is not None and not current.request.model.is_assembly
        self.year.show_plan(plan, current.day if has_day and current is not None else None)
        if plan.mode is RepeatMode.ONCE and plan.lines:
            self.rule.show_day(plan.lines[0].day)

    def _on_end_reached(self) -> None:
        self.strip.show_message(_("That was the last date. Ctrl+Enter records what is ticked."), "check", "ok")

    def _shift_season(self, by: int) -> None:
        if self.plan is not None:
            self.plan.shift_season(by)
            (self._refresh if self.plan.mode is RepeatMode.ONCE else self._reset_view)()

    def _on_date_clicked(self, day: date) -> None:
        self.table.move_to(day)
        if self._shows_calendar:
            self._toggle_calendar()
        self.table.focus_editor()

    # Layout

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def _toggle_calendar(self) -> None:
        self._shows_calendar = not self._shows_calendar
        self.rule.calendar.setFocus()
        self._lay_out()
        if not self._shows_calendar:
            self.table.focus_editor()

    def _lay_out(self) -> None:
        """Show the calendar beside the list or, in a narrow window, instead of it on request."""
        look, window = theme.current(), self.parentWidget() or self
        is_wide, is_low = window.width() >= look.px(_WIDE), window.height() < look.px(SHORT_WINDOW_HEIGHT)
        self._shows_calendar &= not is_wide
        if is_wide != (self._right.indexOf(self._months) >= 0):
            if is_wide:
                self._right.addWidget(self._months)
            else:
                self._left.insertWidget(2, self._months, 1)
        self._calendar_pane.setVisible(is_wide)
        self._list.setVisible(not self._shows_calendar)
        self.strip.setVisible(not (self._shows_calendar and is_low))
        self._months.setVisible(is_wide or self._shows_calendar)
        self._hint_row.setVisible(not is_low or bool(self._conflict_count))
        self.rule.calendar.setVisible(not is_wide)
        self.rule.calendar.setText(_("List") if self._shows_calendar else _("Calendar"))
        set_icon(self.rule.calendar, "list" if self._shows_calendar else "calendar")
        self._left.setContentsMargins(26, 8, 16 if is_wide else 26, 8)
        self.head.setContentsMargins(26, 10 if is_low else 14, 20, 8 if is_low else 10)
        self.footer.setContentsMargins(26, 8 if is_low else 10, 26, 8 if is_low else 12)

    # Creating

    def submit(self) -> None:
        """Create the ticked events and meetings as one action."""
        plan, app = self.plan, self._context.opened
        if plan is None or self._job is not None or app.store.is_read_only:
            return
        if invalid := self.rule.find_invalid_field():
            invalid[0].setFocus()
            self.strip.show_message(invalid[1], "errorc", "bad")
            return
        plan.reschedule()
        try:
            command = RepeatOccasions.from_lines(plan.lines)
        except UserError as error:
            self._show_error(error)
            return
        self._job = act(
            self._context,
            lambda progress: app.recurrence.repeat(command, progress),
            on_done=self._on_created,
            on_refused=self._show_error,
            title=_("Creating the events"),
        )
        self._job.ended.connect(self._on_job_ended)

    def _on_job_ended(self) -> None:
        self._job = None

    def _show_error(self, error: UserError) -> None:
        self.strip.show_message(str(error), "errorc", "bad")

    def _on_created(self, result: RepeatResult) -> None:
        assert self.plan is not None
        self._context.drafts.discard(self._draft_name)
        if result.conflicting_ids:
            self._conflict_count = len(result.conflicting_ids)
            self.plan.mark_created_except(result.conflicting_ids)
            self.table.set_plan(self.plan)
            self._on_edited()
            self._live.reload()
        else:
            self._live.clear()
            self.accept()
        if result.created:
            self.created.emit(result.created[0])

    def _on_load_failed(self, error: UserError) -> None:
        super().reject()
        self._context.notify(str(error), kind="refused")

    def _discard_draft(self) -> None:
        self._context.drafts.discard(self._draft_name)
        self.reject()

    def reject(self) -> None:
        """Cancel and roll back a running creation, or else close the dialog and keep the draft."""
        if self._job is not None:
            self._job.cancel()
        else:
            super().reject()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit on Ctrl+Enter and focus the theme field on Enter, unless keys are being buffered."""
        if self._type_ahead.buffer_key(event):
            return
        if is_submit_key(event):
            self.submit()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.table.focus_editor()  # move from the rule to the themes
        else:
            super().keyPressEvent(event)
