"""Create the demo objectives voted by the last assembly, and their actions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from secretariat.features.meetings.decisions.rules import DecisionHorizon, DecisionState
from secretariat.features.objectives.commands import SaveObjective, SaveObjectiveAction

_SHORT, _MEDIUM, _LONG = DecisionHorizon
_TO_DO, _RUNNING, _DONE, _DROPPED = DecisionState
# Each action: (name, horizon, days from today to its deadline, state, progress note).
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
OBJECTIVES_NOTE = (
    f"Le rapport moral soumet au vote trois objectifs\u00a0: {', '.join(title.lower() for title, *_rest in _PLAN)}."
)


def create_demo_objectives(services: Any, people: Sequence[Any], today: date) -> None:
    """Create three objectives and their actions, assigned in turn to ``people``."""
    plan, rank = services.objectives.plan(), 0
    existing_action_ids = {action.name: action.id for action in plan.actions}
    for title, details, actions in _PLAN:
        objective_id = services.objectives.save_objective(
            SaveObjective(title=title, details=details, meeting_id=plan.last_assembly.meeting_id)
        )
        for name, horizon, days, state, progress_note in actions:
            rank, due_on = rank + 1, today + timedelta(days=days)
            services.objectives.save_action(
                SaveObjectiveAction(
                    name=name,
                    objective_id=objective_id,
                    horizon=horizon,
                    person_id=people[rank % len(people)].person_id,
                    due_on=due_on,
                    state=state,
                    closed_on=due_on,
                    standing=progress_note,
                    action_id=existing_action_ids.get(name),
                )
            )
