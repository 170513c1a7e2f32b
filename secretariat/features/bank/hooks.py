"""Register what the bank feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.bank import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import BEFORE_COMMIT, MODELS, NOTICES

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.bank import models

    return [models]


@BEFORE_COMMIT.implement(FEATURE, order=10)  # other features read the matches
def _before_commit(unit: WriteUnit) -> None:
    from secretariat.features.bank.match_payment_sync import reopen_unlocked_bank_lines, sync_matches_with_payments

    sync_matches_with_payments(unit)
    reopen_unlocked_bank_lines(unit)


@NOTICES.implement(FEATURE, order=60)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.bank.match_payment_sync import build_bank_line_notices

    yield from build_bank_line_notices(unit)


def _add_commands(commands: Any) -> None:
    from secretariat.features.bank.cli import statements

    statements.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("bank",), _add_commands))
