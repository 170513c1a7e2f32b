"""Provide the main window, which opens and closes associations and passes keys to the current page."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QEvent, Qt, QTimer
from PySide6.QtGui import QCloseEvent, QDragEnterEvent, QDropEvent, QKeyEvent, QKeySequence
from PySide6.QtWidgets import QMainWindow, QStackedWidget, QTextEdit, QVBoxLayout, QWidget

from secretariat.core.i18n import _, set_language
from secretariat.core.workstation_settings import Settings
from secretariat.ui.barcode_scanner import ScanHandler, install_scan_filter
from secretariat.ui.page_base import Page
from secretariat.ui.shell.loading_page import LoadingPage
from secretariat.ui.shell.main_window_dialog_and_theme_actions import WindowDialogsMixin
from secretariat.ui.shell.window_navigation import WindowPagesMixin
from secretariat.ui.shell.window_undo_and_polling import WindowChangesMixin
from secretariat.ui.widgets.ampersand_safe_controls import as_navigation_button
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.tab_key_navigation import TabKeyWatcher, focus_next_tab_stop

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.background_jobs import Job
    from secretariat.ui.theme import Theme

MIN_WINDOW_SIZE = (900, 500)
POLL_INTERVAL_MS = 3_000


class MainWindow(QMainWindow, WindowDialogsMixin, WindowPagesMixin, WindowChangesMixin, ScanHandler):
    """Show the header, pages and notices. The functions that open and create associations run in a worker.

    :meth:`show_loading_page` shows an empty window at once. :meth:`build` creates the rest, which takes longer than the
    first paint.
    """

    def __init__(
        self,
        settings: Settings,
        theme: Theme,
        *,
        open_association: Callable[..., Application],
        new_association: Callable[..., Application],
    ) -> None:
        super().__init__()
        self._tab_key = TabKeyWatcher(self)
        self.settings = settings
        self.theme = theme
        self._openers = (open_association, new_association)
        self._pages: dict[str, Page] = {}
        self._tab = ""
        self._day: date | None = None
        self._is_built = False
        self._is_closing = False
        self._is_alt_alone = False
        self.looks: list[MainWindow] = []
        self.setMinimumSize(*MIN_WINDOW_SIZE)

    def show_loading_page(self, name: str, on_painted: Callable[[], Any]) -> None:
        """Show a page saying that ``name`` is being opened, and call ``on_painted`` once it is visible."""
        page = LoadingPage(name)
        page.painted.connect(on_painted)
        self.setCentralWidget(page)
        self.setWindowTitle("Secrétariat")

    def build(self) -> None:
        """Create the context, header and menus. The loading page stays visible."""
        from secretariat.ui.context import make_context
        from secretariat.ui.field_undo import UndoKeyRouter
        from secretariat.ui.shell.association_opener import AssociationOpener

        self.context = make_context(self, self.theme, None, self.settings)
        self.context.go_to = self.go_to
        self.opening = AssociationOpener(self, *self._openers)
        self.setAcceptDrops(True)
        self._watch = QTimer(self)
        self._watch.setInterval(POLL_INTERVAL_MS)
        self._watch.timeout.connect(self._poll_changes)
        self._build()
        self._last_typed = UndoKeyRouter(self)
        install_scan_filter()
        self.context.feed.changed.connect(self._on_changed)
        self.context.notices.posted.connect(self._on_notice)
        self._is_built = True

    def _build(self) -> None:
        from secretariat.ui.notice_and_progress_overlay import NoticeOverlay
        from secretariat.ui.shell.main_window_menus import Menus
        from secretariat.ui.shell.window_header import WindowHeader
        from secretariat.ui.widgets.basic_controls import divider_line

        waiting = self.takeCentralWidget()
        central = QWidget()
        layout = self._central_layout = QVBoxLayout(central)
        layout.setContentsMargins(0, 0, 0, 0)
        layout.setSpacing(0)
        self.header = WindowHeader()
        self.stack = QStackedWidget()
        layout.addWidget(self.header)
        self._rule = divider_line()
        fill_layout(layout, self._rule, (self.stack, 1))
        self.header.hide()
        self._rule.hide()
        if isinstance(waiting, LoadingPage):
            self._pages["waiting"] = waiting
            self.stack.addWidget(waiting)
        self.setCentralWidget(central)
        self.overlay = NoticeOverlay(self.stack, self.context.runner)
        self.stack.currentChanged.connect(self.overlay.reposition)
        header = self.header
        header.tab_chosen.connect(self.show_tab)
        header.undo_pressed.connect(self.undo)
        header.settings_pressed.connect(self.show_settings)
        header.menus_pressed.connect(self.toggle_menu_bar)
        header.association_pressed.connect(self.show_association)
        header.actor_pressed.connect(self.show_settings)
        header.notices_pressed.connect(self.show_history)
        header.search_requested.connect(self.find_everywhere)
        header.show_actor(self.settings.actor)
        self.menus = Menus(self)
        self.menuBar().hide()
        self.menus.enable(has_association=False)

    # The association

    def show_welcome(self) -> None:
        """Show the welcome page, used when no association is open."""
        from secretariat.ui.shell.welcome_page import WelcomePage

        self._destroy_pages()
        self.header.hide()
        self._rule.hide()
        page = WelcomePage(self.context)
        page.create_requested.connect(self.create_association)
        page.open_requested.connect(self.choose_file)
        page.demonstration_requested.connect(self.opening.make_demonstration)
        page.file_requested.connect(self.open_target)
        page.language_requested.connect(self.choose_language)
        page.help_requested.connect(self.show_help)
        self._pages["welcome"] = page
        self.stack.addWidget(page)
        self.stack.setCurrentWidget(page)
        self.setWindowTitle("Secrétariat")
        self.menus.enable(has_association=False)
        self.menus.show_recent(self.settings.recent_files, self.open_target)

    def show_opened(self, app: Application, name: str, year: str, *, is_demonstration: bool) -> None:
        """Switch the window to a newly opened association and show its dashboard."""
        from secretariat.ui.form_drafts import drafts_file
        from secretariat.ui.shell.page_registry import preload_pages

        self._save_drafts()
        if self.context.app is not None:
            # it concerns the previous file, but its action would affect this one
            self.overlay.notice.dismiss()
        self.context.app = app
        self.context.drafts.use_file(drafts_file(app.store.target))
        app.changes.subscribe(self.context.feed.post)
        self._destroy_pages()
        self.header.show()
        self._rule.show()
        self._day = None
        self.header.show_association(name, year, is_demonstration=is_demonstration)
        mark = " (" + _("Demonstration") + ")" if is_demonstration else ""
        self.setWindowTitle(f"{name}{mark} — Secrétariat")
        self.settings.remember_file(app.store.target)
        self.settings.save()
        self.menus.enable(has_association=True)
        self.menus.show_recent(self.settings.recent_files, self.open_target)
        self.show_tab("home")
        self.context.runner.call_when_database_idle(lambda: preload_pages(self, self.context, app))
        self.context.runner.call_when_database_idle(self.context.mail_sender.start)

    def handle_scan(self, code: str) -> bool:
        """Warn that a barcode scan was not handled, and explain where scans are accepted."""
        message = _("Nothing was recorded of this scan: codes are read at the door of an event or of a meeting.")
        self.context.notify(message, kind="warning")
        return True

    def show_banner(self, banner: QWidget) -> None:
        """Add a banner above every page of this window."""
        self._central_layout.insertWidget(0, banner)

    def open_target(self, target: str) -> Job:
        """Open a database by file path or server URL."""
        return self.opening.open_target(target)

    def choose_file(self) -> None:
        self.opening.choose_file()

    def create_association(self) -> None:
        self.opening.create_association()

    def close_association(self) -> None:
        self.opening.close_current(then=self.show_welcome)

    def import_members(self, source: Path | None = None, payers: tuple[str, ...] = ()) -> None:
        """Open the member import dialog, optionally with a file already chosen."""
        if self.context.app is None:
            return
        from secretariat.features.member_directory.ui.import_wizard import open_member_import

        open_member_import(self, self.context, source, payers)

    # Appearance and language

    def choose_language(self, code: str) -> None:
        """Save the interface language and rebuild the window in it."""
        self.settings.language = code
        self.settings.save()
        from secretariat.ui.shell.qt_translations import install_translator

        set_language(code)
        install_translator()
        app, tab = self.context.app, self._tab
        self._destroy_pages()
        self.overlay.notice.hide()
        for action in self.actions():
            self.removeAction(action)
        self._build()
        self.show_welcome()
        if app is not None:
            self.opening.rebuild_pages(app, tab)

    def show_actor(self) -> None:
        """Refresh the current user's name in the header."""
        self.header.show_actor(self.settings.actor)

    # The window itself

    def restore_saved_geometry(self) -> None:
        """Restore the window's saved position and size, on a screen that is still connected."""
        from secretariat.ui.shell.window_geometry import restore_window_geometry

        restore_window_geometry(self, str(self.settings.ui.get("window") or ""))

    def closeEvent(self, event: QCloseEvent) -> None:
        """Save the window geometry and close the association first, staying open if that fails."""
        if not self._is_built:
            event.accept()
            return
        if self._is_closing:
            self.context.mail_sender.close()
            self.context.runner.close()
            event.accept()
            return
        event.ignore()
        self._is_closing = True
        self._watch.stop()
        from secretariat.ui.shell.window_geometry import encode_window_geometry

        self.settings.ui["window"] = encode_window_geometry(self)
        self.settings.save()
        if self.context.app is None:
            self.context.runner.close()
            event.accept()  # nothing to wait for, and Qt ignores close() inside closeEvent
        else:
            self.opening.close_current(then=self.close, failed=self._stay_open)

    @property
    def is_closing(self) -> bool:
        """Return whether the window is closing, in which case it opens nothing more."""
        return self._is_closing

    def _stay_open(self) -> None:
        self._is_closing = False

    def event(self, event: QEvent) -> bool:
        """Track Tab and lone Alt presses, and leave the italic shortcut to a focused text editor."""
        # ShortcutOverride precedes every key press and its shortcut, wherever the focus is.
        if event.type() == QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            self._is_alt_alone = event.key() == Qt.Key.Key_Alt
            if event.matches(QKeySequence.StandardKey.Italic) and isinstance(self.focusWidget(), QTextEdit):
                event.accept()  # in a text editor, Ctrl+I means italic, not import
                return True
        elif event.type() == QEvent.Type.Show:
            self.windowHandle().installEventFilter(self._tab_key)
        return super().event(event)

    def focusNextPrevChild(self, is_forward: bool) -> bool:
        """Follow the program's tab stops after a real Tab press, otherwise Qt's focus order."""
        return (self._tab_key.consume_press() and focus_next_tab_stop(self, is_forward)) or super().focusNextPrevChild(
            is_forward
        )

    def toggle_menu_bar(self) -> None:
        self.menuBar().setVisible(not self.menuBar().isVisible())

    def keyReleaseEvent(self, event: QKeyEvent) -> None:
        """Toggle the menu bar when Alt is pressed and released alone."""
        # Alt combined with another key, as in Alt+↓ or Alt+Tab, does not toggle the menu bar.
        if self._is_built and event.key() == Qt.Key.Key_Alt and self._is_alt_alone and not event.isAutoRepeat():
            self._is_alt_alone = False
            self.toggle_menu_bar()
        else:
            super().keyReleaseEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Stop a job, dismiss or step back on Escape, and click a focused navigation button on Enter."""
        if not self._is_built:
            super().keyPressEvent(event)
        elif event.key() == Qt.Key.Key_Escape:
            if self.overlay.jobs.stop():
                return
            if self.menuBar().isVisible():
                self.menuBar().hide()
            elif self.header.search.hasFocus():
                self.current_page().setFocus()
                self.current_page().activate()
            elif self.overlay.notice.isVisible():
                self.overlay.notice.dismiss()
            else:
                self.current_page().on_escape()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and (
            line := as_navigation_button(self.focusWidget())
        ):
            if not event.isAutoRepeat():
                line.click()
        else:
            super().keyPressEvent(event)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept a drag that carries exactly one file or URL."""
        if event.mimeData().hasUrls() and len(event.mimeData().urls()) == 1:
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        self.opening.open_or_import(Path(event.mimeData().urls()[0].toLocalFile()))
