"""Define the online voting commands, which export the voters and import the votes."""

from __future__ import annotations

from argparse import Namespace
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_output_path
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_error, echo_saved
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from collections.abc import Iterable

    from secretariat.application import Application
    from secretariat.features.evoting.rules.value_matching import MappingPrompt
    from secretariat.features.evoting.service import EvotingService


_TOOLS = ("belenios", "balotilo", "limesurvey", "form", "table")


def add_commands(commands: Subparsers) -> None:
    """Register the ``votes`` subcommands."""
    votes = commands.add_parser("votes", help=_("manage the online votes of a meeting"))
    votes.add_argument("reference", metavar="REF")
    actions = votes.add_subparsers(dest="action", required=True)

    voters = add_command(actions, "voters", export_voters, _("export the list of voters for a voting site"))
    voters.add_argument("--tool", choices=_TOOLS, default="table")
    voters.add_argument("target", metavar="TARGET")

    add_command(actions, "questions", show_questions, _("show the questions to paste into a voting site"))

    import_parser = add_command(
        actions, "import", import_votes, _("import the votes, or the list of voters and the result")
    )
    import_parser.add_argument("files", nargs="+", metavar="FILE")
    import_parser.add_argument("--postal", action="store_true", help=_("the votes were received by post"))
    import_parser.add_argument("--replace", action="store_true", help=_("replace the votes imported earlier"))
    import_parser.add_argument(
        "--as-proposed", action="store_true", help=_("accept the suggestions for unknown columns and answers")
    )
    import_parser.add_argument(
        "--confirm", action="store_true", help=_("confirm that the file is for this meeting and round")
    )
    import_parser.add_argument("--dry-run", action="store_true", help=_("preview the import without saving"))


def _prepare_resolutions(context: CommandContext, arguments: Namespace) -> int:
    """Return the meeting's id, after creating the resolutions of its agenda as opening the meeting does."""
    meeting_id = context.app.meetings.find(arguments.reference)
    with suppress(UserError):
        context.app.voting.create_resolutions_from_agenda(meeting_id)
    return meeting_id


def export_voters(context: CommandContext, arguments: Namespace) -> None:
    """Export a meeting's voters in the format of an online voting tool."""
    from secretariat.features.evoting.rules.voter_list_export import VotingTool

    target = check_output_path(arguments.target)
    meeting_id = context.app.meetings.find(arguments.reference)
    _get_service(context.app).write_voters(meeting_id, VotingTool(arguments.tool), target)
    echo_saved(target, as_json=False)


def show_questions(context: CommandContext, arguments: Namespace) -> None:
    """Print a meeting's open questions, to be pasted into an online voting tool."""
    from secretariat.features.evoting.rules.voter_list_export import format_poll_questions

    meeting_id = _prepare_resolutions(context, arguments)
    polls = _get_service(context.app).load_import_context(meeting_id).open_polls
    echo(format_poll_questions(polls).rstrip())


def import_votes(context: CommandContext, arguments: Namespace) -> None:
    """Import online or postal votes into a meeting.

    No tally is shown, because the people in the room may not have voted yet. Raises ``UserError`` if the files cannot
    be imported, even in a dry run.
    """
    from dataclasses import replace

    from secretariat.features.evoting.commands import ImportOnlineVotes
    from secretariat.features.evoting.rules.ballot_lines import BallotStatus, format_ballot_status
    from secretariat.features.evoting.rules.import_analysis import preview_vote_import
    from secretariat.features.evoting.rules.import_preview import VoteImportOptions
    from secretariat.features.meetings.rules.vote_enums import VoteChannel
    from secretariat.features.meetings.voting.text import format_turnout
    from secretariat.formats.sandboxed_readers import open_votes

    files = tuple(open_votes(Path(name)) for name in arguments.files)
    meeting_id = _prepare_resolutions(context, arguments)
    voting_context = _get_service(context.app).load_import_context(meeting_id)
    counted_as = VoteChannel.POSTAL if arguments.postal else VoteChannel.ELECTRONIC
    answers = VoteImportOptions(counted_as=counted_as, replaces=arguments.replace, is_confirmed=arguments.confirm)
    preview = preview_vote_import(voting_context, files, answers)

    # Accepting a proposal may raise further questions.
    while arguments.as_proposed:
        proposals = _accept_proposals(preview.prompts)
        if not proposals:
            break
        answers = replace(answers, meanings={**answers.meanings, **proposals})
        preview = preview_vote_import(voting_context, files, answers)

    for line in preview.lines:
        if line.status not in (BallotStatus.COUNTED, BallotStatus.ABSENT):
            place = _("Line {line}, {voter}", line=line.id, voter=line.who or "—")
            echo_error(f"{place} · {format_ballot_status(line)}")

    if not arguments.dry_run:
        command = ImportOnlineVotes(meeting_id=meeting_id, files=files, answers=answers)
        _get_service(context.app).import_online_votes(command)
    elif preview.obstacle is not None:
        message, values = preview.obstacle
        raise UserError(message, **values)

    poll_names = [box.poll.name for box in preview.boxes_to_record]
    echo(" · ".join((format_turnout(preview.voter_count, preview.votes), *poll_names)))


def _accept_proposals(prompts: Iterable[MappingPrompt]) -> dict[str, str]:
    """Print the answer proposed for each prompt that has one, and return these answers by prompt key."""
    proposals = {}
    for prompt in prompts:
        if prompt.proposal:
            echo(f"{prompt.text} = {dict(prompt.options)[prompt.proposal]}")
            proposals[prompt.key] = prompt.proposal
    return proposals


def _get_service(app: Application) -> EvotingService:
    from secretariat.features.evoting.service import EvotingService  # --help must not load the database

    return app.service(EvotingService)
