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
from secretariat.features.mail.ui.composer.body_edit import LetterBodyEdit
from secretariat.features.mail.ui.composer.merge_field_list import MergeFieldList
from secretariat.features.mail.ui.composer.popups import ConditionalCasesPopup, FieldOriginPopup
from secretariat.features.meetings.documents.sample_convocation import build_sample_convocation_values
from secretariat.features.meetings.text.letter_templates import CONVOCATION, MERGE_FIELDS, PROXY
from secretariat.pdf.letter_content import to_plain_text
from secretariat.ui import theme
from tests.helpers.rules.template_passages import TEXTS
from tests.helpers.ui.simulated_user import SimulatedUser


@pytest.fixture
def letter_editor(qtbot: QtBot) -> LetterBodyEdit:
    widget = LetterBodyEdit()
    qtbot.addWidget(widget)
    widget.resize(640, 600)
    widget.set_template_type(CONVOCATION)
    widget.set_merge_values(build_sample_convocation_values())
    widget.set_markdown(TEXTS["convocation"])
    widget.show()
    qtbot.waitActive(widget)
    return widget


# The convocation as the editor writes it once it is edited: each condition ends within its paragraph.
EDITED = TEXTS["convocation"].replace("\n\n{% endif %}", "{% endif %}\n\n").strip()


def _place_cursor(letter_editor: LetterBodyEdit, words: str, *, after: bool = False) -> LetterBodyEdit:
    """Place the cursor before or after ``words``, and return the editor."""
    match = letter_editor.document().find(words)
    assert not match.isNull(), words
    match.setPosition(match.selectionEnd() if after else match.selectionStart())
    letter_editor.setTextCursor(match)
    letter_editor.setFocus()
    return letter_editor


@pytest.mark.parametrize("kind", [CONVOCATION, PROXY], ids=lambda kind: kind.name)
def test_an_edit_changes_nothing_else_whichever_conditions_hold(kind: TemplateType, qtbot: QtBot) -> None:
    letter_editor = LetterBodyEdit()
    qtbot.addWidget(letter_editor)
    letter_editor.set_template_type(kind)
    names = ("place", "has_video", "is_first", "extraordinary_majority", "documents", "represents")
    values: dict[str, Any] = {**build_sample_convocation_values()}
    expected = EDITED if kind is CONVOCATION else TEXTS[kind.name].strip()

    for truths in itertools.product((True, False), repeat=len(names)):
        letter_editor.set_merge_values({**values, **dict(zip(names, truths, strict=True))})
        letter_editor.set_markdown(TEXTS[kind.name])
        assert letter_editor.markdown() == TEXTS[kind.name]
        letter_editor.insertPlainText("Oh ")
        assert letter_editor.markdown() == f"Oh {expected}"


def test_no_code_and_no_english_name_is_ever_shown(letter_editor: LetterBodyEdit) -> None:
    shown = letter_editor.toPlainText()
    assert not any(markup in shown for markup in ("{", "}", "%", "**", "["))
    assert not any(name in shown.split() for name in MERGE_FIELDS if "_" in name)


def test_a_word_typed_inside_a_conditional_passage_changes_only_that_word(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "par visioconférence", after=True)
    user.type(" simple")
    assert letter_editor.markdown() == EDITED.replace("par visioconférence", "par visioconférence simple", 1)


@pytest.mark.parametrize("text", ["{{ nom }} **10** {% if x %} {# a #} <b> {", "[ordre du jour]"])
def test_typed_and_pasted_syntax_stays_text(letter_editor: LetterBodyEdit, user: SimulatedUser, text: str) -> None:
    _place_cursor(letter_editor, "distinguées.", after=True)
    user.press("Return")
    user.type(text)
    user.press("Return")
    QGuiApplication.clipboard().setText(text)
    letter_editor.paste()

    source = letter_editor.markdown()
    closing = CompiledTemplate(CONVOCATION, source).render_part("closing", build_sample_convocation_values())
    assert list(map(to_plain_text, closing[-2:])) == [text, text]
    letter_editor.set_markdown(source)
    assert letter_editor.toPlainText().endswith(f"{text}\n{text}")


def test_a_merge_field_is_inserted_with_a_slash_and_its_first_letters(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("/")
    assert letter_editor.menu.isVisible()
    user.type("numéro d’ad")
    user.press("Return")
    assert "{{ number }}Vous êtes" in letter_editor.markdown()
    assert letter_editor.menu.isHidden()


def test_the_slashes_of_a_web_address_insert_no_field(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("https://club.example/")
    user.press("Return")
    assert "https://club.example/\n\nVous êtes" in letter_editor.markdown()


def test_escape_keeps_the_slash_as_text(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("et/")
    user.press("Esc")
    user.type("ou ")
    assert "et/ou Vous êtes" in letter_editor.markdown()


def test_a_paragraph_is_split_by_return_joined_by_backspace_and_restored_by_undo(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    original = letter_editor.markdown()
    _place_cursor(letter_editor, "de l’association")
    user.press("Return")
    assert "{{ to_meeting }}\n\nde l’association" in letter_editor.markdown()

    _place_cursor(letter_editor, "de l’association")
    user.press("Backspace")
    assert letter_editor.markdown() == original

    # One undo for the join, one for the split.
    user.press("Ctrl+Z")
    user.press("Ctrl+Z")
    assert letter_editor.markdown() == original


def test_an_unticked_paragraph_is_not_printed_and_its_text_is_kept(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    box = letter_editor.switches.boxes[0]
    assert box.accessibleName() == "Quand les statuts fixent un quorum"

    box.click()
    notices = CompiledTemplate(CONVOCATION, letter_editor.markdown()).render_part(
        "notices", build_sample_convocation_values()
    )
    assert not any("Quorum" in to_plain_text(text) for text in notices)
    assert "{{ quorum_count }}" in letter_editor.markdown()

    letter_editor.set_markdown(letter_editor.markdown())
    (box,) = [box for box in letter_editor.switches.boxes if not box.isChecked()]
    box.click()
    assert letter_editor.markdown() == EDITED

    letter_editor.undo()
    assert not box.isChecked()


def test_typed_text_is_undone_step_by_step_and_redone(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("Bonjour à tous. ")
    while letter_editor.markdown() != TEXTS["convocation"]:
        before = letter_editor.markdown()
        user.press("Ctrl+Z")
        assert letter_editor.markdown() != before
    user.press("Ctrl+Shift+Z")
    assert letter_editor.markdown() != TEXTS["convocation"]


def test_a_selection_made_bold_is_marked_in_the_template(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    text = _place_cursor(letter_editor, "Vous êtes")
    cursor = text.textCursor()
    cursor.movePosition(QTextCursor.MoveOperation.NextCharacter, QTextCursor.MoveMode.KeepAnchor, len("Vous"))
    text.setTextCursor(cursor)
    user.press("Ctrl+B")
    assert "**Vous** êtes convoqué{{ e }}" in letter_editor.markdown()


def test_copied_merge_fields_are_pasted_as_fields(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    text = _place_cursor(letter_editor, "Vous êtes")
    user.press("Shift+Down", "Shift+End")
    data = text.createMimeDataFromSelection()
    text = _place_cursor(letter_editor, "Nous vous prions")
    text.insertFromMimeData(data)
    assert letter_editor.markdown().count("{{ association }}") == 2


def test_the_hidden_case_of_a_conditional_passage_is_edited_in_a_popup(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    text = _place_cursor(letter_editor, ", et à distance", after=True)

    user.press("Left")
    text.open_popup_at_cursor()
    popup = letter_editor.window().findChild(ConditionalCasesPopup)
    assert popup is not None
    assert [field.accessibleName() for field in popup.editors] == [
        "Un lieu est indiqué",
        "Aucun lieu n’est indiqué",
    ]

    other = popup.editors[1]
    user.click(other)
    user.press("End")
    user.type(" seulement")
    popup.close()
    assert "{% else %}, à distance seulement{% endif %}" in letter_editor.markdown()


@pytest.mark.parametrize("last_key", ["Return", "Ctrl+Return"])
def test_the_popup_of_a_conditional_passage_is_used_from_the_keyboard(
    letter_editor: LetterBodyEdit, user: SimulatedUser, last_key: str
) -> None:
    _place_cursor(letter_editor, ", et à distance")
    letter_editor.open_popup_at_cursor()
    user.press("Tab", "End")
    user.type(" seulement")
    user.press(last_key)
    assert "{% else %}, à distance seulement{% endif %}" in letter_editor.markdown()
    assert letter_editor.hasFocus()


def test_text_typed_between_two_presses_of_ctrl_b_is_bold(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    letter_editor.set_markdown("Venez tous.")
    _place_cursor(letter_editor, "tous")
    user.press("Ctrl+B")
    user.type("donc")
    user.press("Ctrl+B")
    user.type(" ")
    assert letter_editor.markdown() == "Venez **donc** tous."


def test_the_cursor_stays_visible_after_return_undo_and_redo(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    letter_editor.resize(640, 240)
    text = _place_cursor(letter_editor, "Nous vous prions", after=True)
    user.press("End")
    assert letter_editor.viewport().rect().contains(letter_editor.cursorRect().center())

    for key in ("Return", "Return", "Ctrl+Z", "Ctrl+Z", "Ctrl+Shift+Z"):
        user.press(key)
        assert text.hasFocus()
        assert letter_editor.viewport().rect().contains(letter_editor.cursorRect().center()), key
        assert letter_editor.verticalScrollBar().value() > 0

    user.type("Un verre de l’amitié suivra la réunion, et chacun y est le bienvenu avec les siens. ")
    assert letter_editor.viewport().rect().contains(letter_editor.cursorRect().center())


def test_undoing_a_split_leaves_the_cursor_in_the_same_paragraph(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "Vous êtes", after=True)
    rank = letter_editor.textCursor().blockNumber()
    user.press("End", "Return", "Ctrl+Z")
    assert letter_editor.textCursor().blockNumber() == rank


def test_a_click_after_a_conditional_passage_places_the_cursor_and_a_click_on_it_opens_its_popup(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    text = _place_cursor(letter_editor, "consultables sur demande")
    user.wait()

    text.moveCursor(QTextCursor.MoveOperation.EndOfBlock)
    end = text.cursorRect().center()
    user.click(text.viewport(), end + QPoint(30, 0))  # in the blank after the passage, which ends the paragraph
    assert letter_editor.window().findChild(ConditionalCasesPopup) is None
    assert text.textCursor().atBlockEnd()

    user.click(text.viewport(), end - QPoint(12, 0))  # on the passage's last letters
    popup = letter_editor.window().findChild(ConditionalCasesPopup)
    assert popup is not None
    layout = popup.layout()
    assert layout is not None
    assert popup.height() >= layout.minimumSize().height(), "none of it is cut off"


def test_escape_discards_the_changes_made_in_the_popup(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    text = _place_cursor(letter_editor, ", et à distance", after=True)
    user.press("Left")
    text.open_popup_at_cursor()
    user.type("mot perdu ")
    user.press("Esc")
    assert letter_editor.markdown() == TEXTS["convocation"]


def test_typing_in_the_hint_replaces_all_of_it(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    letter_editor.set_template_type(LETTER)
    letter_editor.set_markdown(TEXTS["letter"])
    user.wait()
    text = _place_cursor(letter_editor, LETTER.hint)

    user.click(text.viewport(), text.cursorRect().center() + QPoint(40, 0))  # a few letters into the hint
    user.type("Nos bureaux déménagent.")
    assert letter_editor.markdown() == TEXTS["letter"].replace(f"{LETTER.hint}.", "Nos bureaux déménagent.").strip()


def test_a_change_of_theme_keeps_the_template(letter_editor: LetterBodyEdit) -> None:
    current_theme = theme.current()
    before = letter_editor.markdown()
    try:
        for scheme in ("dark", "light"):
            current_theme.choose(scheme=scheme)
        assert letter_editor.markdown() == before
    finally:
        current_theme.choose(scheme="light")


def test_a_stock_paragraph_is_inserted_below_the_cursor_and_can_be_undone(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    field_list = MergeFieldList()
    letter_editor.connect_field_list(field_list)
    field_list.set_template_type(CONVOCATION)
    field_list.apply_filter("vos donn")
    _place_cursor(letter_editor, "Majorité")

    field_list.activated.emit(field_list.currentIndex())
    user.wait()
    paragraph = load_stock_paragraphs("convocation")["Vos données"]
    assert "{% endif %}\n\n" + paragraph + "\n\n{% if requires_up_to_date" in letter_editor.markdown()
    assert "Vos données" in letter_editor.textCursor().block().text()

    user.press("Ctrl+Z")
    assert letter_editor.markdown() == TEXTS["convocation"]


def test_with_the_cursor_in_the_greeting_a_stock_paragraph_goes_above_the_closing(
    letter_editor: LetterBodyEdit,
) -> None:
    letter_editor.insert_paragraph("Merci.")
    assert "\n\nMerci.\n\nNous vous prions d’agréer" in letter_editor.markdown()


def test_a_stock_paragraph_replaces_a_hint_or_an_empty_paragraph(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    letter_editor.set_template_type(LETTER)
    letter_editor.set_markdown(TEXTS["letter"])
    letter_editor.focus_text()
    letter_editor.insert_paragraph("Nos bureaux déménagent.")
    assert (
        letter_editor.markdown().strip()
        == TEXTS["letter"].replace(f"{LETTER.hint}.", "Nos bureaux déménagent.").strip()
    )

    user.press("Return")
    letter_editor.insert_paragraph("Merci.")
    assert letter_editor.markdown() == "{{ greeting }}\n\nNos bureaux déménagent.\n\nMerci."


def test_a_merge_field_opens_a_popup_with_its_value_without_taking_the_focus(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    text = _place_cursor(letter_editor, "Vous êtes")
    requested_fields: list[str] = []
    letter_editor.origin_requested.connect(requested_fields.append)

    _place_cursor(letter_editor, "se tiendra le ", after=True)
    user.click(text.viewport(), text.cursorRect().center() + QPoint(10, 0))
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
    assert letter_editor.markdown() == TEXTS["convocation"]


def test_the_slash_menu_shows_the_current_value_of_each_field(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    user.type("/jour de la r")
    row = letter_editor.menu.rows[letter_editor.menu.currentRow()]
    assert letter_editor.menu.hints[row.name] == build_sample_convocation_values()["day"]


def test_a_letter_that_is_pasted_keeps_its_paragraphs(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    _place_cursor(letter_editor, "Vous êtes")
    QGuiApplication.clipboard().setText("Un.\r\n\r\nDeux.\r\nTrois.")
    user.press("Ctrl+V")
    assert "Un.\n\nDeux.\n\nTrois.\n\nVous êtes" in letter_editor.markdown()


def test_return_twice_at_the_end_of_a_paragraph_opens_one_new_one(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    letter_editor.set_markdown("Un.\n\nTrois.")
    _place_cursor(letter_editor, "Un.", after=True)
    user.press("Return", "Return")
    user.type("Deux.")
    assert letter_editor.markdown() == "Un.\n\nDeux.\n\nTrois."


def test_a_paste_is_undone_and_redone_in_one_step(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    letter_editor.set_markdown("Un.")
    _place_cursor(letter_editor, "Un.", after=True)
    QGuiApplication.clipboard().setText("Deux.\nTrois.\nQuatre.")
    user.press("Ctrl+V")
    pasted = letter_editor.markdown()

    user.press("Ctrl+Z")
    assert letter_editor.markdown() == "Un."
    user.press("Ctrl+Y")
    assert letter_editor.markdown() == pasted != "Un."


def test_blocks_survive_replacing_the_whole_text_and_one_undo_restores_it(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    QGuiApplication.clipboard().setText("Un.\nDeux.")
    letter_editor.setFocus()
    user.press("Ctrl+A", "Ctrl+V")
    assert letter_editor.markdown() == "Un.\n\nDeux.\n\n[ordre du jour]\n\n[encadré]\n\n[fin de l’encadré]"
    assert not letter_editor.switches.boxes

    user.press("Ctrl+Z")
    assert letter_editor.markdown() == TEXTS["convocation"]
    assert len(letter_editor.switches.boxes) == TEXTS["convocation"].count("\n{% if")


def test_backspace_steps_over_a_block(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    letter_editor.set_markdown("Avant.\n\n[ordre du jour]\n\nAprès.")
    _place_cursor(letter_editor, "Après")
    user.press(*["Backspace"] * 4)
    assert letter_editor.markdown() == "Avant\n\n[ordre du jour]\n\nAprès."


def test_a_passage_cut_in_two_prints_its_other_case_once(letter_editor: LetterBodyEdit, user: SimulatedUser) -> None:
    letter_editor.set_markdown("A {% if place %}un deux{% else %}**trois**{% endif %} B")
    _place_cursor(letter_editor, "deux")
    user.press("Return")
    assert letter_editor.markdown() == (
        "A {% if place %}un{% else %}**trois**{% endif %}\n\n{% if place %}deux{% endif %} B"
    )


def test_a_conditional_paragraph_keeps_its_condition_when_it_is_restyled_pasted_into_or_moved(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    letter_editor.set_markdown("{% if place %}Salle {{ place }}{% endif %}\n\nFin.")
    _place_cursor(letter_editor, "Salle", after=True)
    QGuiApplication.clipboard().setText(" haute")
    user.press("Ctrl+V")
    letter_editor.toggle_heading()
    heading = "## {% if place %}Salle haute {{ place }}{% endif %}"
    assert letter_editor.markdown() == f"{heading}\n\nFin."

    user.press("Home", "Shift+End", "Ctrl+X", "Ctrl+End", "Return", "Ctrl+V")
    assert letter_editor.markdown() == f"Fin.\n\n{heading}"
    assert len(letter_editor.switches.boxes) == 1


def test_words_copied_out_of_a_conditional_paragraph_leave_its_condition_behind(
    letter_editor: LetterBodyEdit, user: SimulatedUser
) -> None:
    letter_editor.set_markdown("{% if place %}Une **salle** haute{% endif %}\n\nFin.")
    letter_editor.setTextCursor(letter_editor.document().find(" salle"))
    letter_editor.setFocus()
    user.press("Ctrl+C", "Ctrl+End", "Ctrl+V")
    assert letter_editor.markdown().endswith("\n\nFin. **salle**")
