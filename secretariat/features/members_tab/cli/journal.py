"""Define the command that shows a member's history."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo_json_rows, echo_table
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.members.cli import find_member_id
from secretariat.hookspecs.cli import Subparsers


def add_journal_command(commands: Subparsers) -> None:
    """Register ``notes journal``, which gathers a member's history from several features."""
    notes = add_command_group(commands, "notes", _("manage a member’s notes and files"))
    parser = add_command(
        notes, "journal", show_member_journal, _("show a member’s history, newest first"), has_json=True
    )
    parser.add_argument("member", metavar="NUMBER")


def show_member_journal(context: CommandContext, arguments: Namespace) -> None:
    """Print a member's activity history, newest first."""
    lines = context.app.overview.load_record(find_member_id(context.app, arguments.member)).journal
    if arguments.json:
        echo_json_rows(lines, "on topic title detail text")
    else:
        rows = [(format_short_date(line.on) if line.on else "", line.title, line.detail) for line in lines]
        echo_table((_("Date"), _("Subject"), _("Details")), rows)
