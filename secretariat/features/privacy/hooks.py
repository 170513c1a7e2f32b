"""Register what the privacy feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.privacy import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.privacy import models

    return [models]


def _add_commands(commands: Any) -> None:
    from secretariat.features.privacy import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("privacy",), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=85)
def _create_demo_request(demo: DemoContext) -> None:
    from secretariat.features.privacy.demo import create_demo_privacy_request

    create_demo_privacy_request(demo.app, demo.people[-1], demo.today)
