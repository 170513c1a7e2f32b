"""Opening, creating and closing associations away from the GUI thread, with a sentence when it cannot be done."""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QTimer
from shiboken6 import isValid

from secretariat.base.errors import EnvironmentFault, OpenAgain, Refusal, SecretariatError
from secretariat.base.i18n import _
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.progress import Progress
from secretariat.base.servers import keep_password
from secretariat.base.writing import writing_fault
from secretariat.ui.act import act
from secretariat.ui.opened import Opened, read_header, risk_said

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.ui.home.damaged import AlteredFile
    from secretariat.ui.home.safer_place import SaferPlace
    from secretariat.ui.jobs import Job

SUFFIX = ".secretariat"
LISTS = "*.csv *.txt *.xlsx *.ods *.xls *.vcf"
_RARE_LISTS = frozenset((".tsv", ".tab", ".xml", ".xlsm"))


class _PasswordWanted(Refusal):
    """A server asks for a password that is not known here, or no longer right."""


class _Damaged(Refusal):
    """A file that cannot be used as it is, and may be repaired."""


class _Copied(Refusal):
    """A copy of an association that is worked in here: it is only looked at."""


class Opening(QObject):
    """Knows how to open; the window knows what to show."""

    def __init__(
        self, window: Any, open_association: Callable[..., Application], new_association: Callable[..., Application]
    ) -> None:
        super().__init__(window)
        self._window = window
        self.open_with = open_association
        self.new_with = new_association
        self._source: Path | None = None  # a list to import once its association is founded
        self._is_new = False  # the statutes of an association that was just founded are asked next
        self._main: Opening | None = None
        self._safer: SaferPlace | AlteredFile | None = None

    def hand_to(self, main: Opening) -> None:
        """This window only looks at a copy: what is opened or founded from it is shown by the main window."""
        self._main = main

    def _leave_look(self) -> Opening | None:
        """What opens instead, if this window only looks; it closes then."""
        if self._main is not None:
            self._window.close()
        return self._main

    def open_first(self, asked: str | None) -> None:
        """At start: open what was asked for or the last association; the welcome page when that fails."""
        target = self._window.settings.first_target(asked)
        if target:
            self.open_target(target).ended.connect(lambda: self._first_ended(target))

    def open_target(self, target: str) -> Job:
        """Open a file or address; the one that is open stays until the new one is ready."""
        if main := self._leave_look():
            return main.open_target(target)
        settings = self._window.settings
        self._window.overlay.notice.dismiss()

        def work(_progress: Progress) -> Opened:
            from secretariat.store.backup import is_backup, original_of
            from secretariat.store.faults import DamagedFile, WrongPassword

            if (original := original_of(Path(target), settings.recent_files)) or is_backup(Path(target)):
                raise _Copied(str(original or ""))
            try:
                return read_header(self.open_with(target, settings))
            except WrongPassword as fault:
                raise _PasswordWanted(fault.message) from fault
            except (DamagedFile, OpenAgain) as fault:
                from secretariat.store.repair import NOTHING, can_be_repaired

                if not can_be_repaired(Path(target)):
                    raise Refusal(NOTHING, name=Path(target).name) from fault
                raise _Damaged(fault.message, **fault.values) from fault

        def refused(refusal: Refusal) -> None:
            from secretariat.ui.dialogs.question import ask_password

            if isinstance(refusal, _Damaged):
                from secretariat.ui.home.damaged import offer_repair

                offer_repair(self._window, Path(target))
            elif isinstance(refusal, _Copied):
                if self._window.context.app is None and refusal.message:
                    self.open_target(refusal.message)
                copy = Path(target)
                words = _("“{name}” is a copy of your association, to be read only", name=copy.name)
                self.look_at(copy, words, is_usable=True)
            elif not isinstance(refusal, _PasswordWanted):
                self._refused(refusal)
            elif password := ask_password(self._window, target, str(refusal)):
                keep_password(target, password)
                self.open_target(target)

        return act(self._window.context, work, on_done=self._opened, on_refused=refused, title=_("Opening"), owner=self)

    def _first_ended(self, target: str) -> None:
        """No window stays empty, and a file that is gone leads to its last backup."""
        if self._window.context.app is None:
            self._window.show_welcome()
            if target == self._window.settings.last_file and "://" not in target and not os.path.exists(target):
                from secretariat.ui.home.rescue import say_gone

                say_gone(self._window, Path(target))

    def choose_file(self) -> None:
        """Ask for a file and open it; a list of members begins a new association, or is imported into the open one."""
        kinds = [
            (_("What can be opened"), f"*{SUFFIX} {LISTS}"),
            (_("Secrétariat files"), f"*{SUFFIX}"),
            (_("Lists of members"), LISTS),
        ]
        file = self._window.context.ask_open(self._window, _("Open an association"), kinds)
        if file is not None:
            self.take(file)

    def take(self, file: Path) -> None:
        """Open an association's file; read a failure report; import a list of members, after founding an association if
        none is open."""
        suffix = file.suffix.casefold()
        if suffix == SUFFIX:
            self.open_target(str(file))
        elif self._window.context.app is not None and suffix in (".eml", ".msg"):
            from secretariat.ui.mailing.report import take_report

            take_report(self._window.context, file)
        elif self._window.context.app is not None:
            self._window.import_members(file)
        elif f"*{suffix}" in LISTS.split() or suffix in _RARE_LISTS:
            self.create_association(file)
        else:
            said = _("“{name}” is neither an association nor a list of members: choose another file.", name=file.name)
            self._window.context.notify(said, kind="warning")

    def create_association(self, source: Path | None = None) -> None:
        """The assistant for a new association, then its file, then the import of a list when there is one."""
        if main := self._leave_look():
            main.create_association(source)
            return
        from secretariat.ui.home.assistant import ask_new_association

        asked = ask_new_association(self._window, self._window.context, source)
        if asked is None:
            return
        file, setup = asked
        self._source, self._is_new = source, True
        settings = self._window.settings
        if risk_said(file):  # the assistant has warned of its folder
            from secretariat.ui.home.safer_place import keep_answer

            keep_answer(settings, str(file))

        def work(_progress: Progress) -> Opened:
            app = self.new_with(str(file), settings)
            try:
                setup(app)
            except BaseException:
                app.close()
                Path(file).unlink(missing_ok=True)
                raise
            return read_header(app)

        self._open_by(work, _("Creating the association"))

    def _open_by(self, work: Callable[[Progress], Opened], title: str) -> None:
        act(self._window.context, work, on_done=self._opened, on_refused=self._refused, title=title, owner=self)

    def make_demonstration(self) -> None:
        """Build the demonstration association in the documents folder and open it."""
        if main := self._leave_look():
            main.make_demonstration()
            return
        settings = self._window.settings

        def work(progress: Progress) -> Opened:
            from secretariat.demo.build import prepare_target

            file = _demonstration_file()
            try:
                prepare_target(file)
            except OSError as error:
                raise writing_fault(error, file) from error
            app = self.new_with(str(file), settings)
            try:
                app.build_demonstration(progress=progress)
            except BaseException:
                app.close()
                file.unlink(missing_ok=True)
                raise
            return read_header(app)

        self._open_by(work, _("Preparing the demonstration"))

    def look_at(self, file: Path, words: str, *, is_usable: bool = False) -> None:
        """Open a copy of a file in a window of its own, to be read only; ``words`` say what is looked at.

        One that ``is_usable`` may become the file that is worked in.
        """
        settings = self._window.settings

        def work(_progress: Progress) -> Opened:
            from secretariat.store.backup import noticing_damage
            from secretariat.store.copying import copy_database

            copy = passing(passing_folder("looks") / file.name)
            with noticing_damage(file):
                copy_database(file, copy, is_checked=False)
                self.open_with(str(copy), settings).let_go()  # an older file is brought up to date, in the copy only
            return read_header(self.open_with(str(copy), settings, read_only=True))

        def shown(opened: Opened) -> None:
            from secretariat.ui.home.looking import show_look

            show_look(self._window, opened, words, file if is_usable else None)

        act(self._window.context, work, on_done=shown, on_refused=self._refused, title=_("Opening"), owner=self)

    def restore(self, backup: Path) -> None:
        """Put a backup in the place of the file that is open, then open it again."""
        window = self._window
        app = window.context.app
        if app is None or app.store.file is None or app.store.is_read_only:
            return
        file = app.store.file

        def work(_progress: Progress) -> Path | SecretariatError:
            from secretariat.store.restoring import restore_backup, take_out

            aside = passing(passing_folder("looks") / f"restore{SUFFIX}")
            try:
                try:
                    take_out(backup, aside)
                    app.let_go()  # what is given up is kept beside the file: as a backup it would thin this one out
                finally:  # when the backup is damaged: the file is opened again, and gets a new backup at once
                    with suppress(EnvironmentFault):  # a damaged file gets none; it is kept beside the restored one
                        app.close()
                return restore_backup(aside, file, now=window.context.local(app.clock.now())) or file
            except SecretariatError as error:
                return error
            finally:
                aside.unlink(missing_ok=True)

        def done(replaced: Path | SecretariatError) -> None:
            self.open_target(str(file))
            if isinstance(replaced, SecretariatError):
                window.context.notify(str(replaced), kind="warning")
            else:
                window.context.notify(_("Restored; the file it replaces is kept as {name}", name=replaced.name))

        window.leave_association()
        act(window.context, work, on_done=done, title=_("Restoring"), owner=self)

    def read_header_again(self) -> None:
        """Show the name and the hours of the association as they are now, and the year of the day."""
        window, app = self._window, self._window.context.app
        if app is None:
            return

        def shown(read: Opened) -> None:
            window.context.zone = read.zone
            window.header.show_association(read.name, read.year, is_demonstration=read.is_demonstration)

        act(window.context, lambda _progress: read_header(app), on_done=shown, owner=self)

    def show_again(self, app: Application, tab: str) -> None:
        """Build the pages of an open association again, after a change of language."""
        window = self._window

        def shown(opened: Opened) -> None:
            window.context.zone = opened.zone
            window.show_opened(opened.app, opened.name, opened.year, is_demonstration=opened.is_demonstration)
            if tab:
                window.show_tab(tab)

        act(window.context, lambda _progress: read_header(app), on_done=shown, owner=self)

    def close_current(self, *, then: Callable[[], Any], failed: Callable[[], Any] | None = None) -> None:
        """Finish what runs, make the backup, close, then go on."""
        window = self._window
        app = window.context.app
        if app is None:
            window.context.runner.close()
            then()
            return
        window.leave_association()
        self._forget_place()
        target = app.store.target

        def work(_progress: Progress) -> EnvironmentFault | None:
            try:
                app.close()
            except EnvironmentFault as fault:
                return fault
            return None

        def closed(fault: EnvironmentFault | None) -> None:
            if fault is None or window.context.ask(
                window,
                _("The backup could not be made"),
                str(fault),
                verb=_("Close without a backup"),
                safe=_("Go back"),
            ):
                # Once this job has ended: closing waits for the jobs that are left.
                QTimer.singleShot(0, then)
                return
            if failed is not None:
                failed()
            self.open_target(target).ended.connect(lambda: self._first_ended(target))

        act(window.context, work, on_done=closed, title=_("Closing and backing up"), owner=self)

    def _opened(self, opened: Opened) -> None:
        window = self._window
        if window.is_closing:  # the window was closed meanwhile: what it would show is closed too
            act(window.context, lambda _progress: opened.app.close())
            return
        previous = window.context.app
        if previous is not None and previous is not opened.app:
            act(window.context, lambda _progress: _let_go(previous), owner=self)
        window.context.zone = opened.zone
        window.show_opened(opened.app, opened.name, opened.year, is_demonstration=opened.is_demonstration)
        self._warn_of_place(opened)
        source, self._source = self._source, None
        is_new, self._is_new = self._is_new, False
        if source is not None:
            window.import_members(source)
        elif is_new:
            window.show_statutes()

    def _warn_of_place(self, opened: Opened) -> None:
        """Say of a file that it was altered, or once that its folder is synchronised or on the network."""
        self._forget_place()
        if opened.app.store.is_altered:
            from secretariat.ui.home.damaged import AlteredFile

            self._safer = AlteredFile(self._window)
        elif opened.place_warning:
            from secretariat.ui.home.safer_place import SaferPlace, is_answered

            if not is_answered(self._window.settings, opened.app.store.target):
                self._safer = SaferPlace(self._window, opened.place_warning)

    def _forget_place(self) -> None:
        safer, self._safer = self._safer, None
        if safer is not None and isValid(safer):
            safer.take_away()

    def _refused(self, error: Refusal | EnvironmentFault) -> None:
        self._window.context.notify(str(error), kind="warning")


def _let_go(app: Application) -> None:
    """Close what another association takes the place of."""
    with suppress(OpenAgain):  # its file is gone: that was said, and there is nothing left to copy
        app.close()


def _demonstration_file() -> Path:
    from secretariat.ui.home.safer_place import home_folder

    return home_folder() / f"demonstration{SUFFIX}"
