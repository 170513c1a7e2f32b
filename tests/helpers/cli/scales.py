"""Provide shared test setup: scales."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.helpers.cli.runner import Run


def run_json(run: Run, demo: Path, *arguments: object) -> Any:
    ran = run("--db", demo, *arguments, "--json")
    assert ran.code == 0, ran.err
    return json.loads(ran.out)
