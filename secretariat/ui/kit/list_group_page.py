"""Provide the page that switches between several related lists."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import add_page, button, column, make_stack
from secretariat.ui.widgets.filter_chips import format_counted_label
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.segmented_control import SegmentedControl


class ListGroupPage(Page):
    """Switch between related lists, given by key. All stay loaded, so that one can quote the rows of another."""

    def __init__(
        self, context: UiContext, title: str, lists: Mapping[str, ListPage[Any]], parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self.context = context
        self._lists = lists
        first = next(iter(lists.values()))
        self.permission = first.permission

        self.choice = SegmentedControl([(key, _(page.title)) for key, page in lists.items()], name=title)
        self.new_button = button(_(first.new_label), "primary", icon="plus", on=self.new_record, tip="Ctrl+N")
        self.header = PageHeader(title, export=self.export_rows)
        self.header.add_filters(self.choice)
        self.header.add_main_action(self.new_button)

        self._stack = make_stack()
        self.setLayout(column(self.header, (self._stack, 1), spacing=0))
        for page in lists.values():
            add_page(self._stack, page)
            page.header.hide()
            page.live.is_shown = self.isVisible
            page.loaded.connect(self._update)
        self.choice.chosen.connect(lambda _key: self._update())

    @property
    def current_list(self) -> ListPage[Any]:
        return self._lists[self.choice.current()]

    def _update(self) -> None:
        for key, page in self._lists.items():
            self.choice.set_text(key, format_counted_label(_(page.title), len(page.rows) or None))
        self._stack.setCurrentWidget(self.current_list)
        self.new_button.setText(_(self.current_list.new_label))
        self.current_list.update_footer_and_inspector()

    def showEvent(self, event: QShowEvent) -> None:
        """Load the hidden lists too."""
        super().showEvent(event)
        for page in self._lists.values():
            page.live.reload_if_stale()

    def activate(self) -> None:
        self.current_list.activate()

    def search_field(self) -> SearchField:
        return self.current_list.search_field()

    @needs()
    def new_record(self) -> None:
        self.current_list.new_record()

    def edit_record(self) -> None:
        self.current_list.edit_record()

    def on_escape(self) -> None:
        self.current_list.on_escape()

    def focus_areas(self) -> list[QWidget]:
        return [self.header, self.current_list.list, self.current_list.pane.side]
