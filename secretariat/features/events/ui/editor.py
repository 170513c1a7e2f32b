"""Show the form that creates, edits or repeats an event, and the dialog that duplicates events."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QEvent, QObject, QSize, Qt
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.core import locale_formatting
from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.money import get_currency
from secretariat.core.text_normalization import name_key
from secretariat.features.association.date_warnings import check_upcoming_date
from secretariat.features.events.commands.events import CreateEvent, DuplicateEvents, EditEvent
from secretariat.features.events.routes import EventSettingsRoute
from secretariat.features.events.rows.events import (
    EventDefaults,
    EventDetail,
    EventKindRow,
    EventRow,
    EventSlot,
    VenueRow,
)
from secretariat.features.events.rules import repetition
from secretariat.features.events.rules.events import EventKind, EventMode, build_kind_key
from secretariat.features.events.rules.repetition import WEEK, Frequency, move_to_date, move_to_next_season
from secretariat.features.events.ui.calendar_entries import YearCalendar
from secretariat.features.events.ui.shared import event_text
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry, build_event_entry_id
from secretariat.features.events.ui.shared.hookspecs import EVENT_ORGANISERS
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button, column, label
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit

WIDTH = 640
_DEFAULT_START = time(9)
_DEFAULT_DURATION = timedelta(minutes=90)


class VenueAutofill(QObject):
    """Fill the venue fields that are empty or were filled automatically, never typed ones."""

    def __init__(self, form: FormWidget) -> None:
        super().__init__(form)
        self._form = form
        self._venues: tuple[VenueRow, ...] = ()
        self._autofilled: dict[str, str] = {}
        self._field("place").textEdited.connect(self._on_venue_changed)

    def set_venues(self, venues: Sequence[VenueRow]) -> None:
        """Set the venues to suggest, most used first. Call it after the form is filled."""
        place_field = self._field("place")
        if tuple(venues) != self._venues:
            self._venues = tuple(venues)
            completer = make_completer(
                [*dict.fromkeys(venue.name for venue in venues)], place_field, place_field.accessibleName()
            )
            place_field.setCompleter(completer)  # the field deletes its previous completer
            completer.activated[str].connect(self._on_venue_changed)  # type: ignore[index]
        self._autofilled = _get_field_values(self._find_venue(place_field.text()))

    def _field(self, key: str) -> QLineEdit:
        control = self._form.fields[key].control
        assert isinstance(control, QLineEdit)
        return control

    def _find_venue(self, name: str) -> VenueRow | None:
        """Return the venue with this name, preferring the one in the form's town."""
        town = name_key(self._field("city").text())
        named = [venue for venue in self._venues if name_key(venue.name) == name_key(name)]
        in_town = [venue for venue in named if name_key(venue.city) == town]
        return next(iter(in_town or named), None)

    def _on_venue_changed(self, name: str) -> None:
        venue = self._find_venue(name)
        if venue is None:
            return
        values = _get_field_values(venue)
        for key, text in values.items():
            if self._field(key).text() in ("", self._autofilled.get(key)):
                self._field(key).setText(text)
        self._autofilled = values
        self._form.validate("place")
        self._form.changed.emit("place")


def _get_field_values(venue: VenueRow | None) -> dict[str, str]:
    if venue is None:
        return {}
    return {
        "address": venue.address,
        "postcode": venue.postcode,
        "city": venue.city,
        "capacity": str(venue.capacity or ""),
    }


class DatesSummary(QWidget):
    """Say how many events are about to be created, and which fall on a public holiday."""

    def __init__(self) -> None:
        super().__init__()
        self.count = label("", wrap=True)
        self.holidays = label("", tone="warn", wrap=True)
        self.setLayout(column(self.count, self.holidays, spacing=4))

    def show_dates(self, days: Sequence[date], defaults: EventDefaults, existing_count: int = 0) -> None:
        """Describe the new dates and count the events that exist already, or hide the summary if there are neither."""
        self.setHidden(not days and not existing_count)
        if days or existing_count:
            self.count.setText(repetition.format_new_date_count(days, existing_count))
            self.holidays.setText(repetition.format_holiday_warning(days, defaults.territory, defaults.postcode))
            self.holidays.setVisible(bool(self.holidays.text()))


class EventForm(FormWidget):
    """Hold the fields of an event; the end moves with the start and the postcode fills in the town."""

    def __init__(self, *, has_groups: bool) -> None:
        super().__init__()
        self.defaults = EventDefaults(time_zone="Europe/Paris", currency="EUR", today=read_system_date())
        self._start: datetime | None = None
        self.saved_start_date: date | None = None
        self._others: list[EventCalendarEntry] = []
        self._other_slots: set[EventSlot] = set()

        self._add_identity_fields(has_groups=has_groups)
        self._add_date_fields()
        self._add_venue_fields()
        self._add_practical_fields()

        self.rooms = VenueAutofill(self)
        self.show_series()
        self.changed.connect(self.show_series)

    def _add_identity_fields(self, *, has_groups: bool) -> None:
        self.add_text("title", _("Title"), required=True)

        required_message = _("This field is required: fill it in.")
        self.kind = ComboField()
        self.group = ComboField(parent=self)
        self.group.setVisible(has_groups)
        self.add("kind", pgettext("event", "Kind"), self.kind, 4 if has_groups else 6, missing=required_message)
        if has_groups:
            self.add("body_id", _("Club or commission"), self.group, 4)
        self.add("mode", _("Attendance mode"), EnumField(EventMode, event_text.MODES), 4 if has_groups else 6)

        self.activity = ComboField()
        self.add("activity_id", _("For whom"), self.activity)

    def _add_date_fields(self) -> None:
        required_message = _("This field is required: fill it in.")
        first = DateEdit(DateTense.COMING, today=self._today)
        last = DateEdit(DateTense.COMING, today=self._today)
        self.add("starts_on", _("Start"), first, 4, required=True, check=self._check_first_day)
        self.add_time("starts", _("Start time"), span=2, missing=required_message)
        self.add("ends_on", _("End"), last, 4, required=True, check=self._check_last_day)
        self.add_time("ends", _("End time"), span=2, check=self._check_end, missing=required_message)

        self.frequency = ComboField()
        self.series = DatesSummary()
        self.add("frequency", _("Repeat"), self.frequency, 6)
        self.add(
            "repeat_until",
            _("Repeat until"),
            DateEdit(DateTense.COMING, today=self._today),
            6,
            required=True,
            check=self._check_series,
        )
        self.add_widget(self.series)

    def _add_venue_fields(self) -> None:
        self.add_section(_("Where"))
        self.add_text("place", _("Place"), span=6, check=self._check_venue_conflict)
        self.add_text("address", _("Address"), span=6)
        self.add_text("postcode", _("Postcode"), span=3)
        self.add_text("city", _("Town"), span=4)
        self.add_text("link", _("Video link"), span=5)

    def _add_practical_fields(self) -> None:
        self.add_section(_("Practical details"))
        self.add_text("host", _("Led by"), span=6)
        capacity_field = CountEdit(N_("Type at least one place, or leave the field empty for no limit."), max_digits=6)
        self.add("capacity", _("Places"), capacity_field, 6, help=_("Leave empty for no limit"))
        self.add("member_price", _("Price for members"), MoneyEdit(), 6, check=_check_price)
        self.add("guest_price", _("Price for guests"), MoneyEdit(), 6, check=_check_price)

        description = QPlainTextEdit()
        description.setMaximumHeight(80)
        self.add("description", _("Description"), description)
        self.is_draft = QCheckBox(_("Draft (not announced, left out of statistics)"))
        self.add_widget(self.is_draft)

    def show_series(self) -> None:
        """Name the frequencies after the start date, and show the end and size of the series if there is one."""
        first = self.value("starts_on")
        names = [(frequency, repetition.format_frequency(frequency, first or self._today())) for frequency in Frequency]
        # A saved event may belong to a series already, so "never" would be untrue.
        no_repetition = pgettext("repeat", "Never") if self.saved_start_date is None else _("Add no dates")
        self.frequency.set_options([(None, no_repetition), *names])

        frequency = self.frequency.value()
        self.set_required("repeat_until", frequency is not None, _("Choose the date on which the repetition ends."))
        self.fields["repeat_until"].setVisible(frequency is not None)

        dates = []
        if frequency is None:
            self._set_field_value("repeat_until", None)
        elif first:
            with suppress(ValidationError):  # the field shows the error once it is left
                dates = repetition.list_series_dates(first, frequency, self.value("repeat_until"))

        # The first date counts as new only if the event itself is.
        new_dates = [day for day in dates[1:] if not self._is_already_planned(day)]
        if self.saved_start_date is None:
            new_dates = dates[:1] + new_dates
        self.series.show_dates(new_dates, self.defaults, len(dates) - len(new_dates))

    def _is_already_planned(self, day: date) -> bool:
        title, place = ((self.value(key) or "").strip() for key in ("title", "place"))
        starts = self.value("starts")
        return starts is not None and EventSlot(title, place, datetime.combine(day, starts)) in self._other_slots

    def _check_series(self, until: date) -> tuple[str, str] | None:
        first = self.value("starts_on")
        frequency = self.frequency.value()
        try:
            if first and frequency:
                repetition.list_series_dates(first, frequency, until)
        except ValidationError as error:
            return "error", str(error)
        return None

    def set_choices(self, agenda: YearCalendar, event: EventRow | None) -> None:
        """Fill the kind and club choices, and keep the other events for the venue conflict check.

        An event's own kind stays available even if it is hidden.
        """
        event_kind_key = None if event is None else build_kind_key(event.kind, event.kind_id)
        keys_in_use = (event_kind_key, self.kind.value() if self.isVisible() else None)
        offered = [kind for kind in agenda.kinds if kind.is_offered or kind.id in keys_in_use] or agenda.kinds
        self.kind.set_options([(kind.id, kind.name) for kind in offered])

        groups = {group.id: group.name for group in agenda.groups}
        if event is not None and event.body_id is not None:
            groups[event.body_id] = event.body
        self.group.set_options([(None, pgettext("body", "None")), *groups.items()])

        entry_id = None if event is None else build_event_entry_id(event.id)
        self._others = [entry for entry in agenda.entries if entry.id != entry_id]
        self._other_slots = {slot for event_id, slot in agenda.slots.items() if event is None or event_id != event.id}

    def set_defaults(self, defaults: EventDefaults) -> None:
        """Apply the association's current date and currency to the form."""
        self.defaults = defaults
        for key in ("member_price", "guest_price"):
            control = self.fields[key].control
            assert isinstance(control, MoneyEdit)
            control.set_currency(get_currency(defaults.currency))

    def remember_start(self) -> None:
        """Remember the current start, so that changing it shifts the end by as much."""
        self._start = self._get_start()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """On leaving a date or time field, make the end follow the start and recheck the venue."""
        if event.type() == QEvent.Type.FocusOut:
            key = self._keys.get(watched)
            if key in ("starts_on", "starts"):
                self._move_end()
            if key in ("starts_on", "starts", "ends_on", "ends"):
                self.validate("place")
        return super().eventFilter(watched, event)

    def _move_end(self) -> None:
        start = self._get_start()
        end = self._get_end()
        before = self._start
        if start is not None and end is not None and before is not None and start != before:
            moved = end + (start - before)
            self._set_field_value("ends_on", moved.date())
            self._set_field_value("ends", moved.time())
            self.validate("ends_on")
            self.validate("ends")
        self._start = start or before

    def _set_field_value(self, key: str, value: Any) -> None:
        control = self.fields[key].control
        assert isinstance(control, (DateEdit, TimeEdit))
        control.set_value(value)

    def _get_start(self) -> datetime | None:
        return _combine(self.value("starts_on"), self.value("starts"))

    def _get_end(self) -> datetime | None:
        return _combine(self.value("ends_on"), self.value("ends"))

    def _today(self) -> date:
        return self.defaults.today

    def _check_first_day(self, day: date) -> tuple[str, str] | None:
        if day == self.saved_start_date:
            return None
        return check_upcoming_date(day, self.defaults.today, self.defaults.territory)

    def _check_venue_conflict(self, place: str) -> tuple[str, str] | None:
        start = self._get_start()
        end = self._get_end()
        if start is None or end is None:
            return None

        for other in self._others:
            first, last = (moment.replace(tzinfo=None) for moment in (other.starts_at, other.ends_at))
            if first < end and start < last and not other.is_cancelled and name_key(other.place) == name_key(place):
                hours = locale_formatting.format_time_range(first.time(), last.time())
                return "warning", _(
                    "This venue is already booked for “{title}”, {hours}", title=other.title, hours=hours
                )
        return None

    def _check_last_day(self, _value: object) -> tuple[str, str] | None:
        first = self.value("starts_on")
        last = self.value("ends_on")
        if first is not None and last is not None and last < first:
            return _build_end_before_start_error()
        return None

    def _check_end(self, _value: object) -> tuple[str, str] | None:
        start = self._get_start()
        end = self._get_end()
        is_wrong = start is not None and end is not None and start.date() == end.date() and end <= start
        return _build_end_before_start_error() if is_wrong else None


class EventEditor(FormPanel):
    """Emit a ``CreateEvent`` or ``EditEvent`` command through ``recorded`` for the page to run."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._detail: EventDetail | None = None
        self._kinds: dict[str, EventKindRow] = {}
        self._is_club = not context.member_kind.has_organisations
        self._form = EventForm(has_groups=bool(EVENT_ORGANISERS.enabled(context.features)))

        kinds = button(_("Edit types"), "link", compact=True, on=lambda: context.go_to(EventSettingsRoute()))
        # keyboard users reach the same page through the settings
        kinds.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._form.fields["kind"].add_link(kinds)
        for key in self._form.fields.keys() & {"body_id", "mode"}:  # align the fields of this row
            self._form.fields[key].title.setMinimumHeight(kinds.sizeHint().height())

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

    def open_new(self, agenda: YearCalendar, day: date, body_id: int | None = None) -> None:
        """Open the form of a new event on a date, optionally for a club; a saved draft is restored."""
        self._detail = None
        group = next((candidate for candidate in agenda.groups if candidate.id == body_id), None)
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
            "body_id": group.id if group else None,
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
            # A zero price is shown as an empty field.
            "member_price": detail.member_price or None,
            "guest_price": detail.guest_price or None,
            "description": detail.description,
        }
        if "body_id" in self._form.fields:
            values["body_id"] = event.body_id
        self._open(agenda, values, _("Edit the event"), f"event:{event.id}")

    def _open(self, agenda: YearCalendar, values: dict[str, Any], title: str, draft_name: str) -> None:
        is_new = self._detail is None
        self._form.saved_start_date = None if self._detail is None else self._detail.row.starts_on
        self._form.set_defaults(agenda.defaults)
        self.set_choices(agenda)

        is_online = values["mode"] is not EventMode.ON_SITE or bool(values["link"])
        for key in ("mode", "link"):
            self._form.fields[key].setVisible(is_online or not self._is_club)
        self._form.is_draft.setVisible(is_new and not self._is_club)
        self._form.is_draft.setChecked(False)
        self.record.setText(_("Create the event") if is_new else _("Save"))

        self.begin(values, title=title, draft_name=draft_name)
        self._form.remember_start()
        self._form.show_series()
        self._form.rooms.set_venues(agenda.rooms)
        self._form.focus("title")

    def _build_command(self, values: dict[str, Any]) -> CreateEvent | EditEvent:
        arguments = {key: value for key, value in values.items() if value is not None}
        if kind := self._kinds.get(arguments.pop("kind", "")):
            arguments |= {"kind": kind.kind, "kind_id": kind.kind_id}
        if self._detail is None:
            return CreateEvent(**arguments, is_draft=self._form.is_draft.isChecked())
        if "body_id" not in values:  # the field is not shown, and its value must not be lost
            arguments["body_id"] = self._detail.row.body_id
        return EditEvent(**arguments, event_id=self._detail.row.id, version=self._detail.row.version)


def _combine(day: date | None, local_time: time | None) -> datetime | None:
    return None if day is None or local_time is None else datetime.combine(day, local_time)


def _build_end_before_start_error() -> tuple[str, str]:
    return "error", _("The end comes before the start: check the dates and the hours.")


def _check_price(amount: Decimal) -> tuple[str, str] | None:
    return ("error", _("A price cannot be negative.")) if amount < 0 else None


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
