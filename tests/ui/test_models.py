"""« Modèles »: every text is changed on the desk, beside a page, and nothing is sent from there."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.application.specimens import specimen
from secretariat.application.wordings import WORDINGS
from secretariat.association.commands import SetWording
from secretariat.directory.places import Mail
from secretariat.ui.letters.cases import CasesPopup
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.mailing.desk_text import TextEditor
from secretariat.ui.mailing.page import MailPage
from secretariat.ui.mailing.wordings import WordingList
from secretariat.ui.main_window import MainWindow
from tests.ui.hands import Hands
from tests.ui.screens import an_app

pytestmark = pytest.mark.leaves_home


def models(window: MainWindow, hands: Hands, name: str) -> WordingList:
    """The list, on the model of that name."""
    window.go_to(Mail())
    page = window.current_page()
    assert isinstance(page, MailPage)
    page.tabs.choose("wordings")
    hands.wait()
    page.wordings.table.select_id(next(row.id for row in page.wordings.model.rows if row.name == name))
    page.wordings.table.setFocus()
    return page.wordings


def desk_of(window: MainWindow) -> WritingPage:
    desk = window.current_page()
    assert isinstance(desk, WritingPage)
    assert (desk.rewriting.is_open, desk.message.isVisible(), desk.foot.isVisible()) == (True, True, False)
    return desk


def editor_of(window: MainWindow, hands: Hands, name: str) -> TextEditor:
    models(window, hands, name)
    hands.press("Return")
    return desk_of(window).rewriting.editor


@pytest.mark.parametrize("name", ["reminder", "membership_certificate", "proxy", "invoice"])
def test_a_model_is_changed_beside_a_page_and_nothing_is_sent(opened: MainWindow, hands: Hands, name: str) -> None:
    app = an_app(opened)
    before = app.outbox.mailings()
    for last_key in ("Esc", "Ctrl+Return"):
        editor_of(opened, hands, name)
        assert not app.association.changed_wordings()
        hands.type("Oh! ")
        hands.wait(600)
        pages = desk_of(opened).message.pages
        assert pages.isVisible()
        assert pages.page == (pages.page_count if name == "proxy" else 1)
        hands.press(last_key)
        assert isinstance(opened.current_page(), MailPage)
    assert app.association.changed_wordings() == {name}
    assert app.association.wording(name).count("Oh!") == 2, "what was typed before Échap was still there"
    assert app.outbox.mailings() == before


@pytest.mark.parametrize(
    ("name", "field", "other", "said"),
    [
        ("convocation", "{{ salutation }}", "{{ salutations }}", "salutations"),
        ("convocation", "{{ day }}", "bientôt", "jour de la réunion"),
        ("membership_certificate", "{{ member }}", "quelqu’un", "nom de l’adhérent"),
        ("cancellation", "{{ day }}", "bientôt", "jour de la réunion"),
    ],
)
def test_a_text_that_is_wrong_or_silent_on_what_it_must_say_is_not_recorded(
    opened: MainWindow, hands: Hands, name: str, field: str, other: str, said: str
) -> None:
    editor = editor_of(opened, hands, name)
    editor.sheet.rewrite(editor.sheet.template().replace(field, other))
    hands.click(editor.keep)
    assert said in editor.fault.text.text()
    assert not an_app(opened).association.changed_wordings()


def test_who_gets_no_page_is_shown_the_words_of_the_e_mail(opened: MainWindow, hands: Hands) -> None:
    """She changed the passage for paper, and the e-mails stayed as they were."""
    editor, desk = editor_of(opened, hands, "invitation"), desk_of(opened)
    hands.wait(300)
    assert desk.message.mail.isVisible()
    typed, shown = " ".join(each.toPlainText() for each in editor.sheet.editors()), desk.message.mail.text.toPlainText()
    assert ["répond" in each for each in (typed, shown)] == [True, True]


def test_a_text_that_is_set_back_is_the_delivered_one_again(opened: MainWindow, hands: Hands) -> None:
    texts = an_app(opened).association
    delivered = texts.wording("convocation")
    texts.set_wording(SetWording(name="convocation", body=f"Bonjour. {delivered}"))
    editor = editor_of(opened, hands, "convocation")
    hands.click(editor.original)
    hands.click(editor.keep)
    assert (texts.wording("convocation"), texts.changed_wordings()) == (delivered, frozenset())


def test_a_new_model_begins_as_a_copy_is_called_by_its_subject_and_can_be_deleted(
    opened: MainWindow, hands: Hands
) -> None:
    app = an_app(opened)
    listed = models(opened, hands, "welcome")
    assert not listed.delete.isVisible()
    hands.click(listed.new)
    editor = desk_of(opened).rewriting.editor
    hands.click(editor.keep)
    assert not app.association.changed_wordings(), "it has no name yet"
    hands.type("Retour")
    hands.double_click(editor.keep)
    assert app.association.changed_wordings() == {"letter:Retour"}
    assert listed.table.current_row().name == "letter:Retour"
    assert app.association.wording("letter:Retour") == app.association.wording("welcome")
    app.association.set_wording(SetWording(name="letter:Suite", subject="Suite", body="Bonjour"))
    models(opened, hands, "letter:Retour")
    hands.press("Del", "Del")
    assert app.association.changed_wordings() == {"letter:Suite"}
    app.undo()
    assert app.association.changed_wordings() == {"letter:Retour", "letter:Suite"}


def test_every_model_that_somebody_could_get_has_a_real_reader(opened: MainWindow) -> None:
    texts = [specimen(an_app(opened), kind.name) for kind in WORDINGS]
    assert [text.kind for text in texts] == [kind.name for kind in WORDINGS]
    assert {text.kind for text in texts if text.remark} == {
        "cancellation",
        "invoice",
        "credit_note",
        "headcount_request",
        "dues_correction",
        "project_news",
    }


def test_a_draft_that_is_taken_up_again_replaces_a_colleagues_text_only_once_she_agreed(
    opened: MainWindow, hands: Hands
) -> None:
    texts = an_app(opened).association
    editor_of(opened, hands, "welcome")
    hands.type("Mien ")
    hands.press("Esc")
    texts.set_wording(SetWording(name="welcome", body="Sien " + texts.wording("welcome")))
    editor = editor_of(opened, hands, "welcome")
    assert editor.changed.isVisible()
    for agrees, words in ((False, "Sien"), (True, "Mien")):
        opened.context.ask = lambda *_question, answer=agrees, **_words: answer
        hands.wait(600)
        hands.click(editor.keep)
        assert words in texts.wording("welcome")


def test_a_model_without_a_text_is_not_kept(opened: MainWindow, hands: Hands) -> None:
    texts = an_app(opened).association
    texts.set_wording(SetWording(name="letter:Mien", subject="Mien", body="Bonjour"))
    editor = editor_of(opened, hands, "letter:Mien")
    hands.press("Ctrl+A", "Backspace", "Ctrl+Return")
    assert (editor.fault.isVisible(), texts.wording("letter:Mien")) == (True, "Bonjour")


def test_tab_leads_from_the_subject_into_the_text_and_what_is_given_up_can_be_taken_up_again(
    opened: MainWindow, hands: Hands
) -> None:
    hands.click(models(opened, hands, "letter").new)
    editor = desk_of(opened).rewriting.editor
    hands.type("Voeux")
    hands.press("Tab")
    hands.type("Bonne annee")
    assert "Bonne annee" in editor.texts()[1]
    hands.click(editor.cancel)
    assert isinstance(opened.current_page(), MailPage)
    hands.wait(600)
    hands.click(next(each for each in opened.overlay.notice.findChildren(QPushButton) if each.text() == "Reprendre"))
    assert "Bonne annee" in desk_of(opened).rewriting.editor.texts()[1]


def test_words_typed_for_one_way_only_are_told_and_both_are_shown(opened: MainWindow, hands: Hands) -> None:
    """She added words to the letter, and 153 e-mails left without them."""
    editor = editor_of(opened, hands, "invitation")
    text = next(each for each in editor.sheet.editors() if "répondez" in each.toPlainText())
    text.setFocus()
    hands.type("Oh ! ")
    assert not editor.one_way.isVisible()
    text.setTextCursor(text.document().find("simplement"))
    hands.type("vite")
    hands.click(editor.one_way.findChild(QPushButton))
    cases = [field.toPlainText() for _path, _before, field in opened.findChild(CasesPopup).fields]
    assert ["vite" in each for each in cases] == [True, False, False, False]
    assert not editor.one_way.isVisible()


def test_the_keys_of_a_text_lead_through_the_letter_and_open_no_import(opened: MainWindow, hands: Hands) -> None:
    editors = editor_of(opened, hands, "reminder").sheet.editors()
    hands.press("Ctrl+I", "Ctrl+End")
    assert editors[-1].hasFocus()
    hands.press("Ctrl+Home")
    assert editors[0].hasFocus()


def test_a_field_that_is_clicked_twice_is_inserted_once_and_bold_has_a_button(opened: MainWindow, hands: Hands) -> None:
    editor = editor_of(opened, hands, "welcome")
    before, fields = editor.sheet.template(), editor.fields
    hands.double_click(fields.viewport(), fields.visualRect(fields.model().index(1, 0)).center())
    assert editor.sheet.template().count("{{") == before.count("{{") + 1
    hands.click(editor.bold)
    hands.type("Oh")
    assert "**Oh**" in editor.sheet.template()
