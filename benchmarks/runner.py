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
from typing import Any, TypeVar

T = TypeVar("T")
ROOT = Path(__file__).resolve().parents[1]
_TIMEOUT_SECONDS = 900


@dataclass(frozen=True)
class Figure:
    """Hold one comparison, as pairs of (our seconds, baseline seconds) measured one just after the other.

    ``case`` tells apart the figures of a row that has several. A figure without a ``target`` is only reported.
    """

    pairs: list[tuple[float, float]]
    target: float | None
    case: str = ""

    @property
    def seconds(self) -> float:
        return median(ours for ours, _baseline in self.pairs)

    @property
    def baseline_seconds(self) -> float:
        return median(baseline for _ours, baseline in self.pairs)

    @property
    def ratios(self) -> list[float]:
        return [ours / baseline for ours, baseline in self.pairs]

    @property
    def ratio(self) -> float:
        # A busy computer slows both sides of a pair, whereas the two median times may come from different moments.
        return median(self.ratios)

    @property
    def kept(self) -> bool | None:
        if self.target is None:
            return None
        return self.ratio <= self.target


@dataclass(frozen=True)
class Runner:
    """Start processes whose files and settings all stay in a temporary ``folder``."""

    folder: Path
    is_short: bool

    @property
    def rounds(self) -> int:
        return self.choose(5, short=1)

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

    def compare(self, ours: Callable[[], T], baseline: Callable[[], T]) -> list[tuple[T, T]]:
        """Call both sides in turns, and return (ours, baseline) for each round."""
        return [(ours(), baseline()) for _ in range(self.rounds)]
