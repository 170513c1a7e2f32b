"""Who attended: everybody expected on one list, marked with one key, in the order in which the sheet comes back."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.association.rules.codes import begins_code, is_code
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import begins_name, search_key
from secretariat.meetings.commands import RecordPresence
from secretariat.meetings.rows import AttendanceRow, MeetingSheet
from secretariat.meetings.rules import PRESENCE_LABELS, Presence
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.part import MeetingPart
from secretariat.ui.scans import TakesScans, read_codes
from secretariat.ui.spelling import Spelling, way_back
from secretariat.ui.widgets.basics import KeyCap, boxed, button, fill, label, named_line, row
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.tags import FlowLayout

_TONES = {
    Presence.PRESENT: ("ok", "done"),
    Presence.REMOTE: ("info", "done"),
    Presence.REPRESENTED: ("plum", "part"),
    Presence.EXCUSED: ("neutral", "none"),
    Presence.ABSENT: ("neutral", "none"),
}
_KEYS = {
    Qt.Key.Key_P: Presence.PRESENT,
    Qt.Key.Key_D: Presence.REMOTE,
    Qt.Key.Key_R: Presence.REPRESENTED,
    Qt.Key.Key_E: Presence.EXCUSED,
    Qt.Key.Key_A: Presence.ABSENT,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class _Line:
    id: str
    row: AttendanceRow
    search_key: str


def _word(line: _Line) -> str:
    if line.row.presence is None:
        return _("Not recorded")
    word = _(PRESENCE_LABELS[line.row.presence])
    if line.row.presence is Presence.REPRESENTED:
        return _("Represented by {name}", name=line.row.represented_by)
    return word


def _columns() -> tuple[Column, ...]:
    return (
        Column(
            key="number",
            title=lambda: pgettext("column", "No."),
            text=lambda line: line.row.number,
            width=76,
            kind="muted",
        ),
        Column(
            key="name",
            title=lambda: _("Person"),
            text=lambda line: line.row.name,
            kind="two_lines",
            width=260,
            stretch=2,
            second=lambda line: line.row.organisation or line.row.title,
            sort=lambda line: line.row.sort_key,
        ),
        Column(key="votes", title=lambda: _("Votes"), text=lambda line: str(line.row.votes), kind="number", width=72),
        Column(
            key="presence",
            title=lambda: _("Presence"),
            text=_word,
            kind="pill",
            width=280,
            tone=lambda line: _TONES[line.row.presence][0] if line.row.presence else "neutral",
            sign=lambda line: _TONES[line.row.presence][1] if line.row.presence else "wait",
        ),
    )


class AttendanceView(MeetingPart, TakesScans):
    """Marks the chosen lines; letters act on the table only."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._meeting_id = 0
        super().__init__(_("Attendance"), parent=parent)
        self._live = Live(self, context)
        self.search = SearchField(_("Type three letters, then Enter…"), widths=(120, 248))
        read_codes(self.search)
        self.chips = ChipBar()
        for key, text in (
            ("all", pgettext("attendance", "Expected")),
            ("there", _("Attending")),
            ("missing", _("Not recorded yet")),
        ):
            self.chips.add_state(key, text)
        self.model = RowsModel(_columns())
        self.table = _Table(self.model)
        card = framed(self.table)
        self.holder = named_line(_("Name of the holder"), width=180)
        marks = FlowLayout(spacing=6)
        marks.addWidget(label(_("Mark the chosen lines:"), "small"))
        for letter, presence in _KEYS.items():
            made = button(_(PRESENCE_LABELS[presence]), compact=True, on=partial(self.mark, presence))
            marks.addWidget(boxed(row(made, KeyCap(letter.name.removeprefix("Key_")), spacing=4)))
            if presence is Presence.REPRESENTED:
                marks.addWidget(self.holder)
        self.clear_button = button(_("Clear the attendance"), "quiet", compact=True, on=self._clear_attendance)
        marks.addWidget(self.clear_button)
        self.guest = named_line(_("Guest or unexpected person"), width=248)
        guest = row(self.guest, button(_("Add as present"), icon="plus", on=self._add_guest), None, spacing=6)
        tools = row((self.search, 9), 8, self.chips, None)
        fill(self.body, tools, (card, 1), marks, guest)
        self.search.searched.connect(self.model.set_search)
        self.search.left_down.connect(self._leave_search)
        self.chips.chosen.connect(self._filter)
        self._spelling = Spelling(self._begins_name, self)
        self._spelling.spelled.connect(self._look_for)
        self.table.typed.connect(self._type)
        self.guest.returnPressed.connect(self._add_guest)

    def open_meeting(self, sheet: MeetingSheet) -> None:
        """Show the attendance of a meeting."""
        if sheet.id != self._meeting_id:
            self.holder.clear()
            self.guest.clear()
        self._meeting_id = sheet.id
        self.header.set_texts(_("Attendance"), sheet.title)
        self._live.ask(lambda app: app.meetings.attendance(sheet.id), self._show)

    def mark(self, presence: Presence) -> None:
        """Record the same presence for the chosen lines."""
        chosen = self.table.selected_rows() or ((self.table.current_row(),) if self.table.current_row() else ())
        rows = [line.row for line in chosen]
        holder = self.holder.text().strip()
        if not rows:
            self._context.notify(_("Choose at least one line first."), kind="refused")
            return
        if presence is Presence.REPRESENTED and not holder:
            self._context.notify(_("Type the name of the holder of the proxy first."), kind="refused")
            self.holder.setFocus()
            return
        meeting_id, service = self._meeting_id, self._app.meetings
        expected = [row.party_id for row in rows if row.party_id is not None]
        guests = [row for row in rows if row.party_id is None]
        by = holder if presence is Presence.REPRESENTED else ""

        def work(_progress: object) -> None:
            if expected:
                command = RecordPresence(
                    meeting_id=meeting_id, presence=presence, party_id=expected[0], represented_by=by
                )
                service.record_presences(expected, command)
            for guest in guests:
                service.record_presence(
                    RecordPresence(
                        meeting_id=meeting_id,
                        presence=presence,
                        name=guest.name,
                        attendance_id=guest.attendance_id,
                        represented_by=by,
                    )
                )

        act(self._context, work, owner=self)
        self.table.step(1)

    def _clear_attendance(self) -> None:
        """Remove the selected guest, or put the selected member back to « Not recorded »."""
        lines = self.table.selected_rows()
        attendance_id = lines[0].row.attendance_id if len(lines) == 1 else None
        if attendance_id is None:
            self._context.notify(_("Select one person whose attendance is recorded."), kind="refused")
            return
        act(self._context, lambda _progress: self._app.meetings.forget_presence(attendance_id), owner=self)

    def _type(self, letter: str, presence: Presence | None) -> None:
        """P, D, R, E, A mark the line; a name or a card that begins so marks nobody."""
        if self._spelling.spell(letter, is_key=presence is not None, is_roll_call=True) or presence is None:
            return
        if presence is Presence.REPRESENTED and not self.holder.text().strip():
            self._spelling.put_off(letter, partial(self.mark, presence))
        else:
            undo, line = way_back(self._context, self), self.table.currentIndex().row()

            def take_back() -> None:
                undo()
                self.table.selectRow(line)

            self._spelling.note(letter, take_back)
            self.mark(presence)

    def _begins_name(self, text: str) -> bool:
        names = (f"{line.row.name} {line.row.organisation}" for line in self.model.rows)
        return begins_code(text) or any(begins_name(text, name) for name in names)

    def _look_for(self, text: str) -> None:
        self.search.take_focus()
        self.search.insert(text)

    def _add_guest(self) -> None:
        name = self.guest.text().strip()
        if name:
            command = RecordPresence(meeting_id=self._meeting_id, presence=Presence.PRESENT, name=name)
            act(self._context, lambda _p: self._app.meetings.record_presence(command), owner=self)
            self.guest.clear()

    def _show(self, rows: Any) -> None:
        lines = [
            _Line(id=each.key, row=each, search_key=search_key(each.number, each.name, each.organisation))
            for each in rows
        ]
        there = sum(each.presence in (Presence.PRESENT, Presence.REMOTE, Presence.REPRESENTED) for each in rows)
        missing = sum(each.presence is None for each in rows)
        self.chips.set_counts({"all": len(rows), "there": there, "missing": missing})
        self.model.replace(lines)
        votes = sum(
            each.votes for each in rows if each.presence in (Presence.PRESENT, Presence.REMOTE, Presence.REPRESENTED)
        )
        title = self.header.subtitle.text().split(" · ")[0]
        counted = ngettext("{count} vote", "{count} votes", votes)
        self.header.subtitle.setText(f"{title} · {counted}")

    def _filter(self, key: str) -> None:
        there = (Presence.PRESENT, Presence.REMOTE, Presence.REPRESENTED)
        tests = {"there": lambda line: line.row.presence in there, "missing": lambda line: line.row.presence is None}
        self.model.set_filter("presence", tests.get(key))

    def _leave_search(self) -> None:
        """What was scanned checks its bearer in; what was typed leads to the lines found."""
        text = self.search.text()
        if is_code(text):
            self.search.clear()  # free at once for the next card
            self.take_scan(text)
        else:
            self._into_table()

    def take_scan(self, code: str) -> bool:
        """Check the bearer of a card in."""
        meeting_id = self._meeting_id

        def check_in(_progress: object) -> None:
            party_id, bearer = self._app.sitting.bearer_of(meeting_id, code)
            self._app.meetings.record_presence(
                RecordPresence(meeting_id=meeting_id, presence=Presence.PRESENT, party_id=party_id, organisation=bearer)
            )

        act(self._context, check_in, owner=self)
        return True

    def _into_table(self) -> None:
        self.table.setFocus()
        shown = self.model.shown_rows()
        if self.table.current_row() is None and shown:
            self.table.select_id(shown[0].id)


class _Table(RowsView):
    """Letters are ``typed``, with the presence that each stands for if any, instead of going to a row."""

    typed = Signal(str, object)

    def __init__(self, model: RowsModel) -> None:
        super().__init__(model, row_height=46, name=_("Attendance"))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.text().isalnum() and not event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.typed.emit(event.text(), None if event.modifiers() else _KEYS.get(Qt.Key(event.key())))
        else:
            super().keyPressEvent(event)
