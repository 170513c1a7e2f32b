"""Provide shared test setup: grants."""

from __future__ import annotations

from secretariat.overview.routes import GrantsRoute
from secretariat.ui.grants.view import GrantsView
from secretariat.ui.main_window import MainWindow
from tests.helpers.ui.windows import settle


def grants(window: MainWindow, subsidy_id: int | None = None) -> GrantsView:
    window.go_to(GrantsRoute(subsidy_id))
    settle(window)
    return window.current_page().grants  # type: ignore[no-any-return,union-attr]
