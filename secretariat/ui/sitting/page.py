"""A sitting in its own frame: check-in at the left, the vote in the middle, the agenda at the right."""

from __future__ import annotations

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from secretariat.association.rules import MeetingKind
from secretariat.directory.places import OneMeeting, Place, Sitting
from secretariat.meetings.rules import Part
from secretariat.meetings.sitting.rules import QuorumNow
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.store.changes import Changes
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.pause import pause
from secretariat.ui.scans import TakesScans
from secretariat.ui.sitting.actions import SittingActions
from secretariat.ui.sitting.agenda import AgendaColumn, Point, points_of
from secretariat.ui.sitting.centre import Centre
from secretariat.ui.sitting.finder import Finder
from secretariat.ui.sitting.frame import KeysStrip, SittingHeader
from secretariat.ui.sitting.keys import OWN_KEYS, answer_key, strip_keys
from secretariat.ui.sitting.presence import DoorPanel, PresenceColumn
from secretariat.ui.sitting.reading import Read, read_sitting
from secretariat.ui.sitting.room_screen import RoomScreen
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.sitting.way_actions import WayActions
from secretariat.ui.sitting.wiring import connect
from secretariat.ui.spelling import Spelling
from secretariat.ui.widgets.basics import boxed, column, line, row
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.typed_ahead import TypedAhead

NARROW, LOW = 1200, 640
LEFT, NARROW_LEFT = 336, 304


class SittingPage(Page, TakesScans):
    """The window shows it without its tabs; everything answers the keyboard."""

    has_own_frame = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self.app = context.opened
        self.meeting_id = 0
        self.live: LiveSitting | None = None
        self.finder = Finder(())
        self.points: tuple[Point, ...] = ()
        self.current = ""
        self.focus_when_read = False
        self._is_agenda_lent = False  # shown for a note only
        self.typed_ahead = TypedAhead(self)  # while a vote is being opened
        self.heard = 0  # the last action of this seat; its notice comes before its answer
        self.screen_window: RoomScreen | None = None
        self.actions_of, self.ways = SittingActions(self), WayActions(self)
        self.header = SittingHeader("")
        self.header.set_clock(self.app.clock.now)
        self.presence = PresenceColumn()
        self.centre = Centre(self.context.drafts)
        self.opening, self.closed, self.talk = self.centre.opening, self.centre.closed, self.centre.talk
        self.vote, self.election, self.recusal = self.centre.vote, self.centre.election, self.centre.recusal
        self.agenda = AgendaColumn()
        self.keys = KeysStrip()
        self.spelling = Spelling(lambda text: self.finder.begins_name(text), self)
        self.presence.setProperty("holds_notices", True)
        self._lay_out()
        self.reading = Live(self, context)
        self.reading.is_shown = self._is_shown
        self.reading.is_known = self._is_arrival
        self._again = pause(self, 0, self.load)
        connect(self)

    def _lay_out(self) -> None:
        foot = Panel("window", margins=(24, 4, 24, 8), spacing=0)
        foot.add(self.keys)
        middle = boxed(column((self.centre, 1), foot, spacing=0))
        self._edge = line(vertical=True)
        below = row(self.presence, line(vertical=True), (middle, 1), self._edge, self.agenda, spacing=0)
        self.setLayout(column(self.header, (below, 1), spacing=0))

    # What the window asks

    def go_to(self, place: Place) -> None:
        if isinstance(place, Sitting):
            self.show_record(place.meeting_id)

    def show_record(self, record_id: int) -> None:
        """Hold the sitting of a meeting."""
        if record_id != self.meeting_id:
            self.live, self.current = None, ""
            self.presence.door.say("ok", "")
        self.meeting_id = record_id
        self.agenda.notes.show_typed((self.context.drafts.get(self._note_draft()) or {}).get("text", ""))
        self.focus_when_read = True
        self.load()

    def keep_draft(self) -> None:
        """A note that is being typed outlives the window."""
        if text := self.agenda.notes.field.toPlainText():
            self.context.drafts.keep(self._note_draft(), {"text": text})
        else:
            self.context.drafts.forget(self._note_draft())

    def _note_draft(self) -> str:
        return f"sitting-note:{self.meeting_id}"

    def search_field(self) -> DoorPanel:
        """Ctrl+F goes to check-in."""
        return self.presence.door

    def edit_record(self) -> None:
        """F2: somebody arrives."""
        self.show_door().begin_arrival()

    def take_scan(self, code: str) -> bool:
        """Somebody arrives, unless the door is closed; the typing goes on where it was."""
        if self.presence.door.isEnabled():
            self.presence.door.arrival.enter(code)
        return self.presence.door.isEnabled()

    def new_record(self) -> None:
        """Ctrl+N: a note for the minutes."""
        if self.agenda.isHidden():
            self.toggle_agenda()
            self._is_agenda_lent = True
        self.agenda.notes.begin()

    def end_note(self) -> None:
        """Back to the point, and to the columns as they were."""
        if self._is_agenda_lent:
            self.show_door()
        self.take_focus()

    def show_door(self) -> DoorPanel:
        """The door, brought back where the agenda had taken its place."""
        if self.presence.isHidden():
            self.toggle_agenda()
        return self.presence.door

    def step_back(self) -> None:
        """Échap: out of a field first, then out of the sitting; it stays open."""
        focus = self.focusWidget()
        if self.presence.door.is_busy:
            self.presence.door.end_departure()
        elif self.presence.door.give_back() or self.centre.leave_aside():
            return
        elif isinstance(focus, (QLineEdit, QPlainTextEdit)) and self.live is not None and self.live.is_open:
            self.take_focus()
        else:
            self.leave()

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.header, self.presence, self.centre, self.agenda]

    def leave(self) -> None:
        """Back to the meeting; the sitting stays as it is."""
        self.agenda.notes.keep_typed()
        self.keep_counts()
        if self.screen_window is not None:
            self.screen_window.close()
        self.context.go_to(OneMeeting(self.meeting_id))

    # Reading

    def load(self) -> None:
        """Read everything again."""
        if self.meeting_id:
            self.reading.ask(lambda app: read_sitting(app, self.meeting_id, self.current), self.show_read)

    def load_soon(self) -> None:
        """Read everything again, once for all that asks for it now."""
        self._again.start()

    def show_read(self, read: Read) -> None:
        """Show what was read."""
        if read.sheet.meeting.id != self.meeting_id:
            return
        is_new = self.live is None
        if is_new or self.live is None or self.live.sheet.electors != read.sheet.electors:
            self.finder = Finder(read.sheet.electors)
        self.finder.codes = read.sheet.codes
        self.live = LiveSitting(read.sheet)
        self.header.set_association(read.association)
        self.points = points_of(read.sheet.meeting.agenda, read.resolutions, read.elections)
        self.current = read.current
        self.live.part_quorum, self.live.ahead = self._part_quorum(read), read.ahead
        self.header.show_live(self.live, self.app.clock.now())
        self.presence.door.set_live(self.live, self.finder)
        self.presence.show_live(self.live)
        self.opening.know(read.in_office, self.app.store.person)
        self.opening.show_live(self.live, self.finder)
        self.recusal.set_live(self.live, self.finder)
        self.agenda.show_points(self.points, self.current)
        self._show_notes()
        self.centre.show_read(read, self.live, self.point(), self._following())
        self.keys.show_keys(strip_keys(self.live, self.point()))
        self._show_room()
        # A reading that comes back once the minutes are shown leaves the keyboard to them.
        if (is_new or self.focus_when_read) and not self.isHidden():
            self.focus_when_read = False
            arrival = self.presence.door.arrival.field
            if not (self.focusWidget() is arrival and arrival.text()):  # the rest of a name would be keys of the vote
                self.take_focus()
            self.typed_ahead.replay()

    def keep_counts(self) -> None:
        """Record at once the counts that are being typed."""
        self.vote.keep_now()
        self.election.keep_now()

    def _part_quorum(self, read: Read) -> QuorumNow | None:
        point = self.point()
        is_other = (
            read.sheet.meeting.kind is MeetingKind.MIXED
            and point is not None
            and point.resolution is not None
            and point.resolution.part is Part.EXTRAORDINARY
            and not point.is_done
        )
        return read.vote.quorum if is_other and read.vote is not None else None

    def arrived(self) -> None:
        """Somebody was checked in: show it without reading anything."""
        live = self.live
        if live is None:
            return
        self.presence.show_live(live)
        self.opening.show_live(live, self.finder)
        self.vote.follow(live.moment, is_paused=live.is_paused)
        self.election.follow(live)
        self._show_room()
        point = self.point()
        has_list = self.vote.voters.isVisible() or (point is not None and point.election is not None)
        has_ended = self.vote.entry is not None and self.vote.entry.sheet.has_ended  # who comes may open it again
        if has_list or has_ended or (point and point.resolution and point.resolution.part is Part.EXTRAORDINARY):
            self.load_soon()

    def hear(self, changes: Changes) -> None:
        if changes.seat != self.app.store.seat:
            return
        self.heard = changes.entry_id
        if changes.kind != "do":
            self.presence.door.say("ok", "")  # what was said last may be what was undone

    def _is_arrival(self, changes: Changes) -> bool:
        """Whether the door shows a change by itself."""
        return changes.operation in self.actions_of.arrivals

    def _is_shown(self) -> bool:
        return self.isVisible() or (self.screen_window is not None and self.screen_window.isVisible())

    # Points

    def point(self) -> Point | None:
        """The point in the middle."""
        return next((each for each in self.points if each.key == self.current), None)

    def choose_point(self, key: str) -> None:
        """Show another point."""
        self.spelling.end()
        self.agenda.notes.keep_typed()
        self.keep_counts()
        self.current = key
        self.focus_when_read |= self.point() is None  # it was just added
        self.centre.nobody_stands.show_point(self.point())  # it takes the focus before anything is read
        self.load()
        self.take_focus()

    def show_point(self) -> None:
        """Show the point again, after the officers or a resolution that was written."""
        if self.live is not None:
            self.centre.choose(self.live, self.point(), ends_writing=True)
        self.take_focus()

    def go_next(self) -> None:
        """Go to the next point that is not done."""
        following = self.next_point()
        if following is not None:
            self.choose_point(following.key)
        else:
            self.agenda.notes.keep_typed()
            self.current, self.focus_when_read = "end", True
            self.load()

    def next_point(self) -> Point | None:
        at = next((at for at, each in enumerate(self.points) if each.key == self.current), -1)
        passed_over = (each for each in self.points[: max(at, 0)] if not each.is_talk)
        return next((each for each in (*self.points[at + 1 :], *passed_over) if not each.is_done), None)

    def _following(self) -> str:
        following = self.next_point()
        if following is None:
            return ""
        return str(following.number) if following.resolution is not None else f"« {following.title} »"

    # Parts

    def show_officers(self) -> None:
        """Change who chairs, who writes, who counts."""
        self.opening.fill_officers()
        self.centre.bring(self.opening)
        self.opening.chair.field.setFocus()

    def show_screen(self) -> None:
        """Open the screen of the room, on the other screen where there is one."""
        if self.screen_window is None:
            self.screen_window = RoomScreen(self)
        own = self.screen()
        others = [each for each in self.window().screen().virtualSiblings() if each is not own]
        if others:
            self.screen_window.setGeometry(others[0].availableGeometry())
        self._show_room()
        self.screen_window.show()

    def _show_room(self) -> None:
        if self.screen_window is not None and self.live is not None:
            vote = self.vote if self.centre.is_on(self.vote) else None
            self.screen_window.show_live(self.live, vote, self.point(), self.points)

    def toggle_agenda(self) -> None:
        """On a narrow window the agenda takes the place of the left column."""
        is_shown, self._is_agenda_lent = self.agenda.isHidden(), False
        if is_shown and self.width() < NARROW:
            self.presence.hide()  # first: three columns would widen the window
        self.agenda.setVisible(is_shown)
        self._edge.setVisible(is_shown)
        if not is_shown:
            self.presence.show()

    def _show_notes(self) -> None:
        if self.live is not None:
            point = self.point()
            item = point.item_id if point is not None else None
            notes = [note for note in self.live.sheet.notes if item is None or note.agenda_item_id in (item, None)]
            self.agenda.notes.show_notes(notes, self.live)

    def take_focus(self) -> None:
        """Go where one goes on by keys."""
        live, point = self.live, self.point()
        if live is None or self.centre.is_adding:
            return
        if self.centre.is_on(self.closed):
            self.closed.take_focus()
        elif live.sheet.closed_at is not None and self.centre.is_on(self.election):
            self.election.take_focus()
        elif not live.is_open:
            self.presence.door.arrival.field.setFocus()
        elif point is not None and point.resolution is not None:
            is_running = point.resolution.state is ResolutionState.OPEN
            if is_running:
                self.vote.take_focus()
            else:
                (self.vote.proclaim if (bare := self.centre.nobody_stands).isHidden() else bare.enter).setFocus()
        elif point is not None and point.election is not None:
            self.election.take_focus()
        else:
            self.talk.next.setFocus()

    # Keys

    def event(self, event: QEvent) -> bool:
        # F3 and F4 would go to the window's own actions.
        if event.type() == QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent) and event.key() in OWN_KEYS:
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not answer_key(self, event):
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_narrow, is_low = self.width() < NARROW, self.height() < LOW
        self.header.set_narrow(is_narrow)
        self.agenda.setVisible(not is_narrow)
        self._edge.setVisible(not is_narrow)
        self.presence.setVisible(True)
        self.presence.set_low(is_low)
        self.presence.setFixedWidth(NARROW_LEFT if is_narrow else LEFT)
        self.centre.set_compact(is_narrow=is_narrow, is_low=is_low)
