"""Run both sides of a comparison in turns, in fresh processes."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
_TIMEOUT_SECONDS = 900


@dataclass(frozen=True)
class Figure:
    """Hold one comparison. ``case`` tells apart the figures of a row that has several."""

    seconds: float
    baseline_seconds: float
    target: float
    case: str = ""

    @property
    def ratio(self) -> float:
        return self.seconds / self.baseline_seconds

    @property
    def kept(self) -> bool:
        return self.ratio <= self.target


@dataclass(frozen=True)
class Runner:
    """Start processes whose files and settings all stay in a temporary ``folder``."""

    folder: Path
    is_short: bool

    def choose(self, full: int, *, short: int) -> int:
        return short if self.is_short else full

    def new_path(self, name: str = "association.secretariat") -> Path:
        """Return a path in a new, empty folder."""
        return Path(tempfile.mkdtemp(dir=self.folder)) / name

    def copy(self, file: Path) -> Path:
        return shutil.copyfile(file, self.new_path(file.name))

    def run_module(self, module: str, *arguments: object, home: Path | None = None) -> str:
        """Run ``python -m module`` and return its output. Raise ``RuntimeError`` if it fails."""
        environment = os.environ | {
            "SECRETARIAT_HOME": str(home or self.new_path("home")),
            "SECRETARIAT_LANGUAGE": "fr",
            "PYTHONPATH": os.pathsep.join(filter(None, (str(ROOT), os.environ.get("PYTHONPATH")))),
            "PYTHONIOENCODING": "utf-8",
        }
        environment.pop("PYTHONDONTWRITEBYTECODE", None)  # an installed program does not compile at each start
        command = [sys.executable, "-m", module, *map(str, arguments)]
        process = subprocess.run(
            command, cwd=self.folder, env=environment, capture_output=True, encoding="utf-8", timeout=_TIMEOUT_SECONDS
        )
        if process.returncode:
            raise RuntimeError(f"{' '.join(command)} exited with {process.returncode}:\n{process.stderr[-4000:]}")
        return process.stdout

    def time_module(self, module: str, *arguments: object) -> float:
        """Return the seconds that ``python -m module`` takes from start to exit."""
        start = time.perf_counter()
        self.run_module(module, *arguments)
        return time.perf_counter() - start

    def call(self, function: str, *arguments: object) -> Any:
        """Return the result of ``module:function`` of this package, called in a fresh process."""
        # Each file has its own settings: the program opens a copy of a file it already knows as read-only.
        home = next((file.with_name("home") for file in arguments if isinstance(file, Path)), None)
        output = self.run_module("benchmarks.child", function, json.dumps(arguments, default=str), home=home)
        return json.loads(output.splitlines()[-1])

    def time_startup(self, function: str, *arguments: object) -> float:
        """Return the seconds from launching a process to the ``perf_counter`` instant that ``function`` returns."""
        start = time.perf_counter()  # this clock is shared by all processes
        return self.call(function, *arguments) - start

    def compare(self, ours: Callable[[], float], baseline: Callable[[], float], *, rounds: int) -> tuple[float, float]:
        """Return the median of each side, which discards a first round slowed by cold caches."""
        return compute_medians([(ours(), baseline()) for _ in range(self.choose(rounds, short=1))])


def compute_medians(pairs: list[tuple[float, float]]) -> tuple[float, float]:
    ours, baseline = zip(*pairs, strict=True)
    return median(ours), median(baseline)
