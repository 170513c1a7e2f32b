"""Test the template editor, which shows a letter as it reads, without template code."""

from __future__ import annotations

import itertools
from typing import Any

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtGui import QGuiApplication, QTextCursor
from PySide6.QtWidgets import QLabel
from pytestqt.qtbot import QtBot

from secretariat.features.association.default_letter_texts import load_stock_paragraphs
from secretariat.features.mail.text.member_templates import LETTER
from secretariat.features.mail.text.template_engine import CompiledTemplate
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.mail.ui.composer.letter_editor import LetterTemplateEditor
from secretariat.features.mail.ui.composer.merge_field_list import MergeFieldList
from secretariat.features.mail.ui.composer.paragraph_editor import ParagraphEditor
from secretariat.features.mail.ui.composer.popups import FieldOriginPopup
from secretariat.features.meetings.documents.sample_convocation import build_sample_convocation_values
from secretariat.features.meetings.text.letter_templates import CONVOCATION, MERGE_FIELDS, PROXY
from secretariat.ui import theme
from tests.helpers.rules.template_passages import TEXTS
from tests.helpers.ui.simulated_user import SimulatedUser


@pytest.fixture
def letter_editor(qtbot: QtBot) -> LetterTemplateEditor:
    widget = LetterTemplateEditor()
    qtbot.addWidget(widget)
    widget.resize(640, 600)
    widget.set_template_type(CONVOCATION)
    widget.set_merge_values(build_sample_convocation_values())
    widget.set_template(TEXTS["convocation"])
    widget.show()
    qtbot.waitActive(widget)
    return widget


def _place_cursor(letter_editor: LetterTemplateEditor, words: str, *, after: bool = False) -> ParagraphEditor:
    """Place the cursor before or after ``words`` and return their paragraph editor."""
    for text in letter_editor.editors():
        match = text.document().find(words)
        if not match.isNull():
            cursor = text.textCursor()
            cursor.setPosition(match.selectionEnd() if after else match.selectionStart())
            text.setTextCursor(cursor)
            text.setFocus()
            return text
    raise AssertionError(words)


def _get_focused_editor(letter_editor: LetterTemplateEditor) -> ParagraphEditor:
    return next(text for text in letter_editor.editors() if text.hasFocus())


@pytest.mark.parametrize("kind", [CONVOCATION, PROXY], ids=lambda kind: kind.name)
def test_a_template_rebuilt_from_the_editor_is_identical_whichever_conditions_hold(
    kind: TemplateType, qtbot: QtBot
) -> None:
    letter_editor = LetterTemplateEditor()
    qtbot.addWidget(letter_editor)
    names = ("place", "has_video", "is_first", "extraordinary_majority", "documents", "represents")
    values: dict[str, Any] = {**build_sample_convocation_values()}

    for truths in itertools.product((True, False), repeat=len(names)):
        letter_editor.set_merge_values({**values, **dict(zip(names, truths, strict=True))})
        letter_editor.set_template(TEXTS[kind.name])
        for text in letter_editor.editors():
            text._initial_signature = ""  # as after an edit: the template is rebuilt from the editor's characters
        assert letter_editor.template() == TEXTS[kind.name]


def test_no_code_and_no_english_name_is_ever_shown(letter_editor: LetterTemplateEditor) -> None:
    for text in letter_editor.editors():
        shown = text.toPlainText()
        assert not any(markup in shown for markup in ("{", "}", "%", "**"))
        assert not any(name in shown.split() for name in MERGE_FIELDS if "_" in name)


def test_a_word_typed_inside_a_conditional_passage_changes_only_that_word(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "par visioconférence", after=True)
    user.type(" simple")
    assert letter_editor.template() == TEXTS["convocation"].replace(
        "par visioconférence", "par visioconférence simple", 1
    )


def test_template_syntax_is_stripped_from_typed_text(letter_editor: LetterTemplateEditor, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("a{{ b {% c ** d")
    assert "a{ b { c * dVous êtes" in letter_editor.template()


def test_a_merge_field_is_inserted_with_a_slash_and_its_first_letters(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("/")
    assert letter_editor.menu.isVisible()
    user.type("numéro d’ad")
    user.press("Return")
    assert "{{ number }}Vous êtes" in letter_editor.template()
    assert letter_editor.menu.isHidden()


def test_escape_keeps_the_slash_as_text(letter_editor: LetterTemplateEditor, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("et/")
    user.press("Esc")
    user.type("ou ")
    assert "et/ou Vous êtes" in letter_editor.template()


def test_a_paragraph_is_split_by_return_joined_by_backspace_and_restored_by_undo(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    original = letter_editor.template()
    _place_cursor(letter_editor, "de l’association")
    user.press("Return")
    assert "{{ to_meeting }}\n\nde l’association" in letter_editor.template()

    _place_cursor(letter_editor, "de l’association")
    user.press("Backspace")
    assert letter_editor.template() == original

    # One undo for the join, one for the split.
    user.press("Ctrl+Z")
    user.press("Ctrl+Z")
    assert letter_editor.template() == original


def test_an_unticked_paragraph_is_not_printed_and_its_text_is_kept(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    box = next(
        row.box
        for row in letter_editor._paragraph_rows
        if row.box is not None and "has_quorum" in row.paragraph.condition
    )

    box.click()
    notices = CompiledTemplate(CONVOCATION, letter_editor.template()).render_part(
        "notices", build_sample_convocation_values()
    )
    assert not any("Quorum" in text for text in notices)
    assert "{{ quorum_count }}" in letter_editor.template()

    box = next(row.box for row in letter_editor._paragraph_rows if row.paragraph.is_off)
    assert box is not None
    box.click()
    assert letter_editor.template() == TEXTS["convocation"]


def test_typed_text_is_undone_step_by_step_and_redone(letter_editor: LetterTemplateEditor, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("Bonjour à tous. ")
    while letter_editor.template() != TEXTS["convocation"]:
        before = letter_editor.template()
        user.press("Ctrl+Z")
        assert letter_editor.template() != before
    user.press("Ctrl+Shift+Z")
    assert letter_editor.template() != TEXTS["convocation"]


def test_a_selection_made_bold_is_marked_in_the_template(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    text = _place_cursor(letter_editor, "Vous êtes")
    cursor = text.textCursor()
    cursor.movePosition(QTextCursor.MoveOperation.NextCharacter, QTextCursor.MoveMode.KeepAnchor, len("Vous"))
    text.setTextCursor(cursor)
    user.press("Ctrl+B")
    assert "**Vous** êtes convoqué{{ e }}" in letter_editor.template()


def test_copied_merge_fields_are_pasted_as_fields(letter_editor: LetterTemplateEditor) -> None:
    text = _place_cursor(letter_editor, "Vous êtes")
    text.selectAll()
    data = text.createMimeDataFromSelection()
    text = _place_cursor(letter_editor, "Nous vous prions")
    text.insertFromMimeData(data)
    assert letter_editor.template().count("{{ association }}") == 2


def test_the_hidden_case_of_a_conditional_passage_is_edited_in_a_popup(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    from secretariat.features.mail.ui.composer.popups import ConditionalCasesPopup

    text = _place_cursor(letter_editor, ", et à distance", after=True)

    text.case_requested.emit(text.textCursor().position() - 1)
    popup = letter_editor.window().findChild(ConditionalCasesPopup)
    assert popup is not None
    assert [field.accessibleName() for _path, _text, field in popup.fields] == [
        "Un lieu est indiqué",
        "Aucun lieu n’est indiqué",
    ]

    _path, _text, other = popup.fields[1]
    user.click(other)
    user.press("End")
    user.type(" seulement")
    popup.close()
    assert "{% else %}, à distance seulement{% endif %}" in letter_editor.template()


@pytest.mark.parametrize("last_key", ["Return", "Ctrl+Return"])
def test_the_popup_of_a_conditional_passage_is_used_from_the_keyboard(
    letter_editor: LetterTemplateEditor, user: SimulatedUser, last_key: str
) -> None:
    _place_cursor(letter_editor, ", et à distance")
    letter_editor.open_popup_at_cursor()
    user.press("Tab", "End")
    user.type(" seulement")
    user.press(last_key)
    assert "{% else %}, à distance seulement{% endif %}" in letter_editor.template()
    assert ", et à distance" in _get_focused_editor(letter_editor).toPlainText()


def test_text_typed_between_two_presses_of_ctrl_b_is_bold(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    letter_editor.set_template("Venez tous.")
    _place_cursor(letter_editor, "tous")
    user.press("Ctrl+B")
    user.type("donc")
    user.press("Ctrl+B")
    user.type(" ")
    assert letter_editor.template() == "Venez **donc** tous."


def _is_cursor_visible(letter_editor: LetterTemplateEditor, text: ParagraphEditor) -> bool:
    """Return whether the cursor's line is inside the viewport."""
    line = text.cursorRect()
    corners = (
        text.viewport().mapTo(letter_editor.viewport(), corner) for corner in (line.topLeft(), line.bottomLeft())
    )
    return all(letter_editor.viewport().rect().contains(corner) for corner in corners)


def test_the_cursor_stays_visible_after_return_undo_and_redo(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    letter_editor.resize(640, 240)
    text = _place_cursor(letter_editor, "Nous vous prions", after=True)
    user.press("End")
    assert _is_cursor_visible(letter_editor, text)

    for key in ("Return", "Return", "Ctrl+Z", "Ctrl+Z", "Ctrl+Shift+Z"):
        user.press(key)
        text = letter_editor._paragraph_rows[letter_editor._current_index].text
        assert text is not None
        assert text.hasFocus()
        assert _is_cursor_visible(letter_editor, text), key
        assert letter_editor.verticalScrollBar().value() > 0

    user.type("Un verre de l’amitié suivra la réunion, et chacun y est le bienvenu avec les siens. ")
    assert _is_cursor_visible(letter_editor, text)


def test_undoing_a_split_leaves_the_cursor_in_the_same_paragraph(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "Vous êtes", after=True)
    rank = letter_editor._current_index
    user.press("End", "Return", "Ctrl+Z")
    assert letter_editor._current_index == rank


def test_a_click_after_a_conditional_passage_places_the_cursor_and_a_click_on_it_opens_its_popup(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    from secretariat.features.mail.ui.composer.popups import ConditionalCasesPopup

    text = _place_cursor(letter_editor, "consultables sur demande")
    letter_editor.ensureWidgetVisible(text)
    user.wait()

    text.moveCursor(QTextCursor.MoveOperation.End)
    end = text.cursorRect().center()
    user.click(text.viewport(), end + QPoint(30, 0))  # in the blank after the passage, which ends the paragraph
    assert letter_editor.window().findChild(ConditionalCasesPopup) is None
    assert text.textCursor().atEnd()

    user.click(text.viewport(), end - QPoint(12, 0))  # on the passage's last letters
    popup = letter_editor.window().findChild(ConditionalCasesPopup)
    assert popup is not None
    layout = popup.layout()
    assert layout is not None
    assert popup.height() >= layout.minimumSize().height(), "none of it is cut off"


def test_escape_discards_the_changes_made_in_the_popup(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    text = _place_cursor(letter_editor, ", et à distance", after=True)
    text.case_requested.emit(text.textCursor().position() - 1)
    user.type("mot perdu ")
    user.press("Esc")
    assert letter_editor.template() == TEXTS["convocation"]


def test_typing_in_the_hint_replaces_all_of_it(letter_editor: LetterTemplateEditor, user: SimulatedUser) -> None:
    letter_editor.set_template_type(LETTER)
    letter_editor.set_template(TEXTS["letter"])
    user.wait()
    text = _place_cursor(letter_editor, LETTER.hint)

    user.click(text.viewport(), text.cursorRect().center() + QPoint(40, 0))  # a few letters into the hint
    user.type("Nos bureaux déménagent.")
    assert letter_editor.template() == TEXTS["letter"].replace(f"{LETTER.hint}.", "Nos bureaux déménagent.")
    assert {char_format.foreground().color().name() for _character, char_format in text._iter_chars()} == {
        theme.current().color("text").name()
    }

    user.press("Return")
    assert "…" not in letter_editor.template()


def test_the_text_colours_follow_a_change_of_theme(letter_editor: LetterTemplateEditor) -> None:
    current_theme = theme.current()
    before = letter_editor.template()
    try:
        for scheme in ("dark", "light"):
            current_theme.choose(scheme=scheme)
            for text in letter_editor.editors():
                colours = {char_format.foreground().color().name() for _character, char_format in text._iter_chars()}
                assert colours <= {current_theme.color("text").name(), current_theme.color("text3").name()}
        assert letter_editor.template() == before
    finally:
        current_theme.choose(scheme="light")


def test_a_stock_paragraph_is_inserted_below_the_cursor_and_can_be_undone(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    field_list = MergeFieldList()
    letter_editor.connect_field_list(field_list)
    field_list.set_template_type(CONVOCATION)
    field_list.apply_filter("vos donn")
    _place_cursor(letter_editor, "Majorité")

    field_list.activated.emit(field_list.currentIndex())
    user.wait()
    paragraph = load_stock_paragraphs("convocation")["Vos données"]
    assert "{% endif %}\n\n" + paragraph + "\n\n{% if requires_up_to_date" in letter_editor.template()
    assert "Vos données" in _get_focused_editor(letter_editor).toPlainText()

    user.press("Ctrl+Z")
    assert letter_editor.template() == TEXTS["convocation"]


def test_with_the_cursor_in_the_greeting_a_stock_paragraph_goes_above_the_closing(
    letter_editor: LetterTemplateEditor,
) -> None:
    letter_editor.insert_paragraph("Merci.")
    assert "\n\nMerci.\n\nNous vous prions d’agréer" in letter_editor.template()


def test_a_stock_paragraph_replaces_a_hint_or_an_empty_paragraph(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    letter_editor.set_template_type(LETTER)
    letter_editor.set_template(TEXTS["letter"])
    letter_editor.focus_text()
    letter_editor.insert_paragraph("Nos bureaux déménagent.")
    assert (
        letter_editor.template().strip()
        == TEXTS["letter"].replace(f"{LETTER.hint}.", "Nos bureaux déménagent.").strip()
    )

    user.press("Return")
    letter_editor.insert_paragraph("Merci.")
    assert letter_editor.template() == "{{ greeting }}\n\nNos bureaux déménagent.\n\nMerci."


def test_a_merge_field_opens_a_popup_with_its_value_without_taking_the_focus(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    text = _place_cursor(letter_editor, "Vous êtes")
    requested_fields: list[str] = []
    letter_editor.origin_requested.connect(requested_fields.append)

    text.tile_requested.emit("day")
    popup = letter_editor.window().findChild(FieldOriginPopup)
    assert popup is not None
    assert build_sample_convocation_values()["day"] in [label.text() for label in popup.findChildren(QLabel)]
    assert text.hasFocus()

    user.click(popup.open)
    assert requested_fields == ["day"]

    # The popup also opens from the keyboard, on the first field (U+FFFC in the document), and Escape closes it.
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    text.setTextCursor(text.document().find("\ufffc"))
    text.moveCursor(QTextCursor.MoveOperation.Left)
    letter_editor.open_popup_at_cursor()
    assert letter_editor.window().findChild(FieldOriginPopup) is not None

    user.press("Esc")
    assert letter_editor.window().findChild(FieldOriginPopup) is None
    assert letter_editor.template() == TEXTS["convocation"]


def test_the_slash_menu_shows_the_current_value_of_each_field(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("/jour de la r")
    row = letter_editor.menu.rows[letter_editor.menu.currentRow()]
    assert letter_editor.menu.hints[row.name] == build_sample_convocation_values()["day"]


def test_a_letter_that_is_pasted_keeps_its_paragraphs(letter_editor: LetterTemplateEditor, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    QGuiApplication.clipboard().setText("Un.\r\n\r\nDeux.\r\nTrois.")
    user.press("Ctrl+V")
    assert "Un.\n\nDeux.\n\nTrois. Vous êtes" in letter_editor.template()


def test_return_twice_at_the_end_of_a_paragraph_opens_one_new_one(
    letter_editor: LetterTemplateEditor, user: SimulatedUser
) -> None:
    letter_editor.set_template("Un.\n\nTrois.")
    _place_cursor(letter_editor, "Un.", after=True)
    user.press("Return", "Return")
    user.type("Deux.")
    assert letter_editor.template() == "Un.\n\nDeux.\n\nTrois."


def test_a_paste_is_undone_and_redone_in_one_step(letter_editor: LetterTemplateEditor, user: SimulatedUser) -> None:
    letter_editor.set_template("Un.")
    _place_cursor(letter_editor, "Un.", after=True)
    QGuiApplication.clipboard().setText("Deux.\nTrois.\nQuatre.")
    user.press("Ctrl+V")
    pasted = letter_editor.template()

    user.press("Ctrl+Z")
    assert letter_editor.template() == "Un."
    user.press("Ctrl+Y")
    assert letter_editor.template() == pasted != "Un."
