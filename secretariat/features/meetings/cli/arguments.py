"""Declare and parse the arguments that several meeting commands share."""

from __future__ import annotations

import argparse

from secretariat.core.i18n import _
from secretariat.hookspecs.cli import Subparsers


def parse_resolution_numbers(text: str) -> tuple[int, ...]:
    """Parse a comma-separated list of resolution numbers, such as « 1,3 ».

    Raises ``ArgumentTypeError`` if the list is empty or holds anything but positive integers.
    """
    try:
        numbers = tuple(int(part) for part in text.replace(" ", "").split(",") if part)
    except ValueError:
        numbers = ()

    if not numbers or min(numbers) < 1:
        raise argparse.ArgumentTypeError(
            _("“{text}” is not a list of resolutions. Enter their numbers, for example 1,3", text=text)
        )
    return numbers


def add_meeting_group(commands: Subparsers, name: str, help_text: str) -> Subparsers:
    """Add a command that takes a meeting's reference and then an action; return the parsers of its actions."""
    parser = commands.add_parser(name, description=help_text)
    parser.add_argument("reference", metavar="REF")
    return parser.add_subparsers(dest="action", required=True)
