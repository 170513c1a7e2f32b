"""Arrange the side panel of the members page, which shows the inspector or the editor, and the columns beside it."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.features.members_tab.ui.editor_controller import MemberEditorController
from secretariat.features.members_tab.ui.inspector import WIDE_WIDTH, WIDTH
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.members_tab.ui.table_columns import RATE_COLUMNS, WIDE_COLUMNS, build_member_columns
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import column
from secretariat.ui.widgets.table_column import TICK_COLUMN_KEY

_LIST_WIDTH = 410  # beside an enlarged record
_RECORD_WIDTH = 880  # at least


class MembersPageLayout(QObject):
    """Adapt the panel and columns to the window width, until the user customises them.

    The user's choices are saved in the workstation's settings.
    """

    compact_changed = Signal()

    def __init__(self, page: BaseMembersPage) -> None:
        super().__init__(page)
        self._page = page
        # The two sets of columns differ, and one computer may open associations of both kinds.
        self._settings_key = "members" if page.context.member_kind.has_organisations else "members_persons"
        self.editing = MemberEditorController(page, self)
        self._columns_before: dict[str, Any] | None = None  # set while the list is compact
        self._list_width = _LIST_WIDTH
        self._is_panel_closed = False
        self._has_custom_columns = False
        self._is_arranging = False
        self._saved_columns: dict[str, Any] | None = None
        self._box = column(page.inspector, spacing=0)
        page.right.setLayout(self._box)

    def save(self) -> None:
        """Save the state of the columns and the panel in the workstation's settings."""
        page = self._page
        if page.context.settings is not None:
            page.context.settings.ui[self._settings_key] = {
                "columns": self._full_columns_state() or self.editing.columns_before or page.view.columns_state(),
                "list_width": page.split.list_width or self._list_width,
                "has_chosen": self._has_custom_columns,
            }

    def restore(self) -> None:
        """Restore the state of the columns and the panel from the workstation's settings."""
        page = self._page
        saved = page.context.settings.ui.get(self._settings_key, {}) if page.context.settings is not None else {}
        self._has_custom_columns = bool(saved.get("has_chosen", False))
        self._list_width = int(saved.get("list_width", _LIST_WIDTH))
        self._saved_columns = saved.get("columns")
        if isinstance(self._saved_columns, dict):
            page.view.restore_columns_state(self._saved_columns)

    def update_custom_field_columns(self) -> None:
        """Rebuild the table columns to include the custom fields, which are only known after loading."""
        page = self._page
        columns = build_member_columns(lambda: page.setting)
        if self.editing.is_open:
            return

        saved_columns = self._saved_columns
        self._saved_columns = None
        if [spec.title() for spec in columns] == [spec.title() for spec in page.model.columns]:
            return

        was_compact = self.is_compact
        self._set_compact(False)
        self._is_arranging = True
        state = page.view.columns_state()
        page.model.set_columns(columns)
        page.view.column_layout.set_columns(columns)
        page.view.restore_columns_state(saved_columns or state)
        for spec in columns:
            if spec.key in RATE_COLUMNS and not self._has_custom_columns:
                page.view.column_layout.set_shown(spec.key, not spec.is_hidden)
        self._is_arranging = False
        self._set_compact(was_compact)

    def open_panel(self, *, focus: bool = False) -> None:
        """Show the inspector. With ``focus``, also focus its Edit button."""
        self._is_panel_closed = False
        if not self.editing.is_open:
            self._show_panel()
        if focus and not self.editing.is_open:
            self._page.inspector.edit.setFocus(Qt.FocusReason.OtherFocusReason)

    def open_panel_on_current_row(self) -> None:
        """Open the inspector and scroll the current row away from the bottom, where notifications appear."""
        self.open_panel()
        view = self._page.view
        row_rect = view.visualRect(view.currentIndex())
        if row_rect.bottom() > view.viewport().height() - 2 * row_rect.height():
            bar = view.horizontalScrollBar()
            scroll_x = bar.value()
            view.scrollTo(view.currentIndex(), view.ScrollHint.PositionAtCenter)
            bar.setValue(scroll_x)

    def close_panel(self) -> None:
        """Close the inspector until a member is clicked again, and focus the list."""
        self.set_large(False)
        self._is_panel_closed = True
        self._hide_panel()
        self._page.view.setFocus()

    def reopen_panel(self) -> None:
        """Reopen a closed inspector, unless the window is too narrow to keep the list's columns beside it."""
        if self._is_panel_closed and not self._page.split.is_narrow:
            self.open_panel()

    def open_or_enlarge_panel(self) -> None:
        """Handle Enter on a member: open the inspector, or enlarge it if it is already open."""
        page = self._page
        if page.split.is_panel_shown and not self.editing.is_open and not page.inspector.is_large:
            self.set_large(True)
        else:
            self.open_panel(focus=True)

    def toggle_enlarged(self) -> None:
        """Toggle the inspector's size and refocus the page, so that arrow keys still move between members."""
        page = self._page
        self.set_large(not page.inspector.is_large)
        page.activate()

    def set_large(self, is_large: bool) -> None:
        """Enlarge the inspector and reduce the list to numbers, names and states, or undo both."""
        page = self._page
        if is_large == page.inspector.is_large or self.editing.is_open:
            return
        page.inspector.set_large(is_large)
        self.open_panel()

    @property
    def is_compact(self) -> bool:
        """Return whether the list is reduced to its number, name and status columns."""
        return self._columns_before is not None

    def _set_compact(self, is_compact: bool) -> None:
        page = self._page
        if not (is_compact or self.is_compact):
            return

        self._is_arranging = True
        if not self.is_compact:
            self._columns_before = page.view.columns_state()
            for spec in sorted(page.model.columns, key=lambda spec: not spec.is_brief):
                page.view.column_layout.set_shown(spec.key, spec.is_brief and spec.key != "city")
        elif not is_compact:
            page.view.restore_columns_state(self._full_columns_state())
            self._columns_before = None

        page.view.column_layout.set_shown(TICK_COLUMN_KEY, not page.inspector.is_large)
        self._is_arranging = False
        self.compact_changed.emit()

    def _full_columns_state(self) -> dict[str, Any]:
        """Return the column state from before compact mode with the current sort, or ``{}`` if not compact."""
        before = self._columns_before
        state = self._page.view.columns_state()
        return {**before, "sort": state.get("sort", [])} if before else {}

    def _hide_panel(self) -> None:
        self._page.split.hide_panel()
        self._set_compact(False)

    def _show_panel(self) -> None:
        page = self._page
        self._set_compact(page.inspector.is_large or page.split.is_narrow)
        self._list_width = page.split.list_width or self._list_width
        if page.inspector.is_large:
            page.split.widen_panel(self._list_width, theme.current().px(_RECORD_WIDTH))
        else:
            page.split.show_panel(WIDE_WIDTH if page.split.is_wide else WIDTH, is_beside=True)
        self._set_list_visible(not (page.inspector.is_large and page.split.is_narrow))

    def _set_list_visible(self, is_shown: bool) -> None:
        """Show or hide the list and toolbar, so that they get no keys while the inspector covers them."""
        page = self._page
        was_shown = not page.toolbar.isHidden()
        if is_shown == was_shown:
            return

        if not is_shown and not page.right.isAncestorOf(page.focusWidget() or page):
            page.inspector.panel.setFocus()
        page.header.setVisible(is_shown)
        page.toolbar.setVisible(is_shown)
        page.left.setVisible(is_shown)

    def update_layout(self, *, keeps_panel: bool = False) -> None:
        """Show or hide the panel and the optional columns according to the window width.

        With ``keeps_panel``, a panel that was opened in a narrow window stays open.
        """
        page = self._page
        if self.editing.is_open:
            return

        is_beside = not self._is_panel_closed and not page.split.is_narrow
        if is_beside or page.inspector.is_large or (keeps_panel and page.split.is_panel_shown):
            self._show_panel()
        else:
            self._hide_panel()

        if page.setting.member_kind.has_organisations and not self._has_custom_columns and not self.is_compact:
            self._is_arranging = True
            for key in WIDE_COLUMNS:
                is_useful = key != "college" or bool(page.setting.colleges)
                page.view.column_layout.set_shown(key, page.split.is_wide and is_useful)
            self._is_arranging = False

    def on_columns_changed(self) -> None:
        """Record whether the user's columns differ from the automatic ones, and save the layout."""
        page = self._page
        if self._is_arranging or self.editing.is_open or self.is_compact:
            return

        visible_keys = {column.key for column in page.view.shown_columns()}
        default_keys = {column.key for column in page.model.columns if not column.is_hidden} - {TICK_COLUMN_KEY}
        automatic_keys = set(default_keys)
        if page.split.is_wide:
            automatic_keys.update(WIDE_COLUMNS)
        self._has_custom_columns = visible_keys not in (automatic_keys, default_keys)
        self.save()

    def set_arranging(self, is_arranging: bool) -> None:
        """Set whether column changes come from the program, and so must not be saved as the user's choice."""
        self._is_arranging = is_arranging

    def replace_panel(self, widget: QWidget | None) -> None:
        """Replace the inspector with ``widget``, or show the inspector again if ``widget`` is None."""
        if widget is not None:
            self._box.addWidget(widget)
            self._page.inspector.hide()
            self._list_width = self._page.split.list_width or self._list_width
            self._set_list_visible(True)
            return
        self._page.inspector.show()
        self.update_layout()
