"""The desk « Écrire » in the hands of a person: who gets the text, which way, and what each will read."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time, timedelta
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from secretariat.association.commands import SaveSignatory, SetWording
from secretariat.directory.phrases import OWN, own_letters
from secretariat.directory.places import Members, Writing, WritingToGuests, WritingToMembers
from secretariat.documents.letter_parts import Letter, Words
from secretariat.events.commands import CreateEvent, Register
from secretariat.mailing.rows import Addressee, Enclosure
from secretariat.members.commands import AddContact, NewContact
from secretariat.members.records import Contact
from secretariat.members.rules import Channel
from secretariat.ui.mailing import account_drafts, desk_sending
from secretariat.ui.mailing.account import AccountSheet
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.mailing.desk_mail import MailView
from secretariat.ui.mailing.desk_readers import BOTH
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members.page import MembersPage
from secretariat.ui.printing import PrintPreview
from tests.ui.hands import Hands
from tests.ui.some_text import read_text

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def desk(opened: MainWindow, hands: Hands) -> WritingPage:
    """The desk, opened from the members, on a text for all of them."""
    opened.go_to(Members())
    hands.wait()
    opened.show_tab("writing")
    page = opened.current_page()
    assert isinstance(page, WritingPage)
    page.begin(Writing(), read_text)
    hands.wait(200)
    return page


def names(page: WritingPage) -> list[str]:
    return [each.addressee.name for each in page.readers.chosen()]


def test_down_reads_the_message_of_the_next_one(desk: WritingPage, hands: Hands) -> None:
    hands.press("Down")
    hands.wait(200)
    second = desk.list.table.current_row()
    assert desk.message.name.whole_text() == second.addressee.name
    assert desk.message.place.text().startswith("2 sur ")


def test_alt_and_an_arrow_read_the_next_one_from_anywhere(desk: WritingPage, hands: Hands) -> None:
    hands.click(desk.message.mail.text)
    hands.press("Alt+Right", "Alt+Right", "Alt+Left")
    assert desk.message.place.text().startswith("2 sur ")


def test_space_leaves_somebody_out_and_one_click_puts_him_back(desk: WritingPage, hands: Hands) -> None:
    first, count = names(desk)[0], len(names(desk))
    hands.press("Space")
    assert first not in names(desk)
    assert f"{count - 1}" in desk.list.chips.chip("all").text()
    assert desk.list.table.current_row().addressee.name == first  # he stays where he was
    hands.press("Space")
    assert names(desk)[0] == first


def test_enter_goes_through_the_ways_that_lead_to_somebody(desk: WritingPage, hands: Hands) -> None:
    reader = desk.list.table.current_row()
    found = []
    for _way in range(5):
        hands.press("Return")
        found.append(desk.readers.ways(reader))
    assert found == [(Channel.PAPER,), BOTH, (Channel.REGISTERED,), (Channel.HAND,), (Channel.EMAIL,)]


def test_nobody_ticked_reaches_nobody(desk: WritingPage, hands: Hands) -> None:
    hands.press("Ctrl+A")
    assert not names(desk)
    assert not desk.foot.send.isEnabled()
    assert desk.message.nobody.isVisible()


def test_a_version_is_read_with_its_first_reader(desk: WritingPage, hands: Hands) -> None:
    assert desk.checked is not None
    desk.message.versions.chosen.emit("Sans voix")
    hands.wait(200)
    reader = desk.list.table.current_row()
    assert desk.checked.versions[reader.id] == "Sans voix"


def test_who_would_read_a_gap_is_left_out_and_named(desk: WritingPage, hands: Hands) -> None:
    gaps = [each for each in desk.readers.aside() if each.reason[0] == "Il manque le prénom"]
    assert gaps
    assert all(each.reader.addressee.name not in names(desk) for each in gaps)


def test_who_was_set_aside_can_be_included_where_he_may(desk: WritingPage, hands: Hands) -> None:
    handed = next(each for each in desk.readers.aside() if "main propre" in each.reason[0])
    desk.list.aside.remedy_asked.emit(handed)
    hands.wait()
    assert handed.reader.addressee.name in names(desk)


def test_what_was_changed_is_still_there_after_going_back(desk: WritingPage, opened: MainWindow, hands: Hands) -> None:
    first = names(desk)[0]
    hands.press("Space", "Esc")
    assert opened.header.isVisible()
    opened.show_tab("writing")
    desk.begin(Writing(), read_text)
    hands.wait(200)
    assert first not in names(desk)


def test_what_is_attached_is_looked_at_in_the_place_of_the_message(desk: WritingPage, hands: Hands) -> None:
    tile = desk.message.mail.files()[0]
    hands.click(tile)
    hands.wait(200)
    assert desk.message.pages.page_count == 2
    hands.press("Esc")
    assert desk.message.mail.isVisible()


def test_a_letter_is_seen_as_its_page(desk: WritingPage, hands: Hands) -> None:
    hands.press("Return")
    hands.wait(200)
    assert desk.message.pages.isVisible()


def test_on_a_small_window_the_options_lie_behind_a_button(desk: WritingPage, opened: MainWindow, hands: Hands) -> None:
    opened.resize(911, 512)
    hands.wait(200)
    assert not desk.options.isVisible()
    hands.click(desk.message.options)
    assert desk.options.isVisible()
    hands.press("Esc")
    assert not desk.options.isVisible()


def write_to(opened: MainWindow, hands: Hands, count: int) -> WritingPage:
    """Tick the first members of the list, then « Écrire »."""
    opened.settings.ui["sender"] = "drafts"
    opened.go_to(Members())
    hands.wait()
    page = opened.current_page()
    assert isinstance(page, MembersPage)
    page.actions_.write_to(page.view.shown_rows()[:count])
    hands.wait(200)
    desk = opened.current_page()
    assert isinstance(desk, WritingPage)
    return desk


def test_a_letter_is_written_to_members_and_can_be_held_back(
    opened: MainWindow, hands: Hands, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(desk_sending, "ask_folder", lambda *_asked: tmp_path)
    desk = write_to(opened, hands, 3)
    assert len(names(desk)) == 3
    assert not desk.foot.send.isEnabled()  # nothing is written yet
    desk.rewriting.open()
    hands.wait(200)
    hands.type("Bonjour. ")
    before = opened.context.opened.outbox.mailings()
    hands.press_twice("Ctrl+Return")
    app = opened.context.opened
    assert app.outbox.mailings() == before, "a key struck twice keeps the text and sends nothing"
    assert "Bonjour" not in app.association.wording("letter")  # it was for this once
    hands.press("Ctrl+Return")
    hands.wait(300)
    for each in QApplication.topLevelWidgets():
        if isinstance(each, PrintPreview) and each.isVisible():
            each.reject()
    hands.wait()
    assert isinstance(opened.current_page(), MembersPage)
    rows = app.outbox.messages(app.outbox.mailings()[0].id)
    assert len(rows) == 3
    assert len(list(tmp_path.glob("*.eml"))) == sum(row.channel is Channel.EMAIL for row in rows)
    hands.press("Ctrl+Z")
    hands.wait(300)
    assert opened.current_page() is desk
    assert len(names(desk)) == 3
    assert not app.outbox.mailings()
    assert "Bonjour" in desk.message.mail.text.toPlainText()


def test_the_message_beside_stays_at_what_is_being_changed(hands: Hands, qtbot: QtBot) -> None:
    """It went back to its top at every letter, so that the new sentence was never the one shown."""
    view = MailView()
    qtbot.addWidget(view)
    view.resize(420, 300)
    view.show()
    reader, lines = Addressee(party_id=1, name="Alizé", email="a@alize.fr"), tuple(map(str, range(60)))
    view.show_letter(Letter(subject="Adresse", parts=(Words(paragraphs=lines),)), reader)
    hands.wait()
    assert view.verticalScrollBar().value() == 0
    view.show_letter(Letter(subject="Adresse", parts=(Words(paragraphs=(*lines, "Fin")),)), reader)
    assert view.verticalScrollBar().value() > 0
    view.show_letter(Letter(subject="Adresse", parts=(Words(paragraphs=lines),)), replace(reader, email="b@b.fr"))
    assert view.verticalScrollBar().value() == 0


def test_a_filter_reads_the_first_whom_it_leaves_and_ends_with_its_list(desk: WritingPage, hands: Hands) -> None:
    """« Personne n’est choisi » stood beside 31 ticked people, and the next list was empty."""
    hands.press("Return")
    by_email = next(each for each in desk.readers.chosen() if not desk.readers.on_paper(each))
    desk.list.read(by_email.id)
    hands.click(desk.list.chips.chip("paper"))
    hands.wait(200)
    assert desk.readers.on_paper(desk.list.table.current_row())
    assert not desk.message.nobody.isVisible()
    desk.begin(Writing(), read_text)
    hands.wait(200)
    assert desk.list.chips.current() == "all"
    assert len(desk.list.table.shown_rows()) >= len(names(desk))


def test_a_proof_shows_the_letters_that_are_printed(
    desk: WritingPage, hands: Hands, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With 31 letters chosen it showed 393 pages, those of the e-mails among them."""
    titles: list[str] = []
    monkeypatch.setattr(desk_sending, "preview_print", lambda *_told, title, **_others: titles.append(title))
    hands.press("Return")
    count = desk.counts()[1]
    assert 0 < count < len(names(desk))
    desk.sending.proof()
    assert str(count) in titles[0].split("\u00a0")[0].split()


def test_on_a_small_window_a_second_reader_can_be_added(opened: MainWindow, hands: Hands) -> None:
    opened.resize(911, 512)
    assert write_to(opened, hands, 2).list.add.isVisible()


def test_to_one_member_there_is_no_list(opened: MainWindow, hands: Hands) -> None:
    desk = write_to(opened, hands, 1)
    assert not desk.list.isVisible()
    assert desk.header.title.whole_text().startswith("Écrire à ")
    assert desk.options.ways.isVisible()


def test_who_is_added_by_name_is_read_at_once(opened: MainWindow, hands: Hands) -> None:
    desk = write_to(opened, hands, 2)
    app = opened.context.app
    assert app is not None
    other = app.directory.rows()[9]
    hands.click(desk.list.add)
    hands.type(other.number)
    hands.press("Return")
    hands.wait(300)
    assert other.name in names(desk)
    assert desk.message.name.whole_text() == other.name


def test_who_is_added_just_before_the_text_is_changed_gets_it_too(opened: MainWindow, hands: Hands) -> None:
    """The editor went on with the readers from before: he was ticked, and got nothing."""
    desk = write_to(opened, hands, 2)
    app = opened.context.app
    assert app is not None
    other = app.directory.rows()[9]
    desk.list.added.emit(other.id, "")
    desk.rewriting.open()
    hands.wait(200)
    hands.type("Bonjour. ")
    desk.ask()  # and an answer that comes while one types
    hands.wait(600)
    assert "Bonjour" in desk.message.mail.text.toPlainText()
    hands.press("Ctrl+Return")
    hands.wait(200)
    assert desk.text is not None
    assert {each.party_id for each in desk.text.addressees} == set(desk.readers.all)
    assert other.name in names(desk)
    assert "Bonjour" in desk.text.body
    assert desk.foot.send.isEnabled()


def test_a_free_letter_is_kept_as_a_model_by_its_subject(opened: MainWindow, hands: Hands) -> None:
    desk = write_to(opened, hands, 2)
    desk.rewriting.open()
    hands.wait(200)
    editor = desk.rewriting.editor
    assert not editor.original.isEnabled()
    hands.type("Nos bureaux déménagent. ")
    editor.for_next.setChecked(True)
    hands.press("Ctrl+Return")
    assert editor.fault.isVisible()  # it has no name yet
    assert not desk.message.fault.isVisible()
    hands.type("Notre nouvelle adresse")
    hands.press("Ctrl+Return")
    hands.wait(300)
    assert not desk.rewriting.is_open
    app = opened.context.app
    assert app is not None
    (kind,) = own_letters(app.association.changed_wordings())
    assert kind.label == "Notre nouvelle adresse"
    text = app.member_letters.to([app.directory.rows()[0].id], kind.name)
    assert "Nos bureaux déménagent" in text.body
    assert kind in text.kinds


def test_a_new_model_takes_the_place_of_no_other(opened: MainWindow, hands: Hands) -> None:
    app, desk = opened.context.opened, write_to(opened, hands, 2)
    theirs = SetWording(name=f"{OWN}Vœux", subject="Vœux", body="Le texte d’une collègue.")
    app.association.set_wording(theirs)
    desk.rewriting.open()
    hands.wait(200)
    editor = desk.rewriting.editor
    editor.rewrite("Vœux", "Bonne année.")
    hands.wait(600)
    hands.click(editor.for_next)
    hands.press("Ctrl+Return")
    assert desk.rewriting.is_open
    assert editor.fault.isVisible()
    assert app.association.wording(theirs.name) == theirs.body


def test_nothing_leaves_before_every_text_was_read(desk: WritingPage, hands: Hands) -> None:
    assert desk.foot.send.isEnabled()
    desk.ask()
    assert not desk.foot.send.isEnabled()
    hands.wait(200)
    assert desk.foot.send.isEnabled()


def test_who_is_ticked_and_unknown_to_the_text_stops_the_sending(
    desk: WritingPage, opened: MainWindow, hands: Hands
) -> None:
    app = opened.context.app
    assert app is not None
    assert desk.text is not None
    lost = desk.readers.chosen()[0]
    desk.text = replace(desk.text, addressees=tuple(each for each in desk.text.addressees if each != lost.addressee))
    said: list[str] = []
    opened.context.notices.posted.connect(lambda notice: said.append(notice.text))
    hands.press("Ctrl+Return")
    hands.wait(200)
    assert any(lost.addressee.name in each for each in said)
    assert not app.outbox.mailings()


def test_the_first_sending_asks_for_an_address_and_then_goes_on(
    opened: MainWindow, hands: Hands, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(account_drafts, "documents_folder", lambda: tmp_path)
    desk = write_to(opened, hands, 2)
    opened.settings.ui.pop("sender")
    desk.begin(Writing(), read_text)
    hands.wait(200)
    hands.press("Ctrl+Return")
    sheet = next(each for each in QApplication.topLevelWidgets() if isinstance(each, AccountSheet) and each.isVisible())
    sheet.way.choose("drafts")
    hands.click(sheet.prefer)
    hands.wait(300)
    for each in QApplication.topLevelWidgets():
        if isinstance(each, PrintPreview) and each.isVisible():
            each.reject()
    app = opened.context.app
    assert app is not None
    assert app.outbox.mailings()
    assert list((tmp_path / "Secrétariat" / "Brouillons").glob("*.eml")), "the folder is not asked for again"
    hands.wait(200)


def test_an_event_that_is_cancelled_while_one_writes_is_not_recalled(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.app
    assert app is not None
    on = opened.context.today() + timedelta(days=3)
    event_id = app.events.create_event(
        CreateEvent(title="Atelier", starts_on=on, starts=time(8, 30), ends_on=on, ends=time(10), place="Salle")
    )
    app.events.register(Register(event_id=event_id, name="Paul Invité", email="paul@example.org"))
    opened.go_to(WritingToGuests(event_id))
    hands.wait(200)
    desk = opened.current_page()
    assert isinstance(desk, WritingPage)
    assert desk.options.kinds.value() == "event_reminder"
    app.events.cancel_event(event_id)
    hands.wait(300)
    assert desk.options.kinds.value() == "event_change"
    assert desk.options.kinds.count() == 1


def test_what_goes_along_is_named_anew_for_another_text(desk: WritingPage) -> None:
    for name in ("Appel de cotisation", "Relance"):
        desk.options.show_enclosures([Enclosure(key="letter", label=name)], ["letter"])
        assert desk.options._boxes["letter"].text() == name


def test_a_letter_can_be_read_before_it_leaves(desk: WritingPage, hands: Hands) -> None:
    """PAPERS-10: the page takes the width that there is, and is not fitted into the height of the window."""
    hands.press("Return")  # on paper
    hands.wait(600)
    pages = desk.message.pages
    assert pages.isVisible()
    assert pages._sheet.shown.width() >= min(794, pages.width() - 60) > 500


def test_names_are_added_one_after_the_other_or_everybody_at_once(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(Writing())
    hands.wait(200)
    desk, rows = opened.current_page(), opened.context.opened.directory.rows()
    assert isinstance(desk, WritingPage)
    active = [row for row in rows if row.state == "active"]
    for row in active[3:6]:
        hands.type(row.number)
        hands.press("Return")
    assert names(desk) == [row.name for row in active[3:6]]
    opened.go_to(Writing())
    hands.wait(200)
    hands.click(next(each for each in desk.message.nobody.findChildren(QPushButton) if "actifs" in each.text()))
    assert set(desk.readers.all) == {row.id for row in active}


def test_a_colleagues_change_of_the_model_is_told_while_one_types(opened: MainWindow, hands: Hands) -> None:
    app, desk = opened.context.opened, write_to(opened, hands, 2)
    desk.rewriting.open()
    hands.wait(200)
    editor = desk.rewriting.editor
    hands.type("Le mien. ")
    assert not editor.changed.isVisible()
    app.association.set_wording(SetWording(name="letter", body="Le texte d’une collègue."))
    hands.wait(600)
    assert editor.changed.text.text().startswith("Camille Morel l’a changé à ")
    assert "Le mien" in editor.texts()[1]
    hands.click(editor.changed.see)
    assert (editor.texts()[1].strip(), editor.changed.isVisible()) == ("Le texte d’une collègue.", False)
    hands.press("Ctrl+Z")
    assert "Le mien" in editor.texts()[1]


def test_a_letter_goes_to_the_contact_by_whose_name_the_member_was_found_and_so_does_its_copy(
    opened: MainWindow, hands: Hands
) -> None:
    desk, app = write_to(opened, hands, 2), opened.context.opened
    firm = app.directory.rows()[9]
    contact = NewContact(civility="Madame", first_name="Zoé", last_name="Wyzynski", email="zw@example.org")
    app.members.add_contact(AddContact(organisation_id=firm.id, contact=contact))
    hands.wait(200)
    desk.list.added.emit(firm.id, "")
    hands.wait(200)
    usual = desk.readers.all[firm.id].addressee.person
    hands.click(desk.list.add)
    hands.type("wyzynski")
    hands.press("Return")
    hands.wait(200)
    assert opened.overlay.notice.text.text().endswith(f"Zoé Wyzynski remplace {usual}.")
    assert desk.text is not None
    (reader,) = [each for each in desk.text.addressees if each.party_id == firm.id]
    assert (reader.person, reader.email) == ("Zoé Wyzynski", "zw@example.org")
    assert "WYZYNSKI" in " ".join(reader.address_lines)
    mailing = app.write_out(desk.text, {firm.id: (Channel.EMAIL,)}, enclosures=(), sender="a@example.org")
    copy = app.outbox.send_copy(app.outbox.messages(mailing)[0].id, "a@example.org")
    assert [each.address for each in app.outbox.messages(copy)] == ["zw@example.org"]
    with app.store.write("She leaves") as unit:
        unit.get(Contact, reader.contact_id or 0).until = date(2000, 1, 1)
    copy = app.outbox.send_copy(app.outbox.messages(mailing)[0].id, "a@example.org")
    assert [each.address for each in app.outbox.messages(copy)] == ["zw@example.org"], "it is for no colleague"


def test_who_signs_is_chosen_once_for_a_kind_of_letter(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    app.association.save_signatory(SaveSignatory(name="Olivier Lucas", title="Le trésorier", is_default=False))
    for is_chosen in (False, True):
        desk = write_to(opened, hands, 2)
        if not is_chosen:
            desk.options.signer_chosen.emit("Olivier Lucas")
            hands.wait(200)
        assert desk.text is not None
        letter = desk.text.letter(desk.text.addressees[0], by_email=False)
        assert [each.name for each in letter.signatories] == ["Olivier Lucas"]
        assert desk.options.signers.value() == "Olivier Lucas"
        hands.press("Esc")


def test_whose_letter_has_more_pages_is_named(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    readers = app.member_letters.to([row.id for row in app.directory.rows()]).addressees
    three = [each for each in readers if each.address_lines and not each.aside][:3]
    long = "{% if member == " + repr(three[1].name) + " %}" + "Un mot de plus. " * 300 + "{% endif %}"
    app.association.set_wording(SetWording(name="letter", body=f"Bonjour.\n\n{long}", subject="Un mot"))
    opened.go_to(WritingToMembers(tuple(each.party_id for each in three)))
    hands.wait(300)
    desk = opened.current_page()
    assert isinstance(desk, WritingPage)
    for reader in desk.readers.chosen():
        desk.list.table.ways_chosen.emit(reader, (Channel.PAPER,))
    hands.wait(400)
    said = [each.text() for each in desk.options.longer.findChildren(QLabel) if each.isVisible()]
    assert said[-2:] == ["Des lettres ont plus de pages", three[1].name]
