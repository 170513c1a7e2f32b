"""Define the ``resolutions``, ``elections`` and ``offices`` commands: voting methods, results and paper ballots."""

from __future__ import annotations

from argparse import Namespace
from dataclasses import asdict
from typing import Any

from secretariat.cli.command_context import CommandContext, add_command, check_document_path
from secretariat.cli.console import ConsoleProgress, echo, echo_json, echo_table
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.text_normalization import is_same_name
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.cli.general_assembly import parse_resolution_numbers
from secretariat.features.meetings.offices.commands import StatedCandidate, TypeUpElection
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.hookspecs.cli import Subparsers

_OFFICES = tuple(office for office in MandateFunction if office is not MandateFunction.LEADER)


def add_commands(commands: Subparsers) -> None:
    """Register the ``resolutions``, ``elections`` and ``offices`` subcommands."""
    _add_resolution_commands(commands)
    _add_election_commands(commands)
    _add_office_commands(commands)


def _add_resolution_commands(commands: Subparsers) -> None:
    actions = _add_meeting_group(commands, "resolutions", _("manage the resolutions of a meeting"))
    add_command(actions, "list", list_resolutions, _("list the result of each resolution"), has_json=True)

    ballots_parser = add_command(actions, "ballots", print_resolution_ballots, _("print the ballots"))
    ballots_parser.add_argument("--resolutions", default=(), type=parse_resolution_numbers, metavar="1,3")
    ballots_parser.add_argument("target", metavar="TARGET.pdf")


def _add_election_commands(commands: Subparsers) -> None:
    actions = _add_meeting_group(commands, "elections", _("manage the elections of a meeting"))
    add_command(
        actions, "list", list_elections, _("list the voting method and result of each resolution"), has_json=True
    )

    method_parser = add_command(actions, "way", set_election_method, _("choose the voting method"))
    method_parser.add_argument("number", type=int, metavar="N")
    method_parser.add_argument("way", choices=[kind.value for kind in ElectionKind])
    method_parser.add_argument("--again", action="store_true", help=_("clear the votes already counted"))

    ballots_parser = add_command(actions, "ballots", print_election_ballots, _("print the ballots"))
    ballots_parser.add_argument("number", type=int, metavar="N")
    ballots_parser.add_argument("target", metavar="TARGET.pdf")


def _add_office_commands(commands: Subparsers) -> None:
    actions = _add_meeting_group(commands, "offices", _("manage the election of officers"))
    add_command(actions, "list", list_offices, _("list the people elected and their offices"), has_json=True)

    elect_parser = add_command(actions, "elect", elect_officers, _("record or correct the election"))
    for office in _OFFICES:
        option = "--" + office.value.replace("_", "-")
        elect_parser.add_argument(option, dest=office.value, action="append", default=[], metavar="NAME")
    elect_parser.add_argument("--unanimous", action="store_true", help=_("the vote was unanimous"))
    elect_parser.add_argument("--for", dest="for_count", type=int, metavar="N")
    elect_parser.add_argument("--against", dest="against_count", type=int, metavar="N")
    elect_parser.add_argument("--abstention", dest="abstention_count", type=int, metavar="N")
    elect_parser.add_argument("--by-board", action="store_true", help=_("the board voted, during an assembly"))
    elect_parser.add_argument("--accepted", action="store_true", help=_("the people elected accept their offices"))

    add_command(actions, "remove", remove_offices, _("remove the election and restore the mandates"))


def _load_office_elections(context: CommandContext, meeting_id: int) -> list[ElectionRow]:
    bureau_ids = {body.id for body in context.app.committees.committees() if body.kind is CommitteeKind.BUREAU}
    return [row for row in context.app.voting.elections(meeting_id) if row.stated and row.body_id in bureau_ids]


def list_offices(context: CommandContext, arguments: Namespace) -> None:
    """Print the elections of a meeting that were entered as a result."""
    meeting_id = context.app.meetings.find(arguments.reference)
    if arguments.json:
        echo_json([asdict(election) for election in context.app.voting.elections(meeting_id) if election.stated])
        return
    for statement in context.app.minutes.election_statements(meeting_id).values():
        echo(statement)


def elect_officers(context: CommandContext, arguments: Namespace) -> None:
    """Record a meeting's election to offices, in place of its first one if there is any.

    Raises ``UserError`` if a name matches nobody, or several people.
    """
    meeting_id = context.app.meetings.find(arguments.reference)
    people = context.app.committees.person_choices()

    def find_person(name: str) -> int:
        person_ids = {person.person_id for person in people if is_same_name(person.name, name)}
        if len(person_ids) != 1:
            raise UserError(N_("“{name}” matches nobody or several people. Give the first and last name."), name=name)
        return person_ids.pop()

    offices: dict[int, list[MandateFunction]] = {}
    for office in _OFFICES:
        for name in getattr(arguments, office.value):
            offices.setdefault(find_person(name), []).append(office)

    command = TypeUpElection(
        meeting_id=meeting_id,
        body_id=CommitteeKind.BUREAU,
        election_id=next((row.id for row in _load_office_elections(context, meeting_id)), None),
        candidates=tuple(StatedCandidate(person=person_id, offices=tuple(won)) for person_id, won in offices.items()),
        is_by_board=arguments.by_board,
        stated=StatedResult(is_unanimous=arguments.unanimous),
        for_count=arguments.for_count,
        against_count=arguments.against_count,
        abstention_count=arguments.abstention_count,
        is_accepted=arguments.accepted,
    )

    election_id = context.app.minutes.type_up_election(command)
    echo(context.app.minutes.election_statements(meeting_id)[election_id])


def remove_offices(context: CommandContext, arguments: Namespace) -> None:
    """Remove a meeting's latest election to offices.

    Raises ``UserError`` if the meeting has none.
    """
    elections = _load_office_elections(context, context.app.meetings.find(arguments.reference))
    if not elections:
        raise UserError(N_("No officer was elected at this meeting."))
    context.app.minutes.drop_result(elections[-1].meeting_id, None, election_id=elections[-1].id)
    echo(_("Election of officers removed"))


def _add_meeting_group(commands: Subparsers, name: str, help_text: str) -> Subparsers:
    parser = commands.add_parser(name, help=help_text)
    parser.add_argument("reference", metavar="REF")
    return parser.add_subparsers(dest="action", required=True)


def _load_resolutions(context: CommandContext, arguments: Namespace) -> tuple[ResolutionRow, ...]:
    return context.app.voting.resolutions(context.app.meetings.find(arguments.reference))


def _load_elections(context: CommandContext, arguments: Namespace) -> dict[int, ElectionRow]:
    """Load a meeting's elections by the number that ``list`` shows, from 1."""
    return dict(enumerate(context.app.voting.elections(context.app.meetings.find(arguments.reference)), start=1))


def _get_election(rows: dict[int, ElectionRow], number: int) -> ElectionRow:
    if number not in rows:
        raise UserError(N_("This meeting has no number {number}. Use “list” to see the numbers."), number=number)
    return rows[number]


def list_resolutions(context: CommandContext, arguments: Namespace) -> None:
    """Print a meeting's resolutions with their result."""
    rows = _load_resolutions(context, arguments)
    if arguments.json:
        echo_json([_serialize_resolution(row) for row in rows])
        return
    echo_table((_("Number"), _("Title"), _("Result")), [(row.number, row.title, _(row.state.label)) for row in rows])


def _serialize_resolution(row: ResolutionRow) -> dict[str, Any]:
    return {
        "number": row.number,
        "title": row.title,
        "state": row.state,
        "rounds": [row.figures.tally.to_json()] if row.figures else [],
        "result_text": row.result_text,
    }


def print_resolution_ballots(context: CommandContext, arguments: Namespace) -> None:
    """Write the paper ballots for a meeting's resolutions as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    meeting_id = context.app.meetings.find(arguments.reference)
    pages = context.app.minutes.print_resolution_ballots(meeting_id, target, arguments.resolutions, ConsoleProgress())
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def list_elections(context: CommandContext, arguments: Namespace) -> None:
    """Print a meeting's elections with their voting method and winners."""
    rows = _load_elections(context, arguments).items()
    elected = {
        number: [candidate.name for candidate in row.candidates if keeps_seat(candidate)] for number, row in rows
    }

    if arguments.json:
        echo_json(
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

    echo_table(
        (_("Number"), _("Title"), _("Voting method"), _("Result")),
        [(number, row.title, _(row.kind.label), ", ".join(elected[number])) for number, row in rows],
    )


def set_election_method(context: CommandContext, arguments: Namespace) -> None:
    """Change an election's voting method.

    Raises ``UserError`` if no election has this number.
    """
    row = _get_election(_load_elections(context, arguments), arguments.number)
    context.app.voting.set_election_kind(row.id, ElectionKind(arguments.way), starts_again=arguments.again)
    echo(_("Voting method of “{title}” changed", title=row.title))


def print_election_ballots(context: CommandContext, arguments: Namespace) -> None:
    """Write the paper ballots for an election as a PDF.

    Raises ``UserError`` if no election has this number.
    """
    target = check_document_path(arguments.target, ending=".pdf")
    row = _get_election(_load_elections(context, arguments), arguments.number)
    pages = context.app.minutes.print_ballots(row.id, target, ConsoleProgress())
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))
