"""Register what the mail feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.mail import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS, NOTICES, UNDO_GUARDS, UNDO_HANDLERS

if TYPE_CHECKING:
    from secretariat.db.change_journal import RowChange
    from secretariat.db.undo import UndoHandler
    from secretariat.db.unit_of_work import WriteUnit


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.mail import models

    return [models]


@NOTICES.implement(FEATURE, order=100)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.mail.address_change_sync import build_mailing_notices

    yield from build_mailing_notices(unit)


@UNDO_HANDLERS.implement(FEATURE)
def _get_undo_handlers() -> dict[str, UndoHandler]:
    from secretariat.features.mail.service.enqueue_pause_and_withdraw import WITHDRAW_ACTION, undo_mailing

    return {WITHDRAW_ACTION: undo_mailing}


@UNDO_GUARDS.implement(FEATURE)
def _check_replay(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    from secretariat.features.mail.service.enqueue_pause_and_withdraw import guard_sent_messages

    guard_sent_messages(unit, changes)


def _add_commands(commands: Any) -> None:
    from secretariat.features.mail import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("mail",), _add_commands), order=50)
