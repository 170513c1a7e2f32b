"""Register what the projects feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.hookspecs import MAILING_TOPICS, MailingTopic
from secretariat.features.mail.routes import ComposerRoute
from secretariat.features.projects import FEATURE
from secretariat.features.projects.routes import (
    LabelRulesRoute,
    NewProjectRoute,
    NotifyOpinionsRoute,
    ProjectsRoute,
    RequestProjectNewsRoute,
)
from secretariat.hookspecs.database import BEFORE_COMMIT, NOTICES
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.application import Application
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@BEFORE_COMMIT.implement(FEATURE)
def _before_commit(unit: WriteUnit) -> None:
    from secretariat.features.projects.committee_vote_sync import update_project_recusals

    update_project_recusals(unit)


@NOTICES.implement(FEATURE, order=30)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.projects.committee_vote_sync import build_opinion_notices

    yield from build_opinion_notices(unit)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.projects.ui.page import ProjectsPage

    return ProjectsPage


PAGES.add(
    FEATURE,
    PageSpec(key="projects", tab=Tab.NETWORK, label=N_("Projects"), routes=(ProjectsRoute,), load=_load_page),
    order=20,
)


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
