"""The first page says when a copy was last verified; a second place is chosen once, from the settings."""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path

import pytest

from secretariat.application.copies import CopiesStanding
from secretariat.ui.home.page import HomePage
from secretariat.ui.home.safety import copies_text, last_copy
from secretariat.ui.main_window import MainWindow
from secretariat.ui.settings.backups import BackupsSection
from secretariat.ui.settings.dialog import open_settings
from tests.ui.hands import Hands
from tests.ui.windows import settle


def test_a_second_place_is_chosen_once_and_the_first_page_says_when_a_copy_was_verified(
    opened: MainWindow, home: Path, hands: Hands, monkeypatch: pytest.MonkeyPatch
) -> None:
    stick = home / "CLE USB"
    stick.mkdir()
    monkeypatch.setattr("secretariat.ui.settings.backups.ask_folder", lambda *_given: stick)
    dialog = open_settings(opened, opened.context, "backups")
    settle(opened)
    (section,) = dialog.findChildren(BackupsSection)
    hands.click(section.place_button)
    settle(opened)
    assert "CLE USB" in section.copied.detail.text()
    assert len(list(stick.glob("*/*.secretariat"))) == 1
    assert "même disque" in section.copied.text.text()
    monkeypatch.setattr("secretariat.base.places.is_on_same_disk", lambda *_files: False)  # as a real stick
    section.load()
    settle(opened)
    assert section.copied.property("strip") == "info"
    stick.rename(home / "drawer")
    section.load()
    settle(opened)
    assert section.copied.property("strip") == "warn"
    assert "branchez" in section.copied.detail.text()
    (home / "drawer").rename(stick)
    dialog.close()
    (page,) = opened.findChildren(HomePage)
    page.activate()
    settle(opened)
    assert "copie vérifiée à" in page.header.subtitle.text()
    assert "CLE USB" in page.header.subtitle.toolTip()


def test_an_older_copy_and_none_at_all_are_said_as_such() -> None:
    today = date(2027, 6, 17)
    assert last_copy(CopiesStanding(), today) == "pas encore de copie"
    made = CopiesStanding(made_at=datetime(2027, 6, 3, 18, 2), place=Path("/media/CLE"))
    assert last_copy(made, today).replace("\xa0", " ") == "copie vérifiée le 3 juin"
    assert "branchez" in copies_text(made)
    damaged = CopiesStanding(made_at=datetime(2027, 6, 3, 18, 2), is_damaged=True)
    assert last_copy(damaged, today) == "dernière copie abîmée"
    assert "abîmée" in copies_text(damaged)
