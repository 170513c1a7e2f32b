"""Test the list of kept items in the settings."""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication
from PySide6.QtWidgets import QPushButton

from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.kept_items import EVERYTHING_TYPED, NOTHING_TYPED
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.windows import open_on_blank_page, settle
from tests.helpers.version_1_2_0 import unpack_file


def find_entry(window: MainWindow) -> QPushButton | None:
    """Open the settings, and return the entry of the list if it is shown."""
    dialog = window.show_settings()
    settle(window)
    shown = filter(QPushButton.isVisible, dialog.nav.findChildren(QPushButton))
    return next((entry for entry in shown if entry.text().startswith("Conservé")), None)


def test_the_list_is_not_offered_when_nothing_was_kept(window: MainWindow, home: Path) -> None:
    open_on_blank_page(window, str(unpack_file("club", home, *NOTHING_TYPED)))
    assert find_entry(window) is None
    window.show_settings().close()


@pytest.mark.gate
def test_a_text_is_read_and_copied_and_a_file_opened_and_saved(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    open_on_blank_page(window, str(unpack_file("cluster", home, *EVERYTHING_TYPED)))
    entry = find_entry(window)
    entry.click()
    settle(window)
    section = entry.window().section("kept_items")
    assert_no_cut_text(entry.window())
    assert entry.visibleRegion().boundingRect().width() >= entry.sizeHint().width()

    section.search.setText("fausse attaque")
    assert "<b>Gras</b> & <img src=x>" in section.text.toPlainText()
    assert section.text.isReadOnly()
    assert not section.open_button.isVisible()
    section.copy_button.click()
    assert QGuiApplication.clipboard().text() == section.view.current_row().text

    opened: list[QUrl] = []
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda url: opened.append(url) or True)
    window.context.ask_save = lambda _parent, _title, name, _types: home / name
    section.search.setText("Affiche.png")
    section.open_button.click()
    section.save_button.click()
    settle(window)
    assert [Path(url.toLocalFile()).read_bytes() for url in opened] == [b"poster"]
    assert (home / "Affiche.png").read_bytes() == b"poster"

    section.search.setText("introuvable")
    assert not section.text.toPlainText()
    entry.window().close()
