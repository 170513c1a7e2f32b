"""Provide the main window, which opens and closes associations and passes keys to the current page."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QEvent, QKeyCombination, Qt, QTimer
from PySide6.QtGui import QCloseEvent, QDragEnterEvent, QDropEvent, QKeyEvent, QKeySequence
from PySide6.QtWidgets import QApplication, QMainWindow, QStackedWidget, QTextEdit, QVBoxLayout, QWidget
from shiboken6 import isValid

from secretariat.core.i18n import _, set_language
from secretariat.core.roles import Permission, Role
from secretariat.core.workstation_settings import Settings
from secretariat.db.change_feed import Changes
from secretariat.hookspecs.background import BACKGROUND_WORKERS
from secretariat.shell.ui.loading_page import LoadingPage
from secretariat.shell.ui.window_navigation import WindowPagesMixin
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler, install_scan_filter
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import get_permission, needs, restrict
from secretariat.ui.widgets.ampersand_safe_controls import as_navigation_button
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.tab_key_navigation import InputWatcher, focus_next_tab_stop

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.encryption import KeyRequiredError
    from secretariat.core.errors import UserError
    from secretariat.core.routes import Route
    from secretariat.hookspecs.window import SearchHost
    from secretariat.shell.ui.association_summary_loader import OpenedAssociation
    from secretariat.shell.ui.help_window import HelpWindow
    from secretariat.shell.ui.main_window_menus import MenuAction
    from secretariat.shell.ui.settings.dialog import SettingsDialog
    from secretariat.ui.background_jobs import Job
    from secretariat.ui.context import Notice, NoticeKind
    from secretariat.ui.theme import Theme

MIN_WINDOW_SIZE = (900, 500)
POLL_INTERVAL_MS = 3_000
_IMPORT_SHORTCUT = QKeyCombination(Qt.KeyboardModifier.ControlModifier, Qt.Key.Key_I)


class MainWindow(QMainWindow, WindowPagesMixin, ScanHandler):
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
        self._input_watcher = InputWatcher(self)
        self.settings = settings
        self.theme = theme
        self._openers = (open_association, new_association)

        self._specs = {}
        self._pages = {}
        self._outdated_pages = set()
        self._subtab_rows = {}
        self._content_queries = []
        self._empty_page_keys = set()
        self._last_page_keys = {}

        self._settings_dialog: SettingsDialog | None = None
        self.help_window: HelpWindow | None = None
        self._undo_job: Job | None = None  # an undo or a redo under way
        self._day: date | None = None
        self._reported_doubt = ("", False)  # about the computer's date, and whether the user could only read then
        self._shown_user = ("", Role.FULL)  # the one for which the pages were built
        self._is_built = False
        self._is_closing = False
        self._is_alt_alone = False
        self.backup_viewers: list[MainWindow] = []
        self.setMinimumSize(*MIN_WINDOW_SIZE)

    def show_loading_page(self, name: str, on_painted: Callable[[], Any]) -> None:
        """Show a page saying that ``name`` is being opened, and call ``on_painted`` once it is visible."""
        page = LoadingPage(name)
        page.painted.connect(on_painted)
        self.setCentralWidget(page)
        self.setWindowTitle("Secrétariat")

    def build(self) -> None:
        """Create the context, header and menus. The loading page stays visible."""
        from secretariat.shell.ui.association_opener import AssociationOpener
        from secretariat.ui.context import make_context
        from secretariat.ui.field_undo import UndoKeyRouter

        self.context = make_context(self, self.theme, None, self.settings)
        self.context.go_to = self.go_to
        self.context.ask_key = self.ask_key
        self.opening = AssociationOpener(self, *self._openers)
        self.setAcceptDrops(True)

        self._poll_timer = QTimer(self)
        self._poll_timer.setInterval(POLL_INTERVAL_MS)
        self._poll_timer.timeout.connect(self._poll_changes)

        self._build()
        self._undo_key_router = UndoKeyRouter(self)
        install_scan_filter()
        self.context.feed.changed.connect(self._on_changed)
        self.context.notices.posted.connect(self._on_notice)
        if (application := QApplication.instance()) is not None:
            application.aboutToQuit.connect(self._close_for_shutdown)
        self._is_built = True

    def _build(self) -> None:
        from secretariat.shell.ui.main_window_menus import Menus
        from secretariat.shell.ui.window_header import WindowHeader
        from secretariat.ui.notice_overlay import NoticeOverlay
        from secretariat.ui.widgets.basic_controls import divider_line

        loading_page = self.takeCentralWidget()
        central = QWidget()
        layout = QVBoxLayout(central)
        self._central_layout = layout
        layout.setContentsMargins(0, 0, 0, 0)
        layout.setSpacing(0)
        self.header = WindowHeader()
        self.stack = QStackedWidget()
        layout.addWidget(self.header)
        self._rule = divider_line()
        fill_layout(layout, self._rule, (self.stack, 1))

        self.header.hide()
        self._rule.hide()
        if isinstance(loading_page, LoadingPage):
            self._pages["waiting"] = loading_page
            self.stack.addWidget(loading_page)
        self.setCentralWidget(central)
        self.overlay = NoticeOverlay(self.stack, self.context.runner)
        self.stack.currentChanged.connect(self.overlay.reposition)

        header = self.header
        header.tab_chosen.connect(self.show_tab)
        header.undo_pressed.connect(self.undo)
        header.settings_pressed.connect(self.show_settings)
        header.menus_pressed.connect(self.toggle_menu_bar)
        header.association_pressed.connect(lambda: self.show_settings("association"))
        header.help_pressed.connect(self.show_help)
        header.actor_pressed.connect(self.choose_user)
        header.notices_pressed.connect(lambda: self.show_settings("history"))
        header.search_requested.connect(self.find_everywhere)
        header.show_actor(self.settings.actor)

        self.menus = Menus(self, self._find_menu_refusal, self._applies_to_page)
        self.menuBar().hide()
        self._fill_menus()

    # The association

    def show_welcome(self) -> None:
        """Show the welcome page, used when no association is open."""
        from secretariat.shell.ui.welcome_page import WelcomePage

        self._destroy_pages()
        self.header.hide()
        self._rule.hide()

        page = WelcomePage(self.context)
        page.create_requested.connect(self.create_association)
        page.open_requested.connect(self.choose_file)
        page.demonstration_requested.connect(self.opening.make_demonstration)
        page.server_requested.connect(self.opening.connect_to_server)
        page.file_requested.connect(self.open_target)
        page.backups.recovery_requested.connect(self.opening.recover)
        page.language_requested.connect(self.choose_language)
        page.help_requested.connect(self.show_help)

        self._pages["welcome"] = page
        self.stack.addWidget(page)
        self.stack.setCurrentWidget(page)
        self.setWindowTitle("Secrétariat")
        self.menus.enable(has_association=False)
        self.menus.show_recent(self.settings.recent_files, self.open_target)

    def show_opened(self, opened: OpenedAssociation) -> None:
        """Switch the window to a newly opened association and show its dashboard."""
        from secretariat.core.draft_storage import drafts_file
        from secretariat.shell.ui.page_preloading import preload_pages

        app = opened.app
        self._save_drafts()
        if self.context.app is not None:
            # The notice concerns the previous file, but its action would affect this one.
            self.overlay.notice.dismiss()

        self.context.app = app
        self.context.drafts.use_file(drafts_file(app.store.target), app.store.key)
        app.changes.subscribe(self.context.feed.post)

        self._destroy_pages()
        self.header.show()
        self._rule.show()
        self._day = None
        self._reported_doubt = ("", False)
        self.context.is_demonstration = opened.is_demonstration
        self.context.member_kind = opened.member_kind
        self._use_features(opened.features)
        self._fill_menus()
        self.show_summary(opened)

        mark = " (" + _("Demonstration") + ")" if opened.is_demonstration else ""
        self.setWindowTitle(f"{opened.name}{mark} — Secrétariat")
        self.settings.remember_file(app.store.target)
        self.settings.save()
        self.menus.show_recent(self.settings.recent_files, self.open_target)

        self.show_tab("home")
        self._shown_user = _get_user(app)
        restrict(Permission.COMMON, self.header.undo)
        self.show_actor()
        self.context.runner.call_when_database_idle(lambda: preload_pages(self, self.context, app))
        self._start_workers()

        if app.users.must_ask and not app.store.read_only_error:
            self.choose_user()
        elif not (app.store.person or app.store.is_read_only or opened.is_demonstration):  # a successor's computer
            text = _("Enter your name, so that the history shows who did what.")
            self.context.notify(text, kind="warning", action=_("Enter my name"), on_action=self.choose_user)
        self._report_doubtful_date()

    def _report_doubtful_date(self) -> None:
        """Ask once whether a doubtful date is right; until it is confirmed, each change asks again."""
        app = self.context.app
        if app is None or QApplication.activeModalWidget() is not None:
            return

        doubt = app.store.date_guard.describe_doubt()
        is_new = (doubt, app.store.is_read_only) != self._reported_doubt
        self._reported_doubt = (doubt, app.store.is_read_only)
        if not (doubt and is_new):
            return
        if app.store.is_read_only:
            self.context.notify(doubt, kind="warning")
        else:
            self.ask_about_date()

    def ask_about_date(self, then: Callable[[], object] = lambda: None) -> bool:
        """Return whether the computer's date is doubtful. If so, ask, and call ``then`` once it is confirmed."""
        guard = self.context.opened.store.date_guard
        if not guard.is_doubtful:
            return False
        act(self.context, lambda _progress: guard.check(), on_done=lambda _none: then(), owner=self)
        return True

    def _start_workers(self) -> None:
        for get_worker in BACKGROUND_WORKERS.enabled(self.context.features):
            self.context.runner.call_when_database_idle(get_worker(self.context).start)

    def show_summary(self, opened: OpenedAssociation) -> None:
        """Follow the open association's name, year, time zone and features."""
        self.context.zone = opened.zone
        self.context.year_start_month = opened.year_start_month
        self.header.show_association(opened.name, opened.year, is_demonstration=opened.is_demonstration)
        if (opened.features, opened.member_kind) != (self.context.features, self.context.member_kind):
            is_kind_changed = opened.member_kind is not self.context.member_kind
            self.context.member_kind = opened.member_kind
            self._use_features(opened.features)
            self._fill_menus()
            if is_kind_changed and self._close_settings():  # its sections were built for the former kind
                self.show_settings("association")

    def handle_scan(self, code: str) -> bool:
        """Warn that a barcode scan was not handled, and explain where scans are accepted."""
        message = _("This QR code was ignored. First open the check-in of an event or a meeting.")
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
        self.opening.close_current(then=self._lock_and_show_welcome)

    def _lock_and_show_welcome(self) -> None:
        from secretariat.core.encryption import forget_keys

        if not self.backup_viewers:  # a backup that is still shown needs its key
            forget_keys()
        self.show_welcome()

    def ask_key(self, error: KeyRequiredError, name: str = "") -> bool:
        """Ask for the password or the recovery sheet, and return whether the key is now known."""
        from secretariat.shell.ui.unlock import ask_key

        return ask_key(self, error, name)

    @needs(Permission.COMMON)
    def export_everything(self) -> None:
        from secretariat.shell.ui.full_export import export_everything

        export_everything(self.context, self)

    def show_protection(self) -> None:
        from secretariat.shell.ui.protection import show_protection

        show_protection(self)

    def _use_features(self, features: frozenset[str]) -> None:
        super()._use_features(features)
        if self.help_window is not None:
            self.help_window.reload()

    # Routes and dialogs

    def go_to(self, route: Route) -> None:
        """Navigate to a route, showing its page or dialog. If its feature is switched off, say so instead."""
        from secretariat.core.routes import (
            DeleteDemonstrationRoute,
            HelpRoute,
            ImportStatementRoute,
            OtherDemonstrationRoute,
            PreviousPageRoute,
            ReopenFileRoute,
            WindowRoute,
        )

        if self.context.app is None or not self.context.check_permission(route.permission):
            return

        match route:
            case PreviousPageRoute():
                self.show_previous_page()
            case HelpRoute():
                self.open_help(route.page)
            case ReopenFileRoute():
                self.open_target(self.context.app.store.target)
            case DeleteDemonstrationRoute():
                from secretariat.shell.ui.delete_demo import delete_demonstration

                if delete_demonstration(self, self.context):
                    self._close_settings()
            case OtherDemonstrationRoute():
                self.opening.switch_demonstration()
            case ImportStatementRoute() if "bank" not in self.context.features:
                self.opening.switch_feature_on("bank", then=lambda: self.go_to(route))
            case WindowRoute():
                self._open_dialog(route)
            case _:
                self._close_settings()
                self._go_to_page(route)

    def _open_dialog(self, route: Route) -> None:
        from secretariat.hookspecs.window import DIALOGS

        for dialog in DIALOGS.enabled(self.context.features):
            if isinstance(route, dialog.route):
                dialog.open(self, self.context, route)
                return

        from secretariat.shell.ui.settings.dialog import list_sections

        for section in list_sections(self, self.context):
            if isinstance(route, section.routes):
                self.show_settings(section.key).section(section.key).go_to(route)
                return
        self._report_feature_off()

    def show_settings(self, section: str = "seat") -> SettingsDialog:
        """Open the settings at a section, reusing the dialog if it is already open."""
        from secretariat.shell.ui.settings.dialog import SettingsDialog

        if self._settings_dialog is not None and isValid(self._settings_dialog) and self._settings_dialog.isVisible():
            self._settings_dialog.choose(section)
        else:
            self._settings_dialog = SettingsDialog(self, self.context, section)
            self._settings_dialog.open()
        return self._settings_dialog

    def _close_settings(self) -> bool:
        """Close the settings, and return whether they were open."""
        dialog = self._settings_dialog
        self._settings_dialog = None
        if dialog is None or not isValid(dialog) or not dialog.isVisible():
            return False
        dialog.accept()
        return True

    def show_help(self) -> None:
        """Open the guide at the page about the current screen."""
        self.open_help("")

    def open_help(self, page: str) -> None:
        """Open the guide at a page or, without one, at that of the current screen."""
        from secretariat.shell.ui.help_window import HelpWindow

        self.help_window = self.help_window or HelpWindow(self, self.context, self.report_problem)
        page_shown = self.stack.currentWidget()
        default = page_shown.get_help_page() if self.context.app is not None and isinstance(page_shown, Page) else ""
        screen = self.page_key if self.context.app is not None else "welcome"
        self.help_window.present(page, screen=screen, default=default)

    def show_sharing(self) -> None:
        from secretariat.shell.ui.sharing import show_sharing

        show_sharing(self)

    def report_problem(self) -> None:
        from secretariat.ui.dialogs.problem_report_dialog import ProblemReportDialog

        ProblemReportDialog(self, self.context).open()

    def show_about(self) -> None:
        from secretariat.shell.ui.about_dialog import open_about

        open_about(self, self.context)

    def _build_search_host(self) -> SearchHost:
        from secretariat.hookspecs.window import SearchHost

        return SearchHost(
            window=self,
            pages=self.stack,
            field=self.header.search,
            get_current_page=self.current_page,
            list_menu_commands=self.menus.list_commands,
        )

    # Menus

    def _fill_menus(self) -> None:
        from secretariat.shell.ui.menu_entries import build_menu_layout

        self.menus.fill(build_menu_layout(self))
        self.menus.enable(has_association=self.context.app is not None)

    def _applies_to_page(self, entry: MenuAction) -> bool:
        """Return False for an action on records that the page shown does not implement."""
        if not self.page_key or entry.run not in (self.new_record, self.edit_record, self.repeat_record):
            return True

        # These entries have the name of the ``Page`` method that they call, which does nothing unless overridden.
        return getattr(type(self.current_page()), entry.name) is not getattr(Page, entry.name)

    def _find_menu_refusal(self, entry: MenuAction) -> str:
        page_action = getattr(self.current_page(), entry.name, None) if self.page_key else None
        return self.context.find_refusal(get_permission(entry.run) or get_permission(page_action))

    # Undo, notices and changes by other workstations

    @needs(Permission.COMMON)
    def undo(self, entry_id: int | None = None) -> None:
        """Undo an action, by default this workstation's last. Ignored while an undo or redo is running."""
        app = self.context.app
        if entry_id is None and self.overlay.notice.trigger_countdown_action():
            return
        if app is not None and self._undo_job is None:
            job = act(
                self.context, lambda _progress: app.undo(entry_id), title=_("Undoing"), on_refused=self._show_undo_error
            )
            self._track_undo_job(job)

    def _show_undo_error(self, error: UserError) -> None:
        """Show why undo failed. For a payment in a locked period, offer to correct it today instead."""
        from secretariat.core.routes import PaymentsRoute
        from secretariat.features.closing.rules.errors import PeriodLockedError

        if isinstance(error, PeriodLockedError) and error.payment_id is not None:
            correct = partial(self.context.go_to, PaymentsRoute(error.payment_id))
            self.context.notify(str(error), kind="warning", action=_("Correct it today"), on_action=correct)
        else:
            self.context.notify(str(error), kind="refused")

    @needs(Permission.COMMON)
    def redo(self) -> None:
        """Redo the last undone action, unless an undo or redo is already running."""
        app = self.context.app
        if app is not None and self._undo_job is None:
            self._track_undo_job(act(self.context, lambda _progress: app.redo(), title=_("Redoing")))

    def _track_undo_job(self, job: Job) -> None:
        def ended() -> None:
            self._undo_job = None

        self._undo_job = job
        job.ended.connect(ended)

    def _on_changed(self, changes: Changes) -> None:
        app = self.context.app
        if app is not None and "association" in changes.tables:
            self.opening.refresh_header()
        if "user_account" in changes.tables:
            self.follow_user()

        if app is not None and changes.workstation == app.store.workstation:
            self._undo_key_router.reset()
            self._announce_own_change(changes)

    def _announce_own_change(self, changes: Changes) -> None:
        """Show the notice of an action, an undo or a redo made on this workstation."""
        self.context.notices.has_side_effect_notice = bool(changes.notices)
        # A notice about side effects is a warning, so that it stays until it is dismissed.
        kind: NoticeKind = "warning" if changes.notices else "done"

        def append_side_effects(label: str) -> str:
            return " ".join((f"{label}.", *changes.notices)) if changes.notices else label

        if changes.kind == "undo":
            self.context.notify(append_side_effects(_("Undone: {label}", label=changes.label)), kind=kind)
        elif changes.operation in self.context.notices.quiet_operations and not changes.notices:
            self._enable_undo_in_dialog()
        elif changes.label and not changes.is_typing:
            label = _("Redone: {label}", label=changes.label) if changes.kind == "redo" else changes.label
            undo_action = partial(self.undo, changes.entry_id)
            self.context.notify(append_side_effects(label), undo=changes.is_undoable, kind=kind, on_action=undo_action)

    def _on_notice(self, notice: Notice) -> None:
        self.overlay.show_notice(notice)
        if notice.is_undoable:
            self._enable_undo_in_dialog()

    def _enable_undo_in_dialog(self) -> None:
        """Make the undo and redo shortcuts work in the open modal dialog."""
        if (dialog := self.overlay.active_dialog()) is not None:
            dialog.addActions([self.menus.actions["undo"], self.menus.actions["redo"]])

    def _poll_changes(self) -> None:
        """Poll for changes by other workstations and for a change of date."""
        app = self.context.app
        if app is None or self.context.runner.pending():
            return

        from secretariat.db.replaced_file_detection import FileAbandonedError

        may_reopen = QApplication.activeModalWidget() is None  # what is typed in a dialog must not vanish

        def poll(_progress: object) -> date | None:
            try:
                app.store.poll()
            except FileAbandonedError:
                if may_reopen and app.store.read_only_error is not None:
                    return None
                raise
            return app.clock.today(str(app.zone))

        self._poll_timer.stop()  # so that an unreachable file is reported once, not every three seconds
        act(self.context, poll, on_done=self._on_polled)

    def _on_polled(self, today: date | None) -> None:
        """Reload the views when the date changes.

        None means that the file was taken over: it is opened again, to be read under a banner.
        """
        from secretariat.shell.ui.missing_actions import show_missing_actions

        app = self.context.app
        if today is None:
            if app is not None:
                self.opening.reopen()
            return
        self._poll_timer.start()
        if app is not None and app.store.has_new_version:
            show_missing_actions(self)
        self._report_doubtful_date()

        former_day = self._day
        self._day = today
        if former_day not in (None, today):
            # No data changed, but everything computed from today's date must be reloaded.
            self.context.feed.changed.emit(Changes(entry_id=0, message="", tables={}))
            self.opening.refresh_header()

    # Appearance and language

    def choose_language(self, code: str) -> None:
        """Save the interface language and rebuild the window in it."""
        self.settings.language = code
        self.settings.save()
        from secretariat.shell.ui.qt_translations import install_translator

        set_language(code)
        install_translator()

        app = self.context.app
        page_key = self.page_key
        if self.help_window is not None:
            self.help_window.deleteLater()
            self.help_window = None

        self._destroy_pages()
        self.overlay.notice.hide()
        for action in self.actions():
            self.removeAction(action)
        self._build()
        self.show_welcome()
        if app is not None:
            self.opening.rebuild_pages(app, page_key)

    def choose_theme(self, scheme: str) -> None:
        """Apply a colour scheme and save it in the settings."""
        self.settings.theme = scheme
        self.theme.choose(scheme=scheme)
        self.settings.save()

    def choose_text_size(self, size: int) -> None:
        """Apply a text size and save it in the settings."""
        self.settings.text_size = size
        self.theme.choose(text_size=size)
        self.settings.save()

    def show_actor(self) -> None:
        """Refresh the current user's name in the header, and stop asking for it once it is known."""
        if self.settings.actor:
            self.overlay.notice.dismiss_offer(self.choose_user)
        user = self.context.app.users.current if self.context.app else None
        is_unknown = self.context.app is not None and self.context.app.users.must_ask
        if user:
            actor = user.name
        elif is_unknown:
            actor = ""
        else:
            actor = self.settings.actor
        self.header.show_actor(actor)

    def choose_user(self) -> None:
        """Ask which user is working or, if there is no choice, open the settings that hold the user's name."""
        app = self.context.app
        if app is None or not app.users.users:
            self.show_settings()
        elif app.users.is_decided_by_login:
            self.show_settings("users")
        else:
            from secretariat.shell.ui.user_choice_dialog import ask_who_is_working

            ask_who_is_working(self)

    def follow_user(self) -> None:
        """Show the present user, and rebuild the pages if the user or the role has changed."""
        self.show_actor()
        if (app := self.context.app) is not None and _get_user(app) != self._shown_user:
            self._shown_user = _get_user(app)
            restrict(Permission.COMMON, self.header.undo)
            self._use_features(self.context.features)
            self._start_workers()

    # The window itself

    def restore_saved_geometry(self) -> None:
        """Restore the window's saved position and size, on a screen that is still connected."""
        from secretariat.shell.ui.window_geometry import restore_window_geometry

        restore_window_geometry(self, str(self.settings.ui.get("window") or ""))

    def closeEvent(self, event: QCloseEvent) -> None:
        """Save the window geometry and close the association first, staying open if that fails."""
        if not self._is_built:
            event.accept()
            return
        if self.help_window is not None:
            self.help_window.close()

        if self._is_closing:
            for get_worker in BACKGROUND_WORKERS.all():
                get_worker(self.context).close()
            self.context.runner.close()
            event.accept()
            return

        event.ignore()
        if not self._confirm_stopping_jobs():
            return
        self._begin_closing()
        if self.context.app is None:
            self.context.runner.close()
            event.accept()  # nothing to wait for, and Qt ignores close() inside closeEvent
        else:
            self.opening.close_current(then=self.close, failed=self._stay_open)

    def _confirm_stopping_jobs(self) -> bool:
        warning = next((job.closing_warning for job in self.context.runner.jobs() if job.closing_warning), "")
        return not warning or self.context.ask(
            self, _("Close Secrétariat?"), warning, verb=_("Close anyway"), safe=_("Go back")
        )

    def _close_for_shutdown(self) -> None:
        """Close the association now: when Windows shuts down, Qt sends no close event, and the process then ends."""
        if not self._is_closing:
            self._begin_closing()
        self.opening.close_for_shutdown()

    def _begin_closing(self) -> None:
        from secretariat.shell.ui.window_geometry import encode_window_geometry

        self._is_closing = True
        self._poll_timer.stop()
        self.settings.ui["window"] = encode_window_geometry(self)
        self.settings.save()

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
            if self._find_page_import(event) is not None:
                event.accept()
                return True
        elif event.type() == QEvent.Type.Show:
            self.windowHandle().installEventFilter(self._input_watcher)
        return super().event(event)

    def _find_page_import(self, event: QKeyEvent) -> Callable[[], object] | None:
        """Return the current page's own import if the key is Ctrl+I."""
        if not self.page_key or event.keyCombination() != _IMPORT_SHORTCUT:
            return None
        return self.current_page().get_import_handler()

    def focusNextPrevChild(self, is_forward: bool) -> bool:
        """Follow the program's tab stops after a real Tab press, otherwise Qt's focus order."""
        if self._input_watcher.consume_tab_press() and focus_next_tab_stop(self, is_forward):
            return True
        return super().focusNextPrevChild(is_forward)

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
        if not (self._is_built and self._handle_key(event)):
            super().keyPressEvent(event)

    def _handle_key(self, event: QKeyEvent) -> bool:
        """Return whether the key belongs to the window, after acting on it."""
        start_import = self._find_page_import(event)
        if start_import is not None:
            if not event.isAutoRepeat():
                start_import()
            return True

        if event.key() == Qt.Key.Key_Escape:
            self._handle_escape()
            return True

        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            navigation_button = as_navigation_button(self.focusWidget())
            if navigation_button is not None:
                if not event.isAutoRepeat():
                    navigation_button.click()
                return True
        return False

    def _handle_escape(self) -> None:
        if self.overlay.jobs.stop():
            return
        if self.menuBar().isVisible():
            self.menuBar().hide()
        elif self.header.search.hasFocus():
            self._activate_page()
        elif self.overlay.notice.isVisible():
            self.overlay.notice.dismiss()
        else:
            self.current_page().on_escape()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept a drag that carries exactly one file or URL."""
        if event.mimeData().hasUrls() and len(event.mimeData().urls()) == 1:
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        self.opening.open_or_import(Path(event.mimeData().urls()[0].toLocalFile()))


def _get_user(app: Application) -> tuple[str, Role]:
    """Return the name and the role of the present user; the name is empty if there is none."""
    return (app.users.current.name if app.users.current else "", app.store.role)
