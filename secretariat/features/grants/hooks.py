"""Register what the grants feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.association.hookspecs import FINANCIAL_YEAR_CHANGES
from secretariat.features.grants import FEATURE
from secretariat.features.grants.routes import GrantsRoute, NewGrantRoute
from secretariat.hookspecs.database import NOTICES
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.application import Application
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@NOTICES.implement(FEATURE, order=70)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    yield from unit.session.info.get("grant_notices", ())


@FINANCIAL_YEAR_CHANGES.implement(FEATURE)
def _follow_financial_years(unit: WriteUnit) -> None:
    from secretariat.features.grants.awards import follow_financial_years

    follow_financial_years(unit)


def _count_near_deadlines(app: Application) -> int:
    from secretariat.features.grants.rules import NEAR_DAYS
    from secretariat.features.grants.service import GrantsService

    return len(app.service(GrantsService).deadlines(NEAR_DAYS))


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.grants.ui.view import GrantsView

    return GrantsView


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
            keywords=N_("grants funders convention financial account dossier cerfa"),
            icon="folder",
            route=GrantsRoute(),
        ),
        PaletteCommand(
            title=N_("New grant application"),
            keywords=N_("grants funders ask"),
            icon="folder",
            route=NewGrantRoute(),
        ),
    ]
