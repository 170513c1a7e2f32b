"""Register what the reports feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import YearReportRoute
from secretariat.features.annual_report import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.annual_report import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("report",), _add_commands, Tab.MEETINGS))


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.annual_report.ui.page import ReportPage

    return ReportPage


PAGES.add(
    FEATURE,
    PageSpec(key="report", tab=Tab.MEETINGS, label=N_("Activity report"), routes=(YearReportRoute,), load=_load_page),
    order=50,
)


@PALETTE_COMMANDS.implement(FEATURE, order=85)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Annual activity report"),
            keywords=N_("activity report yearly figures statistics indicators jobs"),
            icon="table",
            route=YearReportRoute(),
        ),
    ]
