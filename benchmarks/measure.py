"""Runs both sides of a comparison in turns and keeps their medians."""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]


class NotMeasured(Exception):
    """What a promise is compared with is not installed here; the text says how to get it."""


def load() -> float | None:
    """How many processes wanted a processor during the last minute; nothing where the system does not tell."""
    return os.getloadavg()[0] if hasattr(os, "getloadavg") else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """One promise measured; ``ratio`` is how many times better than ``baseline``, kept when ≥ ``target``."""

    name: str
    value: float
    unit: str
    baseline: float
    ratio: float
    target: float
    note: str = ""
    load: float | None = field(default_factory=load)

    @property
    def is_kept(self) -> bool:
        return self.ratio >= self.target


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """One child process: seconds from its start to its end, its start on the shared clock, and what it answered."""

    seconds: float
    started: float
    answer: Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Bench:
    """What a benchmark may use: ``folder`` lives as long as the run, ``is_short`` asks for reduced sizes."""

    folder: Path
    is_short: bool

    def size(self, full: int, short: int) -> int:
        return short if self.is_short else full

    def process(self, *words: object) -> Run:
        """Carry out a program from its start to its end, our modules compiled as once installed; what it wrote."""
        environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"} | {
            "SECRETARIAT_HOME": str(self.folder / "home"),
            "SECRETARIAT_LANGUAGE": "fr",
            "PYTHONPATH": os.pathsep.join(filter(None, (str(ROOT), os.environ.get("PYTHONPATH", "")))),
        }
        command = [str(word) for word in words]
        started = time.perf_counter()
        done = subprocess.run(
            command, cwd=self.folder, env=environment, capture_output=True, text=True, encoding="utf-8", check=False
        )
        seconds = time.perf_counter() - started
        if done.returncode:
            raise RuntimeError(f"{' '.join(command)} ended with {done.returncode}:\n{done.stderr[-4000:]}")
        return Run(seconds=seconds, started=started, answer=done.stdout)

    def secretariat(self, *words: object) -> Run:
        """Carry out one of our commands as its user does."""
        return self.process(sys.executable, "-m", "secretariat", *words)

    def child(self, function: str, *arguments: Any) -> Run:
        """Call ``benchmarks.…:function(*arguments)`` in a fresh process."""
        run = self.process(sys.executable, "-m", "benchmarks.probe", function, json.dumps(arguments, default=str))
        return replace(run, answer=json.loads(run.answer.splitlines()[-1]))

    def in_turns(self, rounds: int, sides: Mapping[str, Callable[[], float]]) -> dict[str, float]:
        """The median of each side over ``rounds`` rounds in which the sides take turns."""
        taken: dict[str, list[float]] = {name: [] for name in sides}
        for turn in range(rounds):
            for name in sides if turn % 2 == 0 else reversed(tuple(sides)):
                taken[name].append(sides[name]())
        return {name: statistics.median(values) for name, values in taken.items()}


def processor_seconds() -> float:
    """What this process and those that it waited for took of the processors, whatever else was at work."""
    return time.process_time() + sum(os.times()[2:4])  # its own to the microsecond: small works take no tick


def resident_mib() -> float:
    """Memory that this process holds now (its peak where the system does not tell the present), in MiB."""
    try:
        pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
        return pages * os.sysconf("SC_PAGE_SIZE") / 2**20
    except OSError:
        return peak_mib()


def peak_mib() -> float:
    """The most memory that this process ever held, in MiB."""
    import resource

    with suppress(OSError):  # on Linux, what ``getrusage`` tells begins at the size of the parent
        return int(Path("/proc/self/status").read_text(encoding="ascii").partition("VmHWM:")[2].split()[0]) / 2**10
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return peak / (2**20 if sys.platform == "darwin" else 2**10)
