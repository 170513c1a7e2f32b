"""Test that the random tester finds an error, replays it, and stays inside its temporary home."""

from __future__ import annotations

from pathlib import Path

from secretariat.__main__ import main
from tests.helpers.random_tester.session import Session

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


def test_a_planted_error_is_found_and_replayed(tmp_path: Path) -> None:
    start = tmp_path / "start.secretariat"
    assert main(["new", str(start), "--name", "Essai"]) == 0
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
