"""Number the items of an agenda."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.features.meetings.models.meetings import MeetingAgendaItem
from secretariat.features.meetings.rules.states import AssemblyPart


def renumber_agenda_items(
    items: Sequence[MeetingAgendaItem], first_part: AssemblyPart | None = None
) -> list[MeetingAgendaItem]:
    """Renumber the items from 1, part by part, and return them in that order (AG-33).

    ``first_part`` defaults to the part of the first item that already has a position.
    """
    first_part = first_part or next((item.part for item in items if item.position), AssemblyPart.ORDINARY)
    ordered = sorted(items, key=lambda item: item.part is not first_part)
    for position, item in enumerate(ordered, start=1):
        if item.position != position:
            item.position = position
    return ordered
