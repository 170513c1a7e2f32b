"""Register what the member directory feature contributes to the rest of the program."""

from __future__ import annotations

from typing import Any

from secretariat.features.member_directory import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands


def _add_commands(commands: Any) -> None:
    from secretariat.features.member_directory.cli import members

    members.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("members",), _add_commands), order=10)
