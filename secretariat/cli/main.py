"""Reading the arguments, running the command, and turning refusals into exit codes: 0 done, 1 refused, 2 usage."""

from __future__ import annotations

import argparse
import logging
import os
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import TYPE_CHECKING, Any

from secretariat import __version__
from secretariat.base.errors import Cancelled, SecretariatError
from secretariat.base.i18n import N_, _
from secretariat.base.settings import Settings
from secretariat.cli.console import complain
from secretariat.cli.context import CommandContext, CommandRefused, NoAssociation

if TYPE_CHECKING:
    from secretariat.application import Application

logger = logging.getLogger("secretariat")

# The modules that add commands, in the order of the help. Each loads the rules of its room.
_PARTS = (
    "files", "search", "members", "meetings", "assemblies", "votes", "ways", "events", "badges",
    "dues", "scales", "payments", "slips", "bank", "invoices", "subsidies", "accounts",
    "mail", "letters", "tasks", "merging", "privacy", "report", "projects", "pledges",
)  # fmt: skip


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """How a command ended: its exit code, and the association that the window shall open, if any."""

    code: int
    open_target: str = ""


# What argparse says by itself, looked up in our catalogue: users of the commands read one language.
_USAGE = (
    N_("usage: "),
    N_("positional arguments"),
    N_("options"),
    N_("show this help message and exit"),
    N_("%(prog)s: error: %(message)s\n"),
    N_("argument %(argument_name)s: %(message)s"),
    N_("the following arguments are required: %s"),
    N_("unrecognized arguments: %s"),
    N_("expected one argument"),
    N_("expected at least one argument"),
    N_("one of the arguments %s is required"),
    N_("not allowed with argument %s"),
    N_("ambiguous option: %(option)s could match %(matches)s"),
    N_("ignored explicit argument %r"),
    N_("invalid choice: %(value)r (choose from %(choices)s)"),
    N_("invalid %(type)s value: %(value)r"),
)


def build_parser(wanted: str = "") -> argparse.ArgumentParser:
    """The tree of commands, as far as the ``wanted`` one; the whole tree when no command bears that name."""
    vars(argparse)["_"] = _
    parser = argparse.ArgumentParser(prog="secretariat", description=_("The secretariat of an association."))
    version = _("show program's version number and exit")
    parser.add_argument("--version", action="version", version=f"Secrétariat {__version__}", help=version)
    parser.add_argument(
        "--db",
        metavar="FILE|URL",
        default=os.environ.get("SECRETARIAT_DB", ""),
        help=_("the association: a .secretariat file, or a PostgreSQL address"),
    )
    parser.add_argument(
        "--self-test", metavar="FILE", nargs="?", const="", default=None, help=_("check the installed program itself")
    )
    parser.add_argument("--quit", action="store_true", help=_("close the window that is open, keeping what is typed"))
    commands = parser.add_subparsers(dest="command", metavar=_("COMMAND"))
    for part in sorted(_PARTS, key=lambda name: name != wanted):
        import_module(f"secretariat.cli.{part}").add_commands(commands)
        if wanted in commands.choices:
            break
    return parser


def run(
    argv: Sequence[str],
    settings: Settings,
    *,
    open_association: Callable[..., Application],
    new_association: Callable[..., Application],
    has_screen: Callable[[], bool],
) -> Outcome:
    """Run one command line (without the program's name)."""
    words = argv[2:] if argv and argv[0] == "--db" else argv
    parser = build_parser(words[0] if words else "")
    try:
        arguments: Any = parser.parse_args(argv)
    except SystemExit as stop:
        return Outcome(code=int(stop.code or 0))
    context = CommandContext(
        settings=settings,
        target=arguments.db,
        opener=open_association,
        creator=new_association,
        has_screen=has_screen,
    )
    if not hasattr(arguments, "run"):
        parser.print_usage(sys.stderr)
        return Outcome(code=2)
    try:
        arguments.run(context, arguments)
    except NoAssociation as error:
        complain(str(error))
        return Outcome(code=2)
    except SecretariatError as error:
        complain(str(error))
        return Outcome(code=1)
    except CommandRefused:
        return Outcome(code=1)
    except (Cancelled, KeyboardInterrupt):
        complain(_("Stopped: nothing was changed."))
        return Outcome(code=1)
    except BrokenPipeError:
        return Outcome(code=0)
    except Exception:
        logger.exception("command failed")
        complain(_(UNEXPECTED))
        return Outcome(code=1)
    finally:
        _close(context)
    return Outcome(code=0, open_target=context.open_target)


def _close(context: CommandContext) -> None:
    """Make the backup and let go of the file; what was done stays done even when the backup fails."""
    try:
        context.close()
    except SecretariatError as error:
        complain(_("No backup could be made on closing. {reason}", reason=error))


UNEXPECTED = N_("Something unexpected happened and nothing was changed. The details are in the program’s log file.")
