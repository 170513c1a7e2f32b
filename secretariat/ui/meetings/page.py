"""The Réunions & PV tab: the list of meetings, and one of them prepared, convened, held and written up."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from PySide6.QtCore import QPoint
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.directory.places import (
    AttendanceSheet,
    Bodies,
    CertifiedExtract,
    Decisions,
    MeetingStep,
    MinutesRegister,
    NewMeeting,
    OneMailing,
    OneMeeting,
    OnlineVoting,
    Place,
    Sitting,
    VotersTies,
    YourStatutes,
)
from secretariat.meetings.rows import MeetingRow
from secretariat.ui.act import act
from secretariat.ui.bodies.view import BodiesView
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.decisions import DecisionsView
from secretariat.ui.meetings.editing import MeetingEditing
from secretariat.ui.meetings.meeting_actions import MeetingActions
from secretariat.ui.meetings.meeting_list import MeetingList, list_columns
from secretariat.ui.meetings.minutes import MinutesView, is_text_only
from secretariat.ui.meetings.minutes_quoted import Quoting
from secretariat.ui.meetings.parts import MeetingParts
from secretariat.ui.meetings.reading import Shown, read_meeting, read_meetings
from secretariat.ui.meetings.roll import RollView
from secretariat.ui.meetings.seals import SealsView
from secretariat.ui.meetings.sheet import MeetingView
from secretariat.ui.meetings.words import is_of_today
from secretariat.ui.online.drops import VoteDrops
from secretariat.ui.page import Page
from secretariat.ui.scans import TakesScans
from secretariat.ui.shown_list import ShownList, list_of
from secretariat.ui.widgets.basics import row, stacked
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, centred
from secretariat.ui.widgets.rows_view import RowsView

_NARROW_BELOW = 1100
_LEAST_RIGHT = 640


class MeetingsPage(MeetingParts, Page, TakesScans):
    """The page the main window shows; it reads and writes through the application only."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.app = context.opened
        self._wanted: int | None = None
        self._is_writing = False
        self.list = MeetingList()
        self.view = MeetingView()
        self.actions_of = MeetingActions(self)
        self.editing = MeetingEditing(self)
        self._empty = EmptyState("meeting", _("Choose a meeting"), _("Its preparation appears here."))
        self.right = stacked(centred(self._empty, "window"), self.view)
        self.setLayout(row(self.list, (self.right, 1), spacing=0))
        # Parts that are not shown do not widen the window.
        self.right.setMinimumWidth(_LEAST_RIGHT)
        self._rows, self._chosen = Live(self, context, read_meetings, self._show_rows), Live(self, context)
        self.right.currentChanged.connect(self._give_room)
        connect(self)

    # What the window asks

    def search_field(self) -> SearchField | None:
        return None if self.list.isHidden() else self.list.search

    def take_scan(self, code: str) -> bool:
        """For the part that is shown."""
        shown = self.right.currentWidget()
        return isinstance(shown, TakesScans) and shown.take_scan(code)

    def is_on_meeting(self) -> bool:
        """Whether what is shown belongs to one meeting that exists."""
        shown, built = self.right.currentWidget(), vars(self)
        if shown is built.get("editor"):
            return not self.editor.is_new
        return self.view.sheet is not None and shown not in map(built.get, ("bodies", "decisions", "seals"))

    def new_record(self) -> None:
        """Type a new meeting; a new decision or hours where those are shown."""
        if isinstance(current := self.right.currentWidget(), DecisionsView):
            current.new_decision()
            return
        if getattr(current, "shows_hours", False):
            self.bodies.hours.entry_asked.emit(None)
            return
        app = self.app

        def read(_progress: object) -> Any:
            return app.bodies.bodies(), app.clock.today(app.association.sheet().time_zone)

        act(self.context, read, on_done=self.editing.open_new, owner=self)

    def edit_record(self) -> None:
        """Edit the meeting shown; in its minutes, the fact under the cursor."""
        sheet, current = self.view.sheet, self.right.currentWidget()
        if isinstance(current, MinutesView):
            current.actions_.correct()
        elif sheet is not None:
            act(self.context, lambda _p: self.app.bodies.bodies(), on_done=self.editing.open_sheet, owner=self)

    def go_to(self, place: Place) -> None:
        match place:
            case OneMeeting(meeting_id, step, decision_id, quoted):
                if quoted is not None:
                    Quoting(self.minutes, meeting_id, quoted)
                if decision_id is not None:
                    self.decisions.sought = decision_id
                self._rows.when_shown(lambda: self._go_to_meeting(meeting_id, step))
            case NewMeeting():
                self.new_record()
            case AttendanceSheet():
                self._with_meeting(self.actions_of.print_attendance)
            case OnlineVoting():
                self._with_meeting(self.actions_of.find_online)
            case VotersTies():
                self._with_meeting(self.actions_of.show_ties)
            case CertifiedExtract():
                self._with_meeting(self._ask_extract)
            case Decisions(only_late):
                self._rows.when_shown(self.show_late_decisions if only_late else self.show_decisions)
            case MinutesRegister():
                self._rows.when_shown(self.show_seals)
            case Bodies():
                self._rows.when_shown(partial(self.show_bodies, place=place))

    def _go_to_meeting(self, meeting_id: int | None, step: MeetingStep) -> None:
        if meeting_id is not None:
            self.show_record(meeting_id)
        if step is not MeetingStep.PREPARE:
            self._chosen.when_shown(lambda: self._go_on(meeting_id, step))

    def _go_on(self, meeting_id: int | None, step: MeetingStep) -> None:
        """Where the meeting that was asked for is gone, nothing is done to the one that is shown."""
        if meeting_id is None or (self.view.sheet is not None and self.view.sheet.id == meeting_id):
            self.go(step)

    def _ask_extract(self) -> None:
        if self.view.sheet is not None:
            self.actions_of.papers.ask_extract(self.view.sheet)

    def _with_meeting(self, call: Callable[[], object]) -> None:
        """On the meeting that is shown, once it is."""
        self._rows.when_shown(lambda: self._chosen.when_shown(call))

    def show_record(self, record_id: int) -> None:
        """Show one meeting, whatever the filters."""
        self._wanted = record_id
        if not self.list.choose(record_id):
            self.list.show_everything()
            self.list.choose(record_id)
        self.right.setCurrentWidget(self.view)

    def show_new(self, meeting_id: int) -> None:
        """Show a meeting that was made just now, as soon as the list holds it."""
        self.list.show_everything()  # which chooses the meeting of before
        self._wanted = meeting_id
        self.load()

    def show_saved(self, meeting_id: int) -> None:
        """Show a meeting that was recorded."""
        self.editor.close_recorded()
        self.show_new(meeting_id)

    def come_back(self, row: object) -> None:
        """The meeting already chosen was clicked: it is wanted in the place of what belongs to no meeting."""
        is_shown = isinstance(row, MeetingRow) and self.view.sheet is not None and row.id == self.view.sheet.id
        if is_shown and isinstance(self.right.currentWidget(), (BodiesView, DecisionsView, SealsView)):
            self.show_meeting()

    def shown_list(self) -> ShownList:
        """The table of the part that is shown, even an empty one; else the meetings."""
        current = self.right.currentWidget()
        shown = current.shown_list() if isinstance(current, BodiesView) else super().shown_list()
        shown = shown or next(map(list_of, (current or self.view).findChildren(RowsView)), None)
        return shown or ShownList(title=_("Meetings"), columns=list_columns(), rows=self.list.shown_rows())

    def export_rows(self) -> None:
        if isinstance(current := self.right.currentWidget(), MinutesView):
            current.export()
        else:
            super().export_rows()

    def print_rows(self) -> None:
        if isinstance(current := self.right.currentWidget(), MinutesView):
            current.export()
        else:
            super().print_rows()

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        current = self.right.currentWidget()
        return current.areas() if isinstance(current, MinutesView) else [self.list, self.right]

    def step_back(self) -> None:
        """Échap: from a part of a meeting to the meeting, then to the list."""
        current = self.right.currentWidget()
        if current is self.view:
            self.view.show_side(None)
            self.list.view.setFocus()
        elif not (isinstance(current, DecisionsView) and current.close_editor()):
            self.show_meeting()

    # Reading

    def load(self) -> None:
        """Read the list and the meeting shown."""
        self._rows.again()

    def _show_rows(self, found: Any) -> None:
        rows, today, written = found
        self.list.show_rows(rows, today, self._wanted, written)

    def choose(self, row: MeetingRow | None) -> None:
        """Read the meeting of the line chosen."""
        if row is None:  # the first of all meetings may be in the making
            self.right.setCurrentIndex(0 if self.view.sheet is not None else self.right.currentIndex())
            return
        is_other = self.view.sheet is None or self.view.sheet.id != row.id
        self._wanted = row.id
        self._chosen.ask(partial(read_meeting, meeting_id=row.id), self._show)
        if is_other:
            self.view.show_side(None)
            if self.right.currentWidget() is not self.view:
                self.right.setCurrentWidget(self.view)

    def _show(self, shown: Shown) -> None:
        if shown.sheet.id != self._wanted:
            return
        self.view.show_meeting(shown.sheet, shown.roll, shown.plan, shown.offers)
        if self.right.currentIndex() == 0:
            self.right.setCurrentWidget(self.view)
        current = self.right.currentWidget()
        if isinstance(current, MinutesView):
            current.open_meeting(shown.sheet)
        elif isinstance(current, RollView):
            current.show_roll(shown.sheet, shown.roll)

    # Going somewhere

    def go(self, step: str) -> None:
        """Go to a :class:`MeetingStep`; Qt hands them over as plain text."""
        sheet, step = self.view.sheet, MeetingStep(step)
        if sheet is None:
            return
        if step is MeetingStep.PREPARE:
            self.view.show_side(None)
            self.view.agenda.items.setFocus()
        elif step is MeetingStep.CONVENE and sheet.sending_id:
            self.context.go_to(OneMailing(sheet.sending_id))
        elif step is MeetingStep.CONVENE and sheet.to_send_count:
            self.go(MeetingStep.REGISTER)
        elif step is MeetingStep.CONVENE:
            self.actions_of.convene()
        elif step is MeetingStep.SECOND:
            self.actions_of.call_second()
        elif step is MeetingStep.ROLL:
            if self.view.roll is not None:
                self.roll.show_roll(sheet, self.view.roll)
            self.right.setCurrentWidget(self.roll)
            self.roll.table.setFocus()
        elif step is MeetingStep.PROXIES:
            self.proxies.open_meeting(sheet)
            self.right.setCurrentWidget(self.proxies)
        elif step is MeetingStep.SITTING or (step in (MeetingStep.ATTEND, MeetingStep.VOTE) and is_of_today(sheet)):
            self.context.go_to(Sitting(sheet.id))
        elif step is MeetingStep.VOTE and self.actions_of.takes_online():
            self.actions_of.open_online()
        elif step is MeetingStep.ATTEND:
            self.attendance.open_meeting(sheet)
            self.right.setCurrentWidget(self.attendance)
        elif step is MeetingStep.DECISIONS:
            self.right.setCurrentWidget(self.decisions)
            self.decisions.show_meeting(sheet)
        elif step is MeetingStep.FOLLOW:
            self.right.setCurrentWidget(self.decisions)
            self.decisions.follow_resolution(sheet)
        elif step is MeetingStep.REGISTER:
            self.register.open_meeting(sheet)
            self.right.setCurrentWidget(self.register)
        else:
            if step is MeetingStep.VOTE:
                self.context.notify(_("Votes are written in the minutes, under each resolution."))
            self.minutes.open_meeting(sheet)
            self.right.setCurrentWidget(self.minutes)
            self.minutes.take_focus()

    def show_meeting(self) -> None:
        """Back to the meeting."""
        self.right.setCurrentIndex(1 if self.view.sheet is not None else 0)
        self.list.view.setFocus()

    def _give_room(self, _at: int) -> None:
        """Minutes take the whole tab; while they are typed, nothing else is read again."""
        is_writing = isinstance(self.right.currentWidget(), MinutesView)
        was_writing, self._is_writing = self._is_writing, is_writing
        self.fit_list()
        for live in (self._rows, self._chosen):
            live.is_known = is_text_only if is_writing else lambda _changes: False
            if was_writing and not is_writing:
                live.refresh()

    def fit_list(self) -> None:
        """The meetings give way to minutes, and in a narrow window to the two tables of the hours."""
        is_crowded = self.width() < _NARROW_BELOW and getattr(self.right.currentWidget(), "shows_hours", False)
        if self.list.isHidden() != (is_hidden := self._is_writing or is_crowded):
            self.list.setHidden(is_hidden)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.fit_list()

    def show_late_decisions(self) -> None:
        """What was decided in any meeting, and is late."""
        self.right.setCurrentWidget(self.decisions)
        self.decisions.show_late()
        self.decisions.table.setFocus()

    def show_bodies(self, *, place: Bodies | None = None) -> None:
        """The bodies and who sits in them, the page of a club, or the hours given."""
        self.right.setCurrentWidget(self.bodies)
        self.bodies.go_to(place or Bodies())

    def show_decisions(self) -> None:
        """What was decided in any meeting, and where it stands."""
        self.right.setCurrentWidget(self.decisions)
        self.decisions.show_meeting(None)

    def show_seals(self) -> None:
        """The register of minutes."""
        self.right.setCurrentWidget(self.seals)

    def open_menu_at(self, place: QPoint) -> None:
        """The menu of the meeting shown."""
        self.actions_of.menu().popup(place)


def connect(page: MeetingsPage) -> None:
    """Connect the parts of the page with each other and with what is recorded."""
    editing = page.editing
    page.list.chosen.connect(page.choose)
    page.view.rules.statutes_asked.connect(lambda: page.context.go_to(YourStatutes()))
    page.list.clicked.connect(page.come_back)
    page.list.entered.connect(lambda _row: page.view.main.setFocus())
    page.list.create_asked.connect(page.new_record)
    page.list.edit_asked.connect(page.edit_record)
    page.list.bodies_asked.connect(page.show_bodies)
    page.list.decisions_asked.connect(page.show_decisions)
    page.list.seals_asked.connect(page.show_seals)
    page.list.place_asked.connect(page.context.go_to)
    page.list.menu_asked.connect(page.open_menu_at)
    view = page.view
    VoteDrops(page, page.actions_of.open_online, page.is_on_meeting)
    view.main_asked.connect(page.go)
    view.step_asked.connect(page.go)
    view.papers_asked.connect(page.actions_of.open_papers)
    view.more_asked.connect(page.actions_of.open_menu)
    view.agenda.add_asked.connect(lambda: editing.edit_item(None))
    view.agenda.items.opened.connect(editing.edit_item)
    view.agenda.items.moved.connect(page.actions_of.move_item)
    view.agenda.items.removed.connect(page.actions_of.remove_item)
    view.agenda.offers_taken.connect(page.actions_of.take_offers)
    view.planning.calendar_asked.connect(page.actions_of.export_calendar)
    view.documents.announce_asked.connect(lambda: editing.edit_document(None))
    view.documents.rename_asked.connect(editing.edit_document)
    view.quorum.roll_asked.connect(lambda: page.go(MeetingStep.ROLL))
