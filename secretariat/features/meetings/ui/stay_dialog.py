"""Say after which vote somebody arrived or left, and to whom she gave a proxy on leaving."""

from __future__ import annotations

from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.commands import RecordStay
from secretariat.features.meetings.rows import AttendanceDetail, MeetingAttendanceRow
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES
from secretariat.features.meetings.rules.vote_keys import OPENING_KEY
from secretariat.features.meetings.text.stays import format_moment
from secretariat.features.meetings.ui.attendance_table import build_holder_choices
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog, build_fact_draft_name
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.name_picker import NamePicker


class StayDialog(FactDialog):
    """Edit the arrival and the departure of one ticked person."""

    help_page = "ag-seance"

    def __init__(
        self, context: UiContext, parent: QWidget, detail: AttendanceDetail, row: MeetingAttendanceRow
    ) -> None:
        super().__init__(context, parent, _("Arrival or departure"), row.name, height=440)
        self._detail = detail
        self._row = row

        moments = [
            (key, capitalise_first(format_moment(key, detail.vote_titles)))
            for key in (OPENING_KEY, *detail.vote_titles)
        ]
        self.form.add("arrived_after", _("Arrival"), ComboField([(None, _("At the opening")), *moments]))
        self.form.add(
            "left_after",
            _("Departure"),
            ComboField([(None, _("At the end of the meeting")), *moments]),
            help=_("For somebody who left and came back, choose an arrival after the departure."),
        )

        others = [other for other in detail.rows if other.key != row.key and other.presence in ATTENDING_STATUSES]
        holders = build_holder_choices(detail, others)
        picker = NamePicker(holders, hint=_("Nobody"), unknown=N_("Nobody who is ticked has this name."))
        field = self.form.add("holder_id", _("Proxy given on leaving to"), picker)
        field.setVisible(row.is_on_roll and detail.meeting.statutes.proxies_allowed)

    def ask(self) -> None:
        row = self._row
        values = {
            "arrived_after": row.arrived_after,
            "left_after": row.left_after,
            "holder_id": row.departure_holder_id,
        }

        draft_name = build_fact_draft_name(self._detail.meeting.id, "stay", row.attendance_id)
        self.open_with(draft_name, values, self._build_stay, self._context.opened.meetings.record_stay, "left_after")

    def _build_stay(self, values: dict[str, Any]) -> RecordStay:
        assert self._row.attendance_id is not None
        return RecordStay(
            attendance_id=self._row.attendance_id,
            arrived_after=values["arrived_after"],
            left_after=values["left_after"],
            holder_id=values["holder_id"],
        )
