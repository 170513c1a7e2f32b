"""Define the general assembly commands: roll, proxies, extract, decisions."""

from __future__ import annotations

import argparse

from secretariat.cli.command_context import CommandContext, add_command, add_command_group, check_document_path
from secretariat.cli.console import ConsoleProgress, echo, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date_and_time, format_short_date
from secretariat.features.meetings.cli.meetings import format_exclusion_reasons, serialize_roll_entry
from secretariat.features.meetings.cli.minute_book import add_minute_book_commands
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the ``roll``, ``proxies``, ``extract``, ``decisions`` and minute book commands."""
    roll = add_command(commands, "roll", show_roll, _("list who can vote at a meeting"), has_json=True)
    roll.add_argument("reference", metavar="REF")
    roll.add_argument("--freeze", action="store_true", help=_("freeze the electoral roll"))
    roll.add_argument("--complete", action="store_true", help=_("add members who joined after the roll was frozen"))

    proxies = commands.add_parser("proxies", help=_("manage the proxies of a meeting"))
    proxies.add_argument("reference", metavar="REF")
    actions = proxies.add_subparsers(dest="action", required=True)
    add_command(actions, "list", list_proxies, _("list the proxies received and their validity"), has_json=True)
    add_parser = add_command(actions, "add", record_proxy, _("record a received proxy"))
    add_parser.add_argument("--giver", required=True, metavar=_("MEMBER"))
    add_parser.add_argument("--holder", default="", metavar=_("MEMBER"), help=_("without a holder, the proxy is blank"))
    add_parser.add_argument("--dated", default="", metavar=_("DATE"))
    add_command(actions, "share", distribute_proxies, _("share blank proxies among those present"))

    extract = add_command(commands, "extract", print_extract, _("print a certified extract of resolutions"))
    extract.add_argument("reference", metavar="REF")
    extract.add_argument("--resolutions", default=(), type=parse_resolution_numbers, metavar="1,3")
    extract.add_argument("--elections", action="store_true", help=_("include the elections of the meeting"))
    extract.add_argument("target", metavar="TARGET.pdf")

    add_minute_book_commands(commands)

    decisions = add_command_group(commands, "decisions", _("the decisions of meetings"))
    help_text = _("list decisions by meeting, latest first")
    add_command(decisions, "list", list_decisions, help_text, has_json=True)


def parse_resolution_numbers(text: str) -> tuple[int, ...]:
    """Parse a comma-separated list of resolution numbers, such as « 1,3 ».

    Raises ``ArgumentTypeError`` if the list is empty or holds anything but positive integers.
    """
    try:
        numbers = tuple(int(part) for part in text.replace(" ", "").split(",") if part)
    except ValueError:
        numbers = ()

    if not numbers or min(numbers) < 1:
        raise argparse.ArgumentTypeError(
            _("“{text}” is not a list of resolutions. Enter their numbers, for example 1,3", text=text)
        )
    return numbers


def show_roll(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Print a meeting's electoral roll, after freezing or completing it if requested."""
    meetings = context.app.meetings
    meeting_id = meetings.find(arguments.reference)
    if arguments.freeze:
        meetings.freeze_roll(meeting_id)
    if arguments.complete:
        context.app.live_meeting.add_newcomers(meeting_id)

    roll = meetings.roll(meeting_id)
    if arguments.json:
        echo_json(
            {
                "reference": arguments.reference.strip().upper(),
                "reference_on": roll.reference_on,
                "frozen_at": roll.frozen_at,
                "members": roll.quorum.member_count,
                "voters": roll.quorum.voter_count,
                "votes": roll.quorum.vote_count,
                "quorum": roll.quorum.threshold,
                "quorum_base": roll.quorum.base,
                "lines": [serialize_roll_entry(entry) | {"college": entry.college} for entry in roll.entries],
            }
        )
        return

    echo_table(
        (_("Number"), _("Name"), _("Votes"), _("Reason")),
        [
            (
                entry.number,
                entry.name,
                entry.votes,
                format_exclusion_reasons(entry),
            )
            for entry in roll.entries
        ],
    )

    echo(ngettext("{count} voter on the roll", "{count} voters on the roll", roll.quorum.voter_count))
    if roll.frozen_at is None:
        echo(_("This roll is not frozen yet. It may change with memberships and payments."))
    else:
        local_time = roll.frozen_at.astimezone(context.app.zone)
        echo(_("Frozen: {when}.", when=format_date_and_time(local_time.date(), local_time.time())))


def list_proxies(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Print the proxies received for a meeting, with their status."""
    overview = context.app.proxies.detail(context.app.meetings.find(arguments.reference))
    if arguments.json:
        echo_json_rows(overview.rows, "giver_number giver votes=giver_votes holder dated_on received_at standing")
        return

    echo_table(
        (_("Number"), _("Giver"), _("Holder"), _("Dated"), _("State")),
        [
            (
                row.giver_number,
                row.giver,
                row.holder or _("blank"),
                format_short_date(row.dated_on) if row.dated_on else "",
                _("Counted anyway") if row.waived else _(row.standing.label),
            )
            for row in overview.rows
        ],
    )
    echo(ngettext("{count} proxy is valid.", "{count} proxies are valid.", overview.counting))


def record_proxy(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Record a proxy for a meeting and print its status."""
    app = context.app
    meeting_id = app.meetings.find(arguments.reference)
    giver_id = app.live_meeting.find_party_by_code(meeting_id, arguments.giver)
    holder_id = app.live_meeting.find_party_by_code(meeting_id, arguments.holder) if arguments.holder else None
    dated_on = parse_date(arguments.dated, DateTense.PAST, app.today) if arguments.dated else None

    row = app.proxies.record(
        RecordProxy(meeting_id=meeting_id, giver_id=giver_id, holder_id=holder_id, dated_on=dated_on)
    )
    echo(
        _(
            "{giver} → {holder}: {state}",
            giver=row.giver,
            holder=row.holder or _("blank"),
            state=_(row.standing.label),
        )
    )


def distribute_proxies(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Distribute a meeting's blank proxies among the members present."""
    shared = context.app.proxies.distribute(context.app.meetings.find(arguments.reference))
    echo(ngettext("{count} proxy shared.", "{count} proxies shared.", shared))


def print_extract(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Write a certified extract of a meeting's resolutions as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    meeting_id = context.app.meetings.find(arguments.reference)
    pages = context.app.minute_book.print_extract(
        meeting_id, arguments.resolutions, target, with_elections=arguments.elections, progress=ConsoleProgress()
    )
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def list_decisions(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Print the decisions, latest first."""
    rows = context.app.decisions.decisions()
    if arguments.json:
        echo_json_rows(rows, "reference meeting held_on body text responsible due_on")
        return
    echo_table(
        (_("Reference"), _("Decision"), _("In charge"), _("Due")),
        [
            (
                row.reference,
                " ".join(row.text.split()),
                row.responsible,
                format_short_date(row.due_on) if row.due_on else "",
            )
            for row in rows
        ],
    )
