"""Register what the merge feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.features.merge import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.database import UNDO_HANDLERS
from secretariat.hookspecs.window import Tab

if TYPE_CHECKING:
    from secretariat.db.undo import UndoHandler


@UNDO_HANDLERS.implement(FEATURE)
def _get_undo_handlers() -> dict[str, UndoHandler]:
    from secretariat.features.merge.service import SEPARATION, undo_merge

    return {SEPARATION: undo_merge}


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.merge import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("merge",), _add_commands, Tab.MEMBERS))
