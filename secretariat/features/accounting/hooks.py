"""Register what the accounting feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.accounting import FEATURE
from secretariat.features.finance.hookspecs import BEFORE_TRANSACTIONS_DELETED
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import BEFORE_COMMIT, COMMIT_VALIDATORS, MODELS, NOTICES, UNDO_HANDLERS
from secretariat.hookspecs.people import PERSONAL_DATA

if TYPE_CHECKING:
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.undo import UndoHandler
    from secretariat.db.unit_of_work import WriteUnit


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.accounting import models

    return [models]


@PERSONAL_DATA.implement(FEATURE, order=60)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.accounting.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@COMMIT_VALIDATORS.implement(FEATURE)
def _validate_commit(unit: WriteUnit) -> None:
    from secretariat.features.accounting.commit_hooks import check_period_unlocked

    check_period_unlocked(unit)


@COMMIT_VALIDATORS.implement(FEATURE)
def _check_bank_matches(unit: WriteUnit) -> None:
    from secretariat.features.accounting.bank_matches import check_matches_add_up

    check_matches_add_up(unit)


@BEFORE_COMMIT.implement(FEATURE, order=10)
def _update_bank_matches(unit: WriteUnit) -> None:
    from secretariat.features.accounting.bank_matches import follow_changes

    follow_changes(unit)


@BEFORE_TRANSACTIONS_DELETED.implement(FEATURE)
def _release_bank_lines(unit: WriteUnit, transaction_ids: Collection[int]) -> None:
    from secretariat.features.accounting.bank_matches import release_lines

    release_lines(unit, transaction_ids)


@NOTICES.implement(FEATURE, order=60)
def _iter_notices(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.accounting.bank_matches import iter_released_line_notices

    return iter_released_line_notices(unit)


@UNDO_HANDLERS.implement(FEATURE)
def _get_undo_handlers() -> dict[str, UndoHandler]:
    from secretariat.features.accounting.bank_matches import UNMATCH_ACTION, undo_matches

    return {UNMATCH_ACTION: undo_matches}


def _add_commands(commands: Any) -> None:
    from secretariat.features.accounting import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("accounts",), _add_commands))
