"""Test the pictures and links of the shared editor, and what it says of a paste."""

# ruff: noqa: F811 (imported fixtures)

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from PySide6.QtCore import QMimeData, QPoint, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QImage, QTextCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from secretariat.application import Application
from secretariat.features.meetings.ui.minutes.passages import Passage, Passages
from secretariat.features.meetings.ui.minutes.text_edit import MinutesTextEdit
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.rich_text_dialogs import RichTextLinkDialog, RichTextPictureDialog
from secretariat.ui.widgets.rich_text_edit import RichTextEdit
from tests.helpers.text_pictures import make_picture
from tests.helpers.ui.meetings import Settle, app, context, notice_texts, settle  # noqa: F401

EMBEDDED = f"data:image/png;base64,{b64encode(make_picture()).decode()}"


@pytest.fixture
def editor(context: UiContext, settle: Settle) -> Iterator[RichTextEdit]:
    widget = RichTextEdit()
    widget.use_context(context)
    widget.set_markdown("")
    widget.resize(700, 500)
    widget.show()
    yield widget
    settle()
    widget.close()
    widget.deleteLater()


def paste(editor: RichTextEdit, html: str = "", text: str = "", image: bytes = b"") -> None:
    data = QMimeData()
    data.setText(text)
    if html:
        data.setHtml(html)
    if image:
        data.setImageData(QImage.fromData(image))
    editor.insertFromMimeData(data)


def drop(editor: RichTextEdit, file: Path) -> bool:
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(file)])
    details = (
        QPoint(20, 10),
        Qt.DropAction.CopyAction,
        data,
        Qt.MouseButton.LeftButton,
        Qt.KeyboardModifier.NoModifier,
    )
    entering = QDragEnterEvent(*details)
    QApplication.sendEvent(editor.viewport(), entering)
    if entering.isAccepted():
        QApplication.sendEvent(editor.viewport(), QDropEvent(*details))
    return entering.isAccepted()


def outline(markdown: str) -> list[str]:
    return re.sub(r"picture:\w{64} ", "", markdown).strip().split("\n\n")


def flatten(notices: list[str]) -> list[str]:
    return [" ".join(text.split()) for text in notices]


def test_a_paste_from_word_keeps_its_pictures_and_is_one_undo_step(
    editor: RichTextEdit, settle: Settle, notice_texts: list[str]
) -> None:
    with TemporaryDirectory() as folder:
        file = Path(folder, "clip_image001.jpg")
        file.write_bytes(make_picture(kind="JPEG"))
        pictures = f'<img src="{EMBEDDED}" alt="Plan" width=120><img src="{file.as_uri()}" width=600>'
        paste(editor, f"<p>Avant {pictures} après</p>")
        settle()

    assert outline(editor.markdown()) == ["Avant", '![Plan]("small")', '![]("full")', "après"]
    assert notice_texts == []
    editor.undo()
    assert editor.markdown() == ""


def test_what_a_paste_leaves_out_is_named(editor: RichTextEdit, settle: Settle, notice_texts: list[str]) -> None:
    pictures = '<img src="https://a.example/salle.jpg?v=2"><img src="data:image/png;base64,AAAA" alt="Abîmée">'
    paste(editor, f"<p><s>30 €</s> 35 €</p>{pictures}", "30 € 35 €")
    settle()

    assert editor.markdown() == "35 €"
    assert flatten(notice_texts) == [
        "Le collage a laissé de côté le texte barré « 30 € », l’image « salle.jpg » et l’image « Abîmée »."
    ]


def test_struck_text_alone_comes_back_neither_as_plain_text_nor_as_a_picture(
    editor: RichTextEdit, settle: Settle, notice_texts: list[str]
) -> None:
    paste(editor, "<table><tr><td><s>30 €</s></table>", "30 €", make_picture())
    settle()

    assert editor.markdown() == ""
    assert "30 €" in flatten(notice_texts)[0]


@pytest.mark.parametrize(
    ("html", "text", "expected"),
    [
        pytest.param("", "", '![]("medium")', id="screenshot"),
        pytest.param('<img src="https://a.example/a.png" alt="Salle">', "", '![Salle]("medium")', id="browser"),
        pytest.param("<table><tr><td>12</table>", "12", "12", id="spreadsheet"),
    ],
)
def test_the_bitmap_of_the_clipboard_is_pasted_only_without_text(
    editor: RichTextEdit, settle: Settle, html: str, text: str, expected: str
) -> None:
    paste(editor, html, text, make_picture())
    settle()
    assert outline(editor.markdown()) == [expected]


def test_a_picture_pasted_in_a_table_goes_below_it(editor: RichTextEdit, settle: Settle) -> None:
    editor.insert_table(1, 2)
    paste(editor, image=make_picture())
    settle()
    QTest.keyClicks(editor, "Fin")
    assert outline(editor.markdown()) == ["|  |  |\n|---|---|", '![]("medium")', "Fin"]


def test_a_picture_does_not_land_in_a_text_that_was_opened_meanwhile(editor: RichTextEdit, settle: Settle) -> None:
    paste(editor, image=make_picture())
    editor.set_markdown("Autre chapitre")
    settle()
    assert editor.markdown() == "Autre chapitre"


def test_a_file_that_is_no_picture_is_refused_by_name(
    editor: RichTextEdit, settle: Settle, notice_texts: list[str], tmp_path: Path
) -> None:
    file = tmp_path / "photo.jpg"
    file.write_text("Bonjour")

    assert not drop(editor, tmp_path / "bilan.pdf")
    assert drop(editor, file)
    settle()
    assert editor.markdown() == ""
    assert "« photo.jpg » est illisible" in flatten(notice_texts)[0]


def test_a_picture_dropped_on_the_opening_of_minutes_goes_below_it(
    context: UiContext, settle: Settle, tmp_path: Path
) -> None:
    file = tmp_path / "plan.png"
    file.write_bytes(make_picture())
    minutes = MinutesTextEdit()
    minutes.use_context(context)
    minutes.show_text("Un débat.", Passages(opening=(Passage("title", "Le bureau se réunit."),)), is_locked=False)
    minutes.show()

    assert drop(minutes, file)
    settle()
    assert outline(minutes.body()) == ['![]("medium")', "Un débat."]
    assert minutes.toPlainText().startswith("Le bureau se réunit.\n")
    minutes.close()


def test_a_stored_picture_is_drawn_changed_and_copied(editor: RichTextEdit, app: Application, settle: Settle) -> None:
    name = app.pictures.add(make_picture(colour="#ff0000"), "plan.png")
    edits = []
    editor.edited.connect(lambda: edits.append(True))
    editor.set_markdown(f'![Plan]({name} "small")')
    editor.grab()
    settle()
    assert editor.viewport().grab().toImage().pixelColor(100, 60).name() == "#ff0000"
    assert edits == []

    QTest.mouseDClick(editor.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(180, 60))
    (dialog,) = editor.findChildren(RichTextPictureDialog)
    dialog.widths.choose("full")
    dialog.description.setText("Le « plan » & <accès>")
    QTest.keyClick(dialog.description, Qt.Key.Key_Return)
    changed = editor.markdown()
    assert changed == f'![Le « plan » & \\<accès\\>]({name} "full")'

    editor.selectAll()
    copied = editor.createMimeDataFromSelection()
    editor.moveCursor(QTextCursor.MoveOperation.End)
    paste(editor, copied.html(), copied.text())
    assert editor.markdown() == f"{changed}\n\n{changed}"


def type_link(editor: RichTextEdit, address: str) -> RichTextLinkDialog:
    editor.edit_link()
    dialog = editor.findChildren(RichTextLinkDialog)[-1]
    dialog.address.setText(address)
    QTest.keyClick(dialog.address, Qt.Key.Key_Return)
    return dialog


def test_a_link_is_added_changed_and_removed(editor: RichTextEdit) -> None:
    editor.set_markdown("le **site** ici")
    editor.setTextCursor(editor.document().find("le site"))
    type_link(editor, "www.exemple.fr")
    assert editor.markdown() == "[le **site**](https://www.exemple.fr) ici"

    editor.moveCursor(QTextCursor.MoveOperation.Start)
    editor.moveCursor(QTextCursor.MoveOperation.NextCharacter)
    type_link(editor, "anne@exemple.fr")
    assert editor.markdown() == "[le **site**](mailto:anne@exemple.fr) ici"

    editor.set_link("", "")
    assert editor.markdown() == "le **site** ici"


def test_a_link_without_a_selection_shows_its_address_and_a_wrong_one_is_refused(editor: RichTextEdit) -> None:
    refused = type_link(editor, "mon site")
    assert refused.isVisible()
    refused.reject()

    type_link(editor, "exemple.fr/a")
    assert editor.markdown() == "[exemple.fr/a](https://exemple.fr/a)"


def test_undoing_a_paste_brings_the_cursor_back_to_its_empty_line(editor: RichTextEdit) -> None:
    editor.set_markdown("Avant\n\nAprès")
    QTest.keyClick(editor, Qt.Key.Key_End)
    QTest.keyClick(editor, Qt.Key.Key_Return)
    paste(editor, html="<h2>Salon</h2><p>Un</p><ul><li>Deux</li></ul>")

    editor.undo()
    QTest.keyClicks(editor, "Ici")

    assert outline(editor.markdown()) == ["Avant", "Ici", "Après"]


def test_the_cursor_stays_in_view_when_pasted_pictures_appear(editor: RichTextEdit, settle: Settle) -> None:
    editor.activateWindow()
    editor.setFocus()
    poster = b64encode(make_picture((400, 600))).decode()
    paste(editor, html=f'<p><img src="data:image/png;base64,{poster}" width=600></p><p>Fin</p>')
    settle()
    settle()

    assert editor.verticalScrollBar().maximum() > 0
    assert editor.viewport().rect().contains(editor.cursorRect())
