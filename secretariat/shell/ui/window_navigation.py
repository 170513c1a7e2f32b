"""Build, switch and destroy the main window's pages, and forward menu actions to the current one."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Protocol, runtime_checkable

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QDialog, QLineEdit, QStackedWidget, QTextEdit, QVBoxLayout, QWidget
from shiboken6 import isValid

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.hookspecs.background import BACKGROUND_WORKERS
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs

if TYPE_CHECKING:  # routes and tabs are imported once the window is painted
    from secretariat.core.routes import Route
    from secretariat.core.workstation_settings import Settings
    from secretariat.hookspecs.window import GlobalSearch, PageSpec, SearchHost
    from secretariat.shell.ui.window_header import WindowHeader
    from secretariat.ui.context import UiContext
    from secretariat.ui.live_query import LiveQuery
    from secretariat.ui.notice_overlay import NoticeOverlay
    from secretariat.ui.widgets.subtabs import SubTabs


class WindowPagesMixin:
    """Add page navigation to the main window, which provides the attributes declared here."""

    context: UiContext
    settings: Settings
    header: WindowHeader
    overlay: NoticeOverlay
    stack: QStackedWidget
    _rule: QWidget
    _central_layout: QVBoxLayout
    _poll_timer: QTimer
    _build_search_host: Callable[[], SearchHost]
    _specs: dict[str, PageSpec]  # the pages of the features in use
    _pages: dict[str, Page]  # a page with several sub-tabs appears under each of their keys
    _outdated_pages: set[Page]  # built before a feature was switched, and kept for their typed input
    _subtab_rows: dict[str, SubTabs]  # by tab
    _content_queries: list[LiveQuery]  # one for each page whose sub-tab is shown only if it has content
    _empty_page_keys: set[str]
    _last_page_keys: dict[str, str]  # by tab
    page_key = ""  # of the page shown; empty while no association is open
    subtabs: SubTabs | None = None  # the row shown
    search_palette: GlobalSearch | None = None
    _previous_page_key = "home"  # the page that a page with its own frame was opened from

    def show_tab(self, tab: str) -> None:
        """Show the page last visited in a tab, or else its first page."""
        keys = [spec.key for spec in self._list_subtabs(tab)]
        if keys:
            last = self._last_page_keys.get(tab)
            self._show_page(last if last in keys else keys[0])

    def _list_subtabs(self, tab: str) -> list[PageSpec]:
        is_club = not self.context.member_kind.has_organisations
        specs = [spec for spec in self._specs.values() if spec.tab == tab and spec.key not in self._empty_page_keys]
        return [spec for spec in specs if not (is_club and spec.needs_organisations)]

    def _watch_page_contents(self) -> None:
        """Hide the sub-tabs that need content, until their queries find some."""
        from secretariat.ui.live_query import LiveQuery

        for spec in self._specs.values():
            if spec.has_content is not None:
                self._empty_page_keys.add(spec.key)
                query = LiveQuery(self.header, self.context, spec.has_content, partial(self._offer_subtab, spec))
                query.set_low_priority()
                query.refresh()
                self._content_queries.append(query)

    def _offer_subtab(self, spec: PageSpec, has_content: bool) -> None:
        if has_content == (spec.key not in self._empty_page_keys):
            return

        self._empty_page_keys ^= {spec.key}
        if spec.tab is not None and (former_row := self._subtab_rows.pop(spec.tab, None)) is not None:
            former_row.hide()
            former_row.deleteLater()

        shown = self._specs.get(self.page_key)
        if shown is spec and spec.tab is not None and not has_content:
            self.show_tab(spec.tab)
        elif shown is not None and shown.tab == spec.tab:
            self._show_tabs_of(shown)

    def show_page(self, key: str) -> None:
        """Show the page with this key and focus it."""
        self._choose_subtab(key)
        self._activate_page()

    def return_to_page(self, key: str) -> None:
        """Show again a page that was shown before reopening, if the association still has it under a tab."""
        if self.context.app is not None and key in self._specs and self._specs[key].tab is not None:
            self.show_page(key)

    def _choose_subtab(self, key: str) -> None:
        if self.context.app is not None:
            self.page(key).show_subtab(key)
            self._show_page(key, should_focus=False)

    def _activate_page(self) -> None:
        self.current_page().setFocus()
        self.current_page().activate()

    def _show_page(self, key: str, *, should_focus: bool = True) -> None:
        """Show a page, at the sub-tab where it was left if it has several."""
        if self.context.app is None:
            return

        page = self.page(key)
        previous = self._specs.get(self.page_key)
        if self._specs[key].tab is None and previous is not None and previous.tab is not None:
            self._previous_page_key = previous.key
            page.set_origin_label(_(previous.label))

        self._show_tabs_of(self._specs[page.subtab or key])
        self.stack.setCurrentWidget(page)
        if should_focus:
            page.activate()
        self._poll_timer.start()

    def _show_tabs_of(self, spec: PageSpec) -> None:
        """Make a page the current one in the header and in the row of sub-tabs."""
        self.page_key = spec.key
        self.header.setHidden(spec.tab is None)
        self._rule.setHidden(spec.tab is None)

        subtabs = None
        if spec.tab is not None:
            self._last_page_keys[spec.tab] = spec.key
            self.header.show_tab(spec.tab)
            subtabs = self._get_or_build_subtab_row(spec.tab)

        if self.subtabs is not None and self.subtabs is not subtabs:
            self.subtabs.hide()
        self.subtabs = subtabs
        if subtabs is not None and spec.tab is not None:
            listed = self._list_subtabs(spec.tab)
            # A page whose sub-tab is hidden counts as a part of the first one.
            subtabs.mark(spec.key if spec in listed else listed[0].key)
            subtabs.show()

    def _get_or_build_subtab_row(self, tab: str) -> SubTabs | None:
        """Return a tab's row of sub-tabs, building it if needed, or None if the tab has a single page."""
        from secretariat.shell.ui.tabs import build_subtabs

        specs = self._list_subtabs(tab)
        if len(specs) > 1 and tab not in self._subtab_rows:
            subtabs = build_subtabs(self.context, specs)
            self._subtab_rows[tab] = subtabs
            subtabs.chosen.connect(self._choose_subtab)
            subtabs.activated.connect(self._activate_page)  # arrow keys keep the focus in the row
            self._central_layout.insertWidget(self._central_layout.indexOf(self.stack), subtabs)
            QWidget.setTabOrder(self.header.last_control, subtabs.buttons[0])
            for before, after in zip(subtabs.buttons, subtabs.buttons[1:], strict=False):
                QWidget.setTabOrder(before, after)
        return self._subtab_rows.get(tab)

    def _follow_subtab(self) -> None:
        page = self.current_page()
        if page.subtab in self._specs:
            self._show_tabs_of(self._specs[page.subtab])

    def show_previous_page(self) -> None:
        """Return from a page without tabs to the page that it was opened from."""
        self._show_page(self._previous_page_key if self._previous_page_key in self._specs else "home")

    def page(self, key: str) -> Page:
        """Return the page with this key, building it if needed, or again if it is outdated and not in use."""
        page = self._pages.get(key)
        if page in self._outdated_pages and page is not self.stack.currentWidget() and not _holds_typed_input(page):
            self._close_page(page)

        if key not in self._pages:
            load = self._specs[key].load
            page = load()(self.context)
            page.subtab_changed.connect(self._follow_subtab)
            self._pages |= {spec.key: page for spec in self._specs.values() if spec.load is load}
            self.stack.addWidget(page)
        return self._pages[key]

    def _use_features(self, features: frozenset[str]) -> None:
        """Offer the tabs and pages of these features, closing the pages built for others.

        A page that holds typed input stays as it is until a later visit, unless its own feature is now off.
        """
        from secretariat.hookspecs.window import PAGES
        from secretariat.shell.ui.tabs import list_tabs

        shown = self._specs.get(self.page_key)
        subtab = self.page_key

        self.context.features = features
        self._specs = {spec.key: spec for spec in PAGES.enabled(features)}
        self.header.set_tabs(list_tabs(features), self.context.member_kind)
        self._destroy_search_and_subtabs()
        self._watch_page_contents()
        if shown is None:
            return

        former_page = self.current_page()
        key_by_page = {page: key for key, page in self._pages.items()}  # a page with sub-tabs has several keys
        for page, key in key_by_page.items():
            if key in self._specs and _holds_typed_input(page):
                self._outdated_pages.add(page)
            else:
                self._close_page(page)

        if subtab not in self._specs:
            self.show_tab(shown.tab if shown.tab in list_tabs(features) else "home")
        elif subtab in self._pages:
            self._show_page(subtab, should_focus=False)
        else:
            self.show_page(subtab)
            self._restore_place(former_page)

    def _restore_place(self, former_page: Page) -> None:
        """Give the page shown the search text and the current rows of the page that it replaces."""
        from secretariat.ui.widgets.table_view import RowTableView

        page = self.current_page()
        former_search = former_page.search_field()
        search = page.search_field()
        if isinstance(former_search, QLineEdit) and isinstance(search, QLineEdit):
            search.setText(former_search.text())

        row_ids = {}  # of the first selected row, by name of the table
        for table in former_page.findChildren(RowTableView):
            if selected_rows := table.selected_rows():
                row_ids[table.accessibleName()] = selected_rows[0].id

        def select_rows() -> None:
            if isValid(page):
                for table in page.findChildren(RowTableView):
                    if table.isVisible() and table.accessibleName() in row_ids:
                        table.select_id(row_ids[table.accessibleName()])

        self.context.runner.call_when_database_idle(select_rows)

    def _close_page(self, page: Page) -> None:
        _save_page_drafts(page)
        page.save_state()
        self._pages = {key: other for key, other in self._pages.items() if other is not page}
        self._outdated_pages.discard(page)
        self.stack.removeWidget(page)
        page.deleteLater()

    def current_page(self) -> Page:
        page = self.stack.currentWidget()
        assert isinstance(page, Page)
        return page

    def _go_to_page(self, route: Route) -> None:
        from secretariat.hookspecs.window import find_page

        spec = find_page(route, self.context.features)
        if spec is None:
            self._report_feature_off()
        elif self.context.app is not None:
            self._show_page(spec.key)
            self.page(spec.key).go_to(route)

    def _report_feature_off(self) -> None:
        from secretariat.core.routes import FeatureSettingsRoute

        self.context.notify(
            _("This feature is switched off."),
            kind="refused",
            action=_("See the features"),
            on_action=lambda: self.context.go_to(FeatureSettingsRoute()),
        )

    def close_pages(self) -> None:
        """Save the drafts and column settings of all pages, then destroy the pages."""
        self._save_drafts()
        self.overlay.notice.dismiss()
        for page in dict.fromkeys(self._pages.values()):
            page.save_state()
        self.settings.save()
        self._destroy_pages()

    def leave_association(self) -> None:
        """Close the pages, stop sending mail and cancel all jobs. The caller must close the database."""
        self.close_pages()
        for get_worker in BACKGROUND_WORKERS.all():
            get_worker(self.context).stop()
        self.context.app = None
        self.context.runner.cancel_all()

    def _save_drafts(self) -> None:
        for page in dict.fromkeys(self._pages.values()):
            _save_page_drafts(page)

    def _destroy_search_and_subtabs(self) -> None:
        for widget in (self.search_palette, *self._subtab_rows.values()):
            if widget is not None:
                widget.hide()
                widget.deleteLater()
        self.search_palette = None
        self.subtabs = None
        self._subtab_rows.clear()

        for query in self._content_queries:
            query.clear()
            query.deleteLater()
        self._content_queries.clear()
        self._empty_page_keys.clear()

    def _destroy_pages(self) -> None:
        self._destroy_search_and_subtabs()
        for page in dict.fromkeys(self._pages.values()):
            self.stack.removeWidget(page)
            page.deleteLater()
        self._pages.clear()
        self._outdated_pages.clear()
        self._last_page_keys.clear()
        self.page_key = ""
        self._poll_timer.stop()

    # Actions on the page shown

    def new_record(self) -> None:
        self.current_page().new_record()

    def edit_record(self) -> None:
        self.current_page().edit_record()

    def repeat_record(self) -> None:
        self.current_page().repeat_record()

    @needs(Permission.COMMON)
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
        from secretariat.hookspecs.window import GLOBAL_SEARCH

        if self.context.app is not None:
            if self.search_palette is None:
                build_search = GLOBAL_SEARCH.all()[0]
                self.search_palette = build_search(self.context, self._build_search_host())
            self.search_palette.open(text)

    def next_part(self) -> None:
        """Switch to the next sub-tab."""
        self._step_subtab(1)

    def previous_part(self) -> None:
        """Switch to the previous sub-tab."""
        self._step_subtab(-1)

    def _step_subtab(self, step: int) -> None:
        if self.subtabs is not None:
            self.subtabs.step(step)

    def next_area(self) -> None:
        """Move the focus to the next area of the window (F6)."""
        self._step_focus_area(1)

    def previous_area(self) -> None:
        """Move the focus to the previous area of the window (Shift+F6)."""
        self._step_focus_area(-1)

    def _step_focus_area(self, step: int) -> None:
        from secretariat.ui.notice_overlay import filter_visible_areas, focus_into

        inner = self.current_page().focus_areas()
        spec = self._specs.get(self.page_key)
        tab = self.header.tab(spec.tab) if spec is not None and spec.tab is not None else None
        candidates = filter_visible_areas(tab, self.subtabs, *inner, self.overlay.notice)
        if not candidates:
            return

        focus = QApplication.focusWidget()
        for index, area in enumerate(candidates):
            if focus is not None and (area is focus or area.isAncestorOf(focus)):
                focus_into(candidates[(index + step) % len(candidates)])
                return
        focus_into(candidates[0] if step > 0 else candidates[-1])


@runtime_checkable
class _Editor(Protocol):
    def close_keeping(self) -> object:
        """Close the form and keep its input as a draft."""


@runtime_checkable
class _DraftKeeper(Protocol):
    def keep_draft(self) -> object:
        """Save the input as a draft now."""


def _save_page_drafts(page: Page) -> None:
    """Save the drafts of a page's forms, which otherwise happens after a delay."""
    for form in (*page.findChildren(QWidget), page):
        if isinstance(form, _Editor):
            form.close_keeping()
        elif isinstance(form, _DraftKeeper):
            form.keep_draft()


def _holds_typed_input(page: Page) -> bool:
    """Return whether closing a page would interrupt the user: in a field, in a dialog, or in a page without tabs."""
    from secretariat.ui.widgets.search_field import SearchField

    typed: list[QWidget] = [edit for edit in page.findChildren(QLineEdit) if edit.isModified() and edit.text()]
    typed += [edit for edit in page.findChildren(QTextEdit) if edit.document().isModified() and not edit.isReadOnly()]
    return (
        (page.has_own_frame and page.isVisible())
        or any(dialog.isVisible() for dialog in page.findChildren(QDialog))
        or any(edit.isVisibleTo(page) and not isinstance(edit, SearchField) for edit in typed)
    )
