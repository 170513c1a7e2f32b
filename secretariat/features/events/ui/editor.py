"""Show the panel in which an event is created, edited or repeated."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.events.commands.events import CreateEvent, EditEvent
from secretariat.features.events.routes import EventSettingsRoute
from secretariat.features.events.rows.events import (
    EventDetail,
    EventKindRow,
)
from secretariat.features.events.rules.events import EventKind, EventMode, build_kind_key
from secretariat.features.events.ui.calendar_entries import YearCalendar
from secretariat.features.events.ui.event_form import EventForm
from secretariat.features.events.ui.shared.hookspecs import EVENT_ORGANISERS
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.form_panel import FormPanel

WIDTH = 640
_DEFAULT_START = time(9)
_DEFAULT_DURATION = timedelta(minutes=90)


class EventEditor(FormPanel):
    """Emit a ``CreateEvent`` or ``EditEvent`` command through ``recorded`` for the page to run."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._detail: EventDetail | None = None
        self._kinds: dict[str, EventKindRow] = {}
        self._is_club = not context.member_kind.has_organisations
        self._form = EventForm(
            has_groups=bool(EVENT_ORGANISERS.enabled(context.features)), has_invoices="invoices" in context.features
        )

        kinds_link = button(_("Edit types"), "link", compact=True, on=lambda: context.go_to(EventSettingsRoute()))
        # Keyboard users reach the same page through the settings.
        kinds_link.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._form.fields["kind"].add_link(kinds_link)
        for key in self._form.fields.keys() & {"committee_id", "mode"}:  # align the fields of this row
            self._form.fields[key].title.setMinimumHeight(kinds_link.sizeHint().height())

        super().__init__(
            self._form,
            self._build_command,
            title=_("New event"),
            verb=_("Create the event"),
            drafts=context.drafts,
            draft_name="event:new",
            parent=parent,
        )

    def set_choices(self, agenda: YearCalendar) -> None:
        """Refresh the kinds, clubs and other events, even while the form is being edited."""
        self._kinds = {kind.id: kind for kind in agenda.kinds}
        self._form.set_choices(agenda, self._detail.row if self._detail else None)

        activities = dict(agenda.activities)
        if self._detail is not None and self._detail.activity_id is not None:
            activities[self._detail.activity_id] = self._detail.activity
        self._form.activity.set_options([(None, _("All the members")), *activities.items()])
        self._form.fields["activity_id"].setVisible(bool(activities))

    def open_new(self, agenda: YearCalendar, day: date, committee_id: int | None = None) -> None:
        """Open the form of a new event on a date, optionally for a club; a saved draft is restored."""
        self._detail = None
        group = next((candidate for candidate in agenda.groups if candidate.id == committee_id), None)
        default_kind = group.kind if group else EventKind.OTHER
        offered = [kind.id for kind in agenda.kinds if kind.is_offered]
        kind_key = default_kind.value
        if offered and kind_key not in offered:
            kind_key = offered[0]

        start = datetime.combine(day, _DEFAULT_START)
        end = start + _DEFAULT_DURATION

        values = dict.fromkeys(self._form.fields) | {
            "starts_on": start.date(),
            "starts": start.time(),
            "ends_on": end.date(),
            "ends": end.time(),
            "kind": kind_key,
            "mode": EventMode.ON_SITE,
            "committee_id": group.id if group else None,
            "title": group.name if group else None,
        }
        self._open(agenda, values, _("New event"), "event:new" if group is None else f"event:new:{group.id}")

    def open_existing(self, detail: EventDetail, agenda: YearCalendar) -> None:
        """Open the form of an existing event; a saved draft is restored."""
        self._detail = detail
        event = detail.row
        values = {
            "title": event.title,
            "kind": build_kind_key(event.kind, event.kind_id),
            "mode": event.mode,
            "activity_id": detail.activity_id,
            "starts_on": event.starts_on,
            "starts": event.starts_at.time(),
            "ends_on": event.ends_on,
            "ends": event.ends_at.time(),
            "frequency": None,
            "repeat_until": None,
            "place": event.place,
            "address": detail.address,
            "postcode": detail.postcode,
            "city": event.city,
            "link": detail.link,
            "host": event.host,
            "capacity": event.capacity,
            "attendance_total": event.attendance_total,
            # A zero price is shown as an empty field.
            "member_price": detail.member_price or None,
            "guest_price": detail.guest_price or None,
            "taxation": detail.taxation,
            "description": detail.description,
        }
        if "committee_id" in self._form.fields:
            values["committee_id"] = event.committee_id
        self._open(agenda, values, _("Edit the event"), f"event:{event.id}")

    def _open(self, agenda: YearCalendar, values: dict[str, Any], title: str, draft_name: str) -> None:
        is_new = self._detail is None
        self._form.saved_start_date = None if self._detail is None else self._detail.row.starts_on
        self._form.set_defaults(agenda.defaults)
        self.set_choices(agenda)

        is_online = values["mode"] is not EventMode.ON_SITE or bool(values["link"])
        for key in ("mode", "link"):
            self._form.fields[key].setVisible(is_online or not self._is_club)
        self._form.fields["taxation"].setVisible(self._form.has_invoices or bool(values["taxation"]))
        self._form.draft_box.setVisible(is_new and not self._is_club)
        self._form.draft_box.setChecked(False)
        self.record.setText(_("Create the event") if is_new else _("Save"))

        self.begin(values, title=title, draft_name=draft_name)
        self._form.remember_start()
        self._form.show_series()
        self._form.show_attendance_total()
        self._form.venue_autofill.set_venues(agenda.rooms)
        self._form.focus("title")

    def _build_command(self, values: dict[str, Any]) -> CreateEvent | EditEvent:
        arguments = {key: value for key, value in values.items() if value is not None}
        if kind := self._kinds.get(arguments.pop("kind", "")):
            arguments |= {"kind": kind.kind, "kind_id": kind.kind_id}
        if self._detail is None:
            return CreateEvent(**arguments, is_draft=self._form.draft_box.isChecked())
        if "committee_id" not in values:  # the field is not shown, and its value must not be lost
            arguments["committee_id"] = self._detail.row.committee_id
        return EditEvent(**arguments, event_id=self._detail.row.id, version=self._detail.row.version)
