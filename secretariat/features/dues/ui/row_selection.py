"""Find the row on which an action of a list applies."""

from __future__ import annotations

from typing import Any

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.table_view import RowTableView


def get_single_row(table: RowTableView, context: UiContext) -> Any:
    """Return the row for an action that takes only one; if several are selected, say so and return None."""
    if len(table.selected_rows()) > 1:
        context.notify(_("Select only one line for this action."), kind="refused")
        return None
    return table.current_row()
