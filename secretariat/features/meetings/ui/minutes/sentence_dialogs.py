"""Write the sentence of an arrival, a departure or a suspension, for a meeting that was not run live."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_time
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.ui.widgets.combo_field import ComboField

_MOVEMENTS = (  # the label of each choice, and its sentence
    (N_("Arrives"), N_("{name} arrives during the meeting.")),
    (N_("Leaves the meeting"), N_("{name} leaves the meeting.")),
    (N_("Takes the chair"), N_("{name} takes the chair.")),
    (N_("Takes over the minutes"), N_("{name} takes over the minutes.")),
    (N_("Takes no part in the vote"), N_("{name} takes no part in the vote.")),
)


def open_movement_sentence_dialog(location: MinutesLocation, insert: Callable[[str], None]) -> FactDialog:
    """Ask who arrived, left or took over in a meeting that was not run live, and ``insert`` the sentence."""
    subtitle = _("A sentence is added to the text. Also tick this person in the attendance list.")
    if location.page.facts.attendance.totals is not None:
        subtitle = _("A sentence is added to the text. The totals do not change.")
    dialog = location.build_dialog(_("Arrival or departure"), subtitle, 410)
    options = [(index, _(label)) for index, (label, _sentence) in enumerate(_MOVEMENTS)]
    dialog.form.add("who", _("Who"), location.build_person_field(), required=True)
    dialog.form.add("step", _("What happened"), ComboField(options), 7)
    dialog.form.add_time("at", _("Time"), span=5)
    dialog.form.add("holder", _("Gives a proxy to"), location.build_person_field(), help=_("Optional"))

    def build_sentence(typed: dict[str, Any]) -> str:
        name = location.resolve_full_name("who", typed["who"])
        _label, message = _MOVEMENTS[typed["step"]]
        sentence = _(message, name=name)
        if typed["at"] is not None:
            sentence = _("At {hour}, {sentence}", hour=format_time(typed["at"]), sentence=sentence)
        if holder := location.resolve_full_name("holder", typed["holder"]):
            sentence += " " + _("{name} gives a proxy to {holder}.", name=name, holder=holder)
        return sentence

    return _open_sentence_dialog(dialog, location.build_draft_name("movement"), build_sentence, insert)


def open_pause_sentence_dialog(location: MinutesLocation, insert: Callable[[str], None]) -> FactDialog:
    """Ask for the hours of a suspension in a meeting that was not run live, and ``insert`` the sentence."""
    dialog = location.build_dialog(_("Suspension"), _("The times are optional."), 270)
    dialog.form.add_time("from_at", _("Suspended at"), span=6)
    dialog.form.add_time("to_at", _("Resumed at"), span=6)

    def build_sentence(typed: dict[str, Any]) -> str:
        start = typed["from_at"]
        end = typed["to_at"]
        if start is None and end is None:
            return _("The meeting is suspended, then resumes.")
        if start is None or end is None:
            raise ValidationError({"to_at" if start else "from_at": UserError(N_("Give both times, or neither."))})
        return _("The meeting is suspended from {start} to {end}.", start=format_time(start), end=format_time(end))

    return _open_sentence_dialog(dialog, location.build_draft_name("pause"), build_sentence, insert)


def _open_sentence_dialog(
    dialog: FactDialog, draft_name: str, build_sentence: Callable[[dict[str, Any]], str], insert: Callable[[str], None]
) -> FactDialog:
    # Saving only keeps the sentence, since it runs in the background; the text is edited once the dialog is accepted.
    sentences: list[str] = []
    dialog.accepted.connect(lambda: insert(sentences[-1]))
    return dialog.open_with(draft_name, {}, build_sentence, sentences.append)
