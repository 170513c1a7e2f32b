"""Tick who attended in short minutes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.short_minutes.documents import format_office
from secretariat.features.meetings.short_minutes.rows import ListedPerson
from secretariat.features.meetings.ui.short_minutes.tick_boxes import make_tick_box, make_tick_heading
from secretariat.ui.widgets.basic_controls import button, row, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders


class PersonTick(QWidget):
    """Tick one person as present. An unticked member is absent, unless marked as excused or represented."""

    edited = Signal(object)

    def __init__(self, person: ListedPerson, holders: Sequence[str]) -> None:
        super().__init__()
        self._person = person
        self._has_holders = bool(holders) and not person.is_guest

        detail = pgettext("attendance", "guest") if person.is_guest else format_office(person)
        self.present = make_tick_box(", ".join(filter(None, (person.name, detail))))
        self.excused = make_tick_box(pgettext("attendance", "excused"))
        self.excused.setAccessibleName(f"{person.name}, {self.excused.text()}")
        options = [(name, _("proxy to {name}", name=name)) for name in holders if name != person.name]
        self.holder = with_accessible_name(ComboField([("", _("no proxy")), *options]), _("Represented by"))
        self.holder.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.setLayout(row(self.present, self.excused, self.holder, spacing=6, margins=(0, 0, 10, 0)))

        self.present.clicked.connect(self._emit)
        self.excused.clicked.connect(self._emit)
        self.holder.activated.connect(self._emit)

    def show_person(self, person: ListedPerson) -> None:
        self._person = person
        self.present.setChecked(person.is_present)
        self.excused.setChecked(person.presence is AttendanceStatus.EXCUSED)
        self.excused.setHidden(person.is_present or bool(person.represented_by))
        self.holder.set_value(person.represented_by)
        self.holder.setHidden(person.is_present or not self._has_holders)

    def _emit(self) -> None:
        holder = ""
        if self.present.isChecked():
            presence = AttendanceStatus.PRESENT
        elif self.holder.value():
            presence = AttendanceStatus.REPRESENTED
            holder = self.holder.value()
        elif self.excused.isChecked():
            presence = AttendanceStatus.EXCUSED
        else:
            presence = AttendanceStatus.ABSENT
        self.edited.emit(replace(self._person, presence=presence, represented_by=holder))


class _GuestField(NamePicker[CommitteePersonChoice]):
    cancelled = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.cancelled.emit()
        else:
            super().keyPressEvent(event)


class AttendanceTicks(QWidget):
    """List the people of a meeting. ``edited`` emits all of them; unticking a guest removes the guest."""

    edited = Signal(object)
    choices_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._people: tuple[ListedPerson, ...] = ()
        self._shape: object = None
        self.ticks: list[PersonTick] = []
        self._flow = FlowLayout(self, spacing=6)
        self.add_guest = button(pgettext("attendance", "Guest"), "link", icon="plus", compact=True, on=self._ask_guest)
        self.guest = with_accessible_name(_GuestField(outsiders=Outsiders.AS_TYPED), _("Guest’s name"), width=220)
        for widget in (make_tick_heading(_("People present:")), self.add_guest, self.guest):
            self._flow.addWidget(widget)
        self.guest.hide()

        self.guest.editingFinished.connect(self._add_guest)
        self.guest.value_changed.connect(self._add_guest)
        self.guest.cancelled.connect(self._close_guest)

    def show_people(self, people: tuple[ListedPerson, ...], *, allows_proxies: bool) -> None:
        self._people = people
        holders = [person.name for person in people if not person.is_guest] if allows_proxies else []
        shape = ([(person.key, person.name, person.title, person.is_guest) for person in people], holders)
        if shape != self._shape:
            for tick in self.ticks:
                self._flow.removeWidget(tick)
                tick.hide()
                tick.deleteLater()

            self._shape = shape
            self.ticks = [PersonTick(person, holders) for person in people]
            previous = self.add_guest.previousInFocusChain() or self
            for index, tick in enumerate(self.ticks, start=1):
                self._flow.insert_widget(index, tick)
                tick.edited.connect(self._on_tick)
                tick.show()
                for control in (tick.present, tick.excused, tick.holder):
                    QWidget.setTabOrder(previous, control)
                    previous = control

        for tick, person in zip(self.ticks, people, strict=True):
            tick.show_person(person)

    def _on_tick(self, edited: ListedPerson) -> None:
        if edited.is_guest and not edited.is_present:
            people = [person for person in self._people if person.key != edited.key]
        else:
            people = [edited if person.key == edited.key else person for person in self._people]
        self.edited.emit(tuple(people))

    def _ask_guest(self) -> None:
        self.guest.show()
        self.guest.setFocus()
        self.add_guest.hide()
        self.choices_requested.emit()

    def _close_guest(self) -> None:
        self.guest.clear()
        self.add_guest.show()
        if self.guest.hasFocus():
            self.add_guest.setFocus()
        self.guest.hide()

    def _add_guest(self) -> None:
        choice = self.guest.known_value()
        name = self.guest.outsider()
        if choice is None and not name:
            return

        guest = ListedPerson(name=name, is_guest=True)
        if choice is not None:
            guest = replace(guest, name=choice.name, party_id=choice.person_id)
        self._close_guest()
        if all(person.key != guest.key for person in self._people):
            self.edited.emit((*self._people, guest))
