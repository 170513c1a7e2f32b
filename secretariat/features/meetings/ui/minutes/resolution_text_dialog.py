"""Edit the text of a resolution from the minutes."""

from __future__ import annotations

from typing import Any

from secretariat.core.i18n import _
from secretariat.features.meetings.minutes.commands import WriteResolution
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    ResolutionFact,
)
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.features.meetings.ui.minutes.vote_dialog_parts import (
    format_resolution_label,
)


def open_resolution_text_dialog(
    location: MinutesLocation, fact: ResolutionFact, *, is_changed: bool = False
) -> FactDialog:
    """Open a dialog to edit the voted text of a resolution.

    If ``is_changed`` or already amended, also ask for the text first presented and the amendment's author.
    """
    has_both = is_changed or bool(fact.presented_text)
    title = _("Text changed in the meeting") if has_both else _("Text of the resolution")
    dialog = location.build_dialog(title, format_resolution_label(fact), 530 if has_both else 330)
    if has_both:
        dialog.form.add_paragraphs("presented_text", _("Text presented"))
    dialog.form.add_paragraphs("text", _("Text voted"), required=True)
    if has_both:
        dialog.form.add("amended_by", _("Proposed by"), location.build_person_field())

    def build_command(values: dict[str, Any]) -> WriteResolution:
        name = location.resolve_full_name("amended_by", values.pop("amended_by", ""))
        formal_name = next((speaker.short_name for speaker in location.page.speakers.all if speaker.name == name), name)
        return WriteResolution(
            resolution_id=fact.id,
            amended_by=formal_name,
            **values,
            over=(fact.text, fact.presented_text, fact.amended_by),
        )

    values = {"presented_text": fact.presented_text or fact.text, "text": fact.text, "amended_by": fact.amended_by}
    name = location.build_draft_name("amendment" if has_both else "text", fact.id)
    return dialog.open_with(name, values, build_command, location.context.opened.minutes.write_resolution, "text")
