"""Declare the hook for the commands of the command line."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from secretariat.core.registry import Hook


@dataclass(frozen=True, slots=True)
class CliCommands:
    """Declare top-level commands. ``add`` receives argparse's subparsers, and is called only if one is needed."""

    names: tuple[str, ...]
    add: Callable[[Any], None]


CLI_COMMANDS: Hook[CliCommands] = Hook()
"""The commands of a feature that is switched off only say how to switch it on."""
