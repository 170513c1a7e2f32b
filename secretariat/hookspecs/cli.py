"""Declare the hook for the commands of the command line."""

from __future__ import annotations

import argparse
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, TypeAlias

from secretariat.core.registry import Hook
from secretariat.core.structs import Struct
from secretariat.hookspecs.window import Tab

if TYPE_CHECKING:
    from secretariat.application import Application

# Quoted because the class is generic only for type checkers. argparse gives it no public name.
Subparsers: TypeAlias = "argparse._SubParsersAction[argparse.ArgumentParser]"


class CliCommands(Struct, frozen=True):
    """Declare top-level commands. ``add`` receives argparse's subparsers, and is called only if one is needed.

    ``--help`` lists each command with its parser's ``description``.
    """

    names: tuple[str, ...]
    add: Callable[[Subparsers], None]
    tab: Tab | None = None  # the heading in ``--help``; by default, that of the file and its settings


CLI_COMMANDS: Hook[CliCommands] = Hook()
"""The commands of a feature that is switched off only say how to switch it on."""

ONLINE_PAYMENT_COMMANDS: Hook[Callable[[Application, Path, argparse.Namespace], None]] = Hook()
"""Import HelloAsso's list of payments with the options of an import command, even if its feature is off."""
