"""Define the ``offices`` commands, which record an election of officers as a result."""

from __future__ import annotations

from argparse import Namespace
from dataclasses import replace

from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_json_rows
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.name_comparison import is_same_name
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.cli.arguments import add_meeting_group
from secretariat.features.meetings.rules.vote_keys import build_election_key
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.hookspecs.cli import Subparsers

_OFFICES = tuple(office for office in MandateFunction if office is not MandateFunction.LEADER)

_ELECTION_JSON_KEYS = (
    "id version meeting_id agenda_item_id body_id=committee_id body=committee title seats kind tie_break is_secret"
    " is_closed candidates round_rows ends_on"
)


def add_office_commands(commands: Subparsers) -> None:
    """Register the ``offices`` subcommands."""
    actions = add_meeting_group(commands, "offices", _("manage the election of officers"))
    add_command(actions, "list", list_offices, _("list the people elected and their offices"), has_json=True)

    elect_parser = add_command(actions, "elect", elect_officers, _("record or correct the election"))
    for office in _OFFICES:
        option = "--" + office.value.replace("_", "-")
        elect_parser.add_argument(option, dest=office.value, action="append", default=[], metavar="NAME")
    for option, text in (
        ("--stays", _("this person stays in office")),
        ("--leaves", _("this person leaves the executive committee and the board")),
        ("--stays-on-board", _("this person leaves the executive committee only")),
    ):
        elect_parser.add_argument(option, action="append", default=[], metavar="NAME", help=text)
    elect_parser.add_argument("--unanimous", action="store_true", help=_("the vote was unanimous"))
    elect_parser.add_argument("--for", dest="for_count", type=int, metavar="N")
    elect_parser.add_argument("--against", dest="against_count", type=int, metavar="N")
    elect_parser.add_argument("--abstention", dest="abstention_count", type=int, metavar="N")
    elect_parser.add_argument("--by-board", action="store_true", help=_("the board voted, during an assembly"))
    elect_parser.add_argument("--accepted", action="store_true", help=_("the people elected accept their offices"))

    add_command(actions, "remove", remove_offices, _("remove the election and restore the mandates"))


def _load_office_elections(context: CommandContext, meeting_id: int) -> list[ElectionRow]:
    bureau_ids = {
        committee.id for committee in context.app.committees.committees() if committee.kind is CommitteeKind.BUREAU
    }
    return [row for row in context.app.voting.elections(meeting_id) if row.committee_id in bureau_ids]


def list_offices(context: CommandContext, arguments: Namespace) -> None:
    """Print the elections of a meeting that have a result."""
    meeting_id = context.app.meetings.find(arguments.reference)
    if arguments.json:
        echo_json_rows((row for row in context.app.voting.elections(meeting_id) if row.is_closed), _ELECTION_JSON_KEYS)
        return
    for statement in context.app.minutes.election_statements(meeting_id).values():
        echo(statement)


def elect_officers(context: CommandContext, arguments: Namespace) -> None:
    """Record a meeting's election to offices, in place of its first one if there is any.

    Raises ``UserError`` if a name matches nobody or several people, or if an answer contradicts the vote.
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

    command = RecordElection(
        meeting_id=meeting_id,
        committee_id=CommitteeKind.BUREAU,
        election_id=next((row.id for row in _load_office_elections(context, meeting_id)), None),
        candidates=tuple(StatedCandidate(person=person_id, offices=tuple(won)) for person_id, won in offices.items()),
        is_by_board=arguments.by_board,
        stated=StatedResult(is_unanimous=arguments.unanimous),
        for_count=arguments.for_count,
        against_count=arguments.against_count,
        abstention_count=arguments.abstention_count,
        is_accepted=arguments.accepted,
    )

    seats = {"stays": None, "leaves": Seat.NONE, "stays_on_board": Seat.BOARD}
    answers = [(name, seat) for option, seat in seats.items() for name in getattr(arguments, option)]
    for name, seat in answers:
        command = command.answer(find_person(name), stays=seat is None, seat=seat)

    outcomes = {row.person_id: row for row in context.app.voting.preview_board(command).outcomes}
    for name, seat in answers:
        outcome = outcomes.get(find_person(name))
        if outcome is None or not (outcome.line.seat if seat is None else outcome.line.seat is seat):
            raise UserError(N_("{name} is elected, replaced or not in office. Remove this option."), name=name)

    undecided_ids = {person_id for person_id, row in outcomes.items() if row.is_undecided}
    # The question stays open for those who left the association, so that no paper certifies them by default.
    staying_ids = {person_id for person_id in undecided_ids if not outcomes[person_id].has_departed}
    election_id = context.app.voting.record_election(replace(command, staying_ids=command.staying_ids | staying_ids))
    echo(context.app.minutes.election_statements(meeting_id)[election_id])
    if names := sorted({person.name for person in people if person.person_id in undecided_ids}):
        echo(_("Still in office, unless you use --leaves: {names}.", names=format_list(names)))


def remove_offices(context: CommandContext, arguments: Namespace) -> None:
    """Remove a meeting's latest election to offices.

    Raises ``UserError`` if the meeting has none.
    """
    elections = _load_office_elections(context, context.app.meetings.find(arguments.reference))
    if not elections:
        raise UserError(N_("No officer was elected at this meeting."))
    latest = elections[-1]
    context.app.voting.remove_vote(latest.meeting_id, build_election_key(latest.id))
    echo(_("Election of officers removed"))
