"""Register what the search feature contributes to the rest of the program."""

from __future__ import annotations

from typing import Any

from secretariat.features.search import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands


def _add_commands(commands: Any) -> None:
    from secretariat.features.search import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("search",), _add_commands))
