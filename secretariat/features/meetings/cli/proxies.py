"""Define the ``proxies`` commands."""

from __future__ import annotations

import argparse

from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.hookspecs.cli import Subparsers


def add_proxy_commands(commands: Subparsers) -> None:
    """Register the ``proxies`` subcommands."""
    proxies = commands.add_parser("proxies", description=_("manage the proxies of a meeting"))
    proxies.add_argument("reference", metavar="REF")
    actions = proxies.add_subparsers(dest="action", required=True)
    add_command(actions, "list", list_proxies, _("list the proxies received and their validity"), has_json=True)
    add_parser = add_command(actions, "add", record_proxy, _("record a received proxy"))
    add_parser.add_argument("--giver", required=True, metavar=_("MEMBER"))
    add_parser.add_argument("--holder", default="", metavar=_("MEMBER"), help=_("without a holder, the proxy is blank"))
    add_parser.add_argument("--dated", default="", metavar=_("DATE"))
    add_command(actions, "share", distribute_proxies, _("share blank proxies among those present"))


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
    giver_id = app.meetings.read_code(meeting_id, arguments.giver).party_id
    holder_id = app.meetings.read_code(meeting_id, arguments.holder).party_id if arguments.holder else None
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
    shared_count = context.app.proxies.distribute(context.app.meetings.find(arguments.reference))
    echo(ngettext("{count} proxy shared.", "{count} proxies shared.", shared_count))
