"""Enter the dates for which a meeting was convened before its final one."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.convocation import PostponementRow
from secretariat.ui.widgets.basic_controls import button, label, row, wrap_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SPARE_LINES = 2


class PostponementFields:
    """Add to a form a line of two dates per postponement. Empty lines stay behind a link."""

    def __init__(self, form: FormWidget, meeting: MeetingDetail) -> None:
        self._form = form
        self._shown_count = 0
        line_count = len(meeting.postponements) + _SPARE_LINES
        self._keys = [(f"planned_on_{rank}", f"convened_on_{rank}") for rank in range(line_count)]

        self._hint = label(_("Above, enter the convocation that gave the final date."), "small", wrap=True)
        form.add_widget(self._hint)

        # A date typed without a year is read within six months of the meeting, however late it is typed up.
        origin = add_months(meeting.held_on, -3)
        for planned_key, convened_key in self._keys:
            form.add(planned_key, _("Former date"), DateEdit(DateTense.MEETING, today=lambda: origin), 6)
            form.add(convened_key, _("Announced on"), DateEdit(DateTense.PAST, today=lambda: meeting.held_on), 6)
        self._link = button(_("Add a postponement"), "link", compact=True, on=self._add_line)
        form.add_widget(wrap_layout(row(self._link, None)))
        self._show_lines(len(meeting.postponements))

        self.initial_values: dict[str, date | None] = {}
        for (planned_key, convened_key), postponement in zip(self._keys, meeting.postponements, strict=False):
            self.initial_values[planned_key] = postponement.planned_on
            self.initial_values[convened_key] = postponement.convened_on

    def show_filled(self) -> None:
        """Show the lines that a restored draft has filled."""
        typed = self._form.get_raw_input()
        for count, keys in enumerate(self._keys, start=1):
            if count > self._shown_count and any(typed[key] for key in keys):
                self._show_lines(count)

    def read_rows(self, values: Mapping[str, Any]) -> tuple[PostponementRow, ...]:
        """Return the postponements among a form's values. Raises ``ValidationError`` for a missing former date."""
        rows = []
        for planned_key, convened_key in self._keys:
            if values[planned_key] is not None:
                rows.append(PostponementRow(planned_on=values[planned_key], convened_on=values[convened_key]))
            elif values[convened_key] is not None:
                raise ValidationError({planned_key: UserError(N_("Enter the date that this convocation gave."))})
        return tuple(rows)

    def _add_line(self) -> None:
        planned_key, _convened_key = self._keys[self._shown_count]
        self._show_lines(self._shown_count + 1)
        self._form.focus(planned_key)

    def _show_lines(self, count: int) -> None:
        self._shown_count = count
        self._hint.setVisible(count > 0)
        self._link.setVisible(count < len(self._keys))
        for rank, keys in enumerate(self._keys):
            for key in keys:
                self._form.fields[key].setVisible(rank < count)
