"""Ask for the dates on which to duplicate events."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date, datetime
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.features.events.commands.events import DuplicateEvents
from secretariat.features.events.rows.events import (
    EventSlot,
)
from secretariat.features.events.rules.repetition import WEEK, move_to_date, move_to_next_season
from secretariat.features.events.ui.calendar_entries import YearCalendar
from secretariat.features.events.ui.dates_summary import DatesSummary
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


def open_duplicate_dialog(
    page: Page, entries: Sequence[EventCalendarEntry], agenda: YearCalendar, on_created: Callable[[int], None]
) -> FormDialog:
    """Ask when to copy events, given in time order; ``on_created`` receives the id of the first copy."""
    form = _DuplicateForm(entries, agenda)
    events = page.context.opened.events
    created_ids: list[int] = []
    dialog = FormDialog(
        page,
        form,
        title=_("Duplicate the event") if len(entries) == 1 else _("Duplicate {count} events", count=len(entries)),
        subtitle=_("Registrations and the video link are not copied."),
        verb=_("Duplicate"),
        make=form.build_command,
        send=lambda command: created_ids.extend(events.duplicate_events(command)),
        then=lambda: on_created(created_ids[0]),
        size=QSize(600, 360),
        draft_name=f"event:duplicate:{entries[0].record_id}:{len(entries)}",
    )

    dialog.begin(form.build_initial_values())
    form.changed.connect(form.show_dates)
    form.show_dates()
    return dialog


class _DuplicateForm(FormWidget):
    """Ask for the date of the copies and, for a single event, for its title."""

    def __init__(self, entries: Sequence[EventCalendarEntry], agenda: YearCalendar) -> None:
        super().__init__()
        self._entries = entries
        self._agenda = agenda
        self._days = [entry.starts_at.date() for entry in entries]
        self._is_single = len(entries) == 1
        self._taken_slots = set(agenda.slots.values())
        self._dates_summary = DatesSummary()

        if self._is_single:
            self.add_text("title", _("Title"), required=True)
        choices = [("date", _("On another date")), ("season", _("In the next season"))]
        self.add("when", _("Copy the events"), ComboField(choices), 7)
        day_title = _("Date") if self._is_single else _("Date of the first copy")
        self.add("day", day_title, DateEdit(DateTense.COMING, today=lambda: agenda.defaults.today), 5)
        self.add_widget(self._dates_summary)

    def build_initial_values(self) -> dict[str, Any]:
        """Propose the weekday of the first event, on the first date that follows both today and the last event."""
        first_day = self._days[0]
        week_count = (max(self._days[-1], self._agenda.defaults.today) - first_day) // WEEK + 1
        when = "date" if self._is_single else "season"
        return {"title": self._entries[0].title, "when": when, "day": first_day + week_count * WEEK}

    def show_dates(self) -> None:
        """Say how many copies would be created, and how many exist already."""
        self.fields["day"].setVisible(self.value("when") == "date")
        dates = self._list_dates()
        copies = zip(self._entries, dates, strict=False)
        new_dates = [day for entry, day in copies if not self._is_already_planned(entry, day)]
        self._dates_summary.show_dates(new_dates, self._agenda.defaults, len(dates) - len(new_dates))

    def build_command(self, values: dict[str, Any]) -> DuplicateEvents:
        """Build the command. Raises ``ValidationError`` if the date is missing."""
        dates = self._list_dates()
        if not dates:
            raise ValidationError({"day": UserError(N_("This field is required: fill it in."))})
        copies = zip((entry.record_id for entry in self._entries), dates, strict=True)
        return DuplicateEvents(copies=tuple(copies), title=values.get("title", ""))

    def _list_dates(self) -> list[date]:
        if self.value("when") == "season":
            return move_to_next_season([(entry.title, entry.starts_at.date()) for entry in self._entries])
        return move_to_date(self._days, self.value("day")) if self.value("day") else []

    def _is_already_planned(self, entry: EventCalendarEntry, day: date) -> bool:
        original = self._agenda.slots[entry.record_id]
        title = (self.value("title") or "").strip() if self._is_single else original.title
        return EventSlot(title, original.place, datetime.combine(day, original.starts_at.time())) in self._taken_slots
