"""Register what the association feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import Any

from secretariat.features.association import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.db import attachments
    from secretariat.features.association import models

    return [attachments, models]


def _add_commands(commands: Any) -> None:
    from secretariat.features.association import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("features",), _add_commands))
