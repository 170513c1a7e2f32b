"""Test that no test depends on the speed of the computer."""

from __future__ import annotations

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
STOPWATCH = re.compile(r"\b(?:perf_counter|monotonic|process_time|thread_time|time\.time|QElapsedTimer)\(")
ALLOWED_FILES = {
    "helpers/relative_timing.py": "compares two durations from the same run",
    "helpers/microsoft_servers.py": "defines a simulated clock, and reads no real one",
    "helpers/cups_server.py": "stops waiting for a server that does not start",
    "helpers/writer_process.py": "lets a program live for a while before it is killed",
    "helpers/random_kills.py": "measures each stage of a task, in order to interrupt it",
    "helpers/random_tester/player.py": "stops waiting for a job or for a control that does not come",
    "core/test_sandbox.py": "distinguishes a reader that was stopped from one that reached its two-minute limit",
    "application/test_damaged_files.py": "treats a minute spent on one small file as a hang",
}


def test_only_the_listed_test_files_read_a_stopwatch() -> None:
    offenders = [path for path in ROOT.rglob("*.py") if STOPWATCH.search(path.read_text("utf-8"))]
    assert {path.relative_to(ROOT).as_posix() for path in offenders} == set(ALLOWED_FILES)
