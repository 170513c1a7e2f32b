"""Edit or remove, from the minutes, a note taken during the meeting."""

from __future__ import annotations

from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.meetings.live_meeting.commands import TakeNote
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation


def open_note_dialog(location: MinutesLocation, note_id: int) -> FactDialog:
    """Open a dialog to edit or remove a note taken during the meeting."""
    minutes = location.context.opened.minutes
    note = next(candidate for candidate in location.page.live_meeting.notes if candidate.id == note_id)
    dialog = location.build_dialog(_("Note for the minutes"))
    dialog.form.add_paragraphs("text", _("Text"), required=True)
    dialog.add_secondary_action(_("Remove the note"), partial(minutes.delete_note, note_id))

    def build_command(values: dict[str, Any]) -> TakeNote:
        return TakeNote(meeting_id=location.meeting_id, note_id=note_id, text=values["text"], version=note.version)

    return dialog.open_with(
        location.build_draft_name("note", note_id), {"text": note.text}, build_command, minutes.correct_note
    )
