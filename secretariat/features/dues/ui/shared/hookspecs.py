"""Declare the hook by which optional features add to the menus of dues. Its types are those of screens."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from PySide6.QtWidgets import QWidget

    from secretariat.features.dues.rows.dues import DueRow
    from secretariat.ui.context import UiContext
    from secretariat.ui.widgets.form_panel import FormPanel

DueMenuAction = tuple[str, Callable[[], object]]
DueActionsBuilder = Callable[[Sequence["DueRow"]], list[DueMenuAction]]


class DuesView(NamedTuple):
    """Describe a view that lists dues; ``show_form`` opens a form beside its list."""

    widget: QWidget
    context: UiContext
    show_form: Callable[[FormPanel], object]


DUE_MENUS: Hook[Callable[[DuesView], DueActionsBuilder]] = Hook()
"""Return the function that lists the actions on some dues of a view."""
