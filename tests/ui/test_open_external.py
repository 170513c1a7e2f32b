"""Test that one module starts other programs, and what it offers when none of them answers."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtCore import QProcess
from PySide6.QtGui import QDesktopServices

import secretariat.ui.open_external
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.open_external import open_file, show_in_folder
from tests.helpers.discovery import (
    find_modules,
)

_EXTERNAL_CALL = re.compile(
    r"openUrl|QDesktopServices|setOpenExternalLinks\(True|startDetached|startfile|webbrowser|xdg-open|os\.system"
)


@pytest.fixture
def no_external_program(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _url: False)


def test_only_open_external_starts_other_programs() -> None:
    assert find_modules(_EXTERNAL_CALL) == {secretariat.ui.open_external}


def test_opened_programs_inherit_no_path_of_the_installed_program(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bundle = tmp_path / "_internal"
    user_path = os.pathsep.join([f"{bundle}-tools", os.environ["PATH"]])
    monkeypatch.setattr(sys, "_MEIPASS", str(bundle), raising=False)
    monkeypatch.setenv("PATH", os.pathsep.join([str(bundle / "PySide6"), str(bundle), user_path]))
    monkeypatch.setenv("QT_PLUGIN_PATH", str(bundle / "PySide6" / "plugins"))
    monkeypatch.setenv("_PYI_ARCHIVE_FILE", str(tmp_path / "secretariat.pkg"))
    bundle.mkdir()
    environment = dict(os.environ)
    inherited: list[str] = []

    def start_program(*_arguments: object) -> bool:
        script = (
            "import os; print(ascii([os.getenv(name) for name in ('PATH', 'QT_PLUGIN_PATH', '_PYI_ARCHIVE_FILE')]))"
        )
        inherited.append(subprocess.check_output([sys.executable, "-S", "-c", script], text=True).strip())
        return True

    monkeypatch.setattr(QDesktopServices, "openUrl", start_program)
    monkeypatch.setattr(QProcess, "startDetached", start_program)
    for file in (bundle, tmp_path / "moved.pdf"):  # Windows opens the folder of each in its own way
        show_in_folder(file, pytest.fail)

    assert inherited == [ascii([user_path, None, None])] * 2
    assert dict(os.environ) == environment


def test_file_that_no_program_opens_offers_its_folder_then_its_path(
    window: MainWindow, home: Path, no_external_program: None
) -> None:
    open_file(window.context, home / "agenda.ics")
    notice = window.overlay.notice
    assert "agenda.ics" in notice.text.text()
    assert notice.folder.isVisible()
    notice.folder.click()
    assert str(home / "agenda.ics") in notice.text.text(), "no program shows folders either, so the path is given"
