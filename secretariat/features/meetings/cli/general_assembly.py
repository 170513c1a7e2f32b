"""Register the commands that serve a general assembly, in the order of the help."""

from __future__ import annotations

from secretariat.features.meetings.cli.decisions import add_decision_commands
from secretariat.features.meetings.cli.extract import add_extract_command
from secretariat.features.meetings.cli.minute_book import add_minute_book_commands
from secretariat.features.meetings.cli.proxies import add_proxy_commands
from secretariat.features.meetings.cli.roll import add_roll_command
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the ``roll``, ``proxies``, ``extract``, ``decisions`` and minute book commands."""
    add_roll_command(commands)
    add_proxy_commands(commands)
    add_extract_command(commands)
    add_minute_book_commands(commands)
    add_decision_commands(commands)
