"""Run a live meeting in child processes that are killed at random, for ``test_kill_live_meeting``.

Each child continues from the previous one and writes a line per completed action. The parent then prints the saved
state next to the acknowledged actions.
"""

from __future__ import annotations

import json
import os
import random
import select
import signal
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from secretariat.application import Application
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, MeetingCheckOut, TakeNote
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.voting.commands import RecordNamedVotes

MAX_LIFETIME = 0.25  # of a child, in seconds


def main(file: str, meeting_id: int, resolution_id: int, times: int) -> None:
    rng = random.Random(20270617)
    acknowledged: list[list[Any]] = []
    for _round in range(times):
        acknowledged += _run_and_kill_child(file, meeting_id, resolution_id, rng)
        print(json.dumps({"acknowledged": acknowledged, **_read_saved_state(file, meeting_id)}), flush=True)


def _run_and_kill_child(file: str, meeting_id: int, resolution_id: int, rng: random.Random) -> list[list[Any]]:
    reading, writing = os.pipe()
    child = os.fork()
    if child == 0:
        os.close(reading)
        app = Application(Store.open(file, workstation="seat-1"))
        for line in _perform_actions(app, meeting_id, resolution_id):
            os.write(writing, (json.dumps(line) + "\n").encode())
        os._exit(0)
    os.close(writing)

    # Wait for the first line, then kill the child after a random delay.
    select.select([reading], [], [], 20)
    until = time.monotonic() + rng.uniform(0, MAX_LIFETIME)
    while time.monotonic() < until:
        select.select([], [], [], 0.005)
    os.kill(child, signal.SIGKILL)
    os.waitpid(child, 0)

    with os.fdopen(reading, "rb") as stream:
        return [json.loads(line) for line in stream.read().split(b"\n") if line.endswith(b"]")]


def _perform_actions(app: Application, meeting_id: int, resolution_id: int) -> Iterator[list[Any]]:
    """Record arrivals, departures, votes and notes forever, yielding after each one completes."""
    while True:
        detail = app.live_meeting.detail(meeting_id)
        present = set(detail.snapshot().present)
        for elector in detail.electors:
            if elector.party_id in present:
                app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting_id, party_id=elector.party_id))
                yield ["left", elector.party_id]

            app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting_id, party_id=elector.party_id))
            yield ["arrived", elector.party_id]

            choice = random.choice((BallotChoice.FOR, BallotChoice.AGAINST))
            app.voting.record_named_votes(
                RecordNamedVotes(resolution_id=resolution_id, choices={elector.party_id: choice})
            )
            yield ["vote", elector.party_id, str(choice)]

            note = app.live_meeting.take_note(TakeNote(meeting_id=meeting_id, text=f"Note de {elector.name}"))
            yield ["note", note]


def _read_saved_state(file: str, meeting_id: int) -> dict[str, Any]:
    app = Application(Store.open(file, workstation="seat-2"))
    detail = app.live_meeting.detail(meeting_id)
    integrity = app.store.check_integrity()
    app.store.close()

    with raw_connection(Path(file)) as connection:
        votes = {str(party): choice for party, choice in connection.execute("SELECT party_id, choice FROM named_vote")}
    return {
        "integrity": integrity,
        "movements": [[str(row.kind), row.party_id] for row in detail.movements],
        "notes": [row.id for row in detail.notes],
        "votes": votes,
    }


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), int(sys.argv[4]))
