"""Set the end of the mandates that an election gave, from the minutes."""

from __future__ import annotations

from datetime import date
from functools import partial

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.features.meetings.ui.minutes.vote_dialog_parts import (
    read_election_result,
)
from secretariat.ui.widgets.date_time_fields import DateEdit


def open_mandate_end_dialog(location: MinutesLocation, election_id: int, ends_on: date | None) -> FactDialog:
    """Open a dialog to set the end date of the mandates given by an election."""
    dialog = location.build_dialog(_("End of the mandates"), height=260)
    dialog.form.add(
        "ends_on", _("The mandates end on"), DateEdit(DateTense.COMING, today=location.context.today), 6, required=True
    )
    location.watch(dialog, partial(read_election_result, election_id))
    end = partial(location.context.opened.minutes.set_mandate_end, election_id)
    return dialog.open_with(
        location.build_draft_name("mandates", election_id), {"ends_on": ends_on}, lambda values: values["ends_on"], end
    )
