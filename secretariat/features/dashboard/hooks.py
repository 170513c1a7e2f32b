"""Register what the dashboard feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import HandoverRoute, HomeRoute
from secretariat.features.dashboard import FEATURE
from secretariat.hookspecs.window import DIALOGS, PAGES, DialogSpec, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from PySide6.QtWidgets import QWidget

    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.dashboard.ui.page import HomePage

    return HomePage


PAGES.add(FEATURE, PageSpec(key="home", tab=Tab.HOME, label=N_("Home"), routes=(HomeRoute,), load=_load_page))


def _open_handover(window: QWidget, context: UiContext, _route: HandoverRoute) -> None:
    from secretariat.features.dashboard.ui.handover_dialog import HandoverDialog

    HandoverDialog(window, context).open()


DIALOGS.add(FEATURE, DialogSpec(HandoverRoute, _open_handover))
