"""Register what the grants feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.grants import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import BEFORE_COMMIT, MODELS, NOTICES
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.grants import models

    return [models]


@BEFORE_COMMIT.implement(FEATURE)
def _before_commit(unit: WriteUnit) -> None:
    from secretariat.features.grants.bank_payment_sync import link_new_grant_payments

    link_new_grant_payments(unit)


@NOTICES.implement(FEATURE, order=70)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.grants.bank_payment_sync import build_grant_notices

    yield from build_grant_notices(unit)


def _add_commands(commands: Any) -> None:
    from secretariat.features.grants import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("subsidies",), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=62)
def _create_demo_grants(demo: DemoContext) -> None:
    from secretariat.features.grants.demo import create_demo_grants

    create_demo_grants(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)
