"""Commands on what assemblies are made of: roll, proxies, extract, decisions."""

from __future__ import annotations

import argparse
from typing import Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.formats import date_and_time, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.cli.console import ConsoleProgress, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, command, document, group
from secretariat.cli.meetings import told_elector
from secretariat.cli.register import add_register_commands
from secretariat.meetings.proxies.commands import RecordProxy


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    roll = command(commands, "roll", show_roll, _("who votes at a meeting, and why not"), has_json=True)
    roll.add_argument("reference", metavar="REF")
    roll.add_argument("--freeze", action="store_true", help=_("freeze the roll as it is now"))
    roll.add_argument("--complete", action="store_true", help=_("add who joined since the roll was frozen"))

    proxies = commands.add_parser("proxies", help=_("the proxies of a meeting"))
    proxies.add_argument("reference", metavar="REF")
    actions = proxies.add_subparsers(dest="action", required=True)
    command(actions, "list", list_proxies, _("the proxies received, and whether they count"), has_json=True)
    adding = command(actions, "add", add_proxy, _("record a proxy that came in"))
    adding.add_argument("--giver", required=True, metavar=_("MEMBER"))
    adding.add_argument("--holder", default="", metavar=_("MEMBER"), help=_("without one, the proxy is blank"))
    adding.add_argument("--dated", default="", metavar=_("DATE"))
    command(actions, "share", share_proxies, _("share blank proxies among those present"))

    extract = command(commands, "extract", print_extract, _("print certified resolutions of a meeting"))
    extract.add_argument("reference", metavar="REF")
    extract.add_argument("--resolutions", default=(), type=numbers, metavar="1,3")
    extract.add_argument("--elections", action="store_true", help=_("with the elections of the meeting"))
    extract.add_argument("target", metavar="TARGET.pdf")

    add_register_commands(commands)

    decisions = group(commands, "decisions", _("decisions to follow up"))
    in_order = _("late ones first, then by the day they are due")
    decided = command(decisions, "list", list_decisions, in_order, has_json=True)
    decided.add_argument("--open", action="store_true", help=_("only those that are not done"))


def numbers(text: str) -> tuple[int, ...]:
    """« 1,3 » as numbers of resolutions."""
    try:
        found = tuple(int(part) for part in text.replace(" ", "").split(",") if part)
    except ValueError:
        found = ()
    if not found or min(found) < 1:
        raise argparse.ArgumentTypeError(_("“{text}” is no list of resolutions: write 1,3 for example", text=text))
    return found


def show_roll(context: CommandContext, arguments: Any) -> None:
    """``roll``."""
    meetings = context.app.meetings
    meeting_id = meetings.find(arguments.reference)
    if arguments.freeze:
        meetings.freeze_roll(meeting_id)
    if arguments.complete:
        context.app.sitting.add_newcomers(meeting_id)
    roll = meetings.roll(meeting_id)
    if arguments.json:
        say_json(
            {
                "reference": arguments.reference.strip().upper(),
                "reference_on": roll.reference_on,
                "frozen_at": roll.frozen_at,
                "members": roll.quorum.member_count,
                "voters": roll.quorum.voter_count,
                "votes": roll.quorum.vote_count,
                "quorum": roll.quorum.threshold,
                "quorum_base": roll.quorum.base,
                "lines": [told_elector(entry) | {"college": entry.college} for entry in roll.entries],
            }
        )
        return
    say_table(
        (_("Number"), _("Name"), _("Votes"), _("Reason")),
        [
            (
                entry.number,
                entry.name,
                entry.votes,
                ", ".join(_(message, **values) for message, values in entry.reasons),
            )
            for entry in roll.entries
        ],
    )
    say(ngettext("{count} voter on the roll", "{count} voters on the roll", roll.quorum.voter_count))
    frozen = roll.frozen_at
    if frozen is None:
        say(_("This roll is not frozen: it changes with dues and members."))
    else:
        at = frozen.astimezone(context.app.zone)
        say(_("Frozen: {when}.", when=date_and_time(at.date(), at.time())))


def list_proxies(context: CommandContext, arguments: Any) -> None:
    """``proxies REF list``."""
    desk = context.app.proxies.desk(context.app.meetings.find(arguments.reference))
    if arguments.json:
        say_rows(desk.rows, "giver_number giver votes=giver_votes holder dated_on received_at standing")
        return
    say_table(
        (_("Number"), _("Giver"), _("Holder"), _("Dated"), _("State")),
        [
            (
                row.giver_number,
                row.giver,
                row.holder or _("blank"),
                short_date(row.dated_on) if row.dated_on else "",
                _(row.standing.label),
            )
            for row in desk.rows
        ],
    )
    say(ngettext("{count} proxy counts.", "{count} proxies count.", desk.counting))


def add_proxy(context: CommandContext, arguments: Any) -> None:
    """``proxies REF add``."""
    app = context.app
    meeting_id = app.meetings.find(arguments.reference)
    row = app.proxies.record(
        RecordProxy(
            meeting_id=meeting_id,
            giver_id=app.sitting.party_of(meeting_id, arguments.giver),
            holder_id=app.sitting.party_of(meeting_id, arguments.holder) if arguments.holder else None,
            dated_on=parse_date(arguments.dated, Tense.PAST, app.today) if arguments.dated else None,
        )
    )
    say(
        _(
            "{giver} → {holder}: {state}",
            giver=row.giver,
            holder=row.holder or _("blank"),
            state=_(row.standing.label),
        )
    )


def share_proxies(context: CommandContext, arguments: Any) -> None:
    """``proxies REF share``."""
    shared = context.app.proxies.share(context.app.meetings.find(arguments.reference))
    say(ngettext("{count} proxy shared.", "{count} proxies shared.", shared))


def print_extract(context: CommandContext, arguments: Any) -> None:
    """``extract``."""
    target = document(arguments.target, ending=".pdf")
    meeting_id = context.app.meetings.find(arguments.reference)
    pages = context.app.register.print_extract(
        meeting_id, arguments.resolutions, target, with_elections=arguments.elections, progress=ConsoleProgress()
    )
    say(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def list_decisions(context: CommandContext, arguments: Any) -> None:
    """``decisions list``."""
    rows = context.app.decisions.decisions(open_only=arguments.open)
    if arguments.json:
        say_rows(rows, "reference meeting held_on body text responsible due_on state horizon late=is_late")
        return
    say_table(
        (_("Reference"), _("Decision"), _("In charge"), _("Due"), _("State")),
        [
            (
                row.reference,
                " ".join(row.text.split()),
                row.responsible,
                short_date(row.due_on) if row.due_on else "",
                _(row.state.label) + ", " + _("late") if row.is_late else _(row.state.label),
            )
            for row in rows
        ],
    )
