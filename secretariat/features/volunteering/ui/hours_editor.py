"""Provide the form that records volunteer hours."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_duration, format_short_date
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.ui.shared.person_choices import build_person_picker, describe_person
from secretariat.features.events.rows.events import EventRow
from secretariat.features.volunteering.commands import SaveHours
from secretariat.features.volunteering.rows import HoursRow
from secretariat.features.volunteering.rules import parse_duration_minutes
from secretariat.features.volunteering.text import get_time_title
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget


class HoursEditor(FormPanel):
    """Edit a volunteer hours entry and produce a ``SaveHours`` command."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._entry: HoursRow | None = None
        self._today = read_system_date()
        self._events: dict[int, EventRow] = {}
        self.person = build_person_picker()
        self.body_field = ComboField([(None, "—")])
        self.event_field = ComboField([(None, "—")])

        form = FormWidget()
        form.add("person", _("Person"), self.person, required=True)
        self.day = DateEdit(DateTense.PAST, today=lambda: self._today)
        form.add("given_on", _("Day"), self.day, 6, required=True)
        form.add("minutes", get_time_title(), DurationEdit(), 6, required=True, help=_("For example 2 h 30 or 45 min"))
        form.add("body_id", _("Body"), self.body_field)
        form.add("event_id", _("Event"), self.event_field)
        form.add_text("task", _("Task"), help=_("Preparing the assembly, running a stand…"))

        super().__init__(
            form, self._build_command, title=_("Record hours"), verb=_("Save"), drafts=drafts, parent=parent
        )
        self.event_field.activated.connect(self._on_event_selected)

    def open_hours(
        self,
        committees: Sequence[CommitteeRow],
        events: Sequence[EventRow],
        people: Sequence[CommitteePersonChoice],
        *,
        entry: HoursRow | None,
        today: date,
    ) -> None:
        """Open the form for an entry, or for a new one if None; ``events`` are listed in the given order."""
        self._entry = entry
        self._today = today
        self._events = {event.id: event for event in events}

        event_options = [(event.id, f"{format_short_date(event.starts_at)} · {event.title}") for event in events]
        if entry is not None and entry.event_id is not None and entry.event_id not in self._events:
            event_options.append((entry.event_id, entry.event))
        self.event_field.set_options([(None, "—"), *event_options])
        self.body_field.set_options([(None, "—"), *((body.id, body.name) for body in committees)])

        values = dict.fromkeys(self.form.fields) | {"given_on": today}
        if entry is not None:
            chosen = CommitteePersonChoice(
                person_id=entry.person_id,
                name=entry.person,
                organisation_id=entry.organisation_id,
                organisation=entry.organisation,
                search_key="",
            )
            people = people if chosen in people else [*people, chosen]
            values = {key: getattr(entry, key) for key in self.form.fields} | {"person": chosen}
        self.person.set_choices(map(describe_person, people))

        name = f"hours:{entry.id}" if entry else "hours:new"
        self.begin(values, title=_("Edit the hours") if entry else _("Record hours"), draft_name=name)

    def _on_event_selected(self, _index: int) -> None:
        """Use the event's date for a new entry, unless the user changed the date."""
        event = self._events.get(self.event_field.value())
        if event is not None and self._entry is None and self.day.value() == self._today:
            self.day.set_value(event.starts_at.date())

    def _build_command(self, values: dict[str, Any]) -> SaveHours:
        person: CommitteePersonChoice | None = values.pop("person")
        return SaveHours(
            **values,
            person_id=person.person_id if person else None,
            organisation_id=person.organisation_id if person else None,
            hours_id=self._entry.id if self._entry else None,
            version=self._entry.version if self._entry else None,
        )


class DurationEdit(QLineEdit):
    """Edit a duration such as « 2 h 30 »; the value is in minutes."""

    def checked_value(self) -> int | None:
        """Return the minutes, or None if empty. Raises ``UserError`` for invalid text."""
        if not self.text().strip():
            return None
        minutes = parse_duration_minutes(self.text())
        if minutes is None:
            raise UserError(N_("Type a duration, for example 2 h 30 or 1,5."))
        return minutes

    def value(self) -> int | None:
        return parse_duration_minutes(self.text())

    def set_value(self, value: object) -> None:
        self.setText(format_duration(value) if isinstance(value, int) else "")
