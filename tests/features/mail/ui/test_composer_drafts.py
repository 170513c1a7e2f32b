"""A letter that was begun is found again whole, and never stands ready for somebody else."""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel

from secretariat.features.mail.routes import ComposerRoute, MailRoute, WriteToMembersRoute
from secretariat.features.mail.ui import account_dialog as eml_drafts_folder_picker
from secretariat.features.mail.ui.account_dialog import open_account_dialog
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.shared import composer_page as composer_sending
from secretariat.features.members.rules.members import Channel
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.mail_page import write_to
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


class Office:
    """A window without an account, and two members who read e-mails."""

    def __init__(self, window: MainWindow, user: SimulatedUser, folder: Path) -> None:
        self.window = window
        self.user = user
        self.folder = folder
        app = window.context.opened
        everybody = app.member_letters.build_letters([row.id for row in app.overview.rows()]).addressees
        self.one, self.other = [
            recipient.party_id
            for recipient in everybody
            if recipient.channel is Channel.EMAIL and not recipient.exclusion_reason
        ][:2]
        window.settings.ui["sender"] = "drafts"

    @property
    def composer(self) -> MailComposerPage:
        page = self.window.current_page()
        assert isinstance(page, MailComposerPage)
        return page

    def go(self, route: ComposerRoute | MailRoute) -> None:
        self.window.go_to(route)
        self.user.wait(300)

    def write(self, text: str, *, keeps: bool = True) -> None:
        """Courrier ▸ Écrire, a reader found by name, a file, some words."""
        self.go(ComposerRoute())
        self.composer.list.added.emit(self.one, "")
        (self.folder / "devis.txt").write_text("12", encoding="utf-8")
        self.composer.attach_file(self.folder / "devis.txt")
        self.user.wait(300)
        self.user.type(text)
        self.user.press(*(["Ctrl+Return"] if keeps else []))
        self.user.wait(500)

    def send(self) -> None:
        self.user.press("Ctrl+Return")
        self.user.wait(300)

    def choose(self, line: int) -> None:
        """Trigger the given entry of the drafts menu."""
        self.go(MailRoute())
        button = self.window.current_page().drafts_menu.button
        assert button.isVisible()
        button.menu().actions()[line].trigger()
        self.user.wait(300)

    def assert_whole(self, text: str) -> None:
        assert text in self.composer.correspondence.body
        assert [recipient.id for recipient in self.composer.recipients.selected()] == [self.one]
        assert self.composer.enclosure_keys() == ("devis.txt",)


@pytest.fixture
def office(demo_window: MainWindow, user: SimulatedUser, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Office:
    monkeypatch.setattr(composer_sending, "ask_folder", lambda *_args: tmp_path)
    return Office(demo_window, user, tmp_path)


def test_what_was_written_for_one_is_not_offered_for_another_and_is_found_again(office: Office) -> None:
    office.write("Secret")
    office.go(WriteToMembersRoute((office.other,)))
    assert ("Secret" in office.composer.correspondence.body, office.composer.enclosure_keys()) == (False, ())
    office.choose(0)
    office.assert_whole("Secret")


def test_what_was_being_typed_is_found_again_the_next_day(office: Office) -> None:
    office.write("Demain", keeps=False)
    office.window.open_target(office.window.context.opened.store.target)
    office.user.wait()
    office.choose(0)
    assert office.composer.editing.is_open
    office.assert_whole("Demain")


def test_a_letter_that_is_held_back_comes_back_although_the_next_was_begun(office: Office) -> None:
    office.write("Oups")
    office.send()
    office.go(ComposerRoute())
    assert ("Oups" in office.composer.correspondence.body, office.composer.recipients.all) == (False, {})
    office.window.undo()
    office.user.wait(300)
    office.assert_whole("Oups")
    assert not list(office.folder.glob("*.eml"))


def test_a_letter_that_is_held_back_from_the_outbox_is_begun_again_and_can_be_discarded(office: Office) -> None:
    office.write("Oups")
    office.send()
    outbox = office.window.context.opened.outbox
    outbox.withdraw(outbox.mailings()[0].id)
    office.choose(0)
    office.assert_whole("Oups")
    office.composer.leave()
    office.choose(-1)
    assert not office.window.current_page().drafts_menu.button.isVisible()


def test_another_model_changes_the_text_and_ticks_no_file_again(office: Office) -> None:
    office.write("Libre")
    office.composer.options._boxes["devis.txt"].setChecked(False)
    other = office.composer.correspondence.kinds[1].name
    office.composer.options.kind_chosen.emit(other)
    office.user.wait(300)
    assert office.composer.correspondence.kind == other != "letter"
    assert "devis.txt" not in tuple(office.composer.enclosure_keys())
    office.composer.attach_file(office.folder / "devis.txt")
    office.user.wait()
    assert "devis.txt" in tuple(office.composer.enclosure_keys())


def test_the_drafts_of_two_mailings_do_not_lie_in_one_folder(office: Office) -> None:
    for text in ("Un", "Deux"):
        office.write(text)
        office.send()
    assert len({file.parent for file in office.folder.rglob("*.eml")}) == 2


def test_drafts_that_cannot_be_written_leave_no_mailing(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    office.write("Un")
    monkeypatch.setattr(composer_sending, "ask_folder", lambda *_args: office.folder / "devis.txt")
    office.send()
    assert not office.window.context.opened.outbox.mailings()
    office.assert_whole("Un")
    assert any("e-mails seulement" in label.text() for label in office.composer.options.findChildren(QLabel))


def test_drafts_that_are_chosen_for_want_of_a_password_are_drafts(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    office.window.settings.ui["sender"] = "bureau@asso.example"
    dialog = open_account_dialog(office.window, office.window.context)
    dialog.mode.choose("drafts")
    (office.folder / "pris").touch()
    chosen = iter((office.folder / "pris", office.folder))
    monkeypatch.setattr(eml_drafts_folder_picker, "ask_folder", lambda *_args: next(chosen))
    office.user.click(dialog.drafts.choose)
    office.user.click(dialog.drafts_button)
    assert "pris" in dialog.drafts.fields["folder"].message, "a file is no folder"
    office.user.click(dialog.drafts.choose)
    office.user.click(dialog.drafts_button)
    assert office.window.context.opened.mail_accounts.chosen_sender == "drafts"


def test_what_leaves_can_be_stopped_although_older_drafts_wait(office: Office) -> None:
    office.write("Un")
    office.send()
    write_to(office.window.context.opened, Channel.EMAIL, title="Urgent")
    office.go(MailRoute())
    assert any("Urgent" in label.text() for label in office.window.current_page().card.findChildren(QLabel))


def test_two_letters_are_begun_side_by_side(office: Office) -> None:
    for text in ("Premier", "Second"):
        office.write(text)
    assert "Premier" not in office.composer.correspondence.body
    for line, text in enumerate(("Premier", "Second")):
        office.choose(line)
        office.assert_whole(text)


def test_letters_begun_for_the_same_reader_are_told_apart_by_their_words(office: Office) -> None:
    office.write("Le devis du traiteur")
    office.write("La salle de jeudi", keeps=False)
    office.go(MailRoute())
    lines = [action.text() for action in office.window.current_page().drafts_menu.button.menu().actions()]
    assert [line.rpartition(" · ")[2] for line in lines[:2]] == ["Le devis du traiteur", "La salle de jeudi"]


def test_who_leaves_a_letter_is_told_where_it_waits_and_can_take_it_up(office: Office) -> None:
    office.write("Premier")
    office.composer.leave()
    office.user.wait(300)
    office.user.click(office.window.overlay.notice.action)
    office.user.wait(300)
    office.assert_whole("Premier")


def test_ctrl_f_on_the_desk_types_into_a_field_that_is_seen(office: Office) -> None:
    office.write("Premier")
    office.user.press("Ctrl+F")
    assert office.composer.list.search.hasFocus()
    assert office.composer.list.search.isVisible()


def test_a_click_into_a_message_that_is_still_to_be_written_opens_it(office: Office) -> None:
    office.go(WriteToMembersRoute((office.one,)))
    office.user.press("Esc")
    assert not office.composer.editing.is_open
    office.user.click(office.composer.message.mail.text.viewport())
    office.user.wait(300)
    assert office.composer.editing.is_open


def test_a_mailing_undone_later_takes_its_drafts_along_and_leaves_those_of_another(office: Office) -> None:
    office.write("Un")
    office.send()
    first = set(office.folder.rglob("*.eml"))
    office.write("Deux")
    office.send()
    office.window.context.opened.undo()
    office.user.wait()
    assert set(office.folder.rglob("*.eml")) == first != set()
