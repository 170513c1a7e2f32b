"""Define the commands events (list, ics, copy, import), badges and certificates."""

from __future__ import annotations

import argparse
from dataclasses import replace
from datetime import date, time
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from secretariat.cli.column_option import add_map_hint, add_map_option, parse_map_option
from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    add_command_group,
    check_document_path,
    parse_positive_int,
    parse_year_argument,
)
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_money, format_short_date, format_time
from secretariat.features.events.commands.events import DuplicateEvents
from secretariat.features.events.rules import repetition
from secretariat.features.events.rules.repetition import Frequency
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.events.commands.tickets import ParticipantFile
    from secretariat.features.events.rows.events import EventRow
    from secretariat.features.events.rules.participant_import.plan_types import (
        ParticipantImportPlan,
        ParticipantImportStep,
    )


class _CopyLine(NamedTuple):
    """Describe one copy of an event, as ``events copy`` prints it."""

    day: date
    hour: time
    title: str


def _add_import_command(events: Subparsers) -> None:
    """Register ``import`` under ``events``."""
    parser = add_command(
        events, "import", import_participants, _("register the people listed in a file or a text"), has_json=True
    )
    parser.add_argument(
        "event", type=parse_positive_int, metavar="NUMBER", help=_("the event’s number in “events list”")
    )

    source = parser.add_mutually_exclusive_group(required=True)
    source_help = _("a file from HelloAsso, Eventbrite, a form or a spreadsheet")
    source.add_argument("source", nargs="?", metavar="FILE", help=source_help)
    source.add_argument("--text", help=_("a list of names and e-mail addresses"))

    parser.add_argument("--dry-run", action="store_true", help=_("show the result without saving anything"))
    answer_help = _("what an unknown value means, as in “Maybe=declined”; may be repeated")
    parser.add_argument("--value", action="append", default=[], metavar="N:VALUE=…", help=answer_help)
    add_map_option(
        parser, "name, last_name, first_name, organisation, email, attends, status, quantity, companions, paid"
    )


def import_participants(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Register an event's participants from a file or text.

    Lines that need a choice by the user are reported and skipped.

    Raises ``UserError`` if the list holds no name.
    """
    from secretariat.features.events.commands.tickets import ImportParticipants
    from secretariat.features.events.letter_templates import format_import_warnings
    from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
    from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
    from secretariat.importing.values import parse_value_answers

    tickets = context.app.tickets
    file = None
    if arguments.source:
        file = _apply_columns(tickets.read_participant_file(Path(arguments.source)), arguments.mapping)
    request = ImportParticipants(event_id=arguments.event, file=file, text=arguments.text or "")

    preview = tickets.preview_import(request)
    if preview.context.questions:
        request = replace(request, values=parse_value_answers(preview.context.questions, arguments.value))
        preview = tickets.preview_import(request)
    if not preview.context.lines:
        raise UserError(N_("No name was found in this list. Write one name per line."))
    if warnings := format_import_warnings(preview):
        echo_error(warnings)

    if arguments.dry_run:
        plan = plan_participant_import(preview.context, ParticipantImportAnswers())
        promoted_names = []
    else:
        result = tickets.import_participants(request)
        plan = result.plan
        promoted_names = [participant.name for participant in result.promoted]

    if arguments.json:
        lines = [_serialize_step(step) for step in plan.steps]
        echo_json({"lines": lines, "promoted": promoted_names, "is_dry_run": arguments.dry_run})
    else:
        _print_import_steps(context, plan, preview.currency)
        _print_import_summary(plan, promoted_names, is_dry_run=arguments.dry_run)


def _print_import_steps(context: CommandContext, plan: ParticipantImportPlan, currency: str) -> None:
    from secretariat.features.events.rules.participant_import import planned_action_labels

    headers = (
        _("Person"),
        _("Organisation") if context.app.member_kind.has_organisations else "",
        _("Recognised by"),
        _("Price"),
        _("What will be done"),
    )

    rows = []
    for step in plan.steps:
        action = planned_action_labels.format_step_action(step, currency)
        if step.is_ticked != step.can_tick:
            hint = _("to be ticked in the window")
            action += f" ({hint})"
        firm = planned_action_labels.format_step_firm(step)
        reason = planned_action_labels.format_match_reason(step)
        rows.append((step.name, firm, reason, _format_step_price(step, currency), action))
    echo_table(headers, rows)


def _format_step_price(step: ParticipantImportStep, currency: str) -> str:
    if step.registration and step.registration.price:
        return format_money(step.registration.price, currency)
    return ""


def _print_import_summary(plan: ParticipantImportPlan, promoted_names: list[str], *, is_dry_run: bool) -> None:
    from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAction

    if since := plan.unchanged_since:
        echo(_("Nothing new since {day}", day=format_date(since)))
    elif not is_dry_run:
        echo(ngettext("{count} line recorded.", "{count} lines recorded.", len(plan.ticked)))

    if count := plan.count(ParticipantImportAction.CHOOSE):
        echo(
            ngettext(
                "{count} line that needs a choice is not imported.",
                "{count} lines that need a choice are not imported.",
                count,
            )
        )

    if promoted_names:
        names = ", ".join(promoted_names)
        echo(ngettext("The place goes to {names}", "The places go to {names}", len(promoted_names), names=names))


def _apply_columns(file: ParticipantFile, options: list[str]) -> ParticipantFile:
    """Apply the ``--map`` options. Raises ``UserError`` if a column is missing or still in doubt."""
    from secretariat.features.events.rules.participant_import.columns import IDENTIFYING_COLUMNS
    from secretariat.features.events.rules.participant_import.fields import PARTICIPANT_FIELDS, ParticipantColumn
    from secretariat.importing.fields import ColumnMatch
    from secretariat.importing.proposal import ColumnProposal, UnclearColumnsError

    matches = [ColumnMatch(role.value, is_sure=index not in file.doubtful) for index, role in enumerate(file.roles)]
    proposal = ColumnProposal(file.table.headers, (), PARTICIPANT_FIELDS, matches).point_at(parse_map_option(options))
    try:
        roles = tuple(map(ParticipantColumn, proposal.require(sure=file.roles)))
    except UnclearColumnsError as error:
        raise add_map_hint(error) from None

    if IDENTIFYING_COLUMNS.isdisjoint(roles) or not (file.has_known_headers or options):
        message = N_("“{file}” has no column of names. Rename a column “Name” or “E-mail”.")
        raise add_map_hint(UserError(message, file=file.name))
    return replace(file, roles=roles)


def _serialize_step(step: ParticipantImportStep) -> dict[str, Any]:
    person = step.participant
    registration = step.registration
    return {
        "line": step.line.number or None,
        "name": step.name,
        "person_id": person.person_id if person else None,
        "organisation": person.organisation_name if person else step.line.organisation,
        "recognised_by": step.reason,
        "answer": step.line.status,
        "deed": step.action,
        "is_done": step.is_ticked,
        "price": registration.price if registration else None,
        "paid": registration.paid if registration else None,
    }


def _add_document_commands(commands: Subparsers) -> None:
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


def add_commands(commands: Subparsers) -> None:
    """Register ``events`` and its subcommands, ``badges`` and ``certificates``."""
    events = add_command_group(commands, "events", _("events of a year"))
    list_parser = add_command(
        events, "list", list_events, _("list the events with their registrations and attendance"), has_json=True
    )
    list_parser.add_argument("--year", type=parse_year_argument, metavar="Y")

    calendar = add_command(events, "ics", export_event_calendar, _("export the calendar for other programs"))
    calendar.add_argument("target", metavar="TARGET.ics")
    calendar.add_argument("--year", type=parse_year_argument, metavar="Y")

    _add_copy_command(events)
    _add_import_command(events)
    _add_document_commands(commands)


def _add_copy_command(events: Subparsers) -> None:
    copy = add_command(events, "copy", copy_events, _("duplicate or repeat events"), has_json=True)
    copy.add_argument(
        "events", nargs="+", type=parse_positive_int, metavar="NUMBER", help=_("the number shown by “events list”")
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
    copy.add_argument("--dry-run", action="store_true", help=_("show the result without saving anything"))


def _get_season_year(context: CommandContext, arguments: argparse.Namespace) -> int:
    """Return the starting year of the season that ``--year`` names, by default of the current one."""
    return int(arguments.year or context.app.association.period().year)


def list_events(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Print a season's events with their registration and attendance counts."""
    year = _get_season_year(context, arguments)
    rows = context.app.events.year_rows(year)

    if arguments.json:
        echo_json_rows(
            rows,
            "id title kind kind_name body state starts_at ends_at place capacity"
            " registered=counts.registered present=counts.present",
        )
        return

    echo_table(
        (_("No."), _("Date"), _("Time"), _("Title"), _("Kind"), _("Registered"), _("Present")),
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
    echo(
        ngettext(
            "{count} held of {total} in {year}",
            "{count} held of {total} in {year}",
            counts.held,
            total=counts.total,
            year=counts.label,
        )
        + "."
    )


def export_event_calendar(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Export a season's events as an iCalendar file."""
    target = check_document_path(arguments.target, ending=".ics")
    period = context.app.association.period(date(_get_season_year(context, arguments), 12, 31))
    count = context.app.events.export_calendar(target, period.starts_on, period.ends_on)
    echo(ngettext("{count} event written: {file}", "{count} events written: {file}", count, file=target))


def copy_events(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Copy events to new dates and print the copies; ``--dry-run`` only prints.

    Raises ``UserError`` if a frequency is given without ``--until``, or the reverse.
    """
    events = context.app.events
    defaults = events.defaults()
    rows = [events.detail(event_id).row for event_id in dict.fromkeys(arguments.events)]
    copies = _plan_copies(rows, arguments, defaults.today)

    if arguments.dry_run:
        lines = [_CopyLine(day, row.starts_at.time(), arguments.title or row.title) for row, day in copies]
    else:
        command = DuplicateEvents(copies=tuple((row.id, day) for row, day in copies), title=arguments.title)
        created = [events.detail(event_id).row for event_id in events.duplicate_events(command)]
        lines = [_CopyLine(row.starts_on, row.starts_at.time(), row.title) for row in created]

    if arguments.json:
        is_made = not arguments.dry_run
        echo_json([{"date": line.day, "hour": line.hour, "title": line.title, "is_made": is_made} for line in lines])
        return

    echo_table(
        (_("Date"), _("Time"), _("Title")),
        [(format_short_date(line.day), format_time(line.hour), line.title) for line in lines],
    )
    days = [line.day for line in lines]
    if warning := repetition.format_holiday_warning(days, defaults.territory, defaults.postcode):
        echo(warning)

    if arguments.dry_run:
        echo(ngettext("{count} event would be created.", "{count} events would be created.", len(lines)))
    else:
        echo(
            ngettext(
                "{count} event created. Nobody was notified.",
                "{count} events created. Nobody was notified.",
                len(lines),
            )
        )


def _plan_copies(rows: list[EventRow], arguments: argparse.Namespace, today: date) -> list[tuple[EventRow, date]]:
    """Return (event, date of the copy) for each copy that the options ask for."""
    first_on = parse_date(arguments.on, DateTense.COMING, today) if arguments.on else None
    until = parse_date(arguments.until, DateTense.COMING, today) if arguments.until else None
    if bool(until) != bool(arguments.frequency):
        raise UserError(N_("To repeat an event, give both a frequency such as --weekly and --until."))

    if arguments.frequency:
        copies = []
        for row in rows:
            # The first date of a series is the event's own.
            later_days = repetition.list_series_dates(row.starts_on, arguments.frequency, until)[1:]
            copies += [(row, day) for day in later_days]
        return copies

    if first_on:
        days = repetition.move_to_date([row.starts_on for row in rows], first_on)
    else:
        days = repetition.move_to_next_season([(row.title, row.starts_on) for row in rows])
    return list(zip(rows, days, strict=True))
