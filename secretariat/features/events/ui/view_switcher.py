"""Switch the events page between the month, the list and an empty state."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtGui import (
    QResizeEvent,
)
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.events.ui.event_columns import build_event_columns
from secretariat.features.events.ui.month_view import MonthView
from secretariat.features.events.ui.shared import event_text
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel
from secretariat.ui.widgets.table_groups import GroupFunction
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_OPTIONAL_COLUMNS = {"place", "registered", "present"}


# The pages of ``EventViewSwitcher``.
_MONTH_PAGE = 0

_LIST_PAGE = 1

_EMPTY_PAGE = 2


class MonthWithLegend(Panel):
    """Show the month above its colour legend; the hint is hidden when it does not fit."""

    def __init__(self, month: MonthView, parent: QWidget | None = None, *, has_families: bool) -> None:
        super().__init__("window", margins=(16, 12, 16, 10), spacing=8, parent=parent)
        self._legend = Legend(
            [BarPart(value=1, token=_get_colour_token(key), text=text) for key, text in event_text.list_legend_items()]
        )
        self._hint = label(_("Double-click a day to create an event"), "small")
        self.add((month, 1), row(self._legend, None, self._hint))
        if not has_families:
            self._legend.hide()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Show the hint only if it fits beside the legend."""
        super().resizeEvent(event)
        needed = self._legend.sizeHint().width() + self._hint.sizeHint().width() + 48
        self._hint.setVisible(needed <= self.width())


class EventViewSwitcher(QStackedWidget):
    """Show the month or the list.

    All signals come from the buttons of the empty state; ``near_chosen`` carries a title to search for instead.
    """

    create_requested = Signal()
    all_requested = Signal()
    search_left = Signal()
    near_chosen = Signal(str)

    def __init__(
        self, month: MonthView, group: GroupFunction, parent: QWidget | None = None, *, has_families: bool = True
    ) -> None:
        super().__init__(parent)
        self.month = month
        self.model = RowTableModel(build_event_columns(has_families=has_families), group=group)
        self.list = RowTableView(self.model, row_height=46, name=_("Events"), several=True)
        self._hidden_columns: set[str] = set()
        self._empty = EmptyState("calendar", "")
        for view in (
            MonthWithLegend(month, has_families=has_families),
            self.list,
            make_centred_panel(self._empty, "window"),
        ):
            self.addWidget(view)

    @property
    def shows_month(self) -> bool:
        return self.currentIndex() == _MONTH_PAGE

    @property
    def focus_target(self) -> QWidget:
        """Return the widget to focus: the month or the list."""
        return self.month if self.shows_month else self.list

    def show_month(self) -> None:
        """Switch to the month view."""
        self.setCurrentIndex(_MONTH_PAGE)

    def show_list(self, entry_id: str) -> None:
        """Switch to the list and select an entry, or show the empty state if there are no rows."""
        if entry_id and len(self.list.selected_rows()) < 2:
            self.list.blockSignals(True)
            self.list.select_id(entry_id)
            self.list.blockSignals(False)
        self.setCurrentIndex(_LIST_PAGE if self.model.shown_count() else _EMPTY_PAGE)

    def update_empty_state(self, *, text: str, family: str, has_any: bool, is_season: bool) -> None:
        """Explain why the list is empty (search, filter, month or new file) and offer matching buttons."""
        if text:
            self._empty.set_texts(_("No event matches “{text}”", text=text))
            self._empty.suggest_similar_names(
                text, (entry.title for entry in self.model.filtered_rows()), self.near_chosen.emit
            )
            self._empty.set_actions([button(_("Clear the search"), icon="x", on=self.search_left.emit)])
            return

        if family:
            active = _("One filter is active: {name}.", name=family)
            title = _("No event of this type this year") if is_season else _("No event of this type this month")
            self._empty.set_texts(title, active)
        elif has_any and is_season:
            self._empty.set_texts(_("No event this year"), _("Choose another year or create an event."))
        elif has_any:
            self._empty.set_texts(_("No event this month"), _("Choose another month or create an event."))
        else:
            self._empty.set_texts(
                _("No event yet"), _("Create your first event, such as a workshop, an outing or a meal.")
            )

        create = button(_("New event"), icon="plus", on=self.create_requested.emit, needs=Permission.SECRETARIAT)
        remove = button(_("Remove the filter"), icon="x", on=self.all_requested.emit)
        self._empty.set_actions([remove, create] if family else [create])

    def set_compact_columns(self, is_narrow: bool) -> None:
        """Hide the list's optional columns while the wide form is open, or restore them."""
        if not is_narrow:
            for key in self._hidden_columns:
                self.list.column_layout.set_shown(key, True)
            self._hidden_columns = set()
        elif not self._hidden_columns:
            self._hidden_columns = {column.key for column in self.list.shown_columns()} & _OPTIONAL_COLUMNS
            for key in self._hidden_columns:
                self.list.column_layout.set_shown(key, False)


def _get_colour_token(group: str) -> str:
    tone = event_text.GROUP_TONES[group]
    return "accent" if tone == "accent" else f"{tone}_fill"
