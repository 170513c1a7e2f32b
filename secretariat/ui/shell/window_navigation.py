"""Build, switch and destroy the main window's pages, and forward menu actions to the current one."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QStackedWidget, QWidget

from secretariat.core.i18n import _
from secretariat.ui.page_base import Page

if TYPE_CHECKING:  # routes and tabs are imported once the window is painted
    from secretariat.core.routes import Route, WindowRoute
    from secretariat.core.workstation_settings import Settings
    from secretariat.features.search.ui.palette import SearchPalette
    from secretariat.ui.context import UiContext
    from secretariat.ui.notice_and_progress_overlay import NoticeOverlay
    from secretariat.ui.shell.window_header import WindowHeader


class WindowPagesMixin:
    """Add page navigation to the main window, which provides the attributes declared here."""

    context: UiContext
    settings: Settings
    header: WindowHeader
    overlay: NoticeOverlay
    stack: QStackedWidget
    _rule: QWidget
    _pages: dict[str, Page]
    _tab: str
    open_global_route: Callable[[WindowRoute], None]
    _watch: QTimer
    search_palette: SearchPalette | None = None
    _previous_tab = "home"  # the tab that a page with its own frame was opened from

    def show_tab(self, key: str) -> None:
        """Show the page with this key, building it on its first visit."""
        from secretariat.ui.shell.page_registry import get_page_spec

        if self.context.app is None:
            return
        page = self.page(key)
        if page.has_own_frame and self._tab and not self.page(self._tab).has_own_frame:
            self._previous_tab = self._tab
            page.set_origin_label(_(get_page_spec(self._previous_tab).label))
        self._tab = key
        if not page.has_own_frame:
            self.header.show_tab(get_page_spec(key).parent_tab or key)
        self.header.setHidden(page.has_own_frame)
        self._rule.setHidden(page.has_own_frame)
        self.stack.setCurrentWidget(page)
        page.activate()
        self._watch.start()

    def show_previous_page(self) -> None:
        """Return from a page without tabs to the page that it was opened from."""
        self.show_tab(self._previous_tab)

    def page(self, key: str) -> Page:
        """Return the page with this key, building it if needed."""
        from secretariat.ui.shell.page_registry import get_page_spec

        page = self._pages.get(key)
        if page is None:
            page = self._pages[key] = get_page_spec(key).load()(self.context)
            self.stack.addWidget(page)
        return page

    def current_page(self) -> Page:
        page = self.stack.currentWidget()
        assert isinstance(page, Page)
        return page

    def go_to(self, route: Route) -> None:
        """Navigate to a route, showing its page or dialog."""
        from secretariat.core.routes import WindowRoute
        from secretariat.ui.shell.page_registry import get_page_spec_for_route

        if isinstance(route, WindowRoute):
            self.open_global_route(route)
            return
        tab = get_page_spec_for_route(route)
        self.show_tab(tab.key)
        if self.context.app is not None:
            self.page(tab.key).go_to(route)

    def close_pages(self) -> None:
        """Save the drafts and column settings of all pages, then destroy the pages."""
        self._save_drafts()
        self.overlay.notice.dismiss()
        for page in self._pages.values():
            page.save_state()
        self.settings.save()
        self._destroy_pages()

    def leave_association(self) -> None:
        """Close the pages, stop sending mail and cancel all jobs. The caller must close the database."""
        self.close_pages()
        self.context.mail_sender.stop()
        self.context.app = None
        self.context.runner.cancel_all()

    def _save_drafts(self) -> None:
        from secretariat.ui.shell.page_registry import call_if_defined

        # Forms save their draft after a delay, so the latest input may not be in it yet.
        for page in self._pages.values():
            for form in (*page.findChildren(QWidget), page):
                if not call_if_defined(form, "close_keeping"):
                    call_if_defined(form, "keep_draft")

    def _destroy_pages(self) -> None:
        if self.search_palette is not None:
            self.search_palette.hide()
            self.search_palette.deleteLater()
            self.search_palette = None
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
        """Log a phone call on the current record (Ctrl+J). Without one, open the search to find the caller."""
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
        """Focus the current page's search field (Ctrl+F), or open the global search if it has none."""
        field = self.current_page().search_field()
        if field is not None:
            field.take_focus()
        else:
            self.find_everywhere()

    def find_everywhere(self, text: str = "") -> None:
        """Open the global search (Ctrl+K), optionally with an initial text."""
        from secretariat.features.search.ui.palette import SearchPalette

        if self.context.app is not None:
            self.search_palette = self.search_palette or SearchPalette(self.context, self)
            self.search_palette.open(text)

    def next_part(self) -> None:
        """Switch to the next sub-tab of the current page."""
        self._step_subtab(1)

    def previous_part(self) -> None:
        """Switch to the previous sub-tab of the current page."""
        self._step_subtab(-1)

    def _step_subtab(self, step: int) -> None:
        from secretariat.ui.widgets.subtabs import SubTabs

        if (subtabs := self.current_page().findChild(SubTabs)) is not None and subtabs.isVisible():
            subtabs.step(step)

    def next_area(self) -> None:
        """Move the focus to the next area of the window (F6)."""
        self._step_focus_area(1)

    def previous_area(self) -> None:
        """Move the focus to the previous area of the window (Shift+F6)."""
        self._step_focus_area(-1)

    def _step_focus_area(self, step: int) -> None:
        from secretariat.ui.notice_and_progress_overlay import filter_visible_areas, focus_into
        from secretariat.ui.shell.page_registry import get_page_spec

        inner = self.current_page().focus_areas()
        key = self._tab and (get_page_spec(self._tab).parent_tab or self._tab)
        tab = self.header.tab(key) if key and not self.header.isHidden() else None
        candidates = filter_visible_areas(tab, *inner, self.overlay.notice)
        if not candidates:
            return
        focus = QApplication.focusWidget()
        current_index = next(
            (
                i
                for i, area in enumerate(candidates)
                if focus is not None and (area is focus or area.isAncestorOf(focus))
            ),
            -1,
        )
        focus_into(candidates[(current_index + step) % len(candidates)])
