"""Create a few demo notes and tasks on the first member of the list."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from secretariat.core.text_normalization import sort_name
from secretariat.features.members.rules import State
from secretariat.features.tasks.commands import AddNote, SaveTask
from secretariat.features.tasks.rules import NoteKind


def create_demo_notes(services: Any, people: Sequence[Any], today: date) -> None:
    """Create a pinned note, a phone call note with its task, and a task without a member."""
    active = {row.id for row in services.overview.rows(today) if row.state is State.ACTIVE}
    callers = (person for person in people if person.organisation_id in active)
    caller = min(callers, key=lambda person: sort_name(person.organisation))
    notes, party_id = services.notes, caller.organisation_id
    notes.pin_note(notes.add_note(AddNote(party_id=party_id, text="Appeler le matin : l’accueil ferme à midi.")))
    task = SaveTask(text=f"Envoyer le plan des stands à {caller.name}", due_on=today + timedelta(days=2))
    notes.add_note(
        AddNote(
            party_id=party_id,
            kind=NoteKind.CALL,
            person_id=caller.person_id,
            tasks=(task,),
            text="Veut un stand de 9 m². Lui envoyer le plan des stands après-demain.",
        )
    )
    notes.save_task(SaveTask(text="Racheter des timbres", due_on=today + timedelta(days=9)))
