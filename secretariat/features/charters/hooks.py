"""Register what the charters feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import Any

from secretariat.features.charters import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.charters import models

    return [models]


def _add_commands(commands: Any) -> None:
    from secretariat.features.charters import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("pledges",), _add_commands))
