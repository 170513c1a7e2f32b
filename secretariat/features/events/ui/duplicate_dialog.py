"""Open the dialog that duplicates one event or several."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.features.events.commands import DuplicateEvents
from secretariat.features.events.rows import EventDefaults
from secretariat.features.events.rules.repetition import WEEK, move_to_date, move_to_next_season
from secretariat.features.events.ui.editor import DatesSummary
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget


def open_duplicate_dialog(
    page: Page, entries: Sequence[EventCalendarEntry], defaults: EventDefaults, on_created: Callable[[int], None]
) -> FormDialog:
    """Ask when to copy events, given in time order; ``on_created`` receives the id of the first copy."""
    form, summary, events = FormWidget(), DatesSummary(), page.context.opened.events
    days, is_single = [entry.starts_at.date() for entry in entries], len(entries) == 1
    created_ids: list[int] = []
    if is_single:
        form.add("title", _("Title"), QLineEdit(), required=True)
    choices = [("date", _("On another date")), ("season", _("In the next season"))]
    form.add("when", _("Copy the events"), ComboField(choices), 7)
    day_title = _("Date") if is_single else _("Date of the first copy")
    day_field = form.add("day", day_title, DateEdit(DateTense.COMING, today=lambda: defaults.today), 5)
    form.add_widget(summary)

    def list_dates() -> list[date]:
        if form.value("when") == "season":
            return move_to_next_season([(entry.title, entry.starts_at.date()) for entry in entries])
        return move_to_date(days, form.value("day")) if form.value("day") else []

    def show_dates() -> None:
        day_field.setVisible(form.value("when") == "date")
        summary.show_dates(list_dates(), defaults)

    def build_command(values: dict[str, Any]) -> DuplicateEvents:
        if not (dates := list_dates()):
            raise ValidationError({"day": UserError(N_("This field is required: fill it in."))})
        copies = zip((entry.record_id for entry in entries), dates, strict=True)
        return DuplicateEvents(copies=tuple(copies), title=values.get("title", ""))

    dialog = FormDialog(
        page,
        form,
        title=_("Duplicate the event") if is_single else _("Duplicate {count} events", count=len(entries)),
        subtitle=_("Registrations and the video link are not copied."),
        verb=_("Duplicate"),
        make=build_command,
        send=lambda command: created_ids.extend(events.duplicate_events(command)),
        then=lambda: on_created(created_ids[0]),
        size=QSize(600, 360),
        draft_name=f"event:duplicate:{entries[0].record_id}:{len(entries)}",
    )
    next_same_weekday = days[0] + WEEK * (max(days[-1] - days[0], defaults.today - days[0]) // WEEK + 1)
    dialog.begin({"title": entries[0].title, "when": "date" if is_single else "season", "day": next_same_weekday})
    form.changed.connect(show_dates)
    show_dates()
    return dialog
