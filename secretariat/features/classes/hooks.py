"""Register what the classes feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.classes import FEATURE
from secretariat.features.classes.routes import ClassesRoute, PrintClassListsRoute, PrintTimetableRoute
from secretariat.features.mail.composer_hookspecs import RECIPIENT_GROUPS, RecipientGroup
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import DIALOGS, PAGES, DialogSpec, PageSpec, Tab

if TYPE_CHECKING:
    from PySide6.QtWidgets import QWidget

    from secretariat.application import Application
    from secretariat.features.classes.ui.page import ClassesPage
    from secretariat.ui.context import UiContext


def _load_page() -> type[ClassesPage]:
    from secretariat.features.classes.ui.page import ClassesPage

    return ClassesPage


def _has_classes(app: Application) -> bool:
    from secretariat.features.members.queries.dues_options import load_class_names

    return bool(app.store.query(load_class_names))


PAGES.add(
    FEATURE,
    PageSpec(
        key="classes",
        tab=Tab.MEMBERS,
        label=N_("Classes"),
        routes=(ClassesRoute,),
        load=_load_page,
        has_content=_has_classes,
    ),
    order=200,
)


def _preview_lists(window: QWidget, context: UiContext, route: PrintClassListsRoute) -> None:
    from secretariat.features.classes.ui.printing import preview_teacher_lists

    preview_teacher_lists(window, context, route)


def _preview_timetable(window: QWidget, context: UiContext, route: PrintTimetableRoute) -> None:
    from secretariat.features.classes.ui.printing import preview_timetable

    preview_timetable(window, context, route)


DIALOGS.add(FEATURE, DialogSpec(PrintClassListsRoute, _preview_lists))
DIALOGS.add(FEATURE, DialogSpec(PrintTimetableRoute, _preview_timetable))


@RECIPIENT_GROUPS.implement(FEATURE)
def _list_recipient_groups(app: Application) -> list[RecipientGroup]:
    if not _has_classes(app):
        return []

    from secretariat.features.classes.recipients import list_class_recipients

    return list_class_recipients(app)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.classes.cli import add_commands

    add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("classes",), _add_commands, Tab.MEMBERS), order=12)


@PALETTE_COMMANDS.implement(FEATURE, order=15)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Classes"),
            keywords=N_("timetable lessons pupils teachers trainers register"),
            icon="people",
            route=ClassesRoute(),
        )
    ]
