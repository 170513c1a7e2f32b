"""Record that a later meeting approved the minutes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import time

from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog, build_fact_draft_name
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit


def find_later_meetings(detail: MeetingDetail, meetings: Sequence[MeetingRow]) -> tuple[MeetingRow, ...]:
    """Return the later meetings of the same committee that could approve the minutes, earliest first."""
    later = [
        meeting
        for meeting in meetings
        if meeting.id != detail.id
        and meeting.committee_id == detail.committee_id
        and meeting.sort_key > (detail.held_on, detail.starts or time.min)
        and meeting.state is not MeetingState.CANCELLED
    ]
    return tuple(sorted(later, key=lambda meeting: meeting.sort_key))


class ApproveDialog(FactDialog):
    """A dialog, opened at once, that asks which later meeting approved the minutes, and on which date.

    The committee's next meeting is preselected once its date is reached.
    """

    def __init__(
        self, context: UiContext, parent: QWidget, detail: MeetingDetail, meetings: Sequence[MeetingRow]
    ) -> None:
        super().__init__(context, parent, _("Minutes approved"), detail.title, height=340, verb=_("Mark as approved"))
        later = find_later_meetings(detail, meetings)
        self._meeting_dates = {meeting.id: meeting.held_on for meeting in later}
        self.meeting = ComboField(
            [
                *((meeting.id, f"{format_short_date(meeting.held_on)} · {meeting.title}") for meeting in later),
                (None, _("Another meeting or consultation")),
            ]
        )
        self.on = DateEdit(DateTense.PAST, today=lambda: detail.today)
        self.form.add("in_meeting_id", _("Approved by"), self.meeting)
        self.form.add("on", _("On"), self.on, 6, required=True)

        self.meeting.set_value(next((meeting.id for meeting in later if meeting.held_on <= detail.today), None))
        self._fill_date()
        self.meeting.currentIndexChanged.connect(self._fill_date)
        self.open_with(
            build_fact_draft_name(detail.id, "approval"),
            {},
            dict,
            lambda values: context.opened.minute_book.approve(detail.id, **values),
            "in_meeting_id",
        )

    def _fill_date(self, _index: int = 0) -> None:
        self.on.set_value(self._meeting_dates.get(self.meeting.value()))
