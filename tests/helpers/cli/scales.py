"""Read the JSON output of a command."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.helpers.cli.runner import Run


def run_json(run: Run, demo: Path, *arguments: object) -> Any:
    result = run("--db", demo, *arguments, "--json")
    assert result.code == 0, result.err
    return json.loads(result.out)
