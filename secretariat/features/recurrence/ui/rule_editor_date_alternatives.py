"""Provide the bar that edits the repeat rule, and the strip that explains a date and offers others."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.features.events.ui.event_text import format_short_day
from secretariat.features.recurrence.rules import LAST_IN_MONTH, AssociationCalendar, NthWeekday
from secretariat.features.recurrence.rules.date_conflicts import PlannedOccurrence, list_alternative_dates
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.text import describe_date_issues, format_nth_weekday
from secretariat.features.recurrence.ui import repeat_dialog_labels as recurrence_text
from secretariat.features.recurrence.ui.repeat_dialog_state import RecurrencePlan
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import ThemedIcon, button, label, row, set_shown, with_accessible_name
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.filter_chips import Chip, SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel

_RANKS = tuple(NthWeekday(number, weekday) for weekday in range(7) for number in range(1, LAST_IN_MONTH + 1))
_MAX_ALTERNATIVES = 5


class RecurrenceRuleBar(QWidget):
    """Edit a plan's rule; emit ``rebuilt`` when its lines are replaced, ``changed`` when they are updated."""

    rebuilt = Signal()
    changed = Signal()

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._plan: RecurrencePlan | None = None
        modes = {
            RepeatMode.ONCE: _("One date"),
            RepeatMode.SERIES: _("A series"),
            RepeatMode.SEASON: _("The whole season"),
        }
        self.modes = SegmentedControl([(mode.value, text) for mode, text in modes.items()], name=_("What to do again"))
        self.rank = with_accessible_name(
            ComboField([(index, format_nth_weekday(rank)) for index, rank in enumerate(_RANKS)]), _("Day of the month")
        )
        self.rank.setMinimumContentsLength(10)
        self.day = with_accessible_name(DateEdit(DateTense.COMING, today=today), _("Date"), width=132)
        self.hour = with_accessible_name(TimeEdit(), _("Start hour"), width=76)
        self.hour.setPlaceholderText("")
        self._on_label, self._at_label = label(pgettext("date", "on")), label()
        self.kinds = Chip(_("All kinds"), kind="field")
        self.calendar = button(_("Calendar"), icon="calendar")
        self.setLayout(
            row(
                self.modes,
                6,
                self._on_label,
                self.rank,
                self.day,
                self._at_label,
                self.hour,
                None,
                self.kinds,
                self.calendar,
            )
        )
        for widget in (self._on_label, self.rank, self.day, self._at_label, self.hour, self.kinds, self.calendar):
            widget.hide()
        self.modes.chosen.connect(self._on_mode_chosen)
        self.rank.activated.connect(self._on_weekday_chosen)
        self.day.value_changed.connect(self._on_date_typed)
        self.hour.value_changed.connect(self._on_time_typed)
        self.kinds.clicked.connect(self._open_kinds)
        self.kinds.removed.connect(lambda: self._set_kind_filter(""))

    def show_plan(self, plan: RecurrencePlan) -> None:
        """Show the plan's mode and rule, without overwriting a time being typed."""
        self._plan, mode = plan, plan.mode
        self.modes.choose(mode.value)
        for key in (RepeatMode.ONCE, RepeatMode.SERIES):
            self.modes.set_disabled_reason(key.value, "" if plan.model else _("Choose one event first"))
        has_season = plan.has_season or plan.model is None
        self.modes.set_disabled_reason(RepeatMode.SEASON.value, "" if has_season else _("No event last season"))
        visibility = dict.fromkeys((self._on_label, self._at_label, self.hour), mode is not RepeatMode.SEASON)
        visibility |= {self.rank: mode is RepeatMode.SERIES, self.day: mode is RepeatMode.ONCE}
        for widget, is_shown in sorted(
            (visibility | {self.kinds: mode is RepeatMode.SEASON}).items(), key=lambda item: item[1]
        ):
            widget.setVisible(is_shown)
        self._at_label.setText(_("of each month, at") if mode is RepeatMode.SERIES else pgettext("hour", "at"))
        self.rank.set_value(_RANKS.index(plan.rank))
        self.kinds.set_value(plan.kind_names.get(plan.kind_filter, ""))
        if self.hour.isHidden() or not self.hour.text():
            self.hour.set_value(plan.hour)

    def show_day(self, day: date) -> None:
        """Update the date field of a single copy, unless it has the focus."""
        if not self.day.hasFocus():
            self.day.set_value(day)

    def find_invalid_field(self) -> tuple[QWidget, str] | None:
        """Return (field, error message) if the date or time is missing or invalid, else None."""
        for field in (self.day, self.hour):
            try:
                if not field.isHidden() and field.checked_value() is None:
                    raise UserError(N_("Give the date and the hour."))
            except UserError as error:
                return field, str(error)
        return None

    def _on_mode_chosen(self, key: str) -> None:
        if self._plan is not None and self._plan.mode != key:
            self._plan.set_mode(RepeatMode(key))
            self.rebuilt.emit()

    def _on_weekday_chosen(self, index: int) -> None:
        if self._plan is not None:
            self._plan.set_nth_weekday(_RANKS[index])
            self.changed.emit()

    def _on_date_typed(self, _value: object) -> None:
        day = self.day.value()
        if self._plan is not None and self._plan.lines and day not in (None, self._plan.lines[0].day):
            assert day is not None
            self._plan.move(self._plan.lines[0], day)
            self.changed.emit()

    def _on_time_typed(self, _value: object) -> None:
        hour = self.hour.value()
        if self._plan is not None and hour is not None and hour != self._plan.hour:
            self._plan.hour = hour
            self._plan.rebuild()
            self.changed.emit()

    def _open_kinds(self) -> None:
        if self._plan is None:
            return
        menu = PlainMenu(self)
        for key, name in (("", _("All kinds")), *sorted(self._plan.kind_names.items(), key=lambda item: item[1])):
            action = menu.addAction(name, lambda key=key: self._set_kind_filter(key))
            action.setCheckable(True)
            action.setChecked(key == self._plan.kind_filter)
        self.kinds.open_menu(menu)

    def _set_kind_filter(self, key: str) -> None:
        if self._plan is not None:
            self._plan.kind_filter = key
            self._plan.rebuild()
            self.rebuilt.emit()


class OccurrenceRemarkStrip(Panel):
    """Explain the current line; ``day_chosen`` carries the alternative date that the user picked."""

    day_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 8, 6), spacing=0)
        self._alternatives: tuple[date, ...] = ()
        self._sign, self.text = ThemedIcon("calendar", "info", 16), label("", "medium", wrap=True)
        self._alternatives_label = label(_("Rather"), "muted")
        self.days = SegmentedControl([(str(index), "") for index in range(_MAX_ALTERNATIVES)], name=_("Another day"))
        self.add(row(self._sign, (self.text, 1), self._alternatives_label, self.days, spacing=10))
        self.setMinimumHeight(46)
        self.days.chosen.connect(self._choose)
        self.show_message("")

    def show_message(self, text: str, sign: str = "info", token: str = "text2") -> None:
        """Show a message without any alternative dates."""
        self._alternatives = ()
        self._sign.set_picture(sign, token)
        self.text.setText(text)
        set_prop(self.text, tone="bad" if token == "bad" else "")
        for widget in (self._alternatives_label, self.days):
            set_shown(widget, False)

    def show_line(self, line: PlannedOccurrence | None, calendar: AssociationCalendar) -> None:
        """Show a line's issues and alternative dates, or keyboard help for None."""
        if line is None:
            self.show_message(_("→ opens a heading, Enter goes to the next theme to find."))
            return
        sign, token = recurrence_text.get_remark_icon(line)
        if line.request.model.is_assembly:
            self.show_message(describe_date_issues(line), sign, token)
            return
        self._sign.set_picture(sign or "check", token if sign else "ok")
        self.text.setText(describe_date_issues(line))
        set_prop(self.text, tone="")
        alternatives, self._alternatives = list_alternative_dates(line, calendar), ()
        for index in range(_MAX_ALTERNATIVES):
            day = alternatives[index] if index < len(alternatives) else None
            text = format_short_day(day) if day else ""
            self.days.set_text(
                str(index), _("{day}, holiday", day=text) if day and calendar.get_holiday_name(day) else text
            )
        self.days.choose(str(alternatives.index(line.day)))
        self._alternatives = alternatives
        for widget in (self._alternatives_label, self.days):
            widget.show()

    def _choose(self, key: str) -> None:
        if int(key) < len(self._alternatives):
            self.day_chosen.emit(self._alternatives[int(key)])
