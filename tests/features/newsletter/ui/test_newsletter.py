"""Test the list of calls for tenders, and the newsletter in the composer."""

from __future__ import annotations

from datetime import timedelta
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader
from PySide6.QtGui import QGuiApplication, QImage
from PySide6.QtWidgets import QCheckBox

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.ui import NewsletterPage
from secretariat.pdf.letter_to_email import render_letter_html
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.newsletter import event
from tests.helpers.services.newsletter_sample import MAN, SAFETY, WOMAN, add_newsletter_readers
from tests.helpers.ui.forms import find_open_form
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page

pytestmark = [pytest.mark.usefixtures("no_stray_windows"), pytest.mark.leaves_home]


def open_page(window: MainWindow, user: SimulatedUser, home: Path, *, is_club: bool = False) -> NewsletterPage:
    file = home / "asso.secretariat"
    app = bootstrap.new_association(file, Settings())
    if is_club:
        create_club(app)
        add_person(app, "Yves Briand", email="yves@example.org")
    else:
        add_newsletter_readers(app)
    app.association.set_feature_enabled("newsletter", True)
    app.store.close()

    open_on_blank_page(window, str(file))
    window.go_to(NewsletterRoute())
    user.wait()
    page = window.current_page()
    assert isinstance(page, NewsletterPage)
    return page


@pytest.fixture
def page(window: MainWindow, user: SimulatedUser, home: Path) -> NewsletterPage:
    return open_page(window, user, home)


def type_tender(window: MainWindow, user: SimulatedUser, title: str, domain: str) -> None:
    user.press("Ctrl+N")
    user.type(title)
    find_open_form(window).focus("domains")
    user.type(domain)


def write(window: MainWindow, user: SimulatedUser, page: NewsletterPage) -> MailComposerPage:
    page.write_newsletter()
    user.wait(400)
    composer = window.current_page()
    assert isinstance(composer, MailComposerPage)
    return composer


@pytest.mark.gate
def test_a_tender_is_typed_and_goes_to_its_domain_only(
    window: MainWindow, user: SimulatedUser, page: NewsletterPage
) -> None:
    type_tender(window, user, "Audit du CHU", "cyber")
    user.press("Return")
    assert find_open_form(window).value("domains") == (SAFETY,)
    user.press("Ctrl+Return")

    composer = write(window, user, page)
    assert [recipient.addressee.name for recipient in composer.recipients.selected()] == [WOMAN]
    assert "Audit du CHU" in composer.message.mail.text.toPlainText()


@pytest.mark.release
def test_the_button_announces_several_emails_in_bcc_if_readers_get_different_texts(
    window: MainWindow, user: SimulatedUser, page: NewsletterPage
) -> None:
    app = window.context.opened
    event(app, "Les mots de passe", app.today + timedelta(days=10))
    app.service(NewsletterService).save_tender(SaveTender(title="Audit du CHU", domains=(SAFETY,)))

    composer = write(window, user, page)

    assert composer.foot.send.text().startswith("Préparer les e-mails en Cci")


def test_an_empty_newsletter_does_not_preview_the_previous_message(
    window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    page = open_page(window, user, home, is_club=True)
    window.go_to(WriteToMembersRoute(tuple(window.context.opened.members.active_ids()), "welcome"))
    user.wait(400)
    assert window.current_page().message.mail.isVisible()

    composer = write(window, user, page)
    assert not composer.message.mail.isVisible()
    assert not composer.message.pages.isVisible()


def test_a_pasted_picture_is_previewed_printed_and_kept_with_the_template(
    window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    composer = write(window, user, open_page(window, user, home, is_club=True))
    composer.editing.open()
    user.wait(400)
    picture = QImage(90, 60, QImage.Format.Format_RGB32)
    picture.fill("red")
    QGuiApplication.clipboard().setImage(picture)
    user.press("End", "Ctrl+V")
    user.wait(600)
    composer.editing.editor.save_template_box.setChecked(True)
    composer.editing.editor.accept()
    user.wait(600)
    assert "\ufffc" in composer.message.mail.text.toPlainText()

    for letters in (composer.correspondence, window.context.opened.service(NewsletterService).build_letters()):
        assert "<img" in render_letter_html(letters.build_email_letter(letters.addressees[:1]))
        pages = BytesIO()
        letters.write_pages(pages, letters.addressees[:1], ())
        assert [image.image.size for image in PdfReader(pages).pages[0].images] == [(90, 60)]


def test_news_that_was_typed_but_not_applied_is_shown_when_the_file_is_opened_again(
    window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    composer = write(window, user, open_page(window, user, home, is_club=True))
    composer.editing.open()
    user.wait(400)
    user.type("Salon ")
    user.wait(600)

    window.close_association()
    open_on_blank_page(window, str(home / "asso.secretariat"))
    window.go_to(NewsletterRoute())
    user.wait()
    composer = write(window, user, window.current_page())

    assert composer.editing.is_open
    assert composer.editing.editor.body_editor.toPlainText().startswith("Salon ")


def test_news_typed_in_the_composer_goes_to_all_and_the_preview_tells_who_gets_the_tender(
    window: MainWindow, user: SimulatedUser, page: NewsletterPage
) -> None:
    type_tender(window, user, "Audit du CHU", SAFETY)
    user.press("Return")
    user.press("Ctrl+Return")
    composer = write(window, user, page)

    user.press("F2")
    editor = composer.editing.editor.body_editor
    assert [box.accessibleName() for box in editor.findChildren(QCheckBox) if box.isVisible()] == [
        "Quand des événements sont prévus",
        "Quand un appel d’offres concerne l’adhérent",
    ]
    user.press("Down")
    user.type("Bonne rentree. ")
    user.press("Ctrl+Return")
    user.wait(400)
    assert len(composer.recipients.selected()) == 3

    composer.message.versions.chosen.emit("Sans appel d’offres")
    user.wait(400)
    reader = composer.current_recipient()
    assert reader is not None
    assert reader.addressee.name == MAN
    assert "Bonne rentree." in composer.message.mail.text.toPlainText()
    assert "offres" not in composer.message.mail.text.toPlainText()


def test_a_domain_that_is_still_being_typed_is_saved(
    window: MainWindow, user: SimulatedUser, page: NewsletterPage
) -> None:
    type_tender(window, user, "Chaufferie", "Plomberie")
    form = page.pane.form()
    assert form is not None
    form.submit()
    user.wait()
    assert [row.domains for row in page.rows] == [("Plomberie",)]
    assert page.inspector.state.text == "Aucun destinataire"


@pytest.mark.parametrize("is_form_closed", [False, True])
def test_the_newsletter_is_not_written_while_a_tender_is_typed_but_not_saved(
    window: MainWindow, user: SimulatedUser, page: NewsletterPage, is_form_closed: bool
) -> None:
    user.press("Ctrl+N")
    user.type("Audit du CHU")
    if is_form_closed:
        user.press("Escape")

    page.write_newsletter()
    user.wait()
    assert window.current_page() is page
    assert find_open_form(window).value("title") == "Audit du CHU"

    user.press("Ctrl+Return")
    assert "Audit du CHU" in write(window, user, page).message.mail.text.toPlainText()


def test_a_club_is_not_offered_tenders_and_cannot_send_an_empty_letter(
    window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    page = open_page(window, user, home, is_club=True)
    assert not page.new_button.isVisible()
    assert "offres" not in page.empty.title.text() + page.empty.text.text()

    composer = write(window, user, page)
    assert composer.validation is not None
    assert "à annoncer" in composer.validation.fault
