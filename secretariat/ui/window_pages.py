"""The pages of the main window: built at their first visit, asked for what the menus and keys say, then let go."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QStackedWidget, QWidget

from secretariat.base.i18n import _
from secretariat.ui.page import Page

if TYPE_CHECKING:  # places and tabs are loaded once the window is painted
    from secretariat.base.settings import Settings
    from secretariat.directory.places import Place, Program
    from secretariat.ui.context import UiContext
    from secretariat.ui.header import Header
    from secretariat.ui.overlay import Overlay
    from secretariat.ui.search.sheet import SearchSheet


class WindowPages:
    """Mixed into the main window, which holds what is named here."""

    context: UiContext
    settings: Settings
    header: Header
    overlay: Overlay
    stack: QStackedWidget
    _rule: QWidget
    _pages: dict[str, Page]
    _tab: str
    open_place: Callable[[Program], None]
    _watch: QTimer
    search_sheet: SearchSheet | None = None
    _before = "home"  # the tab that a page with its own frame was opened from

    def show_tab(self, key: str) -> None:
        """Show a tab, built at its first visit."""
        from secretariat.ui.pages import tab_named

        if self.context.app is None:
            return
        page = self.page(key)
        if page.has_own_frame and self._tab and not self.page(self._tab).has_own_frame:
            self._before = self._tab
            page.came_from(_(tab_named(self._before).label))
        self._tab = key
        if not page.has_own_frame:
            self.header.show_tab(tab_named(key).under or key)
        self.header.setHidden(page.has_own_frame)
        self._rule.setHidden(page.has_own_frame)
        self.stack.setCurrentWidget(page)
        page.activate()
        self._watch.start()

    def show_before(self) -> None:
        """Show the page that one came from, as it was left."""
        self.show_tab(self._before)

    def page(self, key: str) -> Page:
        """The page of a tab."""
        from secretariat.ui.pages import tab_named

        found = self._pages.get(key)
        if found is None:
            found = self._pages[key] = tab_named(key).load()(self.context)
            self.stack.addWidget(found)
        return found

    def current_page(self) -> Page:
        """The page that is shown."""
        shown = self.stack.currentWidget()
        assert isinstance(shown, Page)
        return shown

    def go_to(self, place: Place) -> None:
        """Show a place of the program."""
        from secretariat.directory.places import Program
        from secretariat.ui.pages import tab_of

        if isinstance(place, Program):
            self.open_place(place)
            return
        tab = tab_of(place)
        self.show_tab(tab.key)
        if self.context.app is not None:
            self.page(tab.key).go_to(place)

    def leave_pages(self) -> None:
        """Keep what is typed, the widths and columns of the pages, then let them go."""
        self._keep_typed()
        self.overlay.notice.dismiss()
        for page in self._pages.values():
            page.save_state()
        self.settings.save()
        self._forget_pages()

    def leave_association(self) -> None:
        """Let go of the pages and of all that works for them; who calls this closes the file."""
        self.leave_pages()
        self.context.postman.end()
        self.context.app = None
        self.context.runner.cancel_all()

    def _keep_typed(self) -> None:
        from secretariat.ui.pages import call

        # Forms keep their draft after a pause: the last words may not be in it yet.
        for page in self._pages.values():
            for form in (*page.findChildren(QWidget), page):
                if not call(form, "close_keeping"):
                    call(form, "keep_draft")

    def _forget_pages(self) -> None:
        if self.search_sheet is not None:
            self.search_sheet.hide()
            self.search_sheet.deleteLater()
            self.search_sheet = None
        for page in self._pages.values():
            self.stack.removeWidget(page)
            page.deleteLater()
        self._pages.clear()
        self._tab = ""
        self._watch.stop()

    # Actions on the page shown

    def new_record(self) -> None:
        self.current_page().new_record()

    def edit_record(self) -> None:
        self.current_page().edit_record()

    def repeat_record(self) -> None:
        self.current_page().repeat_record()

    def note_call(self) -> None:
        """Ctrl+J; away from a record, who calls is looked for first."""
        if not self.current_page().note_call() and self.header.isVisible():
            self.find_everywhere()

    def export_list(self) -> None:
        self.current_page().export_rows()

    def export_records(self) -> None:
        self.current_page().export_records()

    def print_list(self) -> None:
        self.current_page().print_rows()

    def refresh(self) -> None:
        self.current_page().refresh()

    def find_here(self) -> None:
        """Ctrl+F: the search field of the screen."""
        found = self.current_page().search_field()
        if found is not None:
            found.take_focus()
        else:
            self.find_everywhere()

    def find_everywhere(self, text: str = "") -> None:
        """Ctrl+K, over any page."""
        from secretariat.ui.search.sheet import SearchSheet

        if self.context.app is not None:
            self.search_sheet = self.search_sheet or SearchSheet(self.context, self)
            self.search_sheet.open(text)

    def next_part(self) -> None:
        self._go_part(1)

    def previous_part(self) -> None:
        self._go_part(-1)

    def _go_part(self, step: int) -> None:
        from secretariat.ui.widgets.subtabs import SubTabs

        if (parts := self.current_page().findChild(SubTabs)) is not None and parts.isVisible():
            parts.step(step)

    def next_area(self) -> None:
        self._go_area(1)

    def previous_area(self) -> None:
        self._go_area(-1)

    def _go_area(self, step: int) -> None:
        from secretariat.ui.overlay import focus_areas, focus_into
        from secretariat.ui.pages import tab_named

        inner = self.current_page().areas()
        key = self._tab and (tab_named(self._tab).under or self._tab)
        tab = self.header.tab(key) if key and not self.header.isHidden() else None
        candidates = focus_areas(tab, *inner, self.overlay.notice)
        if not candidates:
            return
        focus = QApplication.focusWidget()
        here = next(
            (
                i
                for i, area in enumerate(candidates)
                if focus is not None and (area is focus or area.isAncestorOf(focus))
            ),
            -1,
        )
        focus_into(candidates[(here + step) % len(candidates)])
