"""Define the ``extract`` command, which prints a certified extract of the minutes."""

from __future__ import annotations

import argparse

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo
from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.cli.arguments import parse_resolution_numbers
from secretariat.hookspecs.cli import Subparsers


def add_extract_command(commands: Subparsers) -> None:
    """Register the ``extract`` command."""
    extract = add_command(commands, "extract", print_extract, _("print a certified extract of resolutions"))
    extract.add_argument("reference", metavar="REF")
    extract.add_argument("--resolutions", default=(), type=parse_resolution_numbers, metavar="1,3")
    extract.add_argument("--elections", action="store_true", help=_("include the elections of the meeting"))
    extract.add_argument("target", metavar="TARGET.pdf")


def print_extract(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Write a certified extract of a meeting's resolutions as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    meeting_id = context.app.meetings.find(arguments.reference)
    pages = context.app.minute_book.print_extract(
        meeting_id, arguments.resolutions, target, with_elections=arguments.elections, progress=ConsoleProgress()
    )
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))
