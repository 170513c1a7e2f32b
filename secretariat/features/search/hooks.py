"""Register what the search feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.features.search import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.window import GLOBAL_SEARCH, GlobalSearch, SearchHost, Tab

if TYPE_CHECKING:
    from secretariat.ui.context import UiContext


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.search import cli

    cli.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("search",), _add_commands, Tab.HOME))


@GLOBAL_SEARCH.implement(FEATURE)
def _build_palette(context: UiContext, host: SearchHost) -> GlobalSearch:
    from secretariat.features.search.ui.palette import SearchPalette

    return SearchPalette(context, host)
