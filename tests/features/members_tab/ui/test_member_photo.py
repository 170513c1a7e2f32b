"""Test the photo on a member's record: chosen, dropped, pasted, removed or imported."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import QMimeData, QPoint, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QImage
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu

from secretariat.application import Application
from secretariat.features.members_tab.routes import ImportPhotosRoute
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.features.members_tab.ui.photo_folder_dialog import PhotoFolderDialog
from secretariat.ui.dialogs import file_chooser
from secretariat.ui.theme import Theme
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.portraits import draw_portrait
from tests.helpers.ui.members_sample import open_page, settle


@pytest.fixture
def page(app: Application, app_theme: Theme, qtbot: Any) -> Iterator[MembersPage]:
    create_club(app)
    anne = add_person(app, "Anne Roy")
    page = open_page(app, app_theme, qtbot)
    page.show_record(anne)
    page.page_layout.open_panel()
    settle(page, qtbot)
    yield page
    page.context.runner.close()


@pytest.fixture
def picture(tmp_path: Path) -> Path:
    file = tmp_path / "Anne Roy.png"
    file.write_bytes(draw_portrait())
    return file


def choose_in_photo_menu(page: MembersPage, text: str) -> None:
    page.inspector.identity.photo.click()
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    next(action for action in menu.actions() if action.text() == text).trigger()
    menu.close()


def drop_on_name(page: MembersPage, file: Path) -> None:
    dragged = QMimeData()
    dragged.setUrls([QUrl.fromLocalFile(file)])
    position = page.inspector.name.mapTo(page, QPoint(5, 5))
    for kind in (QDragEnterEvent, QDropEvent):
        event = kind(
            position, Qt.DropAction.CopyAction, dragged, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier
        )
        QApplication.sendEvent(page.windowHandle(), event)


def test_photo_is_chosen_then_removed_from_its_menu(page: MembersPage, picture: Path, qtbot: Any) -> None:
    page.context.ask_open = lambda *_arguments: picture
    choose_in_photo_menu(page, "Choisir un fichier…")
    qtbot.waitUntil(lambda: page.inspector.identity.photo.has_photo)

    choose_in_photo_menu(page, "Retirer la photo")
    qtbot.waitUntil(lambda: not page.inspector.identity.photo.has_photo)


def test_picture_dropped_on_the_name_is_the_photo_and_a_document_is_attached(
    page: MembersPage, picture: Path, qtbot: Any
) -> None:
    document = picture.with_name("certificat.txt")
    document.write_bytes(b"Apte")
    drop_on_name(page, document)
    settle(page, qtbot)

    drop_on_name(page, picture)
    qtbot.waitUntil(lambda: page.inspector.identity.photo.has_photo)
    assert page.inspector.record is not None
    assert [file.name for line in page.inspector.record.journal for file in line.files] == ["certificat.txt"]


def test_picture_is_pasted_on_the_record_and_text_in_its_note(page: MembersPage, qtbot: Any) -> None:
    note = page.inspector.composer.text
    note.setFocus()
    QApplication.clipboard().setText("Rappeler")
    QTest.keyClick(note, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    assert note.toPlainText() == "Rappeler"

    button = page.inspector.identity.photo
    button.setFocus()
    QApplication.clipboard().setImage(QImage.fromData(draw_portrait()))
    QTest.keyClick(button, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    QApplication.clipboard().clear()
    qtbot.waitUntil(lambda: button.has_photo)


def test_folder_dialog_lists_the_pictures_left_out(
    page: MembersPage, picture: Path, qtbot: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    picture.with_name("Inconnu.png").write_bytes(draw_portrait())
    monkeypatch.setattr(file_chooser, "ask_folder", lambda *_arguments: picture.parent)
    page.go_to(ImportPhotosRoute())
    (dialog,) = page.findChildren(PhotoFolderDialog)
    dialog.choose.click()
    settle(page, qtbot)
    assert dialog.outcome.text() == "1 photo importée"
    assert "Inconnu.png" in dialog.problems.toPlainText()
    dialog.reject()
