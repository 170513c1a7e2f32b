"""Define the ``badges`` and ``certificates`` commands."""

from __future__ import annotations

import argparse

from secretariat.cli.arguments import check_document_path, parse_positive_int
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_json
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the ``badges`` and ``certificates`` commands."""
    badges = add_command(commands, "badges", print_badges, _("print the badges of an event"), has_json=True)
    help_text = _("print the certificates of completion of a training")
    certificates = add_command(commands, "certificates", print_certificates, help_text, has_json=True)
    for parser in (badges, certificates):
        parser.add_argument("event", type=parse_positive_int, metavar="N", help=_("its number in “events list”"))
        parser.add_argument("target", metavar="TARGET.pdf")

    badges.add_argument("--sheet", metavar=_("REFERENCE"))
    first_cell = _("first free cell of the first sheet")
    badges.add_argument("--start", type=parse_positive_int, default=1, metavar="N", help=first_cell)
    badges.add_argument("--blank", type=_parse_blank_count, default=0, metavar="N", help=_("blank badges to add"))


def _parse_blank_count(text: str) -> int:
    if not (text.isascii() and text.isdigit() and len(text) <= 2):
        raise argparse.ArgumentTypeError(_("a number from 0 to 99 is expected"))
    return int(text)


def print_badges(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Write an event's badges as a PDF. Raises ``UserError`` if there are none."""
    from secretariat.features.events.documents.badges import DEFAULT_BADGE_SHEET, write_badges

    target = check_document_path(arguments.target, ending=".pdf")
    badge_set = context.app.attendance.build_badges(arguments.event, blank=arguments.blank)
    count = len(badge_set.badges)
    if not count:
        raise UserError(
            N_("Nobody is registered for “{title}”, so there are no badges to print."), title=badge_set.title
        )

    pages = write_badges(
        target,
        badge_set,
        sheet=arguments.sheet or DEFAULT_BADGE_SHEET,
        start_cell=arguments.start,
        progress=ConsoleProgress(),
    )

    if arguments.json:
        echo_json({"file": target, "badges": count, "pages": pages})
        return
    badges = ngettext("{count} badge", "{count} badges", count)
    pages_text = ngettext("{count} page", "{count} pages", pages)
    echo(_("{cards}, {pages}: {file}", cards=badges, pages=pages_text, file=target))


def print_certificates(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Write a training's certificates of completion as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    count = context.app.attendance.write_certificates(arguments.event, target, progress=ConsoleProgress())
    if arguments.json:
        echo_json({"file": target, "certificates": count})
    else:
        echo(
            ngettext("{count} certificate written: {file}", "{count} certificates written: {file}", count, file=target)
        )
