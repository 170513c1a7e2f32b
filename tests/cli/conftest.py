"""Provide fixtures that run commands in-process on a copy of the demo file."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from secretariat.__main__ import main
from secretariat.core.i18n import set_language
from tests.helpers.cli.runner import CliResult, Run


@pytest.fixture(autouse=True)
def _workstation(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    monkeypatch.delenv("SECRETARIAT_DB", raising=False)
    monkeypatch.setenv("QT_QPA_PLATFORM", "offscreen")


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    """Run ``secretariat …`` and return its exit code and what it printed."""

    def runner(*arguments: object) -> CliResult:
        capsys.readouterr()
        code = main([str(argument) for argument in arguments])
        set_language("fr")
        printed = capsys.readouterr()
        return CliResult(code, printed.out, printed.err)

    return runner


@pytest.fixture
def demo(demonstration: Path, tmp_path: Path) -> Path:
    """Return a copy of the demo file for one test."""
    copy = tmp_path / "demo.secretariat"
    shutil.copy(demonstration, copy)
    return copy
