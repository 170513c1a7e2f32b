"""Define the fields of the form that creates or edits an event."""

from __future__ import annotations

from contextlib import suppress
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QEvent, QObject
from PySide6.QtWidgets import QCheckBox, QPlainTextEdit

from secretariat.core import locale_formatting
from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.money import get_currency
from secretariat.core.text_normalization import name_key
from secretariat.features.association.date_warnings import check_upcoming_date
from secretariat.features.events.rows.events import (
    EventDefaults,
    EventRow,
    EventSlot,
)
from secretariat.features.events.rules import repetition
from secretariat.features.events.rules.events import EventMode, build_kind_key
from secretariat.features.events.rules.repetition import Frequency
from secretariat.features.events.ui.calendar_entries import YearCalendar
from secretariat.features.events.ui.dates_summary import DatesSummary
from secretariat.features.events.ui.shared import event_text
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry, build_event_entry_id
from secretariat.features.events.ui.venue_autofill import VenueAutofill
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit, PriceTaxField
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit


class EventForm(FormWidget):
    """Hold the fields of an event; the end moves with the start and the postcode fills in the town."""

    def __init__(self, *, has_groups: bool, has_invoices: bool) -> None:
        super().__init__()
        self.has_invoices = has_invoices
        self.defaults = EventDefaults(time_zone="Europe/Paris", currency="EUR", today=read_system_date())
        self._start: datetime | None = None
        self.saved_start_date: date | None = None
        self._others: list[EventCalendarEntry] = []
        self._other_slots: set[EventSlot] = set()

        self._add_identity_fields(has_groups=has_groups)
        self._add_date_fields()
        self._add_venue_fields()
        self._add_practical_fields()

        self.venue_autofill = VenueAutofill(self)
        self.show_series()
        self.changed.connect(self.show_series)
        self.changed.connect(self.show_attendance_total)

    def _add_identity_fields(self, *, has_groups: bool) -> None:
        self.add_text("title", _("Title"), required=True)

        required_message = _("This field is required: fill it in.")
        self.kind = ComboField()
        self.group = ComboField()
        self.add("kind", pgettext("event", "Kind"), self.kind, 4 if has_groups else 6, missing=required_message)
        if has_groups:
            self.add("committee_id", _("Club or commission"), self.group, 4)
        else:
            self.group.setParent(self)  # not earlier, since Tab goes through fields as they got their parent
            self.group.hide()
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

        help_text = _("Optional. The total, including the people ticked by name.")
        self.add("attendance_total", _("Number of people present"), CountEdit(max_digits=6), help=help_text)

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
        self.taxes = PriceTaxField()
        self.add("taxation", _("Tax"), self.taxes)
        for key, title in (("member_price", _("Price for members")), ("guest_price", _("Price for guests"))):
            price = PriceEdit()
            self.add(key, title, price, 6, check=_check_price)
            self.taxes.govern(price.set_taxation)

        description = QPlainTextEdit()
        description.setMaximumHeight(80)
        self.add("description", _("Description"), description)
        self.draft_box = QCheckBox(_("Draft (not announced, left out of statistics)"))
        self.add_widget(self.draft_box)

    @property
    def _is_new_event(self) -> bool:
        return self.saved_start_date is None

    def show_series(self) -> None:
        """Name the frequencies after the start date, and show the end and size of the series if there is one."""
        first = self.value("starts_on")
        names = [(frequency, repetition.format_frequency(frequency, first or self._today())) for frequency in Frequency]
        # A saved event may belong to a series already, so "never" would be untrue.
        no_repetition = pgettext("repeat", "Never") if self._is_new_event else _("Add no dates")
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
        if self._is_new_event:
            new_dates = dates[:1] + new_dates
        self.series.show_dates(new_dates, self.defaults, len(dates) - len(new_dates))

    def show_attendance_total(self) -> None:
        """Offer the number of people present from the event's first day on."""
        first = self.value("starts_on")
        has_begun = first is not None and first <= self._today()
        field = self.fields["attendance_total"]
        field.setVisible(has_begun or bool(self.get_control("attendance_total", CountEdit).text()))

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
        if event is not None and event.committee_id is not None:
            groups[event.committee_id] = event.committee
        self.group.set_options([(None, pgettext("body", "None")), *groups.items()])

        entry_id = None if event is None else build_event_entry_id(event.id)
        self._others = [entry for entry in agenda.entries if entry.id != entry_id]
        self._other_slots = {slot for event_id, slot in agenda.slots.items() if event is None or event_id != event.id}

    def set_defaults(self, defaults: EventDefaults) -> None:
        """Apply the association's current date and currency to the form."""
        self.defaults = defaults
        self.taxes.set_currency(get_currency(defaults.currency))
        for key in ("member_price", "guest_price"):
            self.get_control(key, PriceEdit).set_currency(get_currency(defaults.currency))

    def remember_start(self) -> None:
        """Remember the current start, so that changing it shifts the end by as much."""
        self._start = self._get_start()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """On leaving a date or time field, make the end follow the start and recheck the venue."""
        if event.type() == QEvent.Type.FocusOut:
            key = self._keys.get(watched)
            is_start = key in ("starts_on", "starts")
            is_end = key in ("ends_on", "ends")
            if is_start:
                self._move_end()
            if is_start or is_end:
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
            first = other.starts_at.replace(tzinfo=None)
            last = other.ends_at.replace(tzinfo=None)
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


def _combine(day: date | None, local_time: time | None) -> datetime | None:
    return None if day is None or local_time is None else datetime.combine(day, local_time)


def _build_end_before_start_error() -> tuple[str, str]:
    return "error", _("The end comes before the start: check the dates and the hours.")


def _check_price(amount: Decimal) -> tuple[str, str] | None:
    return ("error", _("A price cannot be negative.")) if amount < 0 else None
