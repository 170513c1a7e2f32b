"""Test « Modèles »: each template is edited in the composer beside its preview, and nothing is sent."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QPushButton, QToolButton

from secretariat.features.association.commands import SetTemplate
from secretariat.features.mail.routes import TemplatesRoute
from secretariat.features.mail.templates import build_template_sample
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.composer.popups import ConditionalCasesPopup
from secretariat.features.mail.ui.composer.text_editor import ComposerTextEditor
from secretariat.features.mail.ui.template_list import TemplateList
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.rules.template_passages import TEMPLATES
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def open_template_list(window: MainWindow, user: SimulatedUser, name: str) -> TemplateList:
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
    assert composer.editing.is_open
    assert composer.message.isVisible()
    assert not composer.foot.isVisible()
    return composer


def open_editor(window: MainWindow, user: SimulatedUser, name: str) -> ComposerTextEditor:
    open_template_list(window, user, name)
    user.press("Return")
    return get_composer(window).editing.editor


@pytest.mark.parametrize("name", ["reminder", "membership_certificate", "proxy", "invoice"])
def test_a_template_is_edited_beside_its_page_preview_and_nothing_is_sent(
    demo_window: MainWindow, user: SimulatedUser, name: str
) -> None:
    app = get_app(demo_window)
    before = app.outbox.mailings()

    # The first edit is left with Escape and only kept as a draft; the second is saved.
    for last_key in ("Esc", "Ctrl+Return"):
        open_editor(demo_window, user, name)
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
def test_a_template_with_an_unknown_field_or_without_a_required_one_is_not_saved(
    demo_window: MainWindow, user: SimulatedUser, name: str, field: str, other: str, expected: str
) -> None:
    editor = open_editor(demo_window, user, name)
    editor.body_editor.replace_markdown(editor.body_editor.markdown().replace(field, other))
    user.click(editor.accept_button)
    assert expected in editor.fault.text.text()
    assert not get_app(demo_window).association.customised_template_names()


def test_a_template_sent_by_email_shows_its_email_wording_in_the_editor_and_the_preview(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    editor = open_editor(demo_window, user, "invitation")
    composer = get_composer(demo_window)
    user.wait(300)
    assert composer.message.mail.isVisible()
    typed = editor.body_editor.toPlainText()
    shown = composer.message.mail.text.toPlainText()
    assert "répond" in typed
    assert "répond" in shown


def test_resetting_a_template_restores_the_default_text(demo_window: MainWindow, user: SimulatedUser) -> None:
    association = get_app(demo_window).association
    default_text = association.template("convocation")
    association.set_template(SetTemplate(name="convocation", body=f"Bonjour. {default_text}"))
    editor = open_editor(demo_window, user, "convocation")
    user.click(editor.original)
    user.click(editor.accept_button)
    assert association.template("convocation") == default_text
    assert association.customised_template_names() == frozenset()


def test_a_new_template_starts_as_a_copy_is_named_after_its_subject_and_can_be_deleted(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    template_list = open_template_list(demo_window, user, "welcome")
    assert not template_list.delete.isVisible()

    user.click(template_list.new)
    editor = get_composer(demo_window).editing.editor
    user.click(editor.accept_button)
    assert not app.association.customised_template_names(), "it has no name yet"

    user.type("Retour")
    user.double_click(editor.accept_button)
    assert app.association.customised_template_names() == {"letter:Retour"}
    assert template_list.table.current_row().name == "letter:Retour"
    assert app.association.template("letter:Retour") == app.association.template("welcome")

    # Pressing Delete twice removes only the selected template, which can be undone.
    app.association.set_template(SetTemplate(name="letter:Suite", subject="Suite", body="Bonjour"))
    open_template_list(demo_window, user, "letter:Retour")
    user.press("Del", "Del")
    assert app.association.customised_template_names() == {"letter:Suite"}

    app.undo()
    assert app.association.customised_template_names() == {"letter:Retour", "letter:Suite"}


def test_template_samples_use_a_real_recipient_wherever_the_demonstration_has_one(demo_window: MainWindow) -> None:
    samples = [build_template_sample(get_app(demo_window), kind.name) for kind in TEMPLATES]
    assert [sample.kind for sample in samples] == [kind.name for kind in TEMPLATES]
    assert {sample.kind for sample in samples if sample.remark} == {
        "short_convocation",
        "notes",
        "notes_draft",
        "cancellation",
        "invoice",
        "credit_note",
        "partial_credit_note",
        "missing_papers",  # the demonstration requires no paper
        "tax_receipt",
    }


def test_a_resumed_draft_replaces_a_colleagues_template_only_after_confirmation(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    association = get_app(demo_window).association
    open_editor(demo_window, user, "welcome")
    user.type("Mien ")
    user.press("Esc")

    association.set_template(SetTemplate(name="welcome", body="Sien " + association.template("welcome")))
    editor = open_editor(demo_window, user, "welcome")
    assert editor.conflict_strip.isVisible()

    for agrees, text in ((False, "Sien"), (True, "Mien")):
        demo_window.context.ask = lambda *_question, answer=agrees, **_options: answer
        user.wait(600)
        user.click(editor.accept_button)
        assert text in association.template("welcome")


def test_an_empty_template_is_not_saved(demo_window: MainWindow, user: SimulatedUser) -> None:
    association = get_app(demo_window).association
    association.set_template(SetTemplate(name="letter:Mien", subject="Mien", body="Bonjour"))
    editor = open_editor(demo_window, user, "letter:Mien")
    user.press("Ctrl+A", "Backspace", "Ctrl+Return")
    assert editor.fault.isVisible()
    assert association.template("letter:Mien") == "Bonjour"


def test_tab_goes_from_the_subject_to_the_text_and_a_cancelled_edit_can_be_resumed(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    user.click(open_template_list(demo_window, user, "letter").new)
    editor = get_composer(demo_window).editing.editor
    user.type("Voeux")
    user.press("Tab")
    user.type("Bonne annee")
    assert "Bonne annee" in editor.texts()[1]

    # The cancelled edit is offered again by a notice.
    user.click(editor.cancel)
    assert isinstance(demo_window.current_page(), TemplateList)

    user.wait(600)
    user.click(
        next(widget for widget in demo_window.overlay.notice.findChildren(QPushButton) if widget.text() == "Reprendre")
    )
    assert "Bonne annee" in get_composer(demo_window).editing.editor.texts()[1]


def test_typing_in_a_passage_for_one_channel_gives_a_warning_that_opens_the_other_cases(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    editor = open_editor(demo_window, user, "invitation")
    text = editor.body_editor
    text.setFocus()
    user.type("Oh ! ")
    assert not editor.channel_warning.isVisible()

    # This word is in a passage that only one channel gets.
    text.setTextCursor(text.document().find("simplement"))
    user.type("vite")

    user.click(editor.channel_warning.findChild(QPushButton))
    cases = [field.toPlainText() for field in demo_window.findChild(ConditionalCasesPopup).editors]
    assert ["vite" in case for case in cases] == [True, False, False, False]
    assert not editor.channel_warning.isVisible()


def test_ctrl_home_and_end_move_through_the_letter_and_ctrl_i_opens_no_import(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    text = open_editor(demo_window, user, "reminder").body_editor
    user.press("Ctrl+I", "Ctrl+End")  # an import opened by Ctrl+I would take the focus
    assert text.hasFocus()
    assert text.textCursor().atEnd()
    user.press("Ctrl+Home")
    assert text.textCursor().atStart()


def test_the_mouse_inserts_a_double_clicked_field_once_then_switches_to_bold(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    editor = open_editor(demo_window, user, "welcome")
    before = editor.body_editor.markdown()
    fields = editor.fields
    user.double_click(fields.viewport(), fields.visualRect(fields.model().index(1, 0)).center())
    assert editor.body_editor.markdown().count("{{") == before.count("{{") + 1

    # The button applies to the text typed next.
    user.click(next(tool for tool in editor.toolbar.findChildren(QToolButton) if tool.text() == "Gras"))
    user.type("Oh")
    assert "**Oh**" in editor.body_editor.markdown()
