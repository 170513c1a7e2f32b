"""Provide the context passed to commands, and helpers to declare commands and parse arguments."""

from __future__ import annotations

import argparse
import getpass
import re
import sys
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.console import echo_error
from secretariat.core.credentials import save_password
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import DuplicatePaymentError, InfrastructureError, SecretariatError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.lock_preserving_file_reads import check_not_database
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.workstation_settings import Settings
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.encryption import KeyRequiredError
    from secretariat.core.progress import Progress
    from secretariat.db.change_feed import Changes


class CommandFailedError(Exception):
    """Exit with code 1 after the command has printed its own error message."""


class NoDatabaseGivenError(UserError):
    """Raised when a command needs an association and no database was named."""


@dataclass(slots=True, kw_only=True)
class CommandContext:
    """Give a command the settings and the association, which is opened on first use."""

    settings: Settings
    target: str
    opener: Callable[..., Application]
    creator: Callable[..., Application]
    has_screen: Callable[[], bool]
    user: str = ""  # replaces the person whom this computer remembers
    open_target: str = ""  # the association that the window opens after the command
    fill_target: Callable[[Application, Progress], None] | None = None  # if set, the window creates it first
    _opened: list[Application] = field(default_factory=list)

    @property
    def app(self) -> Application:
        """Return the application for ``--db`` or ``SECRETARIAT_DB``, opening it on first use.

        On a terminal, prompts once if the server rejects the password. Raises ``NoDatabaseGivenError`` if neither names
        an association.
        """
        if not self._opened:
            self._opened.append(self._open_target())
            self._prepare_opened(self._opened[0])
        return self._opened[0]

    def _open_target(self) -> Application:
        if not self.target:
            raise NoDatabaseGivenError(N_("Specify the association: secretariat --db FILE.secretariat …"))

        from secretariat.db.errors import WrongPasswordError

        try:
            with answering(_ask_on_terminal):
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
        app.store.changes.subscribe(_print_notices)

        if self.user:
            app.users.identify(self.user, remember=False)
        for sentence in app.take_upgrade_notice():
            echo_error(sentence)  # standard output may be JSON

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
        from secretariat.application.leftovers import convert_leftovers, forget_signers
        from secretariat.db.file_encryption import ONLINE_VERSIONS_WARNING, list_outdated_copies, reencrypt_copies

        convert_leftovers(file)
        forget_signers(self.settings)
        if not keeps_backups:
            echo_error(_("Older backups converted: {count}", count=len(reencrypt_copies(file))))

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

    def explain(self, error: SecretariatError) -> str:
        """Return an error's message, in the terms of the command line if it speaks of the window."""
        if self._opened and self._opened[0].store.is_user_unknown:
            from secretariat.db.errors import UnknownUserError

            if isinstance(error, UnknownUserError):
                return _("To change anything, first say who you are: “users use NAME”, or --user NAME.")
        if isinstance(error, DuplicatePaymentError):
            return _("{refusal} If this is another one: --again.", refusal=error)
        return str(error)

    def create(self, target: str) -> Application:
        """Create an empty association database and make it the current one."""
        application = self.creator(target, self.settings)
        self._opened.insert(0, application)
        return application

    def close(self) -> None:
        """Close everything that the command opened, latest first."""
        while self._opened:
            self._opened.pop().close()


CommandHandler = Callable[[CommandContext, argparse.Namespace], None]


def unlock_on_terminal(error: KeyRequiredError) -> bool:
    """Take a missing key from the keyring or ask for its password, and return True; False without a terminal."""
    from secretariat.core import key_storage
    from secretariat.core.encryption import is_encryption_available

    if not is_encryption_available():
        return False
    if sys.stdin is None or not sys.stdin.isatty() or not key_storage.has_password(error.identifier):
        return False
    if not key_storage.unlock_with_keyring(error.identifier):
        key_storage.unlock_with_password(error.identifier, getpass.getpass(_("Your password") + " "))
    return True


def ask_consent_on_terminal(question: ActionQuestion) -> bool:
    """Return whether the user chooses the alternative. Without a terminal, raises ``UserError`` to name ``--yes``."""
    if sys.stdin is not None and sys.stdin.isatty():
        return _ask_on_terminal(question)

    echo_error(f"{question.title}\n{question.text}")
    raise UserError(N_("The command was not run. To agree, start it with “secretariat --yes”."))


def _ask_on_terminal(question: ActionQuestion) -> bool:
    """Return whether the user chooses the alternative. Raises ``UserError`` if nobody answers."""
    echo_error(f"{question.title}\n{question.text}")
    if sys.stdin is not None and sys.stdin.isatty():
        echo_error(f"1. {question.proposed}\n2. {question.alternative}")
        echo_error(_("Type 1 or 2, then press Enter."))
        with suppress(EOFError):
            if (answer := input().strip()) in ("1", "2"):
                return answer == "2"
    raise UserError(N_("The command was not run. Answer this question in a terminal or in the window."))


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


def add_command_group(commands: Subparsers, name: str, help_text: str) -> Subparsers:
    """Register a command that has subcommands, unless another feature already did, and return its subparsers."""
    if name not in commands.choices:
        parser = commands.add_parser(name, help=help_text)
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
    parser = commands.add_parser(name, help=help_text)
    parser.set_defaults(run=run)
    if has_json:
        parser.add_argument("--json", action="store_true")
    return parser


def parse_year_argument(text: str) -> int:
    """Parse a calendar year from 1900 to 2999, or a season such as « 2026-2027 », which gives its starting year.

    Raises ``ArgumentTypeError`` for anything else.
    """
    season = re.fullmatch(r"(?P<start>\d{4})[-/](?P<end>\d{4})", text)
    if season and int(season["end"]) == int(season["start"]) + 1:
        text = season["start"]

    if not (text.isascii() and text.isdigit() and 1900 <= int(text) <= 2999):
        raise argparse.ArgumentTypeError(_("a year of four digits is expected"))
    return int(text)


def parse_financial_year_argument(text: str) -> int:
    """Parse the key of a financial year: its starting year, with its month if needed (« 2027-09 » gives 202709).

    Raises ``ArgumentTypeError`` for anything else.
    """
    if match := re.fullmatch(r"(?P<year>\d{4})-(?P<month>0[1-9]|1[0-2])", text):
        return parse_year_argument(match["year"]) * 100 + int(match["month"])
    return parse_year_argument(text)


def parse_positive_int(text: str) -> int:
    """Parse a positive integer of at most nine digits, or raise ``ArgumentTypeError``."""
    if text.isdigit() and len(text) > 9:  # nine digits always fit a database integer
        raise argparse.ArgumentTypeError(_("a number of nine digits at most is expected"))
    if not (text.isascii() and text.isdigit() and int(text) > 0):
        raise argparse.ArgumentTypeError(_("a whole number above zero is expected"))
    return int(text)


def check_output_path(target: str, *, ending: str = "") -> Path:
    """Validate the name of an output file and return its path.

    Raises ``InfrastructureError`` for a URL, a folder or a missing parent folder, and ``UserError`` for an extension
    other than ``ending``, if that is given.
    """
    if "://" in target:
        raise InfrastructureError(
            N_("“{name}” is an address. Give the name of a file."), name=target.rpartition("@")[2]
        )

    path = Path(target)
    if path.is_dir():
        raise InfrastructureError(N_("“{name}” is a folder. Give the name of a file."), name=path.name)
    if not path.absolute().parent.is_dir():
        raise InfrastructureError(N_("The folder “{folder}” does not exist. Create it first."), folder=path.parent)
    if ending and path.suffix.lower() != ending:
        raise UserError(N_("“{name}”: end the name with {ending}."), name=path.name, ending=ending)
    return path


def check_document_path(target: str, *, ending: str = "") -> Path:
    """Validate a document's output file as :func:`check_output_path` does, and refuse to overwrite a database."""
    path = check_output_path(target, ending=ending)
    check_not_database(path)
    return path
