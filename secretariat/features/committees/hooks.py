"""Register what the committees feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_, _
from secretariat.core.routes import CommitteesRoute
from secretariat.features.committees import FEATURE
from secretariat.hookspecs.dashboard import FIRST_STEPS, FirstStep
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
    from secretariat.core.workstation_settings import Settings
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.committees import models

    return [models]


@PERSONAL_DATA.implement(FEATURE, order=30)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.committees.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@FIRST_STEPS.implement(FEATURE, order=20)
def _load_first_step(app: Application, _settings: Settings) -> FirstStep:
    is_done = bool(app.committees.mandates())
    return FirstStep(
        key="board",
        icon="meeting",
        title=_("Enter the association’s officers"),
        verb=_("Enter the bureau"),
        route=CommitteesRoute(asks_officers=not is_done),
        is_done=is_done,
    )


@NOTICES.implement(FEATURE, order=40)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.committees.departure_notices import build_mandate_notices

    yield from build_mandate_notices(unit)


@DEMO_STEPS.implement(FEATURE, order=40)
def _create_demo_committees(demo: DemoContext) -> None:
    from secretariat.features.committees.demo import COMMISSION_SEATS, choose_board, create_demo_committees

    people = [person for person in demo.app.committees.person_choices()[:4000] if person.organisation_id is not None]
    demo.random.shuffle(people)
    demo.people = people
    demo.board = create_demo_committees(
        demo.app, demo.profile, *choose_board(demo.app, demo.profile, people, demo.today)
    )
    demo.commission = [demo.board.people[seat] for seat in COMMISSION_SEATS]


@DEMO_STEPS.implement(FEATURE, order=51)
def _assign_demo_events(demo: DemoContext) -> None:
    from secretariat.features.committees.demo import assign_events_to_committees

    assign_events_to_committees(demo.app, demo.board.committees, demo.today)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.committees.ui.page import CommitteesPage

    return CommitteesPage


PAGES.add(
    FEATURE,
    PageSpec(
        key="committees", tab=Tab.MEETINGS, label=N_("Officers and board"), routes=(CommitteesRoute,), load=_load_page
    ),
    order=20,
)


@PALETTE_COMMANDS.implement(FEATURE, order=80)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Officers and board"),
            keywords=N_("bodies new mandate officers president elected commission"),
            icon="people",
            route=CommitteesRoute(),
        )
    ]


@SEARCH_SOURCES.implement(FEATURE, order=25)
def _iter_committee_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.committees.search import iter_committee_entries

    return iter_committee_entries(session, now, today)
