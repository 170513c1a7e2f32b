"""Test the list of commands, and the command lines that open the window."""

from __future__ import annotations

import re

import pytest

from secretariat import __main__ as program
from secretariat.hookspecs.cli import CLI_COMMANDS
from tests.helpers.cli.runner import Run


@pytest.fixture
def windows(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Record the associations for which a window would open."""
    targets: list[str] = []
    monkeypatch.setattr(program, "_open_window", lambda target, _fill=None: targets.append(target) or 0)
    return targets


def test_the_help_lists_each_command_once_under_its_tab(run: Run) -> None:
    sections = {}
    for paragraph in run("--help").out.split("\n\n"):
        if names := re.findall(r"(?m)^ {2,4}([a-z][\w-]+)", paragraph):
            sections[paragraph.partition(":")[0].strip()] = names

    tabs = ["Accueil", "Adhérents", "Cotisations", "Comptes", "Événements", "Réunions", "Courrier"]
    assert list(sections) == ["Fichier et réglages", *tabs]
    assert sections["Fichier et réglages"][0] == "open"
    assert sections["Événements"] == ["events", "badges", "certificates"]

    listed = [name for names in sections.values() for name in names]
    assert all(listed.count(name) == 1 for group in CLI_COMMANDS.all() for name in group.names)


def test_open_has_its_own_help(run: Run, windows: list[str]) -> None:
    assert "secretariat open" in run("open", "--help").out
    assert windows == []


@pytest.mark.parametrize("line", ["--db club", "--db=club", "--db club open", "open club"])
def test_a_file_without_another_command_opens_the_window(
    run: Run, windows: list[str], monkeypatch: pytest.MonkeyPatch, line: str
) -> None:
    monkeypatch.setattr(program, "has_screen", lambda: True)
    assert run(*line.split()).code == 0
    assert windows == ["club"]


def test_a_file_alone_is_a_usage_error_without_a_screen(run: Run, windows: list[str]) -> None:
    assert run("--db", "club").code == 2
    assert windows == []
