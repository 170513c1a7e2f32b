"""PAPERS-03: the letter is changed as it reads, without code."""

from __future__ import annotations

import itertools
from typing import Any

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtGui import QGuiApplication, QTextCursor
from PySide6.QtWidgets import QLabel
from pytestqt.qtbot import QtBot

from secretariat.association.phrases import ready_paragraphs
from secretariat.directory.phrases import LETTER
from secretariat.mailing.phrases.wordings import Wording, WordingKind
from secretariat.meetings.phrases.wordings import CONVOCATION, MERGE_FIELDS, PROXY
from secretariat.meetings.printing.example import example_values
from secretariat.ui import theme
from secretariat.ui.letters.fields import FieldList
from secretariat.ui.letters.origin import OriginPopup
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.letters.sheet import LetterSheet
from tests.rules.test_passages import TEXTS
from tests.ui.hands import Hands


@pytest.fixture
def sheet(qtbot: QtBot) -> LetterSheet:
    made = LetterSheet()
    qtbot.addWidget(made)
    made.resize(640, 600)
    made.set_kind(CONVOCATION)
    made.set_readers(example_values())
    made.set_template(TEXTS["convocation"])
    made.show()
    qtbot.waitActive(made)
    return made


def _at(sheet: LetterSheet, words: str, *, after: bool = False) -> ParagraphText:
    """The paragraph that holds these words, with the cursor before or after them."""
    for text in sheet.editors():
        found = text.document().find(words)
        if not found.isNull():
            cursor = text.textCursor()
            cursor.setPosition(found.selectionEnd() if after else found.selectionStart())
            text.setTextCursor(cursor)
            text.setFocus()
            return text
    raise AssertionError(words)


def _focused(sheet: LetterSheet) -> ParagraphText:
    return next(text for text in sheet.editors() if text.hasFocus())


@pytest.mark.parametrize("kind", [CONVOCATION, PROXY], ids=lambda kind: kind.name)
def test_a_letter_that_was_touched_everywhere_is_written_back_sign_for_sign(kind: WordingKind, qtbot: QtBot) -> None:
    """Whatever is true for the reader who is shown: a letter typed and taken away leaves the text as it was."""
    sheet = LetterSheet()
    qtbot.addWidget(sheet)
    names = ("place", "has_video", "is_first", "extraordinary_majority", "documents", "represents")
    values: dict[str, Any] = {**example_values()}
    for truths in itertools.product((True, False), repeat=len(names)):
        sheet.set_readers({**values, **dict(zip(names, truths, strict=True))})
        sheet.set_template(TEXTS[kind.name])
        for text in sheet.editors():
            text._untouched = ""  # as after a change: the text is put together again from its signs
        assert sheet.template() == TEXTS[kind.name]


def test_no_code_and_no_english_name_is_ever_shown(sheet: LetterSheet) -> None:
    for text in sheet.editors():
        shown = text.toPlainText()
        assert not any(sign in shown for sign in ("{", "}", "%", "**"))
        assert not any(name in shown.split() for name in MERGE_FIELDS if "_" in name)


def test_a_word_typed_inside_a_passage_that_adapts_changes_the_text_by_that_word(
    sheet: LetterSheet, hands: Hands
) -> None:
    _at(sheet, "par visioconférence", after=True)
    hands.type(" simple")
    assert sheet.template() == TEXTS["convocation"].replace("par visioconférence", "par visioconférence simple", 1)


def test_signs_that_would_be_code_cannot_be_typed_or_pasted(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes")
    hands.type("a{{ b {% c ** d")
    assert "a{ b { c * dVous êtes" in sheet.template()


def test_a_field_is_put_in_by_a_stroke_and_its_first_letters(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes")
    hands.type("/")
    assert sheet.menu.isVisible()
    hands.type("numéro d’ad")
    hands.press("Return")
    assert "{{ number }}Vous êtes" in sheet.template()
    assert sheet.menu.isHidden()


def test_escape_keeps_the_stroke_as_a_sign(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes")
    hands.type("et/")
    hands.press("Esc")
    hands.type("ou ")
    assert "et/ou Vous êtes" in sheet.template()


def test_a_paragraph_is_cut_by_return_joined_by_backspace_and_taken_back(sheet: LetterSheet, hands: Hands) -> None:
    original = sheet.template()
    _at(sheet, "de l’association")
    hands.press("Return")
    assert "{{ to_meeting }}\n\nde l’association" in sheet.template()
    _at(sheet, "de l’association")
    hands.press("Backspace")
    assert sheet.template() == original
    hands.press("Ctrl+Z")
    hands.press("Ctrl+Z")
    assert sheet.template() == original


def test_an_unticked_paragraph_is_not_printed_and_its_text_is_kept(sheet: LetterSheet, hands: Hands) -> None:
    box = next(held.box for held in sheet._held if held.box is not None and "has_quorum" in held.paragraph.condition)
    box.click()
    notices = Wording(CONVOCATION, sheet.template()).paragraphs("notices", example_values())
    assert not any("Quorum" in text for text in notices)
    assert "{{ quorum_count }}" in sheet.template()
    box = next(held.box for held in sheet._held if held.paragraph.is_off)
    assert box is not None
    box.click()
    assert sheet.template() == TEXTS["convocation"]


def test_what_was_typed_is_taken_back_word_by_word(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes")
    hands.type("Bonjour à tous. ")
    while sheet.template() != TEXTS["convocation"]:
        before = sheet.template()
        hands.press("Ctrl+Z")
        assert sheet.template() != before
    hands.press("Ctrl+Shift+Z")
    assert sheet.template() != TEXTS["convocation"]


def test_bold_and_copied_tiles_are_kept(sheet: LetterSheet, hands: Hands) -> None:
    text = _at(sheet, "Vous êtes")
    cursor = text.textCursor()
    cursor.movePosition(QTextCursor.MoveOperation.NextCharacter, QTextCursor.MoveMode.KeepAnchor, 4)
    text.setTextCursor(cursor)
    hands.press("Ctrl+B")
    assert "**Vous** êtes convoqué{{ e }}" in sheet.template()
    text.selectAll()
    data = text.createMimeDataFromSelection()
    text = _at(sheet, "Nous vous prions")
    text.insertFromMimeData(data)
    assert sheet.template().count("{{ association }}") == 2


def test_the_other_case_of_a_passage_is_changed_beside_the_one_shown(sheet: LetterSheet, hands: Hands) -> None:
    from secretariat.ui.letters.cases import CasesPopup

    text = _at(sheet, ", et à distance", after=True)
    text.case_asked.emit(text.textCursor().position() - 1)
    popup = sheet.window().findChild(CasesPopup)
    assert popup is not None
    assert [field.accessibleName() for _path, _text, field in popup.fields] == [
        "Un lieu est indiqué",
        "Aucun lieu n’est indiqué",
    ]
    other = popup.fields[1][2]
    hands.click(other)
    hands.press("End")
    hands.type(" seulement")
    popup.close()
    assert "{% else %}, à distance seulement{% endif %}" in sheet.template()


@pytest.mark.parametrize("last_key", ["Return", "Ctrl+Return"])
def test_a_passage_is_opened_changed_and_left_by_keys(sheet: LetterSheet, hands: Hands, last_key: str) -> None:
    _at(sheet, ", et à distance")
    sheet.tell_tile()
    hands.press("Tab", "End")
    hands.type(" seulement")
    hands.press(last_key)
    assert "{% else %}, à distance seulement{% endif %}" in sheet.template()
    assert ", et à distance" in _focused(sheet).toPlainText()


def test_what_is_typed_between_two_ctrl_b_is_bold(sheet: LetterSheet, hands: Hands) -> None:
    sheet.set_template("Venez tous.")
    _at(sheet, "tous")
    hands.press("Ctrl+B")
    hands.type("donc")
    hands.press("Ctrl+B")
    hands.type(" ")
    assert sheet.template() == "Venez **donc** tous."


def _is_in_sight(sheet: LetterSheet, text: ParagraphText) -> bool:
    """The line with the cursor can be read."""
    line = text.cursorRect()
    corners = (text.viewport().mapTo(sheet.viewport(), corner) for corner in (line.topLeft(), line.bottomLeft()))
    return all(sheet.viewport().rect().contains(corner) for corner in corners)


def test_the_line_that_one_types_in_stays_in_sight(sheet: LetterSheet, hands: Hands) -> None:
    """Return and Ctrl+Z threw the text back to its top, and the next words were written blind."""
    sheet.resize(640, 240)
    text = _at(sheet, "Nous vous prions", after=True)
    hands.press("End")
    assert _is_in_sight(sheet, text)
    for keys in (("Return",), ("Return",), ("Ctrl+Z",), ("Ctrl+Z",), ("Ctrl+Shift+Z",)):
        hands.press(*keys)
        text = sheet._held[sheet._current].text
        assert text is not None
        assert text.hasFocus()
        assert _is_in_sight(sheet, text), keys
        assert sheet.verticalScrollBar().value() > 0
    hands.type("Un verre de l’amitié suivra la réunion, et chacun y est le bienvenu avec les siens. ")
    assert _is_in_sight(sheet, text)


def test_taking_back_a_cut_leaves_the_cursor_where_it_was_cut(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes", after=True)
    rank = sheet._current
    hands.press("End", "Return", "Ctrl+Z")
    assert sheet._current == rank


def test_a_click_beside_the_words_only_puts_the_cursor_there(sheet: LetterSheet, hands: Hands) -> None:
    from secretariat.ui.letters.cases import CasesPopup

    text = _at(sheet, "consultables au siège")
    sheet.ensureWidgetVisible(text)
    hands.wait()
    text.moveCursor(QTextCursor.MoveOperation.End)
    end = text.cursorRect().center()
    hands.click(text.viewport(), end + QPoint(30, 0))
    assert sheet.window().findChild(CasesPopup) is None
    assert text.textCursor().atEnd()
    hands.click(text.viewport(), end - QPoint(12, 0))
    popup = sheet.window().findChild(CasesPopup)
    assert popup is not None
    layout = popup.layout()
    assert layout is not None
    assert popup.height() >= layout.minimumSize().height(), "none of it is cut off"


def test_escape_leaves_a_passage_as_it_was(sheet: LetterSheet, hands: Hands) -> None:
    text = _at(sheet, ", et à distance", after=True)
    text.case_asked.emit(text.textCursor().position() - 1)
    hands.type("mot perdu ")
    hands.press("Esc")
    assert sheet.template() == TEXTS["convocation"]


def test_a_hint_goes_at_the_first_letter_and_is_no_text(sheet: LetterSheet, hands: Hands) -> None:
    """« Écrivez ici voNos bureaux déménagent…tre message. » was sent to members."""
    sheet.set_kind(LETTER)
    sheet.set_template(TEXTS["letter"])
    hands.wait()
    text = _at(sheet, LETTER.hint)
    hands.click(text.viewport(), text.cursorRect().center() + QPoint(40, 0))
    hands.type("Nos bureaux déménagent.")
    assert sheet.template() == TEXTS["letter"].replace(f"{LETTER.hint}.", "Nos bureaux déménagent.")
    assert {form.foreground().color().name() for _sign, form in text._signs()} == {theme.current().color("text").name()}
    hands.press("Return")
    assert "…" not in sheet.template()


def test_the_letter_follows_the_theme_that_is_chosen_while_it_is_open(sheet: LetterSheet) -> None:
    """Written in the colours of day, it was black on black by night."""
    look = theme.current()
    before = sheet.template()
    try:
        for scheme in ("dark", "light"):
            look.choose(scheme=scheme)
            for text in sheet.editors():
                colours = {form.foreground().color().name() for _sign, form in text._signs()}
                assert colours <= {look.color("text").name(), look.color("text3").name()}
        assert sheet.template() == before
    finally:
        look.choose(scheme="light")


def test_a_ready_paragraph_stands_below_where_one_types_and_is_taken_back(sheet: LetterSheet, hands: Hands) -> None:
    offered = FieldList()
    sheet.take_from(offered)
    offered.offer(CONVOCATION)
    offered.narrow("vos donn")
    _at(sheet, "Majorité")
    offered.activated.emit(offered.currentIndex())
    hands.wait()
    paragraph = ready_paragraphs("convocation")["Vos données"]
    assert "{% endif %}\n\n" + paragraph + "\n\n{% if requires_up_to_date" in sheet.template()
    assert "Vos données" in _focused(sheet).toPlainText()
    hands.press("Ctrl+Z")
    assert sheet.template() == TEXTS["convocation"]


def test_from_the_salutation_a_ready_paragraph_goes_above_the_last_words(sheet: LetterSheet) -> None:
    sheet.insert_paragraph("Merci.")
    assert "\n\nMerci.\n\nNous vous prions d’agréer" in sheet.template()


def test_a_ready_paragraph_takes_the_place_of_one_that_waits_for_its_words(sheet: LetterSheet, hands: Hands) -> None:
    sheet.set_kind(LETTER)
    sheet.set_template(TEXTS["letter"])
    sheet.focus_text()
    sheet.insert_paragraph("Nos bureaux déménagent.")
    assert sheet.template().strip() == TEXTS["letter"].replace(f"{LETTER.hint}.", "Nos bureaux déménagent.").strip()
    hands.press("Return")
    sheet.insert_paragraph("Merci.")
    assert "déménagent.\n\nMerci.\n\nNous vous prions" in sheet.template()


def test_a_click_on_a_tile_tells_what_it_says_here_while_one_types_on(sheet: LetterSheet, hands: Hands) -> None:
    sheet.tells_origins = True
    text = _at(sheet, "Vous êtes")
    asked: list[str] = []
    sheet.origin_asked.connect(asked.append)
    text.tile_asked.emit("day")
    popup = sheet.window().findChild(OriginPopup)
    assert popup is not None
    assert example_values()["day"] in [each.text() for each in popup.findChildren(QLabel)]
    assert text.hasFocus()
    hands.click(popup.open)
    assert asked == ["day"]
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    text.setTextCursor(text.document().find("\ufffc"))
    text.moveCursor(QTextCursor.MoveOperation.Left)
    sheet.tell_tile()
    assert sheet.window().findChild(OriginPopup) is not None
    hands.press("Esc")
    assert sheet.window().findChild(OriginPopup) is None
    assert sheet.template() == TEXTS["convocation"]


def test_the_stroke_opens_a_list_that_says_what_each_field_says_here(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes")
    hands.type("/jour de la r")
    row = sheet.menu.rows[sheet.menu.currentRow()]
    assert sheet.menu.hints[row.name] == example_values()["day"]


def test_a_letter_that_is_pasted_keeps_its_paragraphs(sheet: LetterSheet, hands: Hands) -> None:
    _at(sheet, "Vous êtes")
    QGuiApplication.clipboard().setText("Un.\r\n\r\nDeux.\r\nTrois.")
    hands.press("Ctrl+V")
    assert "Un.\n\nDeux.\n\nTrois. Vous êtes" in sheet.template()


def test_return_twice_at_the_end_of_a_paragraph_opens_one_new_one(sheet: LetterSheet, hands: Hands) -> None:
    sheet.set_template("Un.\n\nTrois.")
    _at(sheet, "Un.", after=True)
    hands.press("Return", "Return")
    hands.type("Deux.")
    assert sheet.template() == "Un.\n\nDeux.\n\nTrois."


def test_what_was_pasted_is_taken_back_and_brought_back_in_one_step(sheet: LetterSheet, hands: Hands) -> None:
    sheet.set_template("Un.")
    _at(sheet, "Un.", after=True)
    QGuiApplication.clipboard().setText("Deux.\nTrois.\nQuatre.")
    hands.press("Ctrl+V")
    pasted = sheet.template()
    hands.press("Ctrl+Z")
    assert sheet.template() == "Un."
    hands.press("Ctrl+Y")
    assert sheet.template() == pasted != "Un."
