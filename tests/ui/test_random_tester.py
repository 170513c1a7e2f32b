"""Test that the random tester finds errors and wrong totals, replays them, and stays inside its temporary home."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.__main__ import main
from tests.helpers.random_tester.session import Action, Session

# Showing any page fails, provided that the network and the folder of the test are out of reach.
PLAYER_WITH_A_PLANTED_ERROR = """
import pathlib, socket, sys, unittest
from tests.helpers.random_tester import player

def fail(*_arguments):
    check = unittest.TestCase()
    check.assertRaises(socket.gaierror, socket.getaddrinfo, "127.0.0.1", 25)
    check.assertRaises(PermissionError, pathlib.Path(sys.argv[1]).with_name("outside").touch)
    raise ZeroDivisionError("planted")

player.MainWindow.return_to_page = player.MainWindow.show_settings = fail
player.main()
"""

# Accueil counts members who do not exist: one for each year since 2020.
PLAYER_WITH_A_PLANTED_TOTAL = """
from secretariat.features.members_tab import dashboard
from tests.helpers.random_tester import player

dashboard._count_members_by_day = lambda _rows, days: [day.year - 2020 for day in days]
player.main()
"""


@pytest.fixture
def start(tmp_path: Path) -> Path:
    file = tmp_path / "start.secretariat"
    assert main(["new", str(file), "--name", "Essai"]) == 0
    return file


def test_a_planted_error_is_found_and_replayed(tmp_path: Path, start: Path) -> None:
    player = ("-c", PLAYER_WITH_A_PLANTED_ERROR)
    session = Session(tmp_path / "first")
    session.play(start, seed=1, count=1, player=player)
    (finding,) = session.list_findings()
    assert finding.action_number == 1
    assert "ZeroDivisionError: planted" in finding.trace

    replay = Session(tmp_path / "replay")
    replay.replay(session, player)
    assert replay.list_actions() == session.list_actions()
    assert replay.list_findings() == [finding]


def test_a_planted_disagreement_is_found_at_the_end_of_a_session(tmp_path: Path, start: Path) -> None:
    session = Session(tmp_path / "first")

    session.play(start, seed=1, count=3, player=("-c", PLAYER_WITH_A_PLANTED_TOTAL))

    findings = [(finding.name, finding.trace) for finding in session.list_findings()]
    assert findings == [("screens disagree on active members", "Adhérents: 0; Accueil: 6")]


def test_a_replay_starts_at_the_recorded_time_and_moves_the_clock(tmp_path: Path, start: Path) -> None:
    original = Session(tmp_path)
    original.append("plan", {"start": str(start), "seed": 1, "time": "2028-03-01T08:00:00+00:00"})
    original.append("actions", Action("compare totals"))
    original.append("actions", Action("clock", value="2029-01-10T08:00:00+00:00"))
    original.append("actions", Action("compare totals"))
    replay = Session(tmp_path / "replay")

    replay.replay(original, ("-c", PLAYER_WITH_A_PLANTED_TOTAL))

    traces = [finding.trace for finding in replay.list_findings()]
    assert traces == ["Adhérents: 0; Accueil: 8", "Adhérents: 0; Accueil: 9"]


def test_saved_changes_are_counted_by_kind(tmp_path: Path) -> None:
    session = Session(tmp_path)
    for message in ("Payment of {amount} recorded for {name}, with enrolment for {year}", "Task recorded"):
        session.append("saved", {"action_number": 1, "message": message})

    assert session.count_saved_kinds() == {"payment": 1, "renewal": 1, "other": 1}
