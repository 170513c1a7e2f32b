"""Register what the member import feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import MembersImportRoute
from secretariat.features.member_import import FEATURE
from secretariat.hookspecs.window import DIALOGS, MENU_ENTRIES, DialogSpec, Menu, MenuEntry

if TYPE_CHECKING:
    from PySide6.QtWidgets import QWidget

    from secretariat.ui.context import UiContext


def _open_import(window: QWidget, context: UiContext, route: MembersImportRoute) -> None:
    from secretariat.features.member_import.ui.shared.import_wizard import open_member_import

    wizard = open_member_import(window, context, route.file, route.payers, is_kind_unknown=route.is_kind_unknown)
    if route.then is not None:
        wizard.next_route = route.then


DIALOGS.add(FEATURE, DialogSpec(MembersImportRoute, _open_import))
MENU_ENTRIES.add(
    FEATURE,
    MenuEntry(
        name="import_members",
        menu=Menu.LIST,
        text=N_("&Import members…"),
        route=MembersImportRoute(),
        keys=("Ctrl+I",),
        keywords=N_("excel spreadsheet csv file list take over bring in"),
    ),
    order=10,
)
