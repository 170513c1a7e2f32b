"""Register what the member directory feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.core.i18n import N_
from secretariat.core.routes import MembersImportRoute, MembersRoute
from secretariat.features.member_directory import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.window import DIALOGS, MENU_ENTRIES, PAGES, DialogSpec, Menu, MenuEntry, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from PySide6.QtWidgets import QWidget

    from secretariat.demo.context import DemoContext
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


def _add_commands(commands: Any) -> None:
    from secretariat.features.member_directory.cli import members

    members.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("members",), _add_commands), order=10)


@DEMO_STEPS.implement(FEATURE, order=21)
def _create_demo_list(demo: DemoContext) -> None:
    from secretariat.features.member_directory.demo import create_demo_list

    create_demo_list(demo.app, demo.profile)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.member_directory.ui.page import MembersPage

    return MembersPage


PAGES.add(
    FEATURE, PageSpec(key="members", tab=Tab.MEMBERS, label=N_("Members"), routes=(MembersRoute,), load=_load_page)
)


def _open_import(window: QWidget, context: UiContext, route: MembersImportRoute) -> None:
    from secretariat.features.member_directory.ui.import_wizard import open_member_import

    open_member_import(window, context, route.file, route.payers)


DIALOGS.add(FEATURE, DialogSpec(MembersImportRoute, _open_import))
MENU_ENTRIES.add(
    FEATURE,
    MenuEntry(
        name="import_members",
        menu=Menu.FILE,
        text=N_("&Import members…"),
        route=MembersImportRoute(),
        keys=("Ctrl+I",),
        keywords=N_("excel spreadsheet csv file list take over bring in"),
    ),
    order=10,
)
