"""Add the costs of the window's main actions to those of an association of the sweep."""

from __future__ import annotations

import json
import os

from benchmarks.command_costs import FILE_NAME, Cost, MeasuredAssociation
from benchmarks.runner import Runner


def sweep_window(association: MeasuredAssociation) -> None:
    """Play the actions on a copy of the file, in a fresh process: a fork would have every module loaded."""
    if not association.has_window:
        return

    def play() -> int:
        os.environ["QT_QPA_PLATFORM"] = "offscreen"
        runner = Runner(association.folder, is_short=False)
        print(json.dumps(runner.call("scenarios.gestures:play", runner.copy(association.folder / FILE_NAME))))
        return 0

    for title, cost in json.loads(association.call("", play) or "{}").items():
        association.costs[f"[{title}]"] = Cost(**cost)
