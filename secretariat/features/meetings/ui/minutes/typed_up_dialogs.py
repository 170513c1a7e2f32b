"""Open the dialogs that type up topics, decisions and movements in the minutes."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_time
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from secretariat.features.meetings.ui.agenda_item_fields import AgendaItemFields
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField

_MOVEMENTS = (  # the label of each choice, and its sentence
    (N_("Arrives"), N_("{name} arrives during the meeting.")),
    (N_("Leaves the meeting"), N_("{name} leaves the meeting.")),
    (N_("Takes the chair"), N_("{name} takes the chair.")),
    (N_("Takes over the minutes"), N_("{name} takes over the minutes.")),
    (N_("Takes no part in the vote"), N_("{name} takes no part in the vote.")),
)


def open_topic_dialog(location: MinutesLocation, item_id: int | None = None) -> FactDialog:
    """Open a dialog to change or remove the agenda item ``item_id``, or to add one.

    A new item follows that of the cursor. Outside any item, it goes last, but before other business.
    """
    minutes = location.context.opened.minutes
    meeting = location.page.live_meeting.meeting
    items = {row.id: row for row in meeting.agenda}
    item = None if item_id is None else items.get(item_id)
    previous = None if location.item_id is None else items.get(location.item_id)

    dialog = location.build_dialog(_("Agenda item") if item else _("New item"), height=660)
    fields = AgendaItemFields(location.context, dialog.form, location.build_person_field())
    part = previous.part if previous else AssemblyPart.ORDINARY
    values = fields.prepare(meeting, item, part=part, ballot=Ballot.NONE)

    if item is not None:
        if not any(fact.presenter for fact in location.page.facts.items if fact.id == item.id):
            values["presenter"] = ""
        dialog.add_secondary_action(_("Delete the item"), partial(minutes.remove_topic, item.id))
        dialog.add_secondary_action(_("Not dealt with"), partial(minutes.skip_topic, item.id), "minus")

    def build_command(typed: dict[str, Any]) -> SaveAgendaItem:
        if typed["presenter"] != values["presenter"]:
            typed["presenter"] = location.resolve_full_name("presenter", typed["presenter"])
        return fields.build_command(typed | {"position": previous.position + 1 if previous else None})

    draft_name = location.build_draft_name("topic", item_id)
    return dialog.open_with(draft_name, values, build_command, minutes.write_topic, "title")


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
