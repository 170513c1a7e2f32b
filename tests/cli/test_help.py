"""Test the list of commands, and the command lines that open the window."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from argparse import ArgumentParser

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


def test_every_command_is_described_in_the_help(run: Run) -> None:
    output = run("--help").out
    assert re.search(r"(?m)^  votes +gérer", output)
    assert "None" not in output


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("cards", "secretariat cards : "),
        ("frobnicate", "choix inconnu : 'frobnicate'"),
        ("demo --profile lune", "choix inconnu : 'lune'"),
        ("demo --members", "(--members)"),
        ("demo --keep=1", "(--keep)"),
        ("members list --{x}", "--{x}"),
    ],
)
def test_usage_errors_have_no_english(run: Run, line: str, expected: str) -> None:
    result = run(*line.split())
    error = " ".join(result.err.split())

    assert result.code == 2
    assert error.startswith("utilisation : ")
    assert expected in error
    assert not re.search(r"\b(error|invalid|expected|required|ignored|unrecognized)\b", error)


def test_other_parsers_of_the_process_stay_in_english(run: Run) -> None:
    run("--help")
    assert ArgumentParser(prog="other").format_usage() == "usage: other [-h]\n"


def test_redirected_output_is_utf8_whatever_the_code_page() -> None:
    environment = os.environ | {"PYTHONIOENCODING": "cp1252", "SECRETARIAT_LANGUAGE": "fr"}
    command = [sys.executable, "-m", "secretariat"]

    assert "Secrétariat".encode() in subprocess.check_output([*command, "--version"], env=environment)
    assert "−12".encode() in subprocess.run([*command, "−12"], env=environment, capture_output=True).stderr
