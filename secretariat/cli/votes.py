"""Commands on online votes: the voters' file out, the file of the votes in."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.cli.console import complain, say, say_saved
from secretariat.cli.context import CommandContext, command, writable

_TOOLS = ("belenios", "balotilo", "limesurvey", "form", "table")


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    votes = commands.add_parser("votes", help=_("the online votes of a meeting"))
    votes.add_argument("reference", metavar="REF")
    actions = votes.add_subparsers(dest="action", required=True)
    voters = command(actions, "voters", write_voters, _("write the file of the voters for a voting tool"))
    voters.add_argument("--tool", choices=_TOOLS, default="table")
    voters.add_argument("target", metavar="TARGET")
    command(actions, "questions", show_questions, _("the questions to paste into a voting tool"))
    taking = command(actions, "import", take_votes, _("take in the votes, or the list of voters and the result"))
    taking.add_argument("files", nargs="+", metavar="FILE")
    taking.add_argument("--postal", action="store_true", help=_("the votes came by post"))
    taking.add_argument("--replace", action="store_true", help=_("in the place of those taken in before"))
    taking.add_argument("--as-proposed", action="store_true", help=_("read unknown words and columns as is proposed"))
    taking.add_argument("--confirm", action="store_true", help=_("the file is that of this meeting and of this round"))
    taking.add_argument("--dry-run", action="store_true", help=_("say what would be taken, and record nothing"))


def _meeting(context: CommandContext, arguments: Any) -> int:
    """Its items to be voted get their resolutions, as when the sitting opens."""
    meeting_id = context.app.meetings.find(arguments.reference)
    with suppress(Refusal):
        context.app.voting.make_resolutions(meeting_id)
    return meeting_id


def write_voters(context: CommandContext, arguments: Any) -> None:
    """``votes REF voters``."""
    from secretariat.meetings.voting.rules.online.sending import Tool

    target = writable(arguments.target)
    context.app.voting.write_voters(context.app.meetings.find(arguments.reference), Tool(arguments.tool), target)
    say_saved(target, as_json=False)


def show_questions(context: CommandContext, arguments: Any) -> None:
    """``votes REF questions``."""
    from secretariat.meetings.voting.rules.online.sending import questions_text

    say(questions_text(context.app.voting.online_ground(_meeting(context, arguments)).open_polls).rstrip())


def take_votes(context: CommandContext, arguments: Any) -> None:
    """``votes REF import``; no count is shown: the vote of the room may be still to come."""
    from dataclasses import replace

    from secretariat.interchange.foreign import open_votes
    from secretariat.meetings.voting.commands import TakeOnlineVotes
    from secretariat.meetings.voting.rules.online.lines import Standing
    from secretariat.meetings.voting.rules.online.reading import Answers, examine
    from secretariat.meetings.voting.rules.online.telling import standing_text, turnout_text
    from secretariat.meetings.voting.rules.words import CountedAs

    files = tuple(open_votes(Path(each)) for each in arguments.files)
    meeting_id = _meeting(context, arguments)
    ground = context.app.voting.online_ground(meeting_id)
    way = CountedAs.POSTAL if arguments.postal else CountedAs.ELECTRONIC
    answers = Answers(counted_as=way, replaces=arguments.replace, is_confirmed=arguments.confirm)
    reading = examine(ground, files, answers)
    while arguments.as_proposed and (proposed := {ask.key: ask.proposal for ask in reading.asks if ask.proposal}):
        for ask in reading.asks:
            if ask.proposal:
                say(f"{ask.text} = {dict(ask.options)[ask.proposal]}")
        answers = replace(answers, meanings={**answers.meanings, **proposed})
        reading = examine(ground, files, answers)
    for line in reading.lines:
        if line.standing not in (Standing.COUNTED, Standing.ABSENT):
            complain(_("Line {line}, {voter}", line=line.id, voter=line.who or "—") + f" · {standing_text(line)}")
    if not arguments.dry_run:
        context.app.voting.take_online_votes(TakeOnlineVotes(meeting_id=meeting_id, files=files, answers=answers))
    elif reading.obstacle is not None:
        raise Refusal(reading.obstacle[0], **reading.obstacle[1])
    say(" · ".join((turnout_text(reading.voter_count, reading.votes), *(box.poll.name for box in reading.filled))))
