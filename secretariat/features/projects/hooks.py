"""Register what the projects feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.hookspecs import MAILING_KINDS, MAILING_TOPICS, MailingKind, MailingTopic
from secretariat.features.mail.routes import ComposerRoute
from secretariat.features.projects import FEATURE
from secretariat.features.projects.routes import (
    LabelRulesRoute,
    NewProjectRoute,
    NotifyOpinionsRoute,
    ProjectsRoute,
    RequestProjectNewsRoute,
)
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem
from secretariat.hookspecs.database import BEFORE_COMMIT, MODELS, NOTICES
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.search import RESOLUTION_OUTCOMES, SEARCH_SOURCES, SearchEntry
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.projects import models

    return [models]


@REPORT_FIGURES.implement(FEATURE, order=10)
def _describe_report_figures() -> ReportContribution:
    from secretariat.features.projects.report_figures import REPORT_CONTRIBUTION

    return REPORT_CONTRIBUTION


@PERSONAL_DATA.implement(FEATURE)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.projects.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@BEFORE_COMMIT.implement(FEATURE)
def _before_commit(unit: WriteUnit) -> None:
    from secretariat.features.projects.committee_vote_sync import update_project_recusals

    update_project_recusals(unit)


@NOTICES.implement(FEATURE, order=30)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.projects.committee_vote_sync import build_opinion_notices

    yield from build_opinion_notices(unit)


@DEMO_STEPS.implement(FEATURE, order=83)
def _create_demo_projects(demo: DemoContext) -> None:
    from secretariat.features.projects.demo import create_demo_projects

    create_demo_projects(demo.app, demo.board, demo.today, is_full_demo=demo.is_full)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.projects.ui.page import ProjectsPage

    return ProjectsPage


PAGES.add(
    FEATURE,
    PageSpec(key="projects", tab=Tab.NETWORK, label=N_("Projects"), routes=(ProjectsRoute,), load=_load_page),
    order=20,
)


@TODO_ITEMS.implement(FEATURE, order=51)
def _load_project_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    from secretariat.features.projects.dashboard import iter_project_todos
    from secretariat.features.projects.service import ProjectsService

    return iter_project_todos(app.service(ProjectsService).projects(), now.date())


@MAILING_KINDS.implement(FEATURE, order=40)
def _list_mailing_kinds() -> Sequence[MailingKind]:
    from secretariat.features.projects.mailing_kinds import KINDS

    return KINDS


@COMPOSER_LETTERS.implement(FEATURE)
def _load_letters(app: Application, route: ComposerRoute, _added: Mapping[int, str]) -> Correspondence | None:
    from secretariat.features.projects.service import ProjectsService

    match route:
        case NotifyOpinionsRoute(meeting_id, project_id):
            return app.service(ProjectsService).build_notifications(meeting_id, project_id)
        case RequestProjectNewsRoute(project_id):
            return app.service(ProjectsService).build_news_requests(project_id)
    return None


MAILING_TOPICS.add(FEATURE, MailingTopic(table="project", label=FEATURE.title))


@PALETTE_COMMANDS.implement(FEATURE, order=75)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Labelled projects"),
            keywords=N_("project labelling committee rapporteurs opinion"),
            icon="tag",
            route=ProjectsRoute(),
        ),
        PaletteCommand(
            title=N_("New project"), keywords=N_("projects labelling file call"), icon="plus", route=NewProjectRoute()
        ),
        PaletteCommand(
            title=N_("Project scoring grid"),
            keywords=N_("criteria weights marks labelling"),
            icon="table",
            route=LabelRulesRoute(),
        ),
        PaletteCommand(
            title=N_("Request project updates"),
            keywords=N_("yearly carriers aid obtained"),
            icon="mail",
            route=RequestProjectNewsRoute(),
        ),
    ]


@SEARCH_SOURCES.implement(FEATURE, order=60)
def _iter_project_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.projects.search import iter_project_entries

    return iter_project_entries(session, now, today)


@RESOLUTION_OUTCOMES.implement(FEATURE)
def _load_resolution_outcomes(session: Session) -> dict[tuple[int, str], str]:
    from secretariat.features.projects.search import load_resolution_outcomes

    return load_resolution_outcomes(session)
