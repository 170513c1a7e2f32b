"""Register what the privacy feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import Any

from secretariat.features.privacy import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.privacy import models

    return [models]


def _add_commands(commands: Any) -> None:
    from secretariat.features.privacy import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("privacy",), _add_commands))
