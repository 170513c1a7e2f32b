"""Test two workstations that tick the same attendance list."""

from __future__ import annotations

import threading

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.meetings.models.meetings import Attendance
from tests.helpers.services.board_sample import at, prepare_board
from tests.helpers.services.holding import tick

pytestmark = pytest.mark.both_databases


@pytest.mark.release
def test_two_workstations_tick_each_person_exactly_once(app: Application, target: str, clock: FixedClock) -> None:
    """Test two workstations that work through the same queue from opposite ends and meet in the middle."""
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    other = Application(Store.open(target, clock=clock, actor="Basile Cordier", workstation="seat-2"))
    unexpected: list[BaseException] = []
    start = threading.Barrier(2)

    def tick_queue(workstation_app: Application, queue: list[int]) -> None:
        start.wait()
        for person_id in queue:
            try:
                tick(workstation_app, meeting, [person_id])
            except BaseException as error:
                unexpected.append(error)

    queue = list(people.values())
    threads = [
        threading.Thread(target=tick_queue, args=(app, queue)),
        threading.Thread(target=tick_queue, args=(other, queue[::-1])),
    ]

    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    other.close_without_backup()

    assert unexpected == []
    with app.store.read() as unit:
        assert sorted(row.party_id for row in unit.session.query(Attendance)) == sorted(queue)
    assert app.meetings.quorum(meeting).room == 17
