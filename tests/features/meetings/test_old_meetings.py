"""Test that a past meeting is unchanged by later changes to statutes, dues, members and mandates."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import PARAMETERS, MeetingKind, ParameterType
from secretariat.features.committees.commands import EndMandate, SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.vote_order import load_vote_order
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.voting.commands import (
    RecordVote,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.commands import (
    BulkChange,
    ChangeState,
    EditContact,
    EditMember,
    SaveCategory,
    SaveCollege,
)
from secretariat.features.members.rules.members import State
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.board_meeting_scenario import play
from tests.helpers.services.board_sample import at as board_at
from tests.helpers.services.board_sample import prepare_board
from tests.helpers.services.holding import (
    name_chair,
    record_election,
    record_stay,
    tick,
)
from tests.helpers.services.meetings_sample import COMPANIES, prepare
from tests.helpers.setup_cache import cached_setup

pytestmark = pytest.mark.gate

PARIS = ZoneInfo("Europe/Paris")
LONG_AGO = date(2019, 1, 1)


def at(hour: int, minute: int = 0) -> datetime:
    """Return the given Paris time on the day of the assembly."""
    return datetime(2027, 6, 17, hour, minute, tzinfo=PARIS)


@cached_setup
def hold_assembly(app: Application, clock: FixedClock) -> tuple[int, dict[str, int]]:
    """Hold an assembly, and return its id and the ids of the members by name.

    It has three members present, one proxy, one departure, a vote by college and an election.
    """
    first = app.members.save_college(SaveCollege(name="Entreprises", weight="3/5"))
    second = app.members.save_college(SaveCollege(name="Territoires", weight="2/5"))
    sample = prepare(app)
    members = sample.members
    meeting = sample.meeting_id
    app.members.bulk_change(
        BulkChange(party_ids=tuple(members[name] for name in ("Abeille", "Brume", "Tramontane")), college_id=first)
    )
    app.members.bulk_change(
        BulkChange(party_ids=tuple(members[name] for name in ("Doyenne", "Perdue")), college_id=second)
    )
    for name, value in (("votes_by_college", True), ("blank_proxies", "to_president")):
        app.association.set_statute(build_rule(MeetingKind.ORDINARY, name, value, date(2020, 1, 1)))

    # A president, to whom the blank proxy goes.
    board = app.committees.save_committee(
        SaveCommittee(name="Conseil d’administration", kind=CommitteeKind.BOARD, seats=9)
    )
    choices = {choice.organisation_id: choice for choice in app.committees.person_choices()}
    app.committees.save_mandate(
        SaveMandate(
            committee_id=board,
            person_id=choices[members["Abeille"]].person_id,
            organisation_id=members["Abeille"],
            function=MandateFunction.PRESIDENT,
            starts_on=date(2026, 1, 1),
            planned_end_on=date(2029, 1, 1),
        )
    )

    resolution = app.voting.record_vote(RecordVote(meeting_id=meeting, title="Comptes"))
    app.meetings.convene(meeting, on=date(2027, 6, 1))
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=members["Perdue"]))
    clock.instant = at(18, 30)
    tick(app, meeting, [members[name] for name in ("Abeille", "Tramontane", "Doyenne")])
    name_chair(app, meeting, "Claire Aubert", "Karim Khelifi")

    counts = (
        GroupTally(college="Entreprises", tally=VoteTally(for_count=2)),
        GroupTally(college="Territoires", tally=VoteTally(for_count=1, against_count=1)),
    )
    app.voting.record_vote(RecordVote(meeting_id=meeting, resolution_id=resolution, counts=counts))
    record_stay(app, meeting, members["Doyenne"], left_after=resolution)
    record_election(app, meeting, board, {choices[members["Tramontane"]].person_id: 3}, seats=1, ballots=3)
    app.meetings.end_meeting(meeting, MeetingState.CLOSED)
    return meeting, members


def build_rule(kind: MeetingKind, name: str, value: Any, since: date) -> SetStatute:
    return SetStatute(meeting_kind=kind, name=name, value=value, article="art. 99", effective_on=since)


def read_meeting(app: Application, meeting: int) -> dict[str, Any]:
    """Read all that is recorded about a meeting, leaving out what depends on the current date."""
    with app.store.read() as unit:
        record = unit.get(Meeting, meeting)
        keys = (None, *load_vote_order(unit.session, meeting))
        moments = [load_attendance_at_vote(unit.session, record, key) for key in keys]
    return {
        "roll": app.meetings.roll(meeting),
        "statutes": app.meetings.detail(meeting).statutes,
        "moments": [(moment.present, moment.represented, moment.votes, moment.quorum) for moment in moments],
        "pouvoirs": app.proxies.detail(meeting).rows,
        "attendance": app.meetings.attendance(meeting),
        "resolutions": app.voting.resolutions(meeting),
        "elections": [
            (
                row.seats,
                row.round_rows,
                [candidate.elected_in for candidate in row.candidates],
                [(candidate.name, candidate.elected_in) for candidate in row.candidates],
            )
            for row in app.voting.elections(meeting)
        ],
        "minutes": read_rendered_minutes(app, meeting),
    }


def change_statutes(app: Application, _members: dict[str, int]) -> None:
    """Give every rule another value, backdated to before the meeting."""
    statutes = {kind: app.association.statutes(kind, date(2027, 6, 17)) for kind in MeetingKind}

    rules = []
    for parameter in PARAMETERS:
        for kind in parameter.kinds:
            current = getattr(statutes[kind], parameter.name)
            values: dict[ParameterType, Any] = {
                ParameterType.TEXT: "Une autre clause.",
                ParameterType.COUNT: (current or 0) + 3 if parameter.type is ParameterType.COUNT else None,
                ParameterType.LIMIT: 0 if current is None else None,
                ParameterType.YES_NO: not current,
                ParameterType.FRACTION: Fraction(9, 10),
                ParameterType.WORD: next((choice for choice in parameter.words if choice != current), current),
            }
            for since in (LONG_AGO, date(2021, 1, 1)):
                rules.append(build_rule(kind, parameter.name, values[parameter.type], since))
    app.association.set_statute(*rules)


def change_dues(app: Application, members: dict[str, int]) -> None:
    """Cancel every payment, and record a backdated one for the member who had not paid."""
    for payment in app.dues.payments():
        app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason="Chèque revenu"))
    app.dues.record_payment(RecordPayment(party_id=members["Brume"], paid_on=date(2027, 1, 10), amount=Decimal(300)))


def change_categories(app: Application, _members: dict[str, int]) -> None:
    row = next(row for row in app.members.categories() if row.id == COMPANIES)
    command = SaveCategory(id=row.id, version=row.version, name="Sociétés", votes=7, is_voting=False)
    with answering(lambda question: question.alternative == "Renommer partout"):
        app.members.save_category(command)


def change_colleges(app: Application, _members: dict[str, int]) -> None:
    for row, weight in zip(app.members.colleges(), ("1/10", "9/10"), strict=True):
        app.members.save_college(SaveCollege(id=row.id, version=row.version, name=f"Ex-{row.name}", weight=""))
        row = next(college for college in app.members.colleges() if college.id == row.id)
        app.members.save_college(SaveCollege(id=row.id, version=row.version, name=row.name, weight=weight))


def change_states(app: Application, members: dict[str, int]) -> None:
    for name, state in (("Abeille", State.RESIGNED), ("Tramontane", State.SUSPENDED), ("Perdue", State.EXCLUDED)):
        app.members.change_state(
            ChangeState(
                party_id=members[name], state=state, since=date(2027, 2, 1), decided_by="Conseil", reason="Départ"
            )
        )


def change_names(app: Application, members: dict[str, int]) -> None:
    for name in ("Abeille", "Doyenne"):
        detail = app.members.member(members[name])
        app.members.edit_member(EditMember(party_id=members[name], version=detail.version, name=f"Ex {name}"))
        for contact in detail.contacts:
            app.members.edit_contact(EditContact(contact_id=contact.id, first_name="Autre", last_name="Personne"))


def change_mandates(app: Application, _members: dict[str, int]) -> None:
    """End all mandates and add a president with a backdated mandate."""
    for row in app.committees.mandates():
        app.committees.end_mandate(EndMandate(mandate_id=row.id, ended_on=row.starts_on, reason="Erreur"))

    board_id = next(body.id for body in app.committees.committees() if body.kind is CommitteeKind.BOARD)
    in_office = {row.person_id for row in app.committees.mandates()}
    choice = next(
        (choice for choice in app.committees.person_choices() if choice.person_id not in in_office),
        app.committees.person_choices()[0],
    )
    app.committees.save_mandate(
        SaveMandate(
            committee_id=board_id,
            person_id=choice.person_id,
            organisation_id=choice.organisation_id,
            function=MandateFunction.PRESIDENT,
            starts_on=date(2026, 9, 1),
            planned_end_on=date(2030, 1, 1),
        )
    )


CHANGES: tuple[Callable[[Application, dict[str, int]], None], ...] = (
    change_statutes,
    change_dues,
    change_categories,
    change_colleges,
    change_states,
    change_mandates,
)


def read_assembly_around(
    app: Application, clock: FixedClock, change: Callable[[Application, dict[str, int]], None]
) -> tuple[int, dict[str, Any], dict[str, Any]]:
    """Hold an assembly, and return its id and what is recorded about it before and long after ``change``."""
    meeting, members = hold_assembly(app, clock)
    before = read_meeting(app, meeting)
    assert app.meetings.detail(meeting).state is MeetingState.CLOSED
    assert app.meetings.quorum(meeting).counted == 3 + 1  # the members present and the proxy

    clock.instant += timedelta(days=40)
    change(app, members)
    clock.instant += timedelta(days=400)
    return meeting, before, read_meeting(app, meeting)


@pytest.mark.parametrize("change", CHANGES, ids=lambda change: change.__name__)
def test_past_assembly_is_unchanged_by_later_changes(
    app: Application, clock: FixedClock, change: Callable[[Application, dict[str, int]], None]
) -> None:
    _meeting, before, after = read_assembly_around(app, clock, change)
    assert [name for name in before if before[name] != after[name]] == []


def test_past_assembly_keeps_the_names_of_its_day_after_a_renaming(app: Application, clock: FixedClock) -> None:
    meeting, before, after = read_assembly_around(app, clock, change_names)
    assert [name for name in before if name != "minutes" and before[name] != after[name]] == []

    # Minutes generated after a renaming may lack a civility, so only the names in them are checked.
    assert "Claire Aubert" in after["minutes"]
    app.meetings.set_attendees_listed(meeting, True)
    assert "pouvoir à Abeille Data" in read_rendered_minutes(app, meeting)


@pytest.mark.parametrize("change", [change_statutes, change_mandates], ids=lambda change: change.__name__)
def test_past_board_meeting_is_unchanged_by_later_changes(
    app: Application, clock: FixedClock, change: Callable[[Application, dict[str, int]], None]
) -> None:
    meeting, people, _figures = play(app, clock)
    app.meetings.end_meeting(meeting, MeetingState.CLOSED)
    before = read_meeting(app, meeting)

    clock.instant += timedelta(days=40)
    change(app, people)
    clock.instant += timedelta(days=400)
    after = read_meeting(app, meeting)
    assert [name for name in before if before[name] != after[name]] == []


def test_minutes_of_a_past_board_meeting_keep_the_bureau_offices_of_that_day(
    app: Application, clock: FixedClock
) -> None:
    meeting, people = prepare_board(app)
    enter_officers(app, ((MandateFunction.TREASURER, people["Maud"]),))
    clock.instant = board_at(15, 0)
    tick(app, meeting)
    name_chair(app, meeting, "Alix Renard")
    app.meetings.end_meeting(meeting, MeetingState.CLOSED)

    before = read_rendered_minutes(app, meeting)
    assert "Mme Maud Texier (trésorière)" in " ".join(before.split())

    clock.instant += timedelta(days=40)
    change_mandates(app, people)
    assert read_rendered_minutes(app, meeting) == before
