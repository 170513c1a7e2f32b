"""Record a decision to follow up from the minutes."""

from __future__ import annotations

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.ui.widgets.date_time_fields import DateEdit


def open_decision_dialog(location: MinutesLocation) -> FactDialog:
    """Open a dialog to record a decision to follow up, with who carries it out and by when."""
    dialog = location.build_dialog(
        _("Decision"), _("With a person in charge or a due date, a task is created too."), 410
    )
    dialog.form.add_paragraphs("text", _("Decision"), required=True)
    dialog.form.add("responsible", _("In charge"), location.build_person_field(), 7)
    held_on = location.page.facts.held_on
    dialog.form.add("due_on", pgettext("decision", "Due"), DateEdit(DateTense.COMING, today=lambda: held_on), 5)
    return dialog.open_with(
        location.build_draft_name("decision"),
        {},
        lambda typed: SaveDecision(meeting_id=location.meeting_id, **typed),
        location.context.opened.decisions.save_decision,
    )
