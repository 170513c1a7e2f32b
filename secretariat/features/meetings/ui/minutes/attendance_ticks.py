"""Tick who attended the meeting of a small committee, on the page of its minutes."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.ui.shared.person_choices import describe_person
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.rows import MeetingAttendanceRow, MeetingDetail
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, AttendanceStatus
from secretariat.features.meetings.ui.minutes.tick_boxes import make_tick_box, make_tick_heading
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button, row, with_accessible_name
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders


class PersonTick(QWidget):
    """Tick one person as present or excused. ``marked`` emits the person's row and the new status."""

    marked = Signal(object, object)

    def __init__(self, person: MeetingAttendanceRow) -> None:
        super().__init__()
        self._person = person
        self.present = make_tick_box(person.name)
        self.excused = make_tick_box(pgettext("attendance", "excused"))
        self.excused.setAccessibleName(f"{person.name}, {self.excused.text()}")
        self.setLayout(row(self.present, self.excused, spacing=6, margins=(0, 0, 10, 0)))
        self.present.clicked.connect(self._emit)
        self.excused.clicked.connect(self._emit)

    def show_person(self, person: MeetingAttendanceRow) -> None:
        self._person = person
        self.present.setText(_format_person(person).replace("&", "&&"))
        self.present.setChecked(person.presence in ATTENDING_STATUSES)
        self.excused.setChecked(person.presence is AttendanceStatus.EXCUSED)
        self.excused.setVisible(person.presence in (AttendanceStatus.ABSENT, AttendanceStatus.EXCUSED))

    def _emit(self) -> None:
        if self.present.isChecked():
            presence = AttendanceStatus.PRESENT
        elif self.excused.isChecked():
            presence = AttendanceStatus.EXCUSED
        else:
            presence = AttendanceStatus.ABSENT
        self.marked.emit(self._person, presence)


def _format_person(person: MeetingAttendanceRow) -> str:
    if person.presence is AttendanceStatus.REPRESENTED:
        proxy = _("proxy to {name}", name=person.represented_by)
        return f"{person.name}, {proxy}"
    if not person.is_on_roll:
        guest = pgettext("attendance", "guest")
        return f"{person.name}, {guest}"
    return person.name


class _GuestField(NamePicker[CommitteePersonChoice]):
    cancelled = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.cancelled.emit()
        else:
            super().keyPressEvent(event)


class AttendanceTicks(QWidget):
    """Show a meeting's attendance list as tick boxes, and record each tick. Unticking a guest removes the guest."""

    recorded = Signal()

    def __init__(self, context: UiContext, ask_members: Callable[[], None]) -> None:
        super().__init__()
        self._context = context
        self._app = context.opened
        self._meeting_id = 0
        self._people: Sequence[MeetingAttendanceRow] = ()
        self.ticks: list[PersonTick] = []

        self.tick_all = button(_("Tick all"), compact=True, on=self._tick_all)
        self.add_member = button(pgettext("function", "Member"), "link", icon="plus", compact=True, on=ask_members)
        self.add_guest = button(pgettext("attendance", "Guest"), "link", icon="plus", compact=True, on=self._ask_guest)
        self.guest = with_accessible_name(_GuestField(outsiders=Outsiders.AS_TYPED), _("Guest’s name"), width=220)
        self._flow = FlowLayout(self, spacing=6)
        for widget in (
            make_tick_heading(_("People present:")),
            self.tick_all,
            self.add_member,
            self.add_guest,
            self.guest,
        ):
            self._flow.addWidget(widget)
        self.guest.hide()

        self.guest.editingFinished.connect(self._add_guest)
        self.guest.value_changed.connect(self._add_guest)
        self.guest.cancelled.connect(self._close_guest)

    def show_people(self, meeting: MeetingDetail, people: Sequence[MeetingAttendanceRow]) -> None:
        if [person.key for person in people] != [person.key for person in self._people]:
            self._build_ticks(people)
        self._meeting_id = meeting.id
        self._people = people

        for tick, person in zip(self.ticks, people, strict=True):
            tick.show_person(person)
        self.tick_all.setVisible(bool(self._list_unmarked_ids()))

    def _build_ticks(self, people: Sequence[MeetingAttendanceRow]) -> None:
        for tick in self.ticks:
            self._flow.removeWidget(tick)
            tick.hide()
            tick.deleteLater()

        self.ticks = [PersonTick(person) for person in people]
        previous = self.tick_all.previousInFocusChain() or self
        for index, tick in enumerate(self.ticks, start=1):
            self._flow.insert_widget(index, tick)
            tick.marked.connect(self._mark)
            tick.show()
            for control in (tick.present, tick.excused):
                QWidget.setTabOrder(previous, control)
                previous = control

    def _list_unmarked_ids(self) -> list[int]:
        return [person.party_id for person in self._people if person.presence is None and person.party_id is not None]

    def _tick_all(self) -> None:
        party_ids = self._list_unmarked_ids()
        command = RecordPresence(meeting_id=self._meeting_id, presence=AttendanceStatus.PRESENT, party_id=party_ids[0])
        act(self._context, lambda _p: self._app.meetings.record_presences(party_ids, command), owner=self)

    def _mark(self, person: MeetingAttendanceRow, presence: AttendanceStatus) -> None:
        meetings = self._app.meetings
        command = RecordPresence(
            meeting_id=self._meeting_id,
            presence=presence,
            party_id=person.party_id,
            name=person.name,
            attendance_id=person.attendance_id,
        )

        def record(_progress: object) -> None:
            if person.attendance_id is not None and not person.is_on_roll and presence is AttendanceStatus.ABSENT:
                meetings.remove_presence(person.attendance_id)
            else:
                meetings.record_presence(command)

        # A tick that is refused goes back to what is recorded.
        act(self._context, record, owner=self, is_quiet=True).ended.connect(self.recorded)

    def _ask_guest(self) -> None:
        self.guest.show()
        self.guest.setFocus()
        self.add_guest.hide()
        act(
            self._context,
            lambda _p: self._app.committees.person_choices(),
            on_done=lambda people: self.guest.set_choices(map(describe_person, people)),
            owner=self,
        )

    def _close_guest(self) -> None:
        self.guest.clear()
        self.add_guest.show()
        if self.guest.hasFocus():
            self.add_guest.setFocus()
        self.guest.hide()

    def _add_guest(self) -> None:
        choice = self.guest.known_value()
        name = self.guest.outsider() if choice is None else choice.name
        if not name:
            return

        self._close_guest()
        command = RecordPresence(
            meeting_id=self._meeting_id,
            presence=AttendanceStatus.PRESENT,
            party_id=None if choice is None else choice.person_id,
            name=name,
        )
        act(self._context, lambda _p: self._app.meetings.record_presence(command), owner=self)
