"""Test the red line and its menu in the composer and in formal minutes."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtGui import QContextMenuEvent
from PySide6.QtWidgets import QApplication, QMenu

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings, load_settings
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.mail.ui.composer.popups import ConditionalCasesPopup
from secretariat.features.mail.ui.composer.text_editor import ComposerTextEditor
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui import spell_checker
from secretariat.ui.widgets.spell_checked_edit import SpellCheckedEdit
from tests.helpers.families import add_person
from tests.helpers.services.paper_assembly import type_up_assembly
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.minutes_editor_steps import write_below
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page

pytest.importorskip("hunspell")

SENTENCE = "Aënor Kerbrat présidera l'assamblée de juin."


@pytest.fixture
def club(window: MainWindow, home: Path) -> tuple[int, int]:
    """Open a club, and return the ids of Aënor Kerbrat and of an assembly whose minutes are being corrected."""
    file = home / "club.secretariat"
    app = bootstrap.new_association(file, Settings(actor="Catherine Bertin"))
    meeting_id = type_up_assembly(app).id
    app.minute_book.finish(meeting_id)
    app.minute_book.correct(meeting_id)
    member_id = add_person(app, "Aënor Kerbrat", email="aenor@example.org")
    app.close_without_backup()

    open_on_blank_page(window, str(file))
    return member_id, meeting_id


@pytest.fixture
def composer(window: MainWindow, user: SimulatedUser, club: tuple[int, int]) -> ComposerTextEditor:
    member_id, _meeting_id = club
    window.go_to(WriteToMembersRoute((member_id,)))
    user.wait(300)
    user.press("Tab")
    return window.findChild(ComposerTextEditor)


@pytest.fixture
def minutes(window: MainWindow, user: SimulatedUser, club: tuple[int, int]) -> MinutesView:
    _member_id, meeting_id = club
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    user.wait(300)
    return window.findChild(MinutesView)


def list_underlined(editor: SpellCheckedEdit) -> list[str]:
    return [word.cursor.selectedText() for word in editor.iter_underlined_words(editor.viewport().rect())]


def has_red_line(editor: SpellCheckedEdit) -> bool:
    image = editor.viewport().grab().toImage()
    colours = (image.pixelColor(x, y) for x in range(image.width()) for y in range(image.height()))
    return any(colour.red() - max(colour.green(), colour.blue()) > 80 for colour in colours)


def right_click(editor: SpellCheckedEdit, point: QPoint) -> QMenu:
    event = QContextMenuEvent(QContextMenuEvent.Reason.Mouse, point, editor.viewport().mapToGlobal(point))
    QApplication.sendEvent(editor.viewport(), event)
    return QApplication.activePopupWidget()


def choose_for_first_word(editor: SpellCheckedEdit, user: SimulatedUser, text: str) -> None:
    menu = right_click(editor, next(editor.iter_underlined_words(editor.viewport().rect())).rect.center())
    (entry,) = [entry for entry in list_entries(menu) if entry.text() == text]
    menu.setActiveAction(entry)
    user.click(menu, menu.actionGeometry(entry).center())
    user.wait(600)


def test_the_composer_underlines_a_mistake_but_not_a_member_and_corrects_it(
    composer: ComposerTextEditor, user: SimulatedUser
) -> None:
    user.type(SENTENCE)
    paragraph = QApplication.focusWidget()
    assert list_underlined(paragraph) == ["assamblée"]
    assert has_red_line(paragraph)
    assert SENTENCE in composer.texts()[1]

    choose_for_first_word(paragraph, user, "assemblée")

    assert SENTENCE.replace("assamblée", "assemblée") in composer.texts()[1]
    assert not has_red_line(paragraph)

    composer.body_editor.undo()
    assert SENTENCE in composer.texts()[1]


def test_a_word_is_underlined_only_once_it_is_typed(composer: ComposerTextEditor, user: SimulatedUser) -> None:
    composer.subject.setFocus()
    composer.subject.selectAll()

    user.type("Assamblée")
    assert list_underlined(composer.subject) == []
    user.type(" aujourd'")
    assert list_underlined(composer.subject) == ["Assamblée"]


def test_a_correction_keeps_merge_fields_and_a_conditional_ending(
    composer: ComposerTextEditor, user: SimulatedUser
) -> None:
    composer.body_editor.set_merge_values({"name": "Zorglub", "many": True})
    composer.body_editor.set_markdown("😀 {{ name }}, chers adhérant{% if many %}s{% endif %} du club")
    user.wait(100)
    paragraph = composer.body_editor
    assert list_underlined(paragraph) == ["adhérants"]

    choose_for_first_word(paragraph, user, "adhérents")

    assert composer.texts()[1].strip() == "😀 {{ name }}, chers adhérent{% if many %}s{% endif %} du club"


def test_a_word_is_corrected_in_the_cases_of_a_conditional_passage(
    window: MainWindow, composer: ComposerTextEditor, user: SimulatedUser
) -> None:
    composer.body_editor.set_merge_values({"many": True})
    composer.body_editor.set_markdown("{% if many %}Venez tous{% else %}Venez demin matin{% endif %}")
    user.wait(100)
    paragraph = composer.body_editor
    user.click(paragraph.viewport(), paragraph.cursorRect().center() + QPoint(10, 0))
    _shown_case, other_case = window.findChild(ConditionalCasesPopup).editors

    choose_for_first_word(other_case, user, "demain")
    user.press("Return")

    assert "{% else %}Venez demain matin" in composer.texts()[1]


def test_an_added_word_is_saved_and_can_be_taken_back(
    window: MainWindow, composer: ComposerTextEditor, user: SimulatedUser
) -> None:
    user.type("Cours d'aquazumba demain")
    paragraph = QApplication.focusWidget()

    choose_for_first_word(paragraph, user, "Ajouter au dictionnaire")
    assert list_underlined(paragraph) == []
    assert load_settings().dictionary_words == ["aquazumba"]

    user.click(window.overlay.notice.action)
    assert list_underlined(paragraph) == ["aquazumba"]
    assert load_settings().dictionary_words == []


def test_without_hunspell_only_the_line_is_missing(
    request: pytest.FixtureRequest, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(spell_checker, "load_french_dictionary", lambda: None)
    composer = request.getfixturevalue("composer")

    user.type(SENTENCE)

    assert list_underlined(QApplication.focusWidget()) == []
    assert SENTENCE in composer.texts()[1]


def test_checking_minutes_neither_edits_them_nor_underlines_their_proposed_text(minutes: MinutesView) -> None:
    whole_text = minutes.text.viewport().rect().adjusted(0, -100_000, 0, 100_000)

    assert [word.cursor.selectedText() for word in minutes.text.iter_underlined_words(whole_text)] == []
    assert not minutes.text.document().isUndoAvailable()


def test_a_correction_in_minutes_is_one_undo_step(minutes: MinutesView, user: SimulatedUser) -> None:
    write_below(minutes, user, "5 membres", SENTENCE)
    assert list_underlined(minutes.text) == ["assamblée"]

    choose_for_first_word(minutes.text, user, "assemblée")
    assert "assemblée de juin" in minutes.text.body()

    minutes.text.undo()
    assert "assamblée de juin" in minutes.text.body()


def test_a_right_click_on_a_known_word_opens_the_ordinary_menu(minutes: MinutesView, user: SimulatedUser) -> None:
    write_below(minutes, user, "5 membres", SENTENCE)

    menu = right_click(minutes.text, minutes.text.cursorRect().center())

    assert "Coller" in [entry.text() for entry in list_entries(menu)]
    menu.close()
