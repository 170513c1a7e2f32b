"""Test that an unfinished letter is kept whole as a draft, and never offered for another recipient."""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel

from secretariat.features.mail.routes import ComposerRoute, MailRoute, WriteToMembersRoute
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.members.rules.members import Channel
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.ui.mail_page import write_to
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


class ComposerDriver:
    """Drives the composer in a window without an account, with two members who get their mail by e-mail."""

    def __init__(self, window: MainWindow, user: SimulatedUser, folder: Path) -> None:
        self.window = window
        self.user = user
        self.folder = folder
        window.context.opened.mail_accounts.choose_sender("drafts")

        app = window.context.opened
        everybody = app.member_letters.build_letters([row.id for row in app.overview.rows()]).addressees
        self.first_member, self.second_member = [
            recipient.party_id
            for recipient in everybody
            if recipient.channel is Channel.EMAIL and not recipient.exclusion_reason
        ][:2]

    @property
    def composer(self) -> MailComposerPage:
        page = self.window.current_page()
        assert isinstance(page, MailComposerPage)
        return page

    def go(self, route: ComposerRoute | MailRoute) -> None:
        self.window.go_to(route)
        self.user.wait(300)

    def write(self, text: str, *, closes_editor: bool = True) -> None:
        """Start a letter to the first member, attach a file and type ``text``."""
        self.go(ComposerRoute())
        self.composer.list.added.emit(self.first_member, "")
        (self.folder / "devis.txt").write_text("12", encoding="utf-8")
        self.composer.attach_file(self.folder / "devis.txt")
        self.user.wait(300)

        self.user.press("Tab")
        self.user.type(text)
        if closes_editor:
            self.user.press("Ctrl+Return")
        self.user.wait(500)

    def send(self) -> None:
        self.user.press("Ctrl+Return")
        self.user.wait(300)

    def choose_draft_entry(self, line: int) -> None:
        """Trigger the given entry of the drafts menu."""
        self.go(MailRoute())
        button = self.window.current_page().drafts_menu.button
        assert button.isVisible()
        button.menu().actions()[line].trigger()
        self.user.wait(300)

    def assert_draft_restored(self, text: str) -> None:
        assert text in self.composer.correspondence.body
        assert [recipient.id for recipient in self.composer.recipients.selected()] == [self.first_member]
        assert self.composer.enclosure_keys() == ("devis.txt",)


@pytest.fixture
def driver(demo_window: MainWindow, user: SimulatedUser, tmp_path: Path) -> ComposerDriver:
    return ComposerDriver(demo_window, user, tmp_path)


def test_a_draft_for_one_member_is_not_offered_for_another_and_can_be_reopened(driver: ComposerDriver) -> None:
    driver.write("Secret")
    driver.go(WriteToMembersRoute((driver.second_member,)))
    assert "Secret" not in driver.composer.correspondence.body
    assert driver.composer.enclosure_keys() == ()

    driver.choose_draft_entry(0)
    driver.assert_draft_restored("Secret")


def test_text_being_typed_is_restored_after_reopening_the_file(driver: ComposerDriver) -> None:
    driver.write("Demain", closes_editor=False)
    driver.window.open_target(driver.window.context.opened.store.target)
    driver.user.wait()

    driver.choose_draft_entry(0)
    assert driver.composer.editing.is_open
    driver.assert_draft_restored("Demain")


def test_undoing_a_mailing_restores_its_draft_even_after_another_was_begun(driver: ComposerDriver) -> None:
    driver.write("Oups")
    driver.send()
    driver.go(ComposerRoute())
    assert "Oups" not in driver.composer.correspondence.body
    assert driver.composer.recipients.all == {}

    driver.window.undo()
    driver.user.wait(300)
    driver.assert_draft_restored("Oups")
    assert not driver.window.context.opened.outbox.mailings()


def test_a_mailing_withdrawn_from_the_outbox_becomes_a_draft_that_can_be_discarded(driver: ComposerDriver) -> None:
    driver.write("Oups")
    driver.send()
    outbox = driver.window.context.opened.outbox
    outbox.withdraw(outbox.mailings()[0].id)

    driver.choose_draft_entry(0)
    driver.assert_draft_restored("Oups")

    driver.composer.leave()
    driver.choose_draft_entry(-1)  # the last entry discards the draft
    assert not driver.window.current_page().drafts_menu.button.isVisible()


def test_choosing_another_template_leaves_an_unticked_attachment_unticked(driver: ComposerDriver) -> None:
    driver.write("Libre")
    driver.composer.options._boxes["devis.txt"].setChecked(False)
    other = driver.composer.correspondence.kinds[1].name
    driver.composer.options.kind_chosen.emit(other)
    driver.user.wait(300)
    assert driver.composer.correspondence.kind == other != "letter"
    assert "devis.txt" not in tuple(driver.composer.enclosure_keys())

    # Attaching the file again ticks it.
    driver.composer.attach_file(driver.folder / "devis.txt")
    driver.user.wait()
    assert "devis.txt" in tuple(driver.composer.enclosure_keys())


def test_preparing_drafts_leads_to_the_button_that_opens_them(driver: ComposerDriver) -> None:
    for text in ("Un", "Deux"):
        driver.write(text)
        driver.send()

    panel = driver.window.current_page().panel
    assert panel.drafts.open_button.isVisible()
    newest = driver.window.context.opened.outbox.mailings()[0]
    assert panel.drafts.choice.value() == driver.window.context.opened.outbox.drafts(newest.id)[0].id


def test_the_sending_card_shows_the_queued_mailing_although_older_drafts_wait(driver: ComposerDriver) -> None:
    driver.write("Un")
    driver.send()
    write_to(driver.window.context.opened, Channel.EMAIL, title="Urgent")
    driver.go(MailRoute())
    assert any("Urgent" in label.text() for label in driver.window.current_page().card.findChildren(QLabel))


def test_two_drafts_are_kept_separately(driver: ComposerDriver) -> None:
    for text in ("Premier", "Second"):
        driver.write(text)
    assert "Premier" not in driver.composer.correspondence.body
    for line, text in enumerate(("Premier", "Second")):
        driver.choose_draft_entry(line)
        driver.assert_draft_restored(text)


def test_drafts_for_the_same_recipient_are_listed_with_their_first_words(driver: ComposerDriver) -> None:
    driver.write("Le devis du traiteur")
    driver.write("La salle de jeudi", closes_editor=False)
    driver.go(MailRoute())
    lines = [action.text() for action in driver.window.current_page().drafts_menu.button.menu().actions()]
    assert [line.rpartition(" · ")[2] for line in lines[:2]] == ["Le devis du traiteur", "La salle de jeudi"]


def test_the_draft_of_another_form_is_not_taken_for_a_letter(driver: ComposerDriver) -> None:
    driver.window.context.drafts.save("association", {"members": "people"})

    driver.go(MailRoute())

    assert not driver.window.current_page().drafts_menu.button.isVisible()


def test_leaving_a_letter_shows_a_notice_that_reopens_its_draft(driver: ComposerDriver) -> None:
    driver.write("Premier")
    driver.composer.leave()
    driver.user.wait(300)
    driver.user.click(driver.window.overlay.notice.action)
    driver.user.wait(300)
    driver.assert_draft_restored("Premier")


def test_ctrl_f_shows_and_focuses_the_recipient_search(driver: ComposerDriver) -> None:
    driver.write("Premier")
    driver.user.press("Ctrl+F")
    assert driver.composer.list.search.hasFocus()
    assert driver.composer.list.search.isVisible()


def test_clicking_an_unwritten_message_opens_the_editor(driver: ComposerDriver) -> None:
    driver.go(WriteToMembersRoute((driver.first_member,)))
    driver.user.press("Esc")
    assert not driver.composer.editing.is_open

    driver.user.click(driver.composer.message.mail.text.viewport())
    driver.user.wait(300)
    assert driver.composer.editing.is_open
