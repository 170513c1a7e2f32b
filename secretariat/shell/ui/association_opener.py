"""Open, create and close associations in a worker thread, and report failures."""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtCore import QObject, QTimer
from shiboken6 import isValid

from secretariat.core.atomic_write import build_write_error
from secretariat.core.credentials import save_password
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, ReopenRequiredError, SecretariatError, UserError
from secretariat.core.file_names import ASSOCIATION_SUFFIX, MEMBER_LIST_PATTERNS
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.routes import MembersImportRoute
from secretariat.core.server_address import format_recent_target
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.hookspecs.window import FILE_OPENERS
from secretariat.shell.ui.association_summary_loader import OpenedAssociation, load_association_summary
from secretariat.shell.ui.missing_actions import hide_missing_actions, show_missing_actions
from secretariat.shell.ui.opening_refusals import (
    FileIsCopyError,
    PasswordRequiredError,
    RepairableFileError,
    SharedFileAlreadyOpenError,
    StrayCopyError,
    check_not_a_copy,
    open_explaining_errors,
    resolve_link_or_view,
)
from secretariat.ui.actions import act

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.db.backups.backup_restore import RestoreResult
    from secretariat.shell.ui.backup_warning_banner import BackupWarningBanner
    from secretariat.shell.ui.cloud_backups import CloudBackupBanner
    from secretariat.shell.ui.database_recovery import AlteredFileBanner
    from secretariat.shell.ui.moved_file_banner import MovedFileBanner
    from secretariat.shell.ui.read_only_banner import ReadOnlyBanner
    from secretariat.shell.ui.unsafe_database_location_banner import UnsafeLocationBanner
    from secretariat.ui.background_jobs import Job

T = TypeVar("T")
_RARE_LIST_SUFFIXES = frozenset((".tsv", ".tab", ".xml", ".xlsm"))


class AssociationOpener(QObject):
    """Open, create, restore and close associations on behalf of a window.

    ``window`` is a ``MainWindow``, whose module imports this one.
    """

    def __init__(
        self, window: Any, open_association: Callable[..., Application], new_association: Callable[..., Application]
    ) -> None:
        super().__init__(window)
        self._window = window
        self.open_with = open_association
        self.new_with = new_association
        self._main: AssociationOpener | None = None
        self._is_shutting_down = False
        self._left_demonstrations: dict[str, Path] = {}  # by profile; the command line may put one in any folder
        self._file_warning: (
            UnsafeLocationBanner
            | AlteredFileBanner
            | ReadOnlyBanner
            | MovedFileBanner
            | CloudBackupBanner
            | BackupWarningBanner
            | None
        ) = None

    def delegate_to(self, main: AssociationOpener) -> None:
        """Make this read-only window pass all open and create requests to the main window's opener."""
        self._main = main

    def _close_if_viewer(self) -> AssociationOpener | None:
        """Close this window if it only views a copy, and return the main window's opener; else None."""
        if self._main is not None:
            self._window.close()
        return self._main

    def open_at_startup(
        self, requested: str | None, fill: Callable[[Application, Progress], None] | None = None
    ) -> None:
        """Open the requested or last used association, or show the welcome page if that fails.

        With ``fill``, the requested file is a demonstration to create first.
        """
        target = self._window.settings.choose_startup_target(requested)
        if target:
            job = self.open_target(target) if fill is None else self._create_demonstration(Path(target), fill)
            job.ended.connect(lambda: self._show_welcome_if_failed(target))

    def open_target(self, target: str, *, takes_over: bool = False, leaves_sharing: bool = False) -> Job:
        """Open a database file or server URL. The current association stays open until the new one is ready.

        With ``takes_over``, it can be changed even if someone is working on another computer. With ``leaves_sharing``,
        the user has already chosen to go on alone in a copy of a shared association.
        """
        if main := self._close_if_viewer():
            return main.open_target(target)

        settings = self._window.settings
        self._window.overlay.notice.dismiss()
        open_app = self._window.context.app
        is_joining = False
        open_with = partial(self.open_with, takes_over=True) if takes_over else self.open_with
        if leaves_sharing:
            open_with = partial(open_with, leaves_sharing=True)

        def work(_progress: Progress) -> OpenedAssociation:
            nonlocal target, is_joining
            if link := resolve_link_or_view(Path(target), settings):
                is_joining = target != link.local_file and not os.path.exists(link.local_file)
                target = link.local_file
                if open_app is not None and open_app.store.target == target:
                    raise SharedFileAlreadyOpenError("")
            else:
                check_not_a_copy(Path(target), settings)
            return open_explaining_errors(open_with, target, settings)

        def on_done(opened: OpenedAssociation) -> None:
            self._on_opened(opened)
            if is_joining and not self._window.is_closing:
                from secretariat.shell.ui.sharing import welcome_to_shared_association

                welcome_to_shared_association(self._window)

        def on_error(error: UserError) -> None:
            self._on_open_refused(target, error)

        return act(self._window.context, work, on_done=on_done, on_refused=on_error, title=_("Opening"), owner=self)

    def _on_open_refused(self, target: str, error: UserError) -> None:
        """Respond to the reason why an association did not open: offer a repair, show a copy, or ask for a password."""
        from secretariat.ui.dialogs.password_dialog import ask_password

        if isinstance(error, KeyRequiredError):
            if self._window.ask_key(error, Path(target).name):
                self.open_target(target)
        elif isinstance(error, RepairableFileError):
            from secretariat.shell.ui.database_recovery import offer_repair

            offer_repair(self._window, Path(target))
        elif isinstance(error, SharedFileAlreadyOpenError):
            self.reopen()
        elif isinstance(error, StrayCopyError):
            self._show_welcome_if_failed()
            self.open_read_only_copy(Path(target), str(error))
        elif isinstance(error, FileIsCopyError):
            if self._window.context.app is None and error.original:
                self.open_target(error.original)
            copy = Path(target)
            banner_text = _("“{name}” is a copy of your association, read-only", name=copy.name)
            self.open_read_only_copy(copy, banner_text, is_usable=True)
        elif isinstance(error, PasswordRequiredError):
            password = ask_password(self._window, format_recent_target(target), str(error))
            if password:
                save_password(target, password)
                self.open_target(target)
        else:
            self._show_error(error)

    def reopen(
        self,
        between: Callable[[Path], T] | None = None,
        *,
        on_done: Callable[[T], object] | None = None,
        title: str = "",
        takes_over: bool = False,
    ) -> None:
        """Close the association, call ``between`` with its closed file in the worker, and open it again.

        If ``between`` returns a path, that file is opened instead. ``on_done`` gets the result once the association is
        shown; if ``between`` fails, its error is shown instead.
        """
        window = self._window
        app = self._window.context.app
        if app is None:  # already being reopened
            return

        target = app.store.target
        page_key = window.page_key
        window.leave_association()
        self._clear_file_warning()

        def work(_progress: Progress) -> T | SecretariatError | None:
            # A backup that failed is due again at the next closing.
            with suppress_and_log("the association was not closed cleanly", InfrastructureError):
                _close_and_tidy(app)
            try:
                return between(Path(target)) if between else None
            except SecretariatError as error:
                return error

        def finish(result: Any) -> None:
            self._show_welcome_if_failed(target)
            window.return_to_page(page_key)
            if isinstance(result, SecretariatError):
                window.context.notify(str(result), kind="warning")
            elif on_done is not None and window.context.app is not None:
                on_done(result)

        def on_closed(result: object) -> None:
            new_target = str(result) if isinstance(result, Path) else target
            self.open_target(new_target, takes_over=takes_over).ended.connect(lambda: finish(result))

        act(window.context, work, on_done=on_closed, title=title or _("Opening"), owner=self)

    def _show_welcome_if_failed(self, target: str = "") -> None:
        """Show the welcome page if nothing is open, and offer the last backup of a ``target`` that is missing."""
        if self._window.context.app is None:
            self._window.show_welcome()
            is_last_file = bool(target) and target == self._window.settings.last_file
            if is_last_file and "://" not in target and not os.path.exists(target):
                from secretariat.shell.ui.backup_recovery import report_missing_file

                report_missing_file(self._window, Path(target))

    def choose_file(self) -> None:
        """Ask for an association file or a member list, and open or import it."""
        kinds = [
            (_("All supported files"), f"*{ASSOCIATION_SUFFIX} {MEMBER_LIST_PATTERNS}"),
            (_("Secrétariat files"), f"*{ASSOCIATION_SUFFIX}"),
            (_("Lists of members"), MEMBER_LIST_PATTERNS),
        ]
        file = self._window.context.ask_open(self._window, _("Open an association"), kinds)
        if file is not None:
            self.open_or_import(file)

    def connect_to_server(self) -> None:
        if main := self._close_if_viewer():
            main.connect_to_server()
            return
        from secretariat.shell.ui.server_dialog import ServerDialog

        ServerDialog(self._window).open()

    def open_or_import(self, file: Path) -> None:
        """Handle a file by its type: open an association, pass it to a feature, or import a member list.

        If no association is open, one is created for the member list.
        """
        context = self._window.context
        suffix = file.suffix.casefold()
        openers = [opener for opener in FILE_OPENERS.enabled(context.features) if suffix in opener.suffixes]

        if suffix == ASSOCIATION_SUFFIX:
            self.open_target(str(file))
        elif context.app is not None and openers:
            openers[0].open(context, file)
        elif context.app is not None:
            context.go_to(MembersImportRoute(file, is_kind_unknown=self._window.page_key != "members"))
        elif f"*{suffix}" in MEMBER_LIST_PATTERNS.split() or suffix in _RARE_LIST_SUFFIXES:
            self.create_association(file)
        else:
            message = _(
                "“{name}” is neither an association nor a list of members: choose another file.", name=file.name
            )
            self._window.context.notify(message, kind="warning")

    def create_association(self, member_list: Path | None = None) -> None:
        """Show the creation page, create the file, then import the member list that was given or chosen there."""
        if main := self._close_if_viewer():
            main.create_association(member_list)
            return
        from secretariat.shell.ui.new_association_dialog import ask_new_association

        window = self._window
        settings = self._window.settings
        request = ask_new_association(window, window.context, member_list)
        if request is None:
            return

        file = request.file
        if request.actor:
            settings.actor = request.actor
            settings.save()
            window.show_actor()

        def work(_progress: Progress) -> OpenedAssociation:
            app = self.new_with(str(file), settings)
            try:
                request.setup.perform(app)
            except BaseException:
                app.close_without_backup()
                file.unlink(missing_ok=True)
                raise

            # After a failure the association still opens, and the offer or the dashboard shows that no copy exists.
            if request.cloud_offer is not None:
                with suppress_and_log("the first online backup failed", InfrastructureError):
                    app.backup_manager.answer_cloud_offer(request.cloud_offer if request.accepts_cloud_offer else None)
            return load_association_summary(app)

        def on_done(opened: OpenedAssociation) -> None:
            self._on_opened(opened)
            if request.member_list is not None and not window.is_closing:
                window.go_to(MembersImportRoute(request.member_list))

        title = _("Creating the association")
        act(window.context, work, on_done=on_done, on_refused=self._show_error, title=title, owner=self)

    def _run_open_job(self, work: Callable[[Progress], OpenedAssociation], title: str) -> Job:
        return act(
            self._window.context, work, on_done=self._on_opened, on_refused=self._show_error, title=title, owner=self
        )

    def make_demonstration(self, profile: str = "metropole") -> None:
        """Open a demonstration in the documents folder. It is built afresh, unless the user has worked in it."""
        if main := self._close_if_viewer():
            main.make_demonstration(profile)
            return
        from secretariat.shell.demo.build import has_user_worked_in

        self._open_demonstration(_get_demonstration_file(profile), profile, has_user_worked_in)

    def switch_demonstration(self) -> None:
        """Open the cluster from the demonstration club, or the reverse. It is built only if it cannot be reused."""
        if main := self._close_if_viewer():
            main.switch_demonstration()
            return
        from secretariat.shell.demo.build import CLUB_PROFILE, CLUSTER_PROFILE, has_user_worked_in, is_demo_reusable

        context = self._window.context
        is_cluster = context.member_kind.has_organisations
        profile = CLUB_PROFILE if is_cluster else CLUSTER_PROFILE
        file = self._left_demonstrations.get(profile) or _get_demonstration_file(profile)

        open_file = context.app.store.file if context.app is not None and context.is_demonstration else None
        if open_file:
            self._left_demonstrations[CLUSTER_PROFILE if is_cluster else CLUB_PROFILE] = open_file
            if file.resolve() == open_file.resolve():  # the command line has the same default name for both
                file = file.with_stem(f"{file.stem}-2")

        today = context.today()
        self._open_demonstration(file, profile, lambda file: has_user_worked_in(file) or is_demo_reusable(file, today))

    def _open_demonstration(self, file: Path, profile: str, can_reuse: Callable[[Path], bool]) -> None:
        from secretariat.shell.demo.build import build_demo

        def on_checked(is_reusable: bool) -> None:
            if is_reusable:
                self.open_target(str(file))
            else:
                self._create_demonstration(file, partial(build_demo, profile=profile))

        context = self._window.context
        act(context, lambda _progress: can_reuse(file), on_done=on_checked, on_refused=self._show_error, owner=self)

    def _create_demonstration(self, file: Path, fill: Callable[[Application, Progress], None]) -> Job:
        settings = self._window.settings

        def work(progress: Progress) -> OpenedAssociation:
            from secretariat.shell.demo.build import remove_old_demo

            try:
                remove_old_demo(file)
            except OSError as error:
                raise build_write_error(error, file) from error

            app = self.new_with(str(file), settings)
            try:
                fill(app, progress)
            except BaseException:
                _close_and_tidy(app)
                file.unlink(missing_ok=True)
                raise
            return load_association_summary(app)

        return self._run_open_job(work, _("Preparing the demonstration"))

    def open_read_only_copy(self, file: Path, banner_text: str, *, is_usable: bool = False) -> None:
        """Open a temporary copy of a database in a separate read-only window.

        With ``is_usable``, the user may switch to working in that file.
        """
        settings = self._window.settings

        def work(_progress: Progress) -> OpenedAssociation:
            from secretariat.db.backups.backup import mark_backup_on_damage
            from secretariat.db.backups.verified_copy import copy_database
            from secretariat.db.private_copy import readable_file

            copy = register_temp_path(ensure_private_temp_folder("looks") / file.name)
            with mark_backup_on_damage(file), readable_file(file) as readable:
                copy_database(readable, copy, is_checked=False)
                self.open_with(str(copy), settings).close_without_backup()  # migrates an older file, in the copy only
            return load_association_summary(self.open_with(str(copy), settings, read_only=True))

        def on_done(opened: OpenedAssociation) -> None:
            from secretariat.shell.ui.backup_viewer import open_backup_viewer

            open_backup_viewer(self._window, opened, banner_text, file if is_usable else None)

        def on_error(error: UserError) -> None:
            if not isinstance(error, KeyRequiredError):
                self._show_error(error)
            elif self._window.ask_key(error, file.name):
                self.open_read_only_copy(file, banner_text, is_usable=is_usable)

        act(self._window.context, work, on_done=on_done, on_refused=on_error, title=_("Opening"), owner=self)

    def recover(self, backup: Path) -> None:
        """Restore a backup that the welcome page found to a new file, and open it.

        If the association was shared, that page has already warned that it no longer will be.
        """
        from secretariat.shell.ui.backup_recovery import adopt_backup

        # After a failure the page searches again, so that a damaged backup gives way to the previous one.
        job = adopt_backup(self._window, backup, leaves_sharing=True)
        job.ended.connect(lambda: self._show_welcome_if_failed())

    def restore(self, backup: Path) -> None:
        """Replace the open database file with a backup, then reopen it."""
        window = self._window
        app = window.context.app
        if app is None or app.store.file is None or not window.context.check_permission(Permission.ADMINISTRATION):
            return
        if window.ask_about_date(then=lambda: self.restore(backup)):
            return

        file = app.store.file
        from secretariat.shell.ui.restore_report_banner import show_restore_report
        from secretariat.shell.ui.unlock import unlock_file

        if not unlock_file(window, backup):
            return

        def work(_progress: Progress) -> RestoreResult | SecretariatError:
            from secretariat.db.backups.backup_restore import restore_backup, stage_backup

            extracted = register_temp_path(ensure_private_temp_folder("looks") / f"restore{ASSOCIATION_SUFFIX}")
            try:
                try:
                    stage_backup(backup, extracted)
                    # A new backup could prune this one, and the replaced file is kept anyway.
                    app.close_without_backup()
                finally:
                    # If the backup could not be staged, the file is still open: it is backed up now, then reopened.
                    # A damaged file gets no backup, but is kept.
                    with suppress_and_log("the association was not closed cleanly", InfrastructureError):
                        _close_and_tidy(app)
                return restore_backup(extracted, file, now=window.context.to_local_time(app.clock.now()))
            except SecretariatError as error:
                return error
            finally:
                extracted.unlink(missing_ok=True)

        def on_done(result: RestoreResult | SecretariatError) -> None:
            self.open_target(str(file))
            if isinstance(result, SecretariatError):
                window.context.notify(str(result), kind="warning")
                return

            kept = result.replaced or file
            window.context.notify(_("Backup restored. The former file is kept as {name}", name=kept.name))
            show_restore_report(window, result.list_notices())

        window.leave_association()
        act(window.context, work, on_done=on_done, title=_("Restoring"), owner=self)

    def refresh_header(self) -> None:
        """Reload the association's name, time zone, current year and features, and update the window."""
        window = self._window
        app = self._window.context.app
        if app is None:
            return

        def on_done(opened: OpenedAssociation) -> None:
            if window.context.app is app:
                window.show_summary(opened)

        act(window.context, lambda _progress: load_association_summary(app), on_done=on_done, owner=self)

    def switch_feature_on(self, name: str, then: Callable[[], object]) -> None:
        """Switch an optional feature on, and call ``then`` once the window has its pages."""
        app = self._window.context.opened

        def switch_on(_progress: object) -> OpenedAssociation:
            app.association.set_feature_enabled(name, True)
            return load_association_summary(app)

        def on_done(opened: OpenedAssociation) -> None:
            self._window.show_summary(opened)
            then()

        act(self._window.context, switch_on, on_done=on_done, owner=self)

    def rebuild_pages(self, app: Application, page_key: str) -> None:
        """Rebuild the pages of an open association, after a change of language."""
        window = self._window

        def on_done(opened: OpenedAssociation) -> None:
            window.show_opened(opened)
            if page_key:
                window.show_page(page_key)

        act(window.context, lambda _progress: load_association_summary(app), on_done=on_done, owner=self)

    def close_current(self, *, then: Callable[[], Any], failed: Callable[[], Any] | None = None) -> None:
        """Back up and close the open association after its running jobs, then call ``then``.

        If the backup fails and the user goes back, calls ``failed`` and reopens the association.
        """
        window = self._window
        app = window.context.app
        if app is None:
            window.context.runner.close()
            then()
            return

        window.leave_association()
        self._clear_file_warning()
        target = app.store.target

        def work(_progress: Progress) -> InfrastructureError | None:
            try:
                _close_and_tidy(app)
            except InfrastructureError as fault:
                return fault
            return None

        def on_closed(fault: InfrastructureError | None) -> None:
            from secretariat.db.sharing.shared_folder import NotPublishedError

            if isinstance(fault, NotPublishedError):
                title = _("Your changes are not shared yet")
                verb = _("Close anyway")
            else:
                title = _("The backup could not be made")
                verb = _("Close without a backup")

            if self._is_shutting_down:  # a backup or a publication that failed is tried again next time
                return
            if fault is None or window.context.ask(window, title, str(fault), verb=verb, safe=_("Go back")):
                # Deferred until this job has ended, because closing the window waits for all jobs.
                QTimer.singleShot(0, then)
                return

            if failed is not None:
                failed()
            self.open_target(target).ended.connect(lambda: self._show_welcome_if_failed(target))

        act(window.context, work, on_done=on_closed, title=_("Closing and backing up"), owner=self)

    def close_for_shutdown(self) -> None:
        """Back up and close whatever is open, opening or closing before returning, and ask nothing."""
        self._is_shutting_down = True
        if self._window.context.app is not None:
            self.close_current(then=lambda: None)
        self._window.context.runner.finish_unattended()

    def _on_opened(self, opened: OpenedAssociation) -> None:
        window = self._window
        if window.is_closing:  # the window was closed meanwhile, so close the association too
            act(window.context, lambda _progress: opened.app.close())
            return

        previous = window.context.app
        if previous is not None and previous is not opened.app:
            act(window.context, lambda _progress: _close_previous(previous), owner=self)
        window.show_opened(opened)
        self._show_file_warning(opened)

        if opened.app.store.key is not None:
            from secretariat.shell.ui.key_change import follow_opened_key

            follow_opened_key(window)

    def _show_file_warning(self, opened: OpenedAssociation) -> None:
        """Show the first banner that applies: moved, altered, backups, shared or read-only, unsafe folder, OneDrive."""
        self._clear_file_warning()
        show_missing_actions(self._window)

        if opened.app.store.target in self._window.settings.moved_files:
            from secretariat.shell.ui.moved_file_banner import MovedFileBanner

            self._file_warning = MovedFileBanner(self._window)
        elif opened.app.store.is_altered:
            from secretariat.shell.ui.database_recovery import AlteredFileBanner

            self._file_warning = AlteredFileBanner(self._window)
        elif opened.backup_warning is not None and opened.app.shared_folder is None:
            from secretariat.shell.ui.backup_warning_banner import BackupWarningBanner

            self._file_warning = BackupWarningBanner(self._window, opened.backup_warning)
        elif opened.app.shared_folder is not None or opened.app.store.read_only_error is not None:
            from secretariat.shell.ui.read_only_banner import ReadOnlyBanner

            self._file_warning = ReadOnlyBanner(self._window)
        elif opened.location_warning:
            from secretariat.shell.ui.unsafe_database_location_banner import (
                UnsafeLocationBanner,
                is_location_warning_dismissed,
            )

            if not is_location_warning_dismissed(self._window.settings, opened.app.store.target):
                self._file_warning = UnsafeLocationBanner(self._window, opened.location_warning)
        elif opened.cloud_offer is not None:
            from secretariat.shell.ui.cloud_backups import CloudBackupBanner

            self._file_warning = CloudBackupBanner(self._window, opened.cloud_offer)

    def _clear_file_warning(self) -> None:
        hide_missing_actions(self._window)
        warning = self._file_warning
        self._file_warning = None
        if warning is not None and isValid(warning):
            warning.dismiss()

    def _show_error(self, error: UserError | InfrastructureError) -> None:
        self._window.context.notify(str(error), kind="warning")


def _close_and_tidy(app: Application) -> None:
    from secretariat.application.leftovers import remove_opened_documents

    remove_opened_documents()
    app.close()


def _close_previous(app: Application) -> None:
    """Close the association that a newly opened one replaces."""
    with suppress(ReopenRequiredError):  # the file is gone: already reported, and nothing to back up
        _close_and_tidy(app)


def _get_demonstration_file(profile: str) -> Path:
    from secretariat.shell.ui.unsafe_database_location_banner import get_default_database_folder

    name = "demonstration-club" if profile == "club" else "demonstration"
    return get_default_database_folder() / f"{name}{ASSOCIATION_SUFFIX}"
