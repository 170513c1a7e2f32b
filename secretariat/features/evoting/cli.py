"""Define the online voting commands, which export the voters and import the votes."""

from __future__ import annotations

from argparse import Namespace
from pathlib import Path

from secretariat.cli.arguments import check_output_path
from secretariat.cli.column_option import add_encoding_option, add_map_option, parse_map_option
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_error, echo_saved
from secretariat.core.i18n import _
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the ``votes`` subcommands."""
    votes = commands.add_parser("votes", description=_("manage the online votes of a meeting"))
    votes.add_argument("reference", metavar="REF")
    actions = votes.add_subparsers(dest="action", required=True)

    voters = add_command(actions, "voters", export_voters, _("export the list of voters for a voting site"))
    voters.add_argument("target", metavar="TARGET")

    parser = add_command(actions, "import", import_votes, _("import a table with each voter’s answers"))
    parser.add_argument("source", metavar="FILE")
    parser.add_argument("--postal", action="store_true", help=_("the votes were received by post"))
    value_help = _("what an unknown voter or answer means; may be repeated")
    parser.add_argument("--value", action="append", default=[], metavar="N:VALUE=…", help=value_help)
    add_encoding_option(parser)
    add_map_option(parser, "name, first_name, email, number, has_voted, time, “1. Title”")


def export_voters(context: CommandContext, arguments: Namespace) -> None:
    from secretariat.features.evoting.service import EvotingService

    target = check_output_path(arguments.target)
    context.app.service(EvotingService).write_voters(context.app.meetings.find(arguments.reference), target)
    echo_saved(target, as_json=False)


def import_votes(context: CommandContext, arguments: Namespace) -> None:
    """Import online or postal votes. No total is shown, because the room may not have voted yet."""
    from secretariat.features.evoting.commands import ImportOnlineVotes
    from secretariat.features.evoting.rules.columns import propose_columns
    from secretariat.features.evoting.rules.file_reading import VoteTable
    from secretariat.features.evoting.service import EvotingService
    from secretariat.features.meetings.rules.vote_enums import VoteChannel
    from secretariat.formats.sandboxed_readers import open_table
    from secretariat.importing.values import parse_value_answers

    service = context.app.service(EvotingService)
    meeting_id = context.app.meetings.find(arguments.reference)
    voting = service.online_voting(meeting_id)
    source = Path(arguments.source)
    table = open_table(source, encoding=arguments.encoding)
    keys = propose_columns(table, voting.polls).point_at(parse_map_option(arguments.mapping)).require()

    # Whose lines are repeated is known only once the voters are recognised.
    votes = VoteTable(voting, table, keys)
    values = parse_value_answers(votes.list_questions(), arguments.value)
    command = ImportOnlineVotes(
        meeting_id=meeting_id,
        file_name=source.name,
        table=table,
        keys=tuple(keys),
        values=parse_value_answers(votes.list_questions(values), arguments.value),
        channel=VoteChannel.POSTAL if arguments.postal else VoteChannel.ELECTRONIC,
    )
    count = service.import_votes(command)
    for text in (*table.warnings, *count.uncounted):
        echo_error(text)
    for box in count.boxes:
        echo(box.summary)
