"""Whatever is handed to another program may be refused: one door, and what works instead."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from PySide6.QtGui import QDesktopServices

import secretariat.ui.open_external
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.open_external import open_file
from tests.helpers.discovery import (
    find_modules,
)

_WAYS_OUT = re.compile(
    r"openUrl|QDesktopServices|setOpenExternalLinks\(True|startDetached|startfile|webbrowser|xdg-open|os\.system"
)


@pytest.fixture
def nobody_answers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _url: False)


def test_there_is_one_door_to_other_programs() -> None:
    assert find_modules(_WAYS_OUT) == {secretariat.ui.open_external}


def test_a_file_that_no_program_opens_can_be_found(window: MainWindow, home: Path, nobody_answers: None) -> None:
    open_file(window.context, home / "agenda.ics")
    notice = window.overlay.notice
    assert "agenda.ics" in notice.text.text()
    assert notice.folder.isVisible()
    notice.folder.click()
    assert str(home / "agenda.ics") in notice.text.text(), "no window shows folders either: the path is said"
