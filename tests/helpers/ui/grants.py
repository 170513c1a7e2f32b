"""Provide shared test setup: grants."""

from __future__ import annotations

from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.ui.view import GrantsView
from secretariat.ui.shell.main_window import MainWindow
from tests.helpers.ui.windows import settle


def grants(window: MainWindow, subsidy_id: int | None = None) -> GrantsView:
    window.go_to(GrantsRoute(subsidy_id))
    settle(window)
    return window.current_page()  # type: ignore[no-any-return,union-attr]
