"""Commands on meetings: list, show, planning, ics, sent; convocations, attendance-sheet, minutes."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.base.errors import Refusal
from secretariat.base.formats import date_and_time, long_date, short_date, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_table
from secretariat.cli.context import CommandContext, command, document, group
from secretariat.meetings.preparing.phrases import how_text, late_sentence, standing_text, step_text
from secretariat.meetings.rules import RollEntry


class MinutesBegun(Refusal):
    """There is a text already that a draft would replace."""


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    meetings = group(commands, "meetings", _("meetings"))
    command(meetings, "list", list_meetings, _("meetings to come, then past ones"), has_json=True)
    showing = command(meetings, "show", show_meeting, _("one meeting, its agenda and its roll"), has_json=True)
    showing.add_argument("reference", metavar="REF")

    to_do = _("what must be done by when before the meetings to come")
    planning = command(meetings, "planning", show_planning, to_do, has_json=True)
    planning.add_argument("reference", metavar="REF", nargs="?", default="")
    calendar = command(meetings, "ics", write_calendar, _("write a meeting and its deadlines for a calendar"))
    calendar.add_argument("reference", metavar="REF")
    calendar.add_argument("target", metavar="TARGET.ics")

    convocations = command(commands, "convocations", print_convocations, _("print the convocations of a meeting"))
    convocations.add_argument("--preview", action="store_true", help=_("print without recording them as issued"))
    sheet = command(commands, "attendance-sheet", print_attendance_sheet, _("print the attendance sheet of a meeting"))
    minutes = command(commands, "minutes", print_minutes, _("print the minutes of a meeting"))
    minutes.add_argument("--draft", action="store_true", help=_("write them first from what was recorded"))
    for paper in (convocations, sheet, minutes):
        paper.add_argument("reference", metavar="REF")
        paper.add_argument("target", metavar="TARGET.pdf")


def list_meetings(context: CommandContext, arguments: Any) -> None:
    """``meetings list``."""
    rows = context.app.meetings.meetings()
    zone = context.app.zone
    if arguments.json:
        say_json(
            [
                {
                    "reference": row.reference,
                    "kind": str(row.kind),
                    "title": row.title,
                    "starts_at": _instant(row, zone),
                    "status": str(row.state),
                    "minutes_status": str(row.minutes_state),
                }
                for row in rows
            ]
        )
        return
    say_table(
        (_("Reference"), _("Date"), _("Hour"), _("Title"), _("State"), _("Minutes")),
        [
            (
                row.reference,
                short_date(row.held_on),
                time_text(row.starts),
                row.title,
                _(row.state.label),
                _(row.minutes_state.label),
            )
            for row in rows
        ],
    )


def _instant(row: Any, zone: ZoneInfo) -> datetime:
    return datetime.combine(row.held_on, row.starts, zone)


def told_elector(entry: RollEntry) -> dict[str, Any]:
    """A line of the roll as JSON has it."""
    return {
        "number": entry.number,
        "name": entry.name,
        "may_vote": entry.may_vote,
        "votes": entry.votes,
        "reasons": [_(message, **values) for message, values in entry.reasons],
    }


def show_meeting(context: CommandContext, arguments: Any) -> None:
    """``meetings show``."""
    meeting_id = context.app.meetings.find(arguments.reference)
    sheet, roll = context.app.meetings.sheet_and_roll(meeting_id)
    voters = [entry for entry in roll.entries if entry.may_vote]
    if arguments.json:
        say_json(
            {
                "reference": sheet.reference,
                "kind": str(sheet.kind),
                "title": sheet.title,
                "starts_at": _instant(sheet, context.app.zone),
                "status": str(sheet.state),
                "minutes_status": str(sheet.minutes_state),
                "place": sheet.place,
                "latest_sending_on": sheet.sending.last_on,
                "agenda": [item.title for item in sheet.agenda],
                "roll": {
                    "reference_on": roll.reference_on,
                    "frozen_at": roll.frozen_at,
                    "voters": len(voters),
                    "quorum": roll.quorum.threshold,
                    "lines": [told_elector(entry) for entry in roll.entries],
                },
            }
        )
        return
    say(f"{sheet.title} ({sheet.reference})")
    say(f"{date_and_time(sheet.held_on, sheet.starts)}, {sheet.place}")
    say(_("Latest sending date: {date}", date=long_date(sheet.sending.last_on)))
    for item in sheet.agenda:
        say(f"{item.position:>3}. {item.title}")
    say(ngettext("{count} voter on the roll", "{count} voters on the roll", len(voters)))
    for entry in roll.entries:
        if not entry.may_vote:
            reasons = ", ".join(_(message, **values) for message, values in entry.reasons)
            say(f"  {entry.number}  {entry.name}: {reasons}")


def print_convocations(context: CommandContext, arguments: Any) -> None:
    """``convocations``."""
    target = document(arguments.target, ending=".pdf")
    printed = context.app.print_convocations(
        arguments.reference, target, record=not arguments.preview, progress=ConsoleProgress()
    )
    say(ngettext("{count} convocation: {file}", "{count} convocations: {file}", printed.count, file=target))
    for name, reason in printed.left_out:
        complain(_("Not printed: {name} ({reason})", name=name, reason=reason))


def print_attendance_sheet(context: CommandContext, arguments: Any) -> None:
    """``attendance-sheet``."""
    target = document(arguments.target, ending=".pdf")
    pages = context.app.print_attendance_sheet(arguments.reference, target, progress=ConsoleProgress())
    say(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def print_minutes(context: CommandContext, arguments: Any) -> None:
    """``minutes``."""
    target = document(arguments.target, ending=".pdf")
    if arguments.draft:
        _write_draft(context, context.app.meetings.find(arguments.reference))
    pages = context.app.print_minutes(arguments.reference, target, progress=ConsoleProgress())
    say(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def _write_draft(context: CommandContext, meeting_id: int) -> None:
    """Begin the minutes from what was recorded of the sitting; a text that was begun is never replaced."""
    minutes = context.app.meetings.minutes(meeting_id)
    if minutes.body.strip():
        raise MinutesBegun(N_("The minutes of this meeting were begun already: print them without --draft."))
    context.app.writing.begin_minutes(meeting_id)
    for message, values in context.app.writing.missing(meeting_id):
        complain(_("The minutes lack {what}.", what=_(message, **values)))


def show_planning(context: CommandContext, arguments: Any) -> None:
    """``meetings planning``."""
    preparing = context.app.preparing
    plans = (
        (preparing.plan(context.app.meetings.find(arguments.reference)),) if arguments.reference else preparing.plans()
    )
    if arguments.json:
        say_json(
            [
                {
                    "reference": plan.reference,
                    "title": plan.title,
                    "held_on": plan.held_on,
                    "deadlines": [
                        {
                            "step": str(each.step),
                            "on": each.on,
                            "standing": str(each.standing),
                            "days_left": each.days_left,
                            "article": each.article,
                            "advisory": each.is_advisory,
                        }
                        for each in plan.deadlines
                    ],
                }
                for plan in plans
            ]
        )
        return
    for plan in plans:
        say(f"{plan.title} ({plan.reference})")
        for each in plan.deadlines:
            how = how_text(each, plan.held_on)
            say(f"  {short_date(each.on)}  {step_text(each)}, {standing_text(each)}{f' ({how})' if how else ''}")
            if warning := late_sentence(each):
                say(f"              {warning}")
    if not plans:
        say(_("No meeting is to come."))


def write_calendar(context: CommandContext, arguments: Any) -> None:
    """``meetings ics``."""
    target = document(arguments.target, ending=".ics")
    count = context.app.preparing.export_calendar(target, [context.app.meetings.find(arguments.reference)])
    say(ngettext("{count} event written: {file}", "{count} events written: {file}", count, file=target))
