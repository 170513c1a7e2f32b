"""Define the ``cards`` command, which prints the membership cards, and find the member that a command names."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_document_path, parse_positive_int, parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application


def add_commands(commands: Subparsers) -> None:
    """Register ``cards``."""
    cards = add_command(commands, "cards", print_cards, _("print the membership cards"))
    cards.add_argument("target", metavar="TARGET.pdf")
    cards.add_argument("--year", type=parse_year_argument, metavar="Y")
    cards.add_argument("--sheet", default="C32011", metavar=_("REFERENCE"))
    first_cell = _("first free cell of the first sheet")
    cards.add_argument("--start", type=parse_positive_int, default=1, metavar="N", help=first_cell)
    sides_help = _("for cards with a back: both sides, or only one for sheets turned by hand")
    cards.add_argument("--sides", choices=("both", "fronts", "backs"), default="both", help=sides_help)


def print_cards(context: CommandContext, arguments: Namespace) -> None:
    """Write a season's membership cards as a PDF."""
    from secretariat.features.members.card_content import CardSides

    target = check_document_path(arguments.target, ending=".pdf")
    cards = context.app.cards
    printed = cards.print_cards(
        cards.draft(year=arguments.year),
        target,
        sheet=arguments.sheet,
        start_cell=arguments.start,
        sides=CardSides(arguments.sides),
        progress=ConsoleProgress(),
    )
    echo(
        _(
            "{cards}, {pages}: {file}",
            cards=ngettext("{count} card", "{count} cards", printed.cards),
            pages=ngettext("{count} page", "{count} pages", printed.pages),
            file=target,
        )
    )


def find_member_id(app: Application, number: str) -> int:
    """Return the party id of the member with this number. Raises ``NotFoundError`` if there is none."""
    return find_member_ids(app, [number])[0]


def find_member_ids(app: Application, numbers: Sequence[str]) -> list[int]:
    """Return the party ids of the members with these numbers. Raises ``NotFoundError`` for an unknown one."""
    if not numbers:
        return []
    party_ids = {row.number: row.party_id for row in reversed(app.members.current_memberships())}
    for number in numbers:
        if number not in party_ids:
            raise NotFoundError(
                N_("No member has the number “{number}”. Run “members list” to see the numbers."), number=number
            )
    return [party_ids[number] for number in numbers]
