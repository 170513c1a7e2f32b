"""Call a second meeting after a failed quorum."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.association.date_warnings import check_upcoming_date
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.planning.rows import SecondMeetingWindow
from secretariat.features.meetings.planning.text import format_carried_proxies, format_second_meeting_dates
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SECOND_MEETING_DIALOG_SIZE = QSize(520, 360)


class SecondMeetingDialog(ModalDialog, FormFrame):
    """Ask for the date and time of the second meeting. ``on_called`` receives the new meeting's id."""

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        window: SecondMeetingWindow,
        on_called: Callable[[int], object],
    ) -> None:
        super().__init__(parent, _("Call a second meeting"), detail.title, size=_SECOND_MEETING_DIALOG_SIZE)
        self._context = context
        self._app = context.opened
        self._on_called = on_called

        self.form = FormWidget()
        self.form.add(
            "held_on",
            _("Day"),
            DateEdit(DateTense.COMING, today=lambda: detail.today),
            6,
            required=True,
            check=lambda day: check_upcoming_date(day, detail.today),
        )
        self.form.add_time("starts", _("Start time"), span=6)
        self.form.set_values({"held_on": window.proposed_on or window.earliest_on, "starts": detail.starts})
        self.enable_draft(context.drafts, f"second:{detail.id}", self.form)

        summary = f"{format_second_meeting_dates(window)} {format_carried_proxies(window)}".strip()
        self.summary = label(summary, wrap=True)
        self.body.addWidget(self.summary)
        self.body.addWidget(
            label(
                _("The agenda, documents, resolutions and candidates are copied from the first meeting."),
                "small",
                wrap=True,
            )
        )

        self.attach_form(self.form, lambda values: CallSecondMeeting(meeting_id=detail.id, **values), self._send)
        fill_layout(self.body, self.form, self.problems, None)
        self.call = self.add_form_buttons(
            _("Prepare the second meeting"), icon="calendar", on=self.submit, is_default=True
        )

        held_on = self.form.fields["held_on"].control
        assert isinstance(held_on, QLineEdit)
        held_on.setFocus()

    def _send(self, command: CallSecondMeeting) -> None:
        self.execute_command(self._context, command, self._app.planning.call_second_meeting, self._on_done)

    def _on_done(self, meeting_id: int) -> None:
        self.accept()
        self._on_called(meeting_id)
