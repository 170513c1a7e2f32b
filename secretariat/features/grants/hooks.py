"""Register what the grants feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.association.hookspecs import FINANCIAL_YEAR_CHANGES
from secretariat.features.grants import FEATURE
from secretariat.features.grants.routes import GrantsRoute, NewGrantRoute
from secretariat.features.ledger.hookspecs import GRANT_NAMES
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@FINANCIAL_YEAR_CHANGES.implement(FEATURE)
def _follow_financial_years(unit: WriteUnit) -> None:
    from secretariat.features.grants.awards import follow_financial_years

    follow_financial_years(unit)


@GRANT_NAMES.implement(FEATURE)
def _load_grant_names(session: Session) -> dict[int, str]:
    from secretariat.features.grants.queries import load_chargeable_grants

    return load_chargeable_grants(session)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.grants.cli import add_commands

    add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("grants",), _add_commands, Tab.ACCOUNTS))


def _count_near_deadlines(app: Application) -> int:
    from secretariat.features.grants.service import GrantsService

    return app.service(GrantsService).count_near_deadlines()


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.grants.ui.page import GrantsPage

    return GrantsPage


PAGES.add(
    FEATURE,
    PageSpec(
        key="grants",
        tab=Tab.ACCOUNTS,
        label=N_("Grants"),
        routes=(GrantsRoute,),
        load=_load_page,
        count=_count_near_deadlines,
    ),
    order=60,
)


@PALETTE_COMMANDS.implement(FEATURE, order=45)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Grants"),
            keywords=N_("grants funders payments agreement report"),
            icon="folder",
            route=GrantsRoute(),
        ),
        PaletteCommand(
            title=N_("New grant"),
            keywords=N_("grants funders ask"),
            icon="folder",
            route=NewGrantRoute(),
        ),
    ]
