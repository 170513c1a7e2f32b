"""The board often meets on the day of the assembly that renews it: the former one before, the new one afterwards."""

from __future__ import annotations

from datetime import date, time

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import EndMandate, SaveCommittee, SaveMandate
from secretariat.features.committees.rows import CommitteeWarningKind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from tests.helpers.services.board_sample import NAMES, at, prepare_board

DAY = date(2027, 6, 17)  # the board meets at 15:00
NEW = "Rose Vidal"


def plan(app: Application, kind: MeetingKind, hour: int) -> int:
    return app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=DAY, starts=time(hour), room="Siège"))


def renewed(app: Application, leaver: str = "Hugo") -> int:
    """On that day Basile begins another mandate, and Rose takes the seat of another; the id of the board's meeting."""
    meeting, people = prepare_board(app)
    with app.store.write("People") as unit:
        rose = unit.add(Party(kind=PartyKind.PERSON, name=NEW, sort_key="vidal rose", folded_name=NEW)).id
    former = {mandate.person_id: mandate for mandate in app.committees.mandates()}
    for leaving, entering in ((people["Basile"], people["Basile"]), (people[leaver], rose)):
        mandate = former[leaving]
        app.committees.end_mandate(EndMandate(mandate_id=mandate.id, ended_on=DAY))
        app.committees.save_mandate(
            SaveMandate(
                body_id=mandate.body_id,
                person_id=entering,
                function=mandate.function,
                starts_on=DAY,
                planned_end_on=date(2029, 6, 1),
            )
        )
    return meeting


@pytest.mark.parametrize(("assemblies", "is_new"), [((), True), ((10,), True), ((18,), False), ((10, 18), True)])
def test_one_board_meets_on_that_day_not_both(
    app: Application, clock: FixedClock, assemblies: tuple[int, ...], is_new: bool
) -> None:
    meeting = renewed(app)
    clock.instant = at(15, 0)
    for hour in assemblies:
        plan(app, MeetingKind.ORDINARY, hour)
    roll = app.meetings.roll(meeting)
    expected = {*NAMES, NEW} - {"Hugo Delmas" if is_new else NEW}
    assert sorted(entry.name for entry in roll.entries) == sorted(expected)
    assert app.meetings.recipient_count(meeting) == len(expected)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=roll.entries[0].party_id))
    assert {entry.name for entry in app.meetings.roll(meeting).entries} == expected  # as they are kept from now on


def test_the_seats_are_not_counted_twice_on_that_day(app: Application) -> None:
    renewed(app)
    (board,) = app.committees.committee_details(DAY)
    assert len(board.seats) == board.body.sitting_count == board.body.seats
    assert CommitteeWarningKind.ABOVE_SEATS not in {warning.kind for warning in board.warnings}


def test_who_leaves_with_nobody_in_his_place_sits_until_the_evening(app: Application) -> None:
    meeting, _people = prepare_board(app)
    app.committees.end_mandate(EndMandate(mandate_id=app.committees.mandates()[-1].id, ended_on=DAY))
    assert len(app.meetings.roll(meeting).entries) == len(NAMES)


def test_blank_pouvoirs_of_the_new_board_go_to_the_new_president(app: Application) -> None:
    meeting = renewed(app, "Alix")
    (rose,) = (entry.party_id for entry in app.meetings.roll(meeting).entries if entry.name == NEW)
    assert app.live_meeting.detail(meeting).president_id == rose


@pytest.mark.parametrize(("hour", "count"), [(14, 1), (16, 2)])
def test_who_is_elected_to_the_bureau_sits_once_the_board_has_met(app: Application, hour: int, count: int) -> None:
    _meeting, people = prepare_board(app)
    plan(app, MeetingKind.ORDINARY, 10)
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    for name, day in (("Alix", date(2026, 6, 1)), ("Hugo", DAY)):
        app.committees.save_mandate(SaveMandate(body_id=bureau, person_id=people[name], starts_on=day))
    assert len(app.meetings.roll(plan(app, MeetingKind.BUREAU, hour)).entries) == count
