"""Show a live meeting: check-in on the left, the vote in the centre, the agenda on the right."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.routes import Route
from secretariat.db.change_feed import Changes
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.routes import LiveMeetingRoute, MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.ui.live_meeting.agenda_column import AgendaColumn
from secretariat.features.meetings.ui.live_meeting.agenda_points import END_POINT_KEY, AgendaPoint, build_agenda_points
from secretariat.features.meetings.ui.live_meeting.check_in_panel import MeetingCheckInPanel
from secretariat.features.meetings.ui.live_meeting.current_item_pane import CurrentItemPane
from secretariat.features.meetings.ui.live_meeting.header import LiveMeetingHeader
from secretariat.features.meetings.ui.live_meeting.key_hints import KeyHintsStrip, list_key_hints
from secretariat.features.meetings.ui.live_meeting.meeting_data import LiveMeetingData, load_live_meeting_data
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.presence_column import PresenceColumn
from secretariat.features.meetings.ui.live_meeting.projector_window import ProjectorWindow
from secretariat.features.meetings.ui.shared.hookspecs import MEETING_TOOLS
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.ui.accidental_shortcut_guard import TypedNameDetector
from secretariat.ui.barcode_scanner import ScanHandler
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import column, divider_line, row, wrap_layout
from secretariat.ui.widgets.keystroke_buffer import KeystrokeBuffer
from secretariat.ui.widgets.layout_containers import Panel

NARROW_WIDTH = 1200
LOW_HEIGHT = 640
LEFT_WIDTH = 336
NARROW_LEFT_WIDTH = 304
_NO_MEETING = 0  # in place of the meeting's id, until one is shown


class LiveMeetingView(Page, ScanHandler):
    """Hold the panels and the state of a live meeting, in a page shown without the main tabs."""

    has_own_frame = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self.app = context.opened
        self.meeting_id = _NO_MEETING
        tools = MEETING_TOOLS.enabled(context.features)
        self.vote_tool = next((tool for tool in tools if tool.step is MeetingStep.VOTE), None)

        self.live: LiveMeetingState | None = None
        self.finder = VoterSearchIndex(())
        self.points: tuple[AgendaPoint, ...] = ()
        self.current_key = ""  # the key of the point shown; empty to let the next load choose it
        self._focuses_after_load = False
        self._is_agenda_temporary = False  # shown for a note only
        self.typed_ahead = KeystrokeBuffer(self)  # while a vote is being opened
        self.last_entry_id = 0  # this workstation's last journal entry, known before the action returns
        self.screen_window: ProjectorWindow | None = None

        self.header = LiveMeetingHeader("")
        self.header.set_clock(self.app.clock.now)
        self.presence = PresenceColumn()
        self.centre = CurrentItemPane(self.context.drafts)
        self.opening = self.centre.opening
        self.closed = self.centre.closed
        self.discussion = self.centre.discussion
        self.vote = self.centre.vote
        self.election = self.centre.election
        self.recusal = self.centre.recusal

        self.agenda = AgendaColumn()
        self.keys = KeyHintsStrip()
        self.name_detector = TypedNameDetector(lambda text: self.finder.is_name_prefix(text), self)
        self.presence.setProperty("holds_notices", True)
        self._lay_out()

        self.live_query = LiveQuery(self, context)
        self.live_query.is_shown = self._is_shown
        self._reload_timer = make_debounce_timer(self, 0, self.load)

    def _lay_out(self) -> None:
        foot = Panel("window", margins=(24, 4, 24, 8), spacing=0)
        foot.add(self.keys)
        middle = wrap_layout(column((self.centre, 1), foot, spacing=0))
        self._edge = divider_line(vertical=True)
        below = row(self.presence, divider_line(vertical=True), (middle, 1), self._edge, self.agenda, spacing=0)
        self.setLayout(column(self.header, (below, 1), spacing=0))

    # Page interface

    def go_to(self, route: Route) -> None:
        """Show the meeting of a live meeting route, and ignore other routes."""
        if isinstance(route, LiveMeetingRoute):
            self.show_record(route.meeting_id)

    def show_record(self, record_id: int) -> None:
        """Load and show the meeting with the given id."""
        if record_id != self.meeting_id:
            self.live = None
            self.current_key = ""
            self.presence.check_in.show_status("ok", "")
        self.meeting_id = record_id
        draft = self.context.drafts.get(self._get_note_draft_key()) or {}
        self.agenda.notes.set_pending_text(draft.get("text", ""))
        self._focuses_after_load = True
        self.load()

    def keep_draft(self) -> None:
        """Save the note being typed as a draft."""
        if text := self.agenda.notes.field.toPlainText():
            self.context.drafts.save(self._get_note_draft_key(), {"text": text})
        else:
            self.context.drafts.discard(self._get_note_draft_key())

    def _get_note_draft_key(self) -> str:
        return f"sitting-note:{self.meeting_id}"

    def search_field(self) -> MeetingCheckInPanel:
        """Return the check-in panel, which Ctrl+F focuses."""
        return self.presence.check_in

    def edit_record(self) -> None:
        """Start checking in an arrival (F2)."""
        self.show_check_in().begin_arrival()

    def handle_scan(self, code: str) -> bool:
        """Check in the holder of a scanned card without moving the focus; False if check-in is closed."""
        is_check_in_open = self.presence.check_in.isEnabled()
        if is_check_in_open:
            self.presence.check_in.arrival.submit_code(code)
        return is_check_in_open

    def new_record(self) -> None:
        """Start a note for the minutes (Ctrl+N)."""
        if self.agenda.isHidden():
            self.toggle_agenda()
            self._is_agenda_temporary = True
        self.agenda.notes.start_note()

    def end_note(self) -> None:
        """Restore the columns and the focus after a note."""
        if self._is_agenda_temporary:
            self.show_check_in()
        self.take_focus()

    def show_check_in(self) -> MeetingCheckInPanel:
        """Return the check-in panel, showing it again if the agenda had replaced it."""
        if self.presence.isHidden():
            self.toggle_agenda()
        return self.presence.check_in

    def on_escape(self) -> None:
        """Handle Escape: leave the current field or prompt, else the page. The meeting stays open."""
        focus = self.focusWidget()
        if self.presence.check_in.is_busy:
            self.presence.check_in.end_departure()
            return
        was_focus_restored = self.presence.check_in.restore_focus()
        if was_focus_restored:
            return
        was_prompt_closed = self.centre.close_prompt()
        if was_prompt_closed:
            return

        if isinstance(focus, (QLineEdit, QPlainTextEdit)) and self.live is not None and self.live.is_open:
            self.take_focus()
        else:
            self.leave()

    def focus_areas(self) -> list[QWidget]:
        """Return the areas that F6 cycles through."""
        return [self.header, self.presence, self.centre, self.agenda]

    def leave(self) -> None:
        """Save pending input and return to the meeting's page, without closing the meeting."""
        self.agenda.notes.submit_pending()
        self.flush_counts()
        if self.screen_window is not None:
            self.screen_window.close()
        self.context.go_to(MeetingRoute(self.meeting_id))

    # Loading

    def load(self) -> None:
        """Reload the meeting in the background."""
        if self.meeting_id != _NO_MEETING:
            self.live_query.set_query(
                lambda app: load_live_meeting_data(app, self.meeting_id, self.current_key), self.show_data
            )

    def load_soon(self) -> None:
        """Schedule a reload, merging the requests made in the same event loop pass."""
        self._reload_timer.start()

    def show_data(self, data: LiveMeetingData) -> None:
        """Update all panels with freshly loaded meeting data."""
        if data.detail.meeting.id != self.meeting_id:
            return

        is_new = self.live is None
        if self.live is None or self.live.detail.electors != data.detail.electors:
            self.finder = VoterSearchIndex(data.detail.electors)
        self.finder.codes = data.detail.codes
        self.live = LiveMeetingState(data.detail)

        allows_advance = bool(get_allowed_advance_channels(data.detail.statutes))
        self.live.can_import_votes = allows_advance and self.vote_tool is not None
        self.header.set_association(data.association)
        self.points = build_agenda_points(data.detail.meeting.agenda, data.resolutions, data.elections)
        self.current_key = data.current_key
        self.live.part_quorum = self._get_extraordinary_quorum(data)
        self.live.advance_polls = data.advance_polls

        self.header.show_live(self.live, self.app.clock.now())
        self.presence.check_in.set_live(self.live, self.finder)
        self.presence.show_live(self.live)
        self.opening.set_known_people(data.in_office, self.app.store.person)
        self.opening.show_live(self.live, self.finder)
        self.recusal.set_live(self.live, self.finder)
        self.agenda.show_points(self.points, self.current_key, has_opened=data.detail.opened_at is not None)
        self._show_notes()
        self.centre.show_data(data, self.live, self.current_point(), self._format_next_point())
        self.keys.show_keys(list_key_hints(self.live, self.current_point()))
        self._update_projector()

        # A late result must not take the focus from the minutes page.
        if (is_new or self._focuses_after_load) and not self.isHidden():
            self._focuses_after_load = False
            arrival = self.presence.check_in.arrival.field
            # The rest of the name would trigger shortcuts.
            if not (self.focusWidget() is arrival and arrival.text()):
                self.take_focus()
            self.typed_ahead.replay()

    def flush_counts(self) -> None:
        """Save the vote counts being typed without waiting for the autosave."""
        self.vote.flush_autosave()
        self.election.flush_autosave()

    def _get_extraordinary_quorum(self, data: LiveMeetingData) -> QuorumCount | None:
        point = self.current_point()
        is_extraordinary = (
            data.detail.meeting.kind is MeetingKind.MIXED
            and point is not None
            and point.resolution is not None
            and point.resolution.part is AssemblyPart.EXTRAORDINARY
            and not point.is_done
        )
        return data.vote.quorum if is_extraordinary and data.vote is not None else None

    def on_checked_in(self) -> None:
        """Update the panels after a check-in, reloading only if the current vote requires it."""
        live = self.live
        if live is None:
            return
        self.presence.show_live(live)
        self.opening.show_live(live, self.finder)
        self.vote.update_presence(live.snapshot, is_paused=live.is_paused)
        self.election.update_presence(live)
        self._update_projector()

        point = self.current_point()
        has_list = self.vote.voters.isVisible() or (point is not None and point.election is not None)
        # An arrival may reopen the vote.
        has_ended = self.vote.entry is not None and self.vote.entry.detail.has_ended
        resolution = point.resolution if point is not None else None
        is_extraordinary = resolution is not None and resolution.part is AssemblyPart.EXTRAORDINARY
        if has_list or has_ended or is_extraordinary:
            self.load_soon()

    def on_changes(self, changes: Changes) -> None:
        """Remember this workstation's last journal entry; clear the check-in status after undo or redo."""
        if changes.workstation != self.app.store.workstation:
            return
        self.last_entry_id = changes.entry_id
        if changes.kind != "do":
            self.presence.check_in.show_status("ok", "")  # The action shown may have been undone.

    def focus_at_next_load(self) -> None:
        """Make the next load give the keyboard focus to the point shown."""
        self._focuses_after_load = True

    def _is_shown(self) -> bool:
        return self.isVisible() or (self.screen_window is not None and self.screen_window.isVisible())

    # Points

    def current_point(self) -> AgendaPoint | None:
        """Return the agenda point shown in the centre, or None."""
        return next((point for point in self.points if point.key == self.current_key), None)

    def choose_point(self, key: str) -> None:
        """Save pending input and switch to the agenda point with the given key."""
        self.name_detector.end()
        self.agenda.notes.submit_pending()
        self.flush_counts()
        self.current_key = key
        if self.current_point() is None:  # The point was just added.
            self._focuses_after_load = True
        self.centre.no_candidates.show_point(self.current_point())  # It must take the focus before the reload.
        self.load()
        self.take_focus()

    def show_point(self) -> None:
        """Return to the current agenda point after editing the officers or a resolution."""
        if self.live is not None:
            self.centre.select_view(self.live, self.current_point(), closes_editor=True)
        self.take_focus()

    def go_next(self) -> None:
        """Go to the next point that is not done."""
        following = self.next_point()
        if following is not None:
            self.choose_point(following.key)
        else:
            self.agenda.notes.submit_pending()
            self.current_key = END_POINT_KEY
            self._focuses_after_load = True
            self.load()

    def next_point(self) -> AgendaPoint | None:
        """Return the next unfinished agenda point, wrapping around to skipped votes, or None."""
        keys = [point.key for point in self.points]
        candidates = list(self.points)
        if self.current_key in keys:
            index = keys.index(self.current_key)
            skipped_votes = [point for point in self.points[:index] if not point.is_discussion]
            candidates = [*self.points[index + 1 :], *skipped_votes]
        return next((point for point in candidates if not point.is_done), None)

    def _format_next_point(self) -> str:
        following = self.next_point()
        if following is None:
            return ""
        return str(following.number) if following.resolution is not None else f"« {following.title} »"

    # Panels

    def show_officers(self) -> None:
        """Show the form that changes the chair, secretary and tellers."""
        self.opening.fill_officers()
        self.centre.show_view(self.opening)
        self.opening.chair.field.setFocus()

    def show_screen(self) -> None:
        """Open the projector window, on a second screen if there is one."""
        if self.screen_window is None:
            self.screen_window = ProjectorWindow(self)
        current_screen = self.screen()
        others = [screen for screen in self.window().screen().virtualSiblings() if screen is not current_screen]
        if others:
            self.screen_window.setGeometry(others[0].availableGeometry())
        self._update_projector()
        self.screen_window.show()

    def _update_projector(self) -> None:
        if self.screen_window is not None and self.live is not None:
            vote = self.vote if self.centre.is_showing(self.vote) else None
            self.screen_window.show_live(self.live, vote, self.current_point(), self.points)

    def toggle_agenda(self) -> None:
        """Show or hide the agenda. On a narrow window it replaces the left column."""
        shows_agenda = self.agenda.isHidden()
        self._is_agenda_temporary = False
        if shows_agenda and self.width() < NARROW_WIDTH:
            self.presence.hide()  # Hide first: three columns would widen the window.
        self.agenda.setVisible(shows_agenda)
        self._edge.setVisible(shows_agenda)
        if not shows_agenda:
            self.presence.show()

    def _show_notes(self) -> None:
        if self.live is not None:
            point = self.current_point()
            item_id = point.item_id if point is not None else None
            notes = [
                note for note in self.live.detail.notes if item_id is None or note.agenda_item_id in (item_id, None)
            ]
            self.agenda.notes.show_notes(notes, self.live)

    def take_focus(self) -> None:
        """Focus the control that continues the current step of the meeting."""
        live = self.live
        point = self.current_point()
        if live is None or self.centre.is_editing:
            return

        if self.centre.is_showing(self.closed):
            self.closed.take_focus()
        elif live.detail.closed_at is not None and self.centre.is_showing(self.election):
            self.election.take_focus()
        elif not live.is_open:
            self.presence.check_in.arrival.field.setFocus()
        elif point is not None and point.resolution is not None:
            if point.resolution.state is ResolutionState.OPEN:
                self.vote.take_focus()
            elif self.centre.no_candidates.isHidden():
                self.vote.proclaim.setFocus()
            else:
                self.centre.no_candidates.enter.setFocus()
        elif point is not None and point.election is not None:
            self.election.take_focus()
        else:
            self.discussion.next.setFocus()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Compact the panes in a small window, and hide the agenda when it is narrow."""
        super().resizeEvent(event)
        is_narrow = self.width() < NARROW_WIDTH
        is_low = self.height() < LOW_HEIGHT
        self.header.set_narrow(is_narrow)
        self.agenda.setVisible(not is_narrow)
        self._edge.setVisible(not is_narrow)
        self.presence.setVisible(True)
        self.presence.set_low(is_low)
        self.presence.setFixedWidth(NARROW_LEFT_WIDTH if is_narrow else LEFT_WIDTH)
        self.centre.set_compact(is_narrow=is_narrow, is_low=is_low)
