"""Register what the closing feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.features.closing import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.database import COMMIT_VALIDATORS
from secretariat.hookspecs.window import Tab

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit


@COMMIT_VALIDATORS.implement(FEATURE)
def _validate_commit(unit: WriteUnit) -> None:
    from secretariat.features.closing.commit_hooks import check_period_unlocked

    check_period_unlocked(unit)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.closing import cli

    cli.add_commands(commands)


def _add_report_command(commands: Subparsers) -> None:
    from secretariat.features.closing import cli

    cli.add_report_command(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("accounts",), _add_commands, Tab.ACCOUNTS))
# After the commands of ledger.
CLI_COMMANDS.add(FEATURE, CliCommands(("finance",), _add_report_command, Tab.ACCOUNTS), order=110)
