"""Create the sub-views and editors of the meetings page on first use."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtWidgets import QStackedWidget

from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.widgets.record_editor import RecordEditor

if TYPE_CHECKING:
    from secretariat.features.meetings.ui.attendance_entry_view import AttendanceView
    from secretariat.features.meetings.ui.convocation_log import ConvocationLogView
    from secretariat.features.meetings.ui.decisions_view import DecisionsView
    from secretariat.features.meetings.ui.electoral_roll import ElectoralRollView
    from secretariat.features.meetings.ui.live_meeting.proxies_view import ProxiesView
    from secretariat.features.meetings.ui.meeting_and_agenda_forms import (
        AgendaItemEditor,
        DocumentTitleEditor,
        MeetingEditor,
    )
    from secretariat.features.meetings.ui.meeting_forms_controller import MeetingEditorController
    from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView
    from secretariat.ui.context import UiContext

P = TypeVar("P", bound="MeetingSubview | MinutesView")
E = TypeVar("E", bound=RecordEditor)


class MeetingSubviewsMixin:
    """Add lazily created sub-views to the meetings page, which provides the attributes declared here."""

    context: UiContext
    editing: MeetingEditorController
    right: QStackedWidget

    def show_meeting(self) -> None:
        """Return from a sub-view to the meeting overview."""
        raise NotImplementedError

    def go_to_step(self, step: str) -> None:
        """Show the sub-view for a step of the current meeting."""
        raise NotImplementedError

    def _add_subview(self, view: P) -> P:
        view.left.connect(self.show_meeting)
        if isinstance(view, MeetingSubview):
            view.back.show()
        self.right.addWidget(view)
        return view

    def _connect_editor(self, editor: E, save: Any) -> E:
        editor.closed.connect(self.editing.leave_editor)
        editor.recorded.connect(save)
        return editor

    @cached_property
    def roll(self) -> ElectoralRollView:
        """Return the view of the electoral roll."""
        from secretariat.features.meetings.ui.electoral_roll import ElectoralRollView

        return self._add_subview(ElectoralRollView(self.context))

    @cached_property
    def attendance(self) -> AttendanceView:
        """Return the attendance view."""
        from secretariat.features.meetings.ui.attendance_entry_view import AttendanceView

        return self._add_subview(AttendanceView(self.context))

    @cached_property
    def proxies(self) -> ProxiesView:
        """Return the view in which proxies are recorded."""
        from secretariat.features.meetings.ui.live_meeting.proxies_view import ProxiesView

        return self._add_subview(ProxiesView(self.context))

    @cached_property
    def register(self) -> ConvocationLogView:
        """Return the view of the issued convocations."""
        from secretariat.features.meetings.ui.convocation_log import ConvocationLogView

        return self._add_subview(ConvocationLogView(self.context))

    @cached_property
    def decisions(self) -> DecisionsView:
        """Return the view of the meeting's decisions."""
        from secretariat.features.meetings.ui.decisions_view import DecisionsView

        return self._add_subview(DecisionsView(self.context))

    @cached_property
    def minutes(self) -> MinutesView:
        """Return the view in which minutes are edited."""
        from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView

        view = self._add_subview(MinutesView(self.context))
        view.step_requested.connect(self.go_to_step)
        return view

    @cached_property
    def editor(self) -> MeetingEditor:
        """Return the meeting editor."""
        from secretariat.features.meetings.ui.meeting_and_agenda_forms import MeetingEditor

        editor = self._connect_editor(MeetingEditor(self.context.drafts), self.editing.save_meeting)
        self.right.addWidget(editor)
        return editor

    @cached_property
    def item_editor(self) -> AgendaItemEditor:
        """Return the agenda item editor."""
        from secretariat.features.meetings.ui.meeting_and_agenda_forms import AgendaItemEditor

        return self._connect_editor(AgendaItemEditor(self.context.drafts), self.editing.save_item)

    @cached_property
    def document_editor(self) -> DocumentTitleEditor:
        """Return the editor of document titles."""
        from secretariat.features.meetings.ui.meeting_and_agenda_forms import DocumentTitleEditor

        return self._connect_editor(DocumentTitleEditor(self.context.drafts), self.editing.save_document)
