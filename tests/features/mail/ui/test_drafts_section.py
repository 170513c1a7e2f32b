"""Test opening, copying and confirming drafts on the Courrier screen."""

from __future__ import annotations

from base64 import b64encode
from dataclasses import replace
from datetime import timedelta
from email import message_from_bytes, policy
from pathlib import Path

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication

from secretariat.application import Application
from secretariat.core.text_pictures import compute_content_id
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import Message
from secretariat.features.mail.routes import MailingRoute, WriteToMembersRoute
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.templates import load_correspondence
from secretariat.features.mail.ui.account_dialog import MailAccountDialog
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.members.rules.members import Channel
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.action_question import ActionQuestionDialog
from tests.helpers.services.mail_sample import build_email, queue_messages
from tests.helpers.services.signers import add_signer
from tests.helpers.text_pictures import make_picture
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.mail_page import EMAIL, MailPageDriver, members, write_to
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def driver(demo_window: MainWindow, user: SimulatedUser) -> MailPageDriver:
    return MailPageDriver(demo_window, user)


@pytest.fixture
def opened(monkeypatch: pytest.MonkeyPatch) -> list[Path]:
    """Return the list of the files and folders that are handed to other programs."""
    paths: list[Path] = []

    def record(url: QUrl) -> bool:
        paths.append(Path(url.toLocalFile()))
        return True

    monkeypatch.setattr(QDesktopServices, "openUrl", record)
    return paths


def write_two_batches(app: Application) -> int:
    """Prepare one message for three members, two of them in the first batch."""
    plan = MailAttachment(name="Plan.txt", content=b"plan", media_type="text/plain")
    text = "Bonjour,\n\nPas de cours \nmercredi.\n"
    messages = [
        replace(build_email(*member, files=[plan]), subject="Pas de cours", text=text, batch=batch)
        for member, batch in zip(members(app, 3), (1, 1, 2), strict=True)
    ]
    return queue_messages(app, *messages, sender="")


def read_header(file: Path, name: str) -> str:
    return str(message_from_bytes(file.read_bytes(), policy=policy.default)[name])


def test_the_draft_that_opens_is_that_of_the_selected_mailing(driver: MailPageDriver, opened: list[Path]) -> None:
    march = write_to(driver.app, EMAIL, title="Sortie de mars", sender="")
    may = write_to(driver.app, EMAIL, title="Convocation de mai", sender="")

    for mailing_id in (may, march):
        page = driver.open(MailingRoute(mailing_id))
        driver.user.click(page.panel.drafts.open_button)

    assert [read_header(file, "Subject") for file in opened] == ["Convocation de mai", "Sortie de mars"]
    assert opened[0].parent != opened[1].parent
    assert not page.card.isVisible()
    assert [row.sent_on for row in driver.app.outbox.messages(may)] == [None]


def test_a_batch_can_be_copied_with_its_text_and_attachments(driver: MailPageDriver, opened: list[Path]) -> None:
    section = driver.open(MailingRoute(write_two_batches(driver.app))).panel.drafts
    assert_accessible(section)
    assert_no_cut_text(section)

    driver.user.click(section.addresses_button)
    assert set(QGuiApplication.clipboard().text().split("; ")) == {
        email for _id, _name, email in members(driver.app, 2)
    }

    driver.user.click(section.subject_button)
    assert QGuiApplication.clipboard().text() == "Pas de cours"

    driver.user.click(section.text_button)
    assert QGuiApplication.clipboard().text() == "Bonjour,\n\nPas de cours mercredi.\n"

    driver.user.click(section.files_button)
    assert [file.name for file in opened[0].iterdir()] == ["Plan.txt"]


def test_the_copied_text_keeps_its_formatting_and_its_pictures(driver: MailPageDriver) -> None:
    picture = make_picture()
    page = f'<h2>Salon</h2><img src="cid:{compute_content_id(picture)}" alt="Stand">'
    message = replace(build_email(*members(driver.app, 1)[0]), page=page, pictures=(picture,))
    section = driver.open(MailingRoute(queue_messages(driver.app, message, sender=""))).panel.drafts

    driver.user.click(section.text_button)

    address = f"data:image/png;base64,{b64encode(picture).decode()}"
    assert QGuiApplication.clipboard().mimeData().html() == f'<h2>Salon</h2><img src="{address}" alt="Stand">'


def test_each_batch_is_confirmed_with_its_own_date(driver: MailPageDriver) -> None:
    mailing_id = write_two_batches(driver.app)
    section = driver.open(MailingRoute(mailing_id)).panel.drafts

    driver.confirm(section.confirm_button)

    today = driver.app.today
    assert {(row.batch, row.sent_on) for row in driver.app.outbox.messages(mailing_id)} == {(1, today), (2, None)}
    assert section.choice.currentText().startswith("Message 2")


def test_every_opened_batch_is_proposed_as_sent(driver: MailPageDriver, opened: list[Path]) -> None:
    mailing_id = write_two_batches(driver.app)
    section = driver.open(MailingRoute(mailing_id)).panel.drafts

    driver.user.click(section.open_button)
    driver.user.click(section.next_button)
    assert section.confirm_button.text() == "J’ai envoyé ces messages…"
    driver.confirm(section.confirm_button)

    assert driver.app.outbox.drafts(mailing_id) == ()
    assert "envoyé à 3 destinataires" in driver.window.overlay.notice.text.text()


def test_personal_drafts_open_in_turn_and_only_those_are_proposed_as_sent(
    driver: MailPageDriver, opened: list[Path]
) -> None:
    mailing_id = write_to(driver.app, EMAIL, EMAIL, EMAIL, sender="")
    section = driver.open(MailingRoute(mailing_id)).panel.drafts

    driver.user.click(section.open_button)
    driver.user.click(section.next_button)
    driver.confirm(section.confirm_button)

    rows = driver.app.outbox.messages(mailing_id)
    assert [file.stem for file in opened] == [row.name for row in rows[:2]]
    assert [str(row.state) for row in rows] == ["accepted", "accepted", "drafted"]
    assert not any(file.exists() for file in opened)


@pytest.mark.parametrize(("is_opened", "days_ago"), [(False, 3), (True, 0)])
def test_the_proposed_date_is_that_of_the_preparation_unless_the_draft_was_just_opened(
    driver: MailPageDriver, opened: list[Path], is_opened: bool, days_ago: int
) -> None:
    mailing_id = write_to(driver.app, EMAIL, sender="")
    with driver.app.store.write("Prepared earlier") as unit:
        unit.session.query(Message).filter_by(mailing_id=mailing_id).one().state_at = unit.now - timedelta(days=3)
    section = driver.open(MailingRoute(mailing_id)).panel.drafts

    if is_opened:
        driver.user.click(section.open_button)
    driver.confirm(section.confirm_button)

    assert driver.app.outbox.messages(mailing_id)[0].sent_on == driver.app.today - timedelta(days=days_ago)


def test_without_a_mail_program_the_notice_says_to_copy(
    driver: MailPageDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _url: False)
    driver.user.click(driver.open(MailingRoute(write_two_batches(driver.app))).panel.drafts.open_button)
    assert "Copiez les adresses" in driver.window.overlay.notice.text.text()
    assert "pièces jointes" in driver.window.overlay.notice.text.text()


def test_abandoned_drafts_are_cancelled_and_their_files_deleted(
    driver: MailPageDriver, opened: list[Path], monkeypatch: pytest.MonkeyPatch
) -> None:
    mailing_id = write_two_batches(driver.app)
    panel = driver.open(MailingRoute(mailing_id)).panel
    driver.user.click(panel.drafts.open_button)

    monkeypatch.setattr(driver.window.context, "ask", lambda *_args, **_options: True)
    driver.user.click(panel.more)
    driver.choose("Ne pas envoyer le reste")

    assert not panel.drafts.isVisible()
    assert not opened[0].exists()


def test_an_account_can_be_set_up_from_the_drafts(driver: MailPageDriver) -> None:
    account = driver.open(MailingRoute(write_two_batches(driver.app))).account
    assert (account.text(), account.property("icon_name")) == ("Configurer l’envoi automatique…", "send")

    driver.user.click(account)
    driver.dialog(MailAccountDialog).close()


def prepare_with_former_signer(driver: MailPageDriver, channel: Channel) -> int:
    """Prepare a message to two members, then withdraw the right to sign from its signer."""
    app = driver.app
    signer_id = add_signer(app, "Victor Barre", "Directeur")
    party_ids = tuple(party_id for party_id, _name, _email in members(app, 3)[1:])  # the first has left
    text = load_correspondence(app, WriteToMembersRoute(party_ids, "welcome"), {}).with_body("Le gala est avancé.")
    mailing_id = queue_mailing(app, text, dict.fromkeys(party_ids, (channel,)), enclosures=())
    app.committees.remove_signer(signer_id)
    add_signer(app, "Zoé Tanguy", "Directrice")
    return mailing_id


def test_opening_a_draft_of_a_former_signer_offers_to_make_it_again(driver: MailPageDriver, opened: list[Path]) -> None:
    page = driver.open(MailingRoute(prepare_with_former_signer(driver, Channel.EMAIL)))
    driver.user.click(page.panel.drafts.open_button)
    question = driver.dialog(ActionQuestionDialog)
    assert isinstance(question, ActionQuestionDialog)
    assert_no_cut_text(question)

    driver.user.click(question.proposed)
    driver.user.wait(500)

    composer = driver.window.current_page()
    assert isinstance(composer, MailComposerPage)
    assert composer.correspondence is not None
    assert composer.correspondence.body == "Le gala est avancé."
    assert [signer.name for signer in composer.correspondence.chosen_signers] == ["Zoé Tanguy"]
    assert len(composer.recipients.selected()) == 2
    assert not opened


def test_printing_letters_of_a_former_signer_lets_her_confirm_that_they_have_left(driver: MailPageDriver) -> None:
    mailing_id = prepare_with_former_signer(driver, Channel.PAPER)
    driver.user.click(driver.open(MailingRoute(mailing_id)).panel.print_all)
    question = driver.dialog(ActionQuestionDialog)
    assert isinstance(question, ActionQuestionDialog)

    driver.confirm(question.alternative)

    assert [row.sent_on for row in driver.app.outbox.messages(mailing_id)] == [driver.app.today] * 2
