"""Define the event commands: events list, ics, copy, import."""

from __future__ import annotations

from datetime import date
from typing import Any

from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    add_command_group,
    check_document_path,
    parse_year_argument,
)
from secretariat.cli.console import echo, echo_json_rows, echo_table
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_date, format_time
from secretariat.features.events.cli import participant_import
from secretariat.features.recurrence import cli as event_recurrence


def add_commands(commands: Any) -> None:
    """Register the ``events`` subcommands."""
    events = add_command_group(commands, "events", _("events of a year"))
    list_parser = add_command(events, "list", list_events, _("the events with their counts"), has_json=True)
    list_parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    calendar = add_command(events, "ics", write_calendar, _("write a calendar for other programs"))
    calendar.add_argument("target", metavar="TARGET.ics")
    calendar.add_argument("--year", type=parse_year_argument, metavar="Y")
    event_recurrence.add_copy_command(events)
    participant_import.add_import_command(events)


def _get_year(context: CommandContext, arguments: Any) -> int:
    return int(arguments.year or context.app.today.year)


def list_events(context: CommandContext, arguments: Any) -> None:
    """Print a year's events with their registration and attendance counts."""
    year = _get_year(context, arguments)
    rows = context.app.events.year_rows(year)
    if arguments.json:
        echo_json_rows(
            rows,
            "id title kind kind_name body state starts_at ends_at place capacity"
            " registered=counts.registered present=counts.present",
        )
        return
    echo_table(
        (_("No."), _("Date"), _("Hour"), _("Title"), _("Kind"), _("Registered"), _("Present")),
        [
            (
                row.id,
                format_short_date(row.starts_on),
                format_time(row.starts_at.time()),
                row.title,
                row.kind_name,
                row.counts.registered,
                row.counts.present,
            )
            for row in rows
        ],
    )
    counts = context.app.events.counts(year)
    echo(_("{held} held of {total} in {year}.", held=counts.held, total=counts.total, year=year))


def write_calendar(context: CommandContext, arguments: Any) -> None:
    """Export a year's events as an iCalendar file."""
    target = check_document_path(arguments.target, ending=".ics")
    year = _get_year(context, arguments)
    count = context.app.events.export_calendar(target, date(year, 1, 1), date(year, 12, 31))
    echo(ngettext("{count} event written: {file}", "{count} events written: {file}", count, file=target))
