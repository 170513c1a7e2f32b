"""Commands on the resolutions and elections of a meeting: how each is voted, its result, its paper ballots."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.assemblies import numbers
from secretariat.cli.console import ConsoleProgress, say, say_json, say_table
from secretariat.cli.context import CommandContext, command, document
from secretariat.meetings.voting.phrases.proposals import short_outcome, way_text
from secretariat.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.meetings.voting.rules.elections import keeps_seat
from secretariat.meetings.voting.rules.questions import FEWEST
from secretariat.meetings.voting.rules.words import ElectionKind, Way


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    again = _("drop the votes that were counted")
    actions = _of_meeting(commands, "resolutions", _("the resolutions of a meeting"))
    command(actions, "list", list_resolutions, _("how each is voted, and its result"), has_json=True)
    asking = command(actions, "way", set_question, _("choose the way of voting"))
    asking.add_argument("number", type=int, metavar="N")
    asking.add_argument("way", choices=[each.value for each in (Way.FOR_AGAINST, *FEWEST)])
    asking.add_argument("--text", action="append", help=_("a version or a proposal; once for each"))
    asking.add_argument("--mention", action="append", help=_("a mention, from the best; five times"))
    asking.add_argument("--missing-is-null", action="store_true", help=_("a missing mention makes the ballot null"))
    asking.add_argument("--final-vote", action="store_true", help=_("vote also on the version retained"))
    asking.add_argument("--again", action="store_true", help=again)
    printing = command(actions, "ballots", print_papers, _("print the ballots"))
    printing.add_argument("--resolutions", default=(), type=numbers, metavar="1,3")
    printing.add_argument("target", metavar="TARGET.pdf")

    actions = _of_meeting(commands, "elections", _("the elections of a meeting"))
    command(actions, "list", list_elections, _("how each is voted, and its result"), has_json=True)
    choosing = command(actions, "way", set_kind, _("choose the way of voting"))
    choosing.add_argument("number", type=int, metavar="N")
    choosing.add_argument("way", choices=[each.value for each in ElectionKind])
    choosing.add_argument("--again", action="store_true", help=again)
    printing = command(actions, "ballots", print_ballots, _("print the ballots"))
    printing.add_argument("number", type=int, metavar="N")
    printing.add_argument("target", metavar="TARGET.pdf")


def _of_meeting(commands: Any, name: str, said: str) -> Any:
    parser = commands.add_parser(name, help=said)
    parser.add_argument("reference", metavar="REF")
    return parser.add_subparsers(dest="action", required=True)


def _resolutions(context: CommandContext, arguments: Any) -> dict[int, ResolutionRow]:
    rows = context.app.voting.resolutions(context.app.meetings.find(arguments.reference))
    return {row.number: row for row in rows}


def _elections(context: CommandContext, arguments: Any) -> dict[int, ElectionRow]:
    return dict(enumerate(context.app.voting.elections(context.app.meetings.find(arguments.reference)), start=1))


def _chosen(rows: dict[int, Any], number: int) -> Any:
    if number not in rows:
        raise Refusal(N_("Nothing has the number {number} at this meeting: “list” gives the numbers."), number=number)
    return rows[number]


def list_resolutions(context: CommandContext, arguments: Any) -> None:
    """``resolutions REF list``."""
    rows = _resolutions(context, arguments).values()
    if arguments.json:
        say_json([_told(row) for row in rows])
        return
    say_table(
        (_("Number"), _("Title"), _("Way of voting"), _("Result")),
        [
            (
                row.number,
                row.title,
                way_text(row.stage),
                short_outcome(row.stage, row.figures) if row.figures else _(row.state.label),
            )
            for row in rows
        ],
    )


def _told(row: ResolutionRow) -> dict[str, Any]:
    question, rounds = row.question, (*row.earlier, *filter(None, [row.figures]))
    retained = [each.ranking.retained for each in rounds if each.ranking is not None and each.ranking.retained]
    return {
        "number": row.number,
        "title": row.title,
        "state": row.state,
        "way": question.way,
        "proposals": {letter: question.text_of(letter) for letter in question.letters},
        "mentions": question.mentions if question.way is Way.MENTIONS else (),
        "rounds": [each.tally.to_json() for each in rounds],
        "retained": retained[-1] if retained else None,
    }


def set_question(context: CommandContext, arguments: Any) -> None:
    """``resolutions REF way``; texts and mentions that are not given stay."""
    row = _chosen(_resolutions(context, arguments), arguments.number)
    question = replace(
        row.question,
        way=Way(arguments.way),
        proposals=tuple(arguments.text or row.question.proposals),
        mentions=tuple(arguments.mention or row.question.mentions),
        missing_is_null=arguments.missing_is_null,
        has_final_vote=arguments.final_vote,
    )
    context.app.voting.set_question(row.id, question, starts_again=arguments.again)
    say(_("Way of voting on resolution {number} changed", number=row.number))


def print_papers(context: CommandContext, arguments: Any) -> None:
    """``resolutions REF ballots``."""
    target, meeting_id = document(arguments.target, ending=".pdf"), context.app.meetings.find(arguments.reference)
    pages = context.app.writing.print_voting_papers(meeting_id, target, arguments.resolutions, ConsoleProgress())
    say(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def list_elections(context: CommandContext, arguments: Any) -> None:
    """``elections REF list``."""
    rows = _elections(context, arguments).items()
    elected = {number: [each.name for each in row.candidates if keeps_seat(each)] for number, row in rows}
    if arguments.json:
        say_json(
            [
                {
                    "number": number,
                    "title": row.title,
                    "way": row.kind,
                    "seats": row.seats,
                    "closed": row.is_closed,
                    "elected": elected[number],
                    "until": row.ends_on,
                }
                for number, row in rows
            ]
        )
        return
    say_table(
        (_("Number"), _("Title"), _("Way of voting"), _("Result")),
        [(number, row.title, _(row.kind.label), ", ".join(elected[number])) for number, row in rows],
    )


def set_kind(context: CommandContext, arguments: Any) -> None:
    """``elections REF way``."""
    row = _chosen(_elections(context, arguments), arguments.number)
    context.app.voting.set_election_kind(row.id, ElectionKind(arguments.way), starts_again=arguments.again)
    say(_("Way of voting in “{title}” changed", title=row.title))


def print_ballots(context: CommandContext, arguments: Any) -> None:
    """``elections REF ballots``."""
    target, row = document(arguments.target, ending=".pdf"), _chosen(_elections(context, arguments), arguments.number)
    pages = context.app.writing.print_ballots(row.id, target, ConsoleProgress())
    say(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))
