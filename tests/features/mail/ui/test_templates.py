"""« Modèles »: every text is changed on the desk, beside a page, and nothing is sent from there."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.features.association.commands import SetTemplate
from secretariat.features.mail.routes import TemplatesRoute
from secretariat.features.mail.templates import build_template_sample
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.composer.text_editor import ComposerTextEditor
from secretariat.features.mail.ui.shared.letter_editor import ConditionalCasesPopup
from secretariat.features.mail.ui.template_list import TemplateList
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.rules.template_passages import TEMPLATES
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def models(window: MainWindow, user: SimulatedUser, name: str) -> TemplateList:
    """Open the template list and select the named template."""
    window.go_to(TemplatesRoute())
    page = window.current_page()
    assert isinstance(page, TemplateList)
    user.wait()
    page.table.select_id(next(row.id for row in page.model.rows if row.name == name))
    page.table.setFocus()
    return page


def get_composer(window: MainWindow) -> MailComposerPage:
    composer = window.current_page()
    assert isinstance(composer, MailComposerPage)
    assert (composer.editing.is_open, composer.message.isVisible(), composer.foot.isVisible()) == (True, True, False)
    return composer


def editor_of(window: MainWindow, user: SimulatedUser, name: str) -> ComposerTextEditor:
    models(window, user, name)
    user.press("Return")
    return get_composer(window).editing.editor


@pytest.mark.parametrize("name", ["reminder", "membership_certificate", "proxy", "invoice"])
def test_a_model_is_changed_beside_a_page_and_nothing_is_sent(
    demo_window: MainWindow, user: SimulatedUser, name: str
) -> None:
    app = get_app(demo_window)
    before = app.outbox.mailings()
    for last_key in ("Esc", "Ctrl+Return"):
        editor_of(demo_window, user, name)
        assert not app.association.customised_template_names()
        user.type("Oh! ")
        user.wait(600)
        pages = get_composer(demo_window).message.pages
        assert pages.isVisible()
        assert pages.page == (pages.page_count if name == "proxy" else 1)
        user.press(last_key)
        assert isinstance(demo_window.current_page(), TemplateList)
    assert app.association.customised_template_names() == {name}
    assert app.association.template(name).count("Oh!") == 2, "what was typed before Échap was still there"
    assert app.outbox.mailings() == before


@pytest.mark.parametrize(
    ("name", "field", "other", "expected"),
    [
        ("convocation", "{{ salutation }}", "{{ salutations }}", "salutations"),
        ("convocation", "{{ day }}", "bientôt", "jour de la réunion"),
        ("membership_certificate", "{{ member }}", "quelqu’un", "nom de l’adhérent"),
        ("cancellation", "{{ day }}", "bientôt", "jour de la réunion"),
    ],
)
def test_a_text_that_is_wrong_or_silent_on_what_it_must_say_is_not_recorded(
    demo_window: MainWindow, user: SimulatedUser, name: str, field: str, other: str, expected: str
) -> None:
    editor = editor_of(demo_window, user, name)
    editor.body_editor.replace_template(editor.body_editor.template().replace(field, other))
    user.click(editor.accept_button)
    assert expected in editor.fault.text.text()
    assert not get_app(demo_window).association.customised_template_names()


def test_who_gets_no_page_is_shown_the_words_of_the_e_mail(demo_window: MainWindow, user: SimulatedUser) -> None:
    """She changed the passage for paper, and the e-mails stayed as they were."""
    editor = editor_of(demo_window, user, "invitation")
    composer = get_composer(demo_window)
    user.wait(300)
    assert composer.message.mail.isVisible()
    typed = " ".join(widget.toPlainText() for widget in editor.body_editor.editors())
    shown = composer.message.mail.text.toPlainText()
    assert ["répond" in content for content in (typed, shown)] == [True, True]


def test_a_text_that_is_set_back_is_the_delivered_one_again(demo_window: MainWindow, user: SimulatedUser) -> None:
    texts = get_app(demo_window).association
    delivered = texts.template("convocation")
    texts.set_template(SetTemplate(name="convocation", body=f"Bonjour. {delivered}"))
    editor = editor_of(demo_window, user, "convocation")
    user.click(editor.original)
    user.click(editor.accept_button)
    assert (texts.template("convocation"), texts.customised_template_names()) == (delivered, frozenset())


def test_a_new_model_begins_as_a_copy_is_called_by_its_subject_and_can_be_deleted(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    listed = models(demo_window, user, "welcome")
    assert not listed.delete.isVisible()
    user.click(listed.new)
    editor = get_composer(demo_window).editing.editor
    user.click(editor.accept_button)
    assert not app.association.customised_template_names(), "it has no name yet"
    user.type("Retour")
    user.double_click(editor.accept_button)
    assert app.association.customised_template_names() == {"letter:Retour"}
    assert listed.table.current_row().name == "letter:Retour"
    assert app.association.template("letter:Retour") == app.association.template("welcome")
    app.association.set_template(SetTemplate(name="letter:Suite", subject="Suite", body="Bonjour"))
    models(demo_window, user, "letter:Retour")
    user.press("Del", "Del")
    assert app.association.customised_template_names() == {"letter:Suite"}
    app.undo()
    assert app.association.customised_template_names() == {"letter:Retour", "letter:Suite"}


def test_every_model_that_somebody_could_get_has_a_real_reader(demo_window: MainWindow) -> None:
    texts = [build_template_sample(get_app(demo_window), kind.name) for kind in TEMPLATES]
    assert [text.kind for text in texts] == [kind.name for kind in TEMPLATES]
    assert {text.kind for text in texts if text.remark} == {
        "short_convocation",
        "notes",
        "notes_draft",
        "cancellation",
        "invoice",
        "credit_note",
        "headcount_request",
        "dues_correction",
        "missing_papers",  # the demonstration requires no paper
        "project_news",
        "tax_receipt",
    }


def test_a_draft_that_is_taken_up_again_replaces_a_colleagues_text_only_once_she_agreed(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    texts = get_app(demo_window).association
    editor_of(demo_window, user, "welcome")
    user.type("Mien ")
    user.press("Esc")
    texts.set_template(SetTemplate(name="welcome", body="Sien " + texts.template("welcome")))
    editor = editor_of(demo_window, user, "welcome")
    assert editor.conflict_strip.isVisible()
    for agrees, text in ((False, "Sien"), (True, "Mien")):
        demo_window.context.ask = lambda *_question, answer=agrees, **_options: answer
        user.wait(600)
        user.click(editor.accept_button)
        assert text in texts.template("welcome")


def test_a_model_without_a_text_is_not_kept(demo_window: MainWindow, user: SimulatedUser) -> None:
    texts = get_app(demo_window).association
    texts.set_template(SetTemplate(name="letter:Mien", subject="Mien", body="Bonjour"))
    editor = editor_of(demo_window, user, "letter:Mien")
    user.press("Ctrl+A", "Backspace", "Ctrl+Return")
    assert (editor.fault.isVisible(), texts.template("letter:Mien")) == (True, "Bonjour")


def test_tab_leads_from_the_subject_into_the_text_and_what_is_given_up_can_be_taken_up_again(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    user.click(models(demo_window, user, "letter").new)
    editor = get_composer(demo_window).editing.editor
    user.type("Voeux")
    user.press("Tab")
    user.type("Bonne annee")
    assert "Bonne annee" in editor.texts()[1]
    user.click(editor.cancel)
    assert isinstance(demo_window.current_page(), TemplateList)
    user.wait(600)
    user.click(
        next(widget for widget in demo_window.overlay.notice.findChildren(QPushButton) if widget.text() == "Reprendre")
    )
    assert "Bonne annee" in get_composer(demo_window).editing.editor.texts()[1]


def test_words_typed_for_one_way_only_are_told_and_both_are_shown(demo_window: MainWindow, user: SimulatedUser) -> None:
    """She added words to the letter, and 153 e-mails left without them."""
    editor = editor_of(demo_window, user, "invitation")
    text = next(widget for widget in editor.body_editor.editors() if "répondez" in widget.toPlainText())
    text.setFocus()
    user.type("Oh ! ")
    assert not editor.channel_warning.isVisible()
    text.setTextCursor(text.document().find("simplement"))
    user.type("vite")
    user.click(editor.channel_warning.findChild(QPushButton))
    cases = [field.toPlainText() for _path, _before, field in demo_window.findChild(ConditionalCasesPopup).fields]
    assert ["vite" in case for case in cases] == [True, False, False, False]
    assert not editor.channel_warning.isVisible()


def test_the_keys_of_a_text_lead_through_the_letter_and_open_no_import(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    editors = editor_of(demo_window, user, "reminder").body_editor.editors()
    user.press("Ctrl+I", "Ctrl+End")
    assert editors[-1].hasFocus()
    user.press("Ctrl+Home")
    assert editors[0].hasFocus()


def test_a_field_that_is_clicked_twice_is_inserted_once_and_bold_has_a_button(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    editor = editor_of(demo_window, user, "welcome")
    before = editor.body_editor.template()
    fields = editor.fields
    user.double_click(fields.viewport(), fields.visualRect(fields.model().index(1, 0)).center())
    assert editor.body_editor.template().count("{{") == before.count("{{") + 1
    user.click(editor.bold)
    user.type("Oh")
    assert "**Oh**" in editor.body_editor.template()
