"""Test check-in from two workstations at once: nothing is lost, and nobody is counted twice."""

from __future__ import annotations

import threading
from collections import Counter

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, MeetingCheckOut
from secretariat.features.meetings.live_meeting.service.check_in import AlreadyPresentError
from tests.helpers.services.board_sample import at, prepare_board

pytestmark = pytest.mark.both_databases


def test_two_workstations_check_in_each_person_exactly_once(app: Application, target: str, clock: FixedClock) -> None:
    """Test two workstations that work through the same queue from opposite ends and meet in the middle."""
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    other = Application(Store.open(target, clock=clock, actor="Basile Cordier", workstation="seat-2"))
    accepted: list[tuple[int, int]] = []
    refused: list[UserError] = []
    unexpected: list[BaseException] = []
    start = threading.Barrier(2)

    def check_in_queue(workstation: int, workstation_app: Application, queue: list[int]) -> None:
        start.wait()
        for person_id in queue:
            try:
                workstation_app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=person_id))
                accepted.append((workstation, person_id))
            except AlreadyPresentError as user_error:
                refused.append(user_error)
            except BaseException as error:
                unexpected.append(error)

    queue = list(people.values())
    threads = [
        threading.Thread(target=check_in_queue, args=(1, app, queue)),
        threading.Thread(target=check_in_queue, args=(2, other, queue[::-1])),
    ]

    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    other.close_without_backup()

    assert unexpected == []
    counted = Counter(person_id for _workstation, person_id in accepted)
    assert counted == Counter(queue)
    assert len(refused) == len(queue)
    snapshot = app.live_meeting.snapshot(meeting)
    assert (len(snapshot.present), snapshot.votes) == (17, 17)


def test_movement_recorded_at_one_workstation_is_seen_at_the_other(
    app: Application, target: str, clock: FixedClock
) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    other = Application(Store.open(target, clock=clock, actor="Basile Cordier", workstation="seat-2"))
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))

    clock.instant = at(15, 20)
    other.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))
    assert app.live_meeting.snapshot(meeting).present == {}

    clock.instant = at(15, 30)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    assert list(other.live_meeting.snapshot(meeting).present) == [people["Hugo"]]
    other.close_without_backup()
