"""Define the ``meetings`` subcommands, which show meetings and their deadlines and record a convocation."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date_and_time, format_long_date, format_short_date, format_time
from secretariat.features.meetings.cli.documents import add_document_commands
from secretariat.features.meetings.cli.roll import format_exclusion_reasons, serialize_roll_entry
from secretariat.features.meetings.minutes.commands import RecordExternalConvocation
from secretariat.features.meetings.planning.rows import MeetingPlan
from secretariat.features.meetings.planning.text import (
    format_deadline_name,
    format_deadline_rule,
    format_deadline_status,
    format_late_warning,
)
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS, VERBAL_CONVOCATION
from secretariat.features.members.rules.members import Channel
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the ``meetings`` subcommands and the commands that print meeting documents."""
    meetings = add_command_group(commands, "meetings", _("manage meetings"))
    add_command(meetings, "list", list_meetings, _("list upcoming meetings, then past ones"), has_json=True)
    show_parser = add_command(
        meetings, "show", show_meeting, _("show a meeting, its agenda and its electoral roll"), has_json=True
    )
    show_parser.add_argument("reference", metavar="REF")

    convened = add_command(meetings, "convened", record_convocation, _("record a convocation sent outside the program"))
    convened.add_argument("reference", metavar="REF")
    convened.add_argument("--on", required=True, metavar=_("DATE"))
    convened.add_argument("--way", required=True, choices=list(CONVOCATION_WAYS))

    planning_help = _("list the deadlines of upcoming meetings")
    planning = add_command(meetings, "planning", show_planning, planning_help, has_json=True)
    planning.add_argument("reference", metavar="REF", nargs="?", default="")
    calendar = add_command(
        meetings, "ics", export_meeting_calendar, _("export a meeting and its deadlines to a calendar file")
    )
    calendar.add_argument("reference", metavar="REF")
    calendar.add_argument("target", metavar="TARGET.ics")

    add_document_commands(commands)


def list_meetings(context: CommandContext, arguments: Namespace) -> None:
    """Print the upcoming meetings, then the past ones."""
    rows = context.app.meetings.meetings()
    zone = context.app.zone
    if arguments.json:
        echo_json(
            [
                {
                    "reference": row.reference,
                    "kind": str(row.kind),
                    "title": row.title,
                    "starts_at": _compute_start_time(row, zone),
                    "status": str(row.state),
                    "minutes_status": str(row.minutes_state),
                }
                for row in rows
            ]
        )
        return

    echo_table(
        (_("Reference"), _("Date"), _("Time"), _("Title"), _("State"), _("Minutes")),
        [
            (
                row.reference,
                format_short_date(row.held_on),
                format_time(row.starts),
                row.title,
                _(row.state.label),
                _(row.minutes_state.label),
            )
            for row in rows
        ],
    )


def _compute_start_time(meeting: MeetingRow | MeetingDetail, zone: ZoneInfo) -> datetime | date:
    """Return the start of a meeting, or only its day if the hour is unknown."""
    return meeting.held_on if meeting.starts is None else datetime.combine(meeting.held_on, meeting.starts, zone)


def show_meeting(context: CommandContext, arguments: Namespace) -> None:
    """Print a meeting with its agenda and electoral roll."""
    meeting_id = context.app.meetings.find(arguments.reference)
    detail, roll = context.app.meetings.detail_and_roll(meeting_id)
    voters = [entry for entry in roll.entries if entry.may_vote]

    if arguments.json:
        echo_json(
            {
                "reference": detail.reference,
                "kind": str(detail.kind),
                "title": detail.title,
                "starts_at": _compute_start_time(detail, context.app.zone),
                "status": str(detail.state),
                "minutes_status": str(detail.minutes_state),
                "place": detail.place,
                "latest_sending_on": detail.sending.last_on,
                "agenda": [item.title for item in detail.agenda],
                "roll": {
                    "reference_on": roll.reference_on,
                    "frozen_at": roll.frozen_at,
                    "voters": len(voters),
                    "quorum": roll.quorum.threshold,
                    "lines": [serialize_roll_entry(entry) for entry in roll.entries],
                },
            }
        )
        return

    echo(f"{detail.title} ({detail.reference})")
    echo(f"{format_date_and_time(detail.held_on, detail.starts)}, {detail.place}")
    echo(_("Latest sending date: {date}", date=format_long_date(detail.sending.last_on)))

    for item in detail.agenda:
        echo(f"{item.position:>3}. {item.title}")

    echo(ngettext("{count} voter on the roll", "{count} voters on the roll", len(voters)))
    for entry in roll.entries:
        if not entry.may_vote:
            echo(f"  {entry.number}  {entry.name}: {format_exclusion_reasons(entry)}")


def record_convocation(context: CommandContext, arguments: Namespace) -> None:
    """Record or correct the day and way of a convocation made outside the program."""
    app = context.app
    app.minutes.record_external_convocation(
        RecordExternalConvocation(
            meeting_id=app.meetings.find(arguments.reference),
            sent_on=parse_date(arguments.on, DateTense.PAST, app.today),
            channel=None if arguments.way == VERBAL_CONVOCATION else Channel(arguments.way),
        )
    )
    echo(_("Convocation recorded"))


def show_planning(context: CommandContext, arguments: Namespace) -> None:
    """Print the preparation deadlines of one meeting, or of all upcoming meetings."""
    planning = context.app.planning
    if arguments.reference:
        plans: Sequence[MeetingPlan] = [planning.plan(context.app.meetings.find(arguments.reference))]
    else:
        plans = planning.plans()

    if arguments.json:
        echo_json([_serialize_plan(plan) for plan in plans])
        return

    for plan in plans:
        echo(f"{plan.title} ({plan.reference})")
        for deadline in plan.deadlines:
            summary = f"{format_deadline_name(deadline)}, {format_deadline_status(deadline)}"
            if explanation := format_deadline_rule(deadline, plan.held_on):
                summary += f" ({explanation})"
            echo(f"  {format_short_date(deadline.on)}  {summary}")
            if warning := format_late_warning(deadline):
                echo(f"              {warning}")

    if not plans:
        echo(_("There are no upcoming meetings."))


def _serialize_plan(plan: MeetingPlan) -> dict[str, Any]:
    deadlines = [
        {
            "step": str(deadline.step),
            "on": deadline.on,
            "standing": str(deadline.status),
            "days_left": deadline.days_left,
            "article": deadline.article,
            "advisory": deadline.is_advisory,
        }
        for deadline in plan.deadlines
    ]
    return {"reference": plan.reference, "title": plan.title, "held_on": plan.held_on, "deadlines": deadlines}


def export_meeting_calendar(context: CommandContext, arguments: Namespace) -> None:
    """Export a meeting and its deadlines as an iCalendar file."""
    target = check_document_path(arguments.target, ending=".ics")
    count = context.app.planning.export_calendar(target, [context.app.meetings.find(arguments.reference)])
    echo(ngettext("{count} event written: {file}", "{count} events written: {file}", count, file=target))
