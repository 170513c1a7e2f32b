"""Register what the tasks feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import AllTasksRoute, MyTasksRoute, NewTaskRoute
from secretariat.features.members.hookspecs import ADD_TASKS
from secretariat.features.tasks import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.database import BEFORE_COMMIT, MODELS, NOTICES
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.search import SEARCH_SOURCES, STORED_FILES, SearchEntry, StoredFile

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.tasks import models

    return [models]


@PERSONAL_DATA.implement(FEATURE, order=20)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.tasks.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@BEFORE_COMMIT.implement(FEATURE)
def _before_commit(unit: WriteUnit) -> None:
    from secretariat.features.tasks.mutations import flag_tasks_on_death

    flag_tasks_on_death(unit)


@NOTICES.implement(FEATURE, order=90)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.tasks.mutations import build_notes_notices

    yield from build_notes_notices(unit)


@ADD_TASKS.implement(FEATURE)
def _add_tasks(unit: WriteUnit, party_id: int, tasks: Sequence[tuple[str, date | None]]) -> None:
    from secretariat.features.tasks.mutations import add_tasks

    add_tasks(unit, party_id, tasks)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.tasks import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("tasks", "notes"), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=86)
def _create_demo_notes(demo: DemoContext) -> None:
    from secretariat.features.tasks.demo import create_demo_notes

    create_demo_notes(demo.app, demo.people, demo.today)


@DEMO_STEPS.implement(FEATURE, order=82)
def _create_demo_objectives(demo: DemoContext) -> None:
    from secretariat.features.tasks.demo import create_demo_objectives

    create_demo_objectives(demo.app, demo.board.people, demo.today)


@PALETTE_COMMANDS.implement(FEATURE, order=25)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("My tasks"), keywords=N_("to do list task pending"), icon="check", route=MyTasksRoute()
        ),
        PaletteCommand(
            title=N_("New task"), keywords=N_("add tasks write note memo"), icon="plus", route=NewTaskRoute()
        ),
        PaletteCommand(
            title=N_("Tasks by objective"),
            keywords=N_("plan roadmap short middle long term"),
            icon="compass",
            route=AllTasksRoute(),
        ),
    ]


@SEARCH_SOURCES.implement(FEATURE, order=40)
def _iter_note_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.tasks.search import iter_note_entries

    return iter_note_entries(session, now, today)


@SEARCH_SOURCES.implement(FEATURE, order=70)
def _iter_objective_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.tasks.search import iter_objective_entries

    return iter_objective_entries(session, now, today)


@STORED_FILES.implement(FEATURE)
def _iter_stored_files(session: Session) -> Iterable[StoredFile]:
    from secretariat.features.tasks.search import iter_stored_files

    return iter_stored_files(session)
