"""Two seats at the door of the same meeting: nothing is lost, and nobody is counted twice."""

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


def test_two_seats_check_people_in_at_once(app: Application, target: str, clock: FixedClock) -> None:
    """Both work through the same queue from both ends, and meet in the middle."""
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    other = Application(Store.open(target, clock=clock, actor="Basile Cordier", workstation="seat-2"))
    accepted: list[tuple[int, int]] = []
    refused: list[UserError] = []
    unexpected: list[BaseException] = []
    start = threading.Barrier(2)

    def work(workstation: int, at_door: Application, queue: list[int]) -> None:
        start.wait()
        for person_id in queue:
            try:
                at_door.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=person_id))
                accepted.append((workstation, person_id))
            except AlreadyPresentError as user_error:
                refused.append(user_error)
            except BaseException as error:
                unexpected.append(error)

    queue = list(people.values())
    threads = [
        threading.Thread(target=work, args=(1, app, queue)),
        threading.Thread(target=work, args=(2, other, queue[::-1])),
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
    moment = app.live_meeting.snapshot(meeting)
    assert (len(moment.present), moment.votes) == (17, 17)


def test_a_departure_at_one_seat_is_known_at_the_other(app: Application, target: str, clock: FixedClock) -> None:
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
