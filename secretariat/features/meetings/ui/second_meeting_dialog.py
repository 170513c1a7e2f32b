"""Schedule a second meeting after a failed quorum, proposing the earliest date that the statutes allow."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.features.association.date_warnings import check_upcoming_date
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.planning.rows import SecondMeetingWindow
from secretariat.features.meetings.planning.text import format_second_meeting_dates
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.form_to_command import build_command_from_form
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIZE = QSize(520, 360)


class SecondMeetingDialog(ModalDialog):
    """Ask for the date and time of the second meeting. ``on_called`` receives the new meeting's id."""

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        call: SecondMeetingWindow,
        on_called: Callable[[int], Any],
    ) -> None:
        super().__init__(parent, _("Call a second meeting"), detail.title, size=_SIZE)
        self._context, self._app, self._detail, self._on_called = context, context.opened, detail, on_called
        self.error_strip = ResultStrip("bad", "")
        self.error_strip.hide()
        self.form = FormWidget()
        self.form.add(
            "held_on",
            _("Day"),
            DateEdit(DateTense.COMING, today=lambda: detail.today),
            6,
            required=True,
            check=lambda day: check_upcoming_date(day, detail.today),
        )
        self.form.add("starts", _("Start hour"), TimeEdit(), 6)
        self.form.set_values({"held_on": max(call.earliest_on, detail.today), "starts": detail.starts})
        self.enable_draft(context.drafts, f"second:{detail.id}", self.form)
        self.body.addWidget(label(format_second_meeting_dates(call), wrap=True))
        self.body.addWidget(
            label(
                _("The agenda, the documents, the resolutions and the candidates are those of the first."),
                "small",
                wrap=True,
            )
        )
        fill_layout(self.body, self.form, self.error_strip, None)
        self.call = self.add_button(
            _("Prepare the second meeting"), "primary", icon="calendar", on=self._submit, is_default=True
        )
        self.form.submitted.connect(self._submit)
        held_on = self.form.fields["held_on"].control
        assert isinstance(held_on, QLineEdit)
        held_on.setFocus()

    def _submit(self) -> None:
        command = build_command_from_form(
            self.form, lambda values: CallSecondMeeting(meeting_id=self._detail.id, **values), on_refused=self._on_error
        )
        if command is not None:
            submit_form_command(
                self._context,
                self.form,
                command,
                self._app.planning.call_second_meeting,
                on_done=self._on_done,
                on_refused=self._on_error,
                owner=self,
            )

    def _on_error(self, error: UserError) -> None:
        self.error_strip.set_result("bad", str(error))
        self.error_strip.show()

    def _on_done(self, meeting_id: int) -> None:
        self.accept()
        self._on_called(meeting_id)
