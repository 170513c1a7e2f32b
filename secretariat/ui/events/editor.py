"""The form of an event beside the month: hours of the wall clock, places, prices."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.association.phrases import check_coming
from secretariat.base import formats
from secretariat.base.dates import Tense
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.money import currency
from secretariat.base.text import bare
from secretariat.bodies.rules import BodyKind
from secretariat.directory.places import EventSettings
from secretariat.events.commands import CreateEvent, EditEvent
from secretariat.events.rows import EventDefaults, EventRow, EventSheet
from secretariat.events.rows.kinds import KindRow
from secretariat.events.rules import EventKind, EventMode
from secretariat.events.rules.kinds import kind_key
from secretariat.ui.context import UiContext
from secretariat.ui.events import words
from secretariat.ui.events.entries import AgendaEntry, YearAgenda
from secretariat.ui.events.rooms import RoomField
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.values import CountEdit, MoneyEdit

WIDTH = 640
_FIRST, _LENGTH = time(9), timedelta(minutes=90)


class EventForm(Form):
    """The fields of an event; the end follows the start, the town follows the postcode."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.defaults = EventDefaults(time_zone="Europe/Paris", currency="EUR", today=date.today())
        self._start: datetime | None = None
        self.known_day: date | None = None
        self._others: list[AgendaEntry] = []
        description = QPlainTextEdit()
        description.setMaximumHeight(80)
        self.is_draft = QCheckBox(_("Draft: not announced, counted nowhere"))
        self.add("title", _("Title"), QLineEdit(), required=True)
        needed = _("This field is required: fill it in.")
        self.kind, self.group = ComboField(), ComboField()
        self.add("kind", pgettext("event", "Kind"), self.kind, 4, missing=needed)
        self.add("body_id", _("Club or commission"), self.group, 4)
        self.add("mode", _("Way of taking part"), EnumField(EventMode, words.MODES), 4)
        first, last = (DateEdit(Tense.COMING, today=self._today) for _field in range(2))
        self.add("starts_on", _("Start"), first, 4, required=True, check=self._check_first_day)
        self.add("starts", _("Start hour"), TimeEdit(), 2, missing=needed)
        self.add("ends_on", _("End"), last, 4, required=True, check=self._check_last_day)
        self.add("ends", _("End hour"), TimeEdit(), 2, check=self._check_end, missing=needed)
        self.section(_("Where"))
        self.add("place", _("Place"), QLineEdit(), 6, check=self._check_room)
        self.add("address", _("Address"), QLineEdit(), 6)
        self.add("postcode", _("Postcode"), QLineEdit(), 3)
        self.add("city", _("Town"), QLineEdit(), 4)
        self.add("link", _("Video link"), QLineEdit(), 5)
        self.section(_("For whom"))
        self.add("host", _("Led by"), QLineEdit(), 6)
        places = CountEdit(N_("Type at least one place, or leave the field empty for no limit."), figures=6)
        self.add("capacity", _("Places"), places, 6, help=_("Empty: no limit"))
        self.add("member_price", _("Price for members"), MoneyEdit(), 6, check=_check_price)
        self.add("guest_price", _("Price for guests"), MoneyEdit(), 6, check=_check_price)
        self.add("description", _("Description"), description)
        self.add_widget(self.is_draft)
        self.rooms = RoomField(self)

    def offer(self, agenda: YearAgenda, event: EventRow | None) -> None:
        """Take the kinds and the clubs, and what takes a room already; an event keeps a kind that was put away."""
        own = None if event is None else kind_key(event.kind, event.kind_id)
        kept = (own, self.kind.value() if self.isVisible() else None)
        offered = [each for each in agenda.kinds if each.is_offered or each.id in kept] or agenda.kinds
        self.kind.set_options([(each.id, each.name) for each in offered])
        groups = {each.id: each.name for each in agenda.groups}
        if event is not None and event.body_id is not None:
            groups[event.body_id] = event.body
        self.group.set_options([(None, pgettext("body", "None")), *groups.items()])
        self._others = [each for each in agenda.entries if event is None or each.id != f"event:{event.id}"]

    def begin(self, defaults: EventDefaults) -> None:
        """Take the association's day and currency."""
        self.defaults = defaults
        for key in ("member_price", "guest_price"):
            control = self.fields[key].control
            assert isinstance(control, MoneyEdit)
            control.set_currency(currency(defaults.currency))

    def remember_start(self) -> None:
        """From now on, a moved start takes the end along."""
        self._start = self._moment("starts")

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.FocusOut:
            key = self._keys.get(watched)
            if key in ("starts_on", "starts"):
                self._move_end()
            if key and key.removesuffix("_on") in ("starts", "ends"):
                self.validate("place")
        return super().eventFilter(watched, event)

    def _move_end(self) -> None:
        start, end, before = self._moment("starts"), self._moment("ends"), self._start
        if start is not None and end is not None and before is not None and start != before:
            moved = end + (start - before)
            self._put("ends_on", moved.date())
            self._put("ends", moved.time())
            self.validate("ends_on")
            self.validate("ends")
        self._start = start or before

    def _put(self, key: str, value: Any) -> None:
        control = self.fields[key].control
        assert isinstance(control, (DateEdit, TimeEdit))
        control.set_value(value)

    def _moment(self, name: str) -> datetime | None:
        on, at = self.value(f"{name}_on"), self.value(name)
        return None if on is None or at is None else datetime.combine(on, at)

    def _today(self) -> date:
        return self.defaults.today

    def _check_first_day(self, day: date) -> tuple[str, str] | None:
        return None if day == self.known_day else check_coming(day, self.defaults.today, self.defaults.territory)

    def _check_room(self, place: str) -> tuple[str, str] | None:
        start, end = self._moment("starts"), self._moment("ends")
        if start is None or end is None:
            return None
        for other in self._others:
            first, last = (each.replace(tzinfo=None) for each in (other.starts_at, other.ends_at))
            if first < end and start < last and not other.is_cancelled and bare(other.place) == bare(place):
                hours = formats.time_range(first.time(), last.time())
                return "warning", _("Taken by “{title}”, {hours}", title=other.title, hours=hours)
        return None

    def _check_last_day(self, _value: object) -> tuple[str, str] | None:
        first, last = self.value("starts_on"), self.value("ends_on")
        return _order() if first is not None and last is not None and last < first else None

    def _check_end(self, _value: object) -> tuple[str, str] | None:
        start, end = self._moment("starts"), self._moment("ends")
        is_wrong = start is not None and end is not None and start.date() == end.date() and end <= start
        return _order() if is_wrong else None


class EventEditor(Editor):
    """Gives a ``CreateEvent`` or an ``EditEvent`` in ``recorded``; the page runs it."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._sheet: EventSheet | None = None
        self._kinds: dict[str, KindRow] = {}
        self._form = EventForm()
        kinds = button(_("Name the kinds"), "link", compact=True, on=lambda: context.go_to(EventSettings()))
        kinds.setFocusPolicy(Qt.FocusPolicy.ClickFocus)  # the settings lead there too
        self._form.fields["kind"].add_link(kinds)
        for key in ("body_id", "mode"):  # they stand on one line
            self._form.fields[key].title.setMinimumHeight(kinds.sizeHint().height())
        super().__init__(
            self._form,
            self._command,
            title=_("New event"),
            verb=_("Create the event"),
            drafts=context.drafts,
            draft_name="event:new",
            parent=parent,
        )

    def offer(self, agenda: YearAgenda) -> None:
        """Follow the kinds, the clubs and the other events, also while something is typed."""
        self._kinds = {each.id: each for each in agenda.kinds}
        self._form.offer(agenda, self._sheet.row if self._sheet else None)

    def open_new(self, agenda: YearAgenda, day: date, body_id: int | None = None) -> None:
        """An empty form on a day, for a club or a commission if one is given; or the draft that was left."""
        self._sheet = None
        group = next((each for each in agenda.groups if each.id == body_id), None)
        usual = EventKind.OTHER
        if group is not None:
            usual = EventKind.CLUB if group.kind is BodyKind.CLUB else EventKind.COMMISSION
        offered = [each.id for each in agenda.kinds if each.is_offered]
        start = datetime.combine(day, _FIRST)
        end = start + _LENGTH
        values = dict.fromkeys(self._form.fields) | {
            "starts_on": start.date(),
            "starts": start.time(),
            "ends_on": end.date(),
            "ends": end.time(),
            "kind": usual.value if usual in offered or not offered else offered[0],
            "mode": EventMode.ON_SITE,
            "body_id": group and group.id,
            "title": group and group.name,
        }
        self._open(agenda, values, _("New event"), "event:new" if group is None else f"event:new:{group.id}")

    def open_sheet(self, sheet: EventSheet, agenda: YearAgenda) -> None:
        """The form of an event that exists, or the draft of its change."""
        self._sheet = sheet
        event = sheet.row
        hours = {"starts": event.starts_at.time(), "ends": event.ends_at.time()}
        told = {key: getattr(sheet if hasattr(sheet, key) else event, key) for key in self._form.fields.keys() - hours}
        # A price of nothing is an empty field.
        told |= {"member_price": sheet.member_price or None, "guest_price": sheet.guest_price or None}
        told["kind"] = kind_key(event.kind, event.kind_id)
        self._open(agenda, told | hours, _("Edit the event"), f"event:{event.id}")

    def _open(self, agenda: YearAgenda, values: dict[str, Any], title: str, draft_name: str) -> None:
        is_new = self._sheet is None
        self._form.known_day = None if self._sheet is None else self._sheet.row.starts_on
        self._form.begin(agenda.defaults)
        self.offer(agenda)
        self._form.is_draft.setVisible(is_new)
        self._form.is_draft.setChecked(False)
        self.record.setText(_("Create the event") if is_new else _("Record"))
        self.begin(values, title=title, draft_name=draft_name)
        self._form.remember_start()
        self._form.rooms.offer(agenda.rooms)
        self._form.focus("title")

    def _command(self, values: dict[str, Any]) -> CreateEvent | EditEvent:
        given = {key: value for key, value in values.items() if value is not None}
        if kind := self._kinds.get(given.pop("kind", "")):
            given |= {"kind": kind.kind, "kind_id": kind.kind_id}
        if self._sheet is None:
            return CreateEvent(**given, is_draft=self._form.is_draft.isChecked())
        return EditEvent(**given, event_id=self._sheet.row.id, version=self._sheet.row.version)


def _order() -> tuple[str, str]:
    return "error", _("The end comes before the start: check the dates and the hours.")


def _check_price(amount: Decimal) -> tuple[str, str] | None:
    return ("error", _("A price cannot be negative.")) if amount < 0 else None
