"""Register what the closing feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.association.hookspecs import SEASON_CHANGE_CHECKS
from secretariat.features.closing import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.window import SETTINGS_SECTIONS, SectionSpec, Tab

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.association.rules import MembershipYearKind
    from secretariat.features.closing.ui import ClosingDateSection


@SEASON_CHANGE_CHECKS.implement(FEATURE)
def _confirm_season_change(unit: WriteUnit, kind: MembershipYearKind, month: int) -> bool:
    from secretariat.features.closing.season_changes import prepare_season_change

    return prepare_season_change(unit, kind, month)


def _load_section() -> type[ClosingDateSection]:
    from secretariat.features.closing.ui import ClosingDateSection

    return ClosingDateSection


SETTINGS_SECTIONS.add(
    FEATURE,
    SectionSpec(
        key="closing", label=N_("Closing of the accounts"), icon="calendar", load=_load_section, help_page="cloture"
    ),
    order=66,
)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.closing.cli import accounts

    accounts.add_commands(commands)


def _add_report_command(commands: Subparsers) -> None:
    from secretariat.features.closing.cli import financial_report

    financial_report.add_report_command(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("accounts",), _add_commands, Tab.ACCOUNTS))
# ``finance report`` is listed after the ledger's own ``finance`` commands.
CLI_COMMANDS.add(FEATURE, CliCommands(("finance",), _add_report_command, Tab.ACCOUNTS), order=110)
