"""Register what the grants feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.grants import FEATURE
from secretariat.features.grants.routes import GrantsRoute, NewGrantRoute
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem
from secretariat.hookspecs.database import MODELS, NOTICES
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.grants import models

    return [models]


@REPORT_FIGURES.implement(FEATURE)
def _describe_report_figures() -> ReportContribution:
    from secretariat.features.grants.report_figures import REPORT_CONTRIBUTION

    return REPORT_CONTRIBUTION


@PERSONAL_DATA.implement(FEATURE)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.grants.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@NOTICES.implement(FEATURE, order=70)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    yield from unit.session.info.get("grant_notices", ())


@DEMO_STEPS.implement(FEATURE, order=62)
def _create_demo_grants(demo: DemoContext) -> None:
    from secretariat.features.grants.demo import create_demo_grants

    create_demo_grants(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)


def _count_near_deadlines(app: Application) -> int:
    from secretariat.features.grants.rules import NEAR_DAYS
    from secretariat.features.grants.service import GrantsService

    return len(app.service(GrantsService).deadlines(NEAR_DAYS))


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.grants.ui.view import GrantsView

    return GrantsView


PAGES.add(
    FEATURE,
    PageSpec(
        key="grants",
        tab=Tab.ACCOUNTS,
        label=N_("Grants"),
        routes=(GrantsRoute,),
        load=_load_page,
        count=_count_near_deadlines,
    ),
    order=60,
)


@TODO_ITEMS.implement(FEATURE, order=25)
def _load_grant_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    from secretariat.features.grants.dashboard import iter_grant_todos
    from secretariat.features.grants.service import GrantsService

    return iter_grant_todos(app.service(GrantsService).deadlines(), now.date())


@PALETTE_COMMANDS.implement(FEATURE, order=45)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Grants"),
            keywords=N_("grants funders convention financial account dossier cerfa"),
            icon="folder",
            route=GrantsRoute(),
        ),
        PaletteCommand(
            title=N_("New grant application"),
            keywords=N_("grants funders ask"),
            icon="folder",
            route=NewGrantRoute(),
        ),
    ]


@SEARCH_SOURCES.implement(FEATURE, order=65)
def _iter_grant_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.grants.search import iter_grant_entries

    return iter_grant_entries(session, now, today)
