"""Whatever is handed to another program may be refused: one door, and what works instead (MAIL-03, MAIL-06)."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication

import secretariat
from secretariat.ui import handing
from secretariat.ui.handing import mail_url, open_file, write_message
from secretariat.ui.main_window import MainWindow

SOURCE = Path(secretariat.__file__).parent
_WAYS_OUT = re.compile(
    r"openUrl|QDesktopServices|setOpenExternalLinks\(True|startDetached|startfile|webbrowser|xdg-open|os\.system"
)


@pytest.fixture
def nobody_answers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _url: False)


def test_there_is_one_door_to_other_programs() -> None:
    """MAIL-03."""
    found = {
        file.relative_to(SOURCE).as_posix()
        for file in SOURCE.rglob("*.py")
        if _WAYS_OUT.search(file.read_text(encoding="utf-8"))
    }
    assert found == {"ui/handing.py"}


def test_where_no_mail_program_answers_the_address_is_one_click_away(window: MainWindow, nobody_answers: None) -> None:
    """MAIL-03."""
    notice = window.overlay.notice
    assert not write_message(window.context, ["anne@example.org"])
    assert "Aucune messagerie" in notice.text.text()
    notice.action.click()
    assert QGuiApplication.clipboard().text() == "anne@example.org"


def test_a_system_that_says_yes_and_opens_nothing_leaves_the_addresses_too(
    window: MainWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    """MAIL-03."""
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _url: True)
    assert write_message(window.context, ["a@example.org", "b@example.org"])
    window.overlay.notice.action.click()
    assert QGuiApplication.clipboard().text() == "a@example.org; b@example.org"


def test_a_file_that_no_program_opens_can_be_found(window: MainWindow, home: Path, nobody_answers: None) -> None:
    """MAIL-03."""
    open_file(window.context, home / "agenda.ics")
    notice = window.overlay.notice
    assert "agenda.ics" in notice.text.text()
    assert notice.folder.isVisible()
    notice.folder.click()
    assert str(home / "agenda.ics") in notice.text.text(), "no window shows folders either: the path is said"


@pytest.mark.parametrize(("program", "separator"), [("Outlook.URL.mailto.15", ";"), ("ThunderbirdURL", ","), ("", ",")])
def test_several_readers_are_separated_as_the_mail_program_wants_it(
    monkeypatch: pytest.MonkeyPatch, program: str, separator: str
) -> None:
    """MAIL-06."""
    monkeypatch.setattr(handing, "mail_program", lambda: program)
    assert mail_url(["a@x.fr", "b@x.fr"]) == QUrl(f"mailto:?bcc=a@x.fr{separator}b@x.fr")
    assert separator in mail_url(["a@x.fr", "b@x.fr"]).toString(QUrl.ComponentFormattingOption.FullyEncoded)


def test_a_link_carries_the_form_of_a_domain_that_every_program_takes() -> None:
    """MAIL-02."""
    assert mail_url(["a@café.fr"], "Une place").toEncoded().data() == b"mailto:a@xn--caf-dma.fr?subject=Une%20place"


def test_a_guest_recorded_with_an_accent_long_ago_stops_no_message() -> None:
    """MAIL-02."""
    assert mail_url(["hélène@example.org"]).toEncoded().data() == b"mailto:h%C3%A9l%C3%A8ne@example.org"
