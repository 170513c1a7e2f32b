"""Show the page on which the minutes of any meeting are written, sent and finished.

See docs/design/meetings.md#minutes.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent, QKeySequence, QShortcut
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.db.change_feed import Changes
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.ui.shared.board_dialog import format_members_question, open_board_dialog
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.minutes.rows import MinutesPage
from secretariat.features.meetings.minutes.rules.marked_lines import DECISION_MARK, TODO_MARK, TodoLine, read_todos
from secretariat.features.meetings.rows import MeetingAttendanceRow, MeetingDetail
from secretariat.features.meetings.text.quorum import format_quorum_count
from secretariat.features.meetings.ui.minutes.attendance_ticks import AttendanceTicks
from secretariat.features.meetings.ui.minutes.autosave import MinutesAutosaver
from secretariat.features.meetings.ui.minutes.finishing import MinutesWorkflow
from secretariat.features.meetings.ui.minutes.follow_up_panel import FinishedMinutesPanel
from secretariat.features.meetings.ui.minutes.followed_task_ticks import FollowedTaskTicks
from secretariat.features.meetings.ui.minutes.header import MinutesHeaderFields
from secretariat.features.meetings.ui.minutes.passage_actions import PassageActions
from secretariat.features.meetings.ui.minutes.passages import build_passages
from secretariat.features.meetings.ui.minutes.text_edit import MinutesTextEdit
from secretariat.features.meetings.ui.shared.conflict_strip import TextConflictStrip
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import find_parent_page
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.spell_checker import SpellChecker
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, column, divider_line, icon_button, label, row, wrap_layout
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.rich_text_toolbar import RichTextToolbar

_SHEET_WIDTH = 1080
_SIDE_WIDTH = 304
_MAX_TICKS = 20  # more would leave no room for the text
_MAX_TODO_TEXT = 32
_RELOAD_PAUSE_MS = 3000


class _Loaded(NamedTuple):
    meeting: MeetingDetail
    page: MinutesPage
    people: tuple[MeetingAttendanceRow, ...]  # empty for an assembly
    quorum: str


def _load(app: Application, meeting_id: int) -> _Loaded:
    meeting = app.meetings.detail(meeting_id)
    people = () if meeting.kind in ASSEMBLIES else app.meetings.attendance(meeting_id)
    quorum = format_quorum_count(app.meetings.quorum(meeting_id)) if meeting.kind in ASSEMBLIES else ""
    return _Loaded(meeting, app.minutes.page(meeting_id), people, quorum)


def is_minutes_only_change(changes: Changes) -> bool:
    """Return whether a change touched only the ``minutes`` table."""
    return changes.tables.keys() == {"meeting_minutes"}


def _format_todo(todo: TodoLine) -> str:
    text = todo.text if len(todo.text) <= _MAX_TODO_TEXT else f"{todo.text[:_MAX_TODO_TEXT]}…"
    person = _("for {name}", name=todo.person) if todo.person else ""
    due = _("before {date}", date=format_short_date(todo.due_on)) if todo.due_on else _("no date")
    return f"{TODO_MARK} " + _("Task “{text}”: {details}", text=text, details=join_details(person, due))


class MinutesView(Panel):
    """Edit the minutes of a meeting, saving at each typing pause and when the page is left.

    ``left`` fires when the user goes back to the meeting.
    """

    left = Signal()
    attendance_requested = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(0,), spacing=0, parent=parent)
        self._context = context
        self._app = context.opened
        self.meeting_id: int | None = None
        self.autosaver: MinutesAutosaver | None = None
        self._loaded: _Loaded | None = None
        self._query = LiveQuery(self, context)
        self._query.is_already_shown = self._is_own_autosave
        # The passages depend a little on the text, but reading them at each autosave would slow the typing.
        self._reload_timer = make_debounce_timer(self, _RELOAD_PAUSE_MS, self._query.refresh)

        self.text = MinutesTextEdit()
        self.text.use_context(context)
        self.text.use_spell_checker(SpellChecker(self.text, context))
        self.passages = PassageActions(context, self.text, self._when_started)
        self.workflow = MinutesWorkflow(context, self, self._when_saved)
        self.next_steps = FinishedMinutesPanel(context, self.workflow)
        self._side = wrap_layout(row(divider_line(vertical=True), (self.next_steps, 1), spacing=0))
        self._side.setFixedWidth(theme.current().px(_SIDE_WIDTH))

        middle = row((row(None, (self._build_sheet(), 1000), None, spacing=0), 1), self._side, spacing=0)
        self.add((middle, 1), divider_line(), self._build_footer())
        self._connect_signals()

    def _build_sheet(self) -> Panel:
        context = self._context
        self.back = icon_button("back", _("Back to the meeting"), on=self.left.emit, key="Esc", kind="secondary")
        self.header = MinutesHeaderFields(context)
        self.title = ElidedLabel("", "sub")
        self.more = icon_button("more", _("Other actions"), on=self._open_menu, kind="secondary")
        top = Qt.AlignmentFlag.AlignTop

        self.members_question = ResultStrip("info")
        self.name_members = button(_("Enter their names"), on=self._ask_members)
        self.members_question.add_action(self.name_members)
        self.people = AttendanceTicks(context, self._ask_members)
        self.attendance = label("", wrap=True)
        self.attendance_button = button(
            _("Attendance…"), icon="people", compact=True, on=self.attendance_requested.emit
        )
        self.followed = FollowedTaskTicks()
        attendance = row((self.people, 1), (self.attendance, 1), (self.attendance_button, top))
        self._controls = wrap_layout(
            column(self.members_question, attendance, self.followed, divider_line(), self._build_tools(), spacing=6)
        )
        restrict(Permission.SECRETARIAT, self.header, self.people, self.followed)

        self.conflict_strip = TextConflictStrip(context, self.text)
        self.todos = ElidedLabel("", "small")
        sheet = Panel("surface", margins=(16, 10, 16, 6), spacing=6)
        sheet.setMaximumWidth(theme.current().px(_SHEET_WIDTH))
        sheet.add(row((self.back, top), (self.header, 1), (self.title, 1), (self.more, top)), self._controls)
        sheet.add(self.conflict_strip, (self.text, 1), self.todos)
        return sheet

    def _build_tools(self) -> QWidget:
        self.topic = button(pgettext("notes", "Topic"), icon="plus", compact=True, on=self.text.add_topic)
        self.decision = self._build_mark_button(DECISION_MARK, _("Decision"))
        self.todo = self._build_mark_button(TODO_MARK, _("To do"))
        self.vote = button(_("Vote"), icon="plus", compact=True, on=self.passages.add_vote)
        self.election = button(_("Election"), icon="plus", compact=True, on=self.passages.add_election)
        self.annex = button(_("Annex"), icon="plus", compact=True, on=self.passages.add_annex)

        tools = QWidget()
        flow = FlowLayout(tools, spacing=4)
        for tool in (self.topic, self.decision, self.todo, self.vote, self.election, self.annex):
            flow.addWidget(tool)
        formats = RichTextToolbar(self.text)
        formats.setMinimumHeight(theme.current().px(28))  # that of the buttons, since a flow aligns at the top
        flow.addWidget(formats)
        restrict(Permission.SECRETARIAT, tools)
        return tools

    def _build_mark_button(self, mark: str, name: str) -> QPushButton:
        return button(f"{mark} {name}", compact=True, on=lambda: self.text.add_marked_line(mark))

    def _build_footer(self) -> Panel:
        workflow = self.workflow
        self.review = button(_("Send for review"), icon="send", on=workflow.send_for_review)
        self.pdf = button(_("PDF"), on=workflow.show_pdf)
        self.word = button(_("Word"), on=workflow.export_word)
        self.status = ElidedLabel("", "muted")
        self.correct = button(_("Correct"), icon="edit", on=workflow.correct)
        self.finish = button(_("Finish"), "primary", icon="check", on=workflow.finish)

        self._footer = Panel("surface", margins=(16, 8, 16, 8))
        self._footer.add(row(self.review, self.pdf, self.word, (self.status, 1), self.correct, self.finish))
        return self._footer

    def _connect_signals(self) -> None:
        for signal in (self.header.saved, self.people.recorded, self.passages.changed):
            signal.connect(self._query.refresh)
        self.text.edited.connect(self._on_edited)
        self.followed.ticked.connect(self._tick_task)
        self.conflict_strip.resolved.connect(self._resolve_conflict)
        self.workflow.issue_chosen.connect(self._go_to_issue)
        QShortcut(QKeySequence.StandardKey.Save, self).activated.connect(self.keep_draft)

    # Loading

    def open_meeting(self, meeting_id: int) -> None:
        """Show the minutes of a meeting, first saving what was typed for another."""
        if meeting_id == self.meeting_id:
            return

        self.keep_draft()
        if self.autosaver is not None:
            self.autosaver.changed.disconnect(self._show_text)
        self.meeting_id = meeting_id
        self._loaded = None
        self.workflow.detail = None
        self.text.reset()
        for widget in (self.header, self.more, self._controls, self._side, self.todos):
            widget.hide()

        self.autosaver = MinutesAutosaver(self._context, meeting_id, self.text.body, self)
        self.autosaver.changed.connect(self._show_text)
        self._query.set_query(
            partial(_load, meeting_id=meeting_id), self._show, on_refused=lambda _error: self.left.emit()
        )

    def _is_own_autosave(self, changes: Changes) -> bool:
        return self.autosaver is not None and self.autosaver.is_saving and is_minutes_only_change(changes)

    def _show(self, loaded: _Loaded) -> None:
        meeting = loaded.meeting
        page = loaded.page
        if self._loaded is None and page.has_unprepared_votes and self._context.can_write(Permission.SECRETARIAT):
            act(self._context, lambda _p: self._app.voting.prepare_minutes_blocks(meeting.id), owner=self)

        self._loaded = loaded
        self.workflow.detail = meeting
        self.passages.show_page(meeting, page)
        self.header.show_page(page)
        self.title.setText(meeting.title)
        self.followed.show_tasks(page.followed)
        self._show_attendance(loaded)

        for widget in (self.header, self.more, self._controls, self.review, self.finish):
            widget.setVisible(not page.is_finished)
        for widget in (self.title, self._side, self.correct):
            widget.setVisible(page.is_finished)
        self.word.setVisible(page.is_quotable)
        if page.is_finished:
            self.next_steps.open_meeting(meeting)

        assert self.autosaver is not None
        self.autosaver.receive(page.text)

    def _show_attendance(self, loaded: _Loaded) -> None:
        meeting, page, people, quorum = loaded
        is_committee = meeting.kind not in ASSEMBLIES
        has_ticks = is_committee and len(people) <= _MAX_TICKS
        self.people.show_people(meeting, people if has_ticks else ())
        self.people.setVisible(has_ticks)
        self.attendance.setText(f"{page.attendance} {quorum}".strip() or _("The attendance is not entered yet."))
        self.attendance.setVisible(not has_ticks)

        question = ""
        if is_committee and not page.versions and not any(person.is_on_roll for person in people):
            question = format_members_question(CommitteeKind(meeting.kind.value))
        self.members_question.set_result("info", question)

    def _show_text(self) -> None:
        autosaver = self.autosaver
        if self._loaded is None or autosaver is None:
            return

        page = self._loaded.page
        is_locked = page.is_finished or not self._context.can_write(Permission.SECRETARIAT)
        body = page.text if page.is_finished else autosaver.collect_text()
        self.text.show_text(body, build_passages(page), is_locked=is_locked)
        autosaver.set_displayed_text(self.text.body())

        todos = [] if is_locked else read_todos(body, page.header.held_on, page.people)
        lines = [_format_todo(todo) for todo in todos]
        if not all(todo.person for todo in todos):
            lines.append(_("To assign a task, start with the person’s first name."))
        self.todos.setText("   ".join(lines))
        self.todos.setVisible(bool(todos))

        has_conflict = autosaver.has_conflict and not is_locked
        self.conflict_strip.show_conflict(has_conflict)
        self._footer.setEnabled(not has_conflict)  # It would finish or print a text that is not the one shown.
        self.status.setText(_format_status(page, has_failed=autosaver.has_failed))

    # Saving

    def _on_edited(self) -> None:
        if self.autosaver is not None:
            self.autosaver.mark_edited()
            self._reload_timer.start()

    def _when_saved(self, call: Callable[[], object]) -> None:
        """Save the fields and the text, then call a function. It is not called if they cannot be saved."""
        if self.autosaver is not None and self.header.save():
            self.autosaver.save_then(call)

    def _when_started(self, call: Callable[[], object]) -> None:
        """Save even the headings that were only proposed, among which a block is placed, then call a function."""
        if self.autosaver is not None and self._loaded is not None:
            self.autosaver.needs_save |= not self._loaded.page.is_started
            self._when_saved(call)

    def keep_draft(self) -> None:
        """Store unsaved text as a local draft, so that it survives an exit, and start saving it."""
        if self.autosaver is not None:
            self.autosaver.save_with_draft()
            self.header.save()

    def _resolve_conflict(self, keeps_mine: bool) -> None:
        assert self.autosaver is not None
        self.autosaver.resolve_conflict(keeps_mine)
        self._query.refresh()

    # Actions

    def _tick_task(self, task_id: int, is_done: bool) -> None:
        assert self.meeting_id is not None
        tick = partial(self._app.minutes.tick_task, self.meeting_id, task_id, is_done)
        act(self._context, lambda _p: tick(), owner=self)

    @needs(Permission.SECRETARIAT)
    def _ask_members(self) -> None:
        assert self._loaded is not None
        meeting = self._loaded.meeting
        kind = CommitteeKind(meeting.kind.value)
        open_board_dialog(
            find_parent_page(self),
            self.take_focus,
            kind=kind,
            committee_id=meeting.committee_id,
            held_on=meeting.held_on,
        )

    def edit_current_passage(self) -> None:
        """Open the dialog of the block under the cursor, or else go to the date."""
        if self.text.isReadOnly():
            return
        if self.text.current_key() in self.text.page.blocks:
            self.passages.open_block(self.text.current_key())
        else:
            self.header.day.setFocus()

    def _go_to_issue(self, target: str) -> None:
        match target:
            case "chair":
                self.header.chair.setFocus()
            case "secretary":
                self.header.secretary.setFocus()
            case "attendance" if self.people.isVisible():
                self.people.focusNextChild()
            case "attendance":
                self.attendance_requested.emit()
            case "convocation":
                self.passages.edit_convocation()
            case "mailing" if self._loaded is not None:
                mailings = self._loaded.meeting.mailings
                self._context.go_to(MailingRoute(next(mailing.id for mailing in mailings if mailing.has_unsent)))
            case "text":
                self.text.setFocus()
            case _:
                self.passages.open_block(target)

    def build_menu(self) -> PlainMenu:
        """Build the menu of the rarer actions."""
        assert self._loaded is not None
        page = self._loaded.page
        menu = PlainMenu(self)
        menu.addAction(_("Convocation…"), self.passages.edit_convocation)
        self.passages.add_restoring_entries(menu)
        if page.versions:
            menu.addAction(_("Discard the correction"), self.workflow.discard_correction)
        elif page.is_started:
            menu.addAction(_("Delete the draft"), self.workflow.delete_draft)
        return menu

    def _open_menu(self) -> None:
        self.build_menu().popup(self.more.mapToGlobal(self.more.rect().bottomLeft()))

    # Focus

    def take_focus(self) -> None:
        self.text.setFocus()

    def focus_areas(self) -> list[QWidget]:
        """Return the visible widgets that F6 cycles through."""
        areas = (self.header, self._controls, self.text, self._side, self._footer)
        return [widget for widget in areas if widget.isVisible()]

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        if self._context.app is self._app:
            self.keep_draft()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.left.emit()
        else:
            super().keyPressEvent(event)


def _format_status(page: MinutesPage, *, has_failed: bool) -> str:
    if page.is_finished:
        if not page.versions:
            return _("Signed, outside the minute book")
        last = page.versions[-1]
        if last.number is None:
            return _("Signed on {date}, outside the minute book", date=format_date(last.signed_on))
        return _(
            "Finished on {date}, no. {number} of the minute book", date=format_date(last.signed_on), number=last.number
        )
    if has_failed:
        return _("Saved on this computer only")
    if page.versions:
        return _("This correction will be version {number}.", number=len(page.versions) + 1)
    return _("Saved automatically") if page.is_started else ""
