"""Show the dashboard's to-do list by urgency, with a primary button on the first item."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.i18n import N_, _
from secretariat.hookspecs.dashboard import TodoItem, TodoOwner, Urgency
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    Pill,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.layout_containers import EmptyState, Panel

_GROUPS = ((Urgency.URGENT, N_("Urgent")), (Urgency.TODAY, N_("Today")), (Urgency.WEEK, N_("This week")))
ROW_HEIGHT = 50
GROUP_HEIGHT = 29


class TodoCard(Panel):
    """Show « À faire aujourd’hui ». ``chosen`` emits the item whose button was pressed."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("card", margins=(1,), spacing=0, parent=parent)
        self._lines: tuple[TodoItem, ...] = ()
        self.count = Pill("", "accent", small=True)
        self.owner_filter = SegmentedControl(
            [("all", _("All")), (TodoOwner.SECRETARY, _("Secretary")), (TodoOwner.TREASURER, _("Treasurer"))],
            name=_("Whose tasks"),
        )
        self.owner_filter.chosen.connect(lambda _key: self._rebuild())
        head = row(label(_("To do today"), "sub"), self.count, None, self.owner_filter)
        set_layout_spacing(head, 16, 9, 12, 9, spacing=8)
        self.add(head, divider_line())
        self._list = QWidget()
        self._rows = column(spacing=0)
        self._list.setLayout(self._rows)
        self.empty = EmptyState(
            "check", _("Nothing waits for you"), _("What is due will be listed here in time."), tone="ok"
        )
        self.add(self._list, self.empty, None)
        self.empty.hide()

    def show_items(self, lines: Sequence[TodoItem]) -> None:
        """Replace the to-do items, keeping the focus on the same item."""
        if self._lines == tuple(lines) and self._rows.count():
            return
        self._lines = tuple(lines)
        self._rebuild()

    def visible_items(self) -> tuple[TodoItem, ...]:
        """Return the to-do items that pass the secretary or treasurer filter."""
        owner = self.owner_filter.current()
        return tuple(item for item in self._lines if owner in ("all", item.owner))

    def _rebuild(self) -> None:
        focused_key = next((r.line.key for r in self._list.findChildren(TodoRow) if r.action_button.hasFocus()), "")
        clear_layout(self._rows)
        lines = self.visible_items()
        self.count.set_state(str(len(lines)) if lines else "", "accent")
        self.empty.setVisible(not lines)
        is_first = True
        for urgency, title in _GROUPS:
            group = [item for item in lines if item.urgency is urgency]
            if group:
                self._rows.addWidget(_build_group_header(_(title), len(group)))
            for index, item in enumerate(group):
                item_row = TodoRow(item, is_primary=is_first)
                item_row.action_button.clicked.connect(lambda _checked=False, chosen=item: self.chosen.emit(chosen))
                if index:
                    self._rows.addWidget(divider_line())
                self._rows.addWidget(item_row)
                is_first = False
                if focused_key == item.key:
                    item_row.action_button.setFocus(Qt.FocusReason.OtherFocusReason)
        show_added_widgets(self._rows)


class TodoRow(QFrame):
    """Show one to-do item: icon, title, details, deadline and button."""

    def __init__(self, item: TodoItem, *, is_primary: bool) -> None:
        super().__init__()
        self.line = item
        self.setMinimumHeight(ROW_HEIGHT)
        title = ElidedLabel(item.title, "medium")
        detail = ElidedLabel(item.detail, "small")
        when = label(item.when, "small", tone="bad" if item.is_late else "")
        if item.is_late:
            when.setProperty("weight", "strong")
        self.action_button = button(item.verb, "primary" if is_primary else "secondary", compact=True)
        self.action_button.setAccessibleName(f"{item.verb} : {item.title}")
        self.action_button.setAccessibleDescription(" · ".join(filter(None, (item.detail, item.when))))
        layout = row(IconTile(item.icon, item.tone, 36), 4, (column(title, detail, spacing=1), 1), spacing=8)
        for widget in (when, self.action_button):
            fill_layout(layout, widget, 4 if widget is when else 0)
        set_layout_spacing(layout, 16, 6, 16, 6)
        self.setLayout(layout)


def _build_group_header(title: str, count: int) -> QWidget:
    head = Panel("window", margins=(16, 0, 16, 0), spacing=0)
    head.setFixedHeight(GROUP_HEIGHT)
    head.add(row(label(title, "group"), label(str(count), "small"), None, spacing=6))
    return head
