"""Register what the member directory feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.features.member_directory import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.demo.context import DemoContext


def _add_commands(commands: Any) -> None:
    from secretariat.features.member_directory.cli import members

    members.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("members",), _add_commands), order=10)


@DEMO_STEPS.implement(FEATURE, order=21)
def _create_demo_list(demo: DemoContext) -> None:
    from secretariat.features.member_directory.demo import create_demo_list

    create_demo_list(demo.app, demo.profile)
