"""Run the commands of the journal: ``history``, ``undo`` and ``redo``."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.command_context import CommandContext
from secretariat.cli.console import echo, echo_json_rows, echo_table
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date, format_time


def show_history(context: CommandContext, arguments: Namespace) -> None:
    """Print the latest actions of the journal."""
    zone = context.app.zone
    rows = context.app.history(limit=arguments.limit)
    if arguments.json:
        echo_json_rows(rows, "id at actor kind label undone=is_undone")
        return

    lines = []
    for row in rows:
        local_time = row.at.astimezone(zone)
        when = f"{format_short_date(local_time.date())} {format_time(local_time.time())}"
        action = row.sentence
        if row.is_undone:
            action += " (" + _("undone") + ")"
        lines.append((row.id, when, row.actor, action))
    echo_table(("n°", _("Date"), _("Who"), _("Action")), lines)


def undo_last(context: CommandContext, arguments: Namespace) -> None:
    """Undo the last action, or the journal entry whose id is given."""
    echo(_("Undone: {label}", label=context.app.undo(arguments.entry)))


def redo_last(context: CommandContext, _arguments: Namespace) -> None:
    """Redo the last undone action."""
    echo(_("Redone: {label}", label=context.app.redo()))
