"""How the members' page shares its room: what the panel shows, how wide, and which columns the list has room for."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QWidget

from secretariat.ui import theme
from secretariat.ui.members.columns import WIDE_COLUMNS, member_columns
from secretariat.ui.members.inspector import WIDE_WIDTH, WIDTH
from secretariat.ui.widgets.basics import column

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

_LIST_WIDTH, _RECORD_WIDTH = 410, 880  # beside a record that is enlarged; the least of that record


class Arrangement(QObject):
    """Follows the window's width until the user chooses; what was chosen is kept in the seat's settings."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self._page = page
        self._columns_before: dict[str, Any] | None = None  # while the list is brief
        self._list_width = _LIST_WIDTH
        self._is_panel_wanted = True
        self._is_put_aside = False
        self._has_chosen = False
        self._is_arranging = False
        self._kept_columns: dict[str, Any] | None = None
        self._box = column(page.inspector, spacing=0)
        page.right.setLayout(self._box)

    def save(self) -> None:
        """Keep columns and panel in the seat's settings."""
        page = self._page
        if page.context.settings is not None:
            page.context.settings.ui["members"] = {
                "columns": self._whole_columns() or page.editing.columns_before or page.view.columns_state(),
                "list_width": page.split.list_width or self._list_width,
                "has_chosen": self._has_chosen,
                "panel": self._is_panel_wanted,
            }

    def restore(self) -> None:
        """Bring back what :meth:`save` kept."""
        page = self._page
        kept = page.context.settings.ui.get("members", {}) if page.context.settings is not None else {}
        self._has_chosen = bool(kept.get("has_chosen", False))
        self._is_panel_wanted = bool(kept.get("panel", True))
        self._list_width = int(kept.get("list_width", _LIST_WIDTH))
        self._kept_columns = kept.get("columns")
        if isinstance(self._kept_columns, dict):
            page.view.restore_columns_state(self._kept_columns)

    def follow_fields(self) -> None:
        """Show the columns of the association's own fields, which are known once the page was read."""
        page = self._page
        columns = member_columns(lambda: page.setting)
        if [each.title() for each in columns] == [each.title() for each in page.model.columns] or page.editing.is_open:
            return
        self._is_arranging = True
        state = page.view.columns_state()
        page.model.set_columns(columns)
        page.view.layout_of_columns.follow(columns)
        page.view.restore_columns_state(self._kept_columns or state)
        self._kept_columns = None
        self._is_arranging = False

    def open_panel(self, *, focus: bool = False) -> None:
        """Show the inspector; ``focus`` goes to its first action."""
        self._is_panel_wanted, self._is_put_aside = True, False
        if not self._page.editing.is_open:
            self._show_panel()
        if focus and not self._page.editing.is_open:
            self._page.inspector.edit.setFocus(Qt.FocusReason.OtherFocusReason)

    def open_on_current(self) -> None:
        """Show the record that was gone to, its row clear of the foot of the list, where messages come."""
        self.open_panel()
        view = self._page.view
        if (place := view.visualRect(view.currentIndex())).bottom() > view.viewport().height() - 2 * place.height():
            bar, across = view.horizontalScrollBar(), view.horizontalScrollBar().value()
            view.scrollTo(view.currentIndex(), view.ScrollHint.PositionAtCenter)
            bar.setValue(across)

    def close_panel(self) -> None:
        """Leave the room to the list."""
        self.set_large(False)
        self._is_panel_wanted = False
        self._hide_panel()
        self._page.view.setFocus()

    def put_aside(self) -> None:
        """Leave the room to the list until a member is clicked again."""
        is_wanted = self._is_panel_wanted and not self._page.split.is_narrow
        self.close_panel()
        self._is_panel_wanted = self._is_put_aside = is_wanted

    def bring_back(self) -> None:
        """Show the panel again that was put aside."""
        if self._is_put_aside:
            self.open_panel()

    def go_further(self) -> None:
        """Entrée on a member: show its record; where it is shown, enlarge it."""
        page = self._page
        if page.split.is_panel_shown and not page.editing.is_open and not page.inspector.is_large:
            self.set_large(True)
        else:
            self.open_panel(focus=True)

    def enlarge(self) -> None:
        """Enlarge the record, or bring it back beside the list; the arrows go on from member to member."""
        page = self._page
        self.set_large(not page.inspector.is_large)
        page.activate()

    def set_large(self, is_large: bool) -> None:
        """Leave the list its numbers, names and states, and the rest to the record; or give it all back."""
        page = self._page
        if is_large == page.inspector.is_large or page.editing.is_open:
            return
        page.inspector.set_large(is_large)
        self.open_panel()

    @property
    def is_brief(self) -> bool:
        """Whether the record leaves the list room for its numbers, names and states only."""
        return self._columns_before is not None

    def _set_brief(self, is_brief: bool) -> None:
        page = self._page
        if not (is_brief or self.is_brief):
            return
        self._is_arranging = True
        if not self.is_brief:
            self._columns_before = page.view.columns_state()
            for each in sorted(page.model.columns, key=lambda each: not each.is_brief):
                page.view.layout_of_columns.set_shown(each.key, each.is_brief and each.key != "city")
        elif not is_brief:
            page.view.restore_columns_state(self._whole_columns())
            self._columns_before = None
        page.view.layout_of_columns.set_shown("tick", not page.inspector.is_large)
        self._is_arranging = False
        page.footing.say_counts()

    def _whole_columns(self) -> dict[str, Any]:
        """The columns as they were before the list was brief, sorted as they are now."""
        before, now = self._columns_before, self._page.view.columns_state()
        return {**before, "sort": now.get("sort", [])} if before else {}

    def _hide_panel(self) -> None:
        self._page.split.hide_panel()
        self._set_brief(False)

    def _show_panel(self) -> None:
        page = self._page
        self._set_brief(page.inspector.is_large or page.split.is_narrow)
        self._list_width = page.split.list_width or self._list_width
        if page.inspector.is_large:
            page.split.widen_panel(self._list_width, theme.current().px(_RECORD_WIDTH))
        else:
            page.split.show_panel(WIDE_WIDTH if page.split.is_wide else WIDTH, is_beside=True)
        self._show_list(not (page.inspector.is_large and page.split.is_narrow))

    def _show_list(self, is_shown: bool) -> None:
        """An enlarged record has the whole of a narrow window: no key goes to what lies below it."""
        page = self._page
        if is_shown == page.toolbar.isHidden():
            if not is_shown and not page.right.isAncestorOf(page.focusWidget() or page):
                page.inspector.panel.setFocus()
            page.toolbar.setVisible(is_shown)
            page.left.setVisible(is_shown)

    def arrange(self, *, keeps_panel: bool = False) -> None:
        """Follow the width of the window: what the panel does, which columns there is room for.

        With ``keeps_panel`` one that was opened in a narrow window stays.
        """
        page = self._page
        if page.editing.is_open:
            return
        is_beside = self._is_panel_wanted and not self._is_put_aside and not page.split.is_narrow
        if is_beside or page.inspector.is_large or (keeps_panel and page.split.is_panel_shown):
            self._show_panel()
        else:
            self._hide_panel()
        if not self._has_chosen and not self.is_brief:
            self._is_arranging = True
            for key in WIDE_COLUMNS:
                useful = key != "college" or bool(page.setting.colleges)
                page.view.layout_of_columns.set_shown(key, page.split.is_wide and useful)
            self._is_arranging = False

    def columns_changed(self) -> None:
        """Notice that the user chose other columns than those the width gives."""
        page = self._page
        if not self._is_arranging and not page.editing.is_open and not self.is_brief:
            shown = {column.key for column in page.view.shown_columns()}
            delivered = {column.key for column in page.model.columns if not column.is_hidden} - {"tick"}
            automatic = delivered | (set(WIDE_COLUMNS) if page.split.is_wide else set())
            self._has_chosen = shown != automatic and shown != delivered
            self.save()

    def arranging(self, is_arranging: bool) -> None:
        """Columns changed by the program itself are not the user's choice."""
        self._is_arranging = is_arranging

    def replace_panel(self, widget: QWidget | None) -> None:
        """Put the editor in the inspector's place, or the inspector back."""
        if widget is not None:
            self._box.addWidget(widget)
            self._page.inspector.hide()
            self._list_width = self._page.split.list_width or self._list_width
            self._show_list(True)
            return
        self._page.inspector.show()
        self.arrange()
