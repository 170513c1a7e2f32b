"""Test the parts of a mixed assembly that began with its extraordinary business."""

from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from tests.helpers.club import create_club
from tests.helpers.meetings import read_rendered_minutes

TITLES = ["Statuts", "Comptes", "Budget"]


@pytest.fixture
def meeting_id(app: Application) -> int:
    create_club(app)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.MIXED, held_on=app.today - timedelta(days=9)))
    app.minutes.begin_minutes(meeting_id)
    for title in TITLES:
        app.minutes.write_topic(SaveAgendaItem(meeting_id=meeting_id, title=title, ballot=Ballot.OPEN))
    return meeting_id


def test_items_take_the_part_of_their_type_in_the_order_typed(app: Application, meeting_id: int) -> None:
    app.voting.create_resolutions_from_agenda(meeting_id)

    lines = read_rendered_minutes(app, meeting_id).splitlines()
    headings = [line.split()[-1] for line in lines if line.startswith("#")]
    assert headings[:5] == ["extraordinaire", "Statuts", "ordinaire", "Comptes", "Budget"]
    assert [row.title for row in app.voting.resolutions(meeting_id)] == TITLES


def test_moving_an_item_past_the_edge_of_its_part_swaps_the_parts(app: Application, meeting_id: int) -> None:
    statutes, accounts, _budget = app.meetings.detail(meeting_id).agenda

    app.minutes.move_topic(accounts.id, 1)
    assert [item.title for item in app.meetings.detail(meeting_id).agenda] == ["Comptes", "Budget", "Statuts"]

    app.minutes.move_topic(statutes.id, 2)
    assert [item.title for item in app.meetings.detail(meeting_id).agenda] == TITLES


def test_an_item_that_changes_part_takes_its_vote_along(app: Application, meeting_id: int) -> None:
    app.voting.create_resolutions_from_agenda(meeting_id)
    item_id = app.meetings.detail(meeting_id).agenda[-1].id
    part = AssemblyPart.EXTRAORDINARY

    app.minutes.write_topic(
        SaveAgendaItem(meeting_id=meeting_id, item_id=item_id, title="Budget", ballot=Ballot.OPEN, part=part)
    )

    assert [row.title for row in app.voting.resolutions(meeting_id)] == ["Statuts", "Budget", "Comptes"]
