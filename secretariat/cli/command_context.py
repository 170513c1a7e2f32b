"""Provide the context that is passed to commands, and declare the commands that receive it."""

from __future__ import annotations

import argparse
import getpass
import sys
from collections.abc import Callable
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from secretariat.cli.console import echo_error
from secretariat.cli.terminal_questions import ask_while_opening
from secretariat.core.credentials import save_password
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import DuplicatePaymentError, InfrastructureError, SecretariatError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import answering
from secretariat.core.structs import Struct
from secretariat.core.workstation_settings import Settings
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.progress import Progress
    from secretariat.db.change_feed import Changes


class CommandFailedError(Exception):
    """Exit with code 1 after the command has printed its own error message."""


class DoneInPartError(Exception):
    """Exit with code 3 after the command has saved part of its work and printed what it left out."""


class NoDatabaseGivenError(UserError):
    """Raised when a command needs an association and no database was named."""


class CommandContext(Struct, kw_only=True):
    """Give a command the settings and the association, which is opened on first use."""

    settings: Settings
    target: str
    opener: Callable[..., Application]
    creator: Callable[..., Application]
    has_screen: Callable[[], bool]
    user: str = ""  # replaces the person whom this computer remembers
    consents: bool = False  # ``--yes``
    open_target: str = ""  # the association that the window opens after the command
    fill_target: Callable[[Application, Progress], None] | None = None  # if set, the window creates it first
    _opened: list[Application] = msgspec.field(default_factory=list)  # the current association comes first

    @property
    def app(self) -> Application:
        """Return the application for ``--db`` or ``SECRETARIAT_DB``, opening it on first use.

        On a terminal, prompts once if the server rejects the password. Raises ``NoDatabaseGivenError`` if neither names
        an association.
        """
        if not self._opened:
            application = self._open_target()
            self._opened.append(application)
            self._prepare_opened(application)
        return self._opened[0]

    def _open_target(self) -> Application:
        if not self.target:
            raise NoDatabaseGivenError(N_("Specify the association: secretariat --db FILE.secretariat …"))

        from secretariat.db.errors import WrongPasswordError

        try:
            with answering(partial(ask_while_opening, consents=self.consents)):
                return self.opener(self.target, self.settings)
        except WrongPasswordError:
            if not sys.stdin.isatty():
                raise
            save_password(self.target, getpass.getpass(_("Password of the database server: ")))
            return self.opener(self.target, self.settings)

    def _prepare_opened(self, app: Application) -> None:
        """Identify the user of an association that was just opened, and print what she has to know."""
        self._follow_new_key()
        _warn_of_missing_actions(app)
        if warning := app.backup_manager.find_warning():
            echo_error(f"{warning.title}. {warning.detail}")
            if warning.key_identifier:
                echo_error(_("Commands read the key from SECRETARIAT_KEY."))
        _warn_of_departures(app)
        app.store.changes.subscribe(_print_notices)

        if self.user:
            app.users.identify(self.user, remember=False)

    def _follow_new_key(self) -> None:
        """Convert this computer's older copies at the first opening under a key that a colleague made."""
        from secretariat.core.key_storage import is_conversion_due, mark_conversion_done

        store = self.app.store
        if store.file is not None and store.key is not None and self.app.shared_folder is not None:
            # A full disk must not prevent reading.
            with suppress_and_log("the copies were not put under the new key", InfrastructureError):
                if is_conversion_due(store.key.identifier):
                    self.convert_copies(store.file)
                    mark_conversion_done(store.key.identifier)

    def convert_copies(self, file: Path, *, keeps_backups: bool = False) -> None:
        """Put drafts and older copies under the open file's key, and name on stderr the copies that are not."""
        from secretariat.application.leftovers import convert_leftovers
        from secretariat.db.file_encryption import ONLINE_VERSIONS_WARNING, list_outdated_copies, reencrypt_copies

        convert_leftovers(file)
        if not keeps_backups:
            echo_error(_("Older backups converted: {count}", count=len(reencrypt_copies(file))))
            if self.app.store.key is not None and (unplugged := self.app.backup_manager.describe_unplugged_mirrors()):
                echo_error(unplugged)

        for copy in list_outdated_copies(file):
            echo_error(_("Backup not changed: {file}", file=copy))
        if self.app.store.key is not None and self.app.backup_manager.has_been_online():
            echo_error(_(ONLINE_VERSIONS_WARNING))
        echo_error(_("Copies that you made yourself elsewhere are not changed."))

    def check_administration(self, file: Path) -> None:
        """Raise ``RoleError`` unless the user may replace a whole file. A file that cannot be opened is not checked."""
        from secretariat.core.roles import Permission
        from secretariat.db.errors import RoleError

        try:
            app = self.opener(str(file), self.settings, read_only=True)
        except SecretariatError:
            return

        with closing(app.store):
            if self.user:
                app.users.identify(self.user, remember=False)
            if not app.store.role.allows(Permission.ADMINISTRATION):
                raise RoleError(app.store.role, app.store.list_allowed_users(Permission.ADMINISTRATION))
            app.store.date_guard.check()

    def warn_of_doubtful_date(self) -> None:
        """Say that the computer's date is doubtful, after a command that only read: its figures depend on that date."""
        if self._opened and (doubt := self._opened[0].store.date_guard.describe_doubt()):
            echo_error(doubt)

    def explain(self, error: SecretariatError) -> str:
        """Return an error's message, in the terms of the command line if it speaks of the window."""
        if self._opened and self._opened[0].store.is_user_unknown:
            from secretariat.db.errors import UnknownUserError

            if isinstance(error, UnknownUserError):
                return _("To change anything, first say who you are: “users use NAME”, or --user NAME.")
        if self._opened and error is self._opened[0].store.read_only_error:
            from secretariat.db.sharing.joining_questions import NotJoinedError

            if isinstance(error, NotJoinedError):
                return _("{refusal} To join it, start the command with “secretariat --yes”.", refusal=error)
        if isinstance(error, DuplicatePaymentError):
            return _("{refusal} If this is another one: --again.", refusal=error)
        return str(error)

    def create(self, target: str) -> Application:
        """Create an empty association database and make it the current one."""
        application = self.creator(target, self.settings)
        self._opened.insert(0, application)
        return application

    def close(self) -> None:
        """Close everything that the command opened, the current association last."""
        while self._opened:
            self._opened.pop().close()


CommandHandler = Callable[[CommandContext, argparse.Namespace], None]


def _print_notices(changes: Changes) -> None:
    for sentence in changes.notices:
        echo_error(sentence)  # standard output may be JSON


def _warn_of_missing_actions(app: Application) -> None:
    reports = app.store.list_missing_actions()
    if not reports:
        return

    from secretariat.application import missing_actions_text as text
    from secretariat.application.collisions import select_reports

    if own := select_reports(app.store, reports, is_own=True):
        echo_error(text.format_reports(own, app.store.workstation, app.zone))
        echo_error(_("Enter again what is missing. Then “check --acknowledge” stops this warning."))
    if others := select_reports(app.store, reports, is_own=False):
        echo_error(f"{text.format_authors(others)}. {text.format_colleague_advice()}")


def _warn_of_departures(app: Application) -> None:
    notes = app.shared_folder.departures if app.shared_folder else []
    if notes:
        echo_error(" ".join([*(note.headline for note in notes), notes[0].advice]))
        echo_error(_("“check --acknowledge” stops this warning."))


def add_command_group(commands: Subparsers, name: str, help_text: str) -> Subparsers:
    """Register a command that has subcommands, unless another feature already did, and return its subparsers."""
    if name not in commands.choices:
        parser = commands.add_parser(name, help=help_text, description=help_text)
        parser.set_defaults(subcommands=parser.add_subparsers(dest="action", required=True))
    subcommands: Subparsers = commands.choices[name].get_default("subcommands")
    return subcommands


def add_command(
    commands: Subparsers, name: str, run: CommandHandler, help_text: str, *, has_json: bool = False
) -> argparse.ArgumentParser:
    """Register a command and return its parser.

    Args:
        run: Handler called with the context and the parsed arguments.
        has_json: Whether to add a ``--json`` option.
    """
    parser = commands.add_parser(name, help=help_text, description=help_text)
    parser.set_defaults(run=run)
    if has_json:
        parser.add_argument("--json", action="store_true")
    return parser
