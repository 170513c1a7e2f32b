"""Define the types of the ``run`` fixture, which runs the command line."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class CliResult:
    """Hold the exit code and output of a finished command."""

    code: int
    out: str
    err: str


Run = Callable[..., CliResult]
