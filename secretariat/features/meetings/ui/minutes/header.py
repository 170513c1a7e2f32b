"""Show the header of the minutes editor: the meeting, the state of its minutes and the next action."""

from __future__ import annotations

from PySide6.QtCore import Signal

from secretariat.core.i18n import _
from secretariat.features.meetings.finished_minutes.rows import ApprovalRow
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.meetings.text.meeting_phrases import format_minutes_state
from secretariat.features.meetings.ui.meeting_labels import format_short_title
from secretariat.features.meetings.ui.minutes.finishing import MinutesWorkflow
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row, set_shown
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel


class MinutesHeader(Panel):
    """Show the title, state and main buttons of the minutes. The view adds its own buttons to ``tools``.

    ``left`` fires when the user goes back; ``missing_requested`` asks to show the first missing item.
    """

    left = Signal()
    missing_requested = Signal()

    def __init__(self, context: UiContext, workflow: MinutesWorkflow) -> None:
        super().__init__("surface", margins=(16, 8, 24, 8))
        self._context = context
        self._detail: MeetingDetail | None = None
        self._approval: ApprovalRow | None = None
        self._is_narrow = False
        self.workflow = workflow
        self.workflow.missing_requested.connect(self.missing_requested)
        self._live = LiveQuery(self, context)

        self.back = icon_button("back", _("Back to the meeting"), on=self.left.emit, key="Esc", kind="secondary")
        self.title = label(_("Minutes"), "title")
        self.subtitle = ElidedLabel("", "small")
        self.pill = Pill()
        self.tools = row()

        self.pdf = button(_("PDF"), icon="file", on=self.workflow.show_pdf)
        self.word = button(_("Word"), on=self.workflow.export_word)
        self.review = button(
            _("Send for review"), icon="send", on=self.workflow.send_for_review, tip=_("Send for review")
        )
        self.review.setAccessibleName(_("Send for review"))
        self.discard = button(_("Discard the correction"), "link", compact=True, on=self.workflow.discard_correction)
        self.correct = button(_("Correct"), icon="edit", on=self.workflow.correct)
        self.finish = button(_("Finish"), "primary", icon="check", on=self.workflow.finish)

        titles = column(row(self.title, self.pill, self.discard, None, spacing=10), self.subtitle, spacing=0)
        actions = row(None, self.tools, self.review, self.pdf, self.word, self.correct, self.finish)
        self.add(row(self.back, (titles, 1), actions, spacing=12))
        self._lay_out()

    def open_meeting(self, meeting: MeetingDetail) -> None:
        """Show or refresh the header for the minutes of a meeting."""
        is_other_meeting = self._detail is None or self._detail.id != meeting.id
        self._detail = meeting
        self.subtitle.setText(format_short_title(meeting))
        if is_other_meeting:
            self._approval = None
            self._live.set_query(lambda app: app.minute_book.approval(meeting.id), self._show)
        self._lay_out()

    def set_narrow(self, is_narrow: bool) -> None:
        """Hide the subtitle and the rarer buttons when the view is narrow."""
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            self._lay_out()

    def _show(self, approval: ApprovalRow) -> None:
        self._approval = approval
        self._lay_out()

    def _lay_out(self) -> None:
        state = self._detail.minutes_state if self._detail else MinutesState.DRAFT
        documents = self._approval.documents if self._approval else ()
        is_locked = state is MinutesState.SEALED
        is_correction = bool(documents) and not is_locked

        if is_locked:
            self.pill.set_state(format_minutes_state(state), "ok", "done")
        elif is_correction:
            self.pill.set_state(_("Draft of version {number}", number=documents[-1].version_number + 1), "warn", "")
        else:
            self.pill.set_state(_("Draft"), "info", "")

        set_shown(self.subtitle, not self._is_narrow)
        set_shown(self.pill, not (is_correction and self._is_narrow))
        for export_button in (self.pdf, self.word):
            set_shown(export_button, is_locked or not self._is_narrow)
        self.review.setText("" if self._is_narrow else _("Send for review"))
        set_shown(self.review, not is_locked)
        set_shown(self.discard, is_correction)
        set_shown(self.correct, is_locked)
        set_shown(self.finish, not is_locked)
