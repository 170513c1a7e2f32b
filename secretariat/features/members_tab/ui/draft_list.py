"""Show a member's unsaved entries in the inspector."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

DraftAction = tuple[str, Callable[[], object]]


class MemberDraftList(QWidget):
    """Show one line with a Resume button per draft. Hidden when there is no draft."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self.hide()

    def set_drafts(self, drafts: list[DraftAction]) -> None:
        """Replace the listed drafts, and hide the widget if there are none."""
        clear_layout(self._lines)
        for text, on_resume in drafts:
            resume = button(_("Resume"), "link", compact=True, on=on_resume, tip=_("Resume the unsaved entry"))
            resume.setAccessibleDescription(text)
            line = wrap_layout(row(ThemedIcon("edit", "warn", 16), (ElidedLabel(text, "small"), 1), resume, spacing=6))
            self._lines.addWidget(line)
        self.setVisible(bool(drafts))
