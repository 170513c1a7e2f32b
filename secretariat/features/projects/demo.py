"""Create the projects of the demonstration: last year's labels, last month's decisions and new applications."""

from __future__ import annotations

from datetime import timedelta
from decimal import Decimal
from random import Random
from typing import NamedTuple

from secretariat.core.working_days import previous_working_day
from secretariat.demo.context import DemoContext
from secretariat.features.projects import FEATURE
from secretariat.features.projects.commands import SaveProject
from secretariat.features.projects.rules import ProjectState
from secretariat.features.projects.service import ProjectsService
from secretariat.hookspecs.demo import DEMO_STEPS

_FRANCS_PER_EURO = 120  # approximate


class _SampleProject(NamedTuple):
    title: str
    note: str
    budget_euros: int
    state: ProjectState = ProjectState.EXAMINED
    label_age_days: int | None = None


_PROJECTS = (
    _SampleProject(
        "Capteurs pour l’eau potable",
        "Repérer les fuites des réseaux ruraux. Quarante capteurs sont posés dans deux communes.",
        budget_euros=420_000,
        state=ProjectState.FINISHED,
        label_age_days=345,
    ),
    _SampleProject(
        "Dossier de soins à domicile",
        "Un carnet partagé entre soignants et familles.",
        budget_euros=310_000,
        state=ProjectState.LABELLED,
        label_age_days=345,
    ),
    _SampleProject(
        "Jumeau numérique du port",
        "Simuler les escales pour réduire l’attente à quai.",
        budget_euros=680_000,
        state=ProjectState.LABELLED,
        label_age_days=26,
    ),
    _SampleProject(
        "Traçabilité des circuits courts",
        "Suivre un produit de la ferme à la cantine. Il manque les lettres d’engagement des cantines.",
        budget_euros=240_000,
        state=ProjectState.RESERVES,
        label_age_days=26,
    ),
    _SampleProject(
        "Place de marché du bâtiment",
        "Mettre en relation artisans et particuliers. Des offres semblables existent déjà.",
        budget_euros=150_000,
        state=ProjectState.REFUSED,
    ),
    _SampleProject("Réemploi des serveurs", "Remettre en service le matériel des centres de données.", 280_000),
    _SampleProject("Données ouvertes des transports", "Publier les horaires de tous les réseaux.", 120_000),
)


@DEMO_STEPS.implement(FEATURE, order=83)
def _create_demo_projects(demo: DemoContext) -> None:
    service = demo.app.service(ProjectsService)
    association = demo.app.association.detail()
    rate = 1 if association.currency == "EUR" else _FRANCS_PER_EURO
    members = [member for member in service.members() if not member.has_left]
    random = Random("projects")

    for sample in _PROJECTS:
        granted_on = None
        if sample.label_age_days is not None:
            day = demo.today - timedelta(days=sample.label_age_days)
            granted_on = previous_working_day(day, association.territory.value)

        carrier, partner = random.sample(members, 2)
        service.save_project(
            SaveProject(
                title=sample.title,
                carrier_id=carrier.party_id,
                partners=(partner.name, "Laboratoire de l’université"),
                budget=Decimal(sample.budget_euros * rate),
                state=sample.state,
                granted_on=granted_on,
                summary=sample.note,
            )
        )
