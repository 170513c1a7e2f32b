"""Register what the charters feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.charters import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.charters import models

    return [models]


def _add_commands(commands: Any) -> None:
    from secretariat.features.charters import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("pledges",), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=61)
def _create_demo_charters(demo: DemoContext) -> None:
    from secretariat.features.charters.demo import create_demo_charters

    create_demo_charters(demo.app, demo.profile, demo.today)
