"""Test the composer (« Écrire »): its recipients, their channels, and the preview of each message."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time, timedelta
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.routes import MembersRoute
from secretariat.features.association.commands import NameSigner, SetTemplate
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.routes import ComposerRoute, WriteToMembersRoute
from secretariat.features.mail.rows import Addressee, Enclosure
from secretariat.features.mail.text.member_templates import CUSTOM_TEMPLATE_PREFIX, list_custom_templates
from secretariat.features.mail.ui.composer import base_page as composer_sending
from secretariat.features.mail.ui.composer.email_preview import EmailPreview, MailAttachmentTile
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.composer.recipients import EMAIL_AND_PAPER
from secretariat.features.mail.ui.page import MailPage
from secretariat.features.members.commands import AddContact, NewContact
from secretariat.features.members.models import Contact
from secretariat.features.members.rules.members import Channel
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.pdf.letter_content import Letter, LetterParagraphs
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.pdf_output import PrintPreview
from tests.helpers.microsoft_servers import WORK_ACCOUNT
from tests.helpers.ui.correspondence_sample import load_sample_correspondence
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def composer(demo_window: MainWindow, user: SimulatedUser) -> MailComposerPage:
    """Open the composer from the members page on a correspondence to all members."""
    demo_window.go_to(MembersRoute())
    user.wait()
    demo_window.show_page("writing")
    page = demo_window.current_page()
    assert isinstance(page, MailComposerPage)
    page.start_composing(ComposerRoute(), load_sample_correspondence)
    user.wait(200)
    return page


def list_selected_names(page: MailComposerPage) -> list[str]:
    return [recipient.addressee.name for recipient in page.recipients.selected()]


def test_the_down_key_previews_the_next_recipients_message(composer: MailComposerPage, user: SimulatedUser) -> None:
    user.press("Down")
    user.wait(200)
    second = composer.list.table.current_row()
    assert composer.message.name.whole_text() == second.addressee.name
    assert composer.message.position_label.text().startswith("2 sur ")


def test_alt_arrows_change_the_previewed_recipient_from_the_message(
    composer: MailComposerPage, user: SimulatedUser
) -> None:
    user.click(composer.message.mail.text)
    user.press("Alt+Right", "Alt+Right", "Alt+Left")
    assert composer.message.position_label.text().startswith("2 sur ")


def test_space_unticks_a_recipient_and_ticks_him_again(composer: MailComposerPage, user: SimulatedUser) -> None:
    first = list_selected_names(composer)[0]
    count = len(list_selected_names(composer))

    user.press("Space")
    assert first not in list_selected_names(composer)
    assert f"{count - 1}" in composer.list.chips.chip("all").text()
    assert composer.list.table.current_row().addressee.name == first  # he stays where he was

    user.press("Space")
    assert list_selected_names(composer)[0] == first


def test_return_cycles_through_the_channels_of_a_recipient(composer: MailComposerPage, user: SimulatedUser) -> None:
    reader = composer.list.table.current_row()
    channels = []
    for _press in range(5):
        user.press("Return")
        channels.append(composer.recipients.get_channels(reader))
    assert channels == [(Channel.PAPER,), EMAIL_AND_PAPER, (Channel.REGISTERED,), (Channel.HAND,), (Channel.EMAIL,)]


def test_with_no_recipient_ticked_sending_is_disabled(composer: MailComposerPage, user: SimulatedUser) -> None:
    user.press("Ctrl+A")  # all are ticked, so this unticks them
    assert not list_selected_names(composer)
    assert not composer.foot.send.isEnabled()
    assert composer.message.empty_state.isVisible()


def test_choosing_a_variant_selects_a_recipient_who_gets_it(composer: MailComposerPage, user: SimulatedUser) -> None:
    assert composer.validation is not None
    composer.message.versions.chosen.emit("Sans droit de vote")
    user.wait(200)
    reader = composer.list.table.current_row()
    assert composer.validation.versions[reader.id] == "Sans droit de vote"


def test_a_recipient_with_an_empty_merge_field_is_excluded_with_the_reason(
    composer: MailComposerPage, user: SimulatedUser
) -> None:
    gaps = [excluded for excluded in composer.recipients.exclusions() if excluded.reason[0] == "Il manque le prénom"]
    assert gaps
    assert all(excluded.recipient.addressee.name not in list_selected_names(composer) for excluded in gaps)


def test_an_excluded_recipient_can_be_included_through_the_offered_remedy(
    composer: MailComposerPage, user: SimulatedUser
) -> None:
    hand_delivered = next(
        excluded for excluded in composer.recipients.exclusions() if "main propre" in excluded.reason[0]
    )
    composer.list.excluded_panel.remedy_requested.emit(hand_delivered)
    user.wait()
    assert hand_delivered.recipient.addressee.name in list_selected_names(composer)


def test_an_unticked_recipient_stays_unticked_after_leaving_and_returning(
    composer: MailComposerPage, demo_window: MainWindow, user: SimulatedUser
) -> None:
    first = list_selected_names(composer)[0]
    user.press("Space", "Esc")
    assert demo_window.header.isVisible()

    demo_window.show_page("writing")
    composer.start_composing(ComposerRoute(), load_sample_correspondence)
    user.wait(200)
    assert first not in list_selected_names(composer)


def test_clicking_an_attachment_previews_it_in_place_of_the_message(
    composer: MailComposerPage, user: SimulatedUser
) -> None:
    tile = composer.message.mail.findChildren(MailAttachmentTile)[0]
    user.click(tile)
    user.wait(200)
    assert composer.message.pages.page_count == 2

    user.press("Esc")
    assert composer.message.mail.isVisible()


def test_a_paper_letter_is_previewed_as_pages(composer: MailComposerPage, user: SimulatedUser) -> None:
    user.press("Return")  # switches the current recipient to paper
    user.wait(200)
    assert composer.message.pages.isVisible()


def test_on_a_small_window_the_options_open_from_a_button(
    composer: MailComposerPage, demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.resize(911, 512)
    user.wait(200)
    assert not composer.options.isVisible()

    user.click(composer.message.options)
    assert composer.options.isVisible()

    user.press("Esc")
    assert not composer.options.isVisible()


def write_to(demo_window: MainWindow, user: SimulatedUser, count: int) -> MailComposerPage:
    """Open the composer for the first ``count`` members who accept news, and close its text editor."""
    demo_window.context.opened.mail_accounts.choose_sender("drafts")
    demo_window.go_to(MembersRoute())
    user.wait()
    page = demo_window.current_page()
    assert isinstance(page, MembersPage)
    unsubscribed_ids = demo_window.context.opened.outbox.unsubscribed_ids()
    page.actions_.write_to([row for row in page.view.shown_rows() if row.id not in unsubscribed_ids][:count])

    user.wait(200)
    composer = demo_window.current_page()
    assert isinstance(composer, MailComposerPage)
    user.click(composer.header.back)
    user.wait(200)
    return composer


def test_a_sent_letter_can_be_undone_and_returns_to_the_composer(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = write_to(demo_window, user, 3)
    assert len(list_selected_names(composer)) == 3
    assert not composer.foot.send.isEnabled()  # nothing is written yet

    composer.editing.open()
    user.wait(200)
    user.press("Tab")
    user.type("Bonjour. ")

    # The first Ctrl+Return closes the editor.
    before = demo_window.context.opened.outbox.mailings()
    user.press_twice("Ctrl+Return")
    app = demo_window.context.opened
    assert app.outbox.mailings() == before, "a key pressed twice accepts the text and sends nothing"
    assert "Bonjour" not in app.association.template("letter")  # the template is unchanged

    # The next one sends: the e-mails become drafts, and the letters open a print preview.
    user.press("Ctrl+Return")
    user.wait(300)
    for widget in QApplication.topLevelWidgets():
        if isinstance(widget, PrintPreview) and widget.isVisible():
            widget.reject()
    user.wait()

    assert isinstance(demo_window.current_page(), MailPage)
    rows = app.outbox.messages(app.outbox.mailings()[0].id)
    assert len(rows) == 3
    assert {row.state for row in rows if row.channel is Channel.EMAIL} == {"drafted"}

    # Undoing removes the mailing and reopens the composer as it was.
    user.press("Ctrl+Z")
    user.wait(300)
    assert demo_window.current_page() is composer
    assert len(list_selected_names(composer)) == 3
    assert not app.outbox.mailings()
    assert "Bonjour" in composer.message.mail.text.toPlainText()


def test_the_preview_scrolls_to_the_changed_text_and_back_to_the_top_for_another_recipient(
    user: SimulatedUser, qtbot: QtBot
) -> None:
    view = EmailPreview()
    qtbot.addWidget(view)
    view.resize(420, 300)
    view.show()

    reader = Addressee(party_id=1, name="Alizé", email="a@alize.fr")
    lines = tuple(map(str, range(60)))
    view.show_letter(Letter(subject="Adresse", parts=(LetterParagraphs(paragraphs=lines),)), reader)
    user.wait()
    assert view.verticalScrollBar().value() == 0

    view.show_letter(Letter(subject="Adresse", parts=(LetterParagraphs(paragraphs=(*lines, "Fin")),)), reader)
    assert view.verticalScrollBar().value() > 0

    view.show_letter(
        Letter(subject="Adresse", parts=(LetterParagraphs(paragraphs=lines),)), replace(reader, email="b@b.fr")
    )
    assert view.verticalScrollBar().value() == 0


def test_a_filter_selects_its_first_recipient_and_is_reset_for_the_next_mailing(
    composer: MailComposerPage, user: SimulatedUser
) -> None:
    user.press("Return")  # switches the current recipient to paper
    by_email = next(
        recipient for recipient in composer.recipients.selected() if not composer.recipients.gets_letter(recipient)
    )
    composer.list.select_recipient(by_email.id)
    user.click(composer.list.chips.chip("paper"))
    user.wait(200)
    assert composer.recipients.gets_letter(composer.list.table.current_row())
    assert not composer.message.empty_state.isVisible()

    composer.start_composing(ComposerRoute(), load_sample_correspondence)
    user.wait(200)
    assert composer.list.chips.current() == "all"
    assert len(composer.list.table.shown_rows()) >= len(list_selected_names(composer))


def test_the_proof_counts_only_the_paper_letters(
    composer: MailComposerPage, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    titles: list[str] = []
    monkeypatch.setattr(composer_sending, "preview_print", lambda *_args, title, **_others: titles.append(title))
    user.press("Return")  # switches the current recipient to paper
    _emails, count = composer.count_messages()
    assert 0 < count < len(list_selected_names(composer))
    composer.sending.preview_proof()
    assert str(count) in titles[0].split("\u00a0")[0].split()


def test_on_a_small_window_the_button_to_add_a_recipient_is_visible(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.resize(911, 512)
    assert write_to(demo_window, user, 2).list.add.isVisible()


def test_writing_to_one_member_hides_the_recipient_list(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = write_to(demo_window, user, 1)
    assert not composer.list.isVisible()
    assert composer.header.title.whole_text().startswith("Écrire à ")
    assert composer.options.channels.isVisible()


def test_a_recipient_added_by_number_is_previewed_at_once(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = write_to(demo_window, user, 2)
    app = demo_window.context.app
    assert app is not None
    other = next(row for row in app.overview.rows()[9:] if row.id in app.members.active_ids())  # no recipient yet

    user.click(composer.list.add)
    user.type(other.number)
    user.press("Return")
    user.wait(300)

    assert other.name in list_selected_names(composer)
    assert composer.message.name.whole_text() == other.name


def test_a_recipient_added_just_before_editing_gets_the_edited_text(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    composer = write_to(demo_window, user, 2)
    app = demo_window.context.app
    assert app is not None
    other = next(row for row in app.overview.rows()[9:] if row.id in app.members.active_ids())  # no recipient yet

    composer.list.added.emit(other.id, "")
    composer.editing.open()
    user.wait(200)
    user.press("Tab")
    user.type("Bonjour. ")
    composer.reload()  # a reload that finishes while the user types
    user.wait(600)
    assert "Bonjour" in composer.message.mail.text.toPlainText()

    user.press("Ctrl+Return")
    user.wait(200)
    assert composer.correspondence is not None
    assert {recipient.party_id for recipient in composer.correspondence.addressees} == set(composer.recipients.all)
    assert other.name in list_selected_names(composer)
    assert "Bonjour" in composer.correspondence.body
    assert composer.foot.send.isEnabled()


def test_a_free_letter_is_saved_as_a_template_named_after_its_subject(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    composer = write_to(demo_window, user, 2)
    composer.editing.open()
    user.wait(200)
    editor = composer.editing.editor
    assert not editor.original.isEnabled()

    user.press("Tab")
    user.type("Nos bureaux déménagent. ")
    editor.save_template_box.setChecked(True)
    user.press("Ctrl+Return")
    assert editor.fault.isVisible()  # it has no name yet
    assert not composer.message.fault.isVisible()

    user.type("Notre nouvelle adresse")
    user.press("Ctrl+Return")
    user.wait(300)
    assert not composer.editing.is_open

    app = demo_window.context.app
    assert app is not None
    (kind,) = list_custom_templates(app.association.customised_template_names())
    assert kind.label == "Notre nouvelle adresse"
    text = app.member_letters.build_letters([app.overview.rows()[0].id], kind.name)
    assert "Nos bureaux déménagent" in text.body
    assert kind in text.kinds


def test_saving_a_template_under_an_existing_name_is_refused(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = demo_window.context.opened
    composer = write_to(demo_window, user, 2)
    colleagues_template = SetTemplate(
        name=f"{CUSTOM_TEMPLATE_PREFIX}Vœux", subject="Vœux", body="Le texte d’une collègue."
    )
    app.association.set_template(colleagues_template)

    composer.editing.open()
    user.wait(200)
    editor = composer.editing.editor
    editor.replace_texts("Vœux", "Bonne année.")
    user.wait(600)
    user.click(editor.save_template_box)
    user.press("Ctrl+Return")

    assert composer.editing.is_open
    assert editor.fault.isVisible()
    assert app.association.template(colleagues_template.name) == colleagues_template.body


def test_sending_is_disabled_while_the_messages_reload(composer: MailComposerPage, user: SimulatedUser) -> None:
    assert composer.foot.send.isEnabled()
    composer.reload()
    assert not composer.foot.send.isEnabled()
    user.wait(200)
    assert composer.foot.send.isEnabled()


@pytest.mark.parametrize("is_refused", [False, True])
def test_a_change_during_sending_reloads_the_messages_only_if_the_page_stays(
    composer: MailComposerPage, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch, is_refused: bool
) -> None:
    def change_then_queue(app: Application, *arguments: Any, **options: Any) -> int:
        app.association.set_colour("#2E7D32")
        if is_refused:
            raise UserError("The disk is full.")
        return queue_mailing(app, *arguments, **options)

    reloads = []
    monkeypatch.setattr(composer.query, "reload", lambda *_arguments: reloads.append(composer.sending.is_running))
    monkeypatch.setattr(composer_sending, "queue_mailing", change_then_queue)
    composer.context.opened.mail_accounts.choose_sender("drafts")
    composer.show_senders()
    composer.send()
    user.wait()

    assert composer.isVisible() is is_refused
    assert reloads == ([False] if is_refused else [])


def test_a_ticked_recipient_missing_from_the_correspondence_blocks_sending(
    composer: MailComposerPage, demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.app
    assert app is not None
    assert composer.correspondence is not None
    lost = composer.recipients.selected()[0]
    composer.correspondence = replace(
        composer.correspondence,
        addressees=tuple(recipient for recipient in composer.correspondence.addressees if recipient != lost.addressee),
    )

    texts: list[str] = []
    demo_window.context.notices.posted.connect(lambda notice: texts.append(notice.text))
    user.press("Ctrl+Return")
    user.wait(200)
    assert any(lost.addressee.name in text for text in texts)
    assert not app.outbox.mailings()


def test_cancelling_an_event_while_composing_replaces_the_reminder_with_the_change_letter(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.app
    assert app is not None
    on = demo_window.context.today() + timedelta(days=3)
    event_id = app.events.create_event(
        CreateEvent(title="Atelier", starts_on=on, starts=time(8, 30), ends_on=on, ends=time(10), place="Salle")
    )
    app.events.register(RegisterParticipant(event_id=event_id, name="Paul Invité", email="paul@example.org"))

    demo_window.go_to(WriteToParticipantsRoute(event_id))
    user.wait(200)
    composer = demo_window.current_page()
    assert isinstance(composer, MailComposerPage)
    assert composer.options.kinds.value() == "event_reminder"

    app.events.cancel_event(event_id)
    user.wait(300)
    assert composer.options.kinds.value() == "event_change"
    assert composer.options.kinds.count() == 1


def test_an_enclosures_label_is_updated_for_another_letter(composer: MailComposerPage) -> None:
    for name in ("Appel de cotisation", "Relance"):
        composer.options.show_enclosures([Enclosure(key="letter", label=name)], ["letter"])
        assert composer.options._boxes["letter"].text() == name


def test_the_page_preview_fills_the_available_width(composer: MailComposerPage, user: SimulatedUser) -> None:
    user.press("Return")  # on paper
    user.wait(600)
    pages = composer.message.pages
    assert pages.isVisible()
    a4_width = 794  # pixels, at 96 dpi
    margins = 60
    assert pages._canvas.display_size.width() >= min(a4_width, pages.width() - margins) > 500


def test_recipients_are_added_one_by_one_or_all_active_members_at_once(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.go_to(ComposerRoute())
    user.wait(200)
    user.press("Esc")  # closes the text editor
    composer = demo_window.current_page()
    rows = demo_window.context.opened.overview.rows()
    assert isinstance(composer, MailComposerPage)
    active = [row for row in rows if row.state == "active"]

    # Three members are added by their numbers.
    for row in active[3:6]:
        user.type(row.number)
        user.press("Return")
    assert list_selected_names(composer) == [row.name for row in active[3:6]]

    # In a new message, one button adds all active members.
    demo_window.go_to(ComposerRoute())
    user.wait(200)
    user.press("Esc")
    user.click(
        next(button for button in composer.message.empty_state.findChildren(QPushButton) if "actifs" in button.text())
    )
    assert set(composer.recipients.all) == {row.id for row in active}


def test_a_colleagues_change_to_the_template_is_announced_while_editing(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    composer = write_to(demo_window, user, 2)
    composer.editing.open()
    user.wait(200)
    editor = composer.editing.editor
    user.press("Tab")
    user.type("Le mien. ")
    assert not editor.conflict_strip.isVisible()

    app.association.set_template(SetTemplate(name="letter", body="Le texte d’une collègue."))
    user.wait(600)
    assert editor.conflict_strip.text.text().startswith("Camille Morel a modifié ce texte à ")
    assert "Le mien" in editor.texts()[1]

    # The colleague's text replaces the typed one on request, which can be undone.
    user.click(editor.conflict_strip.see)
    assert editor.texts()[1].strip() == "Le texte d’une collègue."
    assert not editor.conflict_strip.isVisible()

    user.press("Ctrl+Z")
    assert "Le mien" in editor.texts()[1]


def test_a_member_found_by_a_contacts_name_is_written_to_at_that_contact_until_she_leaves(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    composer = write_to(demo_window, user, 2)
    app = demo_window.context.opened
    firm = app.overview.rows()[9]
    contact = NewContact(civility="Madame", first_name="Zoé", last_name="Wyzynski", email="zw@example.org")
    app.members.add_contact(AddContact(organisation_id=firm.id, contact=contact))
    user.wait(200)

    user.click(composer.list.add)
    user.type("wyzynski")
    user.press("Return")
    user.wait(200)

    assert composer.correspondence is not None
    (reader,) = [recipient for recipient in composer.correspondence.addressees if recipient.party_id == firm.id]
    assert (reader.person, reader.email) == ("Zoé Wyzynski", "zw@example.org")
    assert "WYZYNSKI" in " ".join(reader.address_lines)

    # A copy of the e-mail goes to the same contact.
    mailing = queue_mailing(
        app, composer.correspondence, {firm.id: (Channel.EMAIL,)}, enclosures=(), sender="a@example.org"
    )
    copy = app.outbox.send_copy(app.outbox.messages(mailing)[0].id, "a@example.org")
    assert [message.address for message in app.outbox.messages(copy)] == ["zw@example.org"]

    # Once she has left, a copy is refused.
    with app.store.write("She leaves") as unit:
        unit.get(Contact, reader.contact_id or 0).until = date(2000, 1, 1)
    with pytest.raises(UserError, match="a quitté"):
        app.outbox.send_copy(app.outbox.messages(mailing)[0].id, "a@example.org")


def test_a_message_to_one_member_also_goes_to_a_second_contact_and_to_a_typed_address(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    composer = write_to(demo_window, user, 1)
    app = demo_window.context.opened
    ((firm_id, usual),) = composer.recipients.all.items()
    contact = NewContact(civility="Madame", first_name="Zoé", last_name="Wyzynski", email="zw@example.org")
    app.members.add_contact(AddContact(organisation_id=firm_id, contact=contact))
    user.wait(200)

    user.click(composer.header.add_recipient)

    # The last address is Zoé's again, in capitals: it adds nobody.
    for typed in ("wyzynski", "mairie@example.org", "ZW@example.org"):
        user.type(typed)
        user.press("Return")
        user.wait(200)

    assert composer.correspondence is not None
    channels = dict.fromkeys(composer.recipients.all, (Channel.EMAIL,))
    mailing = queue_mailing(app, composer.correspondence, channels, enclosures=("card",), sender="a@example.org")
    messages = app.outbox.messages(mailing)
    assert sorted((message.address, message.party_id or 0) for message in messages) == sorted(
        [(usual.addressee.email, firm_id), ("zw@example.org", firm_id), ("mairie@example.org", 0)]
    )

    composer.start_composing(composer.route)  # from the draft
    user.wait(200)
    assert len(composer.recipients.selected()) == 3


def test_attaching_a_file_that_cannot_be_printed_warns_if_letters_are_posted(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    composer = write_to(demo_window, user, 1)
    composer.list.set_all_on_paper(True)
    (tmp_path / "plan.docx").write_bytes(b"plan")
    composer.attach_file(tmp_path / "plan.docx")
    user.wait(200)
    assert "ne sera pas imprimé" in demo_window.overlay.notice.text.text()


def test_the_chosen_signatory_signs_only_that_message(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = demo_window.context.opened
    choice = app.association.name_signer(NameSigner(person="Olivier Lucas", title="Directeur"))
    for is_chosen, party_id in zip((True, False), app.members.active_ids(), strict=False):
        demo_window.go_to(WriteToMembersRoute((party_id,), "welcome"))
        user.wait(200)
        composer = demo_window.current_page()
        assert isinstance(composer, MailComposerPage)
        if is_chosen:
            composer.options.signer_chosen.emit(choice)
            user.wait(200)
        assert composer.correspondence is not None
        letter = composer.correspondence.build_letter(composer.correspondence.addressees[0], by_email=False)
        assert ([signatory.name for signatory in letter.signatories] == ["Olivier Lucas"]) is is_chosen
        assert composer.options.signers.value() == (choice if is_chosen else "")
        user.press("Esc")


def test_the_checks_name_the_recipient_whose_letter_has_more_pages(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    readers = app.member_letters.build_letters([row.id for row in app.overview.rows()]).addressees
    recipients_with_address = [
        recipient for recipient in readers if recipient.address_lines and not recipient.exclusion_reason
    ][:3]
    long_passage = (
        "{% if member == " + repr(recipients_with_address[1].name) + " %}" + "Un mot de plus. " * 300 + "{% endif %}"
    )
    app.association.set_template(SetTemplate(name="letter", body=f"Bonjour.\n\n{long_passage}", subject="Un mot"))

    demo_window.go_to(WriteToMembersRoute(tuple(recipient.party_id for recipient in recipients_with_address)))
    user.wait(300)
    composer = demo_window.current_page()
    assert isinstance(composer, MailComposerPage)

    for reader in composer.recipients.selected():
        composer.list.table.channels_chosen.emit(reader, (Channel.PAPER,))
    user.wait(400)

    texts = [label.text() for label in composer.options.pages_check.findChildren(QLabel) if label.isVisible()]
    assert texts[-2:] == ["Certaines lettres ont plus de pages que les autres", recipients_with_address[1].name]


def test_attachments_too_heavy_for_microsoft_block_sending(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    demo_window.context.opened.mail_accounts.save(WORK_ACCOUNT)
    demo_window.go_to(WriteToMembersRoute(demo_window.context.opened.members.active_ids()[:2], "welcome"))
    user.wait(200)
    composer = demo_window.current_page()
    assert isinstance(composer, MailComposerPage)
    assert composer.foot.send.isEnabled()

    (tmp_path / "plan.docx").write_bytes(bytes(2_500_000))
    composer.attach_file(tmp_path / "plan.docx")
    user.wait(200)
    assert "n’accepte que 2\u00a0Mo" in composer.foot.send.toolTip()
    assert "plan.docx" in composer.foot.send.toolTip()
    assert not composer.foot.send.isEnabled()

    # The limit does not apply to e-mails saved as drafts.
    composer.options.sender_chosen.emit("drafts")
    assert composer.foot.send.isEnabled()


def test_letters_without_a_street_are_named_in_the_checks(composer: MailComposerPage, user: SimulatedUser) -> None:
    check = composer.options.streets_check
    text = composer.correspondence
    assert check.isHidden()

    addresses = {
        "Anne": ("Anne ROUX", "79000 NIORT"),
        "Atelier": ("Atelier", "M. Luc MARTIN", "79000 NIORT"),
        "Paul": ("Paul PETIT", "LE BOURG", "79000 NIORT"),
    }
    addressees = tuple(
        replace(addressee, name=name, sort_key=name, address_lines=lines, channel=Channel.PAPER)
        for addressee, (name, lines) in zip(text.addressees, addresses.items(), strict=False)
    )

    composer.start_composing(ComposerRoute(), lambda *_args: replace(text, addressees=addressees))
    user.wait(200)
    assert not check.isHidden()
    assert check.text.text() == "2 adresses postales sans rue"
    assert check.toolTip() == "Anne\nAtelier"
    assert composer.foot.send.isEnabled()


def test_the_checks_say_that_addresses_are_hidden_only_if_there_are_emails(composer: MailComposerPage) -> None:
    options = composer.options
    group = composer.correspondence.addressees[:1]
    for emails, envelopes in (([group], []), ([], [group])):
        options.show_deliveries(emails, envelopes)
        texts = [label.text() for label in options.duplicates_check.findChildren(QLabel)]
        assert ("Personne ne voit les adresses des autres." in texts) == bool(emails)
