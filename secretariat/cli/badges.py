"""Commands on the papers of an event: badges, certificates."""

from __future__ import annotations

import argparse
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import ConsoleProgress, say, say_json
from secretariat.cli.context import CommandContext, command, document, whole_number


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    badges = command(commands, "badges", print_badges, _("print the badges of an event"), has_json=True)
    told = _("print the certificates of completion of a training")
    for parser in (badges, command(commands, "certificates", print_certificates, told, has_json=True)):
        parser.add_argument("event", type=whole_number, metavar="N", help=_("the number that “events list” gives it"))
        parser.add_argument("target", metavar="TARGET.pdf")
    badges.add_argument("--sheet", metavar=_("REFERENCE"))
    first_cell = _("first free cell of the first sheet")
    badges.add_argument("--start", type=whole_number, default=1, metavar="N", help=first_cell)
    badges.add_argument("--blank", type=_few, default=0, metavar="N", help=_("blank badges to add"))


def _few(text: str) -> int:
    if not (text.isascii() and text.isdigit() and len(text) <= 2):
        raise argparse.ArgumentTypeError(_("a number from 0 to 99 is expected"))
    return int(text)


def print_badges(context: CommandContext, arguments: Any) -> None:
    """``badges``."""
    from secretariat.documents.badges import USUAL_SHEET, write_badges

    target = document(arguments.target, ending=".pdf")
    found = context.app.attendance.badges(arguments.event, blank=arguments.blank)
    count = len(found.badges)
    if not count:
        raise Refusal(N_("Nobody has a place at “{title}”: there is no badge to print."), title=found.title)
    pages = write_badges(
        target, found, sheet=arguments.sheet or USUAL_SHEET, start_cell=arguments.start, progress=ConsoleProgress()
    )
    if arguments.json:
        say_json({"file": target, "badges": count, "pages": pages})
        return
    badges = ngettext("{count} badge", "{count} badges", count)
    sheets = ngettext("{count} page", "{count} pages", pages)
    say(_("{cards}, {pages}: {file}", cards=badges, pages=sheets, file=target))


def print_certificates(context: CommandContext, arguments: Any) -> None:
    """``certificates``."""
    target = document(arguments.target, ending=".pdf")
    count = context.app.attendance.write_certificates(arguments.event, target, progress=ConsoleProgress())
    if arguments.json:
        say_json({"file": target, "certificates": count})
    else:
        say(ngettext("{count} certificate written: {file}", "{count} certificates written: {file}", count, file=target))
