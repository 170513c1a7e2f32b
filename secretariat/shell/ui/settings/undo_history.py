"""List the past actions with their author and time, and undo them."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_texts
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, fill_layout
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

if TYPE_CHECKING:
    from secretariat.application import Application

_LIMIT = 500


class ActionHistoryLine(Struct, frozen=True, kw_only=True):
    """Hold one action of the history; ``at`` is in the association's time zone."""

    id: int
    at: datetime
    actor: str
    label: str
    changes: str
    state: str
    is_undoable: bool


COLUMNS = (
    TableColumn(
        key="at", title=lambda: _("When"), text=lambda line: _format_time(line.at), sort=lambda line: line.at, width=150
    ),
    TableColumn(
        key="label",
        title=lambda: _("Action"),
        kind="two_lines",
        second=lambda line: line.changes,
        tip=lambda line: line.changes,
        width=260,
        min_width=160,
        stretch=4,
    ),
    TableColumn(
        key="actor",
        title=lambda: _("Who"),
        width=150,
        min_width=92,
        max_width=180,
        stretch=1,
    ),
    TableColumn(key="state", title=lambda: _("State"), kind="muted", width=140),
)


class HistorySection(SettingsSection):
    """Show the table of actions. An action can be undone unless a later one depends on it."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(
            context,
            _("History"),
            _("Select an action to undo it. This is possible as long as its data has not changed since."),
        )
        self.main_window = window

        self.model = RowTableModel(COLUMNS)
        self.view = RowTableView(self.model, row_height=46, lead=12, name=_("History"))
        self.view.setMinimumHeight(220)
        self.undo = button(_("Undo this action"), icon="undo", on=self._undo)

        self.search = SearchField(_("Search the history"))
        self.search.setMinimumWidth(theme.current().px(240))
        self.search.searched.connect(self.model.set_search)
        self.search.searched.connect(lambda _text: self.strip.hide())

        fill_layout(self.head, self.search, self.undo)
        self.body.add((self.view, 1))
        self.view.current_changed.connect(lambda _row: self._update_undo_button())
        self._update_undo_button()

    def load(self) -> None:
        self.run_query(_load_history, self._show)

    def _show(self, lines: tuple[ActionHistoryLine, ...]) -> None:
        self.model.replace(lines)
        self._update_undo_button()

    def _update_undo_button(self) -> None:
        line = self.view.current_row()
        self.undo.setEnabled(line is not None and line.is_undoable)

    @needs(Permission.COMMON)
    def _undo(self) -> None:
        line = self.view.select_action_row()
        if line is not None:
            self.run_change(lambda app: app.undo(line.id))


def _load_history(app: Application) -> tuple[ActionHistoryLine, ...]:
    zone: ZoneInfo = app.zone
    rows = app.history(limit=_LIMIT)
    changes = app.overview.describe_changes([row.id for row in rows])
    return tuple(
        ActionHistoryLine(
            id=row.id,
            at=row.at.astimezone(zone),
            actor=row.actor,
            label=row.label,
            changes=join_texts(*changes.get(row.id, ()), separator=" ; "),
            state=_format_state(row.kind, row.is_undone, row.is_undoable),
            is_undoable=row.kind == "do" and row.is_undoable and not row.is_undone,
        )
        for row in rows
    )


def _format_state(kind: str, is_undone: bool, is_undoable: bool) -> str:
    if is_undone:
        return _("undone")
    if kind == "undo":
        return _("an undo")
    if kind == "redo":
        return _("redone")
    return "" if is_undoable else _("cannot be undone")


def _format_time(instant: datetime) -> str:
    return f"{locale_formatting.format_short_date(instant.date())} {locale_formatting.format_time(instant.time())}"
