"""Test that a program killed repeatedly during a live meeting loses no acknowledged arrival, vote or note."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import SystemClock
from secretariat.db.store import Store
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.voting.commands import SaveResolution
from tests.helpers.services.board_sample import prepare_board

pytestmark = pytest.mark.release

MEETING_SCRIPT = Path(__file__).with_name("kill_live_meeting.py")
KILL_COUNT = 50


@pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot fork; test_kill_import kills a process there")
def test_live_meeting_killed_fifty_times_loses_no_acknowledged_action(tmp_path: Path) -> None:
    file = tmp_path / "sitting.secretariat"
    app = Application(Store.create(file, workstation="seat-1"))
    meeting, people = prepare_board(app)
    now = SystemClock().now()
    for person_id in people.values():
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=person_id, at=now - timedelta(hours=1)))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting, at=now - timedelta(hours=1)))
    resolution = app.voting.save_resolution(
        SaveResolution(meeting_id=meeting, title="Budget", text="Le budget est adopté.", method=VoteProcedure.ROLL_CALL)
    )
    app.voting.open_vote(resolution)
    app.close()

    process = subprocess.run(
        [sys.executable, str(MEETING_SCRIPT), str(file), str(meeting), str(resolution), str(KILL_COUNT)],
        capture_output=True,
        text=True,
        timeout=300,
        env={**os.environ, "PYTHONPATH": str(MEETING_SCRIPT.parents[2])},
    )
    assert process.returncode == 0, process.stderr[-2000:]
    rounds = [json.loads(line) for line in process.stdout.splitlines()]
    assert len(rounds) == KILL_COUNT

    acknowledged_count = 0
    movements: list[list[object]] = []
    votes: dict[str, str] = {}
    for report in rounds:
        assert report["integrity"] == "ok"
        new_actions = report["acknowledged"][acknowledged_count:]
        acknowledged_count = len(report["acknowledged"])

        # A child may be killed between saving an action and acknowledging it, so one more action may be saved.
        new_movements = [[kind, *values] for kind, *values in new_actions if kind in ("arrived", "left")]
        saved_movements = report["movements"]
        if not movements:  # the first round starts from the arrivals before the opening
            movements = saved_movements[: len(people)]
        movements = movements + new_movements
        assert saved_movements[: len(movements)] == movements
        assert len(saved_movements) <= len(movements) + 1
        movements = saved_movements

        note_ids = {values[0] for kind, *values in new_actions if kind == "note"}
        assert note_ids <= set(report["notes"])

        new_votes = [values for kind, *values in new_actions if kind == "vote"]
        votes |= {str(party_id): choice for party_id, choice in new_votes}
        assert votes.keys() <= report["votes"].keys()
        assert sum(votes.get(party) != choice for party, choice in report["votes"].items()) <= 1
        votes = report["votes"]

    assert acknowledged_count > KILL_COUNT, process.stderr[-2000:]
