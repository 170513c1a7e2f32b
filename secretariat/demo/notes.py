"""A few things noted and to do, on the first record of the list."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

from secretariat.base.text import sort_name
from secretariat.members.rules import State
from secretariat.notes.commands import AddNote, SaveTask
from secretariat.notes.rules import NoteKind


def save_notes(services: Any, people: list[Any], today: date) -> None:
    """A pinned note, a call with its task, and a task of no member."""
    active = {row.id for row in services.directory.rows(today) if row.state is State.ACTIVE}
    callers = (each for each in people if each.organisation_id in active)
    caller = min(callers, key=lambda each: sort_name(each.organisation))
    notes, party_id = services.notes, caller.organisation_id
    notes.pin_note(notes.add_note(AddNote(party_id=party_id, text="Appeler le matin : l’accueil ferme à midi.")))
    plan = SaveTask(text=f"Envoyer le plan des stands à {caller.name}", due_on=today + timedelta(days=2))
    notes.add_note(
        AddNote(
            party_id=party_id,
            kind=NoteKind.CALL,
            person_id=caller.person_id,
            tasks=(plan,),
            text="Veut un stand de 9 m². Lui envoyer le plan des stands après-demain.",
        )
    )
    notes.save_task(SaveTask(text="Racheter des timbres", due_on=today + timedelta(days=9)))
