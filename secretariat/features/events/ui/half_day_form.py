"""Show the form that adds a half-day to an event, or changes its times."""

from __future__ import annotations

from datetime import time
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.events.commands.events import SaveHalfDay
from secretariat.features.events.rows.events import HalfDaysDetail
from secretariat.features.events.rules.half_days import HalfDayHours, count_event_days
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget

_USUAL_HALF_DAYS = ((time(9), time(12, 30)), (time(13, 30), time(17)))


def open_half_day_form(
    page: Page, detail: HalfDaysDetail, hours: HalfDayHours | None, *, over: ModalDialog | None = None
) -> None:
    """Open the form of a half-day; a new one defaults to the first free morning or afternoon."""
    event = detail.event
    form = FormWidget(page.context)
    form.add_date("starts_on", _("Date"), tense=DateTense.EITHER, span=6, required=True)
    form.add_time("starts", _("Start"), span=3, required=True)
    form.add_time("ends", _("End"), span=3, required=True)

    def build_command(values: dict[str, Any]) -> SaveHalfDay:
        return SaveHalfDay(event_id=event.id, replaces=hours, **values)

    initial = hours or _find_free_half_day(detail)
    draft_name = f"half-day-{event.id}"
    if hours:
        draft_name += f"-{hours.day}-{hours.starts:%H%M}"

    dialog = FormDialog(
        page,
        form,
        title=_("Half-day times") if hours else _("New half-day"),
        subtitle=event.title,
        verb=_("Save"),
        make=build_command,
        send=page.context.opened.attendance.save_half_day,
        size=QSize(600, 260),
        draft_name=draft_name,
        over=over,
    )
    if initial is None:
        dialog.begin({"starts_on": event.ends_on})
    else:
        dialog.begin(
            {"starts_on": initial.compute_date(event.starts_on), "starts": initial.starts, "ends": initial.ends}
        )


def _find_free_half_day(detail: HalfDaysDetail) -> HalfDayHours | None:
    """Return the event's first usual morning or afternoon that overlaps none of its half-days."""
    for day in range(count_event_days(detail.event.starts_at, detail.event.ends_at)):
        for starts, ends in _USUAL_HALF_DAYS:
            hours = HalfDayHours(day, starts, ends)
            if not any(hours.overlaps(existing) for existing in detail.half_days):
                return hours
    return None
