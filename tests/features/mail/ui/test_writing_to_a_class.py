"""Test writing to a class from Accueil, in a club that has no mail account."""

import email
import email.policy
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QAbstractButton, QApplication

from secretariat import bootstrap
from secretariat.features.association.commands import CompleteSender, NameSigner
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.mail.ui.account_dialog import MailAccountDialog
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.members.commands import AddConsent, EditMember
from secretariat.features.members.rules.members import Purpose
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle


@pytest.fixture
def composer(window: MainWindow, user: SimulatedUser, home: Path) -> MailComposerPage:
    """Open the composer for the judo class, in four clicks from Accueil."""
    app = bootstrap.new_association(home / "club.secretariat", window.settings)
    create_club(app)
    app.dues.save_activities([PricedActivity(name="Judo", amount=Decimal(100))])
    judo = app.dues.activities()[0].activity_id
    add_person(app, "Anne Royer", email="anne@example.org", activity_ids=(judo,))
    add_person(app, "Marc Petit", email="marc@example.org", activity_ids=(judo,))
    add_person(app, "Paul Girard", email="paul@example.org")
    app.store.close()
    window.resize(1366, 768)
    window.open_target(str(home / "club.secretariat"))
    settle(window)

    buttons = window.findChildren(QAbstractButton)
    user.click(next(button for button in buttons if button.isVisible() and button.text() == "Adhérents"))
    toolbar = window.current_page().toolbar
    user.click(toolbar.fields["activity"])
    menu = QApplication.activePopupWidget()
    action = next(action for action in menu.actions() if action.text().startswith("Judo"))
    user.click(menu, menu.actionGeometry(action).center())
    user.click(toolbar.write)
    user.wait(400)
    return window.current_page()


def type_message(user: SimulatedUser) -> None:
    user.type("Pas de cours mercredi")
    user.press("Tab")
    user.type("La salle est prise.")


def test_a_message_for_a_class_is_ready_in_six_clicks(
    composer: MailComposerPage, user: SimulatedUser, tmp_path: Path
) -> None:
    app = composer.context.opened
    type_message(user)
    user.click(composer.editing.editor.accept_button)
    user.wait(400)
    assert composer.foot.send.text() == "Préparer l’e-mail en Cci"
    assert composer.foot.counts.accessibleName() == "2 destinataires"
    assert composer.message.mail.text.toPlainText().startswith("Bonjour,\nLa salle")

    user.click(composer.foot.send)

    assert QApplication.activeModalWidget() is None
    (mailing,) = app.outbox.mailings()
    (file,) = app.draft_files.write(mailing.id, tmp_path / "drafts")
    draft = email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
    assert (draft["To"], draft["Bcc"]) == (None, "marc@example.org, anne@example.org")
    assert draft.get_body(("plain",)).get_content().split()[:3] == ["Bonjour,", "La", "salle"]
    assert draft["Subject"] == "Pas de cours mercredi"


def test_a_personal_field_is_announced_and_gives_separate_drafts(
    composer: MailComposerPage, user: SimulatedUser
) -> None:
    composer.editing.editor.replace_texts("Cours", "À bientôt, {{ first_name }}.")
    user.click(composer.editing.editor.accept_button)
    user.wait(400)

    assert composer.foot.send.text() == "Préparer 2\xa0brouillons"
    assert "le texte est personnalisé" in composer.options.duplicates_check.text.text()
    assert composer.message.mail.text.toPlainText().startswith("À bientôt, Marc.")


def test_unticking_bcc_greets_each_reader(composer: MailComposerPage, user: SimulatedUser) -> None:
    type_message(user)
    user.click(composer.editing.editor.accept_button)
    composer.options.bcc.click()
    user.wait(400)
    assert composer.message.mail.text.toPlainText().startswith("Bonjour Marc,")

    user.click(composer.foot.send)

    outbox = composer.context.opened.outbox
    assert [row.batch for row in outbox.messages(outbox.mailings()[0].id)] == [None, None]


def test_a_reader_who_unsubscribed_is_left_out(composer: MailComposerPage, user: SimulatedUser) -> None:
    app = composer.context.opened
    marc = composer.recipients.selected()[0].id

    app.members.add_consent(AddConsent(party_id=marc, purpose=Purpose.NEWSLETTER, given_on=app.today, is_refused=True))
    user.wait(600)

    assert [recipient.addressee.name for recipient in composer.recipients.selected()] == ["Anne Royer"]


def test_setting_up_an_account_is_one_click_away(composer: MailComposerPage, user: SimulatedUser) -> None:
    type_message(user)
    user.click(composer.editing.editor.accept_button)

    user.click(composer.foot.account_button)

    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, MailAccountDialog)
    dialog.reject()


def test_a_paper_reader_does_not_come_before_the_draft_and_its_warning(
    composer: MailComposerPage, window: MainWindow, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    composer.context.opened.association.complete_sender(
        CompleteSender(
            street="1 rue du Port",
            postcode="63200",
            city="Riom",
            email="club@example.org",
            signer=NameSigner(person="Françoise Allain", title="Présidente"),
        )
    )
    members = composer.context.opened.members
    marc = composer.recipients.selected()[0].id
    members.edit_member(EditMember(party_id=marc, version=members.member(marc).version, email=""))
    type_message(user)
    user.click(composer.editing.editor.accept_button)
    user.wait(600)

    user.click(composer.foot.send)

    assert QApplication.activeModalWidget() is None
    panel = window.current_page().panel
    assert panel.print_all.isVisible()

    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _url: False)
    user.click(panel.drafts.open_button)
    assert window.overlay.notice.text.text().endswith("dans un nouvel e-mail.")

    user.click(panel.print_all)
    QApplication.activeModalWidget().reject()
