"""Test that the rich text editor keeps what is typed, pasted and loaded."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from hypothesis import HealthCheck, given, settings
from PySide6.QtCore import QMimeData, Qt
from PySide6.QtGui import QTextCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QToolButton

from secretariat.core.rich_text import MarkdownPart, format_markdown, parse_markdown
from secretariat.ui.widgets.rich_text_edit import RichTextEdit
from secretariat.ui.widgets.rich_text_toolbar import RichTextToolbar
from tests.helpers.rich_text import DOCUMENTS, describe_parts

TEXT = (
    "## 1\\. Titre\n\nUn **mot** *et* [un lien](https://a.example)\n\n- a\n  1. b\n  2. c\n\n- d\n\n"
    "| e | f |\n|---|---:|\n| g | 1 |\n\nFin"
)


@pytest.fixture
def editor(qapp: QApplication) -> Iterator[RichTextEdit]:
    widget = RichTextEdit()
    widget.set_markdown("")
    yield widget
    widget.deleteLater()


def type_keys(editor: RichTextEdit, text: str) -> None:
    keys = {"\n": Qt.Key.Key_Return, "\t": Qt.Key.Key_Tab, "\b": Qt.Key.Key_Backspace}
    for character in text:
        QTest.keyClick(editor, keys.get(character, character))


def paste(editor: RichTextEdit, text: str, html: str = "") -> None:
    data = QMimeData()
    data.setText(text)
    if html:
        data.setHtml(html)
    editor.insertFromMimeData(data)


@settings(suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow], deadline=None)
@given(parts=DOCUMENTS)
def test_a_loaded_text_is_read_back_unchanged(editor: RichTextEdit, parts: list[MarkdownPart]) -> None:
    editor.set_markdown(format_markdown(parts))
    assert describe_parts(parse_markdown(editor.markdown())) == describe_parts(parts)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("keys", "markdown"),
    [
        pytest.param("- a\n\tb\nc\n\nd\n\ne", "- a\n  - b\n  - c\n\n- d\n\ne", id="Enter twice leaves a level"),
        pytest.param("1. a\n\tb\n\bc", "1. a\n   1. b\n\n2. c", id="Backspace leaves a level"),
        pytest.param("# 1. Titre\ntexte", "## 1\\. Titre\n\ntexte", id="a numbered heading is no list"),
        pytest.param("- \ba", "a", id="Backspace removes the marker"),
    ],
)
def test_typed_markers_make_lists_and_headings(editor: RichTextEdit, keys: str, markdown: str) -> None:
    type_keys(editor, keys)
    assert editor.markdown() == markdown


def test_shortcuts_and_buttons_format_the_text(editor: RichTextEdit) -> None:
    toolbar = RichTextToolbar(editor, editor)
    buttons = {button.text(): button for button in toolbar.findChildren(QToolButton)}

    QTest.keyClick(editor, Qt.Key.Key_B, Qt.KeyboardModifier.ControlModifier)
    type_keys(editor, "a")
    QTest.keyClick(editor, Qt.Key.Key_I, Qt.KeyboardModifier.ControlModifier)
    type_keys(editor, " b")
    buttons["Liste numérotée"].click()
    assert editor.markdown() == "1. **a** ***b***"

    buttons["Titre"].click()
    assert editor.markdown() == "## a *b*"


def test_text_typed_after_a_link_is_not_part_of_it(editor: RichTextEdit) -> None:
    paste(editor, "site", '<a href="https://a.example">site</a>')
    type_keys(editor, " web")
    assert editor.markdown() == "[site](https://a.example) web"


def test_text_copied_in_the_editor_is_pasted_alike_and_undone_in_one_step(editor: RichTextEdit) -> None:
    editor.set_markdown(TEXT)
    editor.selectAll()
    copied = editor.createMimeDataFromSelection()
    text = copied.text()
    html = copied.html()

    editor.set_markdown("")
    paste(editor, text, html)
    assert editor.markdown() == TEXT

    editor.undo()
    assert editor.markdown() == ""


@pytest.mark.parametrize(
    ("before", "position", "text", "html", "after"),
    [
        pytest.param("ab", 1, " x ", "<i> x </i>", "a *x* b", id="italics inside a line"),
        pytest.param("ab", 1, "- x", "", "a- xb", id="one list item inside a line"),
        pytest.param("## ab", 2, "x", "<p>x</p>", "## abx", id="one paragraph after a heading"),
        pytest.param("## ab", 2, "x\ny", "", "## ab\n\nx\n\ny", id="two lines after a heading"),
        pytest.param("## ab", 0, "x\ny", "", "x\n\ny\n\n## ab", id="two lines before a heading"),
        pytest.param("ab", 1, "- x\n- y", "", "a\n\n- x\n\n- y\n\nb", id="a list inside a line"),
        pytest.param("- a", 1, "x\ny", "", "- ax\n\ny", id="two lines after a list item"),
        pytest.param("| a | b |\n|---|---|", 2, "x\ny", "", "| ax&#10;y | b |\n|---|---|", id="two lines in a cell"),
    ],
)
def test_pasting_into_a_paragraph_keeps_its_style(
    editor: RichTextEdit, before: str, position: int, text: str, html: str, after: str
) -> None:
    editor.set_markdown(before)
    cursor = QTextCursor(editor.document())
    cursor.setPosition(position)
    editor.setTextCursor(cursor)

    paste(editor, text, html)
    assert editor.markdown() == after


def test_only_changes_by_the_user_are_signalled(editor: RichTextEdit) -> None:
    edits = []
    editor.edited.connect(lambda: edits.append(editor.markdown()))
    editor.set_markdown("b")
    type_keys(editor, "a")
    assert edits == ["ab"]
