"""Create the demo objectives with their tasks, and a few notes on the first member of the list."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from itertools import cycle
from typing import Any

from secretariat.application import Application
from secretariat.core.text_normalization import sort_name
from secretariat.demo.context import DemoContext
from secretariat.features.members.rules.members import State
from secretariat.features.tasks import FEATURE
from secretariat.features.tasks.commands import AddNote, EditObjective, SaveTask
from secretariat.features.tasks.rules.tasks import NoteKind, TaskState, TaskTerm
from secretariat.hookspecs.demo import DEMO_STEPS

_SHORT, _MEDIUM, _LONG = TaskTerm
_TO_DO, _RUNNING, _DONE, _DROPPED = TaskState
# Each task: (text, term, days from today to its deadline, state, progress note).
_PLAN = (
    (
        "Faire travailler les adhérents ensemble",
        "Plus d’affaires et de projets communs entre les entreprises.",
        (
            ("Annuaire des compétences", _SHORT, -60, _DONE, "En ligne, mis à jour chaque trimestre."),
            ("Animation de la filière", _MEDIUM, 200, _RUNNING, "Clubs et rencontres tenus au rythme prévu."),
            ("Salon du numérique", _MEDIUM, 180, _RUNNING, "La prochaine édition se prépare avec les exposants."),
            ("Réponses groupées aux marchés publics", _MEDIUM, 150, _RUNNING, "Deux groupements formés."),
            ("Lieu partagé pour les petites entreprises", _LONG, 800, _TO_DO, ""),
        ),
    ),
    (
        "Aider les entreprises à grandir et à recruter",
        "",
        (
            ("Forum des stages avec les écoles", _SHORT, 45, _RUNNING, "Salle réservée, six écoles ont répondu."),
            ("Mission à l’étranger", _SHORT, -90, _DROPPED, "Trois inscrits seulement ; à revoir l’an prochain."),
            ("Accompagnement des entreprises", _MEDIUM, 200, _RUNNING, "Rendez-vous individuels chaque semaine."),
        ),
    ),
    (
        "Rendre la filière plus sobre",
        "Mesurer, puis réduire l’empreinte des services et du matériel.",
        (
            ("Guide du réemploi du matériel", _SHORT, 20, _RUNNING, "Rédigé ; la relecture reste à faire."),
            ("Numérique responsable", _LONG, 700, _RUNNING, "Premiers diagnostics réalisés."),
        ),
    ),
)


def create_demo_notes(services: Application, people: Sequence[Any], today: date) -> None:
    """Create a pinned note, a phone call note with its task, and a task without a member."""
    active = {row.party_id for row in services.members.current_memberships() if row.state is State.ACTIVE}
    callers = (person for person in people if person.organisation_id in active)
    caller = min(callers, key=lambda person: sort_name(person.organisation))
    notes = services.notes
    party_id = caller.organisation_id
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


def create_demo_objectives(services: Application, people: Sequence[Any], today: date) -> None:
    """Create three objectives and their tasks, assigned in turn to ``people``; funded tasks already exist."""
    notes = services.notes
    assignees = cycle(people)
    existing_ids = {task.text: task.id for task in notes.tasks()}
    for title, details, tasks in _PLAN:
        for text, term, days, state, progress in tasks:
            notes.save_task(
                SaveTask(
                    id=existing_ids.get(text),
                    text=text,
                    due_on=today + timedelta(days=days),
                    assignee=next(assignees).name,
                    objective=title,
                    term=term,
                    state=state,
                    progress=progress,
                )
            )
        notes.edit_objective(EditObjective(id=notes.objectives()[-1].id, title=title, details=details))


@DEMO_STEPS.implement(FEATURE, order=86)
def _create_demo_notes(demo: DemoContext) -> None:
    create_demo_notes(demo.app, demo.people, demo.today)


@DEMO_STEPS.implement(FEATURE, order=82)
def _create_demo_objectives(demo: DemoContext) -> None:
    create_demo_objectives(demo.app, demo.board.people, demo.today)
