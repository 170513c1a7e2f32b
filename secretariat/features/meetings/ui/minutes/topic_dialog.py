"""Add, change or remove an agenda item from the minutes."""

from __future__ import annotations

from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from secretariat.features.meetings.ui.agenda_item_fields import AgendaItemFields
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation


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
