"""Open the grants page and its choice of expenses."""

from __future__ import annotations

from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.ui.view import GrantsView
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.table_checkable import CheckableTableView
from tests.helpers.services.grants import book
from tests.helpers.ui.windows import settle


def grants(window: MainWindow, subsidy_id: int | None = None) -> GrantsView:
    """Show the grants page, on one grant if an id is given, and return it."""
    window.go_to(GrantsRoute(subsidy_id))
    settle(window)
    return window.current_page()  # type: ignore[no-any-return,union-attr]


def pick_expense(window: MainWindow) -> None:
    """Open the choice of expenses of this year's grant, and tick them."""
    book(window.context.opened, -90, CategoryKey.SUPPLIES, window.context.today())
    grants(window, 4).edit_expense()
    next(table for table in window.findChildren(CheckableTableView) if table.isVisible()).selectAll()
