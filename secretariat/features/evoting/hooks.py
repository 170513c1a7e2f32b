"""Register what the evoting feature contributes to the rest of the program."""

from __future__ import annotations

from typing import Any

from secretariat.features.evoting import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands


def _add_commands(commands: Any) -> None:
    from secretariat.features.evoting import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("votes",), _add_commands))
