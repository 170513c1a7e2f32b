"""Register what the association feature contributes to the rest of the program."""

from __future__ import annotations

from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.association import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.db import attachments
    from secretariat.features.association import models

    return [attachments, models]


def _add_commands(commands: Any) -> None:
    from secretariat.features.association import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("features",), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=10)
def _create_demo_association(demo: DemoContext) -> None:
    from secretariat.features.association.demo import create_demo_association

    create_demo_association(demo.app, demo.profile)


@DEMO_STEPS.implement(FEATURE, order=81)
def _name_demo_signatory(demo: DemoContext) -> None:
    from secretariat.features.association.commands import SaveSignatory

    demo.app.association.save_signatory(SaveSignatory(name=demo.board.people[0].name, title="La coprésidente"))
