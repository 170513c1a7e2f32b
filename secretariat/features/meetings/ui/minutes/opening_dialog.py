"""Correct the officers, place and times of a meeting from its minutes."""

from __future__ import annotations

from typing import Any

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.meetings.minutes.commands import (
    CorrectOpening,
)
from secretariat.features.meetings.minutes.rows import (
    TITLE_AND_PLACE_FIELDS,
    can_correct_date,
    get_opening_values,
)
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.ui.widgets.date_time_fields import DateEdit


def open_opening_dialog(location: MinutesLocation, focus_key: str = "") -> FactDialog:
    """Open a dialog to correct the meeting's officers, title, place, and opening and closing times."""
    facts = location.page.facts
    detail = location.page.live_meeting
    initial_values = get_opening_values(facts, detail)
    is_closed = detail.closed_at is not None
    # Until the meeting is held, its own form changes what the convocation announces.
    is_held = detail.meeting.state in HELD_MEETING_STATES
    has_date = can_correct_date(detail.meeting)

    hint = "" if has_date else _("To change the date, choose “Edit the meeting” on the meeting’s page.")
    dialog = location.build_dialog(_("Officers, place and times"), hint, height=540 if is_held else 420)
    form = dialog.form
    form.add("chaired_by", _("Chair of the meeting"), location.build_person_field(), 6)
    form.add("secretary", _("Secretary of the meeting"), location.build_person_field(), 6)
    form.add_text("tellers", _("Tellers"), span=6 if has_date else 12)
    if has_date:
        day = DateEdit(DateTense.PAST, today=location.context.today)
        form.add("held_on", _("Date of the meeting"), day, 6, required=True)

    form.add_text("room", _("Room"), span=6)
    if is_closed or (detail.opened_at is None and (is_held or not detail.meeting.issued_count)):
        form.add_time("opened_at", _("Opened at"), span=3, required=is_closed)
    if is_closed or detail.opened_at is None:
        form.add_time("closed_at", _("Closed at"), span=3, required=is_closed)
    if is_held:
        form.add_text("street", _("Address"), span=6)
        form.add_text("postcode", _("Postcode"), span=3)
        form.add_text("city", _("Town"), span=3)
        form.add_text("title", _("Title"))

    def build_command(values: dict[str, Any]) -> CorrectOpening:
        hours = None
        if detail.opened_at is None:
            hours = (values.get("opened_at", detail.meeting.starts), values["closed_at"])
        return CorrectOpening(
            meeting_id=location.meeting_id,
            tellers=values.get("tellers", ""),
            **{name: values.get(name) for name in TITLE_AND_PLACE_FIELDS},
            chaired_by=location.resolve_full_name("chaired_by", values["chaired_by"]),
            secretary=location.resolve_full_name("secretary", values["secretary"]),
            held_on=values.get("held_on"),
            hours=hours,
            opened_at=location.to_instant(values["opened_at"], detail.opened_at) if is_closed else None,
            closed_at=location.to_instant(values["closed_at"], detail.closed_at) if is_closed else None,
            over=initial_values,
        )

    values = initial_values
    if not initial_values["chaired_by"]:
        proposed = {key: name for key, name in location.page.usual_officers.items() if not initial_values[key]}
        values = initial_values | proposed
    return dialog.open_with(
        location.build_draft_name("opening"),
        values,
        build_command,
        location.context.opened.minutes.correct_opening,
        focus_key if focus_key in form.fields else "",
    )
