"""Show the dashboard's card of latest changes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, tzinfo

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.db.history_row import HistoryRow
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    set_shown,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import Panel, SectionTitle


class RecentChangesCard(Panel):
    """Show the latest changes, each with an undo link while it can be undone."""

    undo_requested = Signal(int)
    all_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("card", margins=(16, 12, 12, 12), spacing=4, parent=parent)
        self.add(SectionTitle(_("Recent changes"), link=_("See all"), on_link=self.all_requested.emit))
        self._rows = column(spacing=0)
        self.add(self._rows)

    def show_changes(self, changes: Sequence[HistoryRow], zone: tzinfo | None, today: date) -> None:
        """Replace the displayed history entries, given newest first."""
        clear_layout(self._rows)
        for change in changes:
            self._rows.addWidget(self._build_row(change, zone, today))
        if not changes:
            self._rows.addWidget(label(_("Nothing has been changed yet."), "small"))
        show_added_widgets(self._rows)

    def _build_row(self, change: HistoryRow, zone: tzinfo | None, today: date) -> QWidget:
        local = change.at.astimezone(zone)
        if local.date() == today:
            when = locale_formatting.format_time(local.time())
        else:
            when = locale_formatting.format_short_day_month(local.date(), today)

        is_in_effect = change.kind == "do" and not change.is_undone
        undo = button(_("Undo"), "link", compact=True, needs=Permission.COMMON)
        undo.setAccessibleName(_("Undo: {label}", label=change.label))
        undo.clicked.connect(lambda _checked=False: self.undo_requested.emit(change.id))
        set_shown(undo, change.is_undoable and is_in_effect)

        icon = ThemedIcon("edit" if is_in_effect else "undo", "text2", 16)
        holder = wrap_layout(row(icon, (label(change.sentence, wrap=True), 1), label(when, "small"), undo, spacing=8))
        holder.setMinimumHeight(28)
        return holder
