"""Commands on events: events list, ics, copy, import."""

from __future__ import annotations

from datetime import date
from typing import Any

from secretariat.base.formats import short_date, time_text
from secretariat.base.i18n import _, ngettext
from secretariat.cli import seasons, tickets
from secretariat.cli.console import say, say_rows, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, group


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    events = group(commands, "events", _("events of a year"))
    listing = command(events, "list", list_events, _("the events with their counts"), has_json=True)
    listing.add_argument("--year", type=calendar_year, metavar="Y")
    calendar = command(events, "ics", write_calendar, _("write a calendar for other programs"))
    calendar.add_argument("target", metavar="TARGET.ics")
    calendar.add_argument("--year", type=calendar_year, metavar="Y")
    seasons.add_command(events)
    tickets.add_command(events)


def _year(context: CommandContext, arguments: Any) -> int:
    return int(arguments.year or context.app.today.year)


def list_events(context: CommandContext, arguments: Any) -> None:
    """``events list``."""
    year = _year(context, arguments)
    rows = context.app.events.year_rows(year)
    if arguments.json:
        say_rows(
            rows,
            "id title kind kind_name body state starts_at ends_at place capacity"
            " registered=counts.registered present=counts.present",
        )
        return
    say_table(
        (_("No."), _("Date"), _("Hour"), _("Title"), _("Kind"), _("Registered"), _("Present")),
        [
            (
                row.id,
                short_date(row.starts_on),
                time_text(row.starts_at.time()),
                row.title,
                row.kind_name,
                row.counts.registered,
                row.counts.present,
            )
            for row in rows
        ],
    )
    counts = context.app.events.counts(year)
    say(_("{held} held of {total} in {year}.", held=counts.held, total=counts.total, year=year))


def write_calendar(context: CommandContext, arguments: Any) -> None:
    """``events ics``."""
    target = document(arguments.target, ending=".ics")
    year = _year(context, arguments)
    count = context.app.events.export_calendar(target, date(year, 1, 1), date(year, 12, 31))
    say(ngettext("{count} event written: {file}", "{count} events written: {file}", count, file=target))
