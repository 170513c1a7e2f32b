"""Define the event commands: events list, ics, copy, import."""

from __future__ import annotations

from datetime import date
from typing import Any

from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    add_command_group,
    check_document_path,
    parse_positive_int,
    parse_year_argument,
)
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing_and_holidays import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date, format_time
from secretariat.features.events.cli import participant_import
from secretariat.features.events.commands import DuplicateEvents
from secretariat.features.events.rules import repetition
from secretariat.features.events.rules.repetition import Frequency


def add_commands(commands: Any) -> None:
    """Register the ``events`` subcommands."""
    events = add_command_group(commands, "events", _("events of a year"))
    list_parser = add_command(events, "list", list_events, _("the events with their counts"), has_json=True)
    list_parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    calendar = add_command(events, "ics", write_calendar, _("write a calendar for other programs"))
    calendar.add_argument("target", metavar="TARGET.ics")
    calendar.add_argument("--year", type=parse_year_argument, metavar="Y")
    _add_copy_command(events)
    participant_import.add_import_command(events)


def _add_copy_command(events: Any) -> None:
    copy = add_command(events, "copy", copy_events, _("duplicate or repeat events"), has_json=True)
    copy.add_argument(
        "events", nargs="+", type=parse_positive_int, metavar="NUMBER", help=_("as “events list” gives it")
    )
    when = copy.add_mutually_exclusive_group(required=True)
    when.add_argument("--on", metavar="DATE", help=_("the date of the first copy"))
    when.add_argument("--next-season", action="store_true", help=_("a year later, on the same weekday"))
    for option, frequency, help_text in (
        ("--weekly", Frequency.WEEKLY, _("every week")),
        ("--fortnightly", Frequency.FORTNIGHTLY, _("every two weeks")),
        ("--monthly", Frequency.MONTHLY_WEEKDAY, _("every month, on the same weekday")),
        ("--monthly-date", Frequency.MONTHLY_DATE, _("every month, on the same date")),
    ):
        when.add_argument(option, dest="frequency", action="store_const", const=frequency, help=help_text)
    copy.add_argument("--until", metavar="DATE", help=_("the date on which the repetition ends"))
    copy.add_argument("--title", default="", metavar="TEXT")
    copy.add_argument("--dry-run", action="store_true", help=_("say what would be made, and make nothing"))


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


def copy_events(context: CommandContext, arguments: Any) -> None:
    """Copy events to new dates and print the copies; ``--dry-run`` only prints."""
    app, defaults = context.app, context.app.events.defaults()
    rows = [app.events.detail(event_id).row for event_id in dict.fromkeys(arguments.events)]
    on, until = (
        parse_date(text, DateTense.COMING, defaults.today) if text else None for text in (arguments.on, arguments.until)
    )
    if bool(until) != bool(arguments.frequency):
        raise UserError(N_("To repeat an event, give both a frequency such as --weekly and --until."))
    if arguments.frequency:
        copies = [
            (row, day)
            for row in rows
            for day in repetition.list_series_dates(row.starts_on, arguments.frequency, until)[1:]
        ]
    elif on:
        copies = [*zip(rows, repetition.move_to_date([row.starts_on for row in rows], on), strict=True)]
    else:
        copies = [*zip(rows, repetition.move_to_next_season([(row.title, row.starts_on) for row in rows]), strict=True)]
    lines = [(day, row.starts_at.time(), arguments.title or row.title) for row, day in copies]
    if not arguments.dry_run:
        command = DuplicateEvents(copies=tuple((row.id, day) for row, day in copies), title=arguments.title)
        created = (app.events.detail(event_id).row for event_id in app.events.duplicate_events(command))
        lines = [(row.starts_on, row.starts_at.time(), row.title) for row in created]
    if arguments.json:
        echo_json(
            [
                {"date": day, "hour": hour, "title": title, "is_made": not arguments.dry_run}
                for day, hour, title in lines
            ]
        )
        return
    echo_table(
        (_("Date"), _("Hour"), _("Title")),
        [(format_short_date(day), format_time(hour), title) for day, hour, title in lines],
    )
    if warning := repetition.format_holiday_warning((line[0] for line in lines), defaults.territory, defaults.postcode):
        echo(warning)
    if arguments.dry_run:
        echo(ngettext("{count} event would be created.", "{count} events would be created.", len(lines)))
    else:
        echo(ngettext("{count} event created. Nobody is told.", "{count} events created. Nobody is told.", len(lines)))
