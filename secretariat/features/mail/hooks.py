"""Register what the mail feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.mail import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS, NOTICES

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.mail import models

    return [models]


@NOTICES.implement(FEATURE, order=100)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.mail.address_change_sync import build_mailing_notices

    yield from build_mailing_notices(unit)


def _add_commands(commands: Any) -> None:
    from secretariat.features.mail import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("mail",), _add_commands), order=50)
