"""A command waits for its own room, and is the same as among all the others."""

from __future__ import annotations

import subprocess
import sys
from typing import Any

from secretariat.startup.cli.main import build_parser


def _below(parser: Any) -> dict[str, Any]:
    return next((action.choices for action in parser._actions if action.nargs == "A..."), {})


def _helps(parser: Any) -> list[Any]:
    return [parser.format_help(), *map(_helps, _below(parser).values())]


def test_each_command_asked_alone_is_the_one_of_the_whole_tree() -> None:
    whole = _below(build_parser())
    assert {"cards", "gifts"} <= whole.keys() == _below(build_parser("mistyped")).keys()
    for name, command in whole.items():
        assert _helps(_below(build_parser(name))[name]) == _helps(command), name


def test_the_cards_load_no_command_of_the_treasurer() -> None:
    script = (
        "import sys; from secretariat.__main__ import main; main(['--db', 'bank', 'cards', '--help']);"
        "sys.exit('secretariat.features.dues.cli' in sys.modules)"
    )
    subprocess.run([sys.executable, "-c", script], check=True, capture_output=True)
