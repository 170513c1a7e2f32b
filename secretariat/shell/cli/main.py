"""Parse the arguments and run the command. Exit codes: 0 success, 1 error, 2 wrong usage, 3 done in part."""

from __future__ import annotations

import argparse
import logging
import os
import sys
import textwrap
from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from secretariat import __version__
from secretariat.cli.command_context import CommandContext, CommandFailedError, DoneInPartError, NoDatabaseGivenError
from secretariat.cli.console import echo_error
from secretariat.cli.terminal_questions import ask_consent_on_terminal, unlock_on_terminal
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.errors import InfrastructureError, OperationCancelledError, SecretariatError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, UnansweredQuestionError, answering
from secretariat.core.registry import find_feature
from secretariat.core.structs import Struct
from secretariat.core.unprintable_text import collect_unprintable_texts, format_unprintable_warning
from secretariat.core.workstation_settings import Settings
from secretariat.hookspecs.cli import CLI_COMMANDS, Subparsers
from secretariat.hookspecs.window import Tab
from secretariat.shell.cli import database_commands
from secretariat.shell.cli.translated_parser import TranslatedParser

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.progress import Progress

logger = logging.getLogger(__name__)

_HELP_WIDTH = 76

UNEXPECTED_ERROR_MESSAGE = N_(
    "An unexpected error occurred. Nothing was changed. The details are in the program’s log file."
)


class CommandResult(Struct, frozen=True, kw_only=True):
    """Hold a command's exit code and the association that the window should open, or create and fill."""

    code: int
    open_target: str = ""
    fill_target: Callable[[Application, Progress], None] | None = None


def build_parser(command_name: str = "") -> argparse.ArgumentParser:
    """Build the argument parser, with only the feature that declares ``command_name``, or all if none does."""
    parser: argparse.ArgumentParser = TranslatedParser(
        prog="secretariat",
        usage="%(prog)s " + _("[options] COMMAND ..."),
        description=_("The secretariat of an association."),
    )
    version = _("show program's version number and exit")
    parser.add_argument("--version", action="version", version=f"Secrétariat {__version__}", help=version)
    parser.add_argument(
        "--db",
        metavar="FILE|URL",
        default=os.environ.get("SECRETARIAT_DB", ""),
        help=_("the association: a .secretariat file, or a PostgreSQL address"),
    )
    parser.add_argument(
        "--user", dest="present_user", metavar=_("NAME"), default="", help=_("work as this user, for this command only")
    )
    parser.add_argument(
        "--yes",
        dest="consents",
        action="store_true",
        help=_("take the first answer to a question that would stop the command"),
    )
    parser.add_argument(
        "--self-test", metavar="FILE", nargs="?", const="", default=None, help=_("check the program’s installation")
    )
    parser.add_argument("--quit", action="store_true", help=_("close the window that is open, keeping what is typed"))

    # argparse would list all the commands under one heading.
    commands = parser.add_subparsers(prog=parser.prog, dest="command", metavar=_("COMMAND"), help=argparse.SUPPRESS)
    opening = commands.add_parser("open", description=_("open the window"))
    opening.add_argument("file", nargs="?", metavar="FILE|URL")
    database_commands.add_commands(commands)
    if command_name not in (*commands.choices, "--version"):
        declared = CLI_COMMANDS.all()
        owners = [group for group in declared if command_name in group.names]
        for group in owners or declared:
            group.add(commands)
        _list_commands_by_tab(parser, commands)
    return parser


def _list_commands_by_tab(parser: argparse.ArgumentParser, commands: Subparsers) -> None:
    """Add to the help a section for each tab, with the description of each of its commands."""
    tabs = {name: group.tab for group in CLI_COMMANDS.all() for name in group.names}
    for tab in (None, *Tab):
        lines = [
            textwrap.fill(f"{name:19} {command.description}", _HELP_WIDTH, subsequent_indent=" " * 20)
            for name, command in commands.choices.items()
            if tabs.get(name) is tab
        ]
        if lines:
            parser.add_argument_group(_(tab.label) if tab else _("File and settings"), "\n".join(lines))


def run(
    argv: Sequence[str],
    settings: Settings,
    *,
    open_association: Callable[..., Application],
    new_association: Callable[..., Application],
    has_screen: Callable[[], bool],
) -> CommandResult:
    """Run one command line (without the program's name)."""
    parser = build_parser(_find_command_name(argv))
    try:
        arguments: argparse.Namespace = parser.parse_args(argv)
    except SystemExit as stop:
        return CommandResult(code=int(stop.code or 0))

    context = CommandContext(
        settings=settings,
        target=arguments.db,
        opener=open_association,
        creator=new_association,
        has_screen=has_screen,
        user=arguments.present_user,
        consents=arguments.consents,
    )

    if not hasattr(arguments, "run"):  # ``open``, or no command
        target = getattr(arguments, "file", None) or arguments.db
        # The window would ignore ``--user``, and work under another name.
        if target and not arguments.present_user and has_screen():
            return CommandResult(code=0, open_target=target)
        parser.print_usage(sys.stderr)
        return CommandResult(code=2)

    try:
        _run_command(context, arguments)
    except NoDatabaseGivenError as error:
        echo_error(str(error))
        return CommandResult(code=2)
    except SecretariatError as error:
        if isinstance(error, InfrastructureError):
            logger.warning("a command met a system failure", exc_info=True)
        else:
            logger.info("a command was refused", exc_info=True)
        echo_error(context.explain(error))
        return CommandResult(code=1)
    except CommandFailedError:
        return CommandResult(code=1)
    except DoneInPartError:
        return CommandResult(code=3)
    except (OperationCancelledError, KeyboardInterrupt):
        echo_error(_("Command interrupted. Nothing was changed."))
        return CommandResult(code=1)
    except BrokenPipeError:
        return CommandResult(code=0)
    except Exception:
        logger.exception("command failed")
        echo_error(_(UNEXPECTED_ERROR_MESSAGE))
        return CommandResult(code=1)
    finally:
        _close(context)
    return CommandResult(code=0, open_target=context.open_target, fill_target=context.fill_target)


def _find_command_name(argv: Sequence[str]) -> str:
    """Return the first argument after the options ``--db``, ``--user`` and ``--yes``, or an empty string."""
    remaining = [argument for argument in argv if argument != "--yes"]
    while remaining and remaining[0] in ("--db", "--user"):
        remaining = remaining[2:]  # the option and its value
    return remaining[0] if remaining else ""


def _run_command(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Run a command, and again whenever it stopped for a key or a consent that the terminal could provide."""
    unlocked: set[bytes] = set()
    answers: dict[ActionQuestion, bool] = {}

    def get_answer(question: ActionQuestion) -> bool:
        if arguments.consents or not question.needs_consent:
            return False
        if question not in answers:
            raise UnansweredQuestionError(question)
        return answers[question]

    while True:
        try:
            _check_feature_enabled(context, arguments.run)
            with answering(get_answer), collect_unprintable_texts() as unprintable_texts:
                arguments.run(context, arguments)
        except UnansweredQuestionError as error:
            if not isinstance(error.question, ActionQuestion):
                raise  # Only the window asks the other kind.
            answers[error.question] = ask_consent_on_terminal(error.question)
        except KeyRequiredError as error:
            if error.identifier in unlocked or not unlock_on_terminal(error):
                raise
            unlocked.add(error.identifier)
        else:
            context.warn_of_doubtful_date()
            if unprintable_texts:
                echo_error(format_unprintable_warning(unprintable_texts))
            return


def _check_feature_enabled(context: CommandContext, handler: Callable[..., object]) -> None:
    """Raise ``UserError`` if a command's handler belongs to a feature that is switched off."""
    function = handler.func if isinstance(handler, partial) else handler
    feature = find_feature(function.__module__)
    if feature is not None and feature.is_optional and feature.name not in context.app.enabled_features:
        raise UserError(
            N_("The feature “{title}” is switched off. To switch it on: secretariat --db FILE features on {name}"),
            title=_(feature.title),
            name=feature.name,
        )


def _close(context: CommandContext) -> None:
    """Back up and close the database. A failed backup is reported but does not undo the command."""
    try:
        context.close()
    except SecretariatError as error:
        from secretariat.db.sharing.shared_folder import NotPublishedError

        if isinstance(error, NotPublishedError):
            echo_error(str(error))
        else:
            echo_error(_("No backup could be made on closing. {reason}", reason=error))
