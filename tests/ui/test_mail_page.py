"""The Courrier tab on a real file: what was written, what came back, and writing again to those only."""

from __future__ import annotations

from datetime import timedelta
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QMenu, QWidget

from secretariat.application import Application
from secretariat.association.rules.codes import card_code
from secretariat.base.errors import Refusal
from secretariat.base.progress import Progress
from secretariat.directory.places import LettersToPost, Mail, MailToRedo, OneMailing, OneMember
from secretariat.documents.page import Paper
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.interchange.tables import read_table
from secretariat.mailing.commands import TakeMailing
from secretariat.mailing.rows import File, OutgoingMessage
from secretariat.mailing.rules import MessageState, Moot, ReturnReason
from secretariat.members.commands import EditMember
from secretariat.members.rules import Channel
from secretariat.ui.mailing import words
from secretariat.ui.mailing.left import LeftDialog
from secretariat.ui.mailing.message import MessageDialog, open_message
from secretariat.ui.mailing.messages import MessagesDialog, open_readers
from secretariat.ui.mailing.page import MailPage
from secretariat.ui.mailing.redo import RedoLine
from secretariat.ui.mailing.returned import ReturnedDialog
from secretariat.ui.main_window import MainWindow
from secretariat.ui.shown_list import list_of, write_table_of
from tests.services.mail_sample import account_at, states
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.ui.screens import an_app
from tests.ui.windows import preview_shown

pytestmark = pytest.mark.leaves_home
SENDER = "secretariat@asso.example"


def members(app: Application, count: int) -> list[tuple[int, str, str]]:
    """Members with an e-mail address: id, name, address."""
    return [(row.id, row.name, row.email) for row in app.directory.rows() if row.email][:count]


def write_to(app: Application, *channels: Channel, title: str = "Appel de cotisations 2027") -> int:
    """One message to a member for each channel."""
    messages = [
        OutgoingMessage(
            party_id=party_id,
            name=name,
            channel=channel,
            subject=title,
            text=f"Bonjour {name}",
            address=email if channel is Channel.EMAIL else f"{name}\n1 rue du Port\n79000 NIORT",
            files=(File(name="Appel.txt", content=name.encode(), media_type="text/plain"),),
        )
        for channel, (party_id, name, email) in zip(channels, members(app, len(channels)), strict=True)
    ]
    return app.outbox.take(TakeMailing(title=title, sender=SENDER, messages=messages, held_s=0))


def answer(app: Application, mailing_id: int, name: str, reply: str) -> None:
    """What the reader's server says of his message."""
    due = next(each for each in iter(lambda: app.outbox.next_message(SENDER), None) if each.content.name == name)
    app.outbox.end(due.number, MessageState.ACCEPTED if reply.startswith("250") else MessageState.REFUSED, reply)


EMAIL, PAPER = Channel.EMAIL, Channel.PAPER


class Desk:
    """The page in its window, with hands."""

    def __init__(self, window: MainWindow, hands: Hands) -> None:
        self.window, self.hands, self.app = window, hands, an_app(window)

    def open(self, place: Mail = Mail()) -> MailPage:
        self.window.go_to(place)
        self.hands.wait()
        page = self.window.current_page()
        assert isinstance(page, MailPage)
        return page

    def dialog(self, kind: type[QWidget]) -> QWidget:
        return next(each for each in QApplication.topLevelWidgets() if isinstance(each, kind) and each.isVisible())

    def choose(self, text: str) -> None:
        menu = next(each for each in QApplication.topLevelWidgets() if isinstance(each, QMenu) and each.isVisible())
        next(each for each in menu.actions() if each.text() == text).trigger()
        menu.close()
        self.hands.wait()


@pytest.fixture
def desk(opened: MainWindow, hands: Hands) -> Desk:
    return Desk(opened, hands)


def test_the_list_says_what_became_of_each_mailing_and_counts_what_is_to_be_done(desk: Desk) -> None:
    app = desk.app
    calls = write_to(app, EMAIL, EMAIL, PAPER)
    names = [row.name for row in app.outbox.messages(calls)]
    first, second = [name for _id, name, _email in members(app, 2)]
    answer(app, calls, first, "250 taken")
    answer(app, calls, second, "550 5.1.1 User unknown")
    letters = write_to(app, PAPER, PAPER, title="Cartes de membre 2027")
    page = desk.open()
    assert [row.title for row in page.model.shown_rows()] == ["Cartes de membre 2027", "Appel de cotisations 2027"]
    shown = {row.id: [column.text(row) for column in page.model.columns[2:]] for row in page.model.shown_rows()}
    assert shown == {letters: ["", "2", "2 à poster"], calls: ["2", "1", "1 à reprendre"]}
    assert [page.chips.chip(key).text() for key in ("redo", "post")] == ["À reprendre 1", "À poster 2"]
    assert len(names) == 3
    assert_accessible(page)
    assert_no_cut_text(page, allow_elided=True)
    assert_within_reach(desk.window)


def test_what_is_leaving_opens_like_the_others_and_says_whom_it_did_not_reach(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL, EMAIL, PAPER)
    ((_id, first, _email),) = members(desk.app, 1)
    answer(desk.app, calls, first, "550 5.1.1 User unknown")
    page = desk.open()
    assert page.card.isVisible()
    assert page.card.rest.text().startswith("1 e-mail refusé")
    assert [row.id for row in page.model.shown_rows()] == [calls]
    assert [line.message.name for line in page.panel.redo.findChildren(RedoLine)] == [first]
    assert page.panel._printed.text() == "1 lettre à poster", "nobody said that it was printed"
    assert page.panel.print_all.isVisible()
    assert_no_cut_text(page, allow_elided=True)


def test_a_person_is_found_as_well_as_a_subject(desk: Desk) -> None:
    write_to(desk.app, EMAIL, EMAIL)
    ((_id, name, _email),) = members(desk.app, 1)
    write_to(desk.app, EMAIL, title="Invitation au salon")
    page = desk.open()
    desk.hands.press("Ctrl+F")
    desk.hands.type("salon")
    assert [row.title for row in page.model.shown_rows()] == ["Invitation au salon"]
    desk.hands.press("Esc")
    desk.hands.type(name.split()[0])
    assert len(page.model.shown_rows()) == 2
    desk.hands.press("Down", "Down", "Down")
    assert [line.text() for line in page.panel.readers.lines() if line.isVisible()] == [name]


def test_a_refused_address_is_corrected_in_its_place_and_only_that_reader_is_written_to_again(desk: Desk) -> None:
    app = desk.app
    calls = write_to(app, EMAIL, EMAIL)
    (_one, first, _mail), (party_id, second, email) = members(app, 2)
    answer(app, calls, first, "250 taken")
    answer(app, calls, second, "550 5.1.1 User unknown")
    page = desk.open(MailToRedo())
    assert page.chips.current() == "redo"
    (line,) = page.panel.redo.findChildren(RedoLine)
    desk.hands.click(line.mend)
    assert line.form is not None
    assert line.form.value("email") == email
    desk.hands.type("rien")
    desk.hands.press("Return")
    assert line.form.fields["email"].state == "error"
    desk.hands.press("Ctrl+A")
    desk.hands.type("contact@mal-tape.example")
    desk.hands.press("Return")
    (line,) = page.panel.redo.findChildren(RedoLine)
    desk.hands.click(line.mend)
    assert line.form is not None
    assert line.form.value("email") == "contact@mal-tape.example"
    desk.hands.press("Ctrl+A")
    desk.hands.type("contact@nouveau.example")
    desk.hands.press("Return")
    (line,) = page.panel.redo.findChildren(RedoLine)
    assert line.ready.text == "Prêt"
    assert page.panel.redo.again.text() == "Renvoyer à celui qui est prêt"
    desk.hands.click(page.panel.redo.again)
    assert desk.window.overlay.notice.text.text().startswith("1\xa0e-mail part dans ")
    app.outbox.pause(calls)  # something else is done meanwhile
    desk.hands.wait()
    desk.hands.click(desk.window.overlay.notice.action)
    assert states(app.outbox.messages(calls)) == {first: "accepted", second: "refused"}
    assert app.outbox.mailing(calls).is_paused
    desk.hands.click(page.panel.redo.again)
    assert states(app.outbox.messages(calls)) == {first: "accepted", second: "waiting"}
    (again,) = [row for row in app.outbox.messages(calls) if row.party_id == party_id]
    assert again.address == "contact@nouveau.example"
    assert app.outbox.content(again.id).files[0].content == second.encode()


def test_an_address_that_is_given_up_stays_as_it_was(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL)
    ((_id, name, email),) = members(desk.app, 1)
    answer(desk.app, calls, name, "550 5.1.1 User unknown")
    page = desk.open(OneMailing(calls))
    (line,) = page.panel.redo.findChildren(RedoLine)
    desk.hands.click(line.mend)
    desk.hands.type("x")
    desk.hands.press("Esc")
    assert line.form is None
    assert page.split.is_panel_shown
    assert members(desk.app, 1)[0][2] == email


def test_what_was_cut_is_decided_by_a_person(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL)
    due = desk.app.outbox.next_message(SENDER)
    assert due is not None
    desk.app.outbox.end(due.number, MessageState.UNCERTAIN)
    page = desk.open(OneMailing(calls))
    (line,) = page.panel.redo.findChildren(RedoLine)
    desk.hands.click(line.mend)
    desk.choose("Bien arrivé")
    assert list(states(desk.app.outbox.messages(calls)).values()) == ["accepted"]


def test_letters_are_posted_by_one_click_or_only_some_of_them(desk: Desk) -> None:
    letters = write_to(desk.app, PAPER, PAPER, PAPER)
    page = desk.open(LettersToPost())
    desk.hands.click(page.panel.posted_all.more)
    desk.choose("Un autre jour, ou seulement certains…")
    dialog = desk.dialog(LeftDialog)
    assert isinstance(dialog, LeftDialog)
    assert dialog.record.text() == "Noter 3 départs"
    desk.hands.press("Space")
    desk.hands.click(dialog.record)
    rows = desk.app.outbox.messages(letters)
    assert sorted(str(row.state) for row in rows) == ["posted", "posted", "printed"]
    assert {row.sent_on for row in rows} == {desk.window.context.today(), None}
    desk.hands.click(page.panel.posted_all.all)
    assert set(states(desk.app.outbox.messages(letters)).values()) == {"posted"}


@pytest.mark.parametrize("days", [3, -3])
def test_letters_have_left_neither_on_a_day_to_come_nor_before_they_were_made(desk: Desk, days: int) -> None:
    letters = write_to(desk.app, PAPER)
    page = desk.open(LettersToPost())
    desk.hands.click(page.panel.posted_all.more)
    desk.choose("Un autre jour, ou seulement certains…")
    dialog = desk.dialog(LeftDialog)
    assert isinstance(dialog, LeftDialog)
    desk.hands.click(dialog.day)
    desk.hands.type((desk.window.context.today() + timedelta(days=days)).strftime("%d/%m/%Y"))
    desk.hands.click(dialog.record)
    assert dialog.isVisible()
    assert dialog._when.state == "error"
    assert set(states(desk.app.outbox.messages(letters)).values()) == {"printed"}
    dialog.reject()


def test_a_letter_that_came_back_is_found_by_name_and_stands_among_what_is_to_be_redone(desk: Desk) -> None:
    letters = write_to(desk.app, PAPER, PAPER)
    desk.app.outbox.record_left(letters)
    _other, (_id, name, _email) = members(desk.app, 2)
    page = desk.open(OneMailing(letters))
    desk.hands.click(page.panel.redo.returned)
    dialog = desk.dialog(ReturnedDialog)
    assert isinstance(dialog, ReturnedDialog)
    desk.hands.type(name)
    dialog.reason.choose(ReturnReason.UNCLAIMED.value)
    desk.hands.click(dialog.record)
    assert name in dialog.said.text()
    dialog.reject()
    desk.hands.wait()
    (line,) = page.panel.redo.findChildren(RedoLine)
    assert line.message.name == name
    assert line.message.return_reason == ReturnReason.UNCLAIMED


def test_a_letter_that_came_back_is_found_by_a_scan_after_the_other(desk: Desk) -> None:
    letters = write_to(desk.app, PAPER, PAPER)
    desk.app.outbox.record_left(letters)
    desk.hands.click(desk.open(OneMailing(letters)).panel.redo.returned)
    dialog = desk.dialog(ReturnedDialog)
    for party_id, _name, _email in members(desk.app, 2):
        number = next(row.number for row in desk.app.directory.rows() if row.id == party_id)
        desk.hands.type(card_code(desk.app.association.sheet().card_key, number, desk.app.today))
        desk.hands.press("Return")
        desk.hands.wait(300)
        assert {row.party_id for row in dialog.model.rows} == {party_id}
    dialog.reject()


def test_a_reason_that_was_noted_in_other_words_is_said_in_them(desk: Desk) -> None:
    letters = write_to(desk.app, PAPER, PAPER)
    desk.app.outbox.record_left(letters)
    reasons = ("n’habite plus à l’adresse", ReturnReason.GONE.value)
    for message, reason in zip(desk.app.outbox.messages(letters), reasons, strict=True):
        desk.app.outbox.record_return(message.id, reason)
    said = [words.why(message) for message in desk.app.outbox.messages(letters)]
    assert [each.replace("\u00a0", " ") for each in said] == [
        "Lettre revenue : n’habite plus à l’adresse",
        "Lettre revenue : parti sans adresse",
    ]


def test_enter_on_a_reader_shows_the_exact_message_with_its_files(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL)
    page = desk.open(OneMailing(calls))
    desk.hands.click(page.panel.readers.lines()[0])
    dialog = desk.dialog(MessageDialog)
    assert isinstance(dialog, MessageDialog)
    ((_id, name, _email),) = members(desk.app, 1)
    assert dialog.text.toPlainText() == f"Bonjour {name}"
    assert [each.text() for each in dialog._group.buttons()] == ["Message", "Appel.txt"]
    assert_accessible(dialog)
    dialog.reject()


def test_a_members_card_shows_what_he_was_written(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL)
    ((party_id, name, _email),) = members(desk.app, 1)
    answer(desk.app, calls, name, "552 5.2.2 Mailbox full")
    desk.window.go_to(OneMember(party_id))
    desk.hands.wait(200)
    inspector = desk.window.current_page().inspector  # type: ignore[attr-defined]
    line = next(each for each in inspector._written.lines() if each.isVisible())
    assert line.accessibleName().startswith("Appel de cotisations 2027, Boîte pleine")
    inspector.written_asked.emit()
    desk.hands.wait()
    dialog = desk.dialog(MessagesDialog)
    assert isinstance(dialog, MessagesDialog)
    assert [row.title for row in dialog.model.shown_rows()][:1] == ["Appel de cotisations 2027"]
    dialog.reject()


def test_a_failure_report_dropped_on_the_window_ends_at_its_message(desk: Desk, tmp_path: Path) -> None:
    calls = write_to(desk.app, EMAIL)
    ((_id, name, _email),) = members(desk.app, 1)
    due = desk.app.outbox.next_message(SENDER)
    assert due is not None
    desk.app.outbox.end(due.number, MessageState.ACCEPTED, "250 taken")
    report = tmp_path / "Undelivered.eml"
    report.write_text(f"From: MAILER-DAEMON@asso.example\n\n550 5.1.1 User unknown\n\nMessage-ID: {due.number}\n")
    desk.window.opening.take(report)
    desk.hands.wait()
    page = desk.window.current_page()
    assert isinstance(page, MailPage)
    (line,) = page.panel.redo.findChildren(RedoLine)
    assert line.message.name == name
    other = tmp_path / "Bonjour.eml"
    other.write_text("From: ami@asso.example\n\nBonjour\n")
    desk.window.opening.take(other)
    desk.hands.wait()
    assert desk.window.overlay.notice.text.text().endswith("ne parle d’aucun message parti d’ici.")
    assert states(desk.app.outbox.messages(calls)) == {name: "refused"}


def test_the_first_page_counts_what_is_to_be_redone_and_posted(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL, PAPER)
    ((_id, name, _email),) = members(desk.app, 1)
    answer(desk.app, calls, name, "550 5.1.1 User unknown")
    desk.window.show_tab("home")
    desk.hands.wait()
    page = desk.window.current_page()
    page.refresh()
    desk.hands.wait()
    lines = {line.title: line.place for line in page.today.shown_lines()}  # type: ignore[attr-defined]
    assert lines["1 envoi à reprendre"] == MailToRedo()
    assert lines["1 lettre à poster"] == LettersToPost()


def test_a_letter_that_came_back_is_printed_again_for_the_new_address(desk: Desk) -> None:
    letters = write_to(desk.app, PAPER)
    desk.app.outbox.record_left(letters)
    (letter,) = desk.app.outbox.messages(letters)
    desk.app.outbox.record_return(letter.id, ReturnReason.GONE)
    page = desk.open(OneMailing(letters))
    (line,) = page.panel.redo.findChildren(RedoLine)
    if line.ready.isHidden():
        desk.hands.click(line.mend)
        assert line.form is not None
        line.form.focus("street")
        desk.hands.type("12 rue Neuve")
        desk.hands.press("Ctrl+Return")
    desk.hands.click(page.panel.redo.again)
    preview = preview_shown()
    assert preview.preview.page_count
    preview.reject()
    assert list(states(desk.app.outbox.messages(letters)).values()) == ["printed"]


def test_letters_whose_window_was_closed_are_printed_from_the_copies_that_were_kept(desk: Desk) -> None:
    sheet = BytesIO()
    with Paper(sheet, title="Lettre", author="Amis") as paper:
        paper.page(paper.ink())
    page_of = File(name="Lettre.pdf", content=sheet.getvalue())
    messages = [
        OutgoingMessage(party_id=party_id, name=name, channel=PAPER, address=name, files=(page_of,))
        for party_id, name, _email in members(desk.app, 2)
    ]
    letters = desk.app.outbox.take(TakeMailing(title="Lettre", sender="", messages=messages, held_s=0))
    page = desk.open(OneMailing(letters))
    desk.hands.click(page.panel.print_all)
    preview = preview_shown()
    assert preview.preview.page_count == 2
    preview.reject()
    desk.hands.click(page.panel.readers.lines()[0])
    dialog = desk.dialog(MessageDialog)
    assert isinstance(dialog, MessageDialog)
    assert dialog.print.isVisible()
    assert dialog.save.isVisible()
    assert_no_cut_text(page)
    dialog.reject()


def test_a_suspended_mailing_is_told_on_the_first_page_and_its_rest_can_be_given_up(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL, EMAIL, EMAIL, PAPER)
    answer(desk.app, calls, members(desk.app, 1)[0][1], "250 ok")
    page = desk.open()
    assert not page.card.give_up.isVisible()
    desk.hands.click(page.card.hold)
    desk.window.show_tab("home")
    desk.hands.wait()
    lines = desk.window.current_page().today.shown_lines()  # type: ignore[attr-defined]
    assert "2 e-mails ne sont pas encore partis" in [line.title for line in lines]
    asked: list[str] = []
    desk.window.context.ask = lambda _parent, _title, said, **_words: asked.append(said) or len(asked) > 1
    desk.hands.click(desk.open().card.give_up)
    assert page.card.isVisible(), "its letter may lie in the letter box"
    assert asked[0].startswith("1 lettre n’est pas notée")
    desk.hands.wait(600)
    desk.hands.click(page.card.give_up)
    assert not page.card.isVisible()
    assert desk.app.outbox.next_message(SENDER) is None
    assert [row.reply for row in desk.app.outbox.messages(calls)] == ["250 ok", *[Moot.GIVEN_UP] * 3]
    assert words.standing(desk.app.outbox.mailings()[0]).text == "1 parti sur 4"
    assert desk.app.undo_log.next_undo() is None, "its readers may be written to anew: they would get two"


def test_who_says_that_nothing_came_is_sent_a_copy_and_the_first_stays_the_proof(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL)
    answer(desk.app, calls, members(desk.app, 1)[0][1], "250 ok")
    desk.app.accounts = lambda: (account_at(1),)
    (first,) = desk.app.outbox.messages(calls)
    desk.hands.click(desk.open(OneMailing(calls)).panel.readers.lines()[0])
    dialog = desk.dialog(MessageDialog)
    assert isinstance(dialog, MessageDialog)
    desk.hands.double_click(dialog.again)
    copy, kept = desk.app.outbox.to_party(first.party_id)[:2]
    assert (kept, copy.title) == (first, "Copie : Appel de cotisations 2027")
    assert desk.app.outbox.content(copy.id) == desk.app.outbox.content(first.id)


def test_one_decision_serves_all_that_are_uncertain(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL, EMAIL, EMAIL)
    desk.app.outbox.doubt_waiting()
    desk.app.outbox.tell()
    desk.hands.click(desk.open(OneMailing(calls)).panel.redo.decide)
    desk.choose("Pas arrivés\u00a0: renvoyer")
    assert [row.state for row in desk.app.outbox.messages(calls)] == [MessageState.WAITING] * 3


def test_the_number_of_a_registered_letter_is_typed_later_and_kept_however_the_sheet_is_left(desk: Desk) -> None:
    letters = write_to(desk.app, Channel.REGISTERED)
    desk.app.outbox.record_left(letters)
    page = desk.open(OneMailing(letters))
    desk.hands.click(page.panel.readers.lines()[0])
    dialog = desk.dialog(MessageDialog)
    assert isinstance(dialog, MessageDialog)
    desk.hands.click(dialog.tracking)
    desk.hands.type("1a 123 456 7890 1")
    desk.hands.press("Esc")
    (letter,) = desk.app.outbox.messages(letters)
    said = words.what_became(letter, desk.window.context.local, desk.app.today)
    assert said.startswith("Recommandé posté le ")
    assert said.endswith(" · 1A 123 456 7890 1")


def test_a_full_mailbox_is_named_at_the_top_and_its_attempts_can_be_ended(desk: Desk) -> None:
    calls = write_to(desk.app, EMAIL)
    due = desk.app.outbox.next_message(SENDER)
    assert due is not None
    desk.app.outbox.end(due.number, MessageState.LATER, "452 4.2.2 Mailbox full")
    page = desk.open(OneMailing(calls))
    (line,) = page.panel.redo.findChildren(RedoLine)
    assert line.mend.text() == "Ne plus réessayer"
    desk.hands.double_click(line.mend)
    (message,) = desk.app.outbox.messages(calls)
    assert (message.state, desk.app.outbox.next_due([SENDER])) == (MessageState.REFUSED, None)
    (line,) = [each for each in page.panel.redo.findChildren(RedoLine) if each.isVisible()]
    assert (line.mend.isVisible(), line.mend.text()) == (True, "Corriger")
    with pytest.raises(Refusal):
        desk.app.outbox.stop_trying(message.id)


def test_a_letter_that_waits_for_an_address_that_has_changed_is_told(desk: Desk, tmp_path: Path) -> None:
    app = desk.app
    text = app.member_letters.to([party_id for party_id, _name, _email in members(app, 2)]).with_body("Bonjour.")
    ways = {each.party_id: (Channel.PAPER,) for each in text.addressees}
    page = desk.open(OneMailing(app.write_out(text, ways, enclosures=(), letters_to=tmp_path / "a.pdf")))
    assert not page.panel.moved.isVisible()
    member = app.members.member(text.addressees[1].party_id)
    app.members.edit_member(EditMember(party_id=member.id, version=member.version, street="1 rue Neuve"))
    desk.hands.wait(300)
    assert page.panel.moved.isVisible()
    assert page.panel.moved.text() == f"L’adresse a changé depuis\xa0: {member.name}. Corrigez l’enveloppe."


def test_a_reminder_to_who_has_paid_since_is_told_and_need_not_be_posted(desk: Desk, tmp_path: Path) -> None:
    app = desk.app
    text = app.dues_letters.reminders(())
    paid, other = [each for each in text.addressees if each.address_lines and not each.aside][:2]
    ways = {each.party_id: (Channel.PAPER,) for each in (paid, other)}
    mailing = app.write_out(text, ways, enclosures=(), letters_to=tmp_path / "a.pdf")
    page = desk.open(OneMailing(mailing))
    assert not page.panel.untrue.isVisible()
    app.dues.record_payment(
        RecordPayment(party_id=paid.party_id, amount=Decimal(10), paid_on=app.today, method=PaymentMethod.TRANSFER)
    )
    desk.hands.wait(300)
    assert page.panel.untrue.text() == f"Ce que dit la lettre a changé depuis\xa0: {paid.name}."
    desk.hands.double_click(page.panel.keep)
    assert states(app.outbox.messages(mailing)) == {paid.name: "withdrawn", other.name: "printed"}


def test_one_letter_is_taken_out_and_the_export_says_so(desk: Desk, tmp_path: Path) -> None:
    app = desk.app
    mailing = write_to(app, Channel.PAPER, Channel.PAPER)
    kept, posted = app.outbox.messages(mailing)
    page = desk.open(OneMailing(mailing))
    desk.window.context.ask = lambda *_asked, **_more: True
    desk.hands.click(open_message(page, desk.window.context, kept).keep)
    with pytest.raises(Refusal, match="plus à poster"):
        app.outbox.keep_letters([kept.id])
    app.outbox.record_left(mailing)
    dialog = open_readers(page, desk.window.context, app.outbox.mailing(mailing))
    desk.hands.wait()
    write_table_of(tmp_path / "a.csv", list_of(dialog.table), Progress())
    dialog.accept()
    table = read_table(tmp_path / "a.csv")
    assert list(table.headers) == ["Destinataire", "Canal", "Adresse", "État", "Date", "Détail"]
    said = {row.cells[0]: row.cells[-1] for row in table.rows}
    assert (said[kept.name], said[posted.name][:13]) == ("Non postée\xa0: elle a été retirée", "Lettre postée")


def test_each_mailing_is_suspended_and_resumed_from_its_own_menu(desk: Desk) -> None:
    first, _second = write_to(desk.app, EMAIL), write_to(desk.app, EMAIL, title="Vœux")
    page = desk.open()
    for said, paused in (("Suspendre", [first]), ("Reprendre", [])):
        menu = QMenu(page)
        page.panel.fill_menu(menu, desk.app.outbox.mailing(first))
        next(each for each in menu.actions() if each.text() == said).trigger()
        desk.hands.wait()
        assert [row.id for row in desk.app.outbox.mailings() if row.is_paused] == paused


def test_on_a_narrow_window_the_panel_leaves_the_toolbar_free(desk: Desk) -> None:
    mailing = write_to(desk.app, EMAIL)
    desk.window.resize(911, 485)
    page = desk.open()
    desk.window.go_to(OneMailing(mailing))
    desk.hands.wait(200)
    assert page.panel.isVisible()
    assert page.childAt(page.write.mapTo(page, page.write.rect().center())) is page.write
